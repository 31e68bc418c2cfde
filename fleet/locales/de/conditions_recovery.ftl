### What a PC has recovered from by itself, and its batteries: fleet/health/rules/recovery.py.

condition-unplanned-restart = { $cause ->
        [panic] Neustart nach einer Kernel-Panic
        [watchdog] eingefroren und vom Watchdog neu gestartet
       *[unknown] Neustart ohne Herunterfahren: eingefroren, abgestürzt oder ohne Strom
    }
condition-unplanned-restart-advice = Passiert das ohne Stromausfall wieder, prüfe Arbeitsspeicher, Netzteil und Lüfter.
condition-unplanned-restart-remedy = { condition-unplanned-restart-advice } Die letzten Meldungen: muster exec --on { $machine } -- journalctl -b -1 -n 50
condition-filesystem-repaired = das beschädigte Dateisystem auf { $detail } wurde repariert
condition-filesystem-repaired-advice = Prüfe die Festplatte und deine Backups. Dateien, die ihren Namen verloren haben, liegen im Ordner lost+found dieses Dateisystems.
condition-filesystem-repaired-remedy = { condition-filesystem-repaired-advice } Siehe: muster machine show { $machine }
condition-network-card-changed = { $cause ->
        [cable] die Netzwerkverbindung hat die Karte gewechselt
       *[card] die Netzwerkkarte wurde umgesteckt oder ersetzt
    }; jetzt ist { $detail } in Betrieb
condition-network-card-changed-advice = Wenn du nichts geändert hast, prüfe Karte und Kabel. Reserviert dein Router die Adresse, prüfe dort die MAC-Adresse.
condition-network-card-changed-remedy = { condition-network-card-changed-advice }
condition-network-card-hung = die Netzwerkkarte { $detail } hing und wurde zurückgesetzt
condition-network-card-hung-advice = Passiert das wieder, nimm eine andere Karte oder einen USB-Ethernet-Adapter.
condition-network-card-hung-remedy = { condition-network-card-hung-advice }
condition-kernel-fallback = der neue Kernel { $subject } { $cause ->
        [network] fand kein Netzwerk
       *[boot] startete nicht vollständig
    }, daher läuft der letzte funktionierende
condition-kernel-fallback-advice = Das nächste Kernel-Update bekommt einen neuen Versuch.
condition-kernel-fallback-remedy = { condition-kernel-fallback-advice } Um diesen beim nächsten Neustart noch einmal zu versuchen: muster exec --on { $machine } -- grub-editenv - unset muster_tried
condition-cmos-battery-dead = die CMOS-Batterie ist vermutlich leer: Die Uhr ging beim Start { $days } Tage nach
condition-cmos-battery-dead-advice = Tausche die Knopfzelle, meist eine CR2032. Stelle dann die Uhr der Firmware und prüfe ihre Einstellungen, sonst bleibt der PC nach einem Stromausfall vielleicht aus.
condition-cmos-battery-dead-remedy = { condition-cmos-battery-dead-advice }
condition-on-battery = kein Netzstrom, läuft auf Akku{ $percent ->
        [unknown] { "" }
       *[other] { " " }({ $percent } %)
    }
condition-on-battery-advice = Prüfe das Netzteil. Ist der Akku leer, startet der Laptop vielleicht nicht von selbst wieder.
condition-on-battery-remedy = { condition-on-battery-advice }
