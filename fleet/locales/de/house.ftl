## Home Assistant's answers

house-not-ticked = { $names } kann nur der Besitzer schalten, und nur schriftlich. Er kann unter Einstellungen → Verbindungen weitere Geräte freigeben.
house-no-automation = Diese Automation kann nur der Besitzer starten, und nur schriftlich. Er kann sie unter Einstellungen → Verbindungen freigeben.
house-owners-sentence = Ich weiß nicht, was dieser Satz in Home Assistant bewirkt. Darum geht er nur schriftlich, und nur für den Besitzer.
house-no-device = Home Assistant kennt dort kein solches Gerät. Es wurde nichts geändert.
house-not-understood = Das hat Home Assistant nicht ganz verstanden, darum wurde nichts geändert. Gib einen einzelnen Befehl für sofort, etwa „schalte das Licht in der Küche ein“. Eine Zeit, eine Bedingung oder eine Ausnahme braucht dort eine Automation.
house-ask = Home Assistant würde das sofort tun und { $words } wörtlich übernehmen. Soll ich?
house-quoted = „{ $words }“
house-left = Gut, es wurde nichts geändert.
house-not-connected = Licht kann ich erst schalten, wenn Home Assistant verbunden ist. Der Besitzer kann es unter Einstellungen → Verbindungen verbinden.
house-no-undo = Was Home Assistant getan hat, kann ich nicht zurücknehmen. Verlange das Gegenteil, etwa „schalte das Licht in der Küche ein“.
house-unknown = Home Assistant hat keine brauchbare Antwort gegeben. Ich weiß darum nicht, ob es das getan hat.
house-taken = Home Assistant hat das angenommen
house-failed = Keine Reaktion von: { $names }.

## The connection

house-unreachable = Home Assistant antwortet nicht unter { $url }.
house-unreachable-remedy = Es wurde nichts geändert. Prüfe, ob es läuft.
house-unknown-host = Dieser Rechner findet den Host von { $url } nicht.
house-unknown-host-remedy = Es wurde nichts geändert. Prüfe die Schreibweise, oder verbinde Home Assistant über seine IP-Adresse.
house-no-api = Der Server unter { $url } antwortet nicht wie Home Assistant.
house-no-api-remedy = Prüfe die Adresse und ihren Port. Meist ist es 80 oder 8123.
house-no-tls = Der Server unter { $url } hat kein Zertifikat, dem dieser Rechner vertraut.
house-no-tls-remedy = Gib den Namen an, für den sein Zertifikat gilt, oder seine Adresse ohne https, etwa 192.168.1.20.
house-wrong-token = Home Assistant hat das Token abgelehnt.
house-wrong-token-remedy = Erstelle dort in deinem Profil unter „Sicherheit“ ein langlebiges Zugriffstoken, und verbinde neu.
house-refused = Home Assistant hat den Befehl { $command } abgelehnt.
house-refused-remedy = Aktualisiere Home Assistant, und prüfe, ob dort Assist eingerichtet ist.
house-bad-address = Das ist keine Adresse.
house-bad-address-remedy = Gib die der Seite von Home Assistant an, etwa homeassistant.local.
house-outside = Diese Adresse führt außer Haus, und sie bekäme Sätze, die Muster nicht kennt.
house-outside-remedy = Gib die Adresse von Home Assistant in deinem eigenen Netz an, etwa 192.168.1.20.
house-bad-token = Das ist kein Token.
house-bad-token-remedy = Erstelle in Home Assistant in deinem Profil unter „Sicherheit“ ein langlebiges Zugriffstoken.
house-disconnected = Kein Home Assistant ist verbunden.
house-no-choice = „{ $name }“ gehört nicht zu den Geräten, die eine Freigabe brauchen.
house-no-choice-remedy = `muster house status` listet sie auf. Licht, Medien und Messwerte brauchen keine, und eine Szene braucht die ihrer Geräte.
house-same-name = Mehrere Geräte heißen „{ $name }“.
house-same-name-remedy = Gib eine ihrer Kennungen an: { $ids }
house-problem = { $error }
house-connect = Home Assistant unter { $url } verbinden
house-disconnect = Home Assistant trennen
house-tick = Geräte für den Haushalt. Freigeben: { $allow }. Sperren: { $deny }

## Words. A word of a device may have an ending, and an asterisk marks the end of a compound.

talk-words-lights = *licht, *lampe, *leuchte, *beleuchtung, helligkeit, heller, dunkler
talk-words-doors = *tür, tor, garagentor, hoftor, gartentor, einfahrtstor, schiebetor, rolltor, *pforte, garage, *fenster
talk-words-devices = *heizung, heizkörper, thermostat, klimaanlage, luftfeuchtigkeit, *ventilator, rollo, rollos, rollladen, rollläden, rolladen, jalousie, vorhang, vorhänge, markise, fernseher, musik, radio, *sauger, wetter, szene
talk-words-climate = temperatur, grad, warm, kalt, wärmer, kälter, kühler
house-names = das wetter, ist es draußen
house-how-to = wie kann ich, wie bekomme ich, wie kriege ich
house-openers = bitte, jetzt, und, dann, kannst du, könntest du, würdest du
house-verbs = schalte, schalt, mach, mache, dimme, dimm, stell, stelle, dreh, drehe, öffne, schließe, schließ, fahr, fahre, sperr, sperre, starte, stoppe, spiel, spiele, aktiviere, deaktiviere
house-fillers = wieder, nochmal
house-endings = an, aus, ein, auf, zu, hoch, runter
