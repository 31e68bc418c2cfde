# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  ports:
    help: Welche Ports auf einer Maschine offen sind
    examples: [welche Ports sind auf lab-1 offen, was lauscht auf Port 80 von lab-1]
    sentences:
      - "welche ports sind (<of> <m> (offen|geöffnet|belegt)|(offen|geöffnet|belegt) <of> <m>)"
      - "(welche ports hat <m> (offen|geöffnet)|auf welchen ports (lauscht|hört) <m>)"
      - "[<show>] [offene|offenen] ports <of> <m> [an]"
      - "(was|wer) (lauscht|läuft|hört) (auf port {port} <of> <m>|auf <m> auf port {port})"
      - "(was|wer) (belegt|benutzt) port {port} <of> <m>"
      - "ist port {port} <of> <m> (offen|belegt|frei)"
    label: Die offenen Ports von {machine} zeigen
    paraphrases:
      [welche Ports sind auf lab-1 offen, worauf lauscht lab-1, hat lab-1 offene Ports,
       liste die TCP Ports von lab-1, welche Programme nehmen auf lab-1 Verbindungen an,
       ist auf lab-1 Port 80 offen, welches Programm belegt auf lab-1 den Port 443,
       lauscht etwas auf Port 22 von lab-1, was hängt auf lab-1 an Port 8080]

  reach:
    help: Ob eine Maschine einen Host oder Port erreicht (fragt vorher)
    examples: [erreicht lab-1 nas.lan, kann lab-1 10.0.0.5 auf Port 445 erreichen]
    sentences:
      - "erreicht <m> [noch] {host} [[auf] port {port}]"
      - "kann <m> {host} [[auf] port {port}] [noch] (erreichen|anpingen|pingen|auflösen)"
      - "(ping|pinge) {host} von <m> [aus] [an]"
      - "ist {host} [[auf] port {port}] von <m> [aus] erreichbar"
    label: Prüfen, ob {machine} {host} erreicht
    cue:
      - erreich\w+|\w*ping\w*|verbind\w+|komm\w+|sieht|zugreifen|internet\w*
    paraphrases:
      [prüf ob lab-1 xyz erreicht, kommt lab-1 ins Internet, hat lab-1 Internet,
       teste die Verbindung von lab-1 zu xyz, kann sich lab-1 mit xyz auf Port 443 verbinden,
       kommt lab-1 an xyz ran, ping von lab-1 aus xyz an, kann lab-1 auf xyz zugreifen]
