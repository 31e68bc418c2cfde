calculation-invalid = I cannot calculate that.
calculation-invalid-remedy = Use numbers of up to { $digits } digits with + - × / ^ and parentheses, and do not divide by zero.
talk-no-change = changed no machine

## Notes that a language model reads beside the owner's sentence.

talk-memory = I told you earlier: { $text }
talk-before = I just said: { $question } You answered: { $answer }
talk-manual = Answer only from this part of Muster's manual, or say that it does not tell: { $text }
talk-language = Language: English
talk-final = No tool fits. Answer yourself.

## If a small model hands over a turn with such a word, Muster says how to ask for a reminder or a list.
talk-words-timer = timer, countdown, remind, reminder, alarm, wake, ping, shout, nudge, alert, ring, snooze, agenda, tell me, let me know, forget, minute, hour, left
talk-words-list = *list, add, put, jot, write, note, need, buy, bought, got, out of, low on, tick, cross, done, shop, shopping, groceries, remove, off

## A turn with such words never goes to talk.
talk-words-undo = undo, revert, reverse that, take that back, put it back, bring it back
talk-words-clock = what time is it, what time it is, what's the time, whats the time, what is the time, local time, current time
