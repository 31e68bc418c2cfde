nomad-job-waiting = { $job }: { $running ->
        [one] 1 runs
       *[other] { $running } run
    }, and { $waiting ->
        [one] 1 waits
       *[other] { $waiting } wait
    } for a machine.
nomad-job-running = { $running ->
        [one] { $job } runs.
       *[other] { $job } runs, { $running } times.
    }
nomad-job-scheduled = { $job } runs at its times.
nomad-job-stopped = { $job } does not run.
nomad-job-partly = { $job }: { $running } of { $wanted } instances run.
nomad-job-starting = { $job } is starting.
nomad-job-failed = { $job } is down.
nomad-job-paused = { $job } is paused for its backup.
nomad-job-unknown = The state of { $job } is unknown: its machine does not report it.
nomad-job-complete = { $job } has finished successfully.
nomad-job-parameterized = { $job } runs when it is dispatched.
nomad-job-last-run-failed = Its run of { $at } failed.
nomad-job-last-run-succeeded = Its last run, of { $at }, succeeded.
nomad-job-failed-on = It failed on { $machines }.
nomad-job-on = On { $places }.
nomad-jobs-none = Nothing runs on the cluster yet.
nomad-jobs-none-on = No job runs on { $machine }.
nomad-log-empty = { $job } has written nothing to its log.
nomad-log-tail = The end of the log of { $job }:
nomad-capacity = { $memory_free } of { $memory } MiB of memory and { $cpu_free } of { $cpu } MHz of CPU are free for jobs.
