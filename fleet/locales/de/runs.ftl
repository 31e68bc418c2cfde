## Lists of flow runs

runs-none =
    { $state ->
        [live] Gerade läuft nichts.
        [failed] Nichts ist gescheitert.
       *[other] Bisher wurde nichts getan.
    }
run-summary =
    { $check ->
        [1] { run-work } (nur geprüft): { run-state }
       *[0] { run-work }: { run-state }
    }
run-work =
    { $deployment ->
        [provision-machine] { $machines } einrichten
        [handle-call-home] { $machines } einrichten
        [run-playbook] Das Playbook auf { $machines }
        [build-cluster] Aus { $machines } einen Cluster machen
        [build-netboot-assets] Die Startdateien laden
        [titled] { $machines }
       *[other] { $machines }: { $deployment }
    }
run-state =
    { $state ->
        [completed] erledigt
        [failed] gescheitert
        [crashed] abgestürzt
        [cancelled] abgebrochen
        [running] läuft
        [pending] beginnt gleich
        [scheduled] wartet
        [cancelling] wird abgebrochen
        [paused] angehalten
       *[other] { $state }
    }
run-everything = allem
run-stopped-at = Offen blieb: { $step }.

## A run starts or ends

run-started =
    { $kind ->
        [check] Muster prüft, was sich auf { $machines } ändern würde.
        [playbook] Das Playbook läuft auf { $machines }.
       *[provision] { $machines } wird eingerichtet.
    } Ich sage hier, wenn es fertig ist.
run-subject =
    { $deployment ->
        [run-playbook] Der Playbook-Lauf auf { $machine }
        [provision-machine] Das Einrichten von { $machine }
        [handle-call-home] Das Einrichten von { $machine }
        [titled] Der Auftrag „{ $machine }“
        [deploy-expert] Das Ausrollen von „{ $machine }“
        [place-experts] Das Verteilen der Sprachmodelle
        [build-cluster] Der Aufbau des Clusters
        [check-cluster] Die Prüfung des Clusters
        [backup-cluster] Die Sicherung des Clusters
        [recover-cluster] Die Wiederherstellung des Clusters
        [upgrade-cluster] Das Upgrade des Clusters
       *[other] { $deployment } für { $machine }
    }
run-ended =
    { $outcome ->
        [check] Die Prüfung von { $machine } ist fertig, nichts wurde geändert
        [plan] Das ist der Plan, nichts wurde geändert
        [ready] { $machine } ist bereit
        [done] { run-subject } ist fertig
        [cancelled] { run-subject } wurde abgebrochen
       *[failed] { run-subject } ist fehlgeschlagen: { $reason }; siehe TODO.md
    }
run-waiting = { run-subject } wartet auf den Start. Muster versucht es erneut, und ich melde das Ergebnis hier.
run-gone = { $name } ist weg: Prefect hat diesen Lauf nicht mehr ({ $link })

## Previews of playbooks

check-unfinished = Was sich ändern würde, ist nicht bekannt: { $reason } Siehe { $link }
check-failed = Der Prüflauf ist gescheitert: { $reason }
check-link = Der ganze Prüflauf: { $link }
check-impossible = { $machine } hat sich noch nicht gemeldet; prüfen geht erst danach.
provision-plan =
    { $machine } einrichten heißt:
    1. seine SSH-Schlüssel festhalten und das Inventar erneuern;
    2. das ganze Playbook { $playbook } darauf ausführen, als root;
    3. das Ergebnis prüfen;
    4. ihn als bereit führen.
flow-needs-cluster = Dafür braucht es einen Cluster, und es gibt noch keinen.
flow-needs-cluster-remedy = Sag „mach einen Cluster daraus“.
