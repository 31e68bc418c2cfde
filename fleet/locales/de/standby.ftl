operation-keep-standby = { $machine } zum Ersatzrechner machen
operation-remove-standby = Den Ersatzrechner entfernen

## The plan

standby-holds-keys = { $machine } hat dann wie { $host } alle Schlüssel: Wer dort root ist oder die Festplatte mitnimmt, beherrscht alle deine Rechner und kann deine Sicherungen lesen.
standby-installs = Er bekommt Muster, die Sprachmodelle für Hören und Sprechen, das kleine Sprachmodell und das Notfallpaket. Musters Dienste bleiben dort gestoppt.
standby-follows = Erinnerungen, Listen, Gemerktes, Schlüssel und Räume erreichen ihn binnen Sekunden, der Rest mit jeder Sicherung. Updates und Rollbacks macht er mit.
standby-has-screen = Sein Bildschirm zeigt, dass er der Ersatzrechner ist. Nach einer Übernahme gibt er jedem an seiner Tastatur Anmeldelinks, wie jetzt { $host }.
standby-automatic = Antwortet { $host } { $patience } lang nicht, übernimmt { $machine } von selbst, außer bei einer geplanten Auszeit. Musters .local-Adresse, Zertifikate und Anmeldungen bleiben gültig.
standby-by-hand = Fällt { $host } aus, übernimmt { $machine } nicht von selbst: Dazu braucht es einen Cluster mit drei Servern, dem beide angehören. Schalte { $host } aus und führe auf { $machine } aus: sudo muster take-over
standby-replaces = { $former } ist dann kein Ersatzrechner mehr. Die Kopie und die Schlüssel dort werden gelöscht.
standby-left = Was bei einer Übernahme nicht mitkommt:
standby-item = - { $text }
standby-left-domain = Der DNS-Eintrag von { $domain } zeigt auf { $host }, bis du ihn änderst.
standby-left-network = Musters eigenes Netz: { $host } ist dessen Gateway und DHCP-Server. Die PCs darin verlieren sofort das Internet und später ihre Adressen.
standby-left-rooms = { $count ->
        [one] Der Raum { $names } hängt an { $host } und bleibt
       *[other] Die Räume { $names } hängen an { $host } und bleiben
    } stumm.
standby-left-backups = { $all ->
        [1] Alle Sicherungen liegen in einem Ordner oder auf einer Platte von { $host } und sind nicht erreichbar. Bewahre eine Kopie auf einem anderen PC auf.
       *[0] Das Sicherungsziel in einem Ordner oder auf einer Platte von { $host } ist nicht erreichbar. Das andere bleibt.
    }
standby-left-applications = Die Anwendungen auf { $host } ({ $names }) stehen still, bis er zurück ist oder du ihn ersetzt.
standby-left-pool = Das verteilte Modell braucht { $host }. Es stoppt, und ein kleineres Modell antwortet.
standby-left-bookmarks = Lesezeichen mit der IP-Adresse von { $host }. Nutze Musters .local-Namen.
standby-removes = Musters Kopie und alle Schlüssel auf { $machine } werden gelöscht; er bleibt einer deiner Rechner. Fällt danach der Steuerrechner aus, brauchst du einen freien PC, eine Sicherung und das Notfallpaket.

## Refusals

