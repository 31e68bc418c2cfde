condition-offline = offline
condition-offline-remedy = Prüfe Strom und Netzwerk, und ob sich seine Adresse geändert hat. Falls er absichtlich aus ist: muster machine downtime { $machine }
condition-disk-full = das Dateisystem { $subject } ist zu { $percent } % voll
condition-disk-full-remedy = Schaffe Platz: muster machine clean { $machine }. Was es füllt, zeigt: muster look space --on { $machine }

condition-ssh-login-failing = { $reason ->
        [port] der SSH-Server läuft nicht
        [key] lehnt Musters SSH-Schlüssel ab
        [host_key] antwortet mit einem anderen SSH-Hostschlüssel
        [account] Musters Konto darf sich nicht anmelden
        [sudo] Musters Konto darf sudo nicht benutzen
       *[other] nimmt keine neue SSH-Anmeldung an
    }
condition-ssh-login-failing-remedy = { $reason ->
        [key] Führe dies aus, und danach den ausgegebenen Befehl als root auf dem Rechner: muster machine token { $machine }
        [host_key] Falls er neu installiert wurde, nimm ihn erneut auf: muster machine token { $machine }. Sonst hat ein anderer Rechner seine Adresse. Gib seine neue an: muster machine address { $machine } ADRESSE
        [account] Prüfe an seiner Konsole Shell und Ablaufdatum des Kontos, und entferne /etc/nologin.
        [sudo] Stelle an seiner Konsole mit visudo die Regel des Kontos in /etc/sudoers.d wieder her.
       *[other] Führe an seiner Konsole aus: sshd -t; systemctl restart ssh. Falls sshd fehlt: apt install openssh-server. Prüfe auch seine Firewall.
    }
condition-readings-missing = { $collectors ->
        [all] der Node Exporter antwortet nicht; Platten, Arbeitsspeicher und Dienste werden nicht überwacht
       *[other] Kollektoren des Node Exporters schlagen fehl: { $collectors }
    }
condition-readings-missing-remedy = Führe aus: muster service restart muster-health.socket --on { $machine }. Falls das nicht hilft: muster look journal --unit muster-health --on { $machine }
condition-readings-stale = { $subject ->
        [updates] die ausstehenden Updates wurden seit Stunden nicht gezählt
       *[other] die Paketlisten sind über eine Woche alt; Updates bleiben unbemerkt
    }
condition-readings-stale-remedy = { $subject ->
        [updates] Führe aus: muster service start prometheus-node-exporter-apt.timer --on { $machine }
       *[other] Führe dies aus und lies die Fehler: muster exec --on { $machine } -- apt-get update
    }
condition-updates-unknown = die ausstehenden Updates lassen sich nicht zählen
condition-updates-unknown-remedy = Siehe: muster look journal --unit prometheus-node-exporter-apt --on { $machine }

condition-filesystem-unusable = das Dateisystem { $subject } hängt oder meldet Fehler
condition-filesystem-unusable-consequence = { $subject } ist unbrauchbar
condition-filesystem-unusable-remedy = Prüfe Platte und Kabel. Siehe: muster look journal --priority err --on { $machine }
condition-filesystem-missing = das Dateisystem { $subject } ist nicht eingehängt
condition-filesystem-missing-consequence = { $subject } ist nicht eingehängt
condition-filesystem-missing-remedy = { $fstab ->
        [yes] Prüfe die Platte und führe aus: muster exec --on { $machine } -- mount --all. Falls es nicht mehr gebraucht wird, entferne es aus /etc/fstab.
       *[no] Prüfe die Platte und hänge es wieder ein. Falls du es absichtlich entfernt hast, endet die Meldung nach einem Tag.
    }
condition-filesystem-read-only = das Dateisystem { $subject } ist nur noch lesbar
condition-filesystem-read-only-consequence = { $subject } ist nur noch lesbar
condition-filesystem-read-only-remedy = Meist sind Plattenfehler der Grund: muster look journal --priority err --on { $machine }. Sichere die Daten und prüfe es dann mit fsck. Falls es Absicht ist, trage es in /etc/fstab mit ro ein.
condition-inodes-full = das Dateisystem { $subject } hat { $percent } % seiner Inodes verbraucht
condition-inodes-full-remedy = Es enthält zu viele Dateien. Wo sie liegen, zeigt: muster exec --on { $machine } -- du --inodes -x -d 2 { $subject }
condition-disk-filling = das Dateisystem { $subject } ist spätestens in { $days ->
        [one] einem Tag
       *[other] { $days } Tagen
    } voll
