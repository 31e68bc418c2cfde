# The page's form for an application shows these in place of the messages without `in-form-`.
# They name its fields, where those name a command's options.

in-form-compose-secret-kept = The value in the env file is NOT used, because a secret is already stored: { $names }. To replace the secret, enter it under Variables. To keep it, remove the value from the file.
in-form-compose-name-remedy = In the field Name, enter one of up to 40 letters, digits and hyphens that is not one of Muster's own.
in-form-compose-unset-remedy = Set them under Variables, or add a file .env.
in-form-compose-not-set-remedy = Untick its box under Variables.
in-form-compose-placeholder-set = Fill in the field { $name }.
in-form-change-conflict = Conflict: both you and the application have changed { $path }. The application's version stays. To replace it with yours, tick “Overwrite { $path } with my version”.
in-form-store-name-taken-remedy = Choose another name in the field Name. Choosing { $name } replaces that application's file.
in-form-environment-applied = For { $app } to work at its address, Muster sets these variables of the service { $service }: { $values }. Your own value wins: enter it with “Add variable”.
in-form-environment-advised = { $app } may not work at { $url } unless { $name } is { $value }. Enter it with “Add variable”.
in-form-environment-commented = { $name } is only a comment, with an example address. If sign-in or links fail, set it to $MUSTER_URL with “Add variable”.
in-form-name-respelled = An application's name is a part of its address, and can have only a–z, digits and hyphens. So “{ $written }” becomes { $name }. To choose another, use the field Name.
in-form-name-unspellable-remedy = Choose one in the field Name, such as { $name }.
in-form-outside-not-saved = { $path } is NOT backed up, because { $why ->
        [exit] it is a symbolic link out of another mount. Mount the folder that it leads to instead.
        [around] a mount inside it is left out. To back up both, tick “Back up”.
        [volume] Docker keeps this volume outside of the application's folder. Declare it without `external`, a driver or options.
        [name] its name has a $ or a control character. Rename it.
        [remote] it is on another computer. To back it up from here, tick “Back up”.
       *[reserved] it overlaps with another volume or with Muster's own files. Mount a folder of its own instead.
    }
in-form-outside-too-large = { $path } has up to { $size }, and { $free ->
        [none] Muster does not know whether the backups have room for that
       *[other] the backups have only { $free } free
    }. Should it be backed up? Tick one of its two boxes.
in-form-outside-not-measured-remedy = Try again.
in-form-application-needs-cluster-remedy = Make one under Cluster.
in-form-application-port-remapped = Port { $port } is published as { $new }, because Muster serves the applications' names on { $port }. To choose another, use the field “Publish port { $port } as”.
in-form-application-root-on-control-node = { $machine } is the control node, and this application's approval does not cover root's privileges there. To allow them, choose it in the field Machine; before a move, deploy with the label muster.control_node=true.
in-form-application-folder-used = { $path } on { $machine } exists already. Move it away, or choose another name in the field Name.
in-form-application-no-memory = { $machine } has { $free } MiB of memory free for jobs, and this needs { $needed } MiB. Stop a job or a model there, or reserve less in the field “Memory to reserve”.
in-form-application-port-taken = Port { $port } on { $machine } is taken by { $owner }. { $is_dns ->
        [1] Devices ask for names only on this port, so stop that program, or choose another one in the field Machine.
       *[other] Enter { $free } in the field “Publish port { $port } as”.
    }
in-form-application-name-taken-remedy = Choose another name in the field Name.
in-form-application-other-cpu-remedy = Use a tag that is built for { $own }, or choose a machine with such a CPU in the field Machine.
in-form-application-owns-name-remedy = Use another name, or remove { $job } on its page, with its data.
in-form-application-is-elsewhere-remedy = Move it first, with Move on its page.
in-form-left-out-suggested = { $source } looks like { $kind ->
        [cache] a cache, which the application fills again
        [models] a folder for models, which can usually be downloaded again
       *[recordings] a folder for recordings, which the backups would keep long after they are deleted
    }. It is backed up. If you can do without it, tick “Do not back up”.
in-form-adoption-other-secrets-remedy = Take them from { $path }/release.json on { $machine }, and enter them under Variables.
in-form-sharing-loses-backup = It stays as it is, but is NO LONGER backed up. To go on, tick “Back up { $path } too” for one of them.
in-form-sharing-has-backup-remedy = A shared folder needs only one backup. Untick “Back up { $path } too”, or first deploy { $keeper } without a backup of { $kept }.
