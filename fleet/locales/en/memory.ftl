memory-saved = I will remember: “{ $fact }”
memory-replaced = { memory-saved }. It replaces: “{ $text }”
memory-not-amended = I have changed nothing, because I cannot tell what to correct. Say the whole fact: “remember that …”.
memory-recalled =
    { $count ->
        [0] I remember nothing about that.
        [1] I know:
       *[other] This is what I know of it:
    }
memory-place = You told me: “{ $text }”
memory-no-place = You have not told me where { $machine } stands. Say, for example, “remember that { $machine } stands in the cellar”.
memory-forgotten = Forgotten: { $text }
memory-no-match = I remember nothing about that, so there is nothing to forget.
memory-kept = I also still know: “{ $text }”. If that is outdated, say “forget number { $number }”.
memory-remark = On { $day } you said: “{ $text }”
# A pattern of Unicode's date symbols.
memory-day-format = d MMMM y
memory-on-list = “{ $item }” is on the { $list }
memory-ticked-off = “{ $item }” is ticked off on the { $list }
memory-more = There { $count ->
        [1] is 1 more
       *[other] are { $count } more
    }. Ask about a topic: “what do you remember about …?”
memory-unknown = I don't know. I have found nothing about that in what you told me.
memory-related = I only know this, which may not answer it:
memory-not-forgotten = I have forgotten nothing, because I cannot tell what you mean. Say “forget” and what it is about.
memory-empty = I remember nothing yet.
memory-nothing-said = All right. There is nothing to forget. To take back a change, say “undo”.
memory-forgotten-several = I have forgotten { $count } things. Say “undo” within a day to get them back.
memory-this-one = Shall I forget “{ $text }”? Say yes or no.
memory-forget-it = Yes, forget this
memory-which =
    I have not forgotten anything yet. Say “forget” and the number of the one you mean:
    { $memories }

## Comma-separated words that Muster recognises. They need not correspond between languages.

# "The bins go out on Tuesdays, please remember that"
memory-words-keep-that = remember that, remember this, remember it, keep that in mind, keep this in mind, bear that in mind, don't forget that, don't forget, note that, note that down, write that down, make a note of that
memory-words-please = please, so, and, ok, okay, just
# Without a comma, these words make it no request: "I can't remember that".
memory-words-before-verb = i, you, we, they, to, not, can't, cannot, don't, didn't, won't, i'll, will, can, should, must, never, still, even, always, really
memory-words-asking = do, does, did, can, could, will, would, why, how, what, who
memory-words-forget-that = forget that, forget it, forget that again, forget about that, forget about it, forget this, forget what i said, forget what i just said
memory-words-dictating = remember that, remember this, keep in mind that, note that, don't forget that, remember
memory-words-noting = keep in mind, bear in mind, for future reference, for the record
memory-words-softening = please, pls
memory-words-that = that
memory-words-no-fact = to, me, when, what, how, where, who, i need, we need
memory-words-adding = also, and, oh and, oh also, plus, one more thing, another thing
memory-words-joints = so, and
memory-words-causes = because, cos
memory-words-denying = not, isn't, isnt, aren't, arent, doesn't, doesnt, don't, dont
memory-words-any-more = any more, anymore
memory-words-no-longer = no longer
memory-words-having = an, in, takes, wears, needs
memory-words-by-the-way = by the way, btw, fyi, just so you know
memory-words-reasons = so, because, since, as, then
# After a request to forget, these begin no reason.
memory-words-limiting = but, not, except, only, just, and, or, unless, if, when, after, keep
memory-words-may-forget = you can forget that, you can forget it, you can forget about that, you can forget about it, no need to remember that, you don't need to remember that
memory-words-third-person = he, she, it, they, them, his, her
# "What is the code?" and "It's 12" make "the code is 12".
memory-words-what-is = what is, what's, whats, who is, who's, whos, when is, when's, whens, where is, where's, wheres
memory-words-after-subject = called, again
memory-words-answering = it's, its, it is, that's, that is, he's called, she's called, his name is, her name is
memory-words-he-is = he is, he's, she is, she's, hes, shes
memory-words-he-wears = he is a, he's a, hes a, she is a, she's a, shes a, he is an, he's an, she is an, she's an
memory-words-sizes = size
memory-copula = is
memory-words-company = with
memory-words-forget = forget, forget about, erase
memory-words-everything = everything, it all, all, all of it, all memories, all your memories, all facts, your memory
memory-words-told = you know, you remember, that you know, i said, i've said, i told you, i've told you, i have told you, i ever told you
memory-words-about = about
# With one of these, a new fact replaces one that cannot be true beside it.
memory-words-changed = now, from now on, these days, actually, instead
# After a preposition, these name no place.
memory-words-states = love, charge, trouble, debt, pain, luck, doubt, time, diet, leave, holiday, duty, strike, sale, loan, mood, hurry, favour, order, use
memory-words-recalling = remember, tell you, told you, say about, said about
memory-words-personal = i, my, we, our
# What begins or ends a correction, beside words-contradiction.
memory-words-apologies = sorry, oops, wait, oh no, hang on, my mistake, wrong, that's wrong, rather
memory-words-restating = i meant, i mean, make that, make it, correction, change that to, change it to, it should be, that should be
memory-words-afterthoughts = actually, instead, sorry, after all
memory-words-particles = actually, really, now
memory-words-but = but
memory-words-pronouns = he, she, it, they, that, we, i
memory-words-copulas = is, are, was, were, is called
memory-words-it-is = it's, its, that's, he's, she's, they're
memory-words-articles = the, my, our, his, her, their
# "Actually it's fine" corrects nothing.
memory-words-no-value = fine, ok, okay, alright, right, correct, wrong, true, good, great, nothing, important, enough, all, what, how, why, you, me, late, mind, way, case, fact, general, moment, second, minute, same, other, opposite, thanks
memory-words-before-day = on, the, this, next, every
memory-words-relative-days = today, tomorrow, the day after tomorrow
memory-words-before-month = in, of
memory-words-before-time = at, around
memory-words-hours = one, two, three, four, five, six, seven, eight, nine, ten, eleven, twelve, noon, midnight
memory-words-hour-parts = half past, quarter past, quarter to
memory-words-clock = o'clock
memory-words-colours = red, green, blue, yellow, black, white, grey, gray, brown, orange, pink, purple, silver
