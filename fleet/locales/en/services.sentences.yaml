# The format is in docs/agent-developing.md. The paraphrases are model-written.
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
       restart nginx everywhere]
  start_service:
    tool: start_service
    help: Start a service (asks first)
    examples: ["start nginx on lab-1"]
    sentences:
      - "(start|launch) [service] {service} [service] (on|in) <m>"
  stop_service:
    tool: stop_service
    help: Stop a service (asks first)
    examples: ["stop the service nginx on lab-1"]
    sentences:
      - "stop [service] {service} [service] (on|in) <m>"
  enable_service:
    tool: enable_service
    help: Start a service at boot (asks first)
    examples: ["enable nginx on lab-1"]
    sentences:
      - "enable [service] {service} [service] [at boot] (on|in) <m>"
      - "(start|let) [service] {service} [start] (at|on) (boot|startup) on <m>"
  disable_service:
    tool: disable_service
    help: Do not start a service at boot (asks first)
    examples: ["disable nginx on lab-1"]
    sentences:
      - "disable [service] {service} [service] [at boot] (on|in) <m>"
