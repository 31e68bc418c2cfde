## Titles

operation-stop-expert = „{ $name }“ stoppen
operation-start-job = „{ $name }“ starten
operation-scale-expert = { $has_group ->
        [1] Die Gruppe { $group } von
       *[0] Den Job
    } „{ $name }“ auf { $count } skalieren
operation-roll-back-expert = „{ $name }“ auf die letzte Version zurücksetzen, die lief
operation-restart-job = „{ $name }“ neu starten
operation-dispatch-job = Den Job „{ $name }“ jetzt ausführen

## Previews

job-will-deploy = { $index ->
        [0] { $job } ist ein neuer Job. Muster startet ihn und wartet, bis er gesund ist.
       *[other] { $job } wird mit seiner Job-Datei abgeglichen. Ein Service, der nicht gesund wird, wird zurückgerollt.
    }
job-will-stop = { $job } wird gestoppt{ $count ->
        [0] {""}
        [one] , und seine Instanz auf { $machines } endet
       *[other] , und seine { $count } Instanzen auf { $machines } enden
    }. Der Job lässt sich wieder starten.
job-stays-stopped = { $job } ist schon gestoppt. Nichts ändert sich.
job-will-start = { $job } startet wieder, so wie er gestoppt wurde.
job-stays-started = { $job } ist nicht gestoppt. Nichts ändert sich.
job-will-scale = Die Gruppe { $group } von { $job } wechselt von { $before } auf { $count ->
        [one] 1 Instanz
       *[other] { $count } Instanzen
    }, bis der Job wieder ausgerollt wird.
job-will-roll-back = { $job } kehrt von Version { $present } zu Version { $earlier } zurück.
job-will-restart = { $count ->
        [one] Die einzige Instanz von { $job } wird ersetzt; der Job wird dabei unterbrochen.
       *[other] Die { $count } Instanzen von { $job } werden nacheinander ersetzt.
    }
job-will-dispatch = Ein Lauf von { $job } startet jetzt.

## Results

result-job-stopped = { $machine } ist gestoppt{ $detail ->
        [application] {""}
       *[other] : Keine Instanz läuft mehr
    }.
result-job-already-stopped = { $machine } war schon gestoppt.
result-job-started = { $machine } ist gestartet{ job-running }.
result-job-was-started = { $machine } war nicht gestoppt{ job-running }.
job-running = { $count ->
        [0] {""}
        [one] , und 1 Instanz läuft
       *[other] , und { $count } Instanzen laufen
    }
result-job-scaled = { $machine } ist skaliert: { $count ->
        [0] Keine Instanz der Gruppe { $detail } läuft
        [one] 1 Instanz der Gruppe { $detail } läuft
       *[other] { $count } Instanzen der Gruppe { $detail } laufen
    }.
result-job-rolled-back = { $machine } ist wieder auf Version { $detail }{ job-running }.
result-job-awaits-promotion = Die Canary-Instanz von { $machine } ist gesund und wartet auf dich: nomad deployment promote { $detail }
result-job-restarted = { $machine } ist neu gestartet: { $count ->
        [0] Es ist
        [one] Die neue Instanz ist
       *[other] Die { $count } neuen Instanzen sind
    } gesund.
result-job-run-complete = Der Lauf { $detail } wurde erfolgreich beendet.
result-job-run-started = Der Lauf { $detail } ist gestartet und noch nicht fertig.

## Requests that cannot work

job-unknown = Der Cluster hat keinen Job { $job }.
job-unknown-remedy = { $near ->
        [none] Siehe: muster job status
       *[other] Meinst du { $near }?
    }
job-is-stopped = { $job } ist gestoppt.
job-is-stopped-remedy = Starte den Job zuerst.
job-is-scaled-to-zero = { $job } ist nicht gestoppt, sondern auf 0 skaliert.
job-is-scaled-to-zero-remedy = Skaliere den Job hoch.
job-cannot-be-placed = Dafür hat der Cluster keinen Platz. { $why }
job-not-scalable = { $job } hat keine eigenen Instanzen, die sich skalieren ließen.
job-not-scalable-remedy = Ändere `count` in der Job-Datei und rolle den Job aus.
job-runs-everywhere = { $job } ist ein System-Job und läuft auf jedem Rechner einmal.
job-which-group = { $job } hat die Gruppen { $groups }.
job-which-group-remedy = Nenne die Gruppe, die skaliert werden soll.
job-is-deploying = { $job } lässt sich nicht skalieren, solange er ausgerollt wird.
job-is-deploying-remedy = Warte, bis das Ausrollen endet, oder rolle den Job zurück.
job-no-earlier-version = { $job } hat keine frühere Version, die lief.
job-no-earlier-version-remedy = Korrigiere die Job-Datei und rolle den Job aus.
job-nothing-to-restart = { $job } hat keine laufende Instanz eines Service- oder System-Jobs.
job-nothing-to-restart-remedy = Starte ihn oder rolle ihn aus. Einen Batch-Job kannst du erneut ausführen.
job-runner-outdated = Das Programm, das Anwendungen startet, lässt sich auf { $machine } nicht aktualisieren. { $reason }
job-runner-outdated-remedy = Behebe die Ursache und führe dann aus: muster cluster repair
job-not-batch = { $job } ist kein Batch-Job.
job-not-batch-remedy = Starte ihn stattdessen neu.
job-missing-meta = Für { $job } fehlen diese Meta-Schlüssel: { $keys }.
job-unknown-meta = { $job } kennt diese Meta-Schlüssel nicht: { $keys }.
job-needs-payload = { $job } braucht eine Payload.
job-takes-no-payload = { $job } nimmt keine Payload an.
job-still-runs = { $job } läuft noch.

job-no-such-version = Nomad hat keine Version { $number } von { $job }.
job-file-is-command = Das ist ein Befehl für Docker, aber Muster braucht eine Compose-Datei: einen Text mit einer Zeile „services:“.
job-file-is-command-remedy = Suche in der Anleitung der Anwendung nach „Docker Compose“, und nimm stattdessen diesen Text.
job-file-empty = Die Job-Datei ist leer.
job-file-reserved-name = { $job } ist der Name eines Jobs von Muster. Ein eingefügter oder hochgeladener Job darf ihn nicht ersetzen.
job-file-reserved-name-remedy = Gib dem Job einen anderen Namen, oder wähle Musters Job aus der Liste.
job-file-reserved-volume = Das Volume { $volume } enthält Musters eigene Daten. Ein eingefügter oder hochgeladener Job darf es nicht verwenden.
job-file-reserved-volume-remedy = Verwende ein Volume, dessen Name nicht mit „muster-“ beginnt.
job-file-reads-files = Der Job ruft in Zeile { $line } { $function }() auf. Ein eingefügter oder hochgeladener Job darf keine Dateien lesen.
job-file-reads-files-remedy = Schreibe den Text der Datei in den Job, oder lege beide Dateien in den Ordner „nomad“ des Site-Ordners.
job-file-masked = Der Job hat in Zeile { $line } { $mask }, wo ein Geheimnis verborgen wurde.
job-file-masked-remedy = Lass den Platzhalter und den Namen davor unverändert, oder schreibe den Wert neu.
job-file-unset = Diese Variablen brauchen einen Wert: { $names }.
job-draft-gone = Dieser Plan des Jobs ist abgelaufen.
job-draft-gone-remedy = Plane den Job noch einmal.
application-will-be-stopped = { $job } wird gestoppt. Die Daten bleiben, und es lässt sich wieder starten.
application-will-be-restarted = { $job } wird gestoppt und wieder gestartet, ist also kurz nicht erreichbar.
