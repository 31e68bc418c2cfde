# The paraphrases are model-written.
intents:
  restart:
    help: Eine Maschine neu starten (fragt vorher)
    examples: [starte lab-1 neu]
    sentences:
      - "(starte|start|starten sie|boote|boot) <m> [nochmal|noch] (neu|durch)"
      - "(starte|start|boote) neu"
      - "(neustart|neu starten|neustarten|rebooten)"
      - "<m> (neu starten|neustarten|rebooten|neu startest|neustart|durchstarten|neu booten|restarten)"
      - "(reboote|reboot|restart|restarte|neustart) [von|vom|für|auf] <m>"
      - "(fahre|fahr|fahren sie) <m> neu hoch"
      - "(mach|mache) [ein|einen] (neustart|reboot|restart) (von|vom|auf|bei|mit) <m>"
      - "(mach|mache|schalte|schalt) <m> aus und [wieder|dann wieder] (an|ein)"
    label: "{machine} neu starten"
    cue:
      - neu ?(ge|zu )?start\w*|start\w* .*neu|durchstart\w*|start\w* .*durch|neu booten
      - boote .*neu
    paraphrases:
      [starte lab-1 neu, lab-1 neu starten, lab-1 neustarten, lab-1 braucht einen Neustart,
       alle Rechner nacheinander neu starten, lab-1 einmal durchstarten, mach einen Neustart von lab-1,
       lab-1 rebooten, lab-1 hängt starte ihn neu, plane einen Neustart für lab-1, boote lab-1 neu,
       starte einen Rechner neu, einen Rechner neu starten,
       lab-1 durchstarten]

  power_off:
    help: Eine Maschine ausschalten (fragt vorher)
    examples: [schalte lab-1 aus, fahre lab-1 herunter]
    sentences:
      - "(schalte|schalt|schalten sie|mach|mache|stell|stelle) <m> (aus|ab)"
      - "(fahre|fahr|fahren sie) <m> (herunter|runter)"
      - "<m> (ausschalten|abschalten|herunterfahren|runterfahren|ausmachen|abstellen|stoppen|ausschaltest|abschaltest|herunterfährst|runterfährst|aus)"
      - "(stoppe|stopp|beende|shutdown) <m>"
    label: "{machine} ausschalten"
    cue:
      - aus(ge|zu)?(schalt|mach|knips)\w*|abschalt\w*|(he)?runter\w*|(schalt|mach|knips)\w* .*(aus|ab)
      - hosts? aus|schlafen
    paraphrases:
      [fahr lab-1 herunter, lab-1 runterfahren, schalte lab-1 aus, mach lab-1 aus, alle Rechner ausschalten,
       lab-1 abschalten, Feierabend fahr alle Rechner runter, lab-1 kann aus,
       lab-1 soll heruntergefahren werden, leg lab-1 schlafen, lab-1 ausmachen, alle Rechner herunterfahren,
       schalt lab-1 ab, ausschalten, herunterfahren, fahr einen Rechner runter]

  power_on:
    help: Eine Maschine einschalten (fragt vorher)
    examples: [schalte lab-1 ein]
    sentences:
      - "(schalte|schalt|schalten sie|mach|mache|stell|stelle) <m> [wieder] (an|ein)"
      - "(fahre|fahr|fahren sie) <m> [wieder] hoch"
      - "<m> (anschalten|einschalten|hochfahren|anmachen|aufwecken|starten|einschaltest|anschaltest)"
      - "(wecke|weck|starte|start|boote) <m> [auf]"
    label: "{machine} aufwecken"
    cue:
      - \w*weck\w*|(ein|an)(ge)?(schalt|mach|werf)\w*|hoch\w*|(schalt|mach|wirf|schmeiß)\w* .*(ein|an)
    paraphrases:
      [weck lab-1 auf, schalte lab-1 ein, mach lab-1 an, fahr lab-1 hoch, alle Rechner hochfahren, lab-1 aufwecken,
       lab-1 einschalten, wirf lab-1 an, lab-1 wieder anschalten, alle Rechner wecken,
       starte lab-1 per Wake-on-LAN, einschalten, aufwecken]
