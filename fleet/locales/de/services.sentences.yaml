intents:
  restart_service:
    help: Einen Dienst neu starten (fragt vorher)
    examples: ["starte nginx auf lab-1 neu"]
    sentences:
      - "(starte|start|starten sie) [dienst] {service} (auf|im) <m> neu"
      - "[dienst] {service} (auf|im) <m> (neu starten|neustarten)"
    label: "{service} auf {machine} neu starten"
    cue:
      - neu ?(ge|zu )?start\w*|start\w* .*neu|durchstart\w*|start\w* .*durch|neu booten
      - boote .*neu
    paraphrases:
      [starte nginx auf lab-1 neu, nginx auf lab-1 neu starten, den Dienst nginx auf allen Rechnern neustarten,
       starte auf lab-1 den nginx Dienst neu, nginx auf lab-1 durchstarten, nginx hängt auf lab-1 starte ihn neu,
       Neustart von nginx auf lab-1]
  start_service:
    help: Einen Dienst starten (fragt vorher)
    examples: ["starte den Dienst nginx auf lab-1"]
    sentences:
      - "(starte|starten sie) [dienst] {service} (auf|im) <m>"
      - "[dienst] {service} (auf|im) <m> starten"
  stop_service:
    help: Einen Dienst stoppen (fragt vorher)
    examples: ["stoppe den Dienst nginx auf lab-1"]
    sentences:
      - "(stoppe|stopp|beende) [dienst] {service} (auf|im) <m>"
      - "[dienst] {service} (auf|im) <m> (stoppen|beenden|anhalten)"
  enable_service:
    help: Einen Dienst mit dem Rechner starten (fragt vorher)
    examples: ["aktiviere den Dienst nginx auf lab-1"]
    sentences:
      - "aktiviere [dienst] {service} (auf|im) <m>"
      - "[dienst] {service} (auf|im) <m> aktivieren"
  disable_service:
    help: Einen Dienst nicht mit dem Rechner starten (fragt vorher)
    examples: ["deaktiviere den Dienst nginx auf lab-1"]
    sentences:
      - "deaktiviere [dienst] {service} (auf|im) <m>"
      - "[dienst] {service} (auf|im) <m> deaktivieren"
