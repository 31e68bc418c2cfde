browse-backups = { $name } has { $count ->
        [one] one backup
       *[other] { $count } backups
    }:
browse-files = Backup { $backup } has { $count ->
        [one] one entry
       *[other] { $count } entries
    } at { $path }.
browse-no-such-backup = No backup matches “{ $wanted }”. There are: { $known }.
prepared-part = Nothing is restored yet. Open the form and confirm it, to get { $path } of { $name } back from backup { $backup }.
prepared-whole = Nothing is restored yet. The form replaces all data of { $name } with backup { $backup }, once you confirm it. You can also choose a single file or another backup there.
