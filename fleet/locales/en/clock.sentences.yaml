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
