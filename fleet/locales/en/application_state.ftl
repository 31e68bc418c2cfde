# An application's states that Nomad cannot know.

nomad-job-setting_up = { $job } is being set up.
nomad-job-restoring = { $job } is being restored.
nomad-job-moving = { $job } is moving to another machine.
nomad-job-machine_off = { $job } does not run: its machine { $machine } is off.
nomad-job-machine_drained = { $job } waits: its machine { $machine } is drained.
nomad-job-machine_busy = { $job } waits until Muster has finished its work on { $machine }.
application-undrain = To end the drain: muster machine drain { $machine } --back
application-wake = To switch it on: muster machine wake { $machine }
applications-only = Only applications are listed. { $reason }
nomad-job-removing = { $job } is being removed.
nomad-job-removed = { $job } was removed. Its data stays on { $machine }.

## What a version changed, besides its Compose file

version-files = Changed files: { $paths }
version-images = Other images under the same tags: { $images }
version-opened = Opened to the household
