## Titles

operation-update-job = Die Anwendung „{ $name }“ aktualisieren
operation-remove-job = Die Anwendung „{ $name }“ entfernen{ $delete_data ->
        [1] {" "}und ihre Daten löschen
       *[0] {""}
    }

## Previews

application-will-run = { $job } läuft auf { $machine }.
application-will-prepare = { $machine } erhält Docker, Compose und nginx.
application-will-make-volume = Die Daten kommen in das neue Volume { $job } in { $path }.
application-will-restart-nomad = Nomad startet auf { $machine } neu; seine Jobs laufen weiter.
application-will-keep-volume = Das Volume in { $path } bleibt, und unveränderte Images behalten ihren Digest. Eine Änderung startet alle Container neu.
application-will-back-up = Vor einer Änderung sichert Muster das Volume, damit du zurückkehren kannst.
application-will-answer = Die Adresse ist { $url }
application-will-be-public = Sie bekommt auch https://{ $host } mit einem öffentlichen Zertifikat. Dafür braucht es den DNS-Eintrag: { $host } A { $address }
application-port-remapped = Port { $port } wird als { $new } veröffentlicht, weil Muster auf { $port } die Namen der Anwendungen bedient. Für einen anderen: --port { $port }=NUMMER
application-will-have-name = Der Name ist { $job }.local. Es gibt keinen Web-Port; für HTTPS gib einem Dienst das Label muster.web_port.
application-backups-beside = Die Backups von { $job } liegen dann nur auf { $machine } selbst und gingen mit diesem Rechner verloren. Lege woanders eine Kopie an: muster backup setup --second
application-backups-lost = Die Rechner oder Platten mit den Backups sind ausgefallen, daher lässt sich { $job } nicht sichern. Repariere sie, oder wähle einen anderen Ort: muster backup setup
application-no-backups = Es sind keine Backups eingerichtet, daher lässt sich { $job } weder wiederherstellen noch aktualisieren. Führe aus: muster backup setup
application-will-update = Muster sichert { $job } und startet die Anwendung mit diesen neueren Images:
application-will-go-back = { $job } kehrt zu den Images und Daten vom { $time } zurück. Was seitdem gespeichert wurde, wird auf dem Rechner beiseitegelegt.
application-may-use-newer = Hat die Registry ein Image gelöscht, wird das aktuelle seines Tags verwendet, das die Daten migrieren kann.
application-will-remove = { $job } wird gestoppt, und die Container werden entfernt.
application-will-keep-data = Die Daten bleiben in { $path } auf { $machine } und werden weiter gesichert. Stelle { $job } erneut bereit, um sie zu nutzen.
application-will-delete-data = Die Daten in { $path } auf { $machine } werden gelöscht. Vorhandene Backups bleiben.

## Results

result-application-is-current = { $machine } hat die neuesten Images seiner Tags.
result-application-updated = { $machine } läuft mit dem neuesten Stand von { $detail }.
result-application-went-back = { $machine } läuft mit den Images und Daten vom { $detail }.
result-application-removed = { $machine } ist entfernt. Die Daten bleiben erhalten.
result-application-deleted = { $machine } ist entfernt, und die Daten sind gelöscht.

## Why a machine does not fit

application-root-on-control-node = { $machine } ist der Steuerrechner, und die Freigabe dieser Anwendung umfasst dort keine Root-Rechte. Um sie zu erlauben, wähle ihn als Maschine (--on { $machine }); stelle sie vor einem Umzug mit dem Label muster.control_node=true bereit.
application-no-compose = Für { $machine } gibt es kein Paket mit Compose 2. Aktualisiere auf Debian 13, installiere dort Dockers eigene Pakete, oder wähle einen anderen Rechner.
application-folder-used = { $path } auf { $machine } gibt es schon. Verschiebe den Ordner, oder wähle einen anderen Namen (--name).
application-mounts-volume = Auf { $machine } überschneidet sich der eingebundene Pfad { $path } mit dem Ordner einer Anwendung. Nimm einen relativen Pfad wie ./data oder einen anderen Ordner.
application-mounts-backups = Auf { $machine } überschneidet sich der eingebundene Pfad { $path } mit Musters Backups. Nimm einen anderen Ordner.
application-subnet-taken = Das Subnetz { $subnet } überschneidet sich mit { $route } an { $device } von { $machine } und könnte den Rechner davon abschneiden. Wähle ein anderes Subnetz, oder entferne ipam und lass Docker wählen.
application-no-memory = { $machine } hat { $free } MiB Arbeitsspeicher für Jobs frei, nötig sind { $needed } MiB. Stoppe dort einen Job oder ein Modell, oder reserviere weniger (--memory).
application-no-jobs = { $machine } nimmt gerade keine Jobs an. Wecke den Rechner, oder gib ihn wieder frei. Ist er gerade erst zurück, warte ein paar Minuten.
application-obstacles = { $reasons }
application-https-taken = Auf { $machine } belegt { $owner } den Port 443, den HTTPS braucht. Wähle einen anderen Rechner, oder verzichte auf HTTPS: Gib einem Dienst das Label muster.web_port=0.
application-http-taken = Ein anderes Programm belegt Port 80 auf { $machine } und antwortet für http://{ $job }.local. Gib https:// ein, oder wähle einen anderen Rechner.
application-takes-http = { $job } belegt Port 80 auf { $machine } und antwortet deshalb für die http://-Namen aller Anwendungen dort. Ihre https://-Namen funktionieren weiter.
application-host-port-taken = Auf { $machine } braucht Musters nginx den Port { $port }, und im Netz des Hosts lässt sich kein Port umlegen. Wähle in den Einstellungen der Anwendung und im Label muster.web_port einen anderen, oder veröffentliche stattdessen Ports.
application-port-taken = Port { $port } auf { $machine } ist von { $owner } belegt. { $is_dns ->
        [1] Geräte fragen Namen nur auf diesem Port ab. Beende also dieses Programm, oder wähle einen anderen Rechner (--on).
       *[other] Veröffentliche ihn stattdessen als { $free } (--port { $port }={ $free }).
    }

