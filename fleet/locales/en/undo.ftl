# Undoing the household's changes, and asking before several things are deleted.
undo-added = Brought back { $what }.
undo-changed = As it was before: { $what }.
undo-deleted = Took away { $what }.
undo-done = That is undone.
undo-left = Not undone for { $what }: { $why }.
undo-changed-since = there has been another change since
undo-gone-since = that is no longer there
undo-there-again = that has been added again since
undo-ran-out = its time would have run out by now
undo-nothing = There is nothing to undo. I keep changes to lists, timers, reminders and memories for a day.
undo-tainted = Nothing was undone, because this turn has read text that others wrote.
undo-tainted-remedy = Say it yourself: “undo”.

undo-step-added = Added: { $what }.
undo-step-changed = Changed: { $what }.
undo-step-deleted = Deleted: { $what }.
undo-by-added = { $is_own ->
    [1] You added { $what }.
   *[0] { $who } added { $what }.
  }
undo-by-changed = { $is_own ->
    [1] You changed { $what }.
   *[0] { $who } changed { $what }.
  }
undo-by-deleted = { $is_own ->
    [1] You deleted { $what }.
   *[0] { $who } deleted { $what }.
  }
undo-owner = The owner
undo-room = Somebody in the room { $room }
undo-offer = { $what } That was { $when }. Shall I undo it?
undo-yes = Undo it
undo-and-more = { $what }, and { $count } more
undo-memories = { $count ->
    [one] the memory { $texts }
   *[other] the memories { $texts }
  }
undo-some-memories = { $count ->
    [one] a memory
   *[other] { $count } memories
  }
undo-some-messages = { $count ->
    [one] an earlier message
   *[other] { $count } earlier messages
  }
undo-reminder = { $what }, { $when }

undo-question = { $count ->
    [one] That would also delete { $what }.
   *[other] That would delete { $count } things: { $what }.
  }
undo-asking = { $what } Shall I do that?
undo-no-question = Nothing was changed: no question about that is open. Ask again.
undo-only-owner = Nothing was changed. That needs the owner's own yes.
title-confirm-deletion = Delete them
title-undo-household = Undo the last change

call-masked = Nothing was changed, because the model saw some of these words only as a mask.
call-masked-remedy = Say it as a short request, such as “remember that …”, or enter it on the page.
