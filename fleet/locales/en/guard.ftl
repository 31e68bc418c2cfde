loss-quorum = The cluster loses its quorum: no job can start or move until enough servers are back.
loss-jobs = { $count ->
        [one] The job { $jobs } has no instance elsewhere and is interrupted.
       *[other] The jobs { $jobs } have no instance elsewhere and are interrupted.
    }
loss-control-node = { $machine } is the control node: Muster is unavailable while it is down, and cannot wake it.
loss-unknown = The cluster has no leader or does not answer. Its jobs cannot be moved first, and the effect on it is unknown.
loss-part = This { $verb ->
        [removes] removes
        [stops] stops
       *[restarts] restarts
    } { $names } on { $machine }, which { $kind ->
        [ssh] Muster needs to manage it
        [network] it may need for its network
        [boot] it may need to boot
        [quorum] the cluster needs; retire the machine first
       *[muster] Muster itself needs to run
    }.
loss-runs = This interrupts work in progress: { $runs }.
loss-own-job = { $job } is Muster's own agent: the chat and the page are away until its fallback has started.
loss-refused = Refused. { $loss }
loss-refused-remedy = If you mean it, do it by hand on the machine.
loss-not-accepted = { $loss }
loss-not-accepted-remedy = To accept that, ask again and approve the warning, or use `force`. In Prefect, add `{ $kind }` to `accept`.
loss-of-member = { $loss }
loss-of-member-remedy = Let it leave the cluster first: muster machine retire { $machine }. Or accept the loss with `force`, on the command line or in the API.
