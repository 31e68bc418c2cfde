---
# Classes of English words. ", " separates regular expressions over a sentence's words, which are
# in lower case and without punctuation: "don't" is "dont", and "what's" is "what s".

# Dropped wherever they stand.
asides: please, pls, plz, kindly, just, um+h, uhm?, erm, muster
# They change nothing about a request, even if no example has them.
harmless: >-
  a, an, the, my, our, me, us, myself, i, im, id, ill, ive, we, you, u, youd, s, it, that, this, there, one,
  some, any, to, for, of, on, in, into, onto, at, up, with, as, is, be, am, are, can, could, would, will, may,
  might, able, possible, like, want, wanna, need, needs, love, wish, have, got, get, gotta, must, do, go, ahead,
  going, gonna, let, lets, help, mind, sure, make, set, setting, put, start, create, give, add, new, another,
  also, too, well, aswell, and, so, then, now, right, away, currently, current, quick, quickly, real, really, actually,
  hey, hi, hello, good, morning, ok, okay, alright, oh, ah, yes, yeah, thanks, thank, cheers, sorry, great,
  appreciate, favou?r, again, already, still, yet, anymore, exactly, precisely, tell, know, say, show, check,
  see, item, items, entry, thing, things, something, little, re, gimme, pop, stick, idea, alexa, siri, assistant,
  dear, mate, buddy, guys, listen, hmm, anyway, ought, mean, both, been, being, kind, nice, about, down, here,
  your, sir, help, try, handy, sec, someone, somebody, over, ugh, argh, oops, whoops, phew, yay, wow, blimey,
  gosh, lol, haha, honestly, apparently, obviously, basically, seriously, btw, fyi, ta, thx, lovely, darling,
  perfect, brilliant, cool, fine, ya, yep, righto, ooh
determiners: a, an, the, my, our, this, that, your, his, her, their, any, each, which, what
indefinite: a, an, new, another, fresh, blank, empty
quantities: all, every, everything, both, each, (all|every) (the |my )?(items?|things?|entries)
joints: and, then, also, plus
pronouns: it, that, this, them, they, (that|this|the) one

## Words that change a request's meaning. One counts as read only where an example has it.
negations: not, dont, never, no, didnt, doesnt, wont, cant, cannot, shouldnt, isnt, nothing, neither, nor
exceptions: >-
  but, except, excluding, apart from, other than, besides, instead, rather than, unless,
  that (day|morning|afternoon|evening|night)
conditions: if, when, whenever, once, while, provided, in case, as long as, as soon as, depending, maybe, perhaps
questions: >-
  how, why, what, whats, which, who, where, whether, should, did, does, was, were, had, said, says, he, she,
  they, wonder, i (always|usually|often)
# A reason changes nothing, unless it has one of the words above or a time.
reasons: >-
  because, cause, since i, so that, so (i|we), so (the|my|they|he|she|it)
# Another request begins, or this one is taken back, inside a reminder's text or among items.
further: >-
  (and|then|also) ((tell|show|give|read) (me|us)|what|whats|how|(can|could|would) you), no wait,
  (no|actually|wait) dont$, never ?mind$, (scratch|cancel|forget) that$
orders: >-
  tell, show, play, turn, switch, restart, reboot, update, install, remove, delete, set, start, stop, cancel,
  read, remind, wake, send, call, add, put, take, order
requesting: >-
  (can|could|would|will) (you|u), please, pls
others: remind (?!(me|us|myself|to|at|in|on|about|TIME|DAY)\b)\w+
telling: >-
  ^(tell|text|message|ask|let) (?!(me|us|s)\b)\w+
others_woken: wak(e|ing) (up )?(?!(me|us|myself|up|at|in|on|by|for|call|alarm|time|TIME|DAY)\b)\w+

## Times
# Before a time, these stay words of their own.
time_leads: >-
  at, on, in, for, by, to, from, until, till, the, a, an, of, another, about, around, after, and, with, within
