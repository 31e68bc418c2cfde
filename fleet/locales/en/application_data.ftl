## What an application writes outside of its own folder

outside-not-saved = { $path } is NOT backed up, because { $why ->
        [exit] it is a symbolic link out of another mount. Mount the folder that it leads to instead.
        [around] a mount inside it is left out. To back up both, tick “Back up”, or pass --back-up { $path }
        [volume] Docker keeps this volume outside of the application's folder. Declare it without `external`, a driver or options.
        [name] its name has a $ or a control character. Rename it.
        [remote] it is on another computer. To back it up from here, tick “Back up”, or pass --back-up { $path }
       *[reserved] it overlaps with another volume or with Muster's own files. Mount a folder of its own instead.
    }
outside-too-large = { $path } has up to { $size }, and { $free ->
        [none] Muster does not know whether the backups have room for that
       *[other] the backups have only { $free } free
    }. Should it be backed up? Tick one of its two boxes, or pass --back-up { $path } or --skip-backup { $path }
outside-not-measured = { $machine } has not reported the sizes of the application's folders.
outside-not-measured-remedy = Try again, or choose for each folder with --back-up PATH or --skip-backup PATH.
outside-if-data = { $path }, if it holds data that can be backed up
outside-stays = { $path } keeps its present files, because another application mounts it too.
outside-goes-back = { $path } goes back too. Its present files are set aside in { $path }.muster-restore.
outside-goes-into-volume = { $path } goes back too, as a copy in the volume. Its present files stay where they are.
outside-copy-is-used = Muster replaces no system path, single file or linked folder. If a copy differs from the present files, { $job } uses it from then on, and no longer sees changes at the machine's path.
outside-not-in-backup = { $path } keeps its present files, because the earlier version had no backup of it. They may not fit that version.
data-path-added = { $app } keeps data in { $path }, which the file does not mount. Muster adds a volume there for { $service }, and backs it up.

## Databases in a container's own layer

loss-discarded = The database { $database } is DELETED with its container, and no backup has it. To keep it, first mount a volume at its folder and deploy that.
condition-database-in-container = { $subject } keeps a database inside its container, where no backup has it and an update deletes it: { $databases }
condition-database-in-container-remedy = Add a volume for the database's folder to the Compose file, such as ./data:FOLDER, and deploy it. Muster copies the files into the volume.
condition-database-in-container-advice = Under Definition, add a volume for the database's folder, such as ./data:FOLDER, and deploy again. Muster copies the files into the volume.
