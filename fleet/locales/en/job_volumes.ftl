operation-add-volume = Create the volume { $volume } on { $machine }
operation-remove-volume = Remove the volume { $volume } from { $machine }

volume-will-add = { $machine } offers the folder { $path } to jobs as the volume { $volume }. A missing folder is created, and existing files stay.{ $owner ->
        [none] {""}
       *[other] {" "}The folder then belongs to { $owner }.
    } Nomad restarts there; its jobs keep running.
volume-will-remove = { $machine } no longer offers the volume { $volume }. Its files stay, but are no longer backed up. Nomad restarts there; its jobs keep running.

result-volume-added = { $machine } offers the volume { $detail } to jobs.
result-volume-removed = { $machine } no longer offers the volume { $detail }. Its files are still there.

volume-system-folder = { $path } overlaps with a folder of the system or of Muster.
volume-system-folder-remedy = Choose a folder such as /srv/data. To use this one anyway, set nomad_host_volumes in the inventory.
volume-exists = There is a volume { $volume } already, in { $path } on { $machine }.
volume-exists-remedy = Choose another name, or move that volume with its data: muster volume move
volume-overlaps = The folder overlaps with the volume { $volume }, in { $path } on { $machine }.
volume-overlaps-remedy = Choose another folder.
volume-not-added = { $machine } has no volume { $volume } that was added there and has never moved.
volume-not-added-remedy = Remove a volume of the inventory from its nomad_host_volumes. See: muster volume list
volume-in-use = These jobs use the volume { $volume }: { $jobs }.
volume-in-use-remedy = Stop them first.