condition-disk-filling-remedy = Was es füllt, zeigt: muster look space --on { $machine }
condition-raid-degraded = der RAID-Verbund { $subject } hat { $count } seiner Platten verloren
condition-raid-degraded-consequence = dem RAID-Verbund { $subject } fehlt eine Platte
condition-raid-degraded-remedy = Tausche die Platte. Welche es ist, zeigt: muster exec --on { $machine } -- mdadm --detail /dev/{ $subject }

condition-memory-full = { $killed ->
        [yes] der Arbeitsspeicher ist ausgegangen, und der Kernel hat { $process } beendet
       *[no] der Arbeitsspeicher ist zu { $percent } % voll
    }
condition-memory-full-remedy = Beende oder verschiebe, was ihn belegt: muster look processes --on { $machine }
condition-overheating = Temperatur ist hoch ({ $celsius } °C)
condition-overheating-remedy = Reinige Lüfter und Luftschlitze. Falls das für ihn normal ist: muster limit set temperature 95 --on { $machine }
condition-over-limit = { $subject ->
        [load] die Last ist { $amount }
        [battery] der Akku steht bei { $amount } %
        [uptime] läuft seit { $amount } Stunden
        [updates] ausstehende Updates: { $amount }
        [held_updates] zurückgehaltene Updates: { $amount }
        [users] Anmeldungen: { $amount }
       *[other] { $subject }: { $amount }
    }; dein Grenzwert ist { $limit }
condition-over-limit-remedy = Siehe: muster machine show { $machine }. Deine Grenzwerte: muster limit list
condition-clock-wrong = die Uhr geht { $amount } { $unit ->
        [days] Tage
        [hours] Stunden
        [minutes] Minuten
       *[seconds] Sekunden
    } { $direction ->
        [ahead] vor
       *[behind] nach
    }
condition-clock-wrong-remedy = Führe aus: muster service restart systemd-timesyncd --on { $machine }. Falls alle Rechner das melden, stelle die Uhr des Steuerrechners.
condition-network-errors = { $percent } % der Pakete auf { $subject } sind fehlerhaft
condition-network-errors-remedy = Probiere ein anderes Kabel oder einen anderen Port am Switch.
condition-kernel-table-full = { $percent } % der { $subject ->
        [conntrack] Conntrack-Tabelle
       *[files] Dateideskriptoren
    } sind belegt
condition-kernel-table-full-remedy = Starte das Programm neu, das sie verbraucht (muster look processes --on { $machine }), oder erhöhe { $subject ->
        [conntrack] net.netfilter.nf_conntrack_max
       *[files] fs.file-max
    } mit sysctl.

condition-unit-failed = { $subject } { $state ->
        [looping] startet immer wieder neu
        [looping-again] stürzt weiter ab; der Neustart hat nicht geholfen
        [failed-again] ist wieder fehlgeschlagen; der Neustart hat nicht geholfen
       *[failed] ist fehlgeschlagen
    }
condition-unit-failed-consequence = { $restates ->
        [1] { "" }
       *[0] { condition-unit-failed }
    }
condition-unit-failed-remedy = Den Grund zeigt: muster look journal --unit { $subject } --on { $machine }. Starte die Unit danach neu, oder falls sie nicht gebraucht wird: muster exec --on { $machine } -- systemctl reset-failed
condition-tmpfs-full = das Dateisystem { $subject } ist zu { $percent } % voll
condition-tmpfs-full-remedy = Es liegt im Arbeitsspeicher, ein Neustart leert es. Was es füllt, zeigt: muster exec --on { $machine } -- du -xh -d 2 { $subject }
condition-dpkg-interrupted = eine Paketinstallation ist unvollendet
condition-dpkg-interrupted-remedy = Schließe sie ab: muster machine update { $machine }
