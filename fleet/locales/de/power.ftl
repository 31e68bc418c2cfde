operation-reboot-machines = { $subject } neu starten
operation-power-off-machines = { $subject } ausschalten
operation-wake-machines = { $subject } einschalten
result-rebooted = { $machine } ist neu gestartet und antwortet wieder ({ $seconds } s).
result-reboot-not-required = { $machine } braucht keinen Neustart.
result-reboot-scheduled = Auf { $machine } läuft Muster; der Neustart folgt in einer Minute.
result-off = { $machine } ist aus.
result-off-scheduled = Auf { $machine } läuft Muster; der Rechner geht in einer Minute aus.
result-not-answering = { $machine } antwortet nicht und gilt als schon ausgeschaltet.
result-not-idle = { $machine } wird benutzt und bleibt an.
result-woken = { $machine } ist wach ({ $seconds } s).
result-already-on = { $machine } ist schon an.
power-preview = { $status }{ $users ->
        [0] { "" }
       *[other] , { $users } angemeldet
    }.
power-preview-wake-worked = { power-preview } Das Aufwecken ist zuletzt gelungen.
power-preview-wake-failed = { power-preview } Das Aufwecken ist zuletzt gescheitert; vielleicht braucht es den Einschaltknopf.
power-preview-wake-untested = { power-preview } Das Aufwecken ist nicht erprobt; vielleicht braucht es den Einschaltknopf.
