operation-forget-disk = Forget the removed disk { $disk } of { $machines }
disk-forget-plan = no longer reports the disk as gone; no data is deleted
disk-not-gone = { $machine } has no missing disk “{ $disk }”.
disk-not-gone-remedy = Remove it first, then wait a minute. If several had that name, give its serial number.
result-disk-forgotten = { $machine } no longer expects the disk { $detail }.
