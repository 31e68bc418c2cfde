# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  restart_job:
    tool: flow_restart_job
    help: Restart a job on the cluster (asks first)
    examples: ["restart the web job"]
    sentences:
      - "restart (job {name}|{name} job)"
      - "restart [job] {name} (on|in) [my|our] cluster"
    label: Restart the job {name}
    cue:
      - reboot\w*|restart\w*|bounce|cycle|reset|kick|off and (back )?on|fresh (boot|start)
    paraphrases:
      [restart web, bounce the web job, give web a restart, web is stuck restart it, kick web,
       cycle the web instances, reboot web, the web job needs restarting, restart web on the cluster]

  scale_job:
    tool: flow_scale_expert
    help: Run a job several times at once (asks first)
    examples: [scale web to 3]
    sentences:
      - "scale [job] {name} to {count} [instances|copies|times]"
      - "run [job] {name} {count} times [(on|in) [my|our] cluster]"
    label: Run {count} instances of {name}
    cue:
      - scale\w*|instances?|cop(y|ies)|replicas?|to 3|3 (of|times)
    paraphrases:
      [scale web up to 4, run 3 copies of web, I want 2 instances of web, bump web to 5 replicas,
       scale the web job down to 1, set web's count to 3, reduce web to 2 instances, give me 4 of web,
       web should run 3 times, make it 2 web instances, increase web to 6, cut web back to 1 copy,
       take web down to 1 instance, we need 3 web instances, scale the web job, scale web up,
       I need more instances of web]

  roll_back_job:
    tool: flow_roll_back_expert
    help: Return a job to its last version that worked (asks first)
    examples: [roll back web]
    sentences:
      - "(roll back|rollback|revert) [job] {name}"
      - "roll [job] {name} back"
    label: Roll back the job {name}
    cue:
      - back|rollback|revert|undo|previous|downgrade
    paraphrases:
      [roll web back, revert web to the previous version, undo the last deploy of web,
       go back to the old version of web, the new web is broken roll it back, put web back the way it worked,
       downgrade the web job, restore the previous release of web, rollback of web]

  stop_job:
    tool: flow_stop_expert
    help: Stop a job on the cluster (asks first)
    examples: [stop web on the cluster]
    sentences:
      - "(stop|end) [job] {name} (on|in) [my|our] cluster"
      - "stop job {name}"
    label: Stop the job {name}
    cue:
      - stop\w*|kill|halt|down|off|offline|terminate|end|undeploy|shutdown|pull the plug
    paraphrases:
      [stop web, kill the web job, take web down, shut down web, turn off the web job, take web offline,
       terminate web, we don't need web anymore stop it, halt web for now, undeploy web, tear down web,
       pull the plug on web]

  start_job:
    tool: start_job
    help: Start a stopped job again (asks first)
    examples: [start the job web]
    sentences:
      - "(start|resume) [stopped] job {name} [again]"
      - "(start|resume) [stopped] {name} job [again]"
      - "start [job] {name} again (on|in) [my|our] cluster"
    label: Start the job {name} again
    cue:
      - resume|unpause|(start|bring|turn|switch|put) .*(again|back|stopped)|get .*(again|back (up|on\w*))
    paraphrases:
      [start web again, resume web, bring the web job back up, turn web back on, start the stopped web job,
       get web running again, put web back online]

  scale_group:
    tool: flow_scale_expert
    help: Scale one task group of a job (asks first)
    examples: [scale group main of web to 3]
    sentences:
      - "scale [task] group {group} (of|in) [job] {name} to {count} [instances|copies]"
      - "scale {group} group (of|in) [job] {name} to {count} [instances|copies]"
      - "scale [job] {name} [task] group {group} to {count} [instances|copies]"
