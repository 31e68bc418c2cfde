# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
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
       which programs accept connections on lab-1, what's on port 80 on lab-1,
       is anything listening on 8080 on lab-1, who has port 22 open on lab-1,
       which process is bound to port 443 on lab-1, check whether port 80 is in use on lab-1,
       does lab-1 listen on port 22, which machines have port 80 open]

  reach:
    tool: check_reach
    help: Whether a machine can reach a host or a port (asks first)
    examples: [can lab-1 reach nas.lan, can lab-1 connect to 10.0.0.5 on port 445]
    sentences:
      - "(can|does) <m> [still] (reach|ping|resolve|connect to|talk to|get to) {host} [[on] port {port}]"
      - "(can|does) <m> [still] (reach|connect to) port {port} (of|on) {host}"
      - "ping {host} from <m>"
      - "is {host} [[on] port {port}] reachable from <m>"
    words:
      host: {internet: debian.org}
    label: Check whether {machine} can reach {host}
    cue:
      - reach\w*|ping\w*|connect\w*|see|talk|access|resolve\w*|internet|get (through )?to
    paraphrases:
      [check if lab-1 can reach xyz, can lab-1 see xyz, does lab-1 have internet access,
       is lab-1 connected to the internet, test the connection from lab-1 to xyz, from lab-1 ping xyz,
       is lab-1 able to connect to xyz on port 443, try to reach xyz from lab-1, can lab-1 access xyz,
       does xyz resolve on lab-1, does lab-1 get through to xyz, is the internet working on lab-1,
       have lab-1 ping xyz, see whether xyz is reachable from lab-1, can lab-1 get on the internet]
