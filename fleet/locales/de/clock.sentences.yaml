intents:
  set_timezone:
    help: Die Zeitzone einstellen (fragt vorher)
    examples: ["stelle die Zeitzone von lab-1 auf Europe/Berlin"]
    sentences:
      - "(stelle|stell|setze|setz|ändere) zeitzone (von|auf|für) <m> auf {zone} [ein|um]"
      - "zeitzone (von|auf|für) <m> auf {zone} (stellen|setzen|ändern|einstellen|umstellen)"
      - "zeitzone {zone} (auf|für) <m> [einstellen|setzen]"
