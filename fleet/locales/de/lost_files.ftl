## Getting a file back, and a deleted volume

backup-lacks-path = Die Sicherung { $backup } enthält „{ $path }“ nicht.
backup-lacks-path-remedy = In allen Sicherungen suchen: muster volume find { $volume } TEIL_DES_NAMENS
backups-lack-path = Keine Sicherung von { $volume } enthält „{ $path }“.
backups-lack-path-remedy = Nach dem Namen suchen: muster volume find { $volume } TEIL_DES_NAMENS
backup-is-elsewhere = Der gemeinsame Ordner { $path } ist in den Sicherungen von { $keeper }: muster volume find { $keeper } TEIL_DES_NAMENS
backup-several-paths = „{ $path }“ passt auf mehrere Dateien: { $paths }
backup-several-paths-remedy = Gib einen dieser Pfade an.
restore-volume-guess-exists = „{ $text }“ passt auf { $path }, und das fehlt nicht.
restore-volume-guess-exists-remedy = Gib den ganzen Pfad an, um es durch seine Sicherung zu ersetzen.
restore-volume-brings-back = { $shown } fehlt und kommt aus der Sicherung von { $time } zurück. Nichts wird angehalten und nichts überschrieben.
restore-volume-of-deleted = Diese Sicherung gehört zu einem früheren, gelöschten { $volume }, nicht zum jetzigen.
restore-volume-revives = { $volume } wurde gelöscht. Die Sicherung von { $time } wird auf { $machine } nach { $path } entpackt und von dort wieder gesichert.
restore-volume-deploy-again = War es eine Anwendung, stelle sie danach erneut bereit. Sie nutzt dann diese Daten und ihre früheren Passwörter.
restore-volume-deleted-only = { $volume } wurde gelöscht, daher hat eine einzelne Datei keinen Platz, an den sie zurückkehren kann.
restore-volume-deleted-only-remedy = Stelle alles wieder her: muster volume restore { $volume } --to MASCHINE
restore-volume-no-application = Die Sicherung { $backup } enthält keine Anwendung und kann daher nicht alle Daten der Anwendung { $volume } ersetzen.
restore-volume-no-application-remedy = Stelle einzelne Dateien oder Ordner mit --only wieder her.
