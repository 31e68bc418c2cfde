timer-title = { $named ->
        [1] Timer “{ $text }” ({ $length })
       *[0] Timer ({ $length })
    }
reminder-title = { $named ->
        [1] Reminder “{ $text }”
       *[0] Reminder
    }
reminder-moment = { $which ->
        [today] today
        [tomorrow] tomorrow
       *[other] on { $day }
    } at { $time }
reminder-repeats = { $rule }, next { $first }
reminder-yearly = every year on { $day } at { $time }
reminder-line = { $what }, { $when }.
reminder-line-soon = { $what }, in { $left }, { $when }.
timer-line-soon = { $what }, { $left } left, ends { $when }.
reminder-line-ringing = { $what }, ringing now.

reminder-set = Set: { $line }
timer-set = Started: { $what }, ends { $when }.
reminder-changed = Changed: { $line }
reminder-cancelled = Cancelled: { $what }.
reminder-dismissed = Dismissed: { $what }.
reminder-stays = It still rings { $when }.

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
reminder-which-time = At what time? Nothing is set yet.
reminder-which = Several fit, so I changed nothing. Say it again with its name or its time:
reminder-none = { $others ->
        [0] No timer or reminder is set.
       *[other] No such timer or reminder is set. There is only:
    }
reminder-change-what = I changed nothing.
reminder-change-what-remedy = Name the new time or text, as in “move the dentist reminder to Friday at 9”.
reminder-time-unclear = I cannot read “{ $text }” as a time, so nothing was set or changed.
reminder-time-unclear-remedy = Say it like “in 20 minutes”, “tomorrow at half past seven” or “every Monday at 9”. A reminder repeats at most hourly.
reminder-too-many = { $most } timers and reminders are set, which is the limit.
reminder-too-many-remedy = Cancel one first.
reminder-too-long = The text has more than { $most } characters, so nothing was set or changed.
reminder-too-long-remedy = Shorten it.
timer-too-long = A timer runs once, for at most 24 hours.
timer-too-long-remedy = Ask for a reminder instead.
reminder-unknown = There is no such timer or reminder.
reminder-unknown-remedy = It may have been cancelled or dismissed. List them again.
reminder-untrusted = Text from a file, a machine or another program cannot set or change a timer or reminder.
reminder-untrusted-remedy = Ask for it yourself in the chat, as in “remind me at 5 to call Anna”.

## Comma-separated words that Muster recognises. They need not correspond between languages.

timer-nouns = timer, timers, countdown
reminder-nouns = reminder, reminders, alarm, alarms
reminder-all-words = all, both, everything
reminder-last-words = last, latest, newest
# They say nothing about which one is meant.
reminder-vague-words = the, my, our, a, an, that, this, it, one, of, for, about, to, called, named, and, s, any, current, running, active, upcoming
# Before and after the text of a reminder.
reminder-opening-words = to, that, about, of, for
# These openings stay in the text.
reminder-kept-words = { "" }
reminder-closing-words = instead, please, thanks, thank you
# It ends the time, even one that cannot be read.
reminder-joining-words = to, that
reminder-negating-words = not, never
# After it, a time may belong to the text.
reminder-purpose-words = for
# After another word, these belong to the text: "movie night on Friday".
reminder-occasion-words = morning, afternoon, evening, night
reminder-holiday-words = christmas, easter, eve, weekend
# Beside a time, they change its meaning.
reminder-qualifier-words = later, sometime, soon, when, every, other, second, third, last, first, before, after, until, till, except, or, not, between, half, quarter, past, next, week, month, utc, gmt
# After "remind me", they ask for an explanation. The second kind does so unless a time follows.
reminder-question-words = what, who, where, why, how, which, whether, if, again
reminder-recalling-words = of, when
# Before "timer", they show that the sentence is about something else, or is no order.
reminder-foreign-words = to, onto, mute, muting, muted, silencing, ignoring, snoozing, systemd, service, unit, job, cron, backup, not, no, don, dont, never, how, what, which, why, is, are, i, you, we, on, off, with, from, in, cancel, delete, remove, stop, clear, change, move, reset, set, start, extend, pause, snooze, restart, enable, disable, install, update, show, list, check
reminder-about-words = to, about, for, of, that, called, named, at
reminder-next-words = next
reminder-ringing-words = ringing
reminder-alarm-words = alarm, alarms
# Before a time that corrects or answers: "no, make it six".
reminder-amending-words = no, nope, actually, sorry, oh, ok, okay, wait, make it, make that, change it to, change that to, move it to, i meant, i mean, rather, better, let's say, say
reminder-undoing-words = cancel it, cancel that, delete it, delete that, undo, undo that, forget it, scratch that
