condition-kit-missing = { $standby ->
        [1] Das aktuelle Notfallpaket liegt nur auf Musters eigener Platte und auf dem Ersatzrechner. Gehen beide verloren, lässt sich keine Sicherung öffnen
       *[0] Das aktuelle Notfallpaket liegt nur auf Musters eigener Platte. Fällt sie aus, lässt sich keine Sicherung öffnen
    }
condition-kit-missing-remedy = Lade es auf der Seite unter Sicherungen herunter, oder kopiere es auf einen USB-Stick: muster backup kit FOLDER. Falls ein anderes Gerät es schon hat: muster backup kit --copied
condition-kit-missing-advice = Lade es herunter und bewahre es geheim auf einem anderen Gerät auf.
remedy-download-kit = Paket herunterladen
kit-last-step = Ein Schritt fehlt noch: Bring das Notfallpaket von diesem Computer weg. Nichts anderes öffnet die Sicherungen, bis dahin geht also mit { $standby ->
        [1] diesem PC und seinem Ersatzrechner
       *[0] der Platte
    } alles verloren. { condition-kit-missing-remedy }
