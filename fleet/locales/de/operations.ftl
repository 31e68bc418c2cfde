operation-machine-count = { $count } Rechner
title-cancel-schedule = Einen Zeitplan löschen
operation-started = Gestartet. Ich melde das Ergebnis hier.
operation-summary = Es hat auf { $share ->
        [all] { $count ->
            [2] beiden
           *[other] allen { $count }
        } Rechnern
        [none] keinem der { $count } Rechner
       *[some] { $ok } der { $count } Rechner
    } geklappt:
operation-retry-hint = Ich habe es in TODO.md notiert. Sag „versuch es nochmal“, um es { $count ->
        [1] zu wiederholen
       *[other] nur dort zu wiederholen, wo es nicht gelungen ist
    }.
operation-name-reused = Ein Rechner dieser Anfrage ({ $machines }) ist weg, und ein anderer trägt jetzt seinen Namen.
operation-name-reused-remedy = Prüfe die Rechner und frage dann neu.
preview-line = { $machine }: { $change }
preview-rest = Außerdem auf diesen, ohne Vorschau: { $machines }
preview-unchecked = ließ sich nicht prüfen. { $reason }
preview-down = { $status }. Bis er zurück ist, kann sich dort nichts ändern.
preview-rolling = Ein Rechner nach dem anderen; beim ersten Fehler endet der Lauf.
preview-not-forced = Gilt das beim Start des Laufs noch, bricht er stattdessen ab.
operation-own = { $what }, auf { $machines }{ $values ->
        [none] { "" }
       *[other] { " " }({ $values })
    }
own-preview = Führt { $playbook } aus.
argument-invalid = { $value } ist für { $name } nicht gültig.
argument-invalid-remedy = { $help }
preview-too-slow = Die Antwort dauerte zu lange.
result-failed = Auf { $machine } fehlgeschlagen: { $detail }
result-switched-off = { $machine } übersprungen: Der Rechner ist ausgeschaltet.
result-not-reached = { $machine } übersprungen: Der Lauf endete nach dem Fehler auf { $detail }.
result-not-begun = { $machine } übersprungen: Der Lauf wurde angehalten, bevor die Änderung dort begann.
result-interrupted = Der Lauf wurde im Schritt „{ $detail }“ auf { $machine } angehalten. Die Änderung ist vielleicht teilweise erledigt oder läuft dort noch.
result-note-not-cancelled = Die Änderung hatte vor dem Abbruch begonnen und ließ sich nicht mehr anhalten.
result-missed = { $machine } übersprungen: Der Lauf war für { $detail } geplant und begann zu spät.
result-superseded = { $machine } übersprungen: Ein später geplanter Lauf war schon dort.
result-gone = { result-failed }
result-played = { $detail } ist auf { $machine } gelaufen: { $count ->
        [0] Nichts musste sich ändern
        [one] 1 Aufgabe hat etwas geändert
       *[other] { $count } Aufgaben haben etwas geändert
    }.
