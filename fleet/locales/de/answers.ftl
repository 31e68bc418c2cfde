## An approved call does not succeed

call-failed = Das ist fehlgeschlagen: { $reason }
call-not-run = Nicht ausgeführt: { $reason }
call-internal-error = In Muster ist ein interner Fehler aufgetreten ({ $kind }). Einzelheiten stehen im Log des Agenten.
call-changed = Diese Aktion hat sich seit der Zustimmung geändert.
call-costs-more = Das hätte jetzt mehr Folgen, als die Vorschau nannte.
call-costs-more-remedy = Frag noch einmal.
call-target-gone = Das Ziel dieser Zustimmung gibt es nicht mehr.
call-target-gone-remedy = Frag noch einmal.
call-unavailable = Dieser Befehl steht gerade nicht zur Verfügung.
call-unavailable-remedy = Prüfe, ob Prefect läuft, und versuch es in einer halben Minute noch einmal.

## The clock

time-now = Es ist { $time } Uhr { $zone } am { $day }.

## A machine or the cluster cannot be used

preview-no-answer = Er antwortet nicht über SSH.
machine-unknown = Es gibt keinen Rechner { $name }.
machine-unknown-remedy = { $hint ->
        [near] Meinst du { $names }?
        [known] Es gibt: { $names }.
       *[none] Es gibt noch keinen Rechner.
    }
list-or = { $first } oder { $last }
machine-exists = Es gibt schon einen Rechner { $name }.
machine-exists-remedy = Frag „wie geht es { $name }“.
cluster-absent = Es gibt keinen Cluster.
cluster-absent-remedy = Sag „mach einen Cluster daraus“.
cluster-no-candidates = Kein Rechner ist bereit für einen Cluster.
cluster-no-candidates-remedy = Siehe: muster machine list
ssh-no-address = { $machine } hat noch keine Adresse.
ssh-no-address-remedy = Der Rechner hat sich noch nicht gemeldet; siehe: muster machine show { $machine }
ssh-unpinned = Für { $machine } sind keine SSH-Hostschlüssel hinterlegt, darum lässt sich seine Identität nicht prüfen.
ssh-unpinned-remedy = Richte { $machine } einmal ein; dabei werden die gemeldeten Schlüssel hinterlegt.
ssh-pins-differ = Die hinterlegten SSH-Hostschlüssel von { $machine } sind nicht die zuletzt gemeldeten.
ssh-pins-differ-remedy = Der Rechner hat sich seither neu gemeldet. Richte ihn ein, um die neuen Schlüssel zu hinterlegen.

## Language models

local-model-fixed = Das Modell ist durch MUSTER_LOCAL_EXPERT_MODEL festgelegt. Ändere diese Einstellung.
local-model-replaced = Hier läuft kein Modell, weil MUSTER_EXPERTS die Modellserver vorgibt.
local-model-none = Auf diesem Computer läuft kein Sprachmodell: `./muster up` startet eines.
expert-line = { $name } { $seen ->
        [ready] ist bereit
        [loading] lädt gerade
        [down] antwortet nicht
       *[unknown] wurde noch nicht geprüft
    }. Fachgebiet: { $domains }.
experts-end = { $count ->
        [0] Es gibt keinen Experten: Ich verstehe nur Befehle.
       *[other] Andere Programme können auch `muster` fragen; das ist dieser Agent.
    }

## Provisioning jobs

job-line = Das Einrichten von { $machine }, angefordert { $at }, { $state ->
        [running] läuft
        [succeeded] ist fertig
        [failed] ist fehlgeschlagen
        [cancelled] wurde abgebrochen
       *[other] wartet auf den Start
    }.

## New PCs

pc-may-inspect = { $machine } darf in den nächsten { $minutes } Minuten untersucht werden: Starte ihn vom Netzwerk. Frag danach „welche Platten hat { $machine }“.
pc-which = { $count ->
        [0] Kein PC wartet.
       *[other] { $count } PCs warten.
    }
pc-which-remedy = { $count ->
        [0] Starte ihn zuerst vom Netzwerk.
       *[other] Sag, welcher: { $names }.
    }
pc-name-reused = { $machine } ist nicht mehr der gemeinte Rechner: Ein anderer trägt jetzt seinen Namen.
pc-name-reused-remedy = Prüfe den Rechner und frag dann noch einmal.
pc-never-booted = { $machine } ist noch nie vom Netzwerk gestartet.
pc-never-booted-remedy = Starte ihn vom Netzwerk; er erscheint dann unter einem erzeugten Namen.
pc-disk = { $why ->
        [invalid] { $disk } bezeichnet keine Platte.
        [unfit] { $machine } lässt sich nicht auf { $disk } installieren: Die Platte ist ungeeignet.
        [several] { $machine } lässt sich nicht auf { $disk } installieren: Mehrere Platten heißen so.
        [unseen] Die Untersuchung von { $machine } hat keine Platte { $disk } gefunden.
        [tie] { $machine } hat mehrere kleinste Platten. Nenne eine.
        [nameless] Die kleinste Platte von { $machine } hat keine brauchbare Seriennummer oder ID.
       *[none] Die Untersuchung von { $machine } hat keine geeignete Platte gefunden.
    }
pc-disk-remedy = Seine Platten zeigt „welche Platten hat { $machine }“.
pc-part-disk = eine Platte
pc-part-serial = Seriennummer { $value }
pc-part-no-serial = ohne Seriennummer
pc-part-no-size = Größe unbekannt
pc-part-contents = jetzt darauf: { $value }
pc-part-health = SMART: { $value }
pc-part-unfit = UNGEEIGNET: { $value }
pc-part-no-disk = keine Platte gefunden
pc-part-memory = { $value } GiB Arbeitsspeicher
pc-part-cores = { $value } Kerne
pc-part-nothing = nichts ist bekannt
pc-not-inspected = { $machine } wurde noch nicht untersucht. Sag „untersuche { $machine }“.
pc-inspected = { $machine } wurde am { $day } untersucht: { $parts }
pc-diagnosis = { $count ->
        [0] Bei { $machine } sehe ich keinen Fehler.
       *[other] Das habe ich zu { $machine } gefunden:
    }
pc-evidence = Beleg: { $text }
pc-remedy = Was zu tun ist: { $text }

## Untrusted text

call-tainted = Das kann etwas ändern oder preisgeben, und für diese Antwort wurde fremder Text gelesen.