standby-needs-control-node = Nur ein Steuerrechner kann einen Ersatzrechner haben, und dieses Muster läuft unter „muster up“.
standby-needs-control-node-remedy = Ziehe es zuerst auf einen PC um, der immer läuft: muster control-node move { $machine }
standby-is-control-node = { $machine } ist selbst der Steuerrechner.
standby-is-control-node-remedy = Wähle einen anderen Rechner.
standby-runs-root = Der Ersatzrechner hat alle Schlüssel, und Anwendungen auf { $machine } haben Root-Rechte: { $names }.
standby-runs-root-remedy = Wähle einen anderen Rechner oder ziehe sie zuerst um: muster volume move { $first } --to MACHINE
standby-has-muster = { $machine } hat ein eigenes Muster ({ $found }), das dabei ersetzt würde.
standby-has-muster-remedy = Wähle einen anderen Rechner. Ist es dein früherer Steuerrechner, lass ihn an, bis er zurückgetreten ist, und versuche es erneut.
standby-playbook-outside = Das Playbook { $playbook } liegt nicht direkt in deinem Site-Ordner und fände auf dem Ersatzrechner seine Dateien nicht.
standby-playbook-outside-remedy = Lege es zuerst mit seinen Rollen in den Site-Ordner.
standby-remove-takes-no-name = --remove erwartet keinen Namen: Es gibt nur einen Ersatzrechner.
standby-remove-takes-no-name-remedy = Führe aus: muster control-node standby --remove

## The state

standby-none = Es gibt keinen Ersatzrechner.
standby-offer = Fällt der Computer aus, auf dem Muster läuft, brauchst du einen freien PC, eine Sicherung und das Notfallpaket. Ein Steuerrechner kann stattdessen einen zweiten PC bereithalten: muster control-node standby NAME
standby-is = { $machine } ist der Ersatzrechner für { $host }.
standby-fresh = Erinnerungen, Listen, Gemerktes, Schlüssel und Räume sind dort aktuell.
standby-lags = { $since ->
        [none] Er ist nicht aktuell
       *[other] Er ist seit { $since } nicht mehr aktuell
    }: { $reason }.
standby-lag-unreachable = Muster erreicht ihn nicht
standby-lag-other-version = Er hat eine andere Version von Muster oder andere Einstellungen
standby-lag-incomplete = Er hat noch keine vollständige Kopie
standby-rest = Seine Kopie der Läufe, der Messwerte und des Audit-Protokolls ist vom { $time }.
standby-not-armed = Zurzeit würde er nicht von selbst übernehmen. Fällt { $host } aus, schalte ihn aus und führe auf { $machine } aus: sudo muster take-over
standby-unwatched = Sein Wächter antwortet nicht; fällt { $host } aus, würde er weder übernehmen noch dich benachrichtigen. Starte den Wächter neu: muster control-node standby { $machine }
standby-off = Er ist absichtlich aus. Bis er wieder läuft, veraltet seine Kopie, und niemand übernimmt.
standby-last-takeover = { $host } hat am { $at } von { $former } übernommen. Verloren gingen die Änderungen an Erinnerungen, Listen, Gemerktem, Schlüsseln und Räumen seit { $recent_at } sowie Läufe, Messwerte und das Audit-Protokoll seit { $rest_at }.

## In other plans and answers

standby-loss = Läufe, Messwerte und das Audit-Protokoll seit { $time } (den Rest von Musters Daten hat der Ersatzrechner { $standby })
standby-follows-update = Der Ersatzrechner folgt danach von selbst. Bis dahin übernimmt er nicht von selbst.
standby-disturbed = { $machine } ist der Ersatzrechner. Bis er zurück und aktuell ist, übernimmt niemand, wenn der Steuerrechner ausfällt.
standby-retired = { $machine } ist der Ersatzrechner, und auf seiner Platte liegen alle Schlüssel.
standby-retired-remedy = Entferne zuerst den Ersatzrechner; das löscht sie: muster control-node standby --remove
standby-retired-offline = { $machine } ist der Ersatzrechner und antwortet nicht, deshalb bleiben alle Schlüssel auf seiner Platte. Lösche oder zerstöre sie, bevor sie das Haus verlässt. Danach gibt es keinen Ersatzrechner.
standby-replaces-control-node = { $machine } ist der Steuerrechner. Fällt er aus, tritt sein Ersatzrechner { $standby } an seine Stelle.
standby-replaces-control-node-remedy = Um jetzt zu übergeben, schalte { $machine } aus und führe auf { $standby } aus: sudo muster take-over
standby-root-application = { $machine } ist der Ersatzrechner und hat alle Schlüssel, und die Freigabe dieser Anwendung umfasst dort keine Root-Rechte. Um sie zu erlauben, wähle ihn als Maschine; stelle sie vor einem Umzug mit dem Label muster.control_node=true bereit.

