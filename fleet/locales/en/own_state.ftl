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
state-muted-condition = “Warning about { $where }”
state-plan-mute = It stays out of the status and notifications until { $until }.
state-plan-unmute = It returns to the status and notifications.
state-plan-limit = This applies from the next check on.

result-state-changed = Done.
result-address-set = Muster uses the new address of { $machine }.
result-note-address-answers = It answers at { $detail }.
result-note-address-fails = But the login failed, so check the address and that the machine is on. { $detail }
result-downtime-planned = { $machine } counts as off on purpose until it is back.
result-downtime-ended = { $machine } is expected to be online.
state-added = { $name } is added.

state-member-keeps-name = { $machine } is a member of the cluster under this name, so it cannot be renamed.
state-member-keeps-name-remedy = Enrol it as a new machine: muster machine retire { $machine }, then muster machine add { $name }
state-wipe-unconfirmed = An installation erases everything on { $disk }, and that was not confirmed.
state-wipe-unconfirmed-remedy = Confirm it with --wipe on the command line, or `wipe`: true in the API.
state-disk-invalid = The choice of the disk is not valid.
state-disk-invalid-remedy = Name it as GET /api/v1/new-pcs lists it.
operation-create-key = Create the { $role } key { $name }
operation-allow-outside = Let the key { $name } use servers outside the house
operation-deny-outside = Keep the requests of the key { $name } in the house
operation-revoke-key = Revoke the key { $name }
operation-issue-certificate = Issue the server's certificate for { $name }
operation-use-language-model = Answer with the language model { $model }
operation-add-language-model = Add the model { $name }
operation-cancel-schedule = Cancel the schedule: { $name }
operation-retry-run = Retry run { $name }
operation-cancel-run = Cancel run { $name }
operation-retry-provisioning = Retry the provisioning { $name }
operation-cancel-provisioning = Cancel the provisioning { $name }
operation-roll-back-assets = Serve the boot files { $name }
operation-import-assets = Import the boot files in { $name }
operation-pin-assets = Accept unsigned packages: { $name }

state-plan-key = It works at once, and is shown only once.
state-plan-allow-outside = Its texts, pictures and speech can then go to those servers, at your cost.
state-plan-deny-outside = It can then use only the servers in the house.
state-plan-revoke-key = Programs and browsers that use it lose their access, and its reminders no longer ring.
state-plan-certificate = A certificate that is still good is kept.
state-plan-use-model = It is fetched if needed. The present model answers until the new one is ready.
state-plan-add-model = It is checked and listed, but not served yet.
state-plan-cancel-schedule = A run that has already started continues.
state-plan-retry = It continues from where it stopped.
state-plan-cancel = What it has already changed stays.
state-plan-cancel-waits = The change on { $machines } has begun and cannot be stopped safely. Muster lets it finish, records the result, and starts nothing more.
state-plan-cancel-abandons = The change on { $machines } is still under way, and goes on there. Muster stops waiting for it, and will not know its result.
state-plan-assets = They are verified first. New installations then use them.
state-plan-pin = The next build of the boot files includes them.
state-address-invalid = { $address } is not an IP address.
