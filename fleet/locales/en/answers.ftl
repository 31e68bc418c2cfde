## An approved call does not succeed

call-failed = It failed: { $reason }
call-not-run = Not run: { $reason }
call-internal-error = Muster had an internal error ({ $kind }). The agent's log has the details.
call-changed = This action has changed since it was approved.
call-costs-more = This would now cost more than its preview said.
call-costs-more-remedy = Ask anew.
call-target-gone = The target of this approval no longer exists.
call-target-gone-remedy = Ask anew.
call-unavailable = This command is not available now.
call-unavailable-remedy = Check that Prefect is running, and try again in half a minute.

## The clock

time-now = It is { $time } { $zone } on { $day }.

## A machine or the cluster cannot be used

preview-no-answer = It does not answer over SSH.
machine-unknown = There is no machine { $name }.
machine-unknown-remedy = { $hint ->
        [near] Is it { $names }?
        [known] There are: { $names }.
       *[none] There is no machine yet.
    }
list-or = { $first } or { $last }
machine-exists = There is a machine { $name } already.
machine-exists-remedy = Ask “how is { $name }”.
cluster-absent = There is no cluster.
cluster-absent-remedy = Make one: muster cluster create
cluster-no-candidates = No machine is ready to join a cluster.
cluster-no-candidates-remedy = See: muster machine list
ssh-no-address = { $machine } has no address yet.
ssh-no-address-remedy = It has not called home; see: muster machine show { $machine }
ssh-unpinned = { $machine } has no pinned SSH host keys, so its identity cannot be verified.
ssh-unpinned-remedy = Provision { $machine } once to pin the host keys that it reported when it called home.
ssh-pins-differ = The pinned SSH host keys of { $machine } are not those in the registry.
ssh-pins-differ-remedy = The machine has called home again since the keys were pinned; provision it to pin the new keys.

## Language models

local-model-fixed = The model is set by MUSTER_LOCAL_EXPERT_MODEL. Change that setting instead.
local-model-replaced = No local model runs, because MUSTER_EXPERTS specifies the model servers to use.
local-model-none = No language model runs on this computer: `./muster up` starts one.
expert-line = { $name } { $seen ->
        [ready] is ready
        [loading] is loading
        [down] does not answer
       *[unknown] has not been checked yet
    }. It is for { $domains } questions.
experts-end = { $count ->
        [0] There is no expert: only commands are understood.
       *[other] Other programs can also ask for `muster`, which is this agent.
    }

## Provisioning jobs

job-line = Configuring { $machine }, requested { $at }, { $state ->
        [running] is under way
        [succeeded] is done
        [failed] failed
        [cancelled] was cancelled
       *[other] is waiting to start
    }.

## New PCs

pc-may-inspect = { $machine } may be inspected within { $minutes } minutes: switch it on, or restart it, with its network first. Then say “which disks does { $machine } have”.
pc-which = { $count ->
        [0] No PC is waiting.
       *[other] { $count } PCs are waiting.
    }
pc-which-remedy = { $count ->
        [0] Let it boot from the network first.
       *[other] Say which: { $names }.
    }
pc-name-reused = { $machine } is not the machine that was meant: another one has its name now.
pc-name-reused-remedy = Check that machine, then repeat the request.
pc-never-booted = { $machine } has never booted from the network.
pc-never-booted-remedy = Boot it from the network; it then appears under a generated name.
pc-disk = { $why ->
        [invalid] { $disk } names no disk.
        [unfit] { $machine } cannot be installed on { $disk }: it is not fit for it.
        [several] { $machine } cannot be installed on { $disk }: several disks are called so.
        [unseen] The inspection of { $machine } saw no disk { $disk }.
        [tie] { $machine } has several disks of the smallest size. Name one.
        [nameless] The smallest disk of { $machine } has no usable serial number or id.
       *[none] The inspection of { $machine } saw no disk that is fit for an installation.
    }
pc-disk-remedy = See its disks: “which disks does { $machine } have”.
pc-part-disk = a disk
pc-part-serial = serial { $value }
pc-part-no-serial = without a serial number
pc-part-no-size = of unknown size
pc-part-contents = on it now: { $value }
pc-part-health = health: { $value }
pc-part-unfit = UNFIT: { $value }
pc-part-no-disk = no disk was seen
pc-part-memory = { $value } GiB of memory
pc-part-cores = { $value } cores
pc-part-nothing = nothing is known
pc-not-inspected = { $machine } was not inspected yet. Say “inspect { $machine }”.
pc-inspected = { $machine } was inspected on { $day }: { $parts }
pc-diagnosis = { $count ->
        [0] I see nothing wrong with { $machine }.
       *[other] This is what I found on { $machine }:
    }
pc-evidence = Evidence: { $text }
pc-remedy = What to do: { $text }

## Untrusted text

call-tainted = It may change or reveal something, and this turn has read text that others wrote.
