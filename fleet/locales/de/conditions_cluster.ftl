cluster-program = { $subject ->
        [consul] Consul
       *[nomad] Nomad
    }
condition-no-leader = { cluster-program } hat keinen Leader: seine Server haben das Quorum verloren
condition-no-leader-remedy = Prüfe das Netzwerk zwischen den Servern, dann: muster cluster repair. Falls Server verloren sind: muster cluster recover
condition-no-leader-consequence = { $follows ->
        [1] auch Nomad hat keinen
       *[0] der Cluster hat keinen Leader
    }
condition-cluster-unreachable = Der Cluster kann nicht geprüft werden: { $reason }
condition-cluster-unreachable-remedy = Siehe: muster cluster status. Falls nach einer Wiederherstellung ein Token abgelehnt wird, wiederhole sie.
condition-cluster-unreachable-consequence = der Cluster ist nicht erreichbar
cluster-unfinished = Der Cluster ist noch nicht fertig und führt deshalb keine Jobs aus.
cluster-unfinished-remedy = Die Seite Cluster zeigt, was fehlt, und setzt den Aufbau fort.
condition-cluster-unfinished = Der Aufbau des Clusters ist stehen geblieben{ $has_consul ->
        [1] . Consul läuft nicht auf { $consul }
       *[0] {""}
    }{ $has_nomad ->
        [1] . Nomad läuft nicht auf { $nomad }
       *[0] {""}
    }{ $has_silent ->
        [1] . Keine Antwort von { $silent }
       *[0] {""}
    }
condition-cluster-unfinished-remedy = So setzt du ihn fort: muster cluster create
condition-agent-down = { cluster-program } { $state ->
        [stopped] läuft nicht
        [hangs] hängt
        [cut_off] läuft, ist aber vom Cluster abgeschnitten
       *[missing] antwortet dem Cluster nicht
    }
condition-agent-down-remedy = { $verb ->
        [repair] Ein Volume ist umgezogen, deshalb braucht der Rechner neue Einstellungen. Führe aus: muster cluster repair
       *[other] { cluster-restart-agent }
    }
cluster-restart-agent = { $state ->
        [cut_off] { $subject ->
            [nomad] Nach einem langen Ausfall der Server braucht Nomad einen Neustart, den Muster einmal versucht. Hilft das nicht, prüfe
           *[consul] Prüfe
        } Firewall und Netzwerk, dann:
       *[other] Führe aus:
    } muster service { $verb } { $subject } --on { $machine }. Falls das fehlschlägt: muster cluster repair
condition-member-drained = { $requested ->
        [1] geräumt (Drain)
       *[0] bekommt keine Jobs (Drain oder ineligible), obwohl niemand Muster darum gebeten hat
    }
condition-member-drained-remedy = Gib ihm wieder Jobs: muster machine drain { $machine } --back{ $requested ->
        [1] . Oder verschiebe die Daten eines Jobs: muster volume move NAME --to MACHINE
       *[0] . Falls er geräumt bleiben soll: muster machine drain { $machine }
    }
condition-wrong-vote = { $votes ->
        [1] ist Client, stimmt aber noch im Quorum von { cluster-program } mit
       *[0] ist Server, hat aber keine Stimme im Quorum von { cluster-program }
    }
condition-wrong-vote-remedy = Repariere das: muster cluster repair
condition-stray-voter = { $subject } ist kein Mitglied, hat aber eine Stimme, daher kann der Cluster ohne ihn seinen Leader verlieren
condition-stray-voter-remedy = So entfernst du seine Stimme: muster cluster repair
condition-machine-lost = offline. { cluster-aftermath }
condition-machine-lost-remedy = { cluster-next-step }
condition-offline-remedy-busy = Vielleicht ist der Rechner nur wegen eines Laufs langsam. Was aus dem Lauf geworden ist, zeigt: muster machine show { $machine }
condition-offline-remedy-heard = Der Cluster hört den Rechner noch, er läuft also. Vielleicht ist er überlastet, oder SSH ist gesperrt. Siehe: muster machine show { $machine }
condition-offline-busy-advice = Vielleicht ist der Rechner nur langsam: Muster arbeitet daran, oder der Cluster hört ihn noch. Warte ein paar Minuten.
condition-maintenance-overdue = geplante Arbeiten sind nach 20 Minuten nicht fertig
condition-maintenance-overdue-remedy = Was dort arbeitet, zeigt: muster machine show { $machine }
condition-member-away = zurzeit nicht im Cluster
condition-member-away-remedy = Siehe: muster cluster status

cluster-job-why = { $why ->
        [unplaced] kein Rechner passt
        [failing] Fehler auf { $machines }
        [unhealthy] der Health-Check schlägt auf { $machines } fehl
        [stuck] der Start hängt auf { $machines }
        [slow] der Start auf { $machines } dauert schon über eine Stunde, ohne Absturz; vielleicht werden Daten migriert
       *[missing] Nomad hat eine Instanz nicht ersetzt
    }{ $reason }
cluster-job-data = { $data ->
        [1] ; seine Daten liegen dort
       *[0] { "" }
    }
cluster-job-down = { $up ->
        [0] { $subject } läuft nicht
       *[other] { $subject } hat nur { $up } von { $wanted } Instanzen
    }
cluster-model-down = das Modell { $subject } { $up ->
        [0] antwortet nicht
       *[other] hat nur { $up } von { $wanted } Instanzen
    }
condition-job-down = Der Job { cluster-job-down }; { cluster-job-why }
condition-job-down-remedy = Den Grund zeigt: muster job status { $subject }. Seine Ausgabe: muster job logs { $subject }
condition-job-down-consequence = { cluster-job-down }{ cluster-job-data }
condition-job-failed = Der Job { $subject } { $why ->
        [unplaced] findet keinen Rechner
       *[failing] ist fehlgeschlagen
    }{ $reason }
condition-job-failed-remedy = Den Grund zeigt: muster job status { $subject }. Noch einmal ausführen: muster job dispatch { $subject }
condition-job-failed-consequence = { $subject } kann nicht laufen{ cluster-job-data }
condition-model-down = { cluster-model-down }; { cluster-job-why }
condition-model-down-remedy = Den Grund zeigt: muster job status { $subject }. Neu starten: muster job restart { $subject }
condition-model-down-consequence = { cluster-model-down }

## After a recovery or a replacement

cluster-aftermath = Der Cluster läuft ohne { $lost } weiter.{ $off_count ->
        [0] { "" }
       *[other] { " " }Lass { $off } aus, solange die anderen Server aus sind: Server mit alten Daten könnten einen zweiten Cluster bilden.
    }{ $down_count ->
        [0] { "" }
       *[other] { " " }Noch ausgefallen: { $down }.
    }{ $unsaved_count ->
        [0] { "" }
       *[other] { " " }Ausgefallen und in keiner erreichbaren Sicherung: { $unsaved }. Bewahre die Festplatte auf, denn sie hat die einzige Kopie.
    }
cluster-next-step = { $verb ->
        [replace] Nächster Schritt, wenn { $machine } defekt ist: muster machine replace { $machine }
       *[retire] Nächster Schritt, wenn { $machine } nicht zurückkommt: muster machine retire { $machine }
    }
