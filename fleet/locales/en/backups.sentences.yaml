# The format is in docs/agent-developing.md.
intents:
  newest_backup:
    tool: newest_backup
    help: When Muster and a machine's volumes were last backed up
    examples: [when was lab-1 last backed up]
    sentences:
      - "when (was|were) [volumes <of>] <m> [last] backed up [last]"
      - "(when was|how old is|<show>|<what>) (last|latest|newest|most recent) backup <of> <m>"
      - "(is <m> backed up|does <m> have [recent] backup|is there [recent] backup <of> <m>)"

  newest_backups:
    tool: newest_backup
    arguments: {machine: all}
    help: When everything was last backed up
    examples: [when was the last backup]
    sentences:
      - "(when was|how old is|<show>|<what>) (last|latest|newest|most recent) (backup|backups)"
