operation-forget-disk = Die ausgebaute Platte { $disk } von { $machines } vergessen
disk-forget-plan = meldet die Platte nicht mehr als verschwunden; es werden keine Daten gelöscht
disk-not-gone = Auf { $machine } fehlt keine Platte „{ $disk }“.
disk-not-gone-remedy = Baue sie erst aus und warte eine Minute. Hießen mehrere so, nenne ihre Seriennummer.
result-disk-forgotten = { $machine } erwartet die Platte { $detail } nicht mehr.

fact-drives = Die Laufwerke von { $machines } zeigen
drives-summary = { $count ->
        [0] { $machine } hat keine ungenutzte Platte.
       *[other] Ungenutzt auf { $machine }: { $names }.
    }

operation-use-disk = Die Platte { $serial } von { $machines } { $has_wipe ->
        [1] löschen und für
       *[other] für
    } Volumes und Backups nutzen
disk-use-plan = { $how ->
        [erase] LÖSCHT die Platte { $disk } ({ $holds ->
            [none] kein Dateisystem gefunden
           *[other] Inhalt: { $holds }
        }) und hängt sie unter { $mount } ein.
        [same] { $disk } ist schon die Datenplatte; nichts wird gelöscht.
       *[keep] hängt die Platte { $disk } ({ $holds }) unter { $mount } ein. Ihre Dateien bleiben, ihr oberster Ordner gehört dann root.
    } Neue Volumes kommen dorthin; vorhandene bleiben, wo sie sind.{ $backups ->
        [none] { "" }
       *[other] { " " }Die Backups auf diesem Rechner ({ $backups }) ziehen dorthin um.
    }
result-disk-used = { $machine } speichert neue Volumes und Backups auf der Platte { $detail }.
disk-unknown = { $machine } hat { $count ->
        [0] keine Platte
       *[other] { $count } Platten
    } mit der Seriennummer „{ $serial }“.
disk-unknown-remedy = Wähle eine mit eigener Seriennummer: muster look drives --on { $machine }
disk-busy = Die Platte { $serial } von { $machine } ist { $mounts ->
        [none] belegt oder schreibgeschützt
       *[other] für { $mounts } in Gebrauch
    }.
disk-busy-remedy = Wähle eine ungenutzte Platte, oder hänge diese aus und nimm sie aus /etc/fstab, RAID und LVM.
disk-second = { $machine } hat schon eine Datenplatte.
disk-second-remedy = Gib diese erst frei: muster disk release { $machine }
disk-would-hide = In { $mount } auf { $machine } liegen Dateien, die die Platte verdecken würde.
disk-would-hide-remedy = Verschiebe sie erst in einen anderen Ordner.
disk-needs-packages = Auf { $machine } fehlen diese Pakete: { $packages }.
disk-needs-packages-remedy = Installiere sie: muster package install { $packages } --on { $machine }
disk-needs-wipe = Die Platte { $serial } { $holds ->
        [none] hat kein Dateisystem
       *[other] enthält { $holds }, braucht aber genau ein ext4-, XFS- oder Btrfs-Dateisystem
    }.
disk-needs-wipe-remedy = Zum Formatieren ergänze --wipe, oder kreuze auf der Seite „Löschen“ an. Das zerstört alles, was darauf ist.
disk-not-approved = Die Platte { $serial } von { $machine } wurde nicht gelöscht: Die Freigabe fehlt oder ist abgelaufen, oder die Platte hat sich seither geändert.
disk-not-approved-remedy = Frage erneut an, auf der Seite oder mit: muster disk use { $serial } --on { $machine } --wipe
disk-not-mounted = Auf { $machine } ist keine Datenplatte eingehängt.
disk-not-mounted-remedy = Schließe sie an, oder wähle einen anderen Ordner. Siehe: muster look drives --on { $machine }
erasing-one-now = Das Löschen einer Platte lässt sich weder planen noch für mehrere Rechner anfragen.
erasing-one-now-remedy = Nenne einen Rechner und keine Zeit.
erasing-unseen = Muster löscht nur eine Platte, die es gerade gesehen hat. { $machine }: { $reason }
erasing-unseen-remedy = Versuche es erneut, wenn { $machine } antwortet.

operation-release-disk = Die Datenplatte von { $machines } nicht mehr nutzen
disk-release-plan = hängt die Datenplatte aus; ihre Dateien bleiben, und eine Installation darf sie wieder löschen
disk-release-down = ist nicht erreichbar, also vergisst Muster die Datenplatte nur; eine Installation darf sie wieder löschen
disk-release-none = hat keine Datenplatte
result-disk-released = { $machine } hat jetzt keine Datenplatte. Es wurden keine Dateien gelöscht.
disk-has-volumes = Auf der Datenplatte von { $machine } liegen Volumes: { $volumes }.
disk-has-volumes-remedy = Verschiebe oder entferne sie erst: muster volume move oder muster volume remove
disk-has-backups = Auf der Datenplatte von { $machine } liegen die Backups von Muster.
disk-has-backups-remedy = Wähle erst einen anderen Ort dafür: muster backup setup
