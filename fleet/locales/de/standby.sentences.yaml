texts: {}
intents:
  show_standby:
    help: Was passiert, wenn der Steuerrechner ausfällt
    examples: [was passiert wenn der Steuerrechner ausfällt, wer ist der Ersatzrechner]
    sentences:
      - "(was (passiert|geschieht|verliere ich|verlieren wir)|wer übernimmt) wenn (der steuerrechner|muster|dein (pc|rechner)) (ausfällt|stirbt|kaputtgeht|kaputt geht)"
      - "(wer|was|welcher (pc|rechner)|welche maschine) ist der (ersatzrechner|standby)"
      - "(gibt es|habe ich|haben wir) einen (ersatzrechner|standby)"
      - "ist der (ersatzrechner|standby) (bereit|aktuell|in ordnung)"
      - "(zeig|zeige) [mir] den (ersatzrechner|standby)"
      - "(gab es eine übernahme|was ging bei der übernahme verloren|wann war die [letzte] übernahme)"
