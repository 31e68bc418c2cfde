condition-stepped-down = Muster has moved to { $host }{ $url ->
        [none] {""}
       *[other] {" "}({ $url })
    }, so this one has stepped down and changes nothing.
condition-stepped-down-remedy = Use the Muster on { $host }. If that one is gone, or was only a trial: muster take-over
condition-trial-copy = This Muster is a trial restore: it changes no machine, monitors nothing and makes no backup.
condition-trial-copy-remedy = Delete its home when you are done. To make it the active Muster instead: muster take-over
operation-take-over = Make this Muster the active one
take-over-plan = { $host ->
        [none] Any other Muster of these machines
       *[other] The Muster on { $host }
    } steps down. Machines, keys and settings that were added there are unknown here; to keep them, restore its backup instead.
condition-name-conflict = { $subject } leads to another device ({ $address }), not to the application
condition-name-conflict-remedy = Switch that device off, or rename it. The application then takes its name back.
fence-failed = The former control node { $host } may still serve old data
fence-failed-remedy = Switch the old PC off. Fencing it failed at: { $parts }
