condition-so = { $text }; die Folge: { $consequences }
condition-data-there = { $text }; die Daten von { $jobs } liegen dort
condition-also-on = { $text } (auch auf { $machines })
condition-more = { $count } weitere

condition-todo = { $summary }
condition-todo-remedy = Siehe: muster todo list
condition-failed = die Einrichtung ist fehlgeschlagen
condition-failed-remedy = Siehe: muster machine show { $machine }
condition-approval = Eine Freigabe wartet: { $title }
condition-approval-remedy = Erteile oder verweigere sie in Mission Control.
condition-unknown = { $subject ->
        [stopped] Muster läuft nicht, daher wird nichts überwacht
        [cluster] Der Cluster wurde länger nicht geprüft
        [muster] Musters eigene Dienste wurden länger nicht geprüft
       *[other] Für { $count } der Rechner fehlt eine aktuelle Prüfung
    }
condition-unknown-remedy = { $subject ->
        [stopped] Starte es mit muster up, auf einem Steuerrechner mit: systemctl start muster-api
       *[other] Das Protokoll der API nennt den Grund. Starte Muster neu, wenn es so bleibt.
    }

condition-backup-failed = Die letzte Sicherung ist fehlgeschlagen: { $reason }
condition-backup-failed-remedy = Behebe die Ursache, dann: muster backup create
condition-backup-unreadable = Die Prüfung der neuesten Sicherung ist fehlgeschlagen: { $reason }
condition-backup-unreadable-remedy = Einzelheiten: muster backup check
condition-backup-copy-failed = Manche Sicherungen liegen nur in einem der beiden Sicherungsziele: { $reason }
condition-backup-copy-failed-consequence = neue Sicherungen haben bis zu seiner Rückkehr keine zweite Kopie
condition-backup-copy-failed-remedy = Behebe die Ursache, dann: muster backup create
condition-backup-copy-unreadable = Die Prüfung des zweiten Repositorys ist fehlgeschlagen: { $reason }
condition-backup-copy-unreadable-remedy = Einzelheiten: muster backup check
condition-backup-old = Die neueste Sicherung ist vom { $day }, also über zwei Tage alt
condition-backup-old-remedy = Sichere jetzt: muster backup create
condition-backup-old-consequence = die neueste Sicherung ist vom { $day }
condition-backup-missing = Der Schlüssel zu deinen Rechnern ist auf keiner zweiten Platte gesichert
condition-backup-missing-remedy = Richte die Sicherung ein: muster backup setup
condition-backup-restore-unfinished = Eine Wiederherstellung ist unvollendet, daher wird nicht gesichert
condition-backup-restore-unfinished-remedy = Beende sie: muster backup restore
condition-volume-backup-failed = Die letzte Sicherung eines Volumes ist fehlgeschlagen: { $reason }
condition-volume-backup-failed-remedy = Behebe die Ursache, dann: muster backup create
condition-volume-backup-old = Die neueste Sicherung ist über zwei Tage alt: { $volumes }
condition-volume-backup-old-remedy = Siehe: muster volume list

mute-unknown = { $target } ist weder ein Rechner noch ein Zustand.
mute-unknown-remedy = `muster status --all` zeigt die Kennungen.
dismiss-unknown = Kein fehlgeschlagener Auftrag heißt { $name }.
dismiss-unknown-remedy = `muster todo list` zeigt sie.
dismiss-condition = { $name } ist kein fehlgeschlagener Auftrag, sondern endet mit seiner Ursache.
dismiss-condition-remedy = Du kannst es stummschalten: muster alert mute { $name } --until 1d
