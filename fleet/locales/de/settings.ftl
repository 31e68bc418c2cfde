setting-offline-after = Offline nach
setting-offline-after-help = Sekunden ohne Antwort, bis ein Rechner als offline gilt.
setting-offline-after-value = { $value } s
setting-grace-period = Schonfrist
setting-grace-period-help = Sekunden, die Warnungen zu einem neuen Rechner warten.
setting-grace-period-value = { $value } s
setting-notify-urls = Benachrichtigungsziele
setting-notify-urls-help = Muster meldet jedem Ziel Probleme und ihr Ende. Neben dem Steuerrechner speichert auch ein Mitglied die Ziele, um dessen Ausfall zu melden.
setting-notify-delay = Verzögerung
setting-notify-delay-help = Sekunden, die ein Problem dauern muss, bevor du benachrichtigt wirst.
setting-notify-delay-value = { $value } s
setting-notify-recovery-delay = Verzögerung der Entwarnung
setting-notify-recovery-delay-help = Sekunden, die es behoben sein muss, bevor die Entwarnung kommt.
setting-notify-recovery-delay-value = { $value } s
setting-notify-language = Sprache
setting-notify-language-help = Die Sprache der Benachrichtigungen.
setting-notify-language-unset = wie dieser Computer
setting-notify-language-value = { $value ->
        [en] English
        [de] Deutsch
       *[other] { $value }
    }
setting-notify-from-member = Ausfall des Steuerrechners melden
setting-notify-from-member-help = Ein Mitglied benachrichtigt dich, wenn der Steuerrechner 10 Minuten nicht antwortet. Dafür muss es deine Ziele speichern.
setting-notify-from-member-effect = Solange dies an ist, speichert ein Mitglied alle Benachrichtigungs-URLs samt Passwörtern, lesbar für sein root. Es bekommt das Paket apprise und einen Timer, und schläft nicht. Das Ausschalten löscht dort die URLs und den Timer. Es wirkt nur auf einem Steuerrechner.
setting-heartbeat-url = Heartbeat-URL
setting-heartbeat-url-help = Muster ruft sie jede Minute auf, damit ein Dienst wie Uptime Kuma merkt, wenn Muster ausfällt.
setting-time-zone = Zeitzone
setting-time-zone-help = Für Erinnerungen, Zeitpläne, automatische Neustarts, den Chat und neu installierte PCs. Andere Rechner behalten ihre eigene.
setting-time-zone-unset = wie dieser Computer
setting-time-zone-effect = Wiederkehrende Zeitpläne behalten ihre Uhrzeit, in der neuen Zeitzone. Einmalige Läufe verschieben sich nicht.
setting-sleep-idle-minutes = Bei Leerlauf ausschalten
setting-sleep-idle-minutes-help = Minuten ohne Job, bis ein Mitglied des Clusters ausgeschaltet wird. Muster weckt es, wenn ein Job es braucht.
setting-sleep-idle-minutes-unset = nie
setting-sleep-idle-minutes-value = nach { $value } min
setting-machine-watts = Leistung je Rechner
setting-machine-watts-help = Watt, die die Energieschätzung für einen laufenden Rechner annimmt.
setting-machine-watts-value = { $value } W
setting-backup-repository = Sicherungsziel
setting-backup-repository-help = Wo die verschlüsselten Sicherungen liegen.
setting-backup-repository-effect = Muster legt dort jetzt eine Sicherung an. Kopiere danach das neue Wiederherstellungs-Kit auf einen anderen Computer.
setting-backup-time = Uhrzeit der Sicherung
setting-backup-time-help = In der eingestellten Zeitzone.
setting-backup-time-unset = 02:47 UTC
setting-backup-interval-hours = Abstand der Sicherungen
setting-backup-interval-hours-help = Ab der Uhrzeit der Sicherung gerechnet.
setting-backup-interval-hours-value = { $value ->
        [1] jede Stunde
        [24] einmal am Tag
       *[other] alle { $value } Stunden
    }
setting-backup-adaptive = Seltener nach langen Pausen
setting-backup-adaptive-help = Ein Volume, dessen Jobs länger als 10 Sekunden pausieren, wird seltener gesichert, aber mindestens täglich.
setting-backup-frequent = Alle zehn Minuten, wo das wenig kostet
setting-backup-frequent-help = Zwischen den stündlichen Sicherungen, für geänderte Volumes. Diese Sicherungen bleiben sechs Stunden erhalten und wecken keinen PC.
setting-backup-keep-daily = Tägliche Sicherungen behalten
setting-backup-keep-daily-help = Die stündlichen Sicherungen der letzten zwei Tage bleiben zusätzlich erhalten.
setting-backup-keep-daily-effect = Die nächste Sicherung löscht ältere Sicherungen, die über diese Anzahl hinausgehen.
setting-backup-keep-weekly = Wöchentliche Sicherungen behalten
setting-backup-keep-weekly-help = Die letzte Sicherung jeder Woche.
setting-backup-keep-weekly-effect = { setting-backup-keep-daily-effect }
setting-backup-keep-monthly = Monatliche Sicherungen behalten
setting-backup-keep-monthly-help = Die letzte Sicherung jedes Monats.
setting-backup-keep-monthly-effect = { setting-backup-keep-daily-effect }
setting-backup-skipped-volumes = Volumes auslassen
setting-backup-skipped-volumes-help = Die Volumes der Jobs werden gesichert, außer denen, die du hier ankreuzt.
setting-backup-reminder = An die Sicherung erinnern
setting-backup-reminder-help = Warnen, solange es keine Sicherung auf einer zweiten Festplatte gibt.

