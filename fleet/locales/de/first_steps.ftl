## What is left of a first step that has begun

first-left-cluster = Die Rechner bilden noch keinen Cluster. Falls ein Lauf daran arbeitet, siehst du seinen Fortschritt unter Aktivität.
first-left-application = { $name } ist noch nicht erfolgreich gestartet.
first-left-notifications = Bisher wurde keine Nachricht zugestellt. Sende einen Test.
first-left-backup = Die Einrichtung hat begonnen, aber dort ist noch keine Sicherung gelungen.
first-left-standby = { $machine } ist gewählt, hat aber noch keine vollständige Kopie.
