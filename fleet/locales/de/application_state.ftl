# An application's states that Nomad cannot know.

nomad-job-setting_up = { $job } wird gerade eingerichtet.
nomad-job-restoring = { $job } wird gerade wiederhergestellt.
nomad-job-moving = { $job } zieht gerade auf einen anderen Rechner um.
nomad-job-machine_off = { $job } läuft nicht: Der Rechner { $machine } ist aus.
application-wake = Einschalten: muster machine wake { $machine }
applications-only = Die Liste zeigt nur Anwendungen. { $reason }
