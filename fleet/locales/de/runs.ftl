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
        [provision-machine] { $machine } einrichten
        [handle-call-home] { $machine } einrichten
        [run-playbook] Das Playbook auf { $machine }
        [build-netboot-assets] Die Startdateien laden
        [titled] { $machine }
       *[other] { run-subject }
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
        [serve-model] Das Starten des Sprachmodells auf { $machine }
        [stop-model] Das Stoppen des Sprachmodells auf { $machine }
        [build-cluster] Der Aufbau des Clusters
        [check-cluster] Die Prüfung des Clusters
        [backup-cluster] Die Sicherung des Clusters
        [follow-addresses] Die Umstellung auf die neuen Adressen
        [recover-cluster] Die Wiederherstellung des Clusters
        [upgrade-cluster] Das Upgrade des Clusters
        [run-plan] Der Auftrag mit mehreren Schritten
        [bootstrap-agent] Der Umzug des Agenten in den Cluster
        [backup-home] Die Sicherung von Musters Daten
        [setup-backup] Das Einrichten der Sicherung
        [check-backup] Die Prüfung der neuesten Sicherung
        [backup-volume] Die Sicherung eines Volumes
        [restore-volume] Die Wiederherstellung eines Volumes
        [restore-cluster] Die Wiederherstellung des Clusters
        [move-control-node] Die Vorbereitung von Musters Umzug
        [keep-standby] Das Aktualisieren des Ersatzrechners
        [remove-standby] Das Entfernen des Ersatzrechners
        [replace-machine] Das Ersetzen eines Rechners
        [move-volume] Der Umzug eines Volumes
        [build-netboot-assets] Das Laden der Startdateien
        [add-model] Das Hinzufügen eines Sprachmodells
        [build-llama-cpp] Das Bauen des Programms für Sprachmodelle
       *[other] Die Aufgabe „{ $task }“{ $scope ->
            [machines] {" "}für { $machine }
           *[none] {""}
        }
    }
run-ended =
    { $outcome ->
        [check] Die Prüfung von { $machine } ist fertig, und nichts wurde geändert.
        [plan] Das ist der Plan; nichts wurde geändert.
        [ready] { $machine } ist bereit.
        [done] { run-subject } ist fertig.
        [cancelled] { run-subject } wurde abgebrochen.
       *[failed] { run-subject } ist fehlgeschlagen: { $reason } Ich habe es in TODO.md notiert.
    }
run-changed =
    { $check ->
        [1] { $count ->
            [0] Auch ein echter Lauf würde nichts ändern.
            [one] Ein echter Lauf würde eine Sache ändern.
           *[other] Ein echter Lauf würde { $count } Dinge ändern.
        }
       *[0] { $count ->
            [0] Es musste nichts geändert werden.
            [one] Dafür war eine Änderung nötig.
           *[other] Dafür waren { $count } Änderungen nötig.
        }
    }
run-retried = { run-subject } beginnt von vorn. Ich melde das Ergebnis hier.
run-cancelling = { run-subject } wird abgebrochen.
run-finishing = Die Änderung auf { $machines } lässt sich nicht gefahrlos anhalten und läuft erst zu Ende. Muster hält das Ergebnis fest und beginnt nichts Weiteres.
output-of = Auf { $machine }:
run-waiting = { run-subject } wartet auf den Start. Muster versucht es erneut, und ich melde das Ergebnis hier.
run-gone = Wie dein Auftrag ausging, weiß ich nicht: Sein Lauf wurde in Prefect gelöscht.

## A run cannot be found, repeated or cancelled

run-not-found = Es gibt keinen{ $which ->
        [ended] {" "}beendeten
        [live] {" "}aktiven
        [failed] {" "}fehlgeschlagenen
       *[any] {""}
    } Lauf{ run-about }.
run-not-found-remedy = Sag „zeig die letzten Läufe“.
run-unknown = Unter den neuesten gibt es keinen Lauf „{ $name }“{ run-about }.
run-unknown-remedy = { run-not-found-remedy }
run-about = { $has_machine ->
        [1] {" "}für { $machine }
       *[0] {""}
    }
run-ambiguous = { $count } Läufe heißen „{ $name }“.
run-ambiguous-remedy = Ihre IDs: { $ids }.
run-destructive = Dieser Lauf zerstört etwas, deshalb darf der Agent ihn nicht wiederholen.
run-destructive-remedy = Starte einen neuen Lauf; dabei musst du den Namen des Rechners bestätigen.
run-forbidden = Diesen Lauf darf der Agent nicht starten.
run-not-ended = Dieser Lauf ist noch nicht zu Ende.
run-has-ended = Dieser Lauf ist schon zu Ende.

## Previews of playbooks

check-unfinished = Was sich ändern würde, ist nicht bekannt: { $reason }
check-failed = Der Prüflauf ist gescheitert: { $reason }
check-link = [Den ganzen Prüflauf öffnen]({ $link })
check-impossible = { $machine } hat sich noch nicht gemeldet; prüfen geht erst danach.
provision-plan =
    { $machine } einrichten heißt:
    1. seine SSH-Schlüssel festhalten und das Inventar erneuern;
    2. das ganze Playbook { $playbook } darauf ausführen, als root;
    3. das Ergebnis prüfen;
    4. ihn als bereit führen.
flow-needs-cluster = Dafür braucht es einen Cluster, und es gibt noch keinen.
flow-needs-cluster-remedy = Sag „mach einen Cluster daraus“, oder im Terminal: muster cluster create