time_ends: >-
  at, on, in, for, by, to, from, until, till, the, a, an, of, and, but, every, next, this, before, after, ago,
  long, time
no_times: >-
  a, an, one, (a |the )?second, (the )?(first|third|last), may, sat, sun, now, right now, once,
  (a |the |my )?(day|week|month|year), seconds, minutes?, hours?, days, weeks, months, years, later, night, am,
  the one, one more, half, a half, (a )?quarter, of the (week|month|year), (for )?a (sec|moment|bit),
  (for )?a second, secs?, mins?
today: today, (this|the) (morning|afternoon|evening|week|month|year), tonight
zoned: time, in
since: since, ago
past: ago, was, before
weeks: weeks
months: months
years: years
ages: old

## What a request is about
# With one of these, a clause is a request of its own.
subjects: >-
  LIST, lists, timers?, countdown, remind\w*, alarms?, wake (me|us), calendar, agenda, what time,
  the (time|date), what day, UNIT (\w+ ){1,3}UNIT, (another|one) (one )?for LENGTH, s on DAY, (out of|low on),
  (tick|cross|check) off, diary, appointments?, events?, meetings?, my schedule, we (also )?need
# A first clause may also begin with these.
openers: add, put, got, bought, need, remove, LENGTH
nouns: timers?, countdowns?, reminders?, alarms?
reminding: remind\w*
recalling: of
waking: wake, waking, woken, am i up
calendars: calendar, diary, agenda, appointments?, events?, meetings?, (my|our|the|s) schedule
ticking: tick\w*, cross\w*, check\w*( \w+)* off, strike, mark\w*, un ?tick, un ?check
# The fleet's things, which no timer, list or item is called unless it exists.
fleet: >-
  machines?, computers?, pcs?, nodes?, hosts?, servers?, cluster, fleet, packages?, programs?, software,
  services?, process(es)?, jobs?, apps?, applications?, runs, users?, accounts?, groups?, sudo\w*, updates,
  upgrades?, backups?, snapshots?, models?, ports?, disks?, files?, approvals?, warnings?, alerts, failures?,
  systemd, cron, memory, ram, cpu, space, storage, logs?, uptime, reboots?, kernel, muting, mute, nginx,
  docker, commands?, python
# Nobody buys these.
abstract: >-
  time, luck, ideas?, money, cash, patience, energy, breath, help, sleep, rest, office, town, here, order,
  options?, control, work, shape, date, touch, gas, fuel, petrol, tickets?, flights?, car, house, insurance,
  stocks?, shares, information, details?, to, holiday, break, wee, plan, talk, word, hug, lift, chat

## Lists
list_nouns: list, checklist, wishlist, shoppinglist, todolist
# Whole names of the two lists that every household has.
shopping_list: >-
  (food |grocery )?shopp?ing (list|cart|basket), grocer(y|ies) list,
  list of (groceries|things to buy|shopping),
  (?:(?<=to )|(?<=on )|(?<=from ))((the|my|our) (groceries|shopping)|groceries|grocery)(?! list| shopping| store)
todo_list: >-
  (to ?do|to ?do s|tasks?|chores?|errands?) list, to ?dos, (?<=my )to ?do( s)?,
  list of (\w+ )?(tasks|chores|things|stuff)( (that )?(i|we) (have|need))? to (do|complete|accomplish|get done),
  list of (my )?(to ?do( s)?|to ?dos|tasks|chores|errands|housework), list to do
list_called: called, named, titled, for
list_of: of
# No list has these in its name.
no_names: >-
  from, off, out, read, open, clear, empty, delete, remove, erase, display, update, edit, reset, whole, entire,
  full, old, complete, fresh, blank, same, following, above, previous, last, latest, all, back, me, reminders?,
  alarms?, timers?, by, about
unnamed: >-
  something, anything, (an? |one |new |another |this |that |the )*(item|entry|thing|task)s?, stuff,
  some (things|items|stuff)
