fact-services = Die Dienste von { $machines } zeigen
services-summary =
    { $count ->
        [0] Kein Dienst von { $machine } ist gescheitert.
        [one] { $count } Dienst von { $machine } ist gescheitert: { $names }.
       *[other] { $count } Dienste von { $machine } sind gescheitert: { $names }.
    } Es laufen: { $running }.
services-one =
    { $state ->
        [running] { $name } läuft auf { $machine }.
        [stopped] { $name } läuft auf { $machine } nicht.
        [failed] { $name } ist auf { $machine } gescheitert.
        [restarting] { $name } startet auf { $machine } immer wieder neu.
        [missing] { $machine } hat keinen Dienst { $name }.
        [active] { $name } ist auf { $machine } aktiv.
       *[other] { $name } hat auf { $machine } den Zustand { $state }.
    }

fact-processes = Die Prozesse von { $machines } zeigen
processes-summary =
    { $by ->
        [memory] Den meisten Arbeitsspeicher auf { $machine } brauchen
       *[cpu] { $machine } arbeitet vor allem an
    }: { $names }.

fact-logins = Zeigen, wer auf { $machines } angemeldet ist
logins-summary =
    { $count ->
        [0] Auf { $machine } ist niemand angemeldet.
       *[other] Angemeldet auf { $machine }: { $names }.
    }
