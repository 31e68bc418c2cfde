# An application's states that Nomad cannot know.

nomad-job-setting_up = { $job } is being set up.
nomad-job-restoring = { $job } is being restored.
nomad-job-moving = { $job } is moving to another machine.
nomad-job-machine_off = { $job } does not run: its machine { $machine } is off.
application-wake = To switch it on: muster machine wake { $machine }
applications-only = Only applications are listed. { $reason }
