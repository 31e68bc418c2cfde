operation-add-room = Im Raum { $room } zuhören und sprechen
operation-test-room = Den Ton im Raum { $room } testen
operation-set-room = Ändern, was der Raum { $room } darf
operation-mute-room = Den Raum { $room } stummschalten
operation-unmute-room = Im Raum { $room } wieder zuhören
operation-remove-room = Den Raum { $room } entfernen

room-will-add = { $machine ->
        [none] Schaltet Mikrofon und Lautsprecher dieses Rechners ein und probiert sie aus.
       *[other] Installiert alsa-utils auf { $machine }, schaltet Mikrofon und Lautsprecher ein und probiert sie aus. { $machine } wird nicht mehr schlafen gelegt.
    } Muster hört dort dann ständig zu, speichert und transkribiert aber nichts vor dem Weckwort, außer um „Stopp“ zu hören, während ein Timer oder eine Erinnerung klingelt.
room-will-firmware = Fehlt seiner Soundkarte die Firmware von Intel, wird auch diese installiert.
room-will-take-sound = Nutzt dort jemand einen Desktop, nimmt ihm der Raum den Ton: Videos und Anrufe können diese Soundkarten erst wieder nutzen, wenn du den Raum { $room } stummschaltest.
room-will-test = Spielt drei Töne und misst dann 3 Sekunden lang das Mikrofon.
room-will-mute = Das Mikrofon wird ausgeschaltet.
room-will-unmute = Das Mikrofon wartet auf das Weckwort.
room-will-remove = Muster hört und spricht dort nicht mehr.
room-will-may-approve = { $value ->
        [on] Wer dort zu hören ist, darf Änderungen freigeben, auch ein Gast oder ein Fernseher. Auch Protokolle und Musters Gedächtnis werden dort auf Wunsch vorgelesen.
       *[off] Dort lassen sich keine Änderungen freigeben.
    }
room-will-camera = { $value ->
        [on] „Was siehst du?“ macht ein Foto, mit einem Ton. Dafür ist das Programm fswebcam nötig, das Muster auf seinen Rechnern installiert.
       *[off] Die Kamera wird nicht benutzt.
    }
room-will-announce-urgent = { $value ->
        [on] Dringende Probleme werden angesagt, außer in der Ruhezeit.
       *[off] Probleme werden nicht angesagt.
    }
room-will-outside = { $value ->
        [on] Sprache, Fragen und Fotos dürfen an Server außer Haus gehen.
       *[off] Sprache, Fragen und Fotos bleiben im Haus.
    }
room-will-quiet-hours = { $value ->
        [off] Es gibt keine Ruhezeit.
       *[other] Die Ruhezeit ist { $value }.
    }
room-will-language = Seine Sprache ist { $value }.
room-disturbed = { $fate ->
        [retired] Der Raum { $room } braucht einen anderen PC anstelle von { $machine }.
        [stripped] Ohne alsa-utils kann der Raum { $room } weder hören noch sprechen.
        [wiped] Der Raum { $room } kann weder hören noch klingeln, bis { $machine } installiert ist. Teste ihn danach.
       *[other] Der Raum { $room } kann weder hören noch klingeln, solange { $machine } aus ist.
    }

room-unknown = Es gibt keinen Raum { $room }. Räume: { $names }
room-unknown-remedy = So legst du ihn an: muster room add { $room } --on MACHINE
room-machine-taken = Dieser PC bedient schon den Raum { $room }.
room-machine-taken-remedy = Wähle einen anderen PC, oder zuerst: muster room remove { $room }
room-machine-retired = Der PC des Raums { $room } ist ausgemustert.
room-machine-retired-remedy = Nenne einen anderen: muster room add { $room } --on MACHINE
room-host-unenrolled = Ein Steuerrechner erreicht seine eigenen Soundkarten nur als einer seiner Rechner, und dieser gehört nicht dazu.
room-host-unenrolled-remedy = Führe auf diesem Rechner `muster machine add NAME` aus, dann den ausgegebenen Befehl. Danach: muster room add { $room } --on NAME
room-firmware = { $machine ->
        [none] Die Soundkarte dieses Computers braucht das Paket { $package }.
       *[other] Die Soundkarte von { $machine } braucht das Paket { $package }. Es ist jetzt installiert und wirkt ab dem nächsten Start.
    }
