## Arguments of a call that its title leaves out

argument-on = Mit der Option „{ $label }“.
argument-label-machine = Rechner
argument-label-limit = Rechner
argument-label-tags = Nur die Aufgaben mit den Tags
argument-label-name = Name
argument-label-command = Befehl
argument-label-seconds = Zeitlimit in Sekunden
argument-label-count = Anzahl
argument-label-disk = Platte
argument-label-when = Zeit
argument-label-key = Schlüssel
argument-label-group = Gruppe
argument-label-model = Modell
argument-label-check = Nur prüfen
argument-label-force = Erzwingen
argument-label-reboot = Bei Bedarf neu starten
argument-label-as_copy = Als zweite Kopie
