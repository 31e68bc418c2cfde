## What is left of a first step that has begun

first-left-cluster = The machines have not formed a cluster yet. If a run is working on it, Activity shows its progress.
first-left-application = { $name } has not started successfully yet.
first-left-notifications = No message has been delivered yet. Send a test.
first-left-backup = Setting it up has begun, but no backup has succeeded there yet.
first-left-standby = { $machine } is chosen, but has no complete copy yet.
