quoted = “{ $text }”
list-and = { $first } and { $last }
list-more = … and { $count } more
reason = The reason: { $reason }
# The order of the templates in `titled("…", "…")`. Not to be translated.
titled-languages = en, de
