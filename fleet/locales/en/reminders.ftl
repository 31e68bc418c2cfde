timer-title = { $named ->
        [1] Timer “{ $text }” ({ $length })
       *[0] Timer ({ $length })
    }
reminder-title = { $named ->
        [1] Reminder “{ $text }”
       *[0] Reminder
    }
alarm-title = { $named ->
        [1] Alarm “{ $text }”
       *[0] Alarm
    }
reminder-repeats = { $rule }, next { $first }
reminder-line = { $what }, { $when }.
reminder-line-soon = { $what }, in { $left }, { $when }.
timer-line-soon = { $what }, { $left } left, ends { $when }.
reminder-line-ringing = { $what }, ringing now.
timer-is-paused = paused with { $left } left

reminder-set = Set: { $line }
timer-set = Started: { $what }, ends { $when }.
reminder-changed = Changed: { $line }
reminder-cancelled = Cancelled: { $what }.
reminder-dismissed = Dismissed: { $what }.
reminder-stays = It still rings { $when }.
reminder-moved-once = Once, it rings { $rings }.
reminder-skipped = Skipped: { $what }, { $rings }.
timer-paused = Paused: { $what }, { $left } left.
timer-resumed = Resumed: { $line }

reminder-day = { $which ->
        [today] today
        [tomorrow] tomorrow
       *[other] { $day }
    }
reminder-agenda-day = For { $day }:
reminder-agenda-free-day = No reminder is coming up for { $first }.
reminder-agenda-free-days = No reminder is coming up from { $first } to { $last }.
reminder-agenda-free-hours = No reminder is coming up for { $first } from { $start } to { $end }.
reminder-agenda-past = I don't know. I keep only the reminders that are still to come.
reminder-agenda-unknown = { $similar ->
        [0] I don't know. No reminder mentions that.
       *[other] No reminder says exactly that. The closest:
    }
reminder-agenda-unclear = I cannot read “{ $text }” as a day. Which day or week do you mean?

timer-rings = { $named ->
        [1] Your timer “{ $text }” is up ({ $length }).
       *[0] Your timer is up ({ $length }).
    }
reminder-rings = { $named ->
        [1] Reminder: “{ $text }”.
       *[0] This is your reminder.
    }
reminder-late = { $said } This is late: it was due { $when }.

timer-when = For how long? No timer runs yet.
reminder-when = When should I remind you? Nothing is set yet.
reminder-when-for = When should the reminder { $for_whom } ring? Nothing is set yet.
reminder-period-unread = I cannot fit { $words } into a day or a time, so I would answer another question. Which day or period do you mean?
reminder-on-the = on the { $day }
reminder-time-in = { $time } { $place } time
reminder-which = Several fit, so I changed nothing yet. Which one do you mean?
reminder-which-ring = { $what } rings { $rings }. Which of these times do you mean?
reminder-text-or-time = “{ $words }” may belong to the time, so nothing is set yet. Is the time “{ $when }”, and the text “{ $text }”? Say yes, or give the whole time.
reminder-renamed-to-time = “{ $text }” holds a time, so I changed nothing yet. Is that only the new text? Say yes, or ask me to move it.
reminder-time-unread = I cannot fit “{ $words }” into a time, so nothing is set yet. When exactly should it ring?
reminder-none = { $others ->
        [0] No timer or reminder is set.
       *[other] No such timer or reminder is set. There is only:
    }
