## What an application writes outside of its own folder

outside-not-saved = { $path } wird NICHT gesichert, denn { $why ->
        [exit] es ist ein symbolischer Link, der aus einer anderen Einbindung hinausführt. Binde stattdessen den Ordner ein, zu dem er führt.
        [around] eine Einbindung darin ist ausgenommen. Um beide zu sichern, setze das Häkchen oder nutze --back-up { $path }
        [volume] Docker hält dieses Volume außerhalb des Ordners der Anwendung. Deklariere es ohne `external`, Treiber und Optionen.
        [name] der Name enthält ein $ oder ein Steuerzeichen. Benenne den Pfad um.
        [remote] der Ordner liegt auf einem anderen Computer. Um ihn von hier aus zu sichern, setze das Häkchen oder nutze --back-up { $path }
       *[reserved] der Ordner überschneidet sich mit einem anderen Volume oder mit Musters eigenen Dateien. Binde stattdessen einen eigenen Ordner ein.
    }
outside-too-large = { $path } enthält bis zu { $size }, und { $free ->
        [none] Muster weiß nicht, ob die Backups dafür Platz haben
       *[other] für die Backups sind nur { $free } frei
    }. Soll der Ordner gesichert werden? Setze eines seiner beiden Häkchen, oder nutze --back-up { $path } oder --skip-backup { $path }
outside-not-measured = { $machine } hat die Größen der Ordner dieser Anwendung nicht gemeldet.
outside-not-measured-remedy = Versuche es erneut, oder entscheide für jeden Ordner mit --back-up PFAD oder --skip-backup PFAD.
outside-if-data = { $path }, wenn dort Daten liegen, die sich sichern lassen
outside-stays = { $path } behält seine jetzigen Dateien, weil auch eine andere Anwendung den Pfad einbindet.
outside-goes-back = Auch { $path } wird zurückgesetzt. Die jetzigen Dateien kommen nach { $path }.muster-restore.
outside-goes-into-volume = Auch { $path } wird zurückgesetzt, als Kopie im Volume. Die jetzigen Dateien bleiben, wo sie sind.
outside-copy-is-used = Muster ersetzt keine Systempfade, einzelnen Dateien und verlinkten Ordner. Weicht eine Kopie von den jetzigen Dateien ab, nutzt { $job } von da an die Kopie und sieht keine Änderungen am Pfad der Maschine mehr.
outside-not-in-backup = { $path } behält seine jetzigen Dateien, weil die frühere Version kein Backup davon hatte. Sie passen womöglich nicht zu dieser Version.
data-path-added = { $app } legt Daten in { $path } ab, doch die Datei bindet dort nichts ein. Muster fügt dort für { $service } ein Volume hinzu und sichert es.

## Databases in a container's own layer

loss-discarded = Die Datenbank { $database } wird mit ihrem Container GELÖSCHT, und kein Backup enthält sie. Um sie zu behalten, binde zuerst ein Volume an ihrem Ordner ein und stelle das bereit.
condition-database-in-container = { $subject } hat eine Datenbank im Container selbst, wo kein Backup sie enthält und ein Update sie löscht: { $databases }
condition-database-in-container-remedy = Ergänze in der Compose-Datei ein Volume für den Ordner der Datenbank, etwa ./data:ORDNER, und stelle sie bereit. Muster kopiert die Dateien in das Volume.
condition-database-in-container-advice = Ergänze unter Definition ein Volume für den Ordner der Datenbank, etwa ./data:ORDNER, und stelle die Anwendung erneut bereit. Muster kopiert die Dateien in das Volume.
