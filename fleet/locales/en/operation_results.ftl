result-installed = { $detail } { $count ->
        [one] is
       *[other] are
    } now installed on { $machine }.
result-already-installed = { $detail } { $count ->
        [one] was
       *[other] were
    } already installed on { $machine }.
result-removed = { $detail } { $count ->
        [one] is
       *[other] are
    } removed from { $machine }.
result-not-installed = Nothing to remove: { $machine } does not have { $detail }.
result-updated = { $machine } is up to date: { $count ->
        [0] there was nothing to upgrade
        [one] 1 package upgraded
       *[other] { $count } packages upgraded
    }.
result-updated-rebooted = { result-updated } It has rebooted.
result-updated-reboot-required = { result-updated } It needs a reboot.
result-rebooted = { $machine } has restarted and answers again ({ $seconds } s).
result-reboot-not-required = { $machine } needs no reboot.
result-reboot-scheduled = { $machine } runs Muster and reboots in a minute.
result-off = { $machine } is off.
result-off-scheduled = { $machine } runs Muster and switches off in a minute.
result-not-answering = { $machine } does not answer and is taken to be off already.
result-not-idle = { $machine } is in use and stays on.
result-woken = { $machine } is awake ({ $seconds } s).
result-already-on = { $machine } is already on.
result-restarted = { $detail } has restarted on { $machine }.
result-ran = The command succeeded on { $machine }.
result-failed = Failed on { $machine }: { $detail }
result-switched-off = Skipped { $machine }: it is switched off.
result-not-reached = Skipped { $machine }: the run stopped after the failure on { $detail }.
result-missed = Skipped { $machine }: the run was due at { $detail } and started too late.

impact-quorum = The cluster loses its quorum: no job can start or move until enough servers are back.
impact-jobs = { $count ->
        [one] The job { $jobs } has no instance elsewhere and is interrupted.
       *[other] The jobs { $jobs } have no instance elsewhere and are interrupted.
    }
impact-control-node = { $machine } is the control node: Muster is unavailable while it is down, and cannot wake it.
impact-unknown = The cluster has no leader or does not answer. Its jobs cannot be moved first, and the effect on it is unknown.
