operation-update-muster = Muster auf { $version } aktualisieren
operation-roll-back-muster = Muster auf { $version } zurücksetzen
self-update-news =
    { $count ->
        [one] 1 Änderung
       *[other] { $count } Änderungen
    } aus { $source }
self-update-more = … und { $count } weitere
self-update-plan = Muster wartet auf aktive Läufe, hält an, sichert seine Daten, installiert und prüft sich. Schlägt das fehl, kehrt es zur alten Version zurück. Danach läuft das Playbook auf allen eingeschalteten Rechnern. Jobs laufen weiter.
self-update-none = Muster ist aktuell: { $version }.
self-update-machines = Muster hat schon { $version }, aber nicht alle Rechner sind aktuell. Das Playbook läuft auf allen eingeschalteten.
self-update-started = Das Update hat begonnen.
self-update-in-terminal = Nur ein Steuerrechner lässt sich über seine Seite aktualisieren.
self-update-in-terminal-remedy = Führe im Terminal aus: ./muster self update
self-rollback-registry-kept = Rechner, ihre Tokens und ihre Messwerte bleiben erhalten.
self-rollback-registry-rewound = Rechner, ihre Tokens und ihre Messwerte gehen auf den Stand von { $time } zurück.
self-rollback-prefect-kept = Zeitpläne und beendete Läufe bleiben erhalten.
self-rollback-prefect-rewound = Zeitpläne und Läufe gehen auf den Stand von { $time } zurück.
self-rollback-agent-kept = Gespräche, Listen, Erinnerungen und Anmeldungen bleiben erhalten.
self-rollback-agent-rewound = Gespräche, Listen, Erinnerungen und Anmeldungen gehen auf den Stand von { $time } zurück.
self-rollback-agent-converted = Gespräche, Listen, Erinnerungen, Notizen und Anmeldungen bleiben erhalten. Offene Freigaben verfallen, und die Snapshots des Agenten gehen auf den Stand von { $time } zurück.
self-rollback-aside = Das Folgende kann die ältere Version nicht aufnehmen. Es wird in { $folder } beiseitegelegt und kommt mit dem nächsten Update zurück:
self-rollback-aside-letters = • Aufbewahrte Briefe: { $count }
self-rollback-aside-paused-timers = • Angehaltene Timer: { $count }
self-rollback-aside-personal-messages = • Nachrichten in den Gesprächen von Haushaltsschlüsseln: { $count }
self-rollback-aside-personal-reminders = • Erinnerungen für oder von Haushaltsschlüsseln, die bis dahin nicht klingeln: { $count }
self-rollback-aside-series = • Wiederkehrende Erinnerungen, die bis dahin nur noch einmal klingeln, etwa „alle zwei Wochen“: { $count }
self-rollback-plan = Aktive Läufe brechen ab, und ungenutzte Freigaben zum Löschen einer Festplatte verfallen. Änderungen während des Zurücksetzens können verloren gehen.
self-rollback-keys = { $name } ist beschädigt, deshalb entzieht Muster jeden Zugang, den die Datei gewährt hat. Richte danach wieder ein, was du brauchst.
self-rollback-kept = Muster behält seine Einträge zu Volumes und Anwendungen, Geheimnisse, Zertifikate, das Notfallpaket, benannte Schlüssel und ihre Widerrufe, die Einstellungen in settings.json und das Audit-Protokoll.
self-rollback-damaged = Diese Dateien sind beschädigt und werden deshalb auch zurückgesetzt: { $names }
self-rollback-unfinished = Das Update ist nicht abgeschlossen, daher können auch die Dateien in Musters Ordner zurückgesetzt werden.
self-rollback-machines = Diese Rechner werden vergessen: { $names }
self-rollback-add-again = Ihre Volumes werden erst wieder gesichert, wenn du diese Rechner erneut hinzufügst.
self-rollback-changes = Änderungen seit dem Update, die vergessen werden, soweit sie nicht wie oben genannt erhalten bleiben:
self-rollback-unknown = Die Datenbank ist nicht lesbar, daher sind die Änderungen seitdem unbekannt, und ihre Protokolleinträge gehen verloren.
self-rollback-rest = Die Daten in Volumes werden nicht zurückgesetzt. Auf den Rechnern läuft das frühere Playbook. Die ersetzten Daten bleiben bis zum nächsten Update in { $folder }.
self-rollback-other-home = Das letzte Update hat die Daten eines anderen Ordners gesichert: { $home }
self-rollback-other-home-remedy = Setze MUSTER_HOME auf diesen Ordner.
