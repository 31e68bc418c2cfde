fact-package = Prüfen, ob { $package } auf { $machines } installiert ist
package-summary =
    { $state ->
        [installed] { $package } { $version } ist auf { $machine } installiert.
        [held] { $package } { $version } ist auf { $machine } installiert und wird auf dieser Version gehalten.
        [not-installed] { $package } ist auf { $machine } nicht installiert.
        [config-files] { $package } ist auf { $machine } nicht installiert; nur die Konfiguration ist noch da.
       *[other] Die Installation von { $package } auf { $machine } ist nicht abgeschlossen ({ $state }).
    }

fact-updates = Die ausstehenden Updates von { $machines } zeigen
updates-no-lists = { $machine } hat keine Paketlisten; ob es Updates gibt, ist unbekannt.
updates-summary =
    { $count ->
        [0] { $machine } ist auf dem neuesten Stand
        [one] { $count } Paket von { $machine } kann aktualisiert werden: { $names }
       *[other] { $count } Pakete von { $machine } können aktualisiert werden: { $names }
    }{ $security ->
        [0] {""}
        [one] ; eines ist ein Sicherheitsupdate
       *[other] ; { $security } sind Sicherheitsupdates
    }{ $held ->
        [0] {""}
        [one] ; eines wird zurückgehalten
       *[other] ; { $held } werden zurückgehalten
    }{ $days ->
        [0] {""}
        [1] {""}
       *[other] {" "}(nach Paketlisten, die { $days } Tage alt sind)
    }.
