# An application's states that Nomad cannot know.

nomad-job-setting_up = { $job } wird gerade eingerichtet.
nomad-job-restoring = { $job } wird gerade wiederhergestellt.
nomad-job-moving = { $job } zieht gerade auf einen anderen Rechner um.
nomad-job-machine_off = { $job } läuft nicht: Der Rechner { $machine } ist aus.
nomad-job-machine_drained = { $job } wartet: Der Rechner { $machine } ist geräumt.
nomad-job-machine_busy = { $job } wartet, bis Muster mit der Arbeit an { $machine } fertig ist.
application-undrain = Das Räumen beenden: muster machine drain { $machine } --back
application-wake = Einschalten: muster machine wake { $machine }
applications-only = Die Liste zeigt nur Anwendungen. { $reason }
nomad-job-removing = { $job } wird gerade entfernt.
nomad-job-removed = { $job } wurde entfernt. Die Daten bleiben auf { $machine }.

## What a version changed, besides its Compose file

version-files = Geänderte Dateien: { $paths }
version-images = Andere Images unter denselben Tags: { $images }
version-opened = Für den Haushalt geöffnet
