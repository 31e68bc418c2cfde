# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  services:
    help: Welche Dienste einer Maschine gescheitert sind
    examples: [welche Dienste sind auf lab-1 gescheitert]
    sentences:
      - "welche dienste (sind|laufen) <of> <m> (gescheitert|kaputt|ausgefallen|fehlgeschlagen|nicht)"
      - "(laufen|sind) alle dienste <of> <m> [in ordnung|ok|gut]"
      - "[<show>] (gescheiterte|gescheiterten|kaputte|kaputten|fehlgeschlagene) dienste <of> <m> [an]"
      - "(<show> dienste <of> <m> [an]|welche dienste laufen auf <m>)"
    label: Die Dienste von {machine} zeigen
    paraphrases:
      [ist auf lab-1 ein Dienst abgestürzt, liste die Dienste auf lab-1, gibt es auf lab-1 fehlgeschlagene Dienste,
       welche Dienste hat lab-1]

  service:
    help: Ob ein Dienst auf einer Maschine läuft
    examples: [läuft nginx auf lab-1]
    sentences:
      - "läuft {service} [noch|schon] auf <m>"
      - "läuft auf <m> [noch|schon] {service}"
      - "ist {service} auf <m> [noch|schon] (aktiv|gestartet|an)"
    label: Prüfen, ob {service} auf {machine} läuft
    paraphrases:
      [läuft nginx auf lab-1, ist der Dienst nginx auf lab-1 aktiv, prüf ob nginx auf lab-1 noch läuft,
       Status von nginx auf lab-1, ist nginx auf lab-1 gestartet, läuft auf lab-1 der nginx Dienst,
       läuft nginx irgendwo, auf welchen Rechnern läuft nginx, wie geht es dem Dienst nginx auf lab-1,
       läuft der nginx Dienst noch]

  processes:
    help: Womit eine Maschine beschäftigt ist
    examples: [warum ist lab-1 so langsam]
    sentences:
      - "(warum|wieso|weshalb) ist <m> [so|sehr] (langsam|träge|beschäftigt|laut|heiß|lahm)"
      - "was (frisst|braucht|verbraucht|belegt) [so viel|so|viel] (cpu|leistung) <of> <m>"
      - "welche (prozesse|programme) (laufen|sind) <of> <m> [aktiv]"
      - "[<show>] prozesse <of> <m> [an]"
      - "was (macht|tut) <m> [so]"
      - "womit ist <m> beschäftigt"
    label: Die größten Prozesse auf {machine} zeigen
    words:
      by: {speicher: memory, arbeitsspeicher: memory}
    paraphrases:
      [welche Prozesse laufen auf lab-1, was frisst die CPU auf lab-1,
       welcher Prozess braucht auf lab-1 den meisten Speicher, was lastet lab-1 so aus,
       zeig die Top Prozesse von lab-1, was verbraucht auf lab-1 so viel RAM]

  processes_by_memory:
    help: Was den Arbeitsspeicher einer Maschine belegt
    examples: [was frisst so viel RAM auf lab-1]
    sentences:
      - "was (frisst|braucht|verbraucht|belegt) [so viel|so|viel] (ram|speicher|arbeitsspeicher) <of> <m>"
      - "(was|welcher prozess) (frisst|braucht|verbraucht|belegt) auf <m> (so viel|meisten) (ram|speicher|arbeitsspeicher)"

  users:
    help: Wer auf einer Maschine angemeldet ist
    examples: [wer ist auf lab-1 angemeldet]
    sentences:
      - "(wer|ist jemand|ist wer) [ist] (auf|an|bei) <m> [angemeldet|eingeloggt|drauf]"
      - "wer (nutzt|benutzt) <m>"
    label: Zeigen, wer auf {machine} angemeldet ist
    paraphrases:
      [welche Benutzer sind auf lab-1 eingeloggt, zeig die Sitzungen auf lab-1, sitzt jemand an lab-1,
       wer ist eingeloggt, arbeitet noch jemand, wer ist auf lab-1 angemeldet, ist jemand an lab-1 eingeloggt]
