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
