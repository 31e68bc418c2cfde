compose-form = Um { $name } zu betreiben, füge die Compose-Datei in das Formular ein. Du findest sie in der Installationsanleitung unter Docker. Muster zeigt, was sie braucht, bevor sich etwas ändert. Im Terminal: `muster job deploy compose.yaml`
compose-an-application = eine Anwendung

## The summary

compose-root = Root auf der Maschine
compose-privileges = Rechte am Host
compose-writable = Darf auf der Maschine schreiben
compose-readable = Darf fremde Daten lesen
compose-owner = { $kind ->
        [backups] Musters Backups, auf seinem eigenen Rechner
        [copy] frühere Daten von { $volume } auf { $machine }
       *[volume] Daten des Volumes { $volume } auf { $machine }
    }
compose-web = Adresse
compose-web-target = { $url } → { $target }, { $closed ->
        [1] nur für dich
       *[0] offen für dein Netzwerk
    }
compose-images = Images
compose-ports = Ports
compose-memory = Reservierter Arbeitsspeicher
compose-backed-up = Im Backup
compose-outside-backup = Nicht im Backup
compose-files = Mitgeschickte Dateien
compose-image-volumes = alle Volumes, die die Images deklarieren
compose-unmounted = was ein Container außerhalb seiner Volumes schreibt; es geht verloren, wenn er neu erstellt wird
compose-none = keine
compose-will-deploy = { $index ->
        [0] { $job } ist eine neue Anwendung.
       *[other] Das ersetzt den Job { $job }.
    }

## Warnings

compose-warning = Warnung: { $text }
compose-own-containers = Container, die die Anwendung selbst über Dockers Socket startet, sichert, verschiebt und stoppt Muster nicht.
compose-ignored = Compose 2.26.1 aus Debian 13 startet die Anwendung ohne diese Schlüssel: { $names }.
compose-secret-replaced = Der geänderte Wert in der env-Datei ersetzt das gespeicherte Geheimnis: { $names }. Eine vorhandene Datenbank erwartet vielleicht noch das alte.
compose-secret-kept = Der Wert in der env-Datei wird NICHT verwendet, weil schon ein Geheimnis gespeichert ist: { $names }. Um es zu ersetzen, gib es im Formular oder mit --set an. Um es zu behalten, entferne den Wert aus der Datei.
compose-external = { $name } ist extern und muss auf der Maschine schon vorhanden sein. Ohne `external` legt Muster es an.
compose-after-dollar = was in { $names } auf das $ folgt
compose-empty = Diese Variablen haben keinen Wert und bleiben leer: { $names }. Ein echtes $ wird als $$ geschrieben.
compose-not-copied = { $path } wird nicht auf die Maschine kopiert: Die Dateien einer Anwendung sind auf { $count } Stück und { $size } KiB begrenzt.
compose-starts-empty = { $path } liegt der Compose-Datei nicht bei und beginnt daher als leerer Ordner.

## Refusals

compose-unreadable = { $file } ist nicht lesbar: { $cause }.
compose-rejected = Compose lehnt { $file } ab: { $cause }.
compose-rejected-remedy = { $hint }
compose-release-rejected = Compose akzeptiert die Datei, aber nicht so, wie Muster sie für die Maschine schreiben würde: { $cause }.
compose-release-rejected-remedy = Entferne oder ändere diesen Wert, und melde das als Fehler in Muster.
compose-correct = Korrigiere die Datei.
compose-typeset = { $file } hat in Zeile { $line } typografische Anführungszeichen oder ein geschütztes Leerzeichen.
compose-typeset-remedy = Ersetze sie durch gerade Anführungszeichen und normale Leerzeichen.
compose-too-large = { $file } ist zu groß. Eine Compose-Datei darf { $size } KiB haben, die Dateien daneben zusammen ebenso viel.
compose-too-many = Die Compose-Datei liest mehr als die erlaubten { $count } Dateien.
compose-too-many-ports = Die Compose-Datei veröffentlicht { $count } Ports, erlaubt sind { $most }.
compose-too-many-ports-remedy = Verkleinere ihre Portbereiche oder nimm network_mode: host.
compose-link = { $path } ist ein Link auf { $target }, außerhalb des Ordners der Compose-Datei.
compose-link-remedy = Kopiere das Ziel in den Ordner. Ein Volume darf auch ein absoluter Pfad auf der Maschine sein.
compose-too-deep = { $file } ist zu tief verschachtelt oder wird beim Auflösen zu groß.
compose-too-deep-remedy = Prüfe Klammern, YAML-Aliase und Portbereiche.
compose-missing = Die Compose-Datei braucht die Datei { $file }.
compose-missing-remedy = Lege sie neben die Compose-Datei. Auf der Seite geht das mit „Datei hinzufügen“.
compose-outside = { $path } liegt außerhalb des Ordners der Compose-Datei.
compose-outside-remedy = Nimm einen Pfad, der mit ./ beginnt. Ein Volume darf auch ein absoluter Pfad auf der Maschine sein.
compose-no-services = Die Compose-Datei startet keinen Dienst.
compose-no-services-remedy = Wenn ihre Dienste Profile haben, setze die Variable COMPOSE_PROFILES.
compose-build-only = Diese Dienste haben `build`, aber kein `image`: { $services }. Muster baut keine Images, weil eine andere Maschine sie nach einer Wiederherstellung laden können muss.
compose-build-only-remedy = Lade die Images in eine Registry und nenne jedes mit `image`.
compose-name = Eine Anwendung kann nicht { $name } heißen.
compose-name-remedy = Wähle einen Namen (--name) aus bis zu 40 Buchstaben, Ziffern und Bindestrichen, den Muster nicht selbst verwendet.
compose-unset = Diese Variablen brauchen einen Wert: { $names }.
compose-unset-remedy = Setze sie im Formular, in .env, mit --set NAME=WERT oder mit --generate NAME.
compose-no-port = { $port } ist keine Portnummer.
compose-port-unknown = Die Compose-Datei veröffentlicht keinen Port { $port }.
compose-file-empty = { $file } ist leer.
compose-file-empty-remedy = Kopiere die Compose-Datei der Anwendung hinein, und speichere sie.
compose-not-attached = Zu dieser Anwendung gehört keine Datei { $file }.
compose-cannot-join = { $path } kann nicht ins Backup. Das geht nur mit eingebundenen absoluten Pfaden von Dateien und Ordnern auf einer Platte.
compose-cannot-join-remedy = Diese Datei hat: { $known }
compose-joins-other-data = { $path } kann nicht ins Backup, denn eine Wiederherstellung würde dies ersetzen: { $owner }.