setting-plain = { $value }
setting-none = keine
setting-on = an
setting-off = aus
setting-volume = { $name } auf { $machine }
setting-difference = { $label }: { $old } → { $new }
setting-repository-account = { $machine } bekommt ein Konto, das Sicherungen speichert und keine Shell hat.
setting-new-copy = Zweite Kopie: { $new }
setting-repository-same = Das Sicherungsziel bleibt gleich. Muster legt dort jetzt eine Sicherung an.
operation-change-settings = { $count ->
        [1] Die Einstellung { $names } ändern
       *[other] Die Einstellungen { $names } ändern
    }
settings-saved = Gespeichert. { $changes }
settings-delete-backups = Die nächste Sicherung löscht die älteren Sicherungen, die nicht mehr aufbewahrt werden, auch die der Volumes.
settings-unchanged = Die Einstellungen haben diese Werte schon.

setting-from-variable = Die Umgebungsvariable { $variable } legt das fest. Um es hier zu ändern, entferne sie und starte Muster neu.
setting-from-file = { $file } legt das fest. Um es hier zu ändern, entferne dort { $name } und starte Muster neu.
setting-from-inventory = provisioning_api_settings im Inventar legt das fest. Um es hier zu ändern, entferne dort { $name } und führe das Playbook des Control Node aus.
setting-from-site = /etc/muster/site/muster.toml legt das fest. Um es hier zu ändern, entferne dort { $name } und führe `sudo muster control-node install` aus.
setting-overridden = { $label }: { $reason }

setting-unknown = Es gibt keine Einstellung „{ $name }“. { $hint }
setting-unknown-remedy = `muster settings list` zeigt die, die du ändern kannst.
setting-not-editable = { $name } lässt sich nicht ändern, während Muster läuft.
setting-not-editable-remedy = Setze es in muster.toml und starte Muster neu.
setting-of-installer = { $name } lässt sich nicht ändern, während Muster läuft.
setting-of-installer-remedy = Setze es in /etc/muster/site/muster.toml und führe `sudo muster control-node install` aus. Steht es in deinem Inventar unter provisioning_api_settings, ändere es stattdessen dort.
setting-of-playbook = { $name } lässt sich nicht ändern, während Muster läuft.
setting-of-playbook-remedy = Setze es im Inventar unter provisioning_api_settings und führe das Playbook des Control Node aus.
setting-is-secret = { $label } ist geheim und darf in keinem Werkzeugaufruf stehen.
setting-is-secret-remedy = Gib es auf der Seite unter Einstellungen ein, oder mit `muster settings set`.
setting-no-list = { $label } ist keine Liste von URLs.
setting-no-entry = Es gibt kein Ziel mit dieser Nummer.
setting-draft-gone = Diese Änderung ist schon gespeichert oder abgelaufen.
setting-draft-gone-remedy = Gib sie noch einmal ein.
setting-unsaved = Die Einstellungen lassen sich in { $home } nicht speichern: { $why }.
setting-repository-needs-setup = Ein Sicherungsziel muss erst angelegt werden.
setting-repository-needs-setup-remedy = Wähle es auf der Seite unter Einstellungen, oder führe `muster backup setup` aus.
setting-number = { $whole ->
        [yes] eine ganze Zahl
       *[no] eine Zahl
    }
setting-invalid-number = Gib { setting-number } ein.
setting-invalid-number-ge = Gib { setting-number } ab { $ge } ein.
setting-invalid-number-gt = Gib { setting-number } über { $gt } ein.
setting-invalid-number-ge-le = Gib { setting-number } von { $ge } bis { $le } ein.
setting-invalid-flag = Gib true oder false ein.
setting-invalid-choice = Wähle einen dieser Werte: { $choices }.
setting-invalid-time = Gib eine Uhrzeit ein, etwa 03:30.
setting-invalid-zone = Gib eine Zeitzone oder ihre Stadt ein, etwa Europe/Berlin.
setting-invalid-volumes = Gib Volumes als RECHNER/VOLUME ein.
setting-invalid-url = Gib eine URL ein, die mit https:// oder http:// beginnt.
setting-invalid-targets = { setting-invalid-target }
setting-invalid-target = Das ist keine gültige Apprise-URL. Ein Beispiel: ntfys://ntfy.sh/THEMA
setting-refused-service = Dieser Dienst ist unbekannt oder lässt sich nur in muster.toml eintragen. Das Handbuch nennt unter „Settings“ die Dienste, die hier gehen.
setting-refused-option = Diese URL hat eine Option, die eine Datei lesen kann. Sie lässt sich deshalb nur in muster.toml eintragen.
setting-target-exists = Dieses Ziel steht schon in der Liste.
setting-too-many-targets = Die Liste fasst höchstens { $most } Ziele.
setting-unescaped-password = Schreibe im Passwort / als %2F, ? als %3F und # als %23.
setting-invalid-repository = Gib den vollen Pfad eines Ordners ein, oder rest:https://… für einen REST-Server. Für andere Adressen: muster backup setup ADRESSE
setting-folder-nested = Dieser Ordner gehört zu dem, was Muster sichert. Wähle einen auf einer anderen Festplatte.
setting-folder-read-only = Die Dienste eines Control Node dürfen nur unter { $folder } schreiben. Hänge die Festplatte dort ein, oder wähle einen Rechner.
setting-folder-unusable = Dieser Ordner lässt sich nicht verwenden: { $reason }.
setting-folder-in-use = In diesem Ordner liegen andere Dateien. Wähle einen leeren oder neuen.
setting-web-target = Eine Webadresse sagt nicht, welcher Dienst dahinter steht. Schreibe für einen Webhook json:// statt http:// oder jsons:// statt https://. Für ntfy: ntfy:// oder ntfys://.
