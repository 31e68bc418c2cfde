task-none = No change was requested in this conversation, so I have changed nothing.
task-diagnosed = I only looked for the cause, and have changed nothing since.
task-found = I found: { $fault }
task-earlier = Before that:
task-state = { $what }: { $state ->
        [waits] this waits for your approval. It has not run yet.
        [denied] this was not approved, so it did not run.
        [scheduled] this was scheduled. I have not checked whether it has run.
        [running] this is still running.
        [cancelled] this was cancelled before it finished.
        [failed] this failed.
        [unverified] done, but I have not checked its effect.
       *[done] done.
    }
task-works = It works again.
task-running = I checked: { $subject } is running on { $about }.
task-gone = I checked, and no longer find this: { $fault }
task-broken = I checked again, and this is still wrong: { $fault }
task-unknown = I cannot tell whether it works again. { $reason }
task-not-running = { $subject } on { $about } shows no failure, but is not running.
task-not-examined = I could not check everything on { $about }.
task-still-reported = This is still on record: { $fault }
task-paused = The model does not continue by itself. Tell me if there is more to do.
task-nothing-ran = Note from Muster: nothing was changed with this answer.
task-on-record = Muster's record:
