fact-backup = Show the newest backups of { $machines }
backup-summary =
    { $home ->
        [never] There is no record of a backup of Muster's home
       *[other] Muster's home was last backed up on { $home }
    }; { $volumes ->
        [none] { $machine } has no volumes, and its other files are not backed up
        [unsaved] volumes of { $machine } without a backup: { $unsaved }
       *[saved] all volumes of { $machine } have a backup from { $oldest } or later
    }{ $failures ->
        [0] {""}
       *[other] ; the last attempt failed for { $failed }
    }.