room-firmware-remedy = { $machine ->
        [none] Installiere es, starte den Computer neu, und richte den Raum noch einmal ein.
       *[other] Starte { $machine } neu, und richte den Raum noch einmal ein.
    } Hast du das schon getan, unterstützt Linux diese Karte nicht: Schließe einen USB-Konferenzlautsprecher an.
room-nothing-given = Für den Raum { $room } wurde keine Änderung angegeben.
room-nothing-given-remedy = Zum Beispiel: muster room set { $room } --camera on
room-fault = { $part ->
        [Capture] Das Mikrofon
        [Playback] Der Lautsprecher
       *[Camera] Die Kamera
    } { $fault ->
        [busy] ist von einem anderen Programm belegt
        [denied] ist für Musters Konto gesperrt
        [missing] wurde nicht gefunden
        [uninstalled] braucht ein Programm, das nicht installiert ist
       *[other] funktioniert nicht
    } ({ $said }).
room-fault-remedy = { $fault ->
        [busy] Beende das Programm, oder melde dich vom Desktop des PCs ab.
        [denied] Nimm das Konto in die Gruppen audio und video auf.
        [uninstalled] Installiere alsa-utils, und für eine Kamera fswebcam.
       *[other] Prüfe den Stecker. Der HDMI-Ton eines Bildschirms wird nie von selbst gewählt. Lege den Raum nach einem Wechsel der Soundkarte noch einmal an.
    }
room-camera-unasked = Ich mache nur ein Foto, wenn jemand im Raum fragt: „Was siehst du?“
room-camera-off = In diesem Raum darf ich die Kamera nicht benutzen.
room-camera-off-remedy = Das lässt sich auf der Seite unter Räume erlauben.

result-room-added = Der Raum { $machine } ist eingerichtet. Sein Weckwort ist „{ $detail }“.
result-room-tested = Der Raum { $machine } wurde getestet.
result-room-changed = Der Raum { $machine } wurde geändert.
result-room-muted = Der Raum { $machine } ist stummgeschaltet.
result-room-unmuted = Der Raum { $machine } ist nicht mehr stummgeschaltet.
result-room-removed = Der Raum { $machine } ist entfernt.
result-note-room-unmuted = Aufgedreht: { $detail }.
result-note-room-played = Auf dem Lautsprecher „{ $detail }“ wurden drei Töne gespielt; hast du nichts gehört, prüfe Stecker und Lautstärke.
result-note-room-is-muted = Der Raum ist stummgeschaltet, daher wurde sein Mikrofon nicht ausprobiert.
result-note-room-level = Spitzenpegel des Mikrofons { $detail }.
result-note-room-level-good = Es hört.
result-note-room-level-low = Das ist sehr leise. Falls jemand gesprochen hat, stelle es näher oder lauter.
result-note-room-level-high = Das ist übersteuert: Stelle es leiser.
result-note-room-level-none = Das ist völlige Stille, es kann dich also nicht hören: Prüfe Stecker und Stummtaste.
result-note-room-desktop = Dort läuft ein Desktop, der diese Soundkarten verliert, solange der Raum zuhört. So bekommt er sie zurück: muster room mute { $detail }
result-note-room-other-capture = Weitere Mikrofone: { $detail }.
result-note-room-other-playback = Weitere Lautsprecher: { $detail }.

room-none = Es gibt noch keine Räume. Sag zum Beispiel: richte den Raum Küche auf pc-2 ein
room-state = { $state ->
        [listening] Wartet auf das Weckwort
        [muted] Mikrofon aus
        [starting] Verbindet sich
        [deaf] Hört nichts: Das Mikrofon funktioniert nicht
        [silent] Hört nicht zu, weil der Lautsprecher nicht funktioniert
        [off] Hört nichts: Der PC antwortet nicht
        [retired] Braucht einen anderen PC
       *[stopped] Hört nichts: Es liegt an Muster, nicht am Mikrofon
    }
