# The paraphrases are model-written.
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
       starte auf lab-1 den nginx Dienst neu, nginx auf lab-1 durchstarten,
       nginx hängt auf lab-1 starte ihn neu, Neustart von nginx auf lab-1, starte einen Dienst auf lab-1 neu]
  start_service:
    help: Einen Dienst starten (fragt vorher)
    examples: ["starte den Dienst nginx auf lab-1"]
    sentences:
      - "(starte|starten sie) [dienst] {service} auf <m>"
      - "[dienst] {service} auf <m> starten"
    label: "{service} auf {machine} starten"
    cue:
      - (wirf|werf|mach|schalt)\w* .*(an|ein)|anwerfen|hochfahren|fahr\w* .*hoch|zum laufen|gestartet
    paraphrases:
      [starte den nginx Dienst auf lab-1, nginx auf lab-1 wieder starten, wirf nginx auf lab-1 an,
       starte auf lab-1 nginx, bring nginx auf lab-1 zum Laufen, fahr den Dienst nginx auf lab-1 hoch,
       mach nginx auf lab-1 wieder an, starte nginx auf lab-1 wieder]
  stop_service:
    help: Einen Dienst stoppen (fragt vorher)
    examples: ["stoppe den Dienst nginx auf lab-1"]
    sentences:
      - "(stoppe|stopp|beende) [dienst] {service} auf <m>"
      - "[dienst] {service} auf <m> (stoppen|beenden|anhalten)"
      - "(halt|halte) [dienst] {service} auf <m> an"
    label: "{service} auf {machine} stoppen"
    cue:
      - (ge)?stopp\w*|beend\w*|anhalten|halte?|(schalt|mach)\w* .*(ab|aus)|(ab|aus)schalten|\w*runter\w*
    paraphrases:
      [stopp den nginx Dienst auf lab-1, halte nginx auf lab-1 an, beende auf lab-1 nginx,
       schalte nginx auf lab-1 ab, mach nginx auf lab-1 aus, fahr den Dienst nginx auf lab-1 runter,
       nginx auf allen Rechnern abschalten, nginx soll auf lab-1 gestoppt werden,
       stoppe einen Dienst auf lab-1]
  enable_service:
    help: Einen Dienst mit dem Rechner starten (fragt vorher)
    examples: ["aktiviere den Dienst nginx auf lab-1"]
    sentences:
      - "aktiviere [dienst] {service} auf <m>"
      - "[dienst] {service} auf <m> aktivieren"
    label: "{service} auf {machine} beim Booten starten"
    cue:
      - aktivier\w+|^(?!.*\b(nicht|nie|kein)).*(automatisch|booten|hochfahren|systemstart|mitstarten)
    paraphrases:
      [nginx soll auf lab-1 beim Booten starten, aktiviere den nginx Dienst auf lab-1,
       lass nginx auf lab-1 automatisch starten, nimm nginx auf lab-1 in den Autostart auf,
       starte nginx auf lab-1 beim Hochfahren mit, nginx beim Systemstart auf lab-1 aktivieren]
  disable_service:
    help: Einen Dienst nicht mit dem Rechner starten (fragt vorher)
    examples: ["deaktiviere den Dienst nginx auf lab-1"]
    sentences:
      - "deaktiviere [dienst] {service} auf <m>"
      - "[dienst] {service} auf <m> deaktivieren"
    label: "{service} auf {machine} nicht beim Booten starten"
    cue:
      - deaktivier\w+|(nicht|aus dem) .*(automatisch|booten|hochfahren|systemstart|autostart|mitstarten)
      - (booten|hochfahren|systemstart) nicht
    paraphrases:
      [deaktiviere den nginx Dienst auf lab-1, nginx soll auf lab-1 nicht mehr automatisch starten,
       nimm nginx auf lab-1 aus dem Autostart, nginx auf lab-1 nicht mehr beim Booten starten,
       den Autostart von nginx auf lab-1 deaktivieren, nginx soll auf lab-1 beim Hochfahren nicht starten]
