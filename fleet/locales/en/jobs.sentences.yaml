# The format is in docs/agent-developing.md.
intents:
  start_job:
    tool: start_job
    help: Start a stopped job again (asks first)
    examples: [start the job web]
    sentences:
      - "(start|resume) [stopped] job {name} [again]"
      - "(start|resume) [stopped] {name} job [again]"
      - "start [job] {name} again (on|in) [my|our] cluster"

  scale_group:
    tool: flow_scale_expert
    help: Scale one task group of a job (asks first)
    examples: [scale group main of web to 3]
    sentences:
      - "scale [task] group {group} (of|in) [job] {name} to {count} [instances|copies]"
      - "scale {group} group (of|in) [job] {name} to {count} [instances|copies]"
      - "scale [job] {name} [task] group {group} to {count} [instances|copies]"
