page-tab_update = Update
page-action_update-muster = Update Muster
page-update_title = This Muster
page-update_version = Version
page-update_source = Source
page-update_check = Check for updates
page-update_in-terminal = To update Muster, run this in a terminal
page-update_unchecked = Muster checks and updates only when you ask
page-update_none = Muster is up to date
page-update_news =
    Version { $version } has { $count ->
        [one] 1 change
       *[other] { $count } changes
    }
page-update_latest = Last update
page-update_running = Updating from { $old } to { $new }
page-update_waits = Muster waits until no run or installation is active.
page-update_away = This page will be offline for some minutes, and reconnects by itself.
page-update_updated = Updated from { $old } to { $new }
page-update_way-back = To go back, run in a terminal: muster self rollback
page-update_failed = The update to { $new } failed. Muster stays at { $old }.
page-update_rolled-back = Rolled back from { $new } to { $old }
page-update_machines-behind = Not all machines are up to date yet
page-update_machines-running = Activity shows the playbook's run.
page-update_machines-again = To try again: muster self update
