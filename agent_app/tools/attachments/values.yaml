---
# How English and German letters write each kind of value, as regular expressions in any case.
phone:
  - (?<![\w.,/-])(?:\+|\(?0|\d{3}[ -])[\d ()/-]{4,}\d(?![.,]\d)
email:
  - \w@\w
iban:
  - \b[A-Z]{2}\d\d ?[A-Z\d]{4} ?\d
  - \d\d-\d\d-\d\d\b
clock:
  - \b\d\d?:\d\d\b
  - \b\d\d?(?:\.\d\d)? ?(?:[ap]\.?m\b|uhr|o'clock)
  - \bnoon\b
percent:
  - \d ?(?:%|per ?cent|prozent)
span:
  - \w+[ -](?:\w+ )?(?:(?:day|week|month|year|hour|minute)s?|tagen?|wochen?|monate?n?|jahre?n?|stunden?|minuten)\b
code:
  - \d[\d /-]{3,}\d(?![.,]\d)
  - (?:[A-Z][-/]?|[:#] ?\d)\d\d
count:
  - \d
place:
  - \b\d{5} [^\W\d]
  - \d \w+ (?:\w+ )?(?:street|road|lane|avenue|way)\b
  - (?:stra(?:ss|ß)e|str\.|weg|platz|allee|room|raum) \d
  - (?:halle?|aula)\b
  - \b(?:place|venue|location|where|address|ort|treffpunkt|adresse) ?[:|]
person:
  - \b(?:mrs?|ms|dr|herrn?|frau)\b
  - (?-i:[A-Z][a-z]+ [A-Z][a-z]+)