# Items that the last answer has.
referring: >-
  it, that, this, them, those, these, both, (all )?(of )?(that|them|those|these),
  (all )?(those|these) (\w+ )?(things|items),
  (all )?(the|those|these) ingredients( for (it|that|this))?,
  (what|everything) (i|we)( ll)? need( for (it|that|this))?
enumerating: need, needs, bring, pack, take, buy, get, include, includes, are, with, use

## Conversions
no_units: in, s, st, ha, seconds?, sec, minutes?, mins?, hours?, days?, weeks?, months?, years?
how_many: many, much

## What follows a request
agreeing: yes, yeah, yep, yup, sure, ok, okay, do it, go ahead, right, correct, y
# They may follow a yes.
affirming: >-
  (all|both) of (it|them), all, both, everything, the lot, thanks, thank you, (go|carry) on( then)?, go for it,
  (do|delete|clear|wipe|bin|remove|cancel|add) (it|that|them|so)( all| anyway)?, get rid( of (it|them))?,
  (that s|thats) (right|it|fine|correct|what i (meant|want|said)), i( a)?m sure, im sure, exactly, definitely,
  of course, anyway, cheers, the whole (lot|thing|LIST), oh, fine, great, perfect
refusing: no, nope, nothing, never ?mind, cancel, forget it, leave it, n
amending: no, nope, sorry, oh, oops, actually, wait
# `old` and `new` are items.
replacing:
  - not (?P<old>.+?) (,|but|i meant?) (but |i meant? )?(?P<new>.+)
  - (i meant? )?(?P<new>.+?) (, )?(not|instead of|rather than) (?P<old>.+)
  - (i meant?|make (it|that)|change (it|that) to) (?P<new>.+?)( instead)?
  - (replace|swap|change) (?P<old>.+?) (with|for|to) (?P<new>.+)
continuing:
  - (and also|and|also|plus) (?P<new>.+?)( (, )?(too|as ?well))?
  - (?P<new>.+?) (, )?(too|as ?well)

## Sentences
# Typed without their apostrophe.
contractions: whats, whens, wheres, hows, thats, theres, todays, tomorrows, longs
# No value begins or ends with these.
clitics: s
fillers: >-
  already, yet, still, anymore, too, aswell, added, removed, thanks, cheers
# A question begins so.
asking: >-
  ^(is|are|has)(?! (it|there) (possible|a way|any way|ok)| you), ^(do|have|am) (i|we), ^(when|where)(?! you)
# A statement begins so.
stating: >-
  ^(i|we) (have|got), ^ive
# Changes that only a template reads.
# With an unread word, such a sentence only says how things are.
remarking: >-
  ^(my|the|our|this|that|\w+ s) (\w+ ){1,4}(is|are|was|has|keeps|went|rang|doesnt|isnt|seems),
  (?<!\bi )(?<!\bwe )(?<!\byou )would need
remark_verbs: was, keeps, went, rang, doesnt, isnt, seems, broken
# A sentence that begins so is not answered by showing the list.
discarding: clear, delete, remove, erase, empty, cancel, wipe
altering: rename, restart, reset(?!.* to), text of
devices: on (my|the|your) (phone|watch|tablet|iphone)
# In what might be an item, these show a new request.
requests: >-
  (tell|show|give|read) (me|us), timers?, remind\w*, alarms?

## Times and dates
# They only look like a time.
greetings: >-
  (good )?(morning|afternoon|evening), one for .*
time_parts: s, oclock, m, p, utc, gmt
zones: time
relating: before, after, ahead of
one_further: another (minute|hour)
# Between two times, these make the later one a ring of its own.
seconding: and, or, then, also, another, again, second
bounds: between, and, from, to, until, till
# "Is it Monday today" asks for today's date.
guessing: is (it|today) .*today, is today, ^is it \w+$
# An unknown word after these is what the question is about.
copulas: is, s, was, does, will
dating: when, what (day|date|time)
# After a unit, they make it another.
powers: squared, cubed, per

