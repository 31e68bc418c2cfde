fact-backup = Die neuesten Sicherungen von { $machines } zeigen
backup-summary =
    { $home ->
        [never] Von Musters Daten ist keine Sicherung bekannt
       *[other] Musters Daten wurden zuletzt am { $home } gesichert
    }; { $volumes ->
        [none] { $machine } hat keine Volumes, und andere Dateien dort werden nicht gesichert
        [unsaved] Volumes von { $machine } ohne Sicherung: { $unsaved }
       *[saved] alle Volumes von { $machine } haben eine Sicherung vom { $oldest } oder später
    }{ $failures ->
        [0] {""}
       *[other] ; der letzte Versuch schlug fehl für { $failed }
    }. { $loss }
backup-loss = Fällt { $machine } jetzt aus, verlierst du: { $parts }.
backup-loss-none = Fällt { $machine } jetzt aus, verlierst du kein Volume.
backup-loss-computer = Musters Computer
backup-loss-home = Musters Daten
backup-loss-volume = Volume { $name }
backup-loss-changes = Änderungen an { $what } seit { $time }
backup-loss-all =
    { $what } vollständig{ $cause ->
        [kit] {""}
        [disk] , da keine andere Platte eine Sicherung hat
       *[computer] , da kein anderer Computer eine Sicherung hat
    }
backup-loss-kit = Fällt { $machine } jetzt aus, verlierst du alles, weil kein anderes Gerät das Notfallpaket hat: { $parts }.
backup-loss-disk =
    { $kind ->
        [system] nur seine Systemplatte
        [data] nur seine Datenplatte
       *[other] nur seine Platte unter { $mount }
    }
backup-loss-unknown = einen unbekannten Teil von { $what }, da die übrige Sicherung fehlerhaft oder ihr Alter unbekannt ist
backup-loss-backups = alle Sicherungen

## Sichern und Wiederherstellen auf der Seite

operation-backup-home = Muster und die Volumes sichern
operation-check-backup = Die neueste Sicherung prüfen
call-by-hand = Das kann nur ein Mensch anfordern.
call-by-hand-remedy = Nutze die Schaltfläche in Mission Control.
backup-unset = Es ist keine Sicherung eingerichtet.
backup-unset-remedy = Wähle unter Einstellungen → Sicherung, wohin gesichert wird, oder im Terminal: muster backup setup
backup-still-reading = Muster liest noch die Liste der Sicherungen.
backup-still-reading-remedy = Versuche es gleich noch einmal.

restore-volume-replaces = Alles in { $path } auf { $machine } wird durch die Sicherung vom { $time } ersetzt. Seitdem angelegte oder geänderte Dateien sind dann nicht mehr im Volume.
restore-volume-keeps = Die ersetzten Dateien bleiben auf { $machine } in einem Ordner mit der Endung .muster-restore, bis du sie löschst. Die Platte braucht Platz für beides.
restore-volume-moves = Die Sicherung vom { $time } wird auf { $machine } nach { $path } entpackt, und das Volume gehört danach zu { $machine }. Spätere Änderungen fehlen darin.
restore-volume-leaves = Die Dateien in { $old_path } auf { $source } bleiben ungenutzt liegen. Liegen in { $path } auf { $machine } Dateien, wird die Wiederherstellung abgelehnt; nur eine alte Kopie dieses Volumes wird ersetzt.
restore-volume-jobs =
    { $count ->
        [0] Kein laufender Job nutzt das Volume.
        [one] Der Job { $jobs } stoppt und startet mit den wiederhergestellten Dateien neu.
       *[other] Die Jobs { $jobs } stoppen und starten mit den wiederhergestellten Dateien neu.
    }
restore-volume-replaces-only = { $shown } auf { $machine } wird durch die Sicherung vom { $time } ersetzt. Der Rest des Volumes bleibt, wie er ist.
restore-volume-only-here = Eine einzelne Datei oder ein Ordner lässt sich nur auf dem Rechner des Volumes wiederherstellen.
restore-volume-beside-backup = Die einzige Sicherung des Volumes liegt ebenfalls auf { $machine }; mit diesem Rechner ginge beides verloren.
backup-volume-as-is-preview = Seine jetzigen Dateien werden zur neuesten Sicherung, die eine Wiederherstellung standardmäßig nimmt. Frühere Sicherungen laufen dann wie üblich ab.
restore-volume-unknown = Es gibt kein Volume „{ $volume }“.
restore-volume-no-backup = Das Volume { $volume } hat keine Sicherung.
restore-volume-unknown-backup = Das Volume { $volume } hat keine Sicherung { $backup }.
restore-volume-no-member = { $machine } gehört nicht zum Cluster.
restore-volume-machine-down = { $machine } ist nicht online.
restore-volume-machine-down-remedy = Schalte den Rechner ein, oder stelle das Volume auf einem anderen wieder her.

operation-restore-cluster = Den Cluster aus { $backup } wiederherstellen
restore-cluster-replaces = Alle Jobs, Variablen, Einstellungen und Tokens des Clusters werden durch den Stand vom { $time } ersetzt. Seitdem gestartete Jobs stoppen, geänderte werden zurückgesetzt, die übrigen starten womöglich neu. Nomad startet auf jedem Mitglied neu.
restore-cluster-keeps = Die Dateien in Volumes bleiben unverändert. Muster sichert zuerst den jetzigen Stand, sodass du zu ihm zurückkehren kannst.
restore-cluster-unknown = Der Cluster hat keine Sicherung { $backup }.

recovery-kit-title = Das Notfallpaket herunterladen
recovery-kit-preview =
    Das Notfallpaket öffnet alle Sicherungen. Wer es hat, kann deine Rechner übernehmen.
    Das erlaubt einen Download, innerhalb von fünf Minuten, mit dem Schlüssel, der ihn angefordert hat.
recovery-kit-released = Der Browser-Tab, der das Notfallpaket angefordert hat, darf es jetzt einmal herunterladen.
recovery-kit-unapproved = Für diesen Download des Notfallpakets fehlt die Zustimmung, oder sie ist verbraucht oder abgelaufen.
recovery-kit-unapproved-remedy = Fordere ihn unter Sicherungen erneut an.
backup-flawed-inconsistent = Die Sicherung { $backup } ist inkonsistent: Jobs haben währenddessen in ihre Dateien geschrieben. Eine Datenbank darin kann beschädigt sein.
backup-flawed-future = Die Sicherung { $backup } hat ein Datum in der Zukunft ({ $day }); ihr Alter ist unbekannt. Prüfe die Uhr von Musters Computer.
backup-skipped-inconsistent = Die neuere Sicherung { $backup } vom { $day } ist inkonsistent und wird nur verwendet, wenn du sie auswählst.
backup-skipped-future = Die Sicherung { $backup } hat ein Datum in der Zukunft ({ $day }) und wird nur verwendet, wenn du sie auswählst. Falls die Uhr von Musters Computer nachgeht, stelle sie zuerst.
volume-has-mounts = Das Löschen des Volumes träfe diese Einhängepunkte auf { $machine }: { $mounts }. Nichts wurde geändert.
volume-has-mounts-remedy = Hänge sie zuerst aus.
