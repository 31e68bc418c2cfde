## Variables

environment-name = { $name } kann nicht der Name einer Variablen sein.
environment-name-remedy = Verwende Buchstaben, Ziffern und Unterstriche, wie in TZ oder web.TZ.
environment-which-service = Muster kann nicht erkennen, welcher Dienst die Variable { $name } bekommt.
environment-which-service-remedy = Schreibe DIENST.VARIABLE. Die Dienste sind: { $services }
environment-added = Die Datei hat keine Variable { $name }, daher fügt Muster sie dem Dienst { $service } hinzu. { $hint }
environment-near = Meintest du { $name }?
environment-applied = Damit { $app } unter seiner Adresse funktioniert, setzt Muster diese Variablen des Dienstes { $service }: { $values }. Dein eigener Wert geht vor: Füge die Variable im Formular hinzu, oder verwende --set.
environment-advised = { $app } funktioniert unter { $url } vielleicht nur, wenn { $name } den Wert { $value } hat. Füge diese Variable im Formular hinzu, oder verwende --set { $name }='{ $value }'
environment-commented = { $name } ist nur ein Kommentar mit einer Beispieladresse. Falls Anmeldung oder Links nicht funktionieren, setze die Variable im Formular auf $MUSTER_URL, oder verwende --set { $name }='$MUSTER_URL'

## Images

image-invalid = Der Dienst { $service } hat einen ungültigen Image-Namen: „{ $image }“.
image-invalid-remedy = { $hint }
image-name-form = Schreibe ihn wie anbieter/name:1.0, den Namen in Kleinbuchstaben.
image-volume-name = Muster benennt das Volume { $name } um. Eine Anwendung, die über Dockers Socket nach diesem Namen sucht, findet es nicht.
image-plain-address = { $app } gibt { $name } an Fernseher und Apps weiter, die seine unverschlüsselte Adresse brauchen. Setze die Variable auf { $url }, und nach einem Umzug erneut.
image-home-assistant-proxy = Unter einem https://-Namen antwortet Home Assistant mit „400: Bad Request“, bis du { $range } in seinen Netzwerkeinstellungen als vertrauenswürdigen Proxy einträgst. Verwende bis dahin die Adresse seiner Maschine mit Port 8123.
image-nextcloud-all-in-one = Nextcloud All-in-One läuft unter Muster nicht: Es lehnt ein festgelegtes Image und ein umbenanntes Volume ab, und seine Daten lägen außerhalb der Sicherung.
image-nextcloud-all-in-one-remedy = Verwende eine Compose-Datei mit dem einfachen Image `nextcloud`.
image-nextcloud-cron = Für die Hintergrundaufgaben fügen Nextclouds Entwickler einen zweiten Dienst mit demselben Image, denselben Volumes und `entrypoint: /cron.sh` hinzu.
image-pi-hole-admin = Die Seite von Pi-hole liegt unter /admin.
image-pi-hole-pause = Pi-hole schreibt jede Minute in seine Datenbank. Jede Sicherung hält es daher kurz an, und damit das DNS deines Haushalts. Das Label muster.backup=live vermeidet das, aber der gesicherte Abfrageverlauf kann dann beschädigt sein.
image-syncthing-password = Die Seite von Syncthing auf Port 8384 hat kein Passwort, bis du dort eines festlegst.

## Databases

database-major = { $service } wechselt von { $database } { $old } auf { $new }, eine andere Hauptversion. { $way }
database-maybe-major = { $service } bekommt vielleicht eine andere Hauptversion von { $database }, weil der Tag von { $image } keine festlegt. { $way }
database-way = { $kind ->
        [MariaDB] Eine neuere braucht MARIADB_AUTO_UPGRADE=1 oder mariadb-upgrade. Sicher zurück führt nur eine Sicherung.
        [converting] Dieses Image wandelt die Daten beim ersten Start um. Sicher zurück führt nur eine Sicherung.
       *[PostgreSQL] Eine andere Hauptversion kann die vorhandenen Daten nicht lesen. Behalte die alte, oder übertrage die Daten mit pg_dumpall.
    }
database-goes-back = { $service } geht von { $database } { $old } auf { $new } zurück, eine andere Hauptversion. Die Sicherung enthält die passenden Daten, aber ein Datenordner außerhalb der Sicherung funktioniert damit vielleicht nicht.

## Names

name-changed = { $old } hat dieselben Images. { $new } ist eine zweite Anwendung, die leer beginnt: Die Daten bleiben bei { $old }. Um stattdessen { $old } zu ändern, behalte den Namen bei.
name-respelled = Der Name einer Anwendung ist Teil ihrer Adresse und darf nur a–z, Ziffern und Bindestriche enthalten. Aus „{ $written }“ wird daher { $name }. Einen anderen wählst du im Feld Name oder mit --name.
name-unspellable = Eine Anwendung kann nicht „{ $written }“ heißen: Ihr Name ist Teil ihrer Adresse und darf nur a–z, Ziffern und Bindestriche enthalten.
name-unspellable-remedy = Wähle einen im Feld Name oder mit --name, etwa { $name }.

## The form

approved-file-gone = Muster hat die Datei dieses Ausrollens nicht mehr.
approved-file-gone-remedy = Füge sie unter „Anwendung hinzufügen“ erneut ein.
