## `muster chat`

terminal-hello =
    Tell Muster what to do. Nothing changes until you approve it.
    /approvals shows what is waiting, /details the last output. Ctrl-C stops, Ctrl-D ends.
terminal-leave = Ctrl-D ends the chat.
terminal-stopped = Stopped.
terminal-working = Muster is working
terminal-no-output = There is no output to show.
terminal-folded = /details shows the output.
terminal-nothing-waits = Nothing is waiting for your approval.
terminal-checking = { $action }: checking what this would change … (Ctrl-C stops it)
terminal-cancelled = Stopped. Nothing was done.
terminal-destroys = { $title }. This destroys something.
terminal-yes-no = Approve? [y/N]
terminal-type = Type { $challenge } to approve, or no:
terminal-more = … { $count } more lines; /details shows them all.
terminal-undecided = Not decided. /approvals in `./muster chat` shows it again.
terminal-goes-on = It continues. You will see the result here and on the page.
terminal-following = Following the run; Ctrl-C leaves it running.
terminal-broke = The connection broke; connecting again …
terminal-found = Connected again.
terminal-lost = The agent was restarted and has lost this answer.
