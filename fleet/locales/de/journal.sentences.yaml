# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
rules:
  when: "([seit|von] {since}|[in|aus] letzten {since})"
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
    words: &filters
      priority: {fehler: err, fehlermeldungen: err, warnungen: warning}
      since: {heute: today, gestern: yesterday, stunde: 1h, woche: 7d, "# minuten": "#min", "# stunden": "#h",
              "# tagen": "#d"}
    paraphrases:
      [zeig mir das Log von lab-1, was steht im Journal von lab-1, Systemprotokoll von lab-1,
       die letzten Logzeilen von lab-1, ich will die Logs von lab-1 sehen, Systemlog von lab-1 anzeigen,
       zeig die Logs von nginx auf lab-1, was hat nginx auf lab-1 protokolliert,
       gab es seit gestern Fehler im Log von lab-1, Fehlermeldungen von lab-1 aus den letzten 2 Stunden,
       welche Warnungen stehen heute im Protokoll von lab-1]

  filtered_log:
    help: Das Protokoll einer Maschine nach Dienst, Dringlichkeit oder Zeit
    examples: [zeig das Log von ssh auf lab-1, zeig die Fehler auf lab-1 seit gestern]
    sentences:
      - "(<show>|lies) {unit} <log> <of> <m> [<when>] [an]"
      - "[<show>|lies] <log> (von|vom dienst) {unit} <of> <m> [<when>] [an]"
      - "(<show>|lies) {priority} [von {unit}] [im <log>] <of> <m> [<when>] [an]"
      - "(gibt|gab) es ([<when>] {priority} [im <log>] <of> <m>|{priority} [im <log>] <of> <m> <when>)"
      - "[<show>|lies] <log> <of> <m> <when> [an]"
    words: *filters
