# Data for recognising and speaking German. `agent_app/speech/language.py` describes the keys.
voice: de_DE-thorsten-medium
prompt: >-
  Welche PCs warten? Richte {0} ein. Zeige die gescheiterten Läufe. Aktualisiere {1}.
  Führe das Playbook auf {2} aus. Installiere vlc auf {0}. Starte {1} neu. Wie geht es dem Cluster?
homophones: {zwo: "2", sex: "6"}
articles: [der, die, das, den, dem, einen, einem]
never_corrected: [nicht, nein, nie]
misheard:
  engine x: nginx
  h top: htop
  play book: Playbook
pronunciations:
  ≈: sind etwa
  °F: Grad Fahrenheit
  km/h: Kilometer pro Stunde
  km: Kilometer
  cm: Zentimeter
  ml: Milliliter
  kg: Kilogramm
  nginx: Endschin Ex
  htop: H top
  GB: Gigabyte
  GiB: Gigabyte
  MB: Megabyte
  MiB: Megabyte
  TB: Terabyte
  z. B.: zum Beispiel
  TODO.md: der Aufgabenliste
link: Link
rest: Der Rest steht im Chat.
rest_by_ear: Das war die Kurzfassung.
unspeakable: Das kann ich nicht vorlesen. Frag mich auf der Seite.
