why-likeliest = Likeliest cause: { $cause }
why-no-evidence = I found no evidence of a cause.
why-no-certain-cause = I cannot name a cause.
why-cannot-check = I cannot check keyboards, screens, sound, other attached devices, or what happens inside a program.
why-perhaps-unrelated = I did find this, which may be unrelated: { $cause }
why-others = Also found:
why-changes = Recent changes:
why-quote = { $text }
why-checked = { $machine } is up; I checked its CPU, memory, disks, { $apt ->
        [1] services, apt sources
       *[0] services
    } and kernel log.
why-checked-unit = { $state ->
        [missing] { $machine } has no unit { $unit }.
       *[other] { $unit } is running on { $machine }.
    }
why-checked-job = The job { $job } has { $count ->
        [one] 1 running allocation
       *[other] { $count } running allocations
    } and no recent failure.
why-not-joined = { $machine } is in the state “{ $state }” and cannot be checked over SSH yet.
why-unchecked = I could not check { $what }: { $error }
why-skipped = Not checked: { $names }. Ask about them by name.
why-unknown = There is no machine, group or job “{ $target }”.
why-unknown-remedy = { $count ->
        [0] For a service, name its machine too.
       *[other] Did you mean { $near }?
    }
why-offline = { $machine } is switched off or disconnected, and Muster did not plan that (last seen: { $seen }).
why-downtime = { $machine } { $kind ->
        [reboot] is rebooting
        [asleep] was put to sleep while idle
       *[off] was switched off on purpose
    }, as requested by { $by }.
why-no-login = { $machine } answers on the network, but the SSH login fails.
why-disk = { $mount } on { $machine } { $inodes ->
        [1] has used { $percent } % of its inodes
       *[0] is { $percent } % full
    }, with { $free } free.
why-cpu = The process { $process } keeps the CPU of { $machine } busy ({ $percent } % of a core).
why-memory = { $machine } uses { $percent } % of its memory; the largest process is { $process }.
why-oom = The kernel of { $machine } killed a process for lack of memory in the last 24 hours.
why-io = { $machine } spends { $percent } % of its time waiting for disks.
why-unit = { $unit } on { $machine } { $result ->
        [success] is not running
        [oom-kill] was killed for lack of memory
       *[other] has failed ({ $result })
    }.
why-apt = { $count ->
        [0] apt cannot update its package lists on { $machine }.
       *[other] { $machine } has a broken apt source in { $files }.
    }
why-run = The last run on { $machine } failed.
why-job-memory = The job { $job } was killed on { $machine }{ $kind ->
        [oom] , because it exceeded
       *[sigkill] , probably because it exceeded
    } its memory limit of { $limit } MB.
why-job-task = The task { $task } of the job { $job } failed on { $machine }.
why-job-lost = The job { $job } ran on { $machine }, which stopped responding.
why-job-unplaced = Nomad finds no suitable machine for the job { $job }.
why-job-deployment = The newest version of the job { $job } did not become healthy.
why-job-ended = The job { $job } has finished or was stopped.
why-fix-wake = To switch it on, say “wake { $machine }”. If that fails, check its power and network cables.
why-fix-restart = To restart it, say “restart the service { $service } on { $machine }”.
why-fix-command = { $purpose ->
        [apt] To delete downloaded packages
        [journal] To delete old logs
        [source] To disable that source
       *[kill] If the process is not doing useful work
    }, say “run "{ $command }" on { $machine }”.
why-fix-space = There is no cache worth clearing. To delete a file that you no longer need, say “run "rm FILE" on { $machine }”.
why-fix-provision = Fix that error, then say “provision { $machine }”.
why-fix-retry = Fix that error, then retry the run.
why-fix-apt = Check the machine's network, proxy and clock, and its sources in /etc/apt.
why-fix-load = Move some of its work to another machine.
why-fix-wait = Wait a few minutes, then ask again.
why-fix-log = Fix the error in its log, then restart the unit.
why-fix-memory = Raise `memory` in the job's file, then deploy it: `muster job deploy { $job }`.
why-fix-job = Fix that error and run `muster job deploy { $job }`, or return to an earlier version: `muster job rollback { $job }`.
why-fix-deploy = To start it again: `muster job deploy { $job }`.
why-fix-place = Lower the job's requirements, stop another job, or wake or add a machine.
