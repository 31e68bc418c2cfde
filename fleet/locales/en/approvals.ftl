approval-needed = This needs your approval: { $what }.
approval-challenge = To approve it, type { $name }.
approval-outcome =
    { $state ->
        [done] { $what }: { $result }
        [not_run] { $what }: approved, but not done. { $result }
        [denied] { $what }: denied. Nothing was done.
        [expired] { $what }: nobody approved this in time. Nothing was done.
       *[void] { $what }: no longer valid. { $result } Nothing was done.
    }
approval-retrying = { $what }: approved, and waiting to start. A service that it needs is busy or unreachable. Muster keeps trying for { $minutes } minutes.
approval-preview-failed = Muster could not check what this would change. { $reason }

## Refusals

approval-no-preview = What this would change is not known yet.
approval-no-preview-remedy = Approve it once it is shown.
approval-too-early = You answered before the preview was ready.
approval-too-early-remedy = Read the preview, then approve it.
approval-wrong-origin =
    { $origin ->
        [voice] Voice alone cannot approve a destructive action, or one that I cannot read out in full.
       *[other] A program cannot approve actions.
    }
approval-wrong-origin-remedy = Approve it on the page or in `./muster chat`.
