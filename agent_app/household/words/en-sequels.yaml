---
# Classes of English words for turns about what exists or was just answered. `en.yaml` explains them.

## Changing a reminder
moving: >-
  move, moved, push, pushed, shift, reschedule, rescheduled, postpone, postponed, switch, change, changed, bump,
  (is|s) now, (is|s)(?= (on |at |the )*(DAY|TIME) now$), now(?= (on |at )?(DAY|TIME))
dropping: >-
  drop, cancel, delete, scrap, remove, ditch, bin(?= the), get rid of, lose(?= the), kill, can go, forget( about)?
skipping: >-
  skip, leave out, miss out, (dont|do not|no need to) (wake|remind|ring), (dont|do not|wont) need, no need for,
  no(?= (alarm|reminder))
excluding: except( for)?, apart from, other than, excluding
excepting: except
denying: not
# Beside a verb of change, even far behind it, they forbid the change.
countermanding: not yet
limiting: only
delaying: back, later, more, delay
lengths: LENGTH, an? (day|week|fortnight), one (day|week)
stopping: stop, end
beyond: after
including: too, as ?well, also
exchanging: instead
# With these, a reminder's words may mean a memory, an item or a program.
ambiguous_dropping: forget, remove, kill
ending: until, till
one_time: >-
  (only |for )?(this|that|the) (once|one time|time)( only)?, (only |for )?(that|the) (one )?(day|week|morning)( only)?,
  as a one off, for once, only once
same_time: (at |but |and |keep )*(the )?same time( as before)?, time stays the same
# They stand for a reminder, as in "the dentist one".
stand_ins: one, thing, appointment
alarm_nouns: alarm
once_more: again
destinations: to, until, till, for
# They change nothing about such a request.
glue: >-
  the, my, our, s, it, that, this, me, us, i, we, you, can, could, would, will, lets, let, to, on, at, for, about,
  of, up, over, and, so, oh, ah, ok, okay, actually, sorry, wait, hang on, then, thanks, thank you, has, been, got,
  either, though, but, make, an?, hm+, right, yeah, obviously,
  now$, by, need to (do|give|take), of course
# A remark with one of these only says why.
settled: already, sorted, done, spoke, called, rang, phoned, paid, went, came

## Asking on
following_up: and, so, ok, okay, oh, then, what about, how about, for, on, in, at, the, over
next_one: (one|time|ring|reminder|alarm) after, next( one| time)? after, after that
next_day: (the )?(day after( that)?|next day|following day)
when_asking: when, s, is, does, it, go, off, ring, come, what, day, date, next, one, after, that, again
# They stand for the day of the last answer.
that_date: that, then
day_asking: >-
  what, which, s, is, was, does, will, would, be, fall, falls, land, day, date, weekday, of, week, a, again,
  after, before, from, more, less
day_cues: day, date, weekday, LENGTH
coming_week: (up)?coming week
next_days: (next|coming) (few |couple (of )?)?days
rest_of_week: rest of (the|this) week
counting: how (many (days|sleeps|weeks|months)|long|far (away|off))
count_asking: is, it, s, until, till, to, away, left, go, are, there, from now, still
earlier: before, less
here: here, (my|our) time, for (me|us)
elsewhere: there, for (her|him|them), (her|his|their) (time|end|place)
time_asking: >-
  if, when, it, its, s, is, that, what, time, would, will, be, does, make, how late, i, we, call, ring, phone, her,
  him, them, say

## Sentences
states: going, atm, at the moment
# Unread in a question, they may name another day or period.
dating_words: >-
  after, before, during, days, weeks?, weekend, months?, fortnight, holidays?, term, following, except, past,
  working, business
