# The paraphrases are model-written.
rules:
  lose_if: "what ([data] (do|would|will) (i|we) lose|(is|would be) lost) (if|when)"
  dies: "(dies|died|fails|failed|breaks|broke)"
intents:
  newest_backup:
    tool: newest_backup
    help: When Muster and a machine's volumes were last backed up
    examples: [when was lab-1 last backed up, what do I lose if lab-1 dies now]
    sentences:
      - "when (was|were) [volumes <of>] <m> [last] backed up [last]"
      - "(when was|how old is|<show>|<what>) (last|latest|newest|most recent) backup <of> <m>"
      - "(is <m> backed up|does <m> have [recent] backup|is there [recent] backup <of> <m>)"
      - "<lose_if> <m> <dies>"
    defaults: {machine: all}
    label: Show the newest backup of {machine}
    paraphrases:
      [is my backup working, did the backup run last night, how recent is the backup of lab-1,
       are the backups up to date, when did we last back up, do we have a current backup, was lab-1 backed up,
       backup status, did the last backup succeed, how long ago was the last backup, are my backups okay,
       has everything been backed up, are my files safe, is our data protected]

  newest_backups:
    tool: newest_backup
    arguments: {machine: all}
    help: When everything was last backed up
    examples: [when was the last backup, what do I lose if this PC dies now]
    sentences:
      - "(when was|how old is|<show>|<what>) (last|latest|newest|most recent) (backup|backups)"
      - "<lose_if> [this|one|any] (pc|machine|computer) <dies>"
