---
# Regular expressions for whole words, by class, separated by a comma and a space.
# Case, apostrophes and umlauts' spelling are free.
# <name> inserts another class. Each language has the same classes.

# Text that Muster inserts to complete a clause. {} is a name.
forms:
  "on": on {}
  of: of {}
  bare: "{}"
  to: to {}
  at: at {}
  which: which {} machines {}
  show: show {} of {}
  changes: what changed {}
  it: it
  instead: instead
  too: "{} too"
  not: not {}
  undo: undo that
  and: and
  package: "{}"
  service: "{}"
  job: job {}
  user: user {}
  updates: updates
  unused: with no users
  none: "no"
  disk: disk

classes:
  ## Clauses
  joints: and, plus, then, after that, afterwards?, followed by, but(?= first| .* first$), <done>
  done: >-
    (once|when|after) (that|it|this)('s| is| has) (done|finished|through), when (you're |you are )?(done|finished)
  order: >-
    first(?! one), firstly, then, next(?=,| \w+ \S+-), finally, lastly, after that, afterwards?, after(?=$),
    <done>, while you('re| are) at it, beforehand, before that
  before: >-
    (but )?before( you| we| i)?
  after: >-
    (but only |only )?after( you('ve| have)?| we| i)?
  conditionals: (but )?(only )?if, in case
  # A correction within a sentence.
  repairs: >-
    no(?=,), actually(?=,| make| just| on), (no|oh|er|uh),? (wait|sorry|actually|i mean)(,? i meant?)?,
    (sorry,? )?i meant?, or rather, make that,
    actually no
  earlier: first(?! one), beforehand, before that
  imperatives: >-
    (please |can you |could you )*(show|list|check|find|tell|look|see|give), (show|tell|give) me
  particles: on, off, up, down
  # A verb at the end that belongs to all clauses.
  final_verbs: ""

  purposes: >-
    for <articles> \w+( \w+)?(?=( please)?\W*$)
  needs: needs?, wants?, would like, asked for, could use, requires?

  ## Follow-ups
  corrections: >-
    no(?= ?[,.!-]| (no|wait|sorry|i|on|just|only|actually|make|not|the|both|all|do|\w+-\d+)\b), nope, nah, wait,
    hold on, hang on, sorry, oops, whoops, ups, actually, rather, instead(?! of), better, correction,
    my (bad|mistake), typo, (i |(?=meant))(meant|mean|said|wanted)( to( say)?)?, make (it|that),
    (change|move|switch|push) (it|that|the time) to, on second thoughts?, (it|that) should (be|have been),
    should (be|have been), (i )?changed my mind, (scratch|cancel|forget) (that|it)(?=,),
    wrong (one|machine|package|host|box|pc|name|time), (reschedule|postpone) (it|that)( to| for| until)?, but
  objections: no(?= ?[,.!]| <light_verbs> it), nope, nah, (no )?wait, hold on, hang on, stop, oops, (sorry,? )?i meant, wrong
  # These say that an unknown word is a value.
  naming: >-
    meant, mean, instead, make (it|that), should, rather, too, as well, also, same, not, about, typo, wrong, name,
    call it
  additions: too(?! (many|much|few|big|small|hot|slow|full|old|late|early)), as well, also, additionally, plus
  adders: add, include
  repeats: >-
    and, now(?= .), then, next, (what|how) about, (the )?same( thing| again| goes)?, likewise, ditto, again,
    once more, repeat
  narrowing: just, only
  rejections: >-
    instead of, rather than, (but )?not, except( for)?, apart from, without, skip, exclude, leave out, drop, minus
  leaving: leave
  keeping: keep
  left_out: out, alone
  contrasts: >-
    but
  padding: >-
    please, pls, ok, okay, oh, ah, hm+, uhm?, (um|erm?)(?=,), so, well, yes, yeah, thanks, great, good, cool, nice,
    right(?! now| away), (can|could) (you|we), lets, let's
  glue: >-
    do, it, its, their, that, this, the, a, one, thing, use, try, run, i, want, need, is, be, <prepositions>, his,
    her, name, at, package, service, user, job, group, called, named, time ?zone, question, call, him, instances?,
    copies, them, it's, that's, he's, she's, go with, take, say, we, username
  prepositions: on, for, to, from, in, with, of, onto
  now: (right )?now, right away, immediately, at once
  clock: (at|around|by) (\d{1,2}([:.]\d\d)?( ?[ap]\.?m\.?)?|\w+)( o'?clock)?
  hour: >-
    \d{1,2}([:.]\d\d)?( ?[ap]m)?
  durations: >-
    in \w+.*
  cancellations: >-
    (forget|scratch|cancel|drop|leave|skip|stop|withdraw)( about)?( it| that| this| the request)?,
    never ?mind( that)?, no, nope, don't( do (it|that))?( after all)?, do not( do (it|that))?, not,
    (i )?changed my mind, wait, hold on, hang on, abort, no,? let it \w+
  undo: >-
    (undo|revert|reverse|roll back|rollback)( it| that| this| all that| (the|my|that) last( \w+)?|
    what you( just)? did| the change)?( again)?,
    take it (off|out) again, i want it back,
    (take|put|change|set|roll|switch) (it|that|this) back( again| the way it was| as it was)?, go back,
    (undo|revert|reverse) (the|that|this|my) (install\w*|removal|update|step|command|action|one),
    (put|set|change) (it|things|everything) back to (how|what) it was( before)?
  regrets: >-
    (that|this|it) (was|is) (a mistake|wrong|not what i (meant|wanted)|a bad idea),
    i (didn't|did not) (mean|want) (that|it|to), i (don't|do not) (want|need) (that|it)( any ?more| after all)?,
    after all, for now, (that|this) was the wrong \w+, wrong \w+, never ?mind, (i )?changed my mind,
    i made a mistake
  doing: (go ahead and )?(do|fix|take care of|handle|sort out) (<things>|<plural_things>|so)( now)?
  then: then
  security: security(?=[ -](up|patch|fix))
  after_all: after all
  wanting: (i|we) (need|want) a(?= re), (it's )?time for (a|some)
  admin: >-
    ((give|make) (her|him|them) (an? )?)?(s?he )?(<needs> |should (have|get) )?(sudo|admin\w*)( rights| access)?
  reminders: (don't|do not) forget, do (the same|that|it)
  # The word after one of these may be a name.
  introducers: >-
    is, it's, be, called, named, meant, spel(l|ls|t|led)( it)?, writes? it, (call|name|make) (it|her|him), use, with, as
  # These begin requests for changes, but also say "choose" or "do".
  light_verbs: >-
    take, get, put, go, give, make, let, lets, use, want, need, have, keep, move, push, switch, swap, change, add,
    throw, call, name, run, try, do, set, i, id
  obligations: should, must
  negators: don't, do not, not
  sequels: ^(and )?then, after that, afterwards?, <done>
  details: (which|what)( ones?| are they| exactly)?, who( exactly)?, name them, (list|show)( me)? (them|those)
  why: >-
    (why|how come)( is| was| does| did)?( it| that| this| so| not)?( so \w+| happen\w*| though)?,
    what('s| is| was) (the (reason|cause)( for (it|that))?|causing (it|that|this)), any idea why, do you know why
  most: more, most, higher, highest, bigger, biggest, larger, largest, longer, longest, max, maximum
  least: less, least, fewer, fewest, lower, lowest, smaller, smallest, shorter, shortest, min, minimum
  total: (in )?total, altogether, combined, together, overall, the sum
  average: >-
    (on )?average
  comparatives: more, less, fewer, \w{3,}er
  fleetwide: any\w*, some\w+, we, machine, computer, pc, everyone
  searches: which, where, who, what, any\w*
  asking: which, who, what, what's, has, have, got, uses, of the two, how much, how many

  ## Machines
  nouns: one, machine, computer, pc, node, box, host, server, laptop, desktop, system
  plurals: ones, machines, computers, pcs, nodes, boxes, hosts, servers, laptops, desktops, systems
  articles: the, my, our, that, this
  contractions: ""
  quantifiers: all( of)?( the| my| our)?, every, each, any, both( of)?( the)?, those, these
  # These select machines without a noun.
  heads: those, these, all, any, each, everything, anything, everyone, whichever, whatever, whoever
  open_heads: >-
    (whichever|whatever|whoever)( <nouns>| <plurals>)?
  places: (everywhere |anywhere )?(wherever|where), (everywhere|anywhere)(?= (that|it))
  relatives: that('s)?, which, who, where, whose, on which
  nobody: nobody, no one, noone
  perfect: been
  attributive: >-
    <nobody>, with, without, having, running, needing, missing, lacking, still, not, currently, low, short, over, above,
    \w+ is <logins>
  # Words that may stand between a noun and its relative clause.
  between: ""
  among: >-
    (of|among) (them|those|these|the two)
  negations: >-
    not, no, don't, doesn't, isn't, aren't, hasn't, haven't, without, missing, lacks?, lacking, needs?, needing,
    stopped, down, dead
  failed: failed, failing, crashed
  installed: installed
  running: <failed>, run, runs, running, active, up, started, stopped, down, dead
  having: >-
    has, have, having, got, with, is, are, it's, s, do, does, present, yet, still, already, currently,
    the, package, service, on, there, that, which, where
  one: (that|this|the same) <nouns>, it, its, him
  there: >-
    (?<!is )(?<!are )(?<!was )(?<!were )(?<!hi )(?<!hey )(?<!hello )(over |on |in )?there(?!'s| (is|are|was|were|any)\b)
  several: >-
    (those|these|the same(?! (on|for|to|with|thing)\b))( <plurals>| three| four| five)?, them, they, their,
    each( one)? of (them|those)
  every: all( three| four| five)? of (them|those|these), them all, all (three|four|five|those|these)( <plurals>)?
  both: both( of (them|those|these)| <plurals>)?, (the|those|these) two( of them| <plurals>)?, them both
  other: (the )?other <nouns>, the other(?! <plurals>)
  others: >-
    (all )?(of )?(the )?(others|other <plurals>|remaining( <plurals>)?), the rest( of (them|the <plurals>))?,
    every(one|thing|where) else
  first: >-
    the (first|former)( <nouns>)?
  second: >-
    the second( <nouns>)?
  third: >-
    the third( <nouns>)?
  last: >-
    the (last <nouns>|latter)
  things: it, that, this
  plural_things: them, those, these
  # A pronoun that means a service, a job or a user, but never a package.
  personal: he, him, his, she, her, its
  machine_verbs: reboot\w*, wake, power, shut, update, upgrade, patch, drain, provision, rename, retire, clean
  daemons: >-
    nginx, apache2?, caddy, haproxy, docker(\.io)?, cron, ssh, postgresql, mariadb, redis, samba, cups, fail2ban,
    mosquitto, postfix, chrony, dnsmasq, jellyfin, grafana, syncthing
  identities: >-
    is( called| named| known as)?, means, are, sits, stands, lives, belongs to, is used by, uses, is also( called| known as)
  callings: ^(i|we) call, ^call
  locatives: >-
    in, on, under, at, by, near, behind, beside, next to, above, below, with, that, which, from, for, of, upstairs,
    downstairs
  needing: >-
    (needs?|requires?|needing) (it|one|that|them), (needed|necessary|required)
  logins: >-
    logged (in|on)( to| at)?, signed in, working, sitting( at)?, (?<=is )using(?! \w)
  indefinite: >-
    an?
  named: >-
    called, named, known as
  generic: >-
    ones?, machines?
  closings: >-
    instead
  stops: >-
    stop it
  again: >-
    again, back
  full: >-
    full, fullest
  using: >-
    using, uses, on, at, working
  harmless: >-
    promptly, gently, gracefully, cleanly, safely, remotely, nicely, neatly, fully, finally, totally, entirely,
    basically, honestly, definitely, urgently, swiftly, fast, straight, standard, usual, normal, regular, proper,
    fresh, clean, little, bit, wee, good, nice, darn, damn, stupid, mate, buddy, dude, pal, folks, kind, dear,
    favou?r, grab, share

  ## Missing values
  blanks: user( account)?, account, service, package, program, app, group, job, time ?zone, file, command
  somethings: something, some (software|stuff), a (package|program|tool), an app

  ## Chatter
  interjections: >-
    hi( there)?, hey( there)?, hello( there)?,
    (good )?(morning|afternoon|evening)(?=[,.!]| (can|could|i|is|which|what|how)\b), muster(?=[,:]), yo,
    oh( dear| no(?! wait)| god| man| well| right)?, ah+, aha, hm+, uh+m?, um+(?! \d), erm?, ugh, argh, huh, wow, yikes,
    ouch, phew, oof, damn, ha(ha)?, lol, ok(ay)?( then)?, alright( then)?, all right, right(?! now| away), well,
    so(?! that), anyway,
    great, perfect, brilliant, lovely, cool(?! \S+\d| down), nice, awesome, fine,
    good( to know)?(?=[,.!]|$), got it, i see, interesting, fair enough, makes sense,
    (thanks|thank you|cheers)( a lot| so much)?, look(?=,), listen, honestly, you know what,
    (just )?(a |one )?(quick|last|more|other|silly|stupid|dumb|small|random) (question|thing|one|favou?r|check),
    (\w+ ){1,3}(question|check)(?=:), (just )?(out of curiosity|curious), just (wondering|checking), by the way, btw, (it )?turns out,
    in that case, sorry to (bother|bug|disturb) you( again)?, excuse me, <when_free>, might as well,
    go ahead and, do me a favou?r( and)?, be a dear and,
    (do you (happen to )?know|any idea|remind me|i (was |am )?wonder(ed|ing)?|i('d| would) like to know|(i|my \w+) (need|want)s? to know|i forg[eo]t)(?= (which|what|who|how|where)(?!'s it)\b),
    (before i forget|for the record|real quick|first things first)
  when_free: >-
    (when(ever)?|if) you (get|have)( got)? (a (sec|second|minute|moment|chance)|time), while you('re| are) at it,
    when(ever)? you (can|like), if (you don't mind|that's ok(ay)?|it's not too much trouble|possible|you can|you could)
  tails: >-
    (thanks|thank you|thx|cheers|ta)( a lot| so much| in advance)?, for (me|us), would you, will you,
    <when_free>, i (think|guess|suppose|believe), (should|will|would) (do|be (fine|enough|great|good|nice)),
    is (enough|plenty)( actually)?, by any chance, exactly, or( something| what)?, mate, lol, no rush, of course,
    obviously
  fillers: >-
    (?<=you )(maybe|perhaps|possibly|quickly|kindly), the (one|machine) (called|named)(?= \S+\d)
  clause_starts: >-
    because, cause, cos, since(?= (i|we|it|he|she|they|the|nobody)\b),
    so(?= (?!much|many|slow|hot|full|far|long)\w+ \w), (?<!what )(?<!how )(?<!and )(can|could|would) you,
    (?<=\d )(i|i'm|i've|we|we're|it's|he's|she's|they|they're|nobody|the kids)(?= \w+ \w),
    (?<!me )(?<!know )(?<!and )(?<!see )(?<!check )(how (much|many|hot|full|long)|what's|is there|is any\w+)
  consequences: >-
    so
  declaratives: >-
    (because|cause|cos|since|as|so that|before (i|we)) \S+,
    (i|we|he|she|they|it|that|there|someone|somebody)'(m|re|s|ve|ll|d), i, we, he, she, they, it, nobody, no one,
    someone, somebody, (the|my|our|some) \S+ \S+, \S+'s (on|in|still|using|\w+ing), (just )?got (back|a|an|in),
    (\S+ ){1,3}(is|are|was|were|has|have|had|isn't|aren't|won't|can't|doesn't|keeps?|seems?|looks?|feels?|says?|said|wants?|needs?|starts|left|froze|crashed|complained)
  question_words: >-
    which, what(?! about), what's, who, who's, where, why, when(?= (did|was|is)\b), how(?! about), how's, is,
    are, does, did, do (we|i|you|any|all|they), has, have (we|any), any(thing|one|body| idea)
  requests: >-
    (can|could|would|will) you, please, let's
  wishes: >-
    <needs>, should, must, ha(s|ve) to, 'd like, like to, (i|we)'d \w+, prefers?, meant?, can go, time (to|for)
  inquiries: >-
    to (know|see|check), wonder\w*, <undo>
  we: >-
    i, we
  hearsay: >-
    said, says, told, wrote, writes, suggest\w*, asked (me|if|whether), reads, example, imagine, suppose,
    pretend, dream\w*
  restrictions: >-
    if, unless, until, till, once, when\w*, while, as soon as, after(?! all), before(?! i (go|leave)), first,
    only, except, but, yet, later, wait\w*, off limits, has to stay, must stay
  doubts: >-
    (i|we)('m|'d| am| do| would)? ?(don't|not|never|wouldn't|can't)(?! (use|need|print|log|reach|get|remember))( \w+)?,
    kidding, joking, joke, myself, ourselves, by hand, maybe, might, thinking, considering,
    (i|we)('ll| will) (do|handle|take care), (did|done) (it|that), already, bad idea, mistake, shouldn't,
    mustn't, no need, not (necessary|needed|now|today), stays?, fine as it is
  not_working: >-
    (on|use|using|need|needs|uses) (it|that|this)$
  replacing: >-
    meant, instead, rather, should (be|have|go), supposed to, make (it|that), wrong, typo, my (bad|mistake),
    too (many|few|much)
  noting: >-
    (make|take) a note( of)?( that| this)?, note( that| down)?,
    (keep|bear) (that |this |it )?in mind( that)?, remember( that| this| it)?, write (that|this) down,
    (just )?so (that )?you know, fyi, for (future reference|the record|your information), by the way, btw,
    from now on, going forward
  nicknaming: >-
    (i|we|everyone|everybody|people|they|the \w+)( all| usually| always| just)? (calls?|refers? to) (the )?(?P<m1>\S+)( as)? (?P<n1>[^,]+),
    (when(ever)?|if) (i|we) (say|mention|talk about) (?P<n2>[^,]+?)[ ,]+(i|we) mean (?P<m2>[\w-]+),
    ((let's|i'll|we'll) )?call (the )?(?P<m3>\S+) (?P<n3>(the|my|our) [^,]+|[^,]+ <nouns>),
    (?P<m11>\S+) is (now )?["“](?P<n11>[^"”]+),
    (?P<m4>[\w-]+)('s nickname is| is (also )?(known as|nicknamed)| goes by) (?P<n4>[^,]+),
    by (?P<n5>[^,]+) (i|we) mean (?P<m5>[\w-]+),
    (the )?(?P<m6>\S+) is (?P<n6>(the|my|our|\w+'s) (?!\w+est |only |wrong |right |same |most )([\w'-]+ ){0,2}(?!one)<nouns>)(?=[,.]|$)
  vague: >-
    different, another, other, new, something, else, somewhere, some, someone, somebody, stuff, he, she, they, him, her
  agreeing: >-
    yes, yeah, yep, sure
  puzzled: >-
    what('s| is) (going on|happening|up|wrong|the matter)( there| with (it|that))?$
