intents:
  forget_disk:
    help: Bestätigen, dass eine Platte ausgebaut ist (fragt vorher)
    examples: ["ich habe die Platte sdb aus lab-1 ausgebaut"]
    sentences:
      - "ich habe platte {disk} aus <m> (ausgebaut|entfernt)"

  drives:
    help: Die Platten, die an einen Rechner angeschlossen sind
    examples: [zeige die ungenutzten Laufwerke von lab-1]
    sentences:
      - "(zeig|zeige) (ungenutzte|ungenutzten|angeschlossene|angeschlossenen) (laufwerke|platten) (von|auf) <m>"
