nomad-job-waiting = { $job }: { $running ->
        [one] 1 läuft
       *[other] { $running } laufen
    }, und { $waiting ->
        [one] 1 wartet
       *[other] { $waiting } warten
    } auf einen Computer.
nomad-job-running = { $running ->
        [one] { $job } läuft.
       *[other] { $job } läuft { $running }-mal.
    }
nomad-job-scheduled = { $job } läuft nach Zeitplan.
nomad-job-stopped = { $job } läuft nicht.
nomad-job-partly = { $job }: { $running } von { $wanted } Instanzen laufen.
nomad-job-starting = { $job } startet gerade.
nomad-job-failed = { $job } ist ausgefallen.
nomad-job-paused = { $job } ist für die Sicherung angehalten.
nomad-job-unknown = Der Zustand von { $job } ist unbekannt: Die Maschine meldet ihn nicht.
nomad-job-complete = { $job } wurde erfolgreich beendet.
nomad-job-parameterized = { $job } läuft auf Abruf.
nomad-job-last-run-failed = Der Lauf vom { $at } ist fehlgeschlagen.
nomad-job-last-run-succeeded = Der letzte Lauf, vom { $at }, war erfolgreich.
nomad-job-failed-on = Fehlgeschlagen auf { $machines }.
nomad-job-on = Auf { $places }.
nomad-jobs-none = Im Cluster läuft noch nichts.
nomad-jobs-none-on = Auf { $machine } läuft kein Job.
nomad-log-empty = { $job } hat nichts ins Log geschrieben.
nomad-log-tail = Das Ende des Logs von { $job }:
nomad-capacity = Für Jobs sind { $memory_free } von { $memory } MiB Speicher und { $cpu_free } von { $cpu } MHz CPU frei.