## Timers and reminders
# Between "remind" and the text.
addressing: me, us, again, for, later
text_openers: to, that, about, of, saying
# After the text.
closings: thanks, thank you, cheers, ok, okay, (will|would|could|can) you
# A second timer, not a longer one.
one_more: >-
  (another|second) (one )?for LENGTH, one for LENGTH
lasting: >-
  (for|of) LENGTH
wake_up_calls: wake ?up call, TIME wake up
# They ask how far a timer is, and are no name.
progress: >-
  status, left, remaining, settings?, details?, info\w*, ^times?
# These say nothing about which timers or events are meant.
states: out, active, times?, pending, list, status, upcoming, running
general: more, next, upcoming, first, last, other, important
scheduling: scheduled?, planned
entering: add, put, enter, schedule, book, create, make

## Names of lists, and items
# Harmless words that may still name a list.
list_names: wish, check, morning
creating: new, create, start
# "Give me a packing list" asks for advice.
advised: give, suggest, recommend, write me
purposes: for
# Between a list's purpose and its items.
holding: with, containing, including, and (add|put)
naming: call, name, called, named
several_lists: lists
lacking: missing
entries: items?, entry
returning: back
restoring: (bring|get|want) .*back, restore
some: some, NUMBER

## A remark beside a request
speakers: >-
  i, ill, im, ive, id, we, weve, he, she, hes, shes, they, its, it s, that s, there s, someone, nobody, shell,
  theyre, theyve, theyll, itll, youre, everyone, everybody, somebody
stating_verbs: >-
  is, isnt, are, arent, was, wasnt, were, has, hasnt, have, havent, had, wont, cant, went,
  \w{3,}ed (it|them|us|me), been, hadnt, werent, doesnt, didnt, couldnt, wouldnt, spoke, forgot, took, gave,
  brought, came, ate, drank, rang, broke, fell, woke, slept, sent, paid, sold, knew, saw, takes, wants, likes,
  loves, hates, goes, keeps, says, found (an?|some|one|another|more),
  s (\w+ing|not|all|done|gone|ready|here|home|over|off|out|in)
# These may also be part of an item: "a can of beans", "smoked ham".
likely_verbs: >-
  s, re, did, done, will, can, got, gets, needs, looks, seems, came, comes, left, rang, ran, ate, lives,
  \w{3,}ed, gone, found, made, lost, bought, ready, \w{3,}ing,
  ^\w{3,}s (\w+t|at|off|over|up|on|in|here|back|home|late)
therefore: so, therefore
imperatives: >-
  pause, resume, skip, kill, tick, cross, clear, empty, knock, give, move, push, make, scrap, snooze, hold, drop,
  carry on, continue, unpause, wipe, erase, get rid, ditch, bin, forget, stick, pop, chuck, bung, throw, write,
  jot, mark, change, extend, shorten, untick, undo
# An order after one of these is only talked about.
leaning: >-
  always, usually, often, sometimes, rarely, shall, should, did, and, or, said, to, you, u, me, us, him, ever,
  even, really, do, does, would, could, can, will, might, may, must, ll, d, gonna, wanna, lets, let, have, has,
  had, ive, been, be, is, was, are, were, s, re, of, for, with, who, already, also, then
inquiring: what, how, why, where, who, which, when, is, are, do, does, did, should, not, no$, dont, never
reporting: >-
  said, says, told, asked, wrote, thinks?, wonder\w*, suppose, imagine, means?, meant, joking, kidding, joke,
  wrong, keep (the|my|those|these|it|them), say, saying, tell, telling, shouted, yelled, pretend, example,
  dreamt
# With these, a remark may be a request of its own.
adding: and, plus
wishing: (needs?|has|have) to go on, (should|must) go on, needs? (adding|buying)
# With these, Muster asks before it acts.
keeping: but (keep|leave)
doubting: >-
  (dont|didnt|not) (want|mean|sure), changed my mind, later, first, afterwards, might, NUMBER, want, also, too$,
  as ?well, actually, sorry, no$, only (the|my|our|those|these|this|that|on|for), ^only, only$,
  other, others, \w+ time$, twice, half, double, rest,
  still (need\w*|want\w*), (is|are) needed
