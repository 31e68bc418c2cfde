quoted = „{ $text }“
list-and = { $first } und { $last }
list-more = … und { $count } weitere
reason = Der Grund: { $reason }
titled-languages = en, de
