# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
rules:
  when: "([since|from] {since}|(in|from|of|for) (last|past) {since})"
intents:
  log:
    tool: read_journal
    help: The end of a machine's log
    examples: [show me the log of lab-1]
    sentences:
      - "what (do|does) <log> [<of> <m>] say"
      - "(any|are there any|are there|is there any) (errors|error|problems|warnings) (on|in <log> of) <m>"
      - "[<show>|<what>|read|check|open|see] [last|latest|newest|recent|system] [lines of] <log> <of> <m>"
      - "[<show>|<what> in|read|check|open|see] <m> [s] [system] <log>"
      - "[<show>|read|check|see] [last|latest|newest|recent] <log>"
      - "what (does|do) <log> <of> <m> say"
      - "<what> in <log> <of> <m>"
    label: Show the system log of {machine}
    slots: [unit, priority, since]
    words: &filters
      priority: {errors: err, error: err, warnings: warning}
      since: {hour: 1h, day: 1d, week: 7d, today: today, this morning: today, yesterday: yesterday,
              last night: yesterday, "# minutes": "#min", "# hours": "#h", "# days": "#d"}
    paraphrases:
      [pull up the journal of lab-1, let me see the logs from lab-1, tail the syslog on lab-1,
       what has lab-1 been logging, anything in the system log of lab-1, last log lines of lab-1, lab-1 logs,
       recent log entries on lab-1, any errors in lab-1's journal, what do the logs on lab-1 say,
       latest system messages from lab-1, show the nginx logs on lab-1, what did nginx log on lab-1,
       journal of the nginx service on lab-1, errors from nginx on lab-1 in the last hour,
       any warnings in the logs of lab-1 since yesterday, what errors did lab-1 log today,
       lab-1's log for the past 2 hours, check the logs for nginx on lab-1, has lab-1 logged any errors,
       show me the logs, recent errors on lab-1]

  filtered_log:
    tool: read_journal
    help: A machine's log by service, priority or time
    examples: [show the ssh log of lab-1, show the errors on lab-1 since yesterday]
    sentences:
      - "(<show>|read|check) {unit} <log> <of> <m> [<when>]"
      - "[<show>|read|check] <log> (of|for) [service] {unit} <of> <m> [<when>]"
      - "(<show>|read|check) {priority} [(of|from) {unit}] [in <log>] <of> <m> [<when>]"
      - "(any|are there [any]|were there [any]) {priority} [in <log>] <of> <m> <when>"
      - "[<show>|read|check] <log> <of> <m> <when>"
      - "what (did|has) {unit} (log|logged) on <m> [<when>]"
    words: *filters
