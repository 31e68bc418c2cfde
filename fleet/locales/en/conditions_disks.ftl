condition-disk-gone = disk { $disk } is gone
condition-disk-gone-remedy = Check its cables, or replace it. If you removed it: muster machine forget-disk { $machine } { $subject }
condition-disk-failing = disk { $disk } is failing (SMART)
condition-disk-failing-remedy = Back up the data of { $machine } and replace the disk.
condition-disk-bad-sectors = disk { $disk } has { $count ->
        [one] an unreadable sector
       *[other] { $count } unreadable sectors
    }
condition-disk-bad-sectors-remedy = Files may be damaged. Back up the data of { $machine } and replace the disk.
condition-disk-degrading = disk { $disk } has { $count ->
        [one] a new bad sector or error
       *[other] { $count } new bad sectors or errors
    }
condition-disk-degrading-remedy = Back up the data of { $machine }. Replace the disk if the number keeps rising; this ends after a week without more.
condition-disk-worn = disk { $disk } { $what ->
        [sectors] has { $count } reallocated sectors
        [spare] has only { $percent }% of its spare blocks left
       *[wear] has used { $percent }% of its rated endurance
    }
condition-disk-worn-remedy = Back up the data of { $machine } and plan to replace the disk.
condition-disk-unreadable = disk { $disk } does not answer SMART queries
condition-disk-unreadable-remedy = Back up the data of { $machine }, and check the disk's cables.
condition-disk-hot = disk { $disk } is too hot{ $celsius ->
        [0] { "" }
       *[other] : { $celsius } °C
    }
condition-disk-hot-remedy = Clean the fans of { $machine }, and give the disk more air or a heat sink.
condition-disks-unwatched = the disks' SMART data is no longer read
condition-disks-unwatched-remedy = Restore the collector: muster ansible playbook playbook.yaml --limit { $machine } --tags health
