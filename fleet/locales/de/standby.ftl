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
standby-left-backups = Die Sicherungen in { $names } liegen auf { $host } und sind nicht erreichbar.
standby-left-applications = Die Anwendungen auf { $host } ({ $names }) stehen still, bis du „muster machine replace { $host }“ genehmigst.
standby-left-pool = Das verteilte Modell braucht { $host }. Es stoppt, und ein kleineres Modell antwortet.
standby-left-bookmarks = Lesezeichen mit der IP-Adresse von { $host }. Nutze Musters .local-Namen.
standby-removes = Musters Kopie und alle Schlüssel auf { $machine } werden gelöscht; er bleibt einer deiner Rechner. Fällt danach der Steuerrechner aus, brauchst du einen freien PC, eine Sicherung und das Notfallpaket.

## Refusals

standby-needs-control-node = Nur ein Steuerrechner kann einen Ersatzrechner haben, und dieses Muster läuft unter „muster up“.
standby-needs-control-node-remedy = Ziehe es zuerst auf einen PC um, der immer läuft: muster control-node move { $machine }
standby-is-control-node = { $machine } ist selbst der Steuerrechner.
standby-is-control-node-remedy = Wähle einen anderen Rechner.
standby-runs-root = Der Ersatzrechner hat alle Schlüssel, und Anwendungen auf { $machine } haben root-Rechte: { $names }.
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

## Notifications from the standby

standby-silent-title = Der Steuerrechner { $host } scheint ausgefallen
standby-silent-body = Sein Ersatzrechner { $standby } kann nicht sicher sein und hat deshalb nicht übernommen. Ist { $host } defekt, schalte ihn aus. Führe dann auf { $standby } „sudo muster take-over“ aus oder drücke die Taste, die sein Bildschirm zeigt.
standby-failed-title = { $standby } konnte nicht von { $host } übernehmen
standby-failed-body = Die Übernahme ist fehlgeschlagen, und { $standby } versucht es erneut. Die Ursache zeigt dort: journalctl -u muster-standby
