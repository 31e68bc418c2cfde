history-head = { $count ->
        [one] One entry
       *[other] { $count } entries
    } { $period }.
history-more = Older entries left out: { $count }. Ask for a shorter period, or about one name.
history-incomplete = This may be incomplete: I could not read all of { $source ->
        [audit] the audit log
        [runs] the runs
       *[events] the machines' events
    }.
history-outcome = { $outcome ->
        [ok] done
        [scheduled] scheduled
        [failed] failed
        [cancelled] cancelled
        [refused] refused
        [denied] denied
       *[started] started
    }
