quoted = „{ $text }“
list-and = { $first } und { $last }
list-more = … und { $count } weitere
reason = Der Grund: { $reason }
duration-days =
    { $count ->
        [one] { $count } Tag
       *[other] { $count } Tagen
    }
duration-hours =
    { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    }
duration-minutes =
    { $count ->
        [0] weniger als einer Minute
        [one] { $count } Minute
       *[other] { $count } Minuten
    }
titled-languages = en, de
