browse-backups = { $name } has { $count ->
        [one] one backup
       *[other] { $count } backups
    }:
browse-files = Backup { $backup } has { $count ->
        [one] one entry
       *[other] { $count } entries
    } at { $path }.
browse-matches = Names with “{ $search }” in backup { $backup }, in { $path } and its subfolders: { $count }.
browse-no-such-backup = No backup matches “{ $wanted }”. There are: { $known }.
prepared-part = Nothing is restored yet. Open the form and confirm it, to get { $path } of { $name } back from backup { $backup }.
prepared-whole = Nothing is restored yet. The form replaces all data of { $name } with backup { $backup }, once you confirm it. You can also choose a single file or another backup there.
definition-variables = Variables: { $items }
definition-files = Files beside it: { $items }
definition-ports = Ports published under other numbers: { $items }
draft-ready = The draft of { $name } is ready. Nothing changes until it is deployed.
draft-unfit = { $name } cannot run like this.
draft-edit-unclear = The old text of edit { $number } must occur once in the file, but occurs { $count } times.