## Placeholders and attached files

compose-field = { $kind ->
        [provided] Muster füllt das aus.
        [path] Ersetzt einen Beispielpfad. Einer, der mit ./ beginnt, wird gesichert.
        [user] Die Nummern des Benutzers und der Gruppe, unter denen sie läuft.
        [plain] Die Datei enthält ein Beispiel. Fernseher brauchen http://ADRESSE:PORT; der Plan nennt sie.
        [url] Die Datei enthält ein Beispiel. $MUSTER_URL ist die eigene Adresse der Anwendung.
       *[other] Die Datei enthält ein Beispiel; gib einen eigenen Wert ein.
    }
compose-placeholder = { $kind ->
        [empty] { $what } ist leer.
        [secret] { $what } ist ein Beispiel, das jeder erraten kann.
       *[other] „{ $what }“ sieht wie ein Platzhalter aus.
    } { $way }
compose-placeholder-set = Fülle das Feld { $name } aus, oder verwende { $option }
compose-placeholder-edit = Ändere den Wert in seiner Datei.
compose-audit = { $verb ->
        [read] { $paths } der Anwendung „{ $job }“ lesen
       *[edit] Änderung an { $paths } der Anwendung „{ $job }“ planen
    }

## Its machine

compose-control-node = Auf dem Steuer- oder Ersatzrechner kann sie
compose-exposes = { $kind ->
        [privileged] jede Festplatte und jedes Gerät lesen und beschreiben, und den Kernel ändern (privileged)
        [network] jeden Port öffnen, den Netzverkehr mitlesen und Musters Dienste auf Loopback erreichen (Host-Netz)
        [devices] die genannten Geräte direkt benutzen; eine Festplatte gibt alle ihre Dateien preis
        [dbus] Systemdienste starten und stoppen, und Bluetooth und das Netz steuern (D-Bus)
        [docker] beliebige Container als Root starten (Dockers Socket)
        [clock] die Uhr stellen, von der Zertifikate und Zeitpläne abhängen
       *[muster] Musters Schlüssel nehmen, wenn sie bösartig oder gehackt ist, und damit JEDE Maschine und alle Backups
    }
compose-lacks = { $kind ->
        [device] { $machine } hat kein Gerät { $name }. Schließe es an, wähle eine andere Maschine, oder entferne es aus der Datei.
        [network] { $machine } hat kein Docker-Netz { $name }. Deklariere es ohne `external`, dann legt Muster es an.
        [volume] { $machine } hat kein Docker-Volume { $name }. Deklariere es ohne `external`, dann legt Muster es an.
        [interface] { $machine } hat keine Netzwerkschnittstelle { $name }. Korrigiere `parent` des Netzes.
        [gpu] Auf { $machine } fehlt das NVIDIA Container Toolkit. Installiere es, oder entferne die GPU aus der Datei.
        [runtime] Docker auf { $machine } hat keine Runtime { $name }. Installiere sie, oder entferne `runtime` aus der Datei.
        [disk] { $machine } hat keine Datenplatte für { $name }. Richte eine ein, oder wähle eine andere Maschine oder einen anderen Pfad.
        [direct] { $name } auf { $machine } führt durch einen symbolischen Link. Binde stattdessen sein Ziel ein.
        [path] { $name } gibt es auf { $machine } nicht. Lege es an, oder nimm einen relativen Pfad wie ./data.
       *[other] { $name } gibt es auf { $machine } nicht; es beginnt als leerer Ordner.
    }
