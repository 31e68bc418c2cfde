title-provision = { $machines } einrichten
title-flow-provision-machine = { $machines } einrichten
title-ssh = „{ $command }“ auf { $machines } ausführen
operation-inspect-machine = Beim nächsten Start nachsehen, was in { $machines } steckt
operation-approve-install = Eine Festplatte von { $machines } löschen und Debian darauf installieren
title-retry-run = Die letzte Aufgabe für { $machines } wiederholen
title-cancel-run = Die laufende Aufgabe für { $machines } abbrechen
title-flow-build-cluster = Aus allen bereiten Computern einen Cluster machen
title-flow-bootstrap-agent = Den Agenten selbst auf dem Cluster ausführen
title-flow-upgrade-cluster = Consul und Nomad aktualisieren, einen Computer nach dem anderen
operation-recover-cluster = Den Cluster mit den Servern weiterführen, die noch da sind
title-flow-deploy-expert = „{ $name }“ auf dem Cluster ausführen
title-flow-place-experts = Jedem Computer des Clusters ein Sprachmodell geben
title-flow-place-experts-check = Zeigen, welcher Computer welches Sprachmodell bekäme
title-flow-serve-model =
    { $model ->
        [auto] Auf { $machines } das Sprachmodell starten, das am besten passt
       *[other] Das Sprachmodell { $model } auf { $machines } starten
    }
title-flow-serve-model-check = Vorschau eines Sprachmodells auf { $machines }
title-flow-stop-model = Das Sprachmodell auf { $machines } stoppen
title-flow-stop-model-check = Vorschau: das Sprachmodell auf { $machines } stoppen
title-flow-check-cluster = Jetzt nach dem Cluster sehen
title-flow-backup-cluster = Den Stand des Clusters in eine Datei kopieren
title-flow-build-llama-cpp = Das Programm bauen, das Sprachmodelle betreibt
title-flow-build-netboot-assets = Die Dateien herunterladen, von denen PCs starten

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
