intents:
  forget_disk:
    help: Bestätigen, dass eine Platte ausgebaut ist (fragt vorher)
    examples: ["ich habe die Platte sdb aus lab-1 ausgebaut"]
    sentences:
      - "ich habe platte {disk} aus <m> (ausgebaut|entfernt)"
