## What a playbook would change: "3 files change, nothing restarts"

effects-none = nothing changes
effects-files =
    { $count ->
        [one] { $count } file changes
       *[other] { $count } files change
    }
effects-packages =
    { $count ->
        [one] { $count } package changes
       *[other] { $count } packages change
    }
effects-others =
    { $count ->
        [one] { $count } other change
       *[other] { $count } other changes
    }
effects-summary =
    { $count ->
        [0] { $restarts }
       *[other] { $changes }, { $restarts }
    }
effects-reboot = the machine restarts
effects-restarts =
    { $count ->
        [0] nothing restarts
        [one] { $names } restarts
       *[other] { $names } restart
    }
effects-many-restarts = { $count } services restart
