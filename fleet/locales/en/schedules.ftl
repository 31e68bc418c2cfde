when-locale = en_GB
when-once = on { $day } at { $time }
when-hourly = { $hours ->
        [one] every hour
       *[other] every { $hours } hours
    } at minute { $minute }
when-cron = on the cron schedule “{ $cron }”
when-unclear = { $text } is not an exact time, so nothing was scheduled.
when-unclear-remedy = Use a form such as “tonight at 3”, “in 2 hours”, “on weekdays at 18:00” or “weekly on Sunday at 3”.
when-past = { $time } has passed.
when-past-remedy = Choose a later time.
when-too-far = { $time } is more than a year away.
when-too-far-remedy = Check the date.
when-too-often = “{ $cron }” would run more than once an hour.
when-too-often-remedy = Choose one minute of the hour, as in “hourly” or “0 18 * * 1-5”.
when-not-cron = A machine's schedule cannot repeat “{ $text }”, so nothing was scheduled.
when-not-cron-remedy = It can run hourly, daily, on days of the week, or on days of the month, always at the same minute. It has no start, end, skipped week or zone of its own.
# Comma-separated words that may stand before a time.
when-opening-words = but, only
when-not-portable = Prefect would not run “{ $cron }” at the times that it means in a crontab.
when-not-portable-remedy = Give either days of the month or weekdays, and list the values, as in “0 4 * * 1,3,5”.

schedule-preview = First run: { $first } ({ $zone }). It runs on exactly these machines, without asking again. This preview shows their present state.
schedule-created = Scheduled. To undo it, say “cancel schedule { $id }”.
schedule-none = Nothing is scheduled.
schedule-paused = paused in Prefect
schedule-cancelled = The schedule { $id } is cancelled.
schedule-denied = A schedule was cancelled: { $schedule }. { $reason }
schedule-unknown = There is no such schedule.
schedule-unknown-remedy = Ask “what is scheduled”, or see: muster schedule list
schedule-ambiguous = Several schedules match: { $ids }.
schedule-ambiguous-remedy = Name one by its id.
schedule-started = The scheduled run { $id } has already started.
schedule-started-remedy = Cancel the run instead.
