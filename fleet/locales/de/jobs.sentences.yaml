# The paraphrases are model-written.
intents:
  restart_job:
    help: Einen Job auf dem Cluster neu starten (fragt vorher)
    examples: ["starte den Job web neu"]
    sentences:
      - "(starte|start) job {name} neu"
      - "(starte|start) [job] {name} (auf|im) cluster neu"
    label: Den Job {name} neu starten
    cue:
      - neu ?(ge|zu )?start\w*|start\w* .*neu|durchstart\w*|start\w* .*durch|neu booten
      - boote .*neu
    paraphrases:
      [starte web neu, den Job web neu starten, web durchstarten, web braucht einen Neustart, web neustarten]

  scale_job:
    help: Einen Job mehrmals zugleich ausführen (fragt vorher)
    examples: [skaliere web auf 3]
    sentences:
      - "skaliere [job] {name} auf {count}"
    label: "{count} Instanzen von {name} ausführen"
    cue:
      - \w*skalier\w*|instanz\w*|kopien?|auf 3|3 laufen
    paraphrases:
      [skaliere web auf 3, ich will 2 Instanzen von web, web auf 4 Instanzen hochskalieren, lass web 3 mal laufen,
       reduziere web auf 1 Instanz, web soll mit 2 Kopien laufen, fahr web auf 3 Instanzen hoch, skaliere web]

  roll_back_job:
    help: Einen Job auf die letzte Version zurücksetzen, die lief (fragt vorher)
    examples: [setz web zurück]
    sentences:
      - "(setz|setze) [job] {name} zurück"
    label: Den Job {name} zurückrollen
    cue:
      - zurück\w*|rückgängig|vorherige\w*
    paraphrases:
      [roll web zurück, setz web auf die vorherige Version zurück, mach das letzte Deployment von web rückgängig,
       web zurückrollen, zurück zur alten Version von web, Rollback für web]

  stop_job:
    help: Einen Job auf dem Cluster anhalten (fragt vorher)
    examples: [stoppe web auf dem Cluster]
    sentences:
      - "(stoppe|stopp|beende|halte) [job] {name} (auf|im) [meinem|unserem] cluster [an]"
      - "(stoppe|stopp|beende) job {name}"
    label: Den Job {name} stoppen
    cue:
      - beend\w*|anhalten|halte|abschalt\w*|schalt\w* .*(ab|aus)|\w*runter\w*|vom netz
    paraphrases:
      [stoppe web, beende den Job web, halt web an, web abschalten, nimm web offline, Job web stoppen,
       fahr web runter, web anhalten]

  start_job:
    help: Einen gestoppten Job wieder starten (fragt vorher)
    examples: [starte den Job web wieder]
    sentences:
      - "(starte|start) [gestoppten] job {name} [wieder]"
      - "[gestoppten] job {name} [wieder] starten"
    label: Den Job {name} wieder starten
    cue:
      - wieder|fortsetzen|fort
    paraphrases:
      [starte web wieder, setz den Job web fort, schalte web wieder ein, web wieder starten, fahr web wieder hoch]

  scale_group:
    help: Eine Gruppe eines Jobs skalieren (fragt vorher)
    examples: [skaliere die Gruppe main von web auf 3]
    sentences:
      - "skaliere gruppe {group} (von|vom|in|im) [job] {name} auf {count} [instanzen]"
