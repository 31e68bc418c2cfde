title-provision = { $machines } einrichten
operation-provision-machine = { $machines } einrichten
title-ssh = „{ $command }“ auf { $machines } ausführen
operation-inspect-machine = Beim nächsten Start nachsehen, was in { $machines } steckt
operation-approve-install = Eine Festplatte von { $machines } löschen und Debian darauf installieren
title-retry-run = Wiederholen: { $what }
title-cancel-run = Abbrechen: { $what }
operation-build-cluster = Aus allen bereiten Computern einen Cluster machen
operation-bootstrap-agent = Den Agenten selbst auf dem Cluster ausführen
operation-upgrade-cluster = Consul und Nomad aktualisieren, einen Computer nach dem anderen
operation-recover-cluster = Den Cluster mit den Servern weiterführen, die noch da sind
operation-deploy-expert = „{ $name }“ auf dem Cluster ausführen
operation-place-experts = Jedem Computer des Clusters ein Sprachmodell geben
operation-place-experts-check = Zeigen, welcher Computer welches Sprachmodell bekäme
operation-serve-model =
    { $model ->
        [auto] Auf { $machines } das Sprachmodell starten, das am besten passt
       *[other] Das Sprachmodell { $model } auf { $machines } starten
    }
operation-serve-model-check = Vorschau eines Sprachmodells auf { $machines }
operation-stop-model = Das Sprachmodell auf { $machines } stoppen
operation-stop-model-check = Vorschau: das Sprachmodell auf { $machines } stoppen
operation-check-cluster = Jetzt nach dem Cluster sehen
operation-backup-cluster = Den Stand des Clusters in eine Datei kopieren
operation-build-llama-cpp = Das Programm bauen, das Sprachmodelle betreibt
operation-build-netboot-assets = Die Dateien herunterladen, von denen PCs starten

titles-playbook = Das Playbook auf { $machines } ausführen
titles-named-playbook = { $playbook } auf { $machines } ausführen
titles-other = „{ $name }“ ausführen
titles-other-for = „{ $name }“ ausführen für { $machines }
titles-all-machines = allen Rechnern
titles-machine-count = { $count } Rechnern

asked-by-chat = von dir gefragt
asked-by-voice = von dir gesprochen
asked-by-mcp = von einem anderen Programm gefragt
asked-by-model = vom Agenten gefragt
asked-by-page = von dir gefragt
