# What Muster asks or says when it has not read a request about the household in full.

household-unread = I cannot take { $words } into account, so I changed nothing. Say it in other words, or one thing at a time.
household-without = I did not understand { $words }, so I have changed nothing yet. Shall I { $calls } anyway?
household-action = { $tool ->
    [set_timer] start a timer
    [set_reminder] set a reminder
    [change_reminder] change the time
    [cancel_reminder] cancel it
    [skip_reminder] skip it once
    [pause_timer] pause the timer
    [resume_timer] let the timer run on
    [add_to_list] add to the list
    [remove_from_list] remove from the list
    [tick_off] tick off
    [untick] take the tick back
    [clear_list] clear the list
    [clear_ticked] remove the ticked items
    [undo_household] undo the last change
   *[other] answer the rest
}
household-shall-i = I have changed nothing yet. Shall I { $calls }?
household-second = { $words } is a request of its own, so I changed nothing. Say one thing at a time.
household-now = I have changed nothing yet. Shall I do { $words } now?
household-unasked = I am not sure that you want this changed, so I changed nothing. Say it in other words.
household-only-you = I can remind or write to only those whom the owner has invited, in a sentence of its own, so nothing is set. Say “remind me …” for a reminder that rings here.
household-which-items = { $tool ->
    [add_to_list] What shall I put on the list?
    [remove_from_list] What shall I take off the list?
   *[other] Which items do you mean?
}
household-these-items = Do you mean { $items }?
household-which-list = What shall the list be called?
household-which-unit = Into which unit?
household-dropped = All right, I changed nothing.
household-too-long = That is more than { $most } characters, so I changed nothing. Say it in several parts.

## Put before “and at five …”, to read it like the request before it.

household-remind-me = remind me
household-wake-me = wake me
