fact-journal = Read the log of { $machines }
journal-empty = The log of { $machine } is empty.
journal-no-match = The log of { $machine } has no such entries.
journal-summary =
    Of the last { $count ->
        [one] line
       *[other] { $count } lines
    } in the log of { $machine }, { $errors ->
        [0] none reports an error
        [one] one reports an error
       *[other] { $errors } report errors
    }.
    { $lines }
journal-no-date = There is no date { $date }.
journal-no-date-remedy = Write it as 2026-01-31 or 2026-01-31 18:00.
