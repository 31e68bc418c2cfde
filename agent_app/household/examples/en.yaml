---
# How people ask for the household's things in English. All examples are model-written.
# "|" separates them. [Brackets] hold the open value: a name, a text, items, a place or a description.
# TIME, DAY, LENGTH, LIST, NUMBER and UNIT stand for what `sentence.py` recognises by itself.
# "LENGTH more" and "LENGTH less" also stand for "5 more minutes" and "an hour earlier".
# An intent with a `cue` is only taken if one of these regular expressions is in the sentence.

timer:
  cue: timers?, count\w*, LENGTH, stopwatch
  examples: >-
    set a timer for LENGTH | timer LENGTH | LENGTH timer | timer for LENGTH | start a LENGTH timer | set a timer
    | put a timer on for LENGTH | put LENGTH on the clock | I need a timer | can I get a timer going for LENGTH
    | could you start a timer | give me a LENGTH countdown | count down LENGTH | count down from LENGTH
    | time LENGTH for me | time me for LENGTH | make a new timer that runs for LENGTH | create a timer of LENGTH
    | begin a countdown of LENGTH | I'd like a LENGTH timer | I want a timer set for LENGTH | get a timer running
    | let's have a timer for LENGTH | set up a timer to go off in LENGTH | have a timer ring after LENGTH
    | set the timer to LENGTH | set my timer at LENGTH | another timer for LENGTH | and another one for LENGTH
    | a second timer LENGTH | new timer | timer on LENGTH | stick a timer on | run a timer lasting LENGTH
    | I need you to set a timer for me | turn on a timer for LENGTH | activate a countdown timer
    | would you mind starting a timer for LENGTH | add a timer for LENGTH from now | tell me when LENGTH are up
    | let me know when LENGTH have passed | beep when it has been LENGTH | shout once LENGTH is over
    | alert me when LENGTH has gone by | set a timer for NUMBER | program a timer LENGTH long
    | set a [pasta] timer for LENGTH | [tea] timer LENGTH | timer [rice] LENGTH | [eggs] LENGTH | [pizza] LENGTH
    | [potatoes] LENGTH | LENGTH for the [noodles] | LENGTH on the [chicken] | the [bread] needs LENGTH
    | the [cake] takes LENGTH | time the [broccoli] for LENGTH | give the [dough] LENGTH
    | start a timer for the [oven] | set a timer for the [washing machine] for LENGTH
    | LENGTH timer for the [laundry] | timer for [homework] LENGTH | start a timer called [workout] for LENGTH
    | set a timer for LENGTH named [roast] | LENGTH timer called [screen time]
    | make a LENGTH timer and call it [soup] | create a timer for LENGTH and name it [nap]
    | start a LENGTH [plank] timer | set a timer for LENGTH for my [hair dye]
    | set a timer for LENGTH to [check the stew] | timer LENGTH for [cookies]
    | a timer with the name [bath] for LENGTH | I need an [egg] timer | start a timer in the [kitchen] for LENGTH
    | set a timer labelled [parking] for LENGTH | can you time something for me
    | give us LENGTH on the clock

