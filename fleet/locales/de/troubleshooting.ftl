why-likeliest = Wahrscheinlichste Ursache: { $cause }
why-no-evidence = Ich habe keinen Hinweis auf eine Ursache gefunden.
why-no-certain-cause = Ich kann keine Ursache nennen.
why-cannot-check = Tastaturen, Bildschirme, Ton, andere angeschlossene Geräte und das Innere eines Programms kann ich nicht prüfen.
why-perhaps-unrelated = Das habe ich gefunden, aber es hat vielleicht nichts damit zu tun: { $cause }
why-others = Außerdem gefunden:
why-changes = Letzte Änderungen:
why-quote = { $text }
why-checked = { $machine } läuft; geprüft habe ich CPU, Arbeitsspeicher, Platten, { $apt ->
        [1] Dienste, apt-Quellen
       *[0] Dienste
    } und Kernel-Log.
why-checked-unit = { $state ->
        [missing] { $machine } hat keinen Dienst { $unit }.
       *[other] { $unit } läuft auf { $machine }.
    }
why-checked-job = Der Job { $job } hat { $count ->
        [one] 1 laufende Instanz
       *[other] { $count } laufende Instanzen
    } und zuletzt keinen Fehler.
why-not-joined = { $machine } ist im Zustand „{ $state }“ und lässt sich noch nicht per SSH prüfen.
why-unchecked = { $what } konnte ich nicht prüfen: { $error }
why-skipped = Nicht geprüft: { $names }. Frag einzeln danach.
why-unknown = Es gibt keinen Rechner, keine Gruppe und keinen Job „{ $target }“.
why-unknown-remedy = { $count ->
        [0] Nenne bei einem Dienst auch den Rechner.
       *[other] Meinst du { $near }?
    }
why-offline = { $machine } ist ungeplant aus oder vom Netz getrennt (zuletzt gesehen: { $seen }).
why-downtime = { $machine } { $kind ->
        [reboot] startet gerade neu
        [asleep] wurde im Leerlauf schlafen gelegt
       *[off] wurde absichtlich ausgeschaltet
    }, im Auftrag von { $by }.
why-no-login = { $machine } antwortet im Netz, aber die SSH-Anmeldung schlägt fehl.
why-disk = { $mount } auf { $machine } { $inodes ->
        [1] hat { $percent } % der Inodes belegt
       *[0] ist zu { $percent } % voll
    }, { $free } sind frei.
why-cpu = Der Prozess { $process } lastet die CPU von { $machine } aus ({ $percent } % eines Kerns).
why-memory = { $machine } nutzt { $percent } % des Arbeitsspeichers; der größte Prozess ist { $process }.
why-oom = Der Kernel von { $machine } hat in den letzten 24 Stunden einen Prozess wegen Speichermangels beendet.
why-io = { $machine } wartet { $percent } % der Zeit auf Platten.
why-unit = { $unit } auf { $machine } { $result ->
        [success] läuft nicht
        [oom-kill] wurde wegen Speichermangels beendet
       *[other] ist fehlgeschlagen ({ $result })
    }.
why-apt = { $count ->
        [0] apt kann die Paketlisten auf { $machine } nicht aktualisieren.
       *[other] { $machine } hat eine defekte apt-Quelle in { $files }.
    }
why-run = Der letzte Lauf auf { $machine } ist fehlgeschlagen.
why-job-memory = Der Job { $job } wurde auf { $machine } beendet, { $kind ->
        [oom] weil
       *[sigkill] vermutlich weil
    } er sein Speicherlimit von { $limit } MB überschritten hat.
why-job-task = Der Task { $task } des Jobs { $job } ist auf { $machine } fehlgeschlagen.
why-job-lost = Der Job { $job } lief auf { $machine }, und dieser Rechner fiel aus.
why-job-unplaced = Nomad findet keinen passenden Rechner für den Job { $job }.
why-job-deployment = Die neueste Version des Jobs { $job } hat ihre Prüfungen nicht bestanden.
why-job-ended = Der Job { $job } ist fertig oder wurde gestoppt.
why-fix-wake = Sag zum Einschalten „weck { $machine } auf“. Hilft das nicht, prüfe Strom- und Netzwerkkabel.
why-fix-restart = Sag für einen Neustart „starte den Dienst { $service } auf { $machine } neu“.
why-fix-command = { $purpose ->
        [apt] Um heruntergeladene Pakete zu löschen
        [journal] Um alte Logs zu löschen
        [source] Um diese Quelle abzuschalten
       *[kill] Wenn der Prozess nichts Nützliches tut
    }, sag „führe "{ $command }" auf { $machine } aus“.
why-fix-space = Es gibt keinen Cache, dessen Leeren sich lohnt. Um eine unnötige Datei zu löschen, sag „führe "rm DATEI" auf { $machine } aus“.
why-fix-provision = Behebe den Fehler und sag dann „richte { $machine } ein“.
why-fix-retry = Behebe den Fehler und wiederhole dann den Lauf.
why-fix-apt = Prüfe Netzwerk, Proxy und Uhr des Rechners und die Quellen in /etc/apt.
why-fix-load = Verlege einen Teil der Arbeit auf einen anderen Rechner.
why-fix-wait = Warte ein paar Minuten und frag dann noch einmal.
why-fix-log = Behebe den Fehler aus dem Log und starte den Dienst neu.
why-fix-memory = Erhöhe `memory` in der Datei des Jobs und rolle ihn neu aus: `muster job deploy { $job }`.
why-fix-job = Behebe den Fehler und starte `muster job deploy { $job }`, oder kehre zu einer früheren Version zurück: `muster job rollback { $job }`.
why-fix-deploy = So startest du ihn wieder: `muster job deploy { $job }`.
why-fix-place = Senke die Anforderungen des Jobs, stoppe einen anderen Job oder schalte einen weiteren Rechner ein.
