# The format is in docs/agent-developing.md. The paraphrases are model-written.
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
       liste die TCP Ports von lab-1, welche Programme nehmen auf lab-1 Verbindungen an]

  reach:
    help: Ob eine Maschine einen Host oder Port erreicht (fragt vorher)
    examples: [erreicht lab-1 nas.lan, kann lab-1 10.0.0.5 auf Port 445 erreichen]
    sentences:
      - "erreicht <m> [noch] {host} [[auf] port {port}]"
      - "kann <m> {host} [[auf] port {port}] [noch] (erreichen|anpingen|pingen|auflösen)"
      - "(ping|pinge) {host} von <m> [aus] [an]"
      - "ist {host} [[auf] port {port}] von <m> [aus] erreichbar"
