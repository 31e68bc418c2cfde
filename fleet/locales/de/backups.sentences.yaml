# The format is in docs/agent-developing.md.
rules:
  newest: "(letzte|neueste|jüngste) (sicherung|backup)"
intents:
  newest_backup:
    help: Wann Muster und die Volumes einer Maschine zuletzt gesichert wurden
    examples: [wann wurde lab-1 zuletzt gesichert]
    sentences:
      - "wann (wurde|wurden) [volumes <of>] <m> [zuletzt|letzte] gesichert"
      - "(wann war|von wann ist|wie alt ist|<show>) <newest> <of> <m>"
      - "(ist <m> gesichert|gibt es (sicherung|backup) <of> <m>)"

  newest_backups:
    help: Wann alles zuletzt gesichert wurde
    examples: [wann war die letzte Sicherung]
    sentences:
      - "(wann war|von wann ist|wie alt ist|<show>) <newest>"
