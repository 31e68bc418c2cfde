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
self-rollback-registry-kept = Machines, their tokens and their readings stay as they are.
self-rollback-registry-rewound = Machines, their tokens and their readings go back to { $time }.
self-rollback-prefect-kept = Schedules and finished runs stay as they are.
self-rollback-prefect-rewound = Schedules and runs go back to { $time }.
self-rollback-agent-kept = Conversations, lists, reminders and sign-ins stay as they are.
self-rollback-agent-rewound = Conversations, lists, reminders and sign-ins go back to { $time }.
self-rollback-agent-converted = Conversations, lists, reminders, memories and sign-ins are kept. Open approvals become void, and the agent's snapshots go back to { $time }.
self-rollback-aside = The older version cannot hold the following. It is set aside in { $folder }, and returns with the next update:
self-rollback-aside-letters = • Kept letters: { $count }
self-rollback-aside-paused-timers = • Paused timers: { $count }
self-rollback-aside-personal-messages = • Messages in the conversations of household keys: { $count }
self-rollback-aside-personal-reminders = • Reminders for or from household keys, which do not ring meanwhile: { $count }
self-rollback-aside-series = • Repeating reminders that ring only once more meanwhile, such as "every two weeks": { $count }
self-rollback-plan = Active runs are cut off, and unused approvals to wipe a disk are withdrawn. Changes made during the rollback may be lost.
self-rollback-keys = { $name } is damaged, so Muster withdraws all the access that it granted. Afterwards, grant again what you need.
self-rollback-kept = Muster keeps its records of volumes and applications, secrets, certificates, the recovery kit, named keys and their revocations, the settings in settings.json, and the audit log.
self-rollback-damaged = These files are damaged, so they go back too: { $names }
self-rollback-unfinished = The update is unfinished, so the files in Muster's home may go back too.
self-rollback-machines = These machines will be forgotten: { $names }
self-rollback-add-again = Their volumes get no backups until you add these machines again.
self-rollback-changes = Changes since the update, which are forgotten unless they are kept as said above:
self-rollback-unknown = The registry cannot be read, so the changes since then are unknown, and their audit entries are lost.
self-rollback-rest = The data in volumes does not go back. The earlier playbook runs on the machines. The replaced data is kept in { $folder } until the next update.
self-rollback-other-home = The last update has saved the data of another home: { $home }
self-rollback-other-home-remedy = Set MUSTER_HOME to that folder.
