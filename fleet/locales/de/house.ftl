## Home Assistant's answers

house-no-door = Das könnte eine Tür oder ein Tor öffnen. Darum geht es nur schriftlich, und nur für den Besitzer.
house-no-automation = Ich weiß nicht, ob diese Automation eine Tür öffnet. Darum geht sie nur schriftlich, und nur für den Besitzer.
house-not-understood = Das hat Home Assistant nicht verstanden. Nenne das Gerät oder seinen Raum, etwa „schalte das Licht in der Küche ein“.
house-not-connected = Licht kann ich erst schalten, wenn Home Assistant verbunden ist. Der Besitzer kann es unter Einstellungen → Verbindungen verbinden.
house-not-later = Geräte kann ich nur sofort schalten. Lege für später eine Automation in Home Assistant an.
house-no-undo = Was Home Assistant getan hat, kann ich nicht zurücknehmen. Verlange das Gegenteil, etwa „schalte das Licht in der Küche ein“.
house-unknown = Home Assistant hat nicht rechtzeitig geantwortet. Ich weiß darum nicht, ob es das getan hat.
house-taken = Home Assistant hat das angenommen
house-failed = Keine Reaktion von: { $names }.

## The connection

house-unreachable = Home Assistant antwortet nicht unter { $url }.
house-unreachable-remedy = Es wurde nichts geändert. Prüfe, ob es läuft.
house-no-api = Der Server unter { $url } antwortet nicht wie Home Assistant.
house-no-api-remedy = Prüfe die Adresse und ihren Port. Meist ist es 8123.
house-no-tls = Der Server unter { $url } hat kein Zertifikat, dem dieser Rechner vertraut.
house-no-tls-remedy = Gib die Adresse von Home Assistant mit http an, etwa http://192.168.1.20:8123.
house-wrong-token = Home Assistant hat das Token abgelehnt.
house-wrong-token-remedy = Erstelle dort in deinem Profil unter „Sicherheit“ ein langlebiges Zugriffstoken, und verbinde neu.
house-refused = Home Assistant hat den Befehl { $command } abgelehnt.
house-refused-remedy = Aktualisiere Home Assistant, und prüfe, ob dort Assist eingerichtet ist.
house-bad-address = Das ist keine Adresse.
house-bad-address-remedy = Gib die der Seite von Home Assistant an, etwa http://homeassistant.local:8123.
house-outside = Diese Adresse liegt vielleicht außer Haus, und sie bekäme Sätze, die Muster nicht kennt.
house-outside-remedy = Gib die Adresse von Home Assistant in deinem eigenen Netz an, etwa http://192.168.1.20:8123.
house-bad-token = Das ist kein Token.
house-bad-token-remedy = Erstelle in Home Assistant in deinem Profil unter „Sicherheit“ ein langlebiges Zugriffstoken.
house-disconnected = Home Assistant ist nicht mehr verbunden.
house-problem = { $error }
house-connect = Home Assistant unter { $url } verbinden
house-disconnect = Home Assistant trennen

## Words. A word of a device may have an ending, and an asterisk marks the end of a compound.

talk-words-lights = *licht, *lampe, *leuchte, *beleuchtung, helligkeit, heller, dunkler
talk-words-doors = *tür, tor, garagentor, hoftor, gartentor, einfahrtstor, schiebetor, rolltor, *pforte, garage
talk-words-locks = schloss, türschloss, *öffner, türsummer, schranke, einfahrt, eingang, *sprechanlage
talk-words-plugs = *steckdose, *stecker, *lüfter, wasserkocher, kaffeemaschine, *pumpe
talk-words-devices = *heizung, heizkörper, thermostat, klimaanlage, luftfeuchtigkeit, *ventilator, rollo, rollos, rollladen, rollläden, rolladen, jalousie, vorhang, vorhänge, markise, fernseher, musik, radio, *sauger, wetter, szene
talk-words-climate = temperatur, grad, warm, kalt, wärmer, kälter, kühler
house-names = das wetter, ist es draußen
house-how-to = wie kann ich, wie bekomme ich, wie kriege ich
house-openers = bitte, jetzt, und, dann, kannst du, könntest du, würdest du
house-verbs = schalte, schalt, mach, mache, dimme, dimm, stell, stelle, dreh, drehe, öffne, schließe, schließ, fahr, fahre, sperr, sperre, starte, stoppe, aktiviere, deaktiviere
house-fillers = wieder, nochmal
house-endings = an, aus, ein, auf, zu, hoch, runter
