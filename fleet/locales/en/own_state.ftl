operation-renew-token = Create a new enrolment token for { $machine }
operation-label-machine = Label { $machine }: { $labels }
operation-set-address = Reach { $machine } at { $address }
operation-plan-downtime = { $end ->
        [1] End the planned downtime of { $machine }
       *[other] Mark { $machine } as off on purpose
    }
operation-forget-removed-disk = Forget the removed disk { $disk } of { $machine }
operation-approve-enrolment = Approve { $machine } for enrolment
operation-revoke-grants = Revoke the approval to install or inspect { $machine }

state-plan-add = It gets a token that is valid for one enrolment.
state-plan-token = Its earlier tokens stop working.
state-plan-label = Its groups change at once. Their variables apply from the next playbook run on.
state-plan-rename = Muster uses the new name at once. Its hostname does not change before the next playbook run.
state-plan-address = Its address so far: { $old }. Muster still accepts only its known host keys.
state-plan-enrol = Nothing is written to its disks.
state-plan-revoke = It boots its own disk. This does not stop a running installer.
state-plan-mute = It stays out of the status and notifications until { $until }.
state-plan-unmute = It returns to the status and notifications.
state-plan-limit = This applies from the next check on.

result-state-changed = Done.
result-address-set = Muster uses the new address of { $machine }.
result-downtime-planned = { $machine } counts as off on purpose until it is back.
result-downtime-ended = { $machine } is expected to be online.
state-added = { $name } is added.

state-member-keeps-name = { $machine } is a member of the cluster under this name, so it cannot be renamed.
state-member-keeps-name-remedy = Enrol it as a new machine: muster machine retire { $machine }, then muster machine add { $name }
state-wipe-unconfirmed = An installation erases everything on { $disk }, and that was not confirmed.
state-wipe-unconfirmed-remedy = Confirm it with --wipe on the command line, or `wipe`: true in the API.
state-disk-invalid = The choice of the disk is not valid.
state-disk-invalid-remedy = Name it as GET /api/v1/new-pcs lists it.
