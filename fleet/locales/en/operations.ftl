operation-machine-count = { $count } machines
title-cancel-schedule = Cancel a schedule
operation-started = Started. I will report the result here.
operation-summary = { $share ->
        [all] It worked on { $count ->
            [2] both
           *[other] all { $count }
        } machines:
        [none] It did not work on { $count ->
            [2] either machine
           *[other] any of the { $count } machines
        }:
       *[some] It worked on { $ok } of the { $count } machines:
    }
operation-retry-hint = I have noted it in TODO.md. Say “try again” to repeat it{ $count ->
        [1] {""}
       *[other] {" "}only where it did not succeed
    }.
operation-name-reused = A machine of this request ({ $machines }) is gone, and another one has its name now.
operation-name-reused-remedy = Check the machines, then ask again.
preview-line = { $machine }: { $change }
preview-rest = Also on these, without a preview: { $machines }
preview-unchecked = could not be checked. { $reason }
preview-down = { $status }. Nothing can change there until it is back.
preview-rolling = One machine at a time; the run stops at the first failure.
preview-not-forced = If that is still so when the run starts, it stops instead.
operation-own = { $what }, on { $machines }{ $values ->
        [none] { "" }
       *[other] { " " }({ $values })
    }
own-preview = Runs { $playbook }.
argument-invalid = { $value } is not valid for { $name }.
argument-invalid-remedy = { $help }
preview-too-slow = It took too long to answer.
result-failed = Failed on { $machine }: { $detail }
result-switched-off = Skipped { $machine }: it is switched off.
result-not-reached = Skipped { $machine }: the run stopped after the failure on { $detail }.
result-not-begun = Skipped { $machine }: the run was stopped before the change began there.
result-interrupted = The run was stopped during the step “{ $detail }” on { $machine }. The change may be partly done, or still going on there.
result-note-not-cancelled = The change had begun before the cancellation, and could not be stopped.
result-missed = Skipped { $machine }: the run was due at { $detail } and started too late.
result-superseded = Skipped { $machine }: a run that was due later has been there first.
result-gone = { result-failed }
result-played = { $detail } has run on { $machine }: { $count ->
        [0] nothing had to change
        [one] 1 task changed something
       *[other] { $count } tasks changed something
    }.
