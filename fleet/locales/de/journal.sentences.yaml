# The format is in docs/agent-developing.md. The paraphrases are model-written.
intents:
  log:
    help: Das Ende des Protokolls einer Maschine
    examples: [zeig mir das Log von lab-1]
    sentences:
      - "[<show>|lies|öffne] [letzte|letzten|neueste|neuesten] [zeilen] [vom|aus] <log> <of> <m> [an|vor]"
      - "[<show>|lies] <m> <log> [an]"
      - "[<show>|lies] [letzte|letzten|neueste|neuesten] <log> [an|vor]"
      - "was (steht|ist) (im|in) <log> <of> <m>"
      - "was sagt <log> <of> <m>"
    label: Das Systemprotokoll von {machine} zeigen
    paraphrases:
      [zeig mir das Log von lab-1, was steht im Journal von lab-1, Systemprotokoll von lab-1,
       die letzten Logzeilen von lab-1, ich will die Logs von lab-1 sehen, Systemlog von lab-1 anzeigen]
