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
        [provision-machine] Configuring { $machine }
        [handle-call-home] Configuring { $machine }
        [run-playbook] The playbook on { $machine }
        [build-netboot-assets] Fetching the network boot files
        [titled] { $machine }
       *[other] { run-subject }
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
        [serve-model] Starting the language model on { $machine }
        [stop-model] Stopping the language model on { $machine }
        [build-cluster] Building the cluster
        [check-cluster] The check of the cluster
        [backup-cluster] The backup of the cluster
        [follow-addresses] Following the new addresses
        [recover-cluster] The recovery of the cluster
        [upgrade-cluster] The upgrade of the cluster
        [run-plan] The request with several steps
        [bootstrap-agent] Moving the agent onto the cluster
        [backup-home] The backup of Muster's data
        [setup-backup] Setting up backups
        [check-backup] The check of the newest backup
        [backup-volume] Backing up a volume
        [restore-volume] Restoring a volume
        [restore-cluster] Restoring the cluster
        [move-control-node] Preparing Muster's move
        [keep-standby] Updating the standby
        [remove-standby] Removing the standby
        [replace-machine] Replacing a machine
        [move-volume] Moving a volume
        [build-netboot-assets] Fetching the network boot files
        [add-model] Adding a language model
        [build-llama-cpp] Building the program that serves language models
       *[other] The task “{ $task }”{ $scope ->
            [machines] {" "}for { $machine }
           *[none] {""}
        }
    }
run-ended =
    { $outcome ->
        [check] The check of { $machine } is done, and nothing was changed.
        [plan] This is the plan; nothing was changed.
        [ready] { $machine } is ready.
        [done] { run-subject } is done.
        [cancelled] { run-subject } was cancelled.
       *[failed] { run-subject } failed: { $reason } I have noted it in TODO.md.
    }
run-changed =
    { $check ->
        [1] { $count ->
            [0] A real run would change nothing either.
            [one] A real run would make one change.
           *[other] A real run would make { $count } changes.
        }
       *[0] { $count ->
            [0] Nothing had to change.
            [one] It took one change.
           *[other] It took { $count } changes.
        }
    }
run-retried = { run-subject } starts again. I will report the result here.
run-cancelling = { run-subject } is being cancelled.
run-finishing = The change on { $machines } cannot be stopped safely, so it finishes first. Muster records the result, and starts nothing more.
output-of = On { $machine }:
run-waiting = { run-subject } is waiting to start. Muster tries again, and I will tell you the result here.
run-gone = I cannot tell you how your request ended: its run was deleted in Prefect.

## A run cannot be found, repeated or cancelled

run-not-found = There is no run{ run-about }{ $which ->
        [ended] {" "}that has ended
        [live] {" "}under way
        [failed] {" "}that failed
       *[any] {""}
    }.
run-not-found-remedy = Say “show the last runs”.
run-unknown = There is no run “{ $name }”{ run-about } among the newest.
run-unknown-remedy = { run-not-found-remedy }
run-about = { $has_machine ->
        [1] {" "}about { $machine }
       *[0] {""}
    }
run-ambiguous = { $count } runs are called “{ $name }”.
run-ambiguous-remedy = By id: { $ids }.
run-destructive = That run destroys something, so the agent cannot retry it.
run-destructive-remedy = Start a new run instead; you will be asked to confirm the machine's name.
run-forbidden = The agent may not start that run.
run-not-ended = That run has not ended yet.
run-has-ended = That run has ended already.

## Previews of playbooks

check-unfinished = What it would change is not known: { $reason }
check-failed = The check-mode run did not succeed: { $reason }
check-link = [Open the whole check]({ $link })
check-impossible = { $machine } has not called home yet, so no check is possible.
provision-plan =
    Provisioning { $machine }:
    1. pin its SSH host keys, and refresh the inventory;
    2. run the whole playbook { $playbook } on it, as root;
    3. verify the result;
    4. mark it as ready.
flow-needs-cluster = This needs a cluster, and there is none yet.
flow-needs-cluster-remedy = Say “make a cluster of them”, or run: muster cluster create
