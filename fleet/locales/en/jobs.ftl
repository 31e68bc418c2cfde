## Titles

operation-stop-expert = Stop “{ $name }”
operation-start-job = Start “{ $name }”
operation-scale-expert = Scale { $has_group ->
        [1] the group { $group } of
       *[0] the job
    } “{ $name }” to { $count }
operation-roll-back-expert = Return “{ $name }” to its last version that worked
operation-restart-job = Restart “{ $name }”
operation-dispatch-job = Run the job “{ $name }” now

## Previews

job-will-deploy = { $index ->
        [0] { $job } is a new job. Muster starts it, and waits until it is healthy.
       *[other] { $job } is compared with its job file. A service that does not become healthy is rolled back.
    }
job-will-stop = { $job } stops{ $count ->
        [0] {""}
        [one] , and its instance on { $machines } ends
       *[other] , and its { $count } instances on { $machines } end
    }. It can be started again.
job-stays-stopped = { $job } is already stopped. Nothing changes.
job-will-start = { $job } starts again, as it was when it was stopped.
job-stays-started = { $job } is not stopped. Nothing changes.
job-will-scale = The group { $group } of { $job } goes from { $before } to { $count ->
        [one] 1 instance
       *[other] { $count } instances
    }, until the job is deployed again.
job-will-roll-back = { $job } returns from version { $present } to version { $earlier }.
job-will-restart = { $count ->
        [one] The only instance of { $job } is replaced, so the job is interrupted.
       *[other] The { $count } instances of { $job } are replaced one at a time.
    }
job-will-dispatch = A run of { $job } starts now.

## Results

result-job-stopped = { $machine } is stopped{ $detail ->
        [application] {""}
       *[other] : none of its instances runs any more
    }.
result-job-already-stopped = { $machine } was already stopped.
result-job-started = { $machine } has started{ job-running }.
result-job-was-started = { $machine } was not stopped{ job-running }.
job-running = { $count ->
        [0] {""}
        [one] , and 1 instance runs
       *[other] , and { $count } instances run
    }
result-job-scaled = { $machine } is scaled: { $count ->
        [0] no instance of its group { $detail } runs
        [one] 1 instance of its group { $detail } runs
       *[other] { $count } instances of its group { $detail } run
    }.
result-job-rolled-back = { $machine } is back at version { $detail }{ job-running }.
result-job-awaits-promotion = The canary of { $machine } is healthy and waits for you: nomad deployment promote { $detail }
result-job-restarted = { $machine } has restarted: { $count ->
        [0] it is
        [one] its new instance is
       *[other] its { $count } new instances are
    } healthy.
result-job-run-complete = The run { $detail } has finished successfully.
result-job-run-started = The run { $detail } has started, and has not finished yet.

## Requests that cannot work

job-unknown = The cluster has no job { $job }.
job-unknown-remedy = { $near ->
        [none] See: muster job status
       *[other] Did you mean { $near }?
    }
job-is-stopped = { $job } is stopped.
job-is-stopped-remedy = Start it first.
job-is-scaled-to-zero = { $job } is not stopped, but scaled to 0.
job-is-scaled-to-zero-remedy = Scale it up.
job-cannot-be-placed = The cluster has no room for that. { $why }
job-not-scalable = { $job } has no instances of its own to scale.
job-not-scalable-remedy = Change `count` in the job file, then deploy the job.
job-runs-everywhere = { $job } is a system job, which runs once on every machine.
job-which-group = { $job } has the task groups { $groups }.
job-which-group-remedy = Name one of them as the group to scale.
job-is-deploying = { $job } cannot be scaled during its deployment.
job-is-deploying-remedy = Wait until the deployment ends, or roll the job back.
job-no-earlier-version = { $job } has no earlier version that worked.
job-no-earlier-version-remedy = Correct the job file, then deploy the job.
job-nothing-to-restart = { $job } has no running instance of a service or system job.
job-nothing-to-restart-remedy = Start or deploy it. To run a batch job again, dispatch it.
job-runner-outdated = The program that starts applications cannot be updated on { $machine }. { $reason }
job-runner-outdated-remedy = Fix the cause, then run: muster cluster repair
job-not-batch = { $job } is not a batch job.
job-not-batch-remedy = Restart it instead.
job-missing-meta = { $job } lacks its required meta keys: { $keys }.
job-unknown-meta = { $job } does not take these meta keys: { $keys }.
job-needs-payload = { $job } needs a payload.
job-takes-no-payload = { $job } takes no payload.
job-still-runs = { $job } is still running.

job-no-such-version = Nomad has no version { $number } of { $job }.
job-file-is-command = This is a command for Docker, but Muster needs a Compose file: a text with a line “services:”.
job-file-is-command-remedy = Look for “Docker Compose” in the application's instructions, and use that text instead.
job-file-empty = The job file is empty.
job-file-reserved-name = { $job } is the name of one of Muster's own jobs, which a pasted or uploaded job cannot replace.
job-file-reserved-name-remedy = Give the job another name, or choose Muster's job from the list.
job-file-reserved-volume = The volume { $volume } holds Muster's own data, so a pasted or uploaded job cannot use it.
job-file-reserved-volume-remedy = Use a volume whose name does not begin with “muster-”.
job-file-reads-files = The job calls { $function }() in line { $line }. A pasted or uploaded job cannot read files.
job-file-reads-files-remedy = Put the file's text into the job, or put both files into the site's folder “nomad”.
job-file-masked = The job has { $mask } in line { $line }, where a secret was hidden.
job-file-masked-remedy = Keep the mask and the name before it as they were, or write the value again.
job-file-unset = These variables need a value: { $names }.
job-draft-gone = This plan of the job has expired.
job-draft-gone-remedy = Plan the job again.
application-will-be-stopped = { $job } stops. Its data stays, and it can be started again.
application-will-be-restarted = { $job } stops and starts again, so it is away for a moment.
