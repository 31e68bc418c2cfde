units-unfit = I cannot convert “{ $quantity }” to “{ $to }”. I need two units of the same kind, such as cups and millilitres.
units-words-one = a, an
units-words-and = and
units-words-of = of
units-words-minus = minus, negative
units-words-factors = half=1/2, third=1/3, thirds=1/3, quarter=1/4, quarters=1/4, eighth=1/8, eighths=1/8, dozen=12, hundred=100, thousand=1000

dates-unfit = I cannot calculate that date. Name a day such as “24 December 2030”, or a time such as “six weeks”.
dates-until = { $span } until { $end }.
dates-since = { $span } since { $start }.
dates-between = { $span } from { $start } to { $end }.
dates-age = Someone born in { $year } turns { $age } this year, and is { $before } until their birthday.
dates-day = That is { $day }.
dates-shifted = That is { $day }, counted from { $start }.
dates-days = { $count } { $count ->
        [one] day
       *[other] days
    }
dates-weeks = { $count } { $count ->
        [one] week
       *[other] weeks
    }
dates-months = { $count } { $count ->
        [one] month
       *[other] months
    }
dates-years = { $count } { $count ->
        [one] year
       *[other] years
    }
