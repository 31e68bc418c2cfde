condition-prefect-down = Prefect antwortet nicht
condition-prefect-down-consequence = Prefect antwortet nicht
condition-prefect-down-remedy = { $logs ->
        [journal] Siehe: journalctl -u muster-prefect. Danach: systemctl restart muster-prefect
       *[other] Siehe { $logs }/prefect.log. Beende dann Muster und starte muster up erneut.
    }
condition-worker-stopped = Musters Worker läuft nicht: Kein Vorgang, keine Sicherung und kein Zeitplan kann starten
condition-worker-stopped-consequence = kein Vorgang, keine Sicherung und kein Zeitplan kann starten
condition-worker-stopped-remedy = { $logs ->
        [journal] Siehe: journalctl -u muster-worker. Danach: systemctl restart muster-worker
       *[other] Siehe { $logs }/worker.log. Beende dann Muster und starte muster up erneut.
    }
condition-pool-paused = Prefects Work Pool ist angehalten: Kein Auftrag, keine Sicherung und kein Zeitplan kann starten
condition-pool-paused-remedy = Setze „{ $pool }“ unter Work Pools auf Prefects Seite fort.
condition-run-stalled = Der Lauf { $name } kommt nicht voran{ $output ->
        [none] { "" }
       *[other] . Seine letzte Ausgabe: { $output }
    }
condition-run-stalled-remedy = Prüfe, worauf er wartet. Zum Beenden im Chat: brich Lauf { $subject } ab
condition-backup-repository-missing = Der Sicherungsordner { $folder } fehlt
condition-backup-repository-missing-remedy = Schließe seine Platte an und hänge sie ein. Falls er verloren ist: muster backup setup
condition-page-down = Musters Agent antwortet nicht: Die Seite und der Chat sind nicht erreichbar
condition-page-down-remedy = { $logs ->
        [journal] Siehe: journalctl -u muster-agent. Danach: systemctl restart muster-agent
       *[other] Siehe { $logs }/agent.log. Beende dann Muster und starte muster up erneut.
    }
condition-thread-stopped = Der Thread „{ $subject }“ in Musters API ist abgestürzt oder hängt
condition-thread-stopped-remedy = { $logs ->
        [journal] Siehe: journalctl -u muster-api. Danach: systemctl restart muster-api
       *[other] Siehe { $logs }/api.log. Beende dann Muster und starte muster up erneut.
    }
condition-registry-failing = { $reason ->
        [full] Musters eigene Platte ({ $mount }) ist voll: Die Registry lässt sich nicht schreiben, und die Rechner werden nicht überwacht
       *[other] Musters Registry lässt sich nicht schreiben: Die Rechner werden nicht überwacht
    }
condition-registry-failing-remedy = { $reason ->
        [full] Schaffe dort Platz. Was sie füllt, zeigt: du -xh -d 2 { $mount }
       *[other] Prüfe, ob { $home } beschreibbar ist, und auf einem Steuerrechner: systemctl status 'postgresql*'
    }
condition-home-disk-full = Musters eigene Platte ({ $mount }) ist zu { $percent } % voll
condition-home-disk-full-remedy = Schaffe dort Platz. Was sie füllt, zeigt: du -xh -d 2 { $mount }
condition-boot-files-missing = Es fehlen Startdateien: Kein PC lässt sich über das Netzwerk installieren
condition-boot-files-missing-remedy = Erzeuge sie: muster assets build
condition-certificate-expiring = { $subject ->
        [ca] Das Zertifikat von Musters CA
        [cluster-ca] Das Zertifikat der Cluster-CA
        [https] Musters HTTPS-Zertifikat
        [agent] Das HTTPS-Zertifikat für Telefone
       *[member] das Cluster-Zertifikat
    } { $expired ->
        [yes] ist am { $day } abgelaufen
       *[no] läuft am { $day } ab
    }
condition-certificate-expiring-remedy = { $subject ->
        [https] Erneuere es: muster ca issue, oder auf einem Steuerrechner: systemctl start muster-certificate
        [agent] Beende Muster und starte muster up erneut; dabei wird es erneuert.
        [member] Erneuere es: muster cluster repair
       *[other] Prüfe die Uhr dieses Rechners: Musters eigene CAs gelten bis 2049.
    }
condition-public-certificate-failed = Das öffentliche Zertifikat für { $domain } lässt sich nicht beziehen
condition-public-certificate-failed-remedy = Prüfe die Einstellungen dns_provider und dns_token. Neuer Versuch: muster ca issue, oder auf einem Steuerrechner: systemctl start muster-certificate
condition-notification-failing = Benachrichtigungen an { $recipient ->
        [0] URL
       *[other] Empfänger { $recipient } der URL
    } { $number } ({ $service }) lassen sich nicht zustellen
condition-notification-failing-remedy = Prüfe diesen Eintrag in notify_urls, und führe dann aus: muster alert test
condition-watcher-failing = Kein Mitglied ist bereit, einen Ausfall des Steuerrechners zu melden
condition-watcher-failing-remedy = Behebe die Ursache. Soll das Mitglied aus bleiben, schalte die Einstellung notify_from_member für eine Minute aus: Muster wählt dann neu.
watcher-title = Muster: Der Steuerrechner { $host } antwortet nicht
watcher-body = { $member } hat seit etwa { $minutes } Minuten nichts von { $host } gehört. Bis er zurück ist, gibt es keine Sicherungen und keine weiteren Benachrichtigungen. Prüfe Strom und Netzwerk. Ist er defekt, stelle ihn mit deinem Notfallpaket auf einem anderen PC wieder her.
condition-heartbeat-failing = Die Heartbeat-URL lässt sich nicht aufrufen ({ $reason })
condition-heartbeat-failing-remedy = Prüfe die Einstellung heartbeat_url und ihren Dienst.

notify-count-open = { $count } zu prüfen
notify-count-resolved = { $count } behoben
notify-resolved = { $episodes ->
        [1] Behoben: { $text }
       *[other] Behoben: { $text } ({ $episodes }-mal)
    }
notify-worse = Es ist schlimmer geworden ({ $cause }): { $consequences }
notify-more = … und { $count } weitere. Siehe: muster status
notify-overflow = Zu viele Nachrichten haben gewartet. Ab hier stehen bereits behobene Probleme nur in TODO.md.
notify-rejected = Dieser Dienst hat eine Benachrichtigung nicht angenommen. Siehe: muster status
notify-test = Muster: Test
notify-works = Benachrichtigungen von Muster erreichen dich hier.
