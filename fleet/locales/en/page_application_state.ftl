page-status_setting-up = Being set up
page-status_restoring = Restoring
page-status_moving = Moving
page-status_machine-off = Its machine is off
page-apps_machine-off = { $machine } is off.
