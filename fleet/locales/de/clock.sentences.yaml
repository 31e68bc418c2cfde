# The paraphrases are model-written.
intents:
  set_timezone:
    help: Die Zeitzone einstellen (fragt vorher)
    examples: ["stelle die Zeitzone von lab-1 auf Europe/Berlin"]
    sentences:
      - "(stelle|stell|setze|setz|ändere) zeitzone (von|auf|für) <m> auf {zone} [ein|um]"
      - "zeitzone (von|auf|für) <m> auf {zone} (stellen|setzen|ändern|einstellen|umstellen)"
      - "zeitzone {zone} (auf|für) <m> [einstellen|setzen]"
    words:
      zone: {deutsche: Europe/Berlin, deutschland: Europe/Berlin, berliner: Europe/Berlin, wien: Europe/Vienna,
             wiener: Europe/Vienna, zürich: Europe/Zurich, rom: Europe/Rome, tokio: Asia/Tokyo}
    label: Die Zeitzone von {machine} auf {zone} stellen
    cue:
      - zeitzone|uhr(en|zeit)?|(xyz|deutsche|berliner|wiener) zeit
    paraphrases:
      [stell die Zeitzone auf allen Rechnern auf xyz, ändere auf lab-1 die Zeitzone zu xyz,
       lab-1 soll die Zeitzone xyz verwenden, stell lab-1 auf xyz Zeit um, setz überall die Zeitzone xyz,
       stell die Uhr von lab-1 auf xyz, ändere die Zeitzone von lab-1, die Zeitzone auf xyz umstellen,
       stell lab-1 auf deutsche Zeit,
       lab-1 soll mit xyz Zeit laufen]
