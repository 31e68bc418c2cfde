result-installed = { $detail } { $count ->
        [one] ist
       *[other] sind
    } jetzt auf { $machine } installiert.
result-already-installed = { $detail } { $count ->
        [one] war
       *[other] waren
    } schon auf { $machine } installiert.
result-removed = { $detail } { $count ->
        [one] ist
       *[other] sind
    } von { $machine } entfernt.
result-not-installed = Nichts zu entfernen: { $machine } hat { $detail } nicht.
result-updated = { $machine } ist auf dem neuesten Stand: { $count ->
        [0] es gab nichts zu aktualisieren
        [one] 1 Paket aktualisiert
       *[other] { $count } Pakete aktualisiert
    }.
result-updated-rebooted = { result-updated } Der Rechner ist neu gestartet.
result-updated-reboot-required = { result-updated } Ein Neustart steht noch aus.
result-rebooted = { $machine } ist neu gestartet und antwortet wieder ({ $seconds } s).
result-reboot-not-required = { $machine } braucht keinen Neustart.
result-reboot-scheduled = Auf { $machine } läuft Muster; der Neustart folgt in einer Minute.
result-off = { $machine } ist aus.
result-off-scheduled = Auf { $machine } läuft Muster; der Rechner geht in einer Minute aus.
result-not-answering = { $machine } antwortet nicht und gilt als schon ausgeschaltet.
result-not-idle = { $machine } wird benutzt und bleibt an.
result-woken = { $machine } ist wach ({ $seconds } s).
result-already-on = { $machine } ist schon an.
result-restarted = { $detail } ist auf { $machine } neu gestartet.
result-ran = Der Befehl war auf { $machine } erfolgreich.
result-failed = Auf { $machine } fehlgeschlagen: { $detail }
result-switched-off = { $machine } übersprungen: Der Rechner ist ausgeschaltet.
result-not-reached = { $machine } übersprungen: Der Lauf endete nach dem Fehler auf { $detail }.
result-missed = { $machine } übersprungen: Der Lauf war für { $detail } geplant und begann zu spät.

impact-quorum = Der Cluster verliert sein Quorum: Kein Job kann starten oder umziehen, bis genug Server zurück sind.
impact-jobs = { $count ->
        [one] Der Job { $jobs } läuft nirgends sonst und wird unterbrochen.
       *[other] Die Jobs { $jobs } laufen nirgends sonst und werden unterbrochen.
    }
impact-control-node = { $machine } ist der Steuerrechner: Solange er aus ist, ist Muster nicht erreichbar und kann ihn nicht wecken.
impact-unknown = Der Cluster hat keinen Anführer oder antwortet nicht. Seine Jobs können nicht vorher umziehen, und die Folgen sind unbekannt.
