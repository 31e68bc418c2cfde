intents:
  start_job:
    help: Einen gestoppten Job wieder starten (fragt vorher)
    examples: [starte den Job web wieder]
    sentences:
      - "(starte|start) [gestoppten] job {name} [wieder]"
      - "[gestoppten] job {name} [wieder] starten"

  scale_group:
    help: Eine Gruppe eines Jobs skalieren (fragt vorher)
    examples: [skaliere die Gruppe main von web auf 3]
    sentences:
      - "skaliere gruppe {group} (von|vom|in|im) [job] {name} auf {count} [instanzen]"
