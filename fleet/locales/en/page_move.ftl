page-first_control-node = Move Muster to an always-on PC
page-first_control-node-detail = Monitoring, schedules and backups then go on while this computer is off.
page-action_move-control-node = Move Muster
