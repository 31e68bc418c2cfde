## Getting a file back, and a deleted volume

backup-lacks-path = Backup { $backup } has no “{ $path }”.
backup-lacks-path-remedy = To search all backups: muster volume find { $volume } PART_OF_ITS_NAME
backups-lack-path = No backup of { $volume } has “{ $path }”.
backups-lack-path-remedy = To search by name: muster volume find { $volume } PART_OF_ITS_NAME
backup-is-elsewhere = The shared folder { $path } is in the backups of { $keeper }: muster volume find { $keeper } PART_OF_ITS_NAME
backup-several-paths = “{ $path }” matches several files: { $paths }
backup-several-paths-remedy = Give one of these paths.
restore-volume-guess-exists = “{ $text }” matches { $path }, which is not missing.
restore-volume-guess-exists-remedy = To replace it with its backup, give its whole path.
restore-volume-brings-back = { $shown } is missing, and comes back from the backup of { $time }. Nothing stops, and nothing is overwritten.
restore-volume-of-deleted = This backup is of an earlier { $volume }, which was deleted. It is not of the present one.
restore-volume-revives = { $volume } was deleted. Its backup of { $time } is unpacked into { $path } on { $machine }, and is backed up from there again.
restore-volume-deploy-again = If it was an application, deploy it again afterwards. It then uses this data and its former passwords.
restore-volume-deleted-only = { $volume } was deleted, so a single file has no place to return to.
restore-volume-deleted-only-remedy = Restore all of it: muster volume restore { $volume } --to MACHINE
restore-volume-no-application = Backup { $backup } holds no application, so it cannot replace all data of the application { $volume }.
restore-volume-no-application-remedy = Restore single files or folders with --only.
