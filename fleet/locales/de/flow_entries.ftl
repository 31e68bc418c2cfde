operation-run-playbook =
    { $has_playbook ->
        [1] { $playbook } auf { $machines } ausführen
       *[0] Das Playbook auf { $machines } ausführen
    }
operation-restore-volume =
    { $has_only ->
        [1] { $only } im Volume { $volume }
       *[0] Das Volume { $volume }
    }{ $has_machines ->
        [1] { " " }von { $source }
       *[0] { "" }
    }{ $has_machine ->
        [1] { " " }auf { $machine }
       *[0] { "" }
    }{ $has_backup ->
        [1] { " " }aus der Sicherung { $backup }
       *[0] { "" }
    } wiederherstellen
operation-move-volume = Das Volume { $volume } auf { $machine } verschieben
operation-backup-volume =
    { $has_as_is ->
        [1] Das Volume { $volume } sichern, wie es ist
       *[0] Das Volume { $volume } sichern
    }
operation-setup-backup =
    { $second ->
        [on] Ein zweites Sicherungsziel festlegen und eine Sicherung anlegen
        [off] Sicherungen nicht mehr in das zweite Sicherungsziel kopieren
       *[other] Das Sicherungsziel festlegen und eine Sicherung anlegen
    }
operation-prune-backups = Abgelaufene Sicherungen löschen

preview-by-check-run = Ein Probelauf zeigt, was sich ändern würde.
preview-build-llama-cpp = Das Bauen dauert bei niedrigster Priorität Minuten bis eine Stunde. Es entfällt, wenn das Programm schon da ist.
preview-build-netboot-assets = Der Installer und seine Pakete werden vom Debian-Spiegel geladen und geprüft. Haben sie sich geändert, starten PCs von der neuen Version.
preview-bootstrap-agent = Der Agent und das Sprachmodell des Steuerrechners werden zu Jobs des Clusters. Stoppt ein solcher Job, übernimmt sein Dienst.
preview-check-cluster = Muster erneuert bei Bedarf Zertifikate, stellt Uhren und ersetzt ausfallende Server. Andere Probleme meldet es.
preview-backup-cluster = Jobs, Variablen, Einstellungen und Tokens des Clusters werden in eine verschlüsselte Datei geschrieben.
preview-backup-home = In { $repository } wird eine neue Sicherung angelegt. Abgelaufene Sicherungen werden danach gelöscht.
preview-check-backup = Die neueste Sicherung in { $repository } wird zurückgelesen, und ihre Datenbanken werden geöffnet.
preview-prune-backups = Die abgelaufenen Sicherungen in { $repository } werden gelöscht, wie nach jeder Sicherung.
preview-backup-volume = Seine jetzigen Dateien werden zur neuesten Sicherung. Seine Jobs pausieren kurz, wenn sie währenddessen schreiben.
preview-second-backup =
    { $second ->
        [off] Frühere Kopien bleiben, wo sie sind.
       *[on] Es erhält eine Kopie jeder Sicherung, auch der bisherigen, und nimmt die neuen auf, solange das erste aus ist. Kopiere danach das neue Wiederherstellungs-Kit auf einen anderen Computer.
    }
preview-backup-takes-over = Der neue Ort erhält eine Kopie der bisherigen Sicherungen in { $repository }, sofern dieses Ziel noch antwortet. Seine Dateien werden nicht gelöscht.
preview-backup-refills = Ein neuer Ort ersetzt das erste Sicherungsziel und erhält die bisherigen Sicherungen, die { $second } hat.
preview-backup-hourly = Danach wird stündlich gesichert. Hat sich ein Volume geändert, pausieren seine Jobs dabei; dauert das lange, wird es seltener gesichert.
preview-backup-frequent = Dazwischen wird ein geändertes Volume alle zehn Minuten gesichert, wenn das wenig kostet.
preview-backup-copy = { $copy_on } bekommt ein Konto ohne Shell und eine Kopie jeder Sicherung, damit die Volumes von { $machine } einen Ausfall überstehen. Soll die Kopie stattdessen außer Haus liegen, führe danach aus: muster backup setup --second ADRESSE
backup-copy-same-place = Dort liegen die Sicherungen schon. Wähle für die zweite Kopie einen anderen Ort.
backup-setup-needs-target = Nenne entweder einen Computer oder einen Ordner für die Sicherungen.
restore-volume-is-there = { $volume } ist schon auf { $machine } und behält seine Dateien.
restore-volume-present-files = Die jetzigen Dateien des Volumes werden nach { $path } auf { $machine } kopiert. Die in { $old_path } auf { $source } bleiben ungenutzt liegen.
move-volume-jobs =
    { $count ->
        [0] Kein laufender Job nutzt das Volume.
        [one] { $jobs } stoppt, während die Dateien kopiert werden, und startet dann auf { $machine }.
       *[other] { $jobs } stoppen, während die Dateien kopiert werden, und starten dann auf { $machine }.
    }
move-volume-source-down = { $machine } ist nicht online und hat die Dateien von { $volume }.
move-volume-source-down-remedy = Schalte den Computer ein. Ist er kaputt, stelle { $volume } aus der Sicherung auf einem anderen wieder her.
move-volume-target-down = { $machine } ist nicht online.
move-volume-target-down-remedy = Schalte den Computer ein, oder wähle einen anderen.
restore-volume-retired = Das Volume { $volume } liegt auf { $machine }, und dieser Computer ist ausgemustert.
restore-volume-retired-remedy = Stelle es auf einem anderen Computer wieder her: muster volume restore { $volume } --to MACHINE
restore-cluster-unchecked = Die laufenden Jobs ließen sich nicht prüfen. { $reason }
