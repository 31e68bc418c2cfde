operation-reboot-machines = Restart { $subject }
operation-power-off-machines = Switch { $subject } off
operation-wake-machines = Switch { $subject } on
result-rebooted = { $machine } has restarted and answers again ({ $seconds } s).
result-reboot-not-required = { $machine } needs no reboot.
result-reboot-scheduled = { $machine } runs Muster and reboots in a minute.
result-off = { $machine } is off.
result-off-scheduled = { $machine } runs Muster and switches off in a minute.
result-not-answering = { $machine } does not answer and is taken to be off already.
result-not-idle = { $machine } is in use and stays on.
result-woken = { $machine } is awake ({ $seconds } s).
result-already-on = { $machine } is already on.
power-preview = { $status }{ $users ->
        [0] { "" }
       *[other] , { $users } logged in
    }.
power-preview-wake-worked = { power-preview } Waking it worked last time.
power-preview-wake-failed = { power-preview } Waking it failed last time; it may need its power button.
power-preview-wake-untested = { power-preview } Waking it is untested; it may need its power button.
