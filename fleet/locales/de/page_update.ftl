page-tab_update = Update
page-action_update-muster = Muster aktualisieren
page-update_title = Dieses Muster
page-update_version = Version
page-update_source = Quelle
page-update_check = Nach Updates suchen
page-update_in-terminal = Führe für ein Update von Muster dies im Terminal aus
page-update_unchecked = Muster sucht und aktualisiert nur auf deinen Wunsch
page-update_none = Muster ist aktuell
page-update_news =
    Version { $version } hat { $count ->
        [one] 1 Änderung
       *[other] { $count } Änderungen
    }
page-update_latest = Letztes Update
page-update_running = Update von { $old } auf { $new } läuft
page-update_waits = Muster wartet, bis kein Lauf und keine Installation aktiv ist.
page-update_away = Diese Seite ist einige Minuten offline und verbindet sich von selbst wieder.
page-update_updated = Von { $old } auf { $new } aktualisiert
page-update_way-back = Zurück geht es im Terminal mit: muster self rollback
page-update_failed = Das Update auf { $new } ist fehlgeschlagen. Muster bleibt bei { $old }.
page-update_rolled-back = Von { $new } auf { $old } zurückgesetzt
page-update_machines-behind = Noch nicht alle Rechner sind aktuell
page-update_machines-running = Der Lauf des Playbooks steht unter Aktivität.
page-update_machines-again = Neuer Versuch: muster self update