pointing: (that|this) (reminder|timer|alarm)
that_day: (on )?that (day|morning|afternoon|evening|night)
there: (over |out |down )?there(?! s)
placing: in, to, from
not_reminding: (dont|not|no need to|never) remind
forbidding: >-
  dont (put|add), (?<=\w )(finished|ate|drank|used) (the|all|up|my|our)
# Only a statement has these, and no item or name.
commenting: >-
  already, apparently, anyway, anyways, yet, anymore, any more, after all, finally, luckily, sadly,
  obviously, as usual, never mind, no need, no point, no rush, no worries, my (bad|mistake|fault),
  all (done|sorted|good|gone), too late, (so|too|very) \w+
# A statement without a subject begins so.
statement_openers: >-
  turns out, looks like, seems like, no (need|point|rush|worries), what an? \w+$, already \w+,
  (dont|do not) need (it|that|them), (found|got|bought) (some|one|it|them|loads|plenty), they (had|have) none,
  found (an?|another|more|enough|NUMBER), still (have|got)
# They open a turn, and say nothing.
interjections: >-
  never ?mind, hang on, hold on(?! to), (no )?wait( a (sec|moment))?, ok, okay, oh( no| dear| god| yeah)?, ah,
  ugh, argh, oops, right, alright, well, actually, sorry, hey, hi, yeah, yes, thanks, by the way, one more thing,
  last thing, before i forget, while i remember, while youre at it, while you re at it, you know what,
  tell you what, do me a favou?r( and)?, be a (dear|love|star)( and)?, on second thoughts?
# Words that begin so and have no verb belong to the request: "for the eggs, set a timer".
qualifying: >-
  for, in, on, at, to, from, with, without, by, of, until, till, after, before, during, about, like, as, per,
  only, every, each, all, both, the, my, our
# This negation stays within its statement.
negated_states: >-
  (isnt|arent|wasnt|werent|hasnt|havent|(is|are|was|s|re|im|its|hes|shes) not) \w+
# An order about the items that were just named.
pointing_back: >-
  ((can|could|would|will) (you|u) |you can )?(add|put|stick|pop|chuck|bung|throw|write|jot|note|get|tick|cross|check|mark|take|remove|delete|scratch)( off)? (it|that|them|those|these|both|em)(?= (on|onto|to|off|from|down|as|all|both|too|for)\b|$)
wanting: >-
  ^(\w+ ){1,3}(needs?|wants?)( some| more)*(?! to\b)
long_units: >-
  days?, weeks?, fortnight, months?, years?
# The ticked items of a list.
the_ticked: >-
  (ticked|checked|crossed|done|bought|completed|finished)( off| out)? (items|ones|things|stuff|bits|entries|tasks|jobs),
  (everything|anything|all that|what|whatever|whatevers|ones|things|stuff|items)( (that|s|is|are|we|i|ive|weve|have|has|been|already))* (ticked|checked|crossed|done|bought|completed|finished)
removing: >-
  clear, delete, remove, erase, wipe, rid, bin, ditch, drop, scrap, chuck, throw, tidy, clean, purge, lose, take,
  can go
tidying: >-
  all, off, out, from, those, these, only
telling_of: >-
  ^(i|we|you|he|she|they|ive|ill|id|im) (?!(can|want|need|like)\b)\w+
# Dictated without a comma, an item ends after one of these if `staples` or `goods` follow.
staples: >-
  milk, butter, bread, cheese, rice, pasta, flour, sugar, coffee, tea, ham, bacon, yogh?urts?, cereal, juice,
  jam, ketchup, toothpaste, shampoo, soap, eggs, bananas, apples, oranges, lemons, pears, grapes, \w+berries,
  tomatoes, potatoes, onions, carrots, peppers, mushrooms, beans, peas, oats, biscuits, crisps, sausages,
  nappies, batteries, tissues, tabs, bags, lettuce, broccoli
