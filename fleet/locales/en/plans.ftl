# Several steps with one approval.

plan-then = { $first }, then { $then }
# `lower` gives $then a small first letter; `keep` leaves it as it is.
plan-then-case = lower
plan-at = { $what }, all of it { $when }
plan-read = Answer your question{ $machines ->
        [none] { "" }
       *[other] { " " }about { $machines }
    }
plan-preview = The steps run in this order and stop at the first failure. Each is checked again when its turn comes.
plan-preview-not-yet = depends on an earlier step. So far: { $reason }

## The report

plan-ended = { $step ->
        [0] All changes are done.
       *[other] { $state ->
            [CANCELLED] Cancelled at step { $step } of { $count }.
           *[other] Step { $step } of { $count } failed, so I stopped there.
        }
    }
plan-step-stopped = { $state ->
        [CANCELLED] Cancelled, and perhaps partly done: { $what }.
       *[other] Failed: { $what }.
    }
plan-step-not-started = Not started: { $what }.
plan-step-answered = Answered above: { $what }.
plan-retry-hint = Say “try again” to go on from step { $step }.
plan-not-begun = So nothing was changed.

## Refusals

plan-unknown-step = “{ $tool }” cannot be one of several steps.
plan-unknown-step-remedy = Ask for it on its own.
plan-step-alone = Step { $number } cannot be one of several steps.
plan-step-alone-remedy = Ask for it on its own.
plan-without-change = None of these steps changes anything.
plan-without-change-remedy = Ask for them one at a time.
plan-misplaced-read = { $is_scheduled ->
        [1] I cannot answer a question as part of a schedule.
       *[0] I can answer a question before or after the changes, but not between them.
    }
plan-misplaced-read-remedy = Ask the question on its own.
plan-step-has-time = One of several steps cannot have a time of its own.
plan-step-has-time-remedy = Give one time for all steps, or ask for that step on its own.
plan-ends-muster = { $machine } is the control node, so no step can follow once it goes down.
plan-ends-muster-remedy = Make that the last step.
