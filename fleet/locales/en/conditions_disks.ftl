condition-disk-failing = disk { $subject } is failing (SMART)
condition-disk-failing-remedy = Back up the data of { $machine } and replace the disk.
