## Titles

operation-update-job = Update the application “{ $name }”
operation-remove-job = Remove the application “{ $name }”{ $delete_data ->
        [1] {" "}and delete its data
       *[0] {""}
    }

## Previews

application-will-run = { $job } runs on { $machine }.
application-will-prepare = { $machine } gets Docker, Compose and nginx.
application-will-make-volume = Its data goes into the new volume { $job }, in { $path }.
application-will-restart-nomad = Nomad restarts on { $machine }; its jobs keep running.
application-will-keep-volume = It keeps its volume in { $path }, and unchanged images keep their digests. A change restarts all its containers.
application-will-back-up = Before a change, Muster backs up the volume, so that you can go back.
application-will-answer = Its address is { $url }
application-will-be-public = It also gets https://{ $host } with a public certificate. That needs the DNS record: { $host } A { $address }
application-port-remapped = Port { $port } is published as { $new }, because Muster serves the applications' names on { $port }. To choose another: --port { $port }=NUMBER
application-will-have-name = Its name is { $job }.local. It publishes no web port; for HTTPS, give a service the label muster.web_port.
application-backups-beside = The backups of { $job } will only be on { $machine } itself, and would be lost with it. Add a copy elsewhere: muster backup setup --second
application-backups-lost = No machine or disk that keeps the backups is working, so { $job } cannot be backed up. Repair it, or choose another place: muster backup setup
application-no-backups = Backups are not set up, so { $job } can be neither restored nor updated. Run: muster backup setup
application-will-update = Muster backs up { $job }, and restarts it with these newer images:
application-will-go-back = { $job } returns to its images and its data of { $time }. What it has stored since is set aside on its machine.
application-may-use-newer = An image that its registry has deleted is replaced with its tag's present one, which may migrate the data.
application-will-remove = { $job } stops, and its containers are removed.
application-will-keep-data = Its data stays in { $path } on { $machine }, and is still backed up. Deploy { $job } again to use it.
application-will-delete-data = Its data in { $path } on { $machine } is deleted. Existing backups stay.

## Results

result-application-is-current = { $machine } has the newest images of its tags.
result-application-updated = { $machine } is healthy with the newest { $detail }.
result-application-went-back = { $machine } is healthy with its images and its data of { $detail }.
result-application-removed = { $machine } is removed. Its data is kept.
result-application-deleted = { $machine } is removed, and its data is deleted.

## Why a machine does not fit

application-root-on-control-node = { $machine } is the control node, and this application's approval does not cover root's privileges there. To allow them, choose it as the machine (--on { $machine }); before a move, deploy with the label muster.control_node=true.
application-no-compose = { $machine } has no package for Compose 2. Upgrade it to Debian 13, install Docker's own packages there, or choose another machine.
application-folder-used = { $path } on { $machine } exists already. Move it away, or choose another name (--name).
application-mounts-volume = On { $machine }, the mounted path { $path } overlaps with an application's own folder. Use a relative path such as ./data, or another folder.
application-mounts-backups = On { $machine }, the mounted path { $path } overlaps with Muster's backups. Use another folder.
application-subnet-taken = The subnet { $subnet } overlaps with { $route } on { $device } of { $machine }, and could cut the machine off from it. Choose another subnet, or remove ipam and let Docker choose.
application-no-memory = { $machine } has { $free } MiB of memory free for jobs, and this needs { $needed } MiB. Stop a job or a model there, or reserve less (--memory).
application-no-jobs = { $machine } accepts no jobs now. Wake it, or end its drain. If it has only just returned, wait a few minutes.
application-obstacles = { $reasons }
application-https-taken = On { $machine }, { $owner } has port 443, which HTTPS needs. Choose another machine, or do without HTTPS: give a service the label muster.web_port=0.
application-http-taken = Another program has port 80 on { $machine }, and answers for http://{ $job }.local. Type https://, or choose another machine.
application-takes-http = { $job } takes port 80 on { $machine }, so it answers for the http:// names of all applications there. Their https:// names keep working.
application-host-port-taken = On { $machine }, Muster's nginx needs port { $port }, and a port with host networking cannot be remapped. Choose another one in the application's settings and in the label muster.web_port, or publish ports instead.
application-port-taken = Port { $port } on { $machine } is taken by { $owner }. { $is_dns ->
        [1] Devices ask for names only on this port, so stop that program, or choose another machine (--on).
       *[other] Publish it as { $free } instead (--port { $port }={ $free }).
    }

## Errors

application-name-taken = An application cannot be called { $job }: a job, a volume, a machine or Muster has this name, or it has over 40 characters.
application-name-taken-remedy = Choose another name (--name).
application-owns-name = The job and the volume { $job } belong to a Compose application.
application-owns-name-remedy = Use another name, or delete both: muster job remove { $job } --delete-data
application-is-elsewhere = The data of { $job } is on { $machine }.
application-is-elsewhere-remedy = Move it first: muster volume move { $job } --to { $wanted }
application-other-cpu = The image { $image } is built for { $cpus }, but the CPU of { $machine } is { $own }.
application-other-cpu-remedy = Use a tag that is built for { $own }, or choose a machine with such a CPU (--on).
application-no-image = { $machine } cannot get an image: { $reason }.
application-no-image-remedy = Check the image's name, and the machine's connection and free space.
application-rate-limit = { $machine } has reached the registry's rate limit: { $reason }.
application-rate-limit-remedy = Try again later, or run docker login there as root, which may raise the limit.
application-no-login = The registry refuses an image to { $machine }: { $reason }.
application-no-login-remedy = For a private image, run docker login on { $machine } as root. Otherwise check the image's name.
application-image-gone = { $machine } needs a pinned image that its registry no longer has: { $reason }.
application-image-gone-remedy = To use the tag's present image, add --newer-images to muster volume restore or muster volume move. If you were deploying, run muster job update.
application-failed = On { $machine }: { $reason }
application-unhealthy = Its working containers keep running, and it may still recover. See each container's output with `muster job logs { $job }`. { $way ->
        [1] To return to the earlier images and data: muster job rollback { $job }
       *[0] If the file is wrong, correct it and deploy it again.
    }
application-slow = Starting for { $minutes } min without a crash: { $names }. A first start or a migration can take long; do not interrupt it.
application-detour = The name of { $job } leads to port { $port } of { $service }, because port { $guess } does not answer HTTP. It returns there as soon as that port does, such as after a set-up. The label muster.web_port fixes a port.
result-application-still-starting = { $machine } is still starting, and may be migrating its data. Muster stops waiting, leaves it running, and reports if it fails. To follow it: muster job logs { $machine } --follow
application-runs-once = { $job } runs once, on the machine with its data.
application-unknown = { $job } was not deployed from a Compose file.
application-unknown-remedy = Change it with muster job deploy, or end it with muster job stop.
application-has-old-copy = { $machine } still offers an old copy of the data of { $job }.
application-has-old-copy-remedy = Switch it on and run muster cluster repair, or retire it.
application-other-backup = Going back would restore a backup of { $job } that was not approved.
application-other-backup-remedy = Ask again: muster job rollback { $job }
application-container = { $name }: { $health ->
        [healthy] healthy
        [unhealthy] unhealthy
        [dead] dead
        [done] finished
       *[starting] starting
    }{ $memory ->
        [0] {""}
       *[other] , { $memory } MiB
    }.
