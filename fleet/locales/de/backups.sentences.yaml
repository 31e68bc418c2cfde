# The paraphrases are model-written.
rules:
  newest: "(letzte|neueste|jüngste) (sicherung|backup)"
  lose_if: "was (verliere ich|verlieren wir|geht verloren) wenn"
  dies: "[jetzt] (ausfällt|stirbt|kaputtgeht|kaputt geht)"
intents:
  newest_backup:
    help: Wann Muster und die Volumes einer Maschine zuletzt gesichert wurden
    examples: [wann wurde lab-1 zuletzt gesichert, was verliere ich wenn lab-1 jetzt ausfällt]
    sentences:
      - "wann (wurde|wurden) [volumes <of>] <m> [zuletzt|letzte] gesichert"
      - "(wann war|von wann ist|wie alt ist|<show>) <newest> <of> <m>"
      - "(ist <m> gesichert|gibt es (sicherung|backup) <of> <m>)"
      - "<lose_if> <m> <dies>"
    label: Die neueste Sicherung von {machine} zeigen
    paraphrases:
      [funktioniert mein Backup, lief die Sicherung letzte Nacht, wie aktuell ist das Backup von lab-1,
       wann wurde zuletzt gesichert, haben wir eine aktuelle Sicherung, hat das letzte Backup geklappt]

  newest_backups:
    help: Wann alles zuletzt gesichert wurde
    examples: [wann war die letzte Sicherung, was verliere ich wenn dieser PC ausfällt]
    sentences:
      - "(wann war|von wann ist|wie alt ist|<show>) <newest>"
      - "<lose_if> (dieser|ein) (pc|rechner|computer) <dies>"
