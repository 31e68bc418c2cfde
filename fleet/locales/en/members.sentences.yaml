# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  drain:
    tool: flow_drain_machine
    help: Move the cluster's jobs away from a machine (asks first)
    examples: [move the jobs away from lab-1]
    sentences:
      - "drain <m>"
      - "move [all] [of] [my|our] jobs (away|off) [from|of] <m>"
    label: Move the jobs away from {machine}
    cue:
      - drain\w*|evacuate|cordon|empty|clear|free|(move|migrate|shift|get|take) .*(off|away|elsewhere|from|else)
      - out of rotation|(in|into) maintenance
    paraphrases:
      [drain lab-1 for maintenance, evacuate lab-1, move the workloads off lab-1, get all jobs off lab-1,
       clear lab-1 of jobs, migrate the work away from lab-1, take lab-1 out of rotation,
       put lab-1 into maintenance mode, empty lab-1 so I can work on it, shift lab-1's jobs elsewhere, cordon lab-1,
       free up lab-1, move everything off lab-1, I have to open up lab-1 so move its jobs away first]

  undrain:
    tool: flow_drain_machine
    arguments: {back: true}
    help: Give a machine jobs of the cluster again (asks first)
    examples: [let lab-1 run jobs again]
    sentences:
      - "(let|allow) <m> [to] (run|take|get) jobs again"
      - "give <m> jobs again"
    label: Let {machine} run jobs again
    cue:
      - un ?drain\w*|uncordon|again|back|resume|out of maintenance|eligible|(end|lift) .*drain
    paraphrases:
      [undrain lab-1, lab-1 can take jobs again, put lab-1 back into rotation, allow work on lab-1 again,
       maintenance is over let lab-1 accept jobs, uncordon lab-1, take lab-1 out of maintenance mode,
       let jobs back onto lab-1, resume scheduling on lab-1, make lab-1 available for workloads again,
       end the drain on lab-1, return lab-1 back to service, lab-1 is fixed let it take work again,
       bring lab-1 back into the pool]
