---
# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  quantity: {check: "agent_app.tools.units:is_quantity"}
  to: {check: "agent_app.tools.units:is_unit"}
  start: {check: "agent_app.tools.dates:is_day"}
  end: {check: "agent_app.tools.dates:is_day"}
  amount: {check: "agent_app.tools.dates:is_span"}
  year: {argument: start, pattern: '[12]\d{3}'}
rules:
  whats: what is|what s|whats
  day: (what|which) (day [of week]|date|weekday)
  left: "[is it|are there|are left|left|to go|is there]"
  until: until|till|to|before
  born: (someone|somebody|person|i|you|he|she) [if (i|you|he|she) (was|were)|who was] born
intents:
  convert_units:
    tool: convert_units
    help: Convert units
    examples: [350 fahrenheit in celsius, how many ml are 3 cups]
    sentences:
      - "[<whats>|what are|what about|how about|convert|how (much|many|far|long|hot|heavy|fast) (is|are)] {quantity} (in|to|into|as) {to}"
      - "how (many|much) {to} (is|are|make|[is|are] [there] in|to|per) {quantity}"

  count_days:
    tool: count_days
    help: Count the days until or since a date
    examples: [how many days until 24 December]
    sentences:
      - "(how many [more] (days|sleeps)|how long|days) <left> <until> {end}"

  age:
    tool: count_days
    arguments: {unit: years}
    help: Someone's age
    examples: [how old is someone born in 1990]
    sentences:
      - "how old (is|am|are) <born> ([in] {year}|[on] {start}) [today]"

  date_ahead:
    tool: add_to_date
    help: The weekday of a date, or the date after some time
    examples: [what day is 3 March, what's the date in six weeks]
    sentences:
      - "([on] <day> (is [it]|will it be)|<whats> (date|day)) ([on] {start}|in {amount})"

  date_back:
    tool: add_to_date
    arguments: {past: true}
    help: The weekday of a past date, or the date some time ago
    examples: [what was the date 10 days ago]
    sentences:
      - "([on] <day> was [it]|what was (date|day)) ([on] {start}|{amount} ago)"
