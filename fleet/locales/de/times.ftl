times-which-time = Um wie viel Uhr? Noch ist nichts gestellt.
times-which-day = An welchem Tag? Noch ist nichts gestellt.
times-which-half = Um { $early } morgens oder um { $late } abends? Noch ist nichts gestellt.
times-which-hours = Um { $times }? Noch ist nichts gestellt.
times-today-or-tomorrow = Es ist nach Mitternacht. Meinst du { $days }? Noch ist nichts gestellt.
times-day = { $which ->
        [today] heute ({ $day })
        [tomorrow] morgen ({ $day })
       *[other] { $day }
    }
times-unclear = Ich kann „{ $text }“ nicht als Zeit lesen, darum wurde nichts gestellt oder geändert.
times-unclear-remedy = Sag es etwa so: „in 20 Minuten“, „morgen früh um halb acht“ oder „jeden zweiten Montag um 19 Uhr“.
times-ended = Das wäre zu Ende, bevor es klingelt, darum wurde nichts gestellt oder geändert.
times-ended-remedy = Wähle ein späteres Ende.
times-too-far = Bis { $time } sind es mehr als hundert Jahre.
times-too-far-remedy = Prüfe das Datum.

## Each of these must read back as the same time, by the phrases of times.yaml.

times-moment = { $which ->
        [today] heute
        [tomorrow] morgen
       *[other] am { $day }
    } um { $time }
times-every-minutes = { $number ->
        [one] jede Minute
       *[other] alle { $number } Minuten
    }
times-every-hours = { $number ->
        [one] stündlich
       *[other] alle { $number } Stunden
    }
times-every-days = { $number ->
        [one] täglich
       *[other] alle { $number } Tage
    }
times-every-weeks = { $number ->
        [one] jeden { $days }
       *[other] alle { $number } Wochen am { $days }
    }
times-every-months = { $number ->
        [one] jeden Monat
       *[other] alle { $number } Monate
    } am { $days }
times-every-years = { $number ->
        [one] jedes Jahr
       *[other] alle { $number } Jahre
    } am { $days }
times-workdays = montags bis freitags
times-dates = { $days }
times-last-day = letzten Tag
times-ordinal = { $form ->
        [last] letzten
        [penultimate] vorletzten
       *[other] { $number }.
    }
times-at = um { $times }
times-window = { $step } von { $first } bis { $last }
times-in-zone = { $kind ->
        [offset] { $rule } { $city }
       *[city] { $rule } { $city }-Zeit
    }
times-before = { $length } vorher
times-after = { $length } danach
times-from = ab { $day }
times-until = bis { $day }
times-except = außer { $what }
times-on = am { $day }
times-in-month = im { $month }

## The clock

times-there = Es ist { $times }.
times-then = Das ist { $times }.
times-equal = { $time } ist { $times }.
times-here = { $time } Uhr hier am { $day }
times-in-city = { $time } Uhr (Ortszeit { $city }) am { $day }
times-no-moment = Ich kann „{ $text }“ nicht als einen Zeitpunkt lesen. Sag es etwa so: „15 Uhr“ oder „morgen um 9 Londoner Zeit“.
times-unknown-place = Ich kenne die Zeitzone von „{ $place }“ nicht. Nenne das Land oder eine große Stadt in der Nähe.

## Comma-separated words that Muster recognises. They need not correspond between languages.

# Ignored in the name of a place.
times-daily = täglich
times-place-words = auf, im, der, den, die, zeit, zeitzone
# Endings that make an adjective of a place.
times-place-endings = er
