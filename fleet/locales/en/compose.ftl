compose-form = To run { $name }, paste its Compose file into the form. You find that file in its installation guide, under Docker. Muster shows what it needs before anything changes. In a terminal: `muster job deploy compose.yaml`
compose-an-application = an application

## The summary

compose-root = Root on the machine
compose-privileges = Host privileges
compose-writable = Can write on the machine
compose-readable = Can read other data
compose-owner = { $kind ->
        [backups] Muster's backups, on its own computer
        [copy] earlier data of { $volume } on { $machine }
       *[volume] data of the volume { $volume } on { $machine }
    }
compose-web = Address
compose-web-target = { $url } → { $target }, { $closed ->
        [1] only for you
       *[0] open to your network
    }
compose-images = Images
compose-ports = Ports
compose-memory = Reserved memory
compose-backed-up = In the backup
compose-outside-backup = Outside the backup
compose-files = Files sent with it
compose-image-volumes = any volumes that the images declare
compose-unmounted = what a container writes outside its volumes, which is lost when it is recreated
compose-none = none
compose-will-deploy = { $index ->
        [0] { $job } is a new application.
       *[other] This replaces the job { $job }.
    }

## Warnings

compose-warning = Warning: { $text }
compose-own-containers = Muster does not back up, move or stop containers that the application itself starts through Docker's socket.
compose-ignored = Debian 13's Compose 2.26.1 runs the application without these keys: { $names }.
compose-secret-replaced = The edited value in the env file replaces the stored secret: { $names }. An existing database may still expect the old one.
compose-secret-kept = The value in the env file is NOT used, because a secret is already stored: { $names }. To replace the secret, enter it in the form or with --set. To keep it, remove the value from the file.
compose-external = { $name } is external, so it must already exist on the machine. Without `external`, Muster makes it.
compose-after-dollar = what follows the $ in { $names }
compose-empty = These variables have no value, and stay empty: { $names }. Write a literal $ as $$.
compose-not-copied = { $path } is not copied to the machine: an application's files are limited to { $count } and { $size } KiB.
compose-starts-empty = { $path } was not given with the Compose file, so it starts as an empty folder.

## Refusals

compose-unreadable = { $file } cannot be read: { $cause }.
compose-rejected = Compose rejects { $file }: { $cause }.
compose-rejected-remedy = { $hint }
compose-release-rejected = Compose accepts the file, but not as Muster would write it for the machine: { $cause }.
compose-release-rejected-remedy = Remove or change that value, and report this as a bug in Muster.
compose-correct = Correct the file.
compose-typeset = { $file } has typographic quotes or a non-breaking space in line { $line }.
compose-typeset-remedy = Replace them with plain quotes and spaces.
compose-too-large = { $file } is too large. A Compose file may have { $size } KiB, and so may the files beside it together.
compose-too-many = The Compose file reads more than { $count } files, the limit.
compose-too-many-ports = The Compose file publishes { $count } ports, and the limit is { $most }.
compose-too-many-ports-remedy = Narrow its port ranges, or use network_mode: host.
compose-link = { $path } is a link to { $target }, outside the Compose file's folder.
compose-link-remedy = Copy it into the folder. A volume may also be an absolute path on the machine.
compose-too-deep = { $file } is nested too deeply, or expands to too much.
compose-too-deep-remedy = Check its brackets, its YAML aliases and its port ranges.
compose-missing = The Compose file needs the file { $file }.
compose-missing-remedy = Put it beside the Compose file. On the page, use “Add file”.
compose-outside = { $path } is outside the Compose file's folder.
compose-outside-remedy = Use a path that begins with ./ instead. A volume may also be an absolute path on the machine.
compose-no-services = The Compose file starts no service.
compose-no-services-remedy = If its services have profiles, set the variable COMPOSE_PROFILES.
compose-build-only = These services have `build` but no `image`: { $services }. Muster builds no images, because another machine must be able to pull them after a restore.
compose-build-only-remedy = Push the images to a registry, and name each with `image`.
compose-name = An application cannot be named { $name }.
compose-name-remedy = Choose a name (--name) of up to 40 letters, digits and hyphens that is not one of Muster's own.
compose-unset = These variables need a value: { $names }.
compose-unset-remedy = Set them in the form, in .env, with --set NAME=VALUE, or with --generate NAME.
compose-no-port = { $port } is not a port number.
compose-port-unknown = The Compose file publishes no port { $port }.
compose-file-empty = { $file } is empty.
compose-file-empty-remedy = Copy the application's Compose file into it, and save it.
compose-not-attached = No file { $file } was deployed with this application.
compose-cannot-join = { $path } cannot join the backup. Only mounted absolute paths of files and folders on a disk can.
compose-cannot-join-remedy = This file has: { $known }
compose-joins-other-data = { $path } cannot join the backup, because a restore would replace { $owner }.

## Placeholders and attached files

compose-field = { $kind ->
        [provided] Muster fills this in.
        [path] Replaces an example path. One that begins with ./ is backed up.
        [user] The numbers of the user and the group that it runs as.
        [plain] The file has an example. TVs need http://ADDRESS:PORT, which the plan shows.
        [url] The file has an example. $MUSTER_URL is the application's own address.
       *[other] The file has an example; enter your own.
    }
compose-placeholder = { $kind ->
        [empty] { $what } is empty.
        [secret] { $what } is an example that anyone can guess.
       *[other] “{ $what }” looks like a placeholder.
    } { $way }
compose-placeholder-set = Fill in the field { $name }, or pass { $option }
compose-placeholder-edit = Change it in its file.
compose-audit = { $verb ->
        [read] Read
       *[edit] Plan a change to
    } { $paths } of the application “{ $job }”

## Its machine

compose-control-node = On the control node or its standby, it can
compose-exposes = { $kind ->
        [privileged] read and write every disk and device, and change the kernel (privileged)
        [network] open any port, read the network's traffic, and reach Muster's services on loopback (host network)
        [devices] use the listed devices directly; a disk gives away all its files
        [dbus] start and stop system services, and control Bluetooth and the network (D-Bus)
        [docker] start any container, as root (Docker's socket)
        [clock] set the clock, on which certificates and schedules depend
       *[muster] take Muster's keys if it is malicious or hacked, and with them EVERY machine and all backups
    }
compose-lacks = { $kind ->
        [device] { $machine } has no device { $name }. Connect it, choose another machine, or remove it from the file.
        [network] { $machine } has no Docker network { $name }. Declare it without `external`, and Muster makes it.
        [volume] { $machine } has no Docker volume { $name }. Declare it without `external`, and Muster makes it.
        [interface] { $machine } has no network interface { $name }. Correct the network's `parent`.
        [gpu] { $machine } lacks the NVIDIA Container Toolkit. Install it, or remove the GPU from the file.
        [runtime] Docker on { $machine } has no runtime { $name }. Install it, or remove `runtime` from the file.
        [disk] { $machine } has no data disk for { $name }. Set one up, or choose another machine or path.
        [direct] { $name } on { $machine } leads through a symbolic link. Mount the link's target instead.
        [path] { $name } does not exist on { $machine }. Make it, or use a relative path such as ./data.
       *[other] { $name } does not exist on { $machine }, so it starts as an empty folder.
    }
