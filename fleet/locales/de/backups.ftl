fact-backup = Die neuesten Sicherungen von { $machines } zeigen
backup-summary =
    { $home ->
        [never] Von Musters Daten ist keine Sicherung bekannt
       *[other] Musters Daten wurden zuletzt am { $home } gesichert
    }; { $volumes ->
        [none] { $machine } hat keine Volumes, und andere Dateien dort werden nicht gesichert
        [unsaved] Volumes von { $machine } ohne Sicherung: { $unsaved }
       *[saved] alle Volumes von { $machine } haben eine Sicherung vom { $oldest } oder später
    }{ $failures ->
        [0] {""}
       *[other] ; der letzte Versuch schlug fehl für { $failed }
    }.
