cluster-program = { $subject ->
        [consul] Consul
       *[nomad] Nomad
    }
condition-no-leader = { cluster-program } has no leader: its servers have lost quorum
condition-no-leader-remedy = Check the network between the servers, then run: muster cluster repair. If servers are lost: muster cluster recover
condition-no-leader-consequence = { $follows ->
        [1] Nomad has none either
       *[0] the cluster has no leader
    }
condition-cluster-unreachable = The cluster cannot be checked: { $reason }
condition-cluster-unreachable-remedy = See: muster cluster status. If a token is refused after a restore, run that restore again.
condition-cluster-unreachable-consequence = the cluster cannot be reached
cluster-unfinished = The cluster is not finished, so it runs no jobs yet.
cluster-unfinished-remedy = The page Cluster shows what is left, and continues it.
condition-cluster-unfinished = Setting up the cluster has stopped halfway{ $has_consul ->
        [1] . Consul does not run on { $consul }
       *[0] {""}
    }{ $has_nomad ->
        [1] . Nomad does not run on { $nomad }
       *[0] {""}
    }{ $has_silent ->
        [1] . No answer from { $silent }
       *[0] {""}
    }
condition-cluster-unfinished-remedy = Continue it: muster cluster create
condition-agent-down = { cluster-program } { $state ->
        [stopped] is not running
        [hangs] hangs
        [cut_off] runs, but is cut off from the cluster
       *[missing] does not answer the cluster
    }
condition-agent-down-remedy = { $verb ->
        [repair] A volume has moved, so the machine needs new settings. Run: muster cluster repair
       *[other] { cluster-restart-agent }
    }
cluster-restart-agent = { $state ->
        [cut_off] { $subject ->
            [nomad] After a long outage of the servers, Nomad needs a restart, which Muster tries once. If this stays, check
           *[consul] Check
        } the firewall and the network, then run:
       *[other] Run:
    } muster service { $verb } { $subject } --on { $machine }. If that fails: muster cluster repair
condition-member-drained = { $requested ->
        [1] drained
       *[0] gets no jobs (drained or ineligible), though nobody asked Muster for that
    }
condition-member-drained-remedy = Give it jobs again: muster machine drain { $machine } --back{ $requested ->
        [1] . Or move a job's data away: muster volume move NAME --to MACHINE
       *[0] . If it should stay drained: muster machine drain { $machine }
    }
condition-wrong-vote = { $votes ->
        [1] is a client, but still votes in { cluster-program }'s quorum
       *[0] is a server, but has no vote in { cluster-program }'s quorum
    }
condition-wrong-vote-remedy = Repair it: muster cluster repair
condition-stray-voter = { $subject } is no member, but has a vote, so the cluster may lose its leader without it
condition-stray-voter-remedy = Remove its vote: muster cluster repair
condition-machine-lost = offline. { cluster-aftermath }
condition-machine-lost-remedy = { cluster-next-step }
condition-offline-remedy-busy = It may only be slow because of a run. See what became of that run: muster machine show { $machine }
condition-offline-remedy-heard = The cluster still hears it, so it runs. It may be overloaded, or SSH may be blocked. See: muster machine show { $machine }
condition-offline-busy-advice = It may only be slow: Muster is working on it, or the cluster still hears it. Wait a few minutes.
condition-maintenance-overdue = planned work has not finished after 20 minutes
condition-maintenance-overdue-remedy = See what works on it: muster machine show { $machine }
condition-member-away = away from the cluster
condition-member-away-remedy = See: muster cluster status

cluster-job-why = { $why ->
        [unplaced] it cannot be placed
        [failing] it fails on { $machines }
        [unhealthy] its health check fails on { $machines }
        [stuck] it does not start on { $machines }
        [slow] it has been starting on { $machines } for over an hour without a crash, so it may be migrating its data
       *[missing] Nomad has not replaced an instance
    }{ $reason }
cluster-job-data = { $data ->
        [1] ; its data is there
       *[0] { "" }
    }
cluster-job-down = { $up ->
        [0] { $subject } is down
       *[other] { $subject } has only { $up } of { $wanted } instances
    }
cluster-model-down = the model { $subject } { $up ->
        [0] does not answer
       *[other] has only { $up } of { $wanted } instances
    }
condition-job-down = Job { cluster-job-down }; { cluster-job-why }
condition-job-down-remedy = See why: muster job status { $subject }. Its output: muster job logs { $subject }
condition-job-down-consequence = { cluster-job-down }{ cluster-job-data }
condition-job-failed = Job { $subject } { $why ->
        [unplaced] cannot be placed
       *[failing] has failed
    }{ $reason }
condition-job-failed-remedy = See why: muster job status { $subject }. To run it again: muster job dispatch { $subject }
condition-job-failed-consequence = { $subject } cannot run{ cluster-job-data }
condition-model-down = { cluster-model-down }; { cluster-job-why }
condition-model-down-remedy = See why: muster job status { $subject }. To restart it: muster job restart { $subject }
condition-model-down-consequence = { cluster-model-down }

## After a recovery or a replacement

cluster-aftermath = The cluster goes on without { $lost }.{ $off_count ->
        [0] { "" }
       *[other] { " " }{ $off } must stay off whenever the other servers are off: servers with old data could form a second cluster.
    }{ $down_count ->
        [0] { "" }
       *[other] { " " }Still down: { $down }.
    }{ $unsaved_count ->
        [0] { "" }
       *[other] { " " }Down, and in no backup that can be reached: { $unsaved }. Keep the disk, which has the only copy.
    }
cluster-next-step = { $verb ->
        [replace] Next, if { $machine } is dead: muster machine replace { $machine }
       *[retire] Next, if { $machine } is gone for good: muster machine retire { $machine }
    }
