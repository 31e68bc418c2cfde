## Deploying a job

page-deploy-help = Nichts ändert sich, bevor du den Plan gesehen und ihm zugestimmt hast.
page-deploy-again-title = { $job } bearbeiten und ausrollen
page-deploy-operators-only = Nur Operatoren können Anwendungen und Jobs hinzufügen oder ändern.
page-deploy-file = Job-Datei
page-deploy-source = Quelle der Datei
page-deploy-pasted = Einfügen oder hochladen
page-deploy-site-jobs = Dein Site-Ordner
page-deploy-site-help = Muster liest diese Job-Datei und die Dateien, die sie einbindet, aus ihrem Ordner.
page-deploy-text = Text der Job-Datei
page-deploy-placeholder = Füge eine Compose-Datei ein, oder einen Nomad-Job in HCL oder JSON.
page-deploy-upload = Datei hochladen
page-deploy-too-large = { $name } ist größer als { $size } MiB, die Grenze für diese Datei.
page-deploy-go-to-line = Zu Zeile { $number }
page-deploy-variables = Variablen
page-deploy-expression = Eine Liste oder Map in HCL
page-deploy-secret = Geheim
page-deploy-secret-help = Geheim: wird nicht wieder angezeigt
page-deploy-secret-remove = Entfernen
page-deploy-secret-kept = Leer lassen, um es zu behalten
page-deploy-plan = Plan anzeigen
page-deploy-plan-of = Änderungen an { $job }
page-deploy-plan-new = Neuer Job { $job }
page-deploy-no-changes = Der Job entspricht schon dieser Datei.
page-deploy-update_new = neu
page-deploy-update_replaced = ersetzt
page-deploy-update_updated = ohne Neustart aktualisiert
page-deploy-update_moved = verschoben
page-deploy-update_stopped = gestoppt
page-deploy-now = Ausrollen
page-deploy-anyway = Ausrollen und warten lassen
page-deploy-open-job = Job öffnen
page-deploy-generate = Erzeugen
page-deploy-reveal = Aufdecken

## Compose files

page-compose-files = Dateien daneben
page-compose-files-help = Füge .env und andere Dateien hinzu, die die Compose-Datei liest oder einbindet. Pfade beginnen in ihrem Ordner.
page-compose-add-file = Datei hinzufügen
page-compose-remove-file = Datei entfernen
page-compose-new-file = Neue Datei
page-compose-edit-file = Datei bearbeiten
page-compose-file-text = Text von { $path }
page-compose-skip-backup = { $path } nicht sichern
page-compose-skip-cache = { $path } nicht sichern (Vorschlag: Zwischenspeicher)
page-compose-skip-models = { $path } nicht sichern (Vorschlag: Modelle)
page-compose-skip-recordings = { $path } nicht sichern (Vorschlag: Aufnahmen)
page-compose-left-out = Nicht gesichert: { $paths }
page-compose-back-up = Auch { $path } sichern
page-compose-path = Pfad der Datei
page-compose-choices = Anwendung
page-compose-automatic = Automatisch
page-compose-overwrite = { $path } mit meiner Fassung überschreiben
page-compose-memory = Zu reservierender Arbeitsspeicher in MiB
page-compose-port = Port { $port } veröffentlichen als
page-compose-summary = Überblick
page-compose-root = Diese Anwendung kann ihre Maschine übernehmen, samt allen Daten dort. Zur Freigabe tippst du ihren Namen ein.
page-compose-slow = Sie startet seit { $minutes } Min. und ist nicht abgestürzt. Ein erster Start oder ein Update kann lange dauern, weil sie ihre Daten vorbereitet. Lass sie laufen.
page-compose-detour = Ihre Adresse führt vorerst zu Port { $port } von { $service }, weil der übliche Port { $guess } keine Seite zeigt. Viele Anwendungen tun das, bis du sie eingerichtet hast. Die Adresse kehrt von selbst zu Port { $guess } zurück.
page-compose-containers = Container
page-container_starting = startet
page-container_healthy = gesund
page-container_unhealthy = gestört
page-container_dead = ausgefallen
page-container_done = fertig
page-action_update-job = Aktualisieren
page-action_remove-job = Entfernen
page-parameter_delete-data = Auch die Daten löschen. Backups bleiben
page-compose-open-form = Formular öffnen

## Host volumes

page-host-volumes = Host-Volumes
page-host-volume-missing = Auf keinem Rechner
page-host-volume-first = Der Job kann erst starten, wenn ein Rechner seine Volumes hat.
page-host-volume-help = Jobs mit dem Volume { $volume } laufen auf diesem Rechner und speichern ihre Daten in diesem Ordner.
page-parameter_volume = Volume
page-parameter_path = Pfad
page-parameter_new-name = Neuer Name
page-parameter_owner = Besitzer des Ordners
page-action_add-volume = Volume anlegen
page-action_remove-volume = Volume entfernen

## A job's page

page-musters-jobs = Musters eigene Jobs
page-no-own-jobs = Hier läuft keiner deiner eigenen Jobs.
page-tab_instances = Übersicht
page-tab_definition = Definition
page-tab_versions = Versionen
page-tab_events = Ereignisse
page-tab_usage = Verbrauch
page-job-edit = Bearbeiten und neu ausrollen
page-job-edit-version = Diese Version ausrollen …
page-job-no-source = Nomad hat für diese Version keine Job-Datei; dies ist sein JSON des Jobs.
page-job-version = Version { $number }
page-job-version-current = Aktuell
page-job-version-stable = Stabil
page-job-version-stopped = Gestoppt
page-job-no-versions = Die früheren Versionen wurden nach dem Stoppen gelöscht.
page-job-no-events = In letzter Zeit ist nichts geschehen.
page-job-no-usage = Nichts läuft.
page-job-cpu = CPU
page-job-usage-of = { $used } von { $reserved } reserviert
