# A kind has `condition-KIND` and `condition-KIND-remedy`. Its `-consequence` follows "…, so".
condition-so = { $text }, so { $consequences }
condition-data-there = { $text }; the data of { $jobs } is there
condition-also-on = { $text } (also on { $machines })
condition-more = { $count } more

condition-todo = { $summary }
condition-todo-remedy = See: muster todo list
condition-failed = setup failed
condition-failed-remedy = See: muster machine show { $machine }
condition-approval = Approval waiting: { $title }
condition-approval-remedy = Approve or deny it in Mission Control.
condition-unknown = { $subject ->
        [stopped] Muster is not running, so nothing is watched
        [cluster] The cluster has not been checked recently
        [muster] Muster's own services have not been checked recently
       *[other] No recent health check for { $count } of the machines
    }
condition-unknown-remedy = { $subject ->
        [stopped] Start it: muster up, or on a control node: systemctl start muster-api
       *[other] The API's log says why. Restart Muster if this lasts.
    }

condition-backup-failed = The last backup failed: { $reason }
condition-backup-failed-remedy = Fix the cause, then run: muster backup create
condition-backup-unreadable = The check of the newest backup failed: { $reason }
condition-backup-unreadable-remedy = For details, run: muster backup check
condition-backup-copy-failed = Some backups are in only one of the two repositories: { $reason }
condition-backup-copy-failed-consequence = new backups have no second copy until it is back
condition-backup-copy-failed-remedy = Fix the cause, then run: muster backup create
condition-backup-copy-unreadable = The check of the second backup repository failed: { $reason }
condition-backup-copy-unreadable-remedy = For details, run: muster backup check
condition-backup-old = The newest backup is from { $day }, over two days ago
condition-backup-old-remedy = Run: muster backup create
condition-backup-old-consequence = the newest backup is from { $day }
condition-backup-missing = The key to your machines has no backup on a second disk
condition-backup-missing-remedy = Run: muster backup setup
condition-backup-restore-unfinished = A restore is unfinished, so no backup is made
condition-backup-restore-unfinished-remedy = Finish it: muster backup restore
condition-volume-backup-failed = The last backup of a volume failed: { $reason }
condition-volume-backup-failed-remedy = Fix the cause, then run: muster backup create
condition-volume-backup-old = The newest backup is over two days old: { $volumes }
condition-volume-backup-old-remedy = See: muster volume list

mute-unknown = { $target } is neither a machine nor a condition.
mute-unknown-remedy = `muster status --all` shows the conditions' ids.
dismiss-unknown = No failed request is called { $name }.
dismiss-unknown-remedy = `muster todo list` shows them.
dismiss-condition = { $name } is no failed request: it ends when its cause is gone.
dismiss-condition-remedy = You can mute it: muster alert mute { $name } --until 1d
