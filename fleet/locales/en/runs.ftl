## Lists of flow runs

runs-none =
    { $state ->
        [live] Nothing is running right now.
        [failed] Nothing has failed.
       *[other] Nothing was done yet.
    }
run-summary =
    { $check ->
        [1] { run-work } (only checked): { run-state }
       *[0] { run-work }: { run-state }
    }
run-work =
    { $deployment ->
        [provision-machine] Configuring { $machines }
        [handle-call-home] Configuring { $machines }
        [run-playbook] The playbook on { $machines }
        [build-cluster] Making a cluster of { $machines }
        [build-netboot-assets] Fetching the network boot files
        [titled] { $machines }
       *[other] { $machines }: { $deployment }
    }
run-state =
    { $state ->
        [completed] done
        [failed] failed
        [crashed] crashed
        [cancelled] cancelled
        [running] under way
        [pending] about to begin
        [scheduled] scheduled
        [cancelling] being cancelled
        [paused] paused
       *[other] { $state }
    }
run-everything = everything
run-stopped-at = It stopped at: { $step }.

## A run starts or ends

run-started =
    { $kind ->
        [check] Muster checks what would change on { $machines }.
        [playbook] The playbook runs on { $machines }.
       *[provision] { $machines } is being configured.
    } I will tell you here when it is done.
run-subject =
    { $deployment ->
        [run-playbook] The playbook run on { $machine }
        [provision-machine] Configuring { $machine }
        [handle-call-home] Configuring { $machine }
        [titled] The request “{ $machine }”
        [deploy-expert] Deploying “{ $machine }”
        [place-experts] Placing the language models
        [build-cluster] Building the cluster
        [check-cluster] The check of the cluster
        [backup-cluster] The backup of the cluster
        [recover-cluster] The recovery of the cluster
        [upgrade-cluster] The upgrade of the cluster
       *[other] { $deployment } for { $machine }
    }
run-ended =
    { $outcome ->
        [check] The check of { $machine } is done, nothing was changed
        [plan] This is the plan, nothing was changed
        [ready] { $machine } is ready
        [done] { run-subject } is done
        [cancelled] { run-subject } was cancelled
       *[failed] { run-subject } failed: { $reason }; see TODO.md
    }
run-waiting = { run-subject } is waiting to start. Muster tries again, and I will tell you the result here.
run-gone = { $name } is gone: Prefect has no such run any more ({ $link })

## Previews of playbooks

check-unfinished = What it would change is not known: { $reason } See { $link }
check-failed = The check-mode run did not succeed: { $reason }
check-link = The whole check: { $link }
check-impossible = { $machine } has not called home yet, so no check is possible.
provision-plan =
    Provisioning { $machine }:
    1. pin its SSH host keys, and refresh the inventory;
    2. run the whole playbook { $playbook } on it, as root;
    3. verify the result;
    4. mark it as ready.
flow-needs-cluster = This needs a cluster, and there is none yet.
flow-needs-cluster-remedy = Say “make a cluster of them”.
