operation-install-packages = { $packages } auf { $machines } installieren
operation-remove-packages = Das Programm { $packages } von { $machines } entfernen
operation-update-machines = { $reboot ->
        [1] Die Updates auf { $machines } einspielen und wenn nötig neu starten
       *[other] Die Updates auf { $machines } einspielen
    }
operation-reboot-machines = { $machines } neu starten
operation-power-off-machines = { $machines } ausschalten
operation-wake-machines = { $machines } einschalten
operation-restart-service = Den Dienst { $service } auf { $machines } neu starten
operation-run-command = „{ $command }“ auf { $machines } ausführen
operation-machine-count = { $count } Rechner
title-cancel-schedule = Einen Zeitplan löschen

operation-started = Gestartet. Ich melde das Ergebnis hier.
operation-summary = Auf { $ok } von { $count } Rechnern gelungen:
operation-retry-hint = Siehe TODO.md. Sag „versuch es nochmal“, um es nur dort zu wiederholen, wo es nicht gelungen ist.
operation-name-reused = Ein Rechner dieser Anfrage ({ $machines }) ist weg, und ein anderer trägt jetzt seinen Namen.
operation-name-reused-remedy = Prüfe die Rechner und frage dann neu.
operation-bad-service = { $name } ist kein Name einer systemd-Unit.
operation-bad-service-remedy = Nenne eine Unit, zum Beispiel cron.

preview-line = { $machine }: { $change }
preview-rest = Außerdem auf diesen, ohne Vorschau: { $machines }
preview-unchecked = ließ sich nicht prüfen. { $reason }
preview-down = { $status }. Bis er zurück ist, kann sich dort nichts ändern.
preview-rolling = Ein Rechner nach dem anderen; beim ersten Fehler endet der Lauf.
preview-not-forced = Gilt das beim Start des Laufs noch, bricht er stattdessen ab.
preview-status = { $status }{ $users }.
preview-users = { $count ->
        [0] { "" }
       *[other] , { $count } angemeldet
    }
preview-wake-worked = { preview-status } Das Aufwecken ist zuletzt gelungen.
preview-wake-failed = { preview-status } Das Aufwecken ist zuletzt gescheitert; vielleicht braucht es den Einschaltknopf.
preview-wake-untested = { preview-status } Das Aufwecken ist nicht erprobt; vielleicht braucht es den Einschaltknopf.
preview-login = unter { $address } als { $user }
preview-command-read = Ein Befehl, der nur liest: { $command }
preview-command-write = Ein Befehl, der etwas ändern kann: { $command }
preview-command-destructive = Ein Befehl, der etwas ZERSTÖRT oder verbirgt, was er tut: { $command }

package-version = { $package } { $version } ist auf { $machine } installiert.
package-absent = { $package } ist auf { $machine } nicht installiert.
package-not-there = { $package } ist auf { $machine } nicht installiert: nichts zu entfernen.
package-needed = Das würde { $needed } entfernen, und Muster könnte den Rechner nicht mehr verwalten.
package-needed-remedy = Entferne es von Hand, wenn du es meinst.
package-bad-name = { $name } ist keine Liste von 1 bis { $most } Debian-Paketnamen.
package-bad-name-remedy = Schreibe sie wie htop,vlc, ohne Versionen oder Muster.
package-plan-unknown = Die Paketlisten dort kennen { $package } noch nicht. Sie werden zuerst geholt; hat Debian kein solches Paket, ändert sich nichts.
package-plan-fails = Das wird scheitern: { $reason }
package-plan-nothing = Nach den jetzigen Paketlisten dort ist nichts zu tun.
package-plan-install = { $count } { $count ->
        [one] Paket
       *[other] Pakete
    }: { $names }.
package-plan-remove = { $count } { $count ->
        [one] Paket würde
       *[other] Pakete würden
    } entfernt: { $names }.
package-plan-both = { $adds } { $removes }
