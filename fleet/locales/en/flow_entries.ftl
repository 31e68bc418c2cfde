operation-run-playbook =
    { $has_playbook ->
        [1] Run { $playbook } on { $machines }
       *[0] Run the playbook on { $machines }
    }
operation-restore-volume =
    { $has_only ->
        [1] Restore { $only } in the volume { $volume }
       *[0] Restore the volume { $volume }
    }{ $has_machines ->
        [1] { " " }of { $source }
       *[0] { "" }
    }{ $has_machine ->
        [1] { " " }on { $machine }
       *[0] { "" }
    }{ $has_backup ->
        [1] { " " }from backup { $backup }
       *[0] { "" }
    }
operation-move-volume = Move the volume { $volume } to { $machine }
operation-backup-volume =
    { $has_as_is ->
        [1] Back up the volume { $volume } as it is
       *[0] Back up the volume { $volume }
    }
operation-setup-backup =
    { $second ->
        [on] Set a second backup repository and make a backup
        [off] Stop copying backups to the second repository
       *[other] Set the backup repository and make a backup
    }
operation-prune-backups = Delete the backups that are past their retention

preview-by-check-run = A check run shows what would change.
preview-build-llama-cpp = The build takes minutes to an hour at the lowest priority. It is skipped if it exists.
preview-build-netboot-assets = The installer and its packages are downloaded from the Debian mirror and verified. If they have changed, PCs start from the new version.
preview-bootstrap-agent = The control node's agent and language model become jobs of the cluster. If such a job stops, its service takes over.
preview-check-cluster = Muster renews certificates, corrects clocks and replaces failing servers where needed, and reports the other problems.
preview-backup-cluster = The cluster's jobs, variables, settings and tokens are written to an encrypted file.
preview-backup-home = A new backup is stored in { $repository }. Backups that are past their retention are then deleted.
preview-check-backup = The newest backup in { $repository } is read back, and its databases are opened.
preview-prune-backups = The backups in { $repository } that are past their retention are deleted, as after every backup.
preview-backup-volume = Its present files become the newest backup. Its jobs pause briefly if they write meanwhile.
preview-second-backup =
    { $second ->
        [off] Earlier copies stay where they are.
       *[on] It gets a copy of every backup, also of the earlier ones, and takes the new backups while the first is off. Afterwards, copy the new recovery kit to another computer.
    }
preview-backup-takes-over = The new place gets a copy of the earlier backups in { $repository }, if that still answers. Its files are not deleted.
preview-backup-refills = A new place replaces the first repository, and gets the earlier backups that { $second } has.
preview-backup-hourly = Backups then run every hour. A volume that has changed pauses its jobs meanwhile; if that takes long, it is backed up less often.
preview-backup-frequent = In between, a changed volume is backed up every ten minutes, if that costs little.
preview-backup-copy = { $copy_on } gets an account without a shell, and a copy of every backup, so that the volumes of { $machine } survive it. To keep the copy outside the house instead, run afterwards: muster backup setup --second ADDRESS
backup-copy-same-place = The backups are there already. Choose another place for the second copy.
backup-setup-needs-target = Name either a machine or a folder for the backups.
restore-volume-is-there = { $volume } is already on { $machine }, and keeps its files.
restore-volume-present-files = The volume's present files are copied to { $path } on { $machine }. Those in { $old_path } on { $source } stay there, unused.
move-volume-jobs =
    { $count ->
        [0] No running job uses the volume.
        [one] { $jobs } stops while its files are copied, and then starts on { $machine }.
       *[other] { $jobs } stop while their files are copied, and then start on { $machine }.
    }
move-volume-source-down = { $machine } is not online, and has the files of { $volume }.
move-volume-source-down-remedy = Switch it on. If it is broken, restore { $volume } from its backup on another machine.
move-volume-target-down = { $machine } is not online.
move-volume-target-down-remedy = Switch it on, or choose another machine.
restore-volume-retired = The volume { $volume } is on { $machine }, which is retired.
restore-volume-retired-remedy = Restore it on another machine: muster volume restore { $volume } --to MACHINE
restore-cluster-unchecked = The check for running jobs failed. { $reason }
