---
# Classes of English words. ", " separates regular expressions over a sentence's words, which are
# in lower case and without punctuation: "don't" is "dont", and "what's" is "what s".

# Dropped wherever they stand.
asides: please, pls, plz, kindly, just, um+h, uhm?, erm, muster
# They change nothing about a request, even if no example has them.
harmless: >-
  a, an, the, my, our, me, us, myself, i, im, id, ill, ive, we, you, u, youd, s, it, that, this, there, one,
  some, any, to, for, of, on, in, into, onto, at, up, with, as, is, be, am, are, can, could, would, will, may,
  might, able, possible, like, want, wanna, need, needs, love, wish, have, got, get, gotta, must, do, go,
  ahead, going, gonna, let, lets, help, mind, sure, make, set, setting, put, start, create, give, add, new,
  another, also, too, well, and, so, then, now, right, away, currently, current, quick, quickly, real, really,
  actually, hey, hi, hello, good, morning, ok, okay, alright, oh, ah, yes, yeah, thanks, thank, cheers, sorry,
  great, appreciate, favou?r, again, already, still, yet, anymore, exactly, precisely, tell, know, say, show,
  check, see, item, items, entry, thing, things, something, little, re, gimme, pop, stick, idea, alexa, siri,
  assistant, dear, mate, buddy, guys, listen, hmm, anyway, ought, mean, both, been, being, kind, nice, about,
  down, here, your, sir, help, try, handy, sec, someone, somebody, over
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
reasons: because, cause, since i, so that, so (i|we)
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
affirming: (all|both) of (it|them), all, both, everything, the lot, thanks, thank you
refusing: no, nope, nothing, never ?mind, cancel, forget it, leave it, n
amending: no, nope, sorry, oh, oops, actually, wait
# `old` and `new` are items.
replacing:
  - not (?P<old>.+?) (,|but|i meant?) (but |i meant? )?(?P<new>.+)
  - (i meant? )?(?P<new>.+?) (, )?(not|instead of|rather than) (?P<old>.+)
  - (i meant?|make (it|that)|change (it|that) to) (?P<new>.+?)( instead)?
  - (replace|swap|change) (?P<old>.+?) (with|for|to) (?P<new>.+)
continuing:
  - (and also|and|also|plus) (?P<new>.+?)( (, )?(too|as well))?
  - (?P<new>.+?) (, )?(too|as well)

## Sentences
# Typed without their apostrophe.
contractions: whats, whens, wheres, hows, thats, theres, todays, tomorrows, longs
# No value begins or ends with these.
clitics: s
fillers: already, yet, still, anymore, too, added, removed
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
naming: call, name, called, named
several_lists: lists
lacking: missing
entries: items?, entry
returning: back
some: some, NUMBER

## A remark beside a request
speakers: i, ill, im, ive, id, we, weve, he, she, hes, shes, they, its, it s, that s, there s, someone, nobody
stating_verbs: >-
  is, isnt, are, arent, was, wasnt, were, has, hasnt, have, havent, had, wont, cant, went, \w{3,}ed (it|them|us|me)
# These may also be part of an item: "a can of beans", "smoked ham".
likely_verbs: s, re, did, done, will, can, got, gets, needs, looks, seems, came, comes, left, rang, ran, ate, lives, \w{3,}ed
therefore: so, therefore
imperatives: >-
  pause, resume, skip, kill, tick, cross, clear, empty, knock, give, move, push, make, scrap, snooze, hold, drop
# An order after one of these is only talked about.
leaning: always, usually, often, sometimes, rarely, shall, should, did, and, or, said
inquiring: what, how, why, where, who, which, when, is, are, do, does, did, should, not, no$, dont, never
reporting: >-
  said, says, told, asked, wrote, thinks?, wonder\w*, suppose, imagine, means?, meant, joking, kidding, joke, wrong,
  keep (the|my|those|these|it|them)
# With these, a remark may be a request of its own.
adding: and, plus
wishing: (needs?|has|have) to go on, (should|must) go on, needs? (adding|buying)
# With these, Muster asks before it acts.
keeping: but (keep|leave)
doubting: >-
  (dont|didnt|not) (want|mean|sure), changed my mind, later, first, afterwards, might, NUMBER, want, also, too$,
  as well, actually, sorry, no$
pointing: (that|this) (reminder|timer|alarm)
that_day: (on )?that (day|morning|afternoon|evening|night)
there: (over |out |down )?there(?! s)
placing: in, to, from
not_reminding: (dont|not|no need to|never) remind
forbidding: dont (put|add)
