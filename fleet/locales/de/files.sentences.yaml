# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  space:
    help: Was die Platten einer Maschine füllt
    examples: [was füllt die Platte von lab-1, was belegt so viel Platz in /var auf lab-1]
    sentences:
      - "was füllt ((platte|platten|festplatte) <of> <m>|{folder} auf <m>)"
      - "was (belegt|braucht|frisst|verbraucht) [so viel|ganzen|meisten] (platz|speicherplatz|plattenplatz) [in {folder}] <of> <m>"
      - "was (belegt|braucht|frisst|verbraucht) auf <m> [in {folder}] [so viel|ganzen|meisten] (platz|speicherplatz|plattenplatz)"
      - "[<show>|was sind] (größte|größten) (dateien|ordner|verzeichnisse) [in {folder}] <of> <m> [an]"
    label: Zeigen, was die Platten von {machine} füllt
    paraphrases:
      [was füllt die Platte von lab-1, such die größten Ordner auf lab-1, wo ist der ganze Platz auf lab-1 hin,
       gibt es riesige Dateien auf lab-1, welche Verzeichnisse sind auf lab-1 so groß,
       was nimmt auf lab-1 so viel Platz weg, warum ist die Platte von lab-1 so voll,
       wie groß ist /home auf lab-1, was belegt den Speicherplatz auf lab-1]

  file:
    help: Eine Datei auf einer Maschine lesen
    examples: [zeig mir /etc/fstab auf lab-1]
    sentences:
      - "(<show>|lies|öffne) [inhalt [von]] [datei|ordner] {path} <of> <m> [an|vor]"
      - "was (steht|ist|liegt) (in|im) [datei|ordner] {path} <of> <m>"
      - "was (steht|ist|liegt) auf <m> (in|im) [datei|ordner] {path}"
    words:
      tail: {ende: true, letzten zeilen: true}
    label: "{path} auf {machine} zeigen"
    paraphrases:
      [ich will /etc/hosts auf lab-1 sehen, was steht auf lab-1 in der /etc/hosts,
       gib die Datei /etc/hosts von lab-1 aus, zeig auf lab-1 den Inhalt von /etc/hosts,
       welche Dateien liegen in /etc auf lab-1, wie sieht /etc/hosts auf lab-1 aus,
       die letzten Zeilen aus /var/log/x auf lab-1]

  file_end:
    help: Das Ende einer Datei auf einer Maschine lesen
    examples: [zeig das Ende von /proc/mounts auf lab-1]
    sentences:
      - "[<show>|lies] (ende|letzten zeilen|letzte zeilen) [von] [datei] {path} <of> <m> [an|vor]"
