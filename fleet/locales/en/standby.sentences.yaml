texts: {}
intents:
  show_standby:
    tool: show_standby
    help: What happens if the control node dies
    examples: [what happens if the control node dies, which machine is the standby]
    sentences:
      - "what (happens|will happen|would happen) (if|when) ([the|my|our] control node|muster|muster's (pc|computer)|your (pc|computer)) (dies|died|fails|failed|breaks|goes down)"
      - "what (do|would|will) (i|we) lose (if|when) [the|my|our] control node (dies|died|fails|failed|breaks)"
      - "(who|what|which (pc|machine|computer)) (takes|would take|will take) over [(if|when) [the|my|our] control node (dies|died|fails|failed)]"
      - "(who|what|which [pc|machine|computer|one]) is (the|my|our) standby"
      - "(is there|do (i|we) have) a standby"
      - "is (the|my|our) standby (ready|fresh|up to date|ok|okay|working)"
      - "(show [me]|how is) (the|my|our) standby"
      - "standby status"
      - "(was there a takeover|what (was|did (i|we)) (lost|lose) in the takeover|when was the [last] takeover)"
