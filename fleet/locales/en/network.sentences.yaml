# The format is in docs/agent-developing.md. The paraphrases are model-written.
intents:
  ports:
    tool: list_ports
    help: Which ports are open on a machine
    examples: [which ports are open on lab-1, what is listening on port 80 on lab-1]
    sentences:
      - "(which|what) ports are (open|listening|in use) <of> <m>"
      - "(which|what) ports (is <m> listening on|does <m> (have open|listen on))"
      - "[<show>|<what>|check] [open|listening] ports <of> <m>"
      - "(<what>|who is) (listening|running) on port {port} <of> <m>"
      - "(<what>|who is) listening on <m>"
      - "(<what> using|what uses) port {port} <of> <m>"
      - "is port {port} (open|in use|free|taken) <of> <m>"
    label: Show the open ports of {machine}
    paraphrases:
      [which ports are open on lab-1, what is lab-1 listening on, list the listening sockets of lab-1,
       any open ports on lab-1, what ports does lab-1 expose, netstat for lab-1, show the TCP ports of lab-1,
       which programs accept connections on lab-1]

  reach:
    tool: check_reach
    help: Whether a machine can reach a host or a port (asks first)
    examples: [can lab-1 reach nas.lan, can lab-1 connect to 10.0.0.5 on port 445]
    sentences:
      - "(can|does) <m> [still] (reach|ping|resolve|connect to|talk to|get to) {host} [[on] port {port}]"
      - "(can|does) <m> [still] (reach|connect to) port {port} (of|on) {host}"
      - "ping {host} from <m>"
      - "is {host} [[on] port {port}] reachable from <m>"
