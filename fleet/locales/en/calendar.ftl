# The calendars, and their events in the day's plan.

calendar-all-day = all day
calendar-moment = { $start }
calendar-span = { $start } to { $end }
calendar-from = from { $start }
calendar-until = until { $end }
calendar-untitled = An event without a title
calendar-private = A private event
calendar-found = { $is_cut ->
        [1] Next in the calendar:
       *[0] In the calendar:
    }
calendar-last = Last in the calendar: { $line }
calendar-dated = { $start }, until { $end }
calendar-in-days = In { $days } days: { $line }
calendar-not-then = That is not coming up in that time.
calendar-more = { $count ->
        [one] There is one more event. Ask about a shorter time.
       *[other] There are { $count } more events. Ask about a shorter time.
    }
calendar-free-day = Nothing is coming up for { $first }.
calendar-free-days = Nothing is coming up from { $first } to { $last }.
calendar-free-hours = Nothing is coming up for { $first } from { $start } to { $end }.
calendar-past = The calendar has nothing for that time.
calendar-unknown-event = I don't know. No event and no reminder mentions that.

calendar-old = I last read the calendar “{ $name }” { $ago }, so it may have changed.
calendar-unread = I have not been able to read the calendar “{ $name }” yet.
calendar-skipped = { $count ->
        [one] I cannot read one event in the calendar “{ $name }”.
       *[other] I cannot read { $count } events in the calendar “{ $name }”.
    }
calendar-none-shared = No calendar is shared with the household.
calendar-out-of-reach = I know the calendar only from one year back to two years ahead.
calendar-damaged = I cannot read the list of calendars, so events are missing. “muster doctor” explains how to fix that.

calendar-offer = I can read your calendar, but not add to it. Shall I set a reminder instead ({ $what })?
calendar-no-adding = I can read your calendar, but not add to it. I can set a reminder instead: say “remind me tomorrow at 3 about the dentist”.
calendar-read-only = That is in your calendar, which I can only read. Please change it in your calendar app.

calendar-words-when = when, what time, what day, which day, what date, how late, how long, how many days
calendar-words-where = where
calendar-words-counting = how long … until, how long … till, how many days
calendar-words-entering = pencil in
calendar-words-errand = to, that
calendar-words-past = last, was, were, did, previous
calendar-words-idle =
    is, are, s, the, my, our, what, show, again, exactly, please, actually, do, does, i, we, have, has, got, to, go, going, see, seeing,
    start, starts, begin, begins, end, ends, over, come, comes, coming, take, takes, happening, due, scheduled, planned, tell, me, know, you, can, could,
    calendar, at, on, in, hey, muster, from, and, that, it, there, any, anything, still, left, will, be,
    finish, finishes, leave, leaves, arrive, arrives, collected, get, gets, need, doing, which, goes, out, or
calendar-words-events = appointment, appointments, event, events, meeting, meetings
calendar-words-next = next, upcoming
calendar-words-calendars = calendar, diary, agenda
calendar-words-into = to, in, into, on
calendar-words-whose = my, our, the
calendar-words-new = a, an, a new, new
calendar-words-polite = please, hey, muster, can, could, would, you, i, want, need, to, and, also
calendar-words-closing = please, thanks, added
calendar-words-adding-last = added
calendar-words-for = for
calendar-words-loose-ends = for, on, at, called, named
calendar-words-reminders = remind, reminder, reminders, alarm, timer, wake
calendar-words-adding = add, pencil in, put, schedule, book, create, enter, set up, make
calendar-words-changing = cancel, delete, remove, move, reschedule, postpone, call off

calendar-bad-name = Give the calendar a name of at most { $most } characters, such as “Family”.
calendar-name-taken = A calendar is already called “{ $name }”.
calendar-name-taken-remedy = Choose another name, or confirm that the new calendar replaces it.
calendar-too-many = Muster reads at most { $most } calendars. Remove one first.
calendar-unknown = No calendar is called “{ $name }”.
calendar-fault-address = That is not a calendar's address. It begins with https://, http:// or webcal://.
calendar-fault-unreachable = The calendar's server is unreachable. Check the address, and that the server is running.
calendar-fault-silent = The calendar's server did not answer in time. Try again later.
calendar-fault-certificate = The server's certificate is not trusted. If you issued it yourself, add its CA to this computer's trusted certificates.
calendar-fault-insecure = The server redirects to an unencrypted address, which Muster does not follow.
calendar-fault-password = The server refused access. Check the user name and password; many providers need an app password.
calendar-fault-gone = The server has no calendar at this address. Copy the address again from your calendar's settings.
calendar-fault-server = The calendar's server reported an error. Try again later.
calendar-fault-no-calendar = This address gives no calendar. Use the calendar's iCal (ICS) or CalDAV address, not that of its web page.
calendar-fault-several = This account has several calendars. Use the name of one of them: { $choices }
calendar-fault-cut = The calendar arrived incomplete. Try again later.
calendar-fault-too-large = The calendar is too large: Muster reads at most { $megabytes } MiB and { $events } events.
calendar-fault-unreadable = Muster could not read this calendar.

calendar-audit-add = Connect a calendar
calendar-audit-share = Share the calendar { $name }
calendar-audit-unshare = Stop sharing the calendar { $name }
calendar-audit-remove = Remove the calendar { $name }