reminder-change-what = { $what } is unchanged so far. What is its new time?
reminder-too-many = { $most } timers and reminders are set, which is the limit.
reminder-too-many-remedy = Cancel one first.
reminder-too-long = The text has more than { $most } characters, so nothing was set or changed.
reminder-too-long-remedy = Shorten it.
timer-too-long = A timer runs once, for at most 24 hours.
timer-too-long-remedy = Ask for a reminder instead.
timer-too-short = The timer has less time left than that, so I changed nothing.
timer-too-short-remedy = Take off less, or cancel it.
timer-not-running = Only a running timer can be paused, so I changed nothing.
timer-not-running-remedy = A reminder can be moved, skipped or cancelled.
timer-not-paused = No such timer is paused, so I changed nothing.
reminder-no-series = Only a repeating reminder has a ring to skip, so I changed nothing.
reminder-no-series-remedy = Move or cancel this one instead.
reminder-not-then = It does not ring at “{ $day }”, so nothing was skipped.
reminder-several-times = It rings several times a day, so I changed nothing.
reminder-several-times-remedy = Name all its new times, as in “every day at 8 am and 6 pm”, or the one ring to move, as in “tomorrow at 7”.
reminder-too-often = A reminder repeats at most hourly, so nothing was set or changed.
reminder-too-often-remedy = Name a longer interval, or set a timer.
reminder-unknown = There is no such timer or reminder.
reminder-unknown-remedy = It may have been cancelled or dismissed. List them again.
reminder-untrusted = Text from a file, a machine or another program cannot set or change a timer or reminder.
reminder-untrusted-remedy = Ask for it yourself in the chat, as in “remind me at 5 to call Anna”.

## Comma-separated words that Muster recognises. They need not correspond between languages.

timer-nouns = timer, timers, countdown
reminder-nouns = reminder, reminders, alarm, alarms
reminder-all-words = all, both, everything
reminder-plural-words = timers, reminders, alarms
reminder-last-words = last, latest, newest
# They say nothing about which one is meant.
reminder-vague-words = the, my, our, a, an, that, this, it, one, of, for, about, to, with, called, named, and, s, any, current, running, active, upcoming
# Before and after the text of a reminder.
reminder-opening-words = to, that, about, of, for
# These openings stay in the text.
reminder-kept-words = { "" }
# These stay only before an article or an adjective.
reminder-governing-words = { "" }
# Not empty if the language writes compounds as one word.
reminder-compounding = { "" }
reminder-case-endings = { "" }
reminder-closing-words = instead, please, thanks, thank you
# It ends the time, even one that cannot be read.
reminder-joining-words = to, that
reminder-negating-words = not, never
# They begin a time, even one that cannot be read.
reminder-qualifier-words = later, sometime, soon, when, unless, every, other, second, third, last, first, before, after, until, till, except, or, not, between, half, quarter, past, next, week, month, utc, gmt
# After "remind me", they ask for an explanation. The second kind does so unless a time follows.
reminder-question-words = what, who, where, why, how, which, whether, if, again
reminder-recalling-words = of, when
# Before "timer", they show that the sentence is about something else, or is no order.
reminder-foreign-words = to, onto, mute, muting, muted, silencing, ignoring, snoozing, systemd, service, unit, job, cron, backup, not, no, don, dont, never, how, what, which, why, is, are, i, you, we, on, off, with, from, in, cancel, delete, remove, stop, clear, change, move, reset, set, start, extend, pause, snooze, restart, enable, disable, install, update, show, list, check
reminder-about-words = to, about, for, of, that, called, named, at
# After a length, they give its direction.
reminder-later = later
reminder-earlier = earlier
reminder-next-words = next
reminder-ringing-words = ringing
reminder-alarm-words = alarm, alarms
# Before a time that corrects or answers: "no, make it six".
reminder-amending-words = no, nope, actually, sorry, oh, ok, okay, wait, make it, make that, change it to, change that to, move it to, i meant, i mean, rather, better, let's say, say
reminder-cancelling-words = cancel it, cancel that, delete it, delete that
# They may follow a "yes".
reminder-agreeing-fillers = please, do, it, that, go, ahead, s, is, right, correct
# The answers to "which one?", and their places in the list.
reminder-places = first=1, second=2, third=3, fourth=4, fifth=5
# The start of an adjective, and the day that it stands for.
reminder-day-adjectives = { "" }
# An inflected word's ending, and what its base form has instead.
reminder-endings = s=, ches=ch, shes=sh, sses=ss, xes=x, oes=o, ies=y, ves=f, ing=, ing=e, ed=, ed=e
