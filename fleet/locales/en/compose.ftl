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
compose-web-target = { $url } → { $target }, open to your network{ $loopback ->
        [1] , although the file publishes this port only on loopback. To keep it private, give the service the label muster.web_port=0.
       *[0] {""}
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
compose-secret-replaced = The edited value in .env replaces the stored secret: { $names }. An existing database may still expect the old one.
compose-secret-kept = The value in .env is NOT used, because a secret is already stored: { $names }. To replace the secret, enter it in the form or with --set. To keep it, remove the value from .env.
compose-external = { $name } is external, so it must already exist on the machine. Without `external`, Muster makes it.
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
compose-unknown-variable = The Compose file has no variable { $name }.
compose-unknown-variable-remedy = It has: { $known }
compose-no-port = { $port } is not a port number.
compose-port-unknown = The Compose file publishes no port { $port }.
