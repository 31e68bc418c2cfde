# The paraphrases are model-written.
intents:
  set_timezone:
    tool: set_timezone
    help: Set the time zone (asks first)
    examples: ["set the time zone of lab-1 to Europe/Berlin"]
    sentences:
      - "(set|change|switch) (timezone|time zone) (of|on|for) <m> to {zone}"
      - "(set|change|switch) (timezone|time zone) to {zone} (on|for) <m>"
      - "(timezone|time zone) {zone} (on|for) <m>"
      - "(set|switch|put) <m> (to|on) {zone} time"
    words:
      zone: {german: Europe/Berlin, germany: Europe/Berlin, uk: Europe/London, british: Europe/London}
    label: Set the time zone of {machine} to {zone}
    cue:
      - time ?zones?|zone|tz|clocks?|xyz time|(set|switch|change) .*to xyz$|(be|run) on xyz
    paraphrases:
      [set the time zone to xyz on lab-1, change lab-1's timezone to xyz, put all machines on xyz time,
       switch the clocks on lab-1 to xyz, lab-1 should use the xyz time zone,
       make xyz the time zone of all machines, use xyz as the timezone everywhere,
       move lab-1 over to xyz time, I want lab-1 in the xyz timezone, change the time zone on lab-1,
       set the timezone to xyz, the clock on lab-1 should show xyz time,
       fix the time zone on lab-1 it should be xyz, change the timezone, have all machines run on xyz time,
       lab-1 should be on xyz, switch lab-1 to xyz]
