change-needs-force = Nichts wurde gestartet. { $loss }
change-needs-force-remedy =
    { $source ->
        [api] Um das hinzunehmen, sende die Argumente einer neuen Vorschau, oder nutze `force`, falls die Route es hat.
       *[other] Führe den Befehl im Terminal ohne --yes aus und bestätige ihn dort, oder ergänze --force.
    }
change-wrong-name = Nichts wurde gestartet: Das lässt sich nicht rückgängig machen und wurde nicht bestätigt.
change-wrong-name-remedy = Tippe zur Bestätigung genau „{ $name }“.
change-unknown-key = Es gibt keinen Schlüssel „{ $name }“.
change-unknown-key-remedy = Siehe: muster key list
change-configured-key = Der Schlüssel { $name } steht in den Einstellungen.
change-configured-key-remedy = Entferne seinen Hashwert aus MUSTER_AGENT_KEYS und starte den Agenten neu.
change-outdated = Nichts wurde geändert, weil die Vorschau veraltet ist.
change-outdated-remedy = Frage noch einmal, um eine neue zu sehen.
change-only-now = Das lässt sich nicht für später planen.
change-only-now-remedy = Frage noch einmal ohne Zeitangabe.
change-not-needed = { $reason }
change-nothing = Nichts hat sich geändert.
