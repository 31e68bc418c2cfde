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
self-rollback-plan = Musters Daten gehen auf den Stand von { $time } zurück. Spätere Gespräche, Läufe, Messwerte, Schlüssel und Einstellungen gehen verloren, und aktive Läufe brechen ab.
self-rollback-machines = Diese Rechner werden vergessen: { $names }
self-rollback-changes = Diese Änderungen werden vergessen:
self-rollback-unknown = Die Datenbank ist nicht lesbar, daher sind die Änderungen seitdem unbekannt.
self-rollback-rest = Jobs und ihre Volumes bleiben, wie sie sind, und auf den Rechnern läuft das frühere Playbook. Die ersetzten Daten bleiben bis zum nächsten Update in { $folder }.
self-rollback-other-home = Das letzte Update hat die Daten eines anderen Ordners gesichert: { $home }
self-rollback-other-home-remedy = Setze MUSTER_HOME auf diesen Ordner.