## On the standby itself

standby-here = Dieser PC ist der Ersatzrechner für { $host }, deshalb ist Muster hier gestoppt.
standby-here-remedy = Führe den Befehl auf { $host } aus. Ist jener PC defekt, schalte ihn aus und führe hier aus: sudo muster take-over
standby-here-following = { $host } antwortet. Muster läuft dort.
standby-here-waiting = { $host } antwortet nicht. Vielleicht startet er neu, deshalb wartet der Ersatzrechner.
standby-here-planned = { $host } ist absichtlich aus, deshalb übernimmt der Ersatzrechner nicht von selbst.
standby-here-by-hand = { $host } scheint ausgefallen, aber der Ersatzrechner kann nicht sicher sein. Falls ja, schalte ihn aus und übernimm.
standby-here-take-over = { $host } ist ausgefallen.
standby-here-taking-over = Der Ersatzrechner übernimmt von { $host }. Das dauert einige Minuten.
standby-here-no-copy = Dieser Ersatzrechner hat noch keine vollständige Kopie und kann nicht übernehmen.
standby-here-no-copy-remedy = Ist der Steuerrechner defekt, stelle seine Sicherung wieder her: sudo muster backup restore KIT
standby-here-answers = { $host } antwortet noch, deshalb übernimmt sein Ersatzrechner nicht.
standby-here-answers-remedy = Ist Muster dort defekt, schalte jenen PC aus, warte eine halbe Minute und versuche es erneut.
standby-here-failed = Die Übernahme ist fehlgeschlagen: { $error }
standby-here-failed-remedy = Der Ersatzrechner versucht es von selbst erneut, solange { $host } nicht antwortet. Einzelheiten: journalctl -u muster-standby
standby-here-unasked = Die Überwachung des Ersatzrechners ist nicht erreichbar: { $error }
standby-here-unasked-remedy = Führe den Befehl mit sudo aus. Scheitert auch das: systemctl status muster-standby
standby-here-unwatched = Dieser PC ist ein Ersatzrechner, aber sein Wächter läuft nicht; deshalb kann er nicht übernehmen.
standby-here-unwatched-remedy = Starte den Wächter und versuche es in einer halben Minute erneut: sudo systemctl restart muster-standby
standby-here-slow = Die Übernahme ist noch nicht abgeschlossen.
standby-here-slow-remedy = Sie läuft von selbst weiter. Einzelheiten: journalctl -u muster-standby, danach /var/log/muster-move.log
standby-here-done = Muster läuft jetzt auf diesem PC: { $url }/
standby-plan-becomes = Dieser PC wird dauerhaft Steuerrechner anstelle von { $host }. Schalte { $host } vorher aus: Ist er nur vom Netz getrennt, würden beide handeln, bis sie sich wieder erreichen.
standby-plan-loses = Du verlierst Änderungen an Erinnerungen, Listen, Gemerktem, Schlüsseln und Räumen seit { $recent } sowie Läufe, Messwerte und das Audit-Protokoll seit { $rest }.
standby-plan-after = Offene Freigaben verfallen. Anwendungen auf { $host } stehen still, bis du jenen Rechner ersetzt. Danach gibt es keinen Ersatzrechner.

## Notifications from the standby

standby-silent-title = Der Steuerrechner { $host } scheint ausgefallen
standby-silent-body = Sein Ersatzrechner { $standby } kann nicht sicher sein und hat deshalb nicht übernommen. Ist { $host } defekt, schalte ihn aus. Führe dann auf { $standby } „sudo muster take-over“ aus oder drücke die Taste, die sein Bildschirm zeigt.
standby-failed-title = { $standby } konnte nicht von { $host } übernehmen
standby-failed-body = Die Übernahme ist fehlgeschlagen, und { $standby } versucht es erneut. Die Ursache zeigt dort: journalctl -u muster-standby
