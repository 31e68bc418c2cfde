browse-backups = { $name } hat { $count ->
        [one] ein Backup
       *[other] { $count } Backups
    }:
browse-files = Das Backup { $backup } hat { $count ->
        [one] einen Eintrag
       *[other] { $count } Einträge
    } unter { $path }.
browse-matches = Namen mit „{ $search }“ im Backup { $backup }, in { $path } samt Unterordnern: { $count }.
browse-no-such-backup = Kein Backup passt zu „{ $wanted }“. Es gibt: { $known }.
prepared-part = Noch ist nichts wiederhergestellt. Öffne das Formular und bestätige es, um { $path } von { $name } aus dem Backup { $backup } zurückzuholen.
prepared-whole = Noch ist nichts wiederhergestellt. Das Formular ersetzt alle Daten von { $name } durch das Backup { $backup }, sobald du es bestätigst. Du kannst dort auch eine einzelne Datei oder ein anderes Backup wählen.
definition-variables = Variablen: { $items }
definition-files = Dateien daneben: { $items }
definition-ports = Ports, die unter anderen Nummern veröffentlicht sind: { $items }
draft-ready = Der Entwurf von { $name } ist fertig. Bis er ausgerollt wird, ändert sich nichts.
draft-unfit = So kann { $name } nicht laufen.
draft-edit-unclear = Der alte Text der Änderung { $number } muss einmal in der Datei stehen, steht dort aber { $count }-mal.