reminder:
  cue: >-
    remind\w*, forget, remember, ping, nudge, alert, notif\w+, prompt, buzz, shout, poke, (tell|let) (me|us),
    calendar, diary, agenda, schedule, heads up
  examples: >-
    remind me at TIME to [call Anna] | remind me to [put the bins out at TIME]
    | remind me in LENGTH to [take the cake out] | remind me DAY to [pay the rent]
    | remind me TIME about [the dentist] | remind me about [parents' evening on DAY]
    | remind us on DAY that [the plumber is coming] | remind me of [the concert at TIME]
    | remind me to [water the plants] | remind me in LENGTH | remind me at TIME | remind me later
    | at TIME remind me to [feed the cat] | remind me | in LENGTH remind me to [move the car]
    | DAY remind me that [Leo has football] | set a reminder | new reminder
    | set a reminder for TIME to [phone the bank] | create a reminder to [renew my passport DAY]
    | reminder TIME [pills] | make a reminder for me to [book the vet] | add a reminder about [the school trip]
    | I need a reminder | I need a reminder to [defrost the fish at TIME]
    | I'd like to be reminded to [stretch TIME] | reminder to [buy stamps] | I want to be reminded of something
    | can you remind me about something | could you set up a new reminder for me
    | I need reminding at TIME to [leave for the train]
    | put in a reminder for DAY saying [return the library books]
    | give me a reminder in LENGTH to [check the oven] | send me a reminder to [email the landlord]
    | I have to be reminded | schedule a reminder for [my haircut DAY] | set a reminder on DAY for [Mum's birthday]
    | I want a reminder set | don't let me forget to [lock the shed at TIME] | do not let me forget [the cake DAY]
    | help me remember to [ring Dad TIME] | make sure I don't forget to [take my tablets at TIME]
    | I mustn't forget to [pick up Mia at TIME] | make sure I remember to [post the letter DAY]
    | don't forget to remind me to [charge the bike] | remind me not to [snack]
    | ping me at TIME to [join the call] | nudge me in LENGTH about [the washing]
    | give me a shout at TIME to [start dinner] | tell me at TIME to [go to bed]
    | let me know at TIME that [it is time to go] | alert me in LENGTH to [stir the sauce]
    | notify me DAY about [the parcel] | buzz me in LENGTH | give me a nudge at TIME | tell me when it is TIME
    | put [the dentist] in my calendar for TIME | add [lunch with Sam] to my calendar on DAY
    | put [yoga] in the diary TIME | remind me that I have to [sign the form]
    | remind me I need to [get petrol DAY] | remind me to [turn the oven off]
    | remind me to [check if the door is locked] | remind me to [cancel the gym]
    | remind me to [put the kettle on in LENGTH] | remind me to [set the table]
    | remind me to [buy milk and eggs DAY] | remind me to [restart the server at TIME]
    | save a reminder that says [bring the keys] | will you make a reminder
    | is it possible to set a reminder to [drink water] | remind me [bins TIME]
    | remind me to do a thing later on | I would like you to create a reminder for later
    | I'd like you to remind me of something DAY | can a reminder be set for me | put a reminder on for me
    | make me a note to remind me to [fetch the suit] | I don't want to forget to [ring the school DAY]
    | I keep forgetting to [floss] remind me at TIME | I have [a checkup DAY] remind me | help me set up a reminder
    | open a new reminder | I ought to be reminded about [the boiler DAY]
    | remind me again about [the tax return DAY] | let's add a reminder | remind me of that later
    | remind me to not forget [the tickets] | remind me not to forget [my badge DAY]
    | put [the fair] in my calendar
    | [recycling out TIME] remind me | shout at me in LENGTH about [the oven] | [vet TIME] don't let me forget

alarm:
  cue: alarms?, wak\w+, woken, awake, (get|be) (me |us )?up, out of bed, ring (me )?at TIME
  examples: >-
    set an alarm for TIME | alarm TIME | alarm for TIME | alarm at TIME | TIME alarm | set an alarm | set my alarm
    | wake me at TIME | wake me up TIME | wake us up at TIME | wake me in LENGTH | wake me up DAY | wake me up
    | I need to get up at TIME | I have to be up by TIME | I want to wake up at TIME | get me up at TIME
    | get me out of bed at TIME | make sure I'm awake by TIME | I'd like a wake up call at TIME
    | I need waking at TIME | put an alarm on for TIME | create a new alarm | make an alarm for DAY
    | add an alarm at TIME | new alarm TIME | I need an alarm | I want an alarm set for TIME
    | can I have an alarm in LENGTH | set an alarm for LENGTH from now | set the alarm clock to TIME
    | set up an alarm to go off at TIME | have an alarm ring at TIME | sound an alarm at TIME
    | schedule an alarm for me TIME | give me a TIME alarm | turn on an alarm for TIME
    | could you set a wake up alarm | program my alarm to wake me at TIME | ring the alarm after LENGTH
    | I would like to be woken up at TIME | set a recurring alarm for TIME | DAY I need an alarm at TIME
    | at TIME wake me | help me set an alarm | set an alarm for NUMBER | start an alarm for TIME
    | set another alarm for TIME | I need you to make me an alarm | set an alarm for TIME to [take my pills]
    | set an alarm at TIME for [the school run] | alarm TIME called [gym] | set a [work] alarm for TIME
    | wake me at TIME for [my flight] | create an alarm named [swimming] for DAY
    | set an alarm for [my meeting at TIME] | remind me to wake up at TIME | is it possible to set an alarm
    | I need alarms at TIME | could I get alarms set for TIME | I'd like an alarm set up for TIME
    | my alarm should ring at TIME DAY | let's do an alarm for TIME | make sure an alarm goes off at TIME
    | I must be awake at TIME so set an alarm | can you get an alarm ready | alarm me at TIME
    | fix an alarm for TIME | put on the alarm for TIME | I want my alarm to go off in LENGTH
    | I have to wake up early DAY set an alarm | enable an alarm at TIME | set alarm | ring me at TIME
    | the kids have to be up at TIME | we need to be up by TIME

reminders:
  cue: >-
    timers?, countdown, remind\w*, alarms?, left, longer, remaining, to go, waking, wake, remember, woken, how long,
    done yet, ready, am i up
  examples: >-
    what [reminders] do I have | which [alarms] are set | show [my timers] | list [all my alarms] | [my reminders]
    | [timers] | do I have [any alarms] set | are there [any timers] running | is there [an alarm] for DAY
    | [any reminders] for DAY | did I set [an alarm] | did I set [a reminder for the dentist]
    | have I got [an alarm] on for TIME | check [my alarms] | is [my alarm] on | is [my alarm] set for DAY
    | when does [my alarm] go off | when is [my next alarm] | when will [the timer] ring
    | what [alarms] have I set for DAY | tell me [my reminders] | tell me what [alarms] I have
    | read out [my reminders] | how many [alarms] do I have | give me a list of [my alarms]
    | let me see [the reminders] that are set | confirm [my alarm] for DAY | what are [my current alarms]
    | I want to know which [timers] are active | what times are [my alarms] | how long is left on [the timer]
    | how long left | how much longer | how much time is remaining on [the pasta timer] | time left on [my timer]
    | how long has [the egg timer] got to go | how many minutes are left on [the LENGTH timer]
    | how much longer for [the rice] | how long is left for [the pizza] | status of [my timers]
    | what's the status of [the tea timer] | how is [my timer] doing | is [the timer] still going
    | is [the oven timer] done yet | how long until [the timer] ends | what's left on [the timer for the bread]
    | where is [the timer] at | time remaining | what did I ask you to remind me of
    | what was I supposed to remember DAY | when are you waking me DAY | what time will you wake me
    | remind me what [alarms] I set | what's on [my reminders] list | are [any alarms] scheduled
    | can you check if I have [an alarm] DAY | show me the [upcoming reminders] | do I have [reminders] coming up
    | let me know what time [the alarm] is set to | let me know about [any alarms] for DAY
    | tell me the time of [my DAY alarm] | what [alarm] settings do I have | do I have [a wake up alarm] going
    | have you set [my alarm] | was [the alarm] set for TIME | can I see [the alarms] you have set
    | is there [a reminder] about DAY | are [my alarms] on for DAY | when is [the alarm] going to ring
    | describe [my alarms] | what's [the earliest alarm] I have | display [active alarms]
    | how much time does [the timer for LENGTH] have | what are [the pending reminders]
    | did I remember to set [my alarm] | which days is [the alarm] on | is there [a wake up call] DAY
    | am I being woken DAY | is there something I wanted to be reminded of | what am I due to be reminded about
    | read off [the alarms]
    | [the LENGTH timer] status | [LENGTH timer] how long left
    | how long do [the potatoes] have | how long's [the bread] got | are [the noodles] done yet | is [the tea] ready
    | how long now | how long to go | what time am I up DAY | how are [the dumplings] doing
    | when's [the bins reminder] next | when does [the piano reminder] come next

agenda:
  cue: >-
    DAY, TIME, calendar, diary, agenda, schedul\w+, plan\w*, appointments?, events?, meetings?, coming up, day,
    next, itinerary, commitments, booked, week, birthdays
  examples: >-
    what's on DAY | what is on for DAY | what have I got on DAY | what do I have DAY | what do we have on DAY
    | anything on DAY | is there anything planned for DAY | do I have anything on DAY | have we got any plans DAY
    | what's my day like | how does my day look | what does DAY look like | what's the plan for DAY
    | my plans for DAY | what's my schedule DAY | show me my schedule | read my agenda | agenda for DAY
    | run me through my day | what's in my calendar for DAY | check my calendar | what is on the calendar on DAY
    | open my diary | calendar DAY | tell me what's on my calendar | is anything scheduled for DAY
    | what do I have scheduled at TIME | what's coming up | am I free on DAY | am I busy at TIME
    | is my calendar clear DAY | what am I doing DAY | what are we up to DAY | what's happening DAY
    | what do I have going on DAY | where do I have to be DAY | do I have any appointments DAY
    | what appointments are coming up | list my events for DAY | any meetings DAY | which events are on my calendar
    | what meetings do I have on DAY | tell me about my upcoming events | what's next | when is my next appointment
    | what's my first meeting DAY | give me an overview of DAY | what is due DAY
    | I'd like to know what I have planned for DAY | can you tell me whether I have something booked on DAY
    | what does my calendar say for DAY | let me hear DAY's schedule | how busy is my week
    | what did I put down for DAY | how many appointments have I got DAY | look up DAY in my calendar
    | what's lined up for DAY | is [the dentist] on my calendar | do I have [a haircut] in my calendar for DAY
    | did I put [the party] in the diary | when is my [doctor's] appointment
    | what time is my meeting with [Sam] DAY | when is [the school play] scheduled
    | do I have an appointment with [the bank] on DAY | check my calendar for [the wedding]
    | tell me about the [quiz] event | what time is the [budget] meeting DAY
    | when is the meeting I have with [Priya] | where is my appointment DAY | who am I meeting DAY
    | how many meetings are there DAY | is [the recital] still scheduled for DAY
    | have I got something arranged for DAY | do I have plans for DAY | give me the details of the [garden] event
    | what events have I got coming up in LENGTH | tell me what I've got between TIME and TIME | is DAY free
    | do I have time for anything DAY | what's in store for DAY | let me know what's on my schedule for DAY
    | I need to know my appointments for DAY | show DAY's events | what's the next event on my calendar
    | list DAY's meetings | does my calendar show anything on DAY | is there an event listed for DAY
    | what's my itinerary DAY | anything important DAY | am I supposed to be anywhere DAY | pull up the calendar
    | tell me what's happening on DAY according to my calendar | what did I schedule for DAY
    | what are my commitments DAY | am I booked at TIME | sum up my week | is DAY packed | what must I attend DAY
    | whose birthday is coming up | which birthdays are DAY
    | are we doing anything DAY | have we got much on DAY
    | give us the rundown for DAY | a rundown of TIME | what's on from DAY | what's left for DAY
    | what else is there on DAY | what's left on DAY | what have we got TIME

occasion:
  examples: >-
    when is [grandma's birthday] | when's [the dentist] | what time is [football] | what day is [piano]
    | when is my [haircut] | when do I have to [take my pills] | when do [the bins] go out
    | when is [the plumber] coming | when was [yoga] again

cancel:
  cue: >-
    cancel\w*, delete, remove, clear, drop, scrap, rid, stop, end, kill, off, erase, disable, deactivate, forget,
    abort, ditch, bin, wipe, unset, (dont|not|no longer|wont) (need|want|wake|remind), never ?mind,
    take (out|away), no more, removed, deleted, gone
  examples: >-
    cancel [the timer] | cancel [my alarm] | delete [the dentist reminder] | remove [my TIME alarm]
    | stop [the pasta timer] | turn off [the alarm] | switch [my alarm] off | turn [the alarm for DAY] off
    | get rid of [the reminder about the bins] | clear [all my alarms] | delete [all reminders]
    | cancel [all timers] | kill [the LENGTH timer] | scrap [the egg timer] | erase [the alarm at TIME]
    | disable [my work alarm] | deactivate [DAY's alarm] | drop [the reminder to call Anna]
    | I don't need [the timer] any more | I no longer need [my DAY alarm] | I don't want [that reminder]
    | [timer] off | forget [the timer] | forget about [the tea timer] | never mind [the alarm]
    | end [the countdown] | abort [timer] | stop reminding me about [the vitamins]
    | don't remind me to [water the plants] anymore | don't wake me DAY | take [the TIME alarm] off
    | remove [the alarm set for TIME] | cancel [the timer for the rice] | cancel [it] | delete [that]
    | I want to cancel [my first alarm] | can you shut off [the alarm] | remove [alarm] | wipe [my reminders]
    | take [the dentist] off my calendar | delete [lunch with Sam] from my calendar | cancel [the haircut]
    | remove [the alarm] I set | get rid of [every alarm] I have | cancel [my appointment on DAY]
    | ditch [the last reminder] | cancel [the timer for LENGTH] | remove [the earliest alarm]
    | I won't need [the alarm] DAY | take away [my TIME alarm] | no more [alarms] | undo [the alarm I set for DAY]
    | [alarm] delete | can [the DAY alarm] be removed | please turn [all alarms] off | clear [the alarm for my run]
    | unset [alarm] | stop waking me at TIME | scrap [the wake up call] | I'd like [that alarm] gone
    | never mind [the potatoes] | scrap [the dentist one] | [the rice] is done stop it | forget [the bins]
    | I don't need [that reminder] now | you can cancel [it] | you can delete [that alarm]

silence:
  cue: silence, dismiss, quiet, shush, shut up
  examples: >-
    silence the alarm | dismiss the reminder | silence all timers | dismiss that timer | shut up alarm
    | quiet the timer | dismiss all reminders | silence my alarms

pause:
  cue: paus\w+, hold, freeze, suspend, halt, interrupt, for (a )?(now|moment|bit|sec)
  examples: >-
    pause [the timer] | pause [timer] | pause [my pasta timer] | pause [the LENGTH timer]
    | pause [the timer for the eggs] | hold [the timer] | put [the tea timer] on hold | put [the timer] on pause
    | freeze [the countdown] | pause [it] | suspend [my timer] | halt [the oven timer]
    | stop [the timer] for a moment | stop [the rice timer] for now | [timer] pause | pause [the pizza] | pause
    | can you pause [all timers] | interrupt [the workout timer] for a bit | pause [my timer for LENGTH]
    | hold [the rice timer] a sec | hang on pause [it] a moment

resume:
  cue: resum\w+, unpause, un pause, continue, carry on, go on, going, again, unfreeze, back on
  examples: >-
    resume [my pasta timer] | unpause [the timer] | unpause [the LENGTH timer] | continue [the timer]
    | continue [my timer for the eggs] | carry on with [the tea timer] | keep [the timer] going
    | let [the timer] run again | start [the timer] again | get [the oven timer] going again | resume [it] | resume
    | unfreeze [the countdown] | [timer] continue | put [the rice timer] back on | go on with [the timer]
    | resume [the pizza] | resume [my timer for LENGTH]
    | ok carry on | carry on [the timer] | keep going | right start [it] again | and go

skip:
  cue: skip\w*, leave out, no, not, cancelled, off, dont remind
  examples: >-
    skip [football] DAY | skip [my alarm] DAY | skip [the next reminder] | skip [the pill reminder] on DAY
    | skip [it] DAY | skip [DAY's alarm] | leave out [piano] DAY | no [alarm] DAY | no [swimming] on DAY
    | skip [the bins] this once | there's no [choir] DAY | [yoga] is cancelled DAY | skip [the alarm] for DAY only
    | [training] is off on DAY
    | it's a holiday DAY so no [alarm]
    | skip [the TIME alarm] only that once | skip [it] one time | [judo] is off DAY so don't remind me
    | don't remind me about [chess] DAY

lengthen:
  cue: >-
    add, extend, increase, more, extra, another, longer, lengthen, prolong, plus, postpone, delay, push, later,
    back, bump, put, raise
  examples: >-
    add LENGTH to [the timer] | add LENGTH to [my pasta timer] | add LENGTH to [the LENGTH timer] | add LENGTH
    | add another LENGTH | LENGTH more | LENGTH more on [the timer] | LENGTH more for [the eggs] | another LENGTH
    | put LENGTH more on [the oven timer] | put an extra LENGTH on [the timer] | give [the rice] another LENGTH
    | give [it] LENGTH more | extend [the timer] by LENGTH | extend [my tea timer] for LENGTH
    | increase [timer] by LENGTH | increase [the timer for the pizza] by LENGTH | make [the timer] LENGTH longer
    | lengthen [the LENGTH timer] by LENGTH | [timer] plus LENGTH | [the cake] needs LENGTH more
    | I need LENGTH more on [my timer] | bump [the timer] up by LENGTH | postpone [the reminder] by LENGTH
    | delay [my alarm] by LENGTH | push [the dentist reminder] back LENGTH | make [my alarm] LENGTH more
    | move [the alarm] LENGTH more | add LENGTH onto [the timer called bread] | add time to [the timer]
    | add LENGTH to [the timer for LENGTH] | extend [my timer for LENGTH] by LENGTH
    | [the LENGTH timer] LENGTH more
    | give [them] another LENGTH | put [the vet thing] back LENGTH
    | give [them] LENGTH more | give [the buns] LENGTH more

shorten:
  cue: >-
    off, from, subtract, reduce, decrease, shorten, shorter, less, minus, cut, earlier, forward, lower, deduct,
    away
  examples: >-
    take LENGTH off [the timer] | take LENGTH from [my pasta timer] | take off LENGTH
    | take away LENGTH from [the timer] | remove LENGTH from [the timer] | remove LENGTH from [the LENGTH timer]
    | subtract LENGTH from [the egg timer] | knock LENGTH off [the oven timer] | cut LENGTH off [it]
    | cut [the timer] by LENGTH | deduct LENGTH from [timer] | reduce [the timer] by LENGTH
    | decrease [my tea timer] by LENGTH | decrease [the timer for the rice] by LENGTH
    | shorten [the timer] by LENGTH | shorten [the LENGTH timer] by LENGTH | make [the timer] LENGTH shorter
    | LENGTH less | LENGTH less on [the timer] | LENGTH less for [the pizza] | [timer] minus LENGTH
    | lower [the timer] by LENGTH | bring [my alarm] forward by LENGTH | make [the alarm] LENGTH less
    | move [the reminder] LENGTH less | shave LENGTH off [the bread] | take LENGTH off [the timer for LENGTH]
    | reduce [my timer for LENGTH] by LENGTH | [the LENGTH timer] LENGTH less
    | knock LENGTH off | take LENGTH off

move:
  cue: >-
    move, change, make, reschedule, postpone, push, shift, switch, reset, update, adjust, instead, now, should,
    edit, alter, put
  examples: >-
    move [the dentist reminder] to DAY | move [my alarm] to TIME | change [my TIME alarm] to TIME
    | change [the timer] to LENGTH | reschedule [the haircut] for TIME
    | postpone [the reminder about the bank] until DAY | push [it] to TIME | shift [DAY's alarm] to TIME
    | make [it] NUMBER | make [it] LENGTH | make [that] TIME | make [the egg timer] LENGTH
    | reset [the timer] to LENGTH | update [my reminder to call Anna] to TIME | adjust [the alarm] to TIME
    | set [the alarm] for TIME instead | [football] is at TIME now | [the pasta timer] should be LENGTH
    | change [my alarm] | switch [my work alarm] to TIME | put [the vet reminder] off until DAY
    | move [piano] to DAY | change [it] to NUMBER

snooze:
  cue: snooz\w+, again, sleep
  examples: >-
    snooze | snooze for LENGTH | snooze [the alarm] | snooze [it] LENGTH | hit snooze | remind me again in LENGTH
    | ring again in LENGTH | let me sleep LENGTH more | wake me again in LENGTH | snooze [that reminder] until TIME

add:
  cue: >-
    add\w*, put\w*, on, onto, to, into, include\w*, insert, enter, write, note, jot, save, place, update, edit,
    make, create, start, begin, new, fresh, set up, prepare, build, generate
  examples: >-
    put [eggs and bread] on the LIST | add [bananas] to LIST | [butter] on the LIST | LIST add [rice]
    | stick [some apples] on the LIST | pop [washing-up liquid] on our LIST | write [batteries] down on the LIST
    | throw [a bag of flour] on the LIST | jot down [toothpaste] on my LIST | include [olive oil] in the LIST
    | can you add [NUMBER UNIT of mince] to the LIST | I need [coffee] added to my LIST
    | I want [yoghurt] on the LIST | I need [onions] put on the LIST | make sure [cheese] is on the LIST
    | [tomatoes] should go on the LIST | [sugar] needs to go on the LIST | [cat food] has to be added to the LIST
    | I'd like to add [carrots] to my LIST | add to the LIST [socks and a hat] | on my LIST put [sunscreen]
    | to the LIST add [tea bags] | LIST [ham and jam] | update my LIST with [orange juice]
    | place [lemons] on the LIST | insert [pasta] into my LIST | note [nappies] on the LIST
    | add [clean the gutters] to my LIST | put [call the vet] on my LIST
    | add [pick up the dry cleaning DAY] to the LIST | put [mowing the lawn] on the LIST
    | add [take out the rubbish] to my LIST | add [pay the bills] as a task on my LIST
    | put on my LIST that I have to [wash the car] | add to my LIST to [book the ferry]
    | enter [vacuuming] in my LIST | I need to [fix the tap] so put it on my LIST
    | I have to [do the ironing] add that to my LIST | we're out of [honey] add it to the LIST
    | I need [shampoo] put it on my LIST | we are low on [oats] so add them to the LIST
    | don't forget to put [garlic] on the LIST | remember to add [salt] to the LIST | get [peppers] onto the LIST
    | would you mind adding [cereal] to the LIST | how about putting [beer] on the LIST | save [Dune] to my LIST
    | add [it] to the LIST | put [those things] on the LIST | put [what I need for that] on the LIST
    | add [the ingredients] to my LIST | add [milk] | add [soap] as well | put [crisps] on there too
    | add [pears] to it | put down [mustard] | add an item to the LIST | I want to add to my LIST | update my LIST
    | put a new entry on the LIST | make a LIST | start a LIST for me | I need a new LIST | set up a fresh LIST
    | begin a new LIST | open a new LIST | new LIST | I'd like to make a LIST | can you help me create a LIST
    | prepare a LIST | edit my LIST | make a LIST with [tent and torch]
    | start a new LIST with [plates and cups] on it | create a LIST and add [balloons]
    | chuck [some limes] on the LIST | toss [cream] onto my LIST | bung [a cabbage] on the LIST
    | add [grapefruit] to the LIST if it isn't there already | put [peas] on my LIST unless it's on there
    | put [figs] on the LIST if they aren't on it yet | add [leeks] to my LIST if I haven't already
    | is [vinegar] on the LIST if not add it | check whether [tuna] is on my LIST and if it's not put it on
    | if [cocoa] is not on the LIST add it | I'm going to need [candles] so write that on the LIST
    | my LIST needs [celery] on it | [walnuts] belongs on the LIST | let's get [spinach] on that LIST
    | can [radishes] be added to the LIST | I would like [kale] included on my LIST | append [nails] to the LIST
    | remind me to [sweep the yard] by putting it on my LIST | make a note on my LIST to [oil the gate]
    | on the LIST I need [dusting] added | include an entry in my LIST | put one more thing on the LIST
    | update the LIST with a new item | add to LIST | start a blank LIST | build me a new LIST | generate a LIST
    | I want to create a new LIST DAY | bring up a new empty LIST | make me another LIST
    | put [chives] on the LIST unless I already have | have I got [beans] on the LIST if not put it on
    | get more [rice cakes] and put them on the LIST | add an item | add a new entry

need:
  cue: >-
    out of, low on, short of, ran out, run out, running (out|low), buy, need (some )?more,
    we (also |still )?need, need to (get|pick up), left, used up, last of, finished, all gone, no more, nearly gone,
    could (do with|use), (someone|somebody) (get|buy), ^need
  examples: >-
    we're out of [milk] | we are out of [coffee and sugar] | I'm out of [shampoo] | we've run out of [toilet paper]
    | we ran out of [dishwasher tabs] | I have run out of [tea] | we're running low on [rice]
    | we are low on [nappies] | we're almost out of [butter] | we're nearly out of [cat food]
    | we are short of [flour] | out of [eggs] again | we need [bread] | we need more [washing powder]
    | we also need [apples and pears] | I need more [toothpaste] | we need to buy [batteries]
    | I need to buy [bin bags] | I have to buy [onions] | we need to get [cheese] | need to pick up [some yoghurt]
    | we should buy [olive oil] | remember to buy [lemons] | don't forget to buy [salt] | there's no [juice] left
    | we have no [pasta] left | no more [cereal] | we don't have any [jam] left | I used up [the ketchup]
    | I used the last of [the soap] | [the honey] is all gone | [the oats] ran out | buy [potatoes]
    | were out of [rolls]
    | [the butter]'s nearly gone | [the squash] is running out | we could do with [some lemons]
    | we could use more [foil] | can someone get [pears] | that was the last of [the flour] | need [stock cubes]
    | we still need [cling film] | we're down to the last of [the tea bags] | oh and we need [sponges]
    | we could do with some more [rolls] | we need some more [napkins]

remove:
  cue: >-
    remove\w*, delete\w*, drop, erase, off, out, rid, scrap, cancel, nix, clear,
    (dont|not|no longer) (need|want), away, eliminate, cut, doesnt need, exclude, from (the |my |our )?LIST
  examples: >-
    remove [milk] from my LIST | take [eggs] off the LIST | delete [bread and butter] from the LIST
    | drop [rice] from LIST | take [the apples] off of my LIST | get rid of [the crisps] on the LIST
    | erase [coffee] from our LIST | take off [onions] from the LIST | take [cheese] out of the LIST
    | I don't need [bananas] on my LIST anymore | we no longer need [flour] take it off the LIST
    | I don't want [beer] on the LIST | [sugar] can come off the LIST | remove [clean the garage] from my LIST
    | take [walking the dog] off my LIST | delete the item [socks] from the LIST | cancel [the ham] on the LIST
    | scrap [tomatoes] from the LIST | from my LIST remove [tea] | clear [laundry] from my LIST
    | I want [pasta] removed from the LIST | [yoghurt] should be deleted from the LIST | get [lemons] off my LIST
    | we don't need [butter] any more | remove [the carrots] | take [it] off the LIST | delete [that] from the LIST
    | delete something from the LIST | take an entry off the LIST | remove from LIST | remove item
    | I've changed my mind about [the prawns] take them off the LIST
    | take [descaling the kettle] off the LIST I did it | eliminate [soda] from the LIST
    | you can drop [mopping] from my LIST | my LIST doesn't need [corn] on it
    | I no longer need to [paint the fence] so remove it from my LIST | get rid of that item on the LIST
    | erase the entry from my LIST | delete this item | take that one out of the LIST | cut [cake] from the LIST
    | find [melon] on the LIST and remove it | I'd like to remove [the last item] from the LIST
    | leave [mints] off the LIST | nix [gum] from my LIST | take out [the sprouts] from my LIST
    | [the windows] are done take that off my LIST | pull [jelly] from the LIST
    | I've got [the stamps] take them off the LIST
    | take [them] off the LIST | take [those] off my LIST

tick:
  cue: >-
    tick\w*, cross\w+, cross (.* )?(off|out|through), check\w* (.* )?off, strike, scratch, mark\w*, done, complete\w*,
    finish\w*, got, bought, picked up, have, did, trolley, found
  examples: >-
    tick off [milk] | tick [the eggs] off | cross off [bread and butter] | cross [rice] off the LIST
    | check off [apples] | check [coffee] off my LIST | check off [onions] from the LIST
    | strike [cheese] from the LIST | cross out [sugar] on the LIST | scratch [laundry] off my LIST
    | mark [call the vet] as done | mark [bananas] as bought on the LIST | tick [socks]
    | mark [the ironing] complete on my LIST | complete [vacuuming] on my LIST | complete [flour]
    | set [tax return] to done | got [the milk] | I got [the eggs and the toilet roll] | I've got [the butter]
    | we bought [tomatoes] | bought [tea] | I picked up [the dry cleaning] | I already have [lemons]
    | [the dishes] are done | [mowing the lawn] is done | I finished [the shelves] | done with [the hoovering]
    | I did [the washing] | finish [homework] in my LIST | I've done [the windows] so cross it off my LIST
    | I bought [pasta] tick it off the LIST | tick [it] off | got [them]
    | we've got [the foil] actually | I've just bought [limes] | [the bread] is in the trolley | found [the capers]
    | [gutter]'s done | [the hedge]'s done

untick:
  cue: un ?tick, un ?check, unmark, back, reopen, not (done|bought), after all
  examples: >-
    untick [milk] | uncheck [the eggs] on the LIST | put [bread] back on the LIST
    | reopen [call the vet] on my LIST | mark [rice] as not done | unmark [apples]
    | I didn't get [the butter] after all | add [coffee] back to the LIST

clear:
  cue: >-
    clear, empty, delete\w*, erase, wipe, remove\w*, rid, reset, scrap, trash, discard, throw, cancel,
    everything, drop, bin, clean, blank, purge, nuke, eliminate, dont need, destroy
  examples: >-
    empty the LIST | delete the LIST | wipe the LIST clean | remove my LIST | reset LIST | get rid of the LIST
    | throw away my LIST | clear out the whole LIST | delete everything on my LIST | scrap that LIST
    | take everything off the LIST | remove all items from my LIST | delete the entire LIST | trash this LIST
    | delete a LIST | I want the LIST deleted | discard the old LIST | cancel my LIST | make my LIST empty
    | I'm done with the LIST delete it | I want to remove a LIST | can you delete that LIST for me
    | remove the LIST I made DAY | clean out my LIST | clear all entries off the LIST | blank my LIST
    | I don't need the LIST any more | eliminate the LIST | cross everything off my LIST and clear it | purge LIST
    | nuke the whole LIST | wipe all my lists | remove the lists | move my LIST to the bin
    | clear the LIST now | clear our LIST | go and clear the LIST | erase our old LIST
    | you can empty the LIST

tidy:
  cue: ticked, checked, crossed, done, bought, completed, finished
  examples: >-
    clear the ticked items | remove the ticked items from the LIST | delete the completed tasks from my LIST
    | get rid of everything that is crossed off | remove what we bought from the LIST | clear the done ones
    | delete all checked entries on the LIST | tidy the finished things off the LIST

read:
  cue: LIST, items, listed
  examples: >-
    what's on my LIST | what is on the LIST | read me the LIST | show the LIST | open my LIST
    | what have we got on the LIST | tell me what's on the LIST | tell me my LIST | what's left on the LIST
    | is there anything on the LIST | is my LIST empty | check the LIST | let me hear my LIST
    | I want to see the LIST | can I have the LIST | pull up my LIST | bring up the LIST | give me my LIST
    | go through the LIST | read the LIST back to me | read out everything on my LIST | what does my LIST say
    | recite the LIST | what items are on the LIST | which things are still on my LIST
    | how many items are on my LIST | what did I put on the LIST | what's on my LIST for DAY
    | what does the LIST look like | display the contents of my LIST | I need to know what is on my LIST
    | remind me what's on the LIST | what's next on my LIST | how long is my LIST | what tasks are on my LIST
    | which jobs do I have on my LIST | say what the LIST contains | what is in my LIST
    | could I hear what's on the LIST | walk me through my LIST | what have I written on the LIST so far
    | repeat the LIST | name the things on my LIST | what's the first thing on my LIST | what remains on the LIST
    | give me a rundown of my LIST | let me know what the LIST has on it | view LIST | I forgot what's on the LIST
    | do I have anything on my LIST for DAY | what was on the LIST again | what needs doing on my LIST
    | find my LIST | is there something left on my LIST | describe the LIST | review my LIST with me
    | what's listed on the LIST | what am I supposed to buy from the LIST | what items do I have | what is listed
    | read the items

to_buy:
  cue: buy, shop\w*, stores?, supermarket, groceries, out of, pick up, we (still |else )?need(ed)?( anything)?$, low on
  examples: >-
    what do we need to buy | what do I need from the shop | what should I get at the supermarket
    | what are we out of | do we need anything from the store | what groceries do we need | what's left to buy
    | what am I shopping for | I'm at the shops what do we need | what do I have to pick up at the grocery store
    | anything to buy | what was I going to buy | tell me what to get at the store | which groceries are we missing
    | what food do I need to buy DAY
    | what do we still need | what else do we need | what are we low on | what was it we needed | do we need anything

to_do:
  cue: >-
    chores?, errands?, my tasks, (i|we) (\w+ ){1,3}to do, tasks (do|have) i, my plate, get done, meant to do,
    me to do
  examples: >-
    what chores do I have | what are my tasks | which errands do I need to run | tell me the things I need to do
    | what have I got left to do | what tasks do I have | read me my chores | what's on my plate DAY
    | what jobs around the house are left for me to do | what is it I'm meant to do | what else must I get done
    | list the chores I have left

find:
  cue: >-
    (is|are|do|does|did|have|has|check|see|if|whether|look) (.* )?LIST,
    LIST (have|has|include|contain|is|are|for)s?, find .*LIST, do we (still )?need, are we out of
  examples: >-
    is [milk] on the LIST | is there [any bread] on the LIST | do I have [rice] on my LIST
    | do we already have [butter] on the LIST | did I put [coffee] on the LIST
    | did I add [call the vet] to my LIST | have I added [apples] to the LIST yet
    | is [cleaning the oven] still on my LIST | check if [cheese] is on the LIST
    | see whether [onions] are on my LIST | does my LIST have [sugar] on it | does the LIST include [tea]
    | tell me if I have [the laundry] on my LIST | look for [socks] on the LIST
    | has anyone put [flour] on the LIST | I want to know if [bananas] are on the LIST
    | is [pay the rent] an item on my LIST | did I remember to put [ham] on the LIST
    | did I note on my LIST to [bleed the radiators] | does my LIST say to [feed the fish]
    | is there an entry for [glue] on the LIST | can you check my LIST for [basil]
    | on my LIST is there [mayonnaise] | will I find [tofu] on the LIST | do I have to [dust] according to my LIST
    | I can't remember if [soy sauce] is on my LIST | let me know whether [weeding] made it onto the LIST
    | is [rye bread] listed on my LIST | is [salt] on the LIST | is [soap] on the LIST | are [eggs] on the LIST
    | do we need [yoghurt] | do we still need [onions] | are we out of [pepper]

lists:
  cue: lists, LIST
  examples: >-
    which lists do I have | what lists are there | show my lists | my lists | tell me all my lists
    | how many lists have we got | what are the names of my lists | list my lists | do I have any lists
    | read out the lists I made | what's on my lists | what lists have I created | open my lists
    | give me the available lists | did I make a LIST | do I have a LIST | check my lists
    | what kinds of lists are saved | name the lists I keep | which lists are open | tell me what lists I made
    | pull up all lists | are there any lists for DAY | give me an overview of my lists
    | what was the last LIST I made | let me hear which lists exist

clock:
  cue: time, clock, hour, late, TIME (in|to|yet), ahead, behind
  examples: >-
    what time is it | time | the time | current time | have you got the time | what is the time right now
    | do you know what time it is | could you say what time it is | how late is it | what does the clock say
    | give me the exact time | I need to know the time | time check | what hour is it | what time do you make it
    | I wonder what the time is | is it TIME yet | what time is it in [Tokyo]
    | what's the time in [New York] right now | time in [London] | current time in [Australia]
    | tell me the local time in [Los Angeles] | how late is it over in [India]
    | what time would it be in [Paris] now | what time is it in the [eastern] time zone | [Chicago] time now
    | give me the time for [Sydney] | I'd like to know what time it is in [Denver Colorado]
    | what is the present time in [Brazil] | check the time in [Cairo] | what is TIME in [Berlin]
    | what time is it in [Madrid] when it is TIME here | convert TIME to [Singapore] time
    | what's the clock showing | could I have the current time | do you have the time | what time have we got
    | say the time | what is the local time | the time now | how late has it got | what time is it at the moment
    | tell me the hour in [Lima] | what's the time like over in [Kenya] | I need the time in [the Pacific zone]
    | if it's TIME here what's the time in [Oslo] | what do the clocks say in [Seoul] | show me the time in [GMT]
    | what's the time difference to [Toronto] | how many hours behind is [Vancouver] | how far ahead is [Perth]
    | what's the difference in time between us and [Chile]
    | what's the time over there | how late is it there now

date:
  cue: date, day, weekday, month, year, DAY
  examples: >-
    what is DAY's date | what day is it | what day is it DAY | date | DAY's date | which day of the week is it
    | what date is it DAY | what is DAY | do you know the date | what month is it | what year is it
    | which month are we in | what day of the month is it | current date | I need to know what day it is
    | can you tell me what the date is DAY | what day are we on | is it DAY | is DAY a DAY | what's the date DAY
    | what will the date be DAY | what date is DAY | what day is DAY | which weekday is the DAY
    | what day does DAY fall on | on what day of the week will DAY be | when is DAY | what was the date DAY
    | what day was DAY | what's the date in LENGTH | what day will it be in LENGTH | what date is LENGTH from now
    | in LENGTH what will the date be | what is the date LENGTH from DAY | what day is LENGTH after DAY
    | what date was it LENGTH ago | what is LENGTH before DAY | let me know the day and month
    | I forgot what day it is | what would the date be in LENGTH | what day is it in [Auckland]
    | remind me what day it is | what's the day DAY | which date do we have | may I have the date
    | what's the calendar date DAY | is DAY the DAY or the DAY | what number day is it | say DAY's date
    | I'd like to know the date LENGTH from DAY | what will DAY be | DAY is what day | DAY falls on which weekday
    | what's the date of DAY | is it a DAY or a DAY | what day of the week was it LENGTH ago
    | if I add LENGTH what date is it | which year is this | what day comes after DAY

count:
  cue: DAY, born, NUMBER
  examples: >-
    how many days until DAY | how long until DAY | how many weeks are left till DAY | how many sleeps to DAY
    | days until DAY | how far away is DAY | how many months is it to DAY | how long to go before DAY
    | count the days to DAY | how many days since DAY | how long ago was DAY | how many weeks have passed since DAY
    | how long has it been since DAY | how many days between DAY and DAY | how many days are there from DAY to DAY
    | how old is someone born on DAY | how old am I if I was born in NUMBER

convert:
  examples: >-
    convert NUMBER UNIT to UNIT | NUMBER UNIT in UNIT | what is NUMBER UNIT in UNIT | how many UNIT are in a UNIT
    | how many UNIT is NUMBER UNIT | how many UNIT make one UNIT | how much is NUMBER UNIT in UNIT | UNIT to UNIT
    | how do I convert UNIT to UNIT | how do you change UNIT into UNIT
    | what's the conversion between UNIT and UNIT | NUMBER UNIT equals how many UNIT
    | NUMBER UNIT is how much in UNIT | what is the equivalent of NUMBER UNIT in UNIT | turn NUMBER UNIT into UNIT
    | I need NUMBER UNIT of flour in UNIT | how many UNIT of sugar are in half a UNIT
    | tell me how many UNIT there are to the UNIT | how many UNIT per UNIT | help me convert from UNIT to UNIT
    | the recipe says NUMBER UNIT what's that in UNIT | if I have NUMBER UNIT how many UNIT is that
    | express a UNIT as UNIT | how many UNIT would I need for NUMBER UNIT | how far is NUMBER UNIT in UNIT
    | how many UNIT go into a UNIT | how do UNIT compare to UNIT | how many minutes are in LENGTH
    | what's LENGTH in seconds | how would I measure a UNIT in UNIT | what's a UNIT in UNIT
    | a UNIT is how many UNIT | what's the UNIT to UNIT conversion | how many UNIT does it take to fill a UNIT
    | change NUMBER UNIT to UNIT | I'd like to know how many UNIT NUMBER UNIT comes to
    | how can I work out UNIT from UNIT | what would NUMBER UNIT be if measured in UNIT
    | how much is half a UNIT in UNIT

undo:
  cue: >-
    undo, back, revert, restore, scratch, reverse, mistake, didnt mean, never ?mind,
    (cancel|delete|forget) (that|it)
  examples: >-
    undo | undo that | undo the last change | take that back | bring it back | put it back | put them back
    | revert that | scratch that | oops undo | that was a mistake | I didn't mean that | restore it | reverse that
    | change it back | bring the LIST back | restore my LIST | get the timer back | undo the change to my LIST
    | restore the reminder

# Words for somebody else, which are no reminder.
message:
  examples: >-
    tell Tom dinner is at TIME | tell the kids to come down in LENGTH | let Anna know that I'm back at TIME
    | text Mum that we arrive DAY | send a message to Ben about DAY | email my boss that I am off on DAY
    | ask Dad to get milk | tell everyone we leave at TIME | message Jo I'll be LENGTH late | call Grandma at TIME
    | send my LIST to Sam | share the LIST with my wife | tell my husband to buy bread
    | say to Leo that it's bedtime

none:
  examples: >-
    restart the server at TIME | update all machines DAY | install htop | remove tree | is the backup done
    | stop nginx | how long has the server been up | what is running | show the logs from DAY | what happened DAY
    | what failed DAY | list the machines | show me the package list | add mia to the sudo group
    | remove the old kernel | cancel the run | cancel the update | pause the backups | resume the job
    | skip the reboot | schedule a backup for TIME | wake the nas | wake all computers at TIME
    | shut everything down in LENGTH | mute the warnings for LENGTH | silence the disk alarm | are there any alerts
    | what needs my attention | list the systemd timers | when was the last backup | what is scheduled to run
    | when is the next backup | how much disk space is left | how much memory is free | we're out of disk space
    | we need more RAM | we need a new server | set the time zone to Berlin | is the clock right on the machines
    | how long will the update take | add a new computer | delete the snapshot | clear the cache | empty the trash
    | check the disks | what's on the disk | move the wiki to another machine | change the password | turn it off
    | turn off the computers | start it again | try again | warn me when the disk is NUMBER percent full
    | tell me when it is done | let me know if a machine goes down | do it DAY | what changed since DAY
    | which updates are waiting | how many machines do I have | go on | continue | stop | cancel | yes | no | hello
    | good morning | thanks | got it | I got it thanks | okay | never mind | how are you DAY | what can you do
    | help | tell me a joke | write a poem about time | who won the match DAY | what's the news DAY
    | what's on TV DAY | what's on at the cinema | what's the weather DAY | will it rain at TIME
    | how hot is it in Madrid | when is sunset | play some music | pause the music | resume the film
    | skip this song | add this song to my playlist | turn off the lights | set the thermostat to NUMBER UNIT
    | set the volume to NUMBER | preheat the oven to NUMBER | lock the door | arm the burglar alarm
    | the smoke alarm is beeping | how do I change the battery in a fire alarm | my car alarm keeps going off
    | book a flight to Rome for DAY | I need a hotel in Paris | what time does my flight land
    | when is the next train | how long does it take to get to the airport | what time does the bank open
    | do I need a visa for Japan | get me a taxi at TIME | reserve a table for NUMBER at TIME
    | cancel my reservation | cancel my order | order a pizza | where is my parcel | what should I pack for Spain
    | give me a list of things to see in Rome | list the planets | what time zone is Peru in
    | what's my bank balance | when is my bill due | pay the electricity bill | transfer NUMBER dollars to savings
    | freeze my account | I need a new credit card | I lost my card | how many euros is NUMBER dollars
    | increase my credit limit | when do I get paid | how many days off do I have left | request holiday for DAY
    | I need to change my PIN | we need to talk | how much petrol is left | I need new tyres
    | schedule a service for my car | I ran out of luck | we're out of time | I'm out of ideas
    | I'm out of the office DAY | I need help | I need a break | I need more sleep | I want to buy a house
    | which laptop should I buy | where can I buy stamps | we need a plan | I bought a new car
    | how long do I boil an egg | how long does chicken keep | what can I cook DAY | what do I need for pancakes
    | how many calories are in a banana | what can I use instead of butter | give me a recipe for soup
    | how do you say milk in French | what is NUMBER times NUMBER | how tall is Everest | how far is the moon
    | how many people live in Canada | how old are you | when was Mozart born | when did the war end
    | what happened on DAY in history | spell calendar | what does agenda mean
    | remember that the key is under the mat | remember that Mia's birthday is on DAY
    | forget the code for the alarm | Mia is allergic to nuts | where is the spare key
    | what do you remember about me | note that the bins go out on DAY | remind me what a VLAN is
    | remind me who wrote Hamlet | remind me of the capital of Peru | that reminds me of my childhood
    | remind me how to tie a tie | you remind me of my brother | remind me where I put the passports
    | how do I set a timer | how do reminders work | can timers be paused | what is a timer
    | why did the alarm not ring | should I set an alarm | what happens if I clear the LIST
    | how do I add things to a LIST | who put beer on the LIST | don't set a timer | do not add milk to the LIST
    | don't cancel my alarm | never delete the LIST | I don't want to pause it | I set a timer on my phone
    | Anna started a timer for LENGTH | she said milk goes on the LIST | I forgot my LIST at home
    | my alarm didn't go off DAY | I woke up at TIME | I hate alarms | I usually get up at TIME
    | I slept for LENGTH | the meeting took LENGTH | I'll be back in LENGTH | dinner is at TIME
    | the shop closes at TIME | it's my birthday DAY | we went shopping DAY | I had a great time
    | DAY was a long day | see you DAY | wait LENGTH | I ran NUMBER UNIT DAY | it was LENGTH late | about LENGTH
    | the last LENGTH | make it shorter | make it funnier | add more detail | give me another one
    | summarise this letter | what does the file say | what's the deadline in the letter | translate that
    | change your name | what events are on in town DAY | is the museum open DAY
    | schedule a meeting with the builder | book a meeting room for TIME | how long is the flight to Lima
    | what's the traffic like | what's the next song | list some good films | make a list of the best books
    | give me a list of baby names | what day is rubbish collected in Leeds | what is the best time to visit Japan
    | what time is the game on | what's the expiry date on my card | how many points do I have
    | what's my next step | I'm fed up with my LIST | rename the pasta timer | restart the timer
    | set an alarm on my phone | is there anything I have to look after
    | write a reminder for the neighbours about the noise
    | my alarm is too loud | the timer on the cooker is broken | the LIST is a mess | lunch in LENGTH everyone
    | we need to set off at TIME | we need a rest | Ben needs a haircut | the cream has gone off | time for school
    | it's TIME already | I need the loo
