page-status_setting-up = Wird eingerichtet
page-status_restoring = Wird wiederhergestellt
page-status_moving = Zieht um
page-status_machine-off = Rechner ist aus
page-apps_machine-off = { $machine } ist aus.
