condition-offline = offline
condition-offline-remedy = Check its power and network. If it is off on purpose: muster machine downtime { $machine }
condition-disk-full = filesystem { $subject } is { $percent }% full
condition-disk-full-remedy = Free some space: muster clean { $machine }. To see what fills it: muster look space --on { $machine }
