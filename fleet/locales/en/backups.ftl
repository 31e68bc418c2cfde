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
    }. { $loss }
backup-loss = If { $machine } dies now, you lose: { $parts }.
backup-loss-none = If { $machine } dies now, you lose no volume.
backup-loss-computer = Muster's computer
backup-loss-home = Muster's home
backup-loss-volume = the volume { $name }
backup-loss-changes = changes to { $what } since { $time }
backup-loss-all =
    all of { $what }{ $cause ->
        [kit] {""}
        [disk] , which has no backup on another disk
       *[computer] , which has no backup on another computer
    }
backup-loss-kit = If { $machine } dies now, you lose everything, because no other device has the recovery kit: { $parts }.
backup-loss-disk =
    { $kind ->
        [system] only its system disk
        [data] only its data disk
       *[other] only its disk at { $mount }
    }
backup-loss-unknown = an unknown part of { $what }, whose backup elsewhere failed its check or is of unknown age
backup-loss-backups = all backups

## Backing up and restoring from the page

operation-backup-home = Back up Muster and the volumes
operation-check-backup = Check the newest backup
call-by-hand = Only a person can ask for this.
call-by-hand-remedy = Use the button in Mission Control.
backup-unset = No backup is set up.
backup-unset-remedy = Choose where backups go, under Settings → Backup, or run: muster backup setup
backup-still-reading = Muster is still reading the list of backups.
backup-still-reading-remedy = Try again in a moment.

restore-volume-replaces = Everything in { $path } on { $machine } is replaced with the backup of { $time }. Files that were added or changed since then are no longer in the volume.
restore-volume-keeps = The replaced files stay on { $machine }, in a folder whose name ends in .muster-restore, until you delete them. The disk needs room for both.
restore-volume-moves = The backup of { $time } is unpacked into { $path } on { $machine }, and the volume belongs to { $machine } from then on. Later changes are not in it.
restore-volume-leaves = The files in { $old_path } on { $source } stay there, unused. If { $path } on { $machine } has files, the restore is refused, unless they are an old copy of this volume, which is replaced.
restore-volume-jobs =
    { $count ->
        [0] No running job uses the volume.
        [one] The job { $jobs } stops, and starts again with the restored files.
       *[other] The jobs { $jobs } stop, and start again with the restored files.
    }
restore-volume-replaces-only = { $shown } on { $machine } is replaced with the backup of { $time }. The rest of the volume stays as it is.
restore-volume-only-here = One file or folder can only be restored on the volume's own machine.
restore-volume-beside-backup = The volume's only backup is on { $machine } too, so both would be lost with it.
backup-volume-as-is-preview = Its present files become the newest backup, which a restore takes by default. Earlier backups then age out as usual.
restore-volume-unknown = There is no volume “{ $volume }”.
restore-volume-no-backup = The volume { $volume } has no backup.
restore-volume-unknown-backup = The volume { $volume } has no backup { $backup }.
restore-volume-no-member = { $machine } is not a member of the cluster.
restore-volume-machine-down = { $machine } is not online.
restore-volume-machine-down-remedy = Switch it on, or restore the volume on another machine.

operation-restore-cluster = Restore the cluster from { $backup }
restore-cluster-replaces = All jobs, variables, settings and tokens of the cluster are replaced with those of { $time }. Jobs that were deployed since then stop, changed ones roll back, and the others may restart. Nomad restarts on every member.
restore-cluster-keeps = The files in volumes stay as they are. Muster first backs up the present state, so you can go back to it.
restore-cluster-unknown = The cluster has no backup { $backup }.

recovery-kit-title = Download the recovery kit
recovery-kit-preview =
    The kit opens all backups. Whoever has it can take over your machines.
    This allows one download, within five minutes, with the key that asked for it.
recovery-kit-released = The browser tab that asked for the recovery kit may now download it once.
recovery-kit-unapproved = This download of the recovery kit is not approved, or its approval is used or has expired.
recovery-kit-unapproved-remedy = Ask for it again, under Backups.
backup-flawed-inconsistent = Backup { $backup } is inconsistent: jobs wrote to its files while they were read, so a database in it may be corrupt.
backup-flawed-future = Backup { $backup } is dated in the future ({ $day }), so its age is unknown. Check the clock of Muster's computer.
backup-skipped-inconsistent = The newer backup { $backup } of { $day } is inconsistent, and is used only if you choose it.
backup-skipped-future = Backup { $backup } is dated in the future ({ $day }), and is used only if you choose it. If the clock of Muster's computer is behind, correct it first.
volume-has-mounts = Deleting the volume would reach these mounts on { $machine }: { $mounts }. Nothing was changed.
volume-has-mounts-remedy = Unmount them first.
