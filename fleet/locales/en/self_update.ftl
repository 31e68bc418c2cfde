operation-update-muster = Update Muster to { $version }
operation-roll-back-muster = Roll Muster back to { $version }
self-update-news =
    { $count ->
        [one] 1 change
       *[other] { $count } changes
    } from { $source }
self-update-more = … and { $count } more
self-update-plan = Muster waits for active runs, stops, backs up its data, installs and checks its health. If that fails, it goes back. Then the playbook runs on all machines that are on. Jobs keep running.
self-update-none = Muster is up to date: { $version }.
self-update-machines = Muster has { $version } already, but not all machines are up to date. The playbook runs on all that are on.
self-update-started = The update has begun.
self-update-in-terminal = Only a control node updates from its page.
self-update-in-terminal-remedy = Run in a terminal: ./muster self update
self-rollback-plan = Muster's data goes back to { $time }. Later conversations, runs, readings, keys and settings are lost, and active runs are cut off.
self-rollback-machines = These machines will be forgotten: { $names }
self-rollback-changes = These changes will be forgotten:
self-rollback-unknown = The registry cannot be read, so the changes since then are unknown.
self-rollback-rest = Jobs and their volumes stay as they are, and the earlier playbook runs on the machines. The replaced data is kept in { $folder } until the next update.
self-rollback-other-home = The last update has saved the data of another home: { $home }
self-rollback-other-home-remedy = Set MUSTER_HOME to that folder.
