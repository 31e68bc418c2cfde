quoted = “{ $text }”
list-and = { $first } and { $last }
list-more = … and { $count } more
reason = The reason: { $reason }
duration-days =
    { $count ->
        [one] { $count } day
       *[other] { $count } days
    }
duration-hours =
    { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    }
duration-minutes =
    { $count ->
        [0] less than a minute
        [one] { $count } minute
       *[other] { $count } minutes
    }
# The order of the templates in `titled("…", "…")`. Not to be translated.
titled-languages = en, de
