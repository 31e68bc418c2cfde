### The standby control node: fleet/health/rules/standby.py.

condition-standby-stale = { $lag ->
        [unreachable] Muster cannot send its changes to this standby, so it would not take over by itself
        [other-version] this standby lacks Muster's present version or settings, so it would not take over by itself
        [incomplete] this standby has no complete copy, so it cannot take over
        [unwatched] the watch on this standby has stopped or hangs, so it would not take over
       *[old] this standby has missed its refreshes, so a takeover would lose more of the runs, readings and audit log
    }
condition-standby-stale-consequence = { $lag ->
        [old] the standby's copy is old
       *[other] no standby takes over if the control node dies
    }
condition-standby-stale-advice = Refresh it, which also restarts a silent watch, or choose another standby under Backups.
condition-standby-stale-remedy = Refresh it, which also restarts a silent watch: muster control-node standby { $machine }. Or name another machine there.
condition-took-over = { $by_hand ->
        [1] On { $at }, the standby { $host } was told to take over from the control node { $subject }.
       *[0] The control node { $subject } stopped answering, and its standby { $host } took over on { $at }.
    } Lost: changes to reminders, lists, memories, keys and rooms since { $recent_at }, and runs, readings and the audit log since { $rest_at }. Approvals that were open are void.{ $waiting ->
        [1] {" "}The applications of { $subject } are down until it is back or replaced.
       *[0] {""}
    } There is no standby now
condition-took-over-advice = Choose a new standby. The former control node can be the one, once it is back. If you revoked a key in the lost time, revoke it again.
condition-took-over-remedy = { $waiting ->
        [1] If { $subject } is dead: muster machine replace { $subject }.{" "}
       *[0] {""}
    }Choose a new standby: muster control-node standby NAME
condition-took-over-remedy-back = { $subject } is back as a member, and can be the new standby: muster control-node standby { $subject }
condition-cut-off = This control node reaches neither its router nor its machines. Its standby may have taken over, so it changes nothing, lets nobody in, and its rooms are silent.
condition-cut-off-remedy = Check its cable, the switch and the router. Once the network is back, it goes on by itself, or steps down if the standby has taken over.
remedy-refresh-standby = Refresh the standby
remedy-make-standby = Make it the standby
remedy-choose-standby = Choose a standby
