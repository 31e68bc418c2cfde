# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  restart_service:
    tool: restart_service
    help: Restart a service (asks first)
    examples: ["restart nginx on lab-1"]
    sentences:
      - "restart [service] {service} [service] (on|in) <m>"
    label: Restart {service} on {machine}
    cue:
      - reboot\w*|restart\w*|bounce|cycle|reset|kick|off and (back )?on|fresh (boot|start)
    paraphrases:
      [restart nginx on lab-1, bounce the nginx service on lab-1, give nginx a kick on lab-1,
       nginx on lab-1 needs a restart, cycle the nginx daemon on all machines, nginx is stuck on lab-1 restart it,
       systemctl restart nginx on lab-1, on lab-1 restart nginx, restart lab-1's nginx, kick nginx on lab-1,
       have nginx restarted on all machines, reboot the nginx service on lab-1, restart the nginx service,
       restart nginx everywhere, restart a service on lab-1, restart a service, nginx restart lab-1]
  start_service:
    tool: start_service
    help: Start a service (asks first)
    examples: ["start nginx on lab-1"]
    sentences:
      - "(start|launch) [service] {service} [service] on <m>"
    label: Start {service} on {machine}
    cue:
      - start\w*|launch|(bring|fire|spin|get) .*(up|running|going)|(turn|switch) .*on|resume|running
    paraphrases:
      [start the nginx service on lab-1, fire up nginx on lab-1, bring nginx back up on lab-1,
       get nginx running on lab-1, launch the nginx daemon on all machines, nginx is down on lab-1 start it,
       turn nginx on on lab-1, start nginx again on lab-1, on lab-1 start nginx,
       I need nginx started on lab-1, start up nginx on lab-1, spin up nginx on lab-1,
       start the nginx service, switch on the nginx service on lab-1, start nginx everywhere,
       start a service on lab-1]
  stop_service:
    tool: stop_service
    help: Stop a service (asks first)
    examples: ["stop the service nginx on lab-1"]
    sentences:
      - "stop [service] {service} [service] on <m>"
    label: Stop {service} on {machine}
    cue:
      - stop\w*|kill|halt|terminate|end|shut\w*|(take|bring) .*down|(turn|switch) .*off
    paraphrases:
      [stop the nginx service on lab-1, shut down nginx on lab-1, kill nginx on lab-1, turn off nginx on lab-1,
       take nginx down on lab-1, halt the nginx daemon on all machines, on lab-1 stop nginx,
       I want nginx stopped on lab-1, switch the nginx service off on lab-1, stop nginx on lab-1 for now,
       shut nginx off on lab-1, stop the nginx service, stop nginx everywhere, terminate lab-1's nginx,
       stop a service on lab-1]
  enable_service:
    tool: enable_service
    help: Start a service at boot (asks first)
    examples: ["enable nginx on lab-1"]
    sentences:
      - "enable [service] {service} [service] [at boot] on <m>"
      - "(start|let) [service] {service} [start] (at|on) (boot|startup) on <m>"
    label: Start {service} at boot on {machine}
    cue:
      - enabl\w+|^(?!.*\b(not|dont|never|no|stop|keep|prevent|nicht)\b).*(auto ?start\w*|boot\w*|startup|automatically)
    paraphrases:
      [enable the nginx service on lab-1, make nginx start at boot on lab-1, have nginx start automatically on lab-1,
       nginx should come up on startup on lab-1, autostart nginx on all machines,
       set nginx to start on boot on lab-1, make sure nginx starts after a reboot on lab-1,
       add nginx to the autostart on lab-1, I want nginx to run whenever lab-1 boots,
       enable nginx at startup on lab-1, turn on autostart for nginx on lab-1, enable nginx]
  disable_service:
    tool: disable_service
    help: Do not start a service at boot (asks first)
    examples: ["disable nginx on lab-1"]
    sentences:
      - "disable [service] {service} [service] [at boot] on <m>"
    label: Do not start {service} at boot on {machine}
    cue:
      - disabl\w+|deactivate|(stop|keep|prevent|not|dont|shouldnt|longer|off|out of|remove) .*(auto ?start\w*|boot\w*|startup|automatically)
    paraphrases:
      [disable the nginx service on lab-1, stop nginx from starting at boot on lab-1,
       nginx should no longer start automatically on lab-1, take nginx out of the autostart on lab-1,
       turn off autostart for nginx on lab-1, deactivate nginx on all machines,
       don't let nginx start on boot on lab-1, disable nginx at startup on lab-1,
       remove nginx from startup on lab-1, nginx should not start at boot on lab-1, disable nginx,
       keep nginx from launching on startup on lab-1, I don't want nginx starting automatically on lab-1,
       nginx mustn't come up at boot on lab-1]
