times-which-time = At what time? Nothing is set yet.
times-which-day = On which day? Nothing is set yet.
times-which-half = At { $early } in the morning, or at { $late } in the evening? Nothing is set yet.
times-which-hours = At { $times }? Nothing is set yet.
times-today-or-tomorrow = It is after midnight. Do you mean { $days }? Nothing is set yet.
times-day = { $which ->
        [today] today ({ $day })
        [tomorrow] tomorrow ({ $day })
       *[other] { $day }
    }
times-unclear = I cannot read “{ $text }” as a time, so nothing was set or changed.
times-unclear-remedy = Say it like “in 20 minutes”, “tomorrow at 7:30 am” or “every other Monday at 19:00”.
times-ended = That would end before it rings, so nothing was set or changed.
times-ended-remedy = Choose a later end.
times-too-far = { $time } is more than a hundred years away.
times-too-far-remedy = Check the date.

## Each of these must read back as the same time, by the phrases of times.yaml.

times-moment = { $which ->
        [today] today
        [tomorrow] tomorrow
       *[other] on { $day }
    } at { $time }
times-every-minutes = { $number ->
        [one] every minute
       *[other] every { $number } minutes
    }
times-every-hours = { $number ->
        [one] every hour
       *[other] every { $number } hours
    }
times-every-days = { $number ->
        [one] every day
       *[other] every { $number } days
    }
times-every-weeks = { $number ->
        [one] every { $days }
       *[other] every { $number } weeks on { $days }
    }
times-every-months = { $number ->
        [one] every month
       *[other] every { $number } months
    } on { $days }
times-every-years = { $number ->
        [one] every year
       *[other] every { $number } years
    } on { $days }
times-workdays = Monday to Friday
times-dates = the { $days }
times-last-day = last day
times-ordinal = { $form ->
        [last] last
        [penultimate] second to last
        [one] { $number }st
        [two] { $number }nd
        [few] { $number }rd
       *[other] { $number }th
    }
times-at = at { $times }
times-window = { $step } from { $first } to { $last }
times-in-zone = { $kind ->
        [offset] { $rule } { $city }
       *[city] { $rule } { $city } time
    }
times-before = { $length } in advance
times-after = { $length } afterwards
times-from = from { $day }
times-until = until { $day }
times-except = except { $what }
times-on = on { $day }
times-in-month = in { $month }

## The clock

times-there = It is { $times }.
times-then = That is { $times }.
times-equal = { $time } is { $times }.
times-here = { $time } here on { $day }
times-in-city = { $time } ({ $city } time) on { $day }
times-no-moment = I cannot read “{ $text }” as one time. Say it like “3 pm” or “tomorrow at 9 Chicago time”.
times-unknown-place = I do not know the time zone of “{ $place }”. Name its country, or a large city nearby.

## Comma-separated words that Muster recognises. They need not correspond between languages.

# Makes a list of times of day readable.
times-daily = daily
# Ignored in the name of a place.
times-place-words = in, the, time, timezone, zone
# Endings that make an adjective of a place.
times-place-endings = { "" }