goods: >-
  (toilet|loo|kitchen) (rolls?|paper), dishwasher, washing, bin bags, (cat|dog) food, (orange|apple) juice,
  olive oil, chicken, mince, garlic, cucumbers?, honey
one_product: >-
  (rice|coffee|tea|sugar) (milk|flour|bread|pasta|cereal|biscuits),
  (tea|coffee|bread|rice|sugar) (bags|beans|peas|flour),
  (butter|milk|cheese|bacon|ham|jam) (beans|biscuits|crisps|sausages|sugar|lettuce|chicken),
  milk (tea|rice), cheese bread
# A slip of the finger in one of these is mended, unless it is among `no_slips`.
carrying: >-
  remind, reminder, reminders, timer, timers, alarm, alarms, cancel, delete, remove, pause, resume, snooze,
  shopping, list, wake, tick, add, celsius, fahrenheit
no_slips: >-
  time, times, tier, tiers, shipping, shoping, minute, minuets, alms, alas, pase, paws, cancels
carrying_times: >-
  tomorrow, tonight, minutes
# They close a turn, and say nothing.
afterthoughts: >-
  before i forget, while i remember, (while|when) you( re|re) at it, for once, for goodness sake, by the way,
  if you dont mind, if you (can|would|could), that s all, thanks a (lot|million|bunch), thanks (so|very) much
also_past: >-
  set, put, read, cut
being_in: >-
  in
done_by_another: >-
  ^(my|our|his|her) \w+ (has |have |had |already |always )*(put|set|added|started) (?!(on|onto|to|for)\b)\w+
what_is_left: >-
  (and |so )?(what s (still )?(left|missing)|what else( do (i|we) need| is (there|left))?|what do (i|we) still need)( now)?$
# After a list was spoken of.
reading_back: >-
  read (it|that|them) (back|out)( to (me|us))?( again)?, read (me|us) (it|that)( back)?,
  (what s|what is|what have (i|we) got) on (it|there)( now| so far)?, what have (i|we) got so far, what else,
  what s (left|next), anything else, is that (it|all|everything)
# These forms match a whole sentence. `from` and `to` are lists.
moving_items: >-
  (move|shift|transfer) (?P<items>.+?)( (from|off) (the |my |our )?(?P<from>LIST))?( over| across)? (to|onto) (the |my |our )?(?P<to>LIST)( instead)?
got_all_but: >-
  ((i|we|ive|weve) )?(have )?(got|bought|tick off|cross off) (everything|it all|the lot|everything else)( (on|from) (the |my |our )?(?P<from>LIST))? (except( for)?|but|apart from|bar|other than) (?P<items>.+)
# After a statement that ends so, "timer" begins the request.
settled: >-
  in, on, done, ready, boiling, oven, now
noting: >-
  add, jot, write
in_the_basket: >-
  (?P<items>.+?)( (is|are|s))? (done|sorted|bought|in the (basket|trolley|cart|bag))( now| too)?
not_got: >-
  ((i|we) )?(didnt|couldnt|havent|never) (actually )?(get|got|buy|bought) (?P<items>.+?)( after all| in the end| yet)?
not_needed: >-
  (?P<items>.+?) can (go|come off), take (?P<items>.+?) off( again)?,
  no need for (?P<items>.+?)( after all| any more| anymore)?
needed_too: >-
  (\w+ ){1,2}(finished|ate|drank|used)( up)?( all)?( the last of)? (?P<items>.+?)( again)?( so)? (we|i) need (some )?more
new_amount: >-
  make (it|that) (?P<new>NUMBER (\w+ of |UNIT )?(?P<items>.+))
on_there: >-
  (is there|are there|is|are|have (i|we) got|did (i|we) put) (any )?(?P<items>.+?) (already )?on (there|it)( already| yet)?
written_down: >-
  (did|have) (i|we) (already )?(put|write|written|jot) (down )?(?P<items>.+?) down( already| yet)?
