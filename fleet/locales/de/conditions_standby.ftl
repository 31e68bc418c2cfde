### The standby control node: fleet/health/rules/standby.py.

condition-standby-stale = { $lag ->
        [unreachable] Muster kann diesem Ersatzrechner keine Änderungen senden; er würde nicht von selbst übernehmen
        [other-version] diesem Ersatzrechner fehlen Musters aktuelle Version oder Einstellungen; er würde nicht von selbst übernehmen
        [incomplete] dieser Ersatzrechner hat keine vollständige Kopie und kann nicht übernehmen
        [unwatched] der Wächter auf diesem Ersatzrechner ist gestoppt oder hängt; er würde nicht übernehmen
       *[old] dieser Ersatzrechner wurde lange nicht aktualisiert; bei einer Übernahme ginge mehr von Läufen, Messwerten und Audit-Protokoll verloren
    }
condition-standby-stale-consequence = { $lag ->
        [old] die Kopie des Ersatzrechners ist alt
       *[other] kein Ersatzrechner übernimmt, wenn der Steuerrechner ausfällt
    }
condition-standby-stale-advice = Aktualisiere ihn; das startet auch einen stummen Wächter neu. Oder wähle unter Sicherungen einen anderen Ersatzrechner.
condition-standby-stale-remedy = Aktualisiere ihn; das startet auch einen stummen Wächter neu: muster control-node standby { $machine }. Oder nenne dort einen anderen Rechner.
condition-took-over = { $by_hand ->
        [1] Am { $at } hat der Ersatzrechner { $host } auf Anweisung vom Steuerrechner { $subject } übernommen.
       *[0] Der Steuerrechner { $subject } antwortete nicht mehr, und sein Ersatzrechner { $host } hat am { $at } übernommen.
    } Verloren sind Änderungen an Erinnerungen, Listen, Gemerktem, Schlüsseln und Räumen seit { $recent_at } sowie Läufe, Messwerte und das Audit-Protokoll seit { $rest_at }. Offene Freigaben sind verfallen.{ $waiting ->
        [1] {" "}Die Anwendungen von { $subject } stehen still, bis er zurück oder ersetzt ist.
       *[0] {""}
    } Es gibt jetzt keinen Ersatzrechner
condition-took-over-advice = Wähle einen neuen Ersatzrechner. Das kann der frühere Steuerrechner sein, sobald er zurück ist. Hast du in der verlorenen Zeit einen Schlüssel widerrufen, widerrufe ihn erneut.
condition-took-over-remedy = { $waiting ->
        [1] Falls { $subject } defekt ist: muster machine replace { $subject }.{" "}
       *[0] {""}
    }Wähle einen neuen Ersatzrechner: muster control-node standby NAME
condition-took-over-remedy-back = { $subject } ist als Mitglied zurück und kann der neue Ersatzrechner werden: muster control-node standby { $subject }
condition-cut-off = Dieser Steuerrechner erreicht weder seinen Router noch seine Rechner. Sein Ersatzrechner hat vielleicht übernommen, deshalb ändert er nichts, lässt niemanden hinein, und seine Räume schweigen.
condition-cut-off-remedy = Prüfe sein Kabel, den Switch und den Router. Ist das Netz zurück, macht er von selbst weiter oder tritt zurück, falls der Ersatzrechner übernommen hat.
remedy-refresh-standby = Ersatzrechner aktualisieren
remedy-make-standby = Zum Ersatzrechner machen
remedy-choose-standby = Ersatzrechner wählen
