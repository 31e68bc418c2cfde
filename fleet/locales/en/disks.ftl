operation-forget-disk = Forget the removed disk { $disk } of { $machines }
disk-forget-plan = no longer reports the disk as gone; no data is deleted
disk-not-gone = { $machine } has no missing disk “{ $disk }”.
disk-not-gone-remedy = Remove it first, then wait a minute. If several had that name, give its serial number.
result-disk-forgotten = { $machine } no longer expects the disk { $detail }.

fact-drives = Show the drives of { $machines }
drives-summary = { $count ->
        [0] { $machine } has no unused disk.
       *[other] Unused on { $machine }: { $names }.
    }

operation-use-disk = { $has_wipe ->
        [1] Erase the disk { $serial } of { $machines }, and use it
       *[other] Use the disk { $serial } of { $machines }
    } for volumes and backups
disk-use-plan = { $how ->
        [erase] ERASES the disk { $disk } ({ $holds ->
            [none] no filesystem found
           *[other] it holds: { $holds }
        }), and mounts it at { $mount }.
        [same] { $disk } is the data disk already; nothing is erased.
       *[keep] mounts the disk { $disk } ({ $holds }) at { $mount }. Its files are kept, and root gets its top folder.
    } New volumes go there; existing ones stay where they are.{ $backups ->
        [none] { "" }
       *[other] { " " }The backups on this machine ({ $backups }) move there.
    }
result-disk-used = { $machine } keeps new volumes and backups on the disk { $detail }.
disk-unknown = { $machine } has { $count ->
        [0] no disk
       *[other] { $count } disks
    } with the serial number “{ $serial }”.
disk-unknown-remedy = Choose one with a serial number of its own: muster look drives --on { $machine }
disk-busy = The disk { $serial } of { $machine } is { $mounts ->
        [none] in use or read-only
       *[other] in use for { $mounts }
    }.
disk-busy-remedy = Choose an unused disk, or unmount this one and take it out of /etc/fstab, RAID and LVM.
disk-second = { $machine } has a data disk already.
disk-second-remedy = Give that one up first: muster disk release { $machine }
disk-would-hide = { $mount } on { $machine } has files, which the disk would hide.
disk-would-hide-remedy = Move them to another folder first.
disk-needs-packages = { $machine } lacks these packages: { $packages }.
disk-needs-packages-remedy = Install them: muster package install { $packages } --on { $machine }
disk-needs-wipe = The disk { $serial } { $holds ->
        [none] has no filesystem
       *[other] holds { $holds }, but needs exactly one ext4, XFS or Btrfs filesystem
    }.
disk-needs-wipe-remedy = To format it, add --wipe, or tick “Erase” on the page. That destroys all that is on it.
disk-not-approved = The disk { $serial } of { $machine } was not erased: the approval is missing or has expired, or the disk has changed since.
disk-not-approved-remedy = Ask again, on the page or with: muster disk use { $serial } --on { $machine } --wipe
disk-not-mounted = { $machine } has no data disk mounted.
disk-not-mounted-remedy = Connect it, or choose a folder elsewhere. See: muster look drives --on { $machine }
erasing-one-now = Erasing a disk cannot be scheduled, or asked for several machines.
erasing-one-now-remedy = Name one machine, and no time.
erasing-unseen = Muster erases only a disk that it has just seen. { $machine }: { $reason }
erasing-unseen-remedy = Try again when { $machine } answers.

operation-release-disk = Stop using the data disk of { $machines }
disk-release-plan = unmounts the data disk; its files stay on it, and an installation may erase it again
disk-release-down = is down, so Muster only forgets its data disk; an installation may erase it again
disk-release-none = has no data disk
result-disk-released = { $machine } has no data disk now. No files were deleted.
disk-has-volumes = The data disk of { $machine } holds volumes: { $volumes }.
disk-has-volumes-remedy = Move or remove them first: muster volume move, or muster volume remove
disk-has-backups = The data disk of { $machine } holds Muster's backups.
disk-has-backups-remedy = Choose another place for them first: muster backup setup
