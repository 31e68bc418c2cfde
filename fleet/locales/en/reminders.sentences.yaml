# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  duration: {check: "agent_app.reminders.sentences:is_length"}
  when: {check: "agent_app.reminders.sentences:is_time"}
  name: {check: "agent_app.reminders.sentences:is_name", no_machine: true}
  which: {check: "agent_app.reminders.sentences:is_which"}
  # "Forget the code for the alarm" is about a memory.
  unwanted: {check: "agent_app.reminders.sentences:is_which", pattern: '(\S+ ){0,2}(timer|reminder)s?\b.*', argument: which}
  # The tool finds the time in a request: "tomorrow to call Anna at five".
  request: {check: "agent_app.reminders.sentences:is_request", argument: text}
  text: {}
  topic: {argument: which}
  length: {check: "agent_app.reminders.sentences:is_length", argument: when}
  day: {check: "agent_app.reminders.sentences:is_time"}
rules:
  set: "[i need|i want|i would like|set|set up|start|put on|create|make|add|give] [me|us] [up] [new|another|second]"
  timer: "timer|countdown"
  remind: "remind (me|us)|(don't|do not|dont) let (me|us) forget|<set> reminder"
  for: "for|called|named"
  move: "move|change|set|reset|reschedule|postpone|push|push back|shift|put|make|update"
intents:
  set_timer:
    tool: set_timer
    is_change: true
    help: Start a timer
    examples: [set a timer for 10 minutes]
    sentences:
      - "<set> <timer> [for|of|on|to|at] {duration} [(<for>) {name}]"
  set_reminder:
    tool: set_reminder
    is_change: true
    help: Set a reminder, once or recurring
    examples: [remind me at five to call Anna, remind me every Tuesday at 7 pm to put the bins out]
    sentences:
      - "<remind> {request}"
  set_alarm:
    tool: set_reminder
    is_change: true
    arguments: {is_alarm: true}
    help: Set an alarm
    examples: [set an alarm for 6:30 tomorrow]
    sentences:
      - "<set> [my] alarm {when}"
  list_reminders:
    tool: list_reminders
    help: List timers and reminders, with the time left
    examples: [which reminders do I have, how long is left on the timer]
    sentences:
      - "(what|which) {which} (are [there|set|running|active]|is (set|running)|do (i|we) have [set|running]|have (i|we) (got|set)|did (i|we) set) [{day}]"
      - "(how long|how much [time|longer]|how many minutes|<what>) [is|are|is there|do (i|we) have] [still] [left|remaining|to go] (on|for|in|of|until) {which} [goes off|rings|ends]"
  change_reminder:
    tool: change_reminder
    is_change: true
    help: Change or snooze a timer or reminder
    examples: [move the dentist reminder to Friday at 9]
    sentences:
      - "<move> {which} (to|until|till) {when} [instead]"
      - "(rename {which} to|change [text of] {which} to (say|read)) {text}"
      - "change text of {which} to {text}"
  extend_reminder:
    tool: change_reminder
    is_change: true
    arguments: {is_added: true}
    help: Add time to a timer or reminder
    examples: [add 5 minutes to the timer]
    sentences:
      - "(add|put) {length} (to|on|onto) {which}"
  snooze:
    tool: change_reminder
    is_change: true
    arguments: {which: ringing, when: 5 more minutes}
    help: Let a timer or reminder ring again, by default in five minutes
    examples: [snooze]
    sentences:
      - "snooze [it|that|{which}] [{when}]"
      - "remind (me|us) again {when}"
  silence_reminder:
    tool: cancel_reminder
    is_change: true
    arguments: {which: ringing}
    help: Silence what rings
    examples: [silence the alarm]
    sentences:
      - "(silence|dismiss) [all] [my|that|this] (<timer>|timers|alarm|alarms|reminder|reminders)"
  cancel_reminder:
    tool: cancel_reminder
    is_change: true
    help: Cancel a timer or reminder
    examples: [cancel the pasta timer, delete all reminders]
    sentences:
      - "(cancel|delete|remove|clear|drop|scrap|get rid of|stop|end|kill|dismiss|turn off|switch off) {which}"
      - "forget [about] {unwanted}"
      - "(turn|switch) {which} off"
      - "stop reminding (me|us) (to|about|of) {topic}"
      - "(don't|do not|dont) remind (me|us) (to|about|of) {topic} (anymore|any more|after all)"