## Errors

application-name-taken = Eine Anwendung kann nicht { $job } heißen: So heißt schon ein Job, ein Volume, ein Rechner oder Muster, oder der Name hat über 40 Zeichen.
application-name-taken-remedy = Wähle einen anderen Namen (--name).
application-owns-name = Der Job und das Volume { $job } gehören zu einer Compose-Anwendung.
application-owns-name-remedy = Nimm einen anderen Namen, oder lösche beide: muster job remove { $job } --delete-data
application-is-elsewhere = Die Daten von { $job } liegen auf { $machine }.
application-is-elsewhere-remedy = Verschiebe sie zuerst: muster volume move { $job } --to { $wanted }
application-other-cpu = Das Image { $image } ist für { $cpus } gebaut, aber die CPU von { $machine } ist { $own }.
application-other-cpu-remedy = Nimm ein Tag für { $own }, oder wähle einen Rechner mit passender CPU (--on).
application-no-image = { $machine } kann ein Image nicht laden: { $reason }.
application-no-image-remedy = Prüfe den Namen des Images sowie Verbindung und freien Platz des Rechners.
application-rate-limit = { $machine } hat das Abruflimit der Registry erreicht: { $reason }.
application-rate-limit-remedy = Versuche es später wieder, oder führe dort docker login als root aus; das kann das Limit erhöhen.
application-no-login = Die Registry verweigert { $machine } ein Image: { $reason }.
application-no-login-remedy = Für ein privates Image führe auf { $machine } docker login als root aus. Prüfe sonst den Namen des Images.
application-image-gone = { $machine } braucht ein festgelegtes Image, das seine Registry nicht mehr hat: { $reason }.
application-image-gone-remedy = Für das aktuelle Image des Tags ergänze muster volume restore oder muster volume move um --newer-images. Nach einem Deployment führe muster job update aus.
application-failed = Auf { $machine }: { $reason }
application-unhealthy = Funktionierende Container laufen weiter, und die Anwendung kann sich noch erholen. Die Ausgabe jedes Containers zeigt `muster job logs { $job }`. { $way ->
        [1] Zurück zu den früheren Images und Daten: muster job rollback { $job }
       *[0] Falls die Datei falsch ist, korrigiere sie und stelle sie erneut bereit.
    }
application-slow = Startet seit { $minutes } Min. ohne Absturz: { $names }. Ein erster Start oder eine Migration kann lange dauern; unterbrich das nicht.
application-detour = Der Name von { $job } führt zu Port { $port } von { $service }, weil Port { $guess } kein HTTP beantwortet. Sobald er es tut, etwa nach einer Einrichtung, führt der Name wieder dorthin. Das Label muster.web_port legt einen Port fest.
result-application-still-starting = { $machine } startet noch und migriert vielleicht seine Daten. Muster wartet nicht länger, lässt die Anwendung laufen und meldet einen Ausfall. Zum Mitlesen: muster job logs { $machine } --follow
application-runs-once = { $job } läuft nur einmal, auf dem Rechner mit seinen Daten.
application-unknown = { $job } stammt nicht aus einer Compose-Datei.
application-unknown-remedy = Ändere den Job mit muster job deploy, oder beende ihn mit muster job stop.
application-has-old-copy = { $machine } bietet noch eine alte Kopie der Daten von { $job } an.
application-has-old-copy-remedy = Schalte den Rechner ein und führe muster cluster repair aus, oder mustere ihn aus.
application-other-backup = Die Rückkehr würde ein Backup von { $job } einspielen, das nicht freigegeben wurde.
application-other-backup-remedy = Frage erneut: muster job rollback { $job }
application-container = { $name }: { $health ->
        [healthy] gesund
        [unhealthy] gestört
        [dead] ausgefallen
        [done] fertig
       *[starting] startet
    }{ $memory ->
        [0] {""}
       *[other] , { $memory } MiB
    }.
