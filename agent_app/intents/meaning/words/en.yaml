---
# Word classes and regular expressions for slots and guards. The lists of all languages are merged.
# Expressions match whole words in lower case, without apostrophes. Slots appear as their
# placeholders: host, all hosts, app, job.
pronouns: [it, its, him]
ordinary:
  [a, about, actually, again, ah, ahead, already, alright, also, an, any, anymore, anyway, as, asap, at, away, be,
   because, by, can, cheers, completely, could, currently, do, er, erm, favor, favour, go, gonna, great, hello, hey,
   hi, hmm, i, id, im, immediately, into, is, just, kindly, lets, like, maybe, me, mind, muster, new, now, "off", oh,
   ok, okay, old, onto, out, over, please, pls, plz, possible, properly, quick, quickly, real, really, right, s,
   simply, so, some, still, sure, thank, thanks, then, there, thx, to, too, u, uh, um, up, us, wanna, we, well, with,
   would, ya, yeah, yo, you, your]
# Words of requests that neither name a value nor narrow a selection.
everyday:
  [attempt, able, anyways, appreciate, appreciated, basically, bit, brief, briefly, bring, called, come, comes, coming, configure,
   configured, correct, correctly, dear, definitely, ensure, entirely, exactly, fine, folks, fully, gets, getting, goes,
   going, good, gotta, great, guess, handy, honestly, hurry, kinda, love, lovely, mate, nice, ought,
   perhaps, present, probably, promptly, rights, sorry, starts, starting, straight, stuff, super, thing,
   think, urgent, urgently, useful, whatsoever, wish, yet]
polite:
  - please|pls|plz|kindly|hey|muster(?= ,)|u[mh]|erm?|okay(?= .)|just|for me|real quick|asap|right (now|away)
  - (?<!what )(can|could|would|will) (you|u)( mind| like(?! to))?|go ahead and|if you (can|could|would|dont mind)|mind(?= \w+ing)|(?<=. )(thanks|thank you|thx)
  - do me a favou?r( and)?|be so kind( as to| and)?|i(d| would) (appreciate it|be grateful) if you( could)?
# These contain a negation or a condition, but do not withdraw the request.
harmless:
  - (dont|doesnt|do not|no longer|never|nobody|no one) (needs?|uses?)(?! (to|you|an?|any|\w+ing)\b)
  - (isnt|is not|not|doesnt|wont) (respond\w*|answer\w*|work\w*|needed|used)
  - (?<=\w )(isnt|is not|doesnt|wont|hasnt|cant|didnt)(?= (?!want|mean)\w[^,]* , )|(nobody|no one)(?= (is|s) [^,]* , )
  - (no more|leave)(?= debug)|(if|whether)(?= (the |my )?(alert|notif))|no longer (needed|used)
  - if (needed|necessary|required|possible|(it|they) needs?( it| to)?)|once more|once again
# These are harmless for one intent, because they belong to its request.
harmless_set_limit: ['when\w*|if|once|as soon as']
harmless_enable_service: ['when\w*(?= (it|host) (boots|starts|restarts|reboots))']
harmless_disable_service:
  - (not|dont|no longer|never|keep|prevent|shouldnt|stop)( want| let| have| the| app| service| to| from| automatically)*
    (auto)?(start|launch|run|come|coming|load)\w*(?=.*(boot|startup|automatically))
  - when\w*(?= (it|host) (boots|starts))
harmless_mute: ['stop (warn|alert|nagg|notif|bother|bugg)\w+', 'dont( want)?(?= (\w+ ){0,2}(warn|alert|notif|bother))']
harmless_unmute: ['stop (mut|silenc|snooz)ing']
negations:
  - not|dont|doesnt|didnt|never|no(?! ,)|nobody|nothing|neither|shouldnt|mustnt|wont|wouldnt|cant|cannot|neednt|isnt
  - avoid|refrain|hold off|postpone|prevent|forbid\w*|against|alone|stop (?!debug|logg|runn|sched)\w+ing|skip|instead of
  - ^(keep|leave)(?! (new )?jobs)|stays?|remains?|can wait|(bad|terrible) idea|mistake|unnecessary|forget about \w+ing
# A report, a question or a supposition.
remarks:
  - (^|, )(so |and |but )?(what|whats|why|how(?! about)|when|who|which|where)
  - ^(so |and |but )?(did|does|has|is|are|were|should|shall|would|will)|, (should|shall|would|will|is (it|that))
  - ^(must|may|can|could)(?! (we|you|u|i)\b)
  - ^(do|have|must|may|can|could|need) i(?! (get|have)\b)|^(do|have) (we|you)|^was (host|app|job|the|it)
  - whether|suppose|supposing|imagine|hypothetically|in theory|wonder\w*|thinking|considering|might|someday|some day
  - ^(?!.*, ).*\b(yesterday|ago|earlier(?! version)|already|last (night|week|month|year)|used to)|myself|by hand|remind me
  - ^(fyi |btw )?(i|we|ive|weve|he|she|they|someone|somebody|my \w+|(?!give|get|bounce|restart|install|remove|cancel)\w+)( have| has| had| just| already| finally)*
    (?!need|failed|\w+ \w+ing)([a-z]{3,}ed|took|woke|ran|made|did|built|sent)(?!.*, )
  - ^(i|we|ive|weve|he|she|they|someone|somebody)( have| had)? (shut|put|set)(?!.*, )
  - ^(?!.*, ).*\b(host|hosts|app|job|it|mode|snapshot|key|backup) (was|were|got|has been|have been|had)
  - ^(rebooted|restarted|updated|installed|removed|stopped|deployed)|^(ill|i will|im going to|i was)|said|says|told
  - (host|hosts|app|job|it) (would|will|may|helped|fixed|broke|took|takes)|(i|we) (made|may|usually|always|could|tried)
  - (he|she|someone|somebody|(my|our) \w+) (will|is going to|plans to)
  - almost|nearly|rather|accidentally|maybe (i|we|later)|at some point|eventually|one day|tempted|in case you
conditions: [if, unless, until, till, while, whenever, when, once, as soon as, provided, in case, or]
# A change must not drop these words.
qualifiers:
  - except|excluding|but|apart|besides|without|only|half|others?|rest|idle|oldest|slowest|that (are|have|has|is|needs?|dont|doesnt)|which
  - below|under 3|less than|3 [gmt]b|3 (percent )?(free|left)
  - all hosts (in|with|running)(?! (the cluster|a reboot))
  - morning|afternoon|evening|midnight|noon|weekend|minutes?|hours?|\w+days?(?<!today)|soon|later|\d+(:\d+|am|pm|th)
separators: [and then, then, and also, and, after that, afterwards]
vague_times: [today, this morning]
commands:
  - '(?:run|execute|exec|do)(?: the command| an?| this)?:? (.+?)(?= (?:on|across|everywhere|in the|for me|please)\b|$)'
# Operations always go one machine at a time, so these add nothing.
manners: [one by one, one at a time, one after (the other|another), in turn, from now on, for the (night|day|weekend),
          all the(?= room (on|in|under)), 'instead of (\d+|one|two)(?=\W*$)']
suffixes: [job, jobs, service, daemon, logs, log]
# A public SSH key, or its comment after "key".
ssh_keys: ['(ssh|ecdsa|sk)-[\w@.-]+ aaaa[\w+/=…]+( [\w.-]+@[\w.-]*\w)?', '(?<=key )[\w.-]+@[\w.-]*\w']
durations: [a, an, one, half, the, next, minute, minutes, hour, hours, day, days, week, weeks]
# The machine after one of these is the one that connects.
sources: [from]
# Without a machine, a fact with one of these is about all of them.
anywhere: [anywhere, somewhere, where, '(which|what|any|how many)( of)?( the| my| our)? (machine|computer|pc|node|server|box|one)(e?s)?']
ones:
  - (one|a single)(?= (\S+ )?(instance|copy|replica))|(?<=to )one$
# Here "and" does not begin a new clause.
idioms:
  - off and (back )?on|up and running|ahead and|\w+ and (call|name) it
# A clause that does not begin with its verb is a request only with one of these.
wishes:
  - please|pls|plz|(can|could|would|will) (you|u|we|i)|mind|lets|time (to|for)|how about|needs?|wants?|wanna|id like
  - would like|should|must|has to|belongs?|make sure|(can|may) (go|be|take|have|run|accept)|could (use|do)|you can|new name|hosts? (on|off|(reboot|restart)(?= now))( now)?$
# Only with one of these is an unknown word taken for a package or service without asking.
explicit: ['\w*install\w*', package, apt, purge, remove, rid, restart, bounce, service, daemon, unit, job, boot, startup, autostart]
# With one of these, a sentence is probably about the fleet, and a lower score is enough.
topics:
  - machines?|box(es)?|pcs?|computers?|nodes?|servers?|cluster\w*|muster|jobs?|flows?|runs|(last|that|the|failed) run
  - disks?|ram|cpus?|cores|kernel\w*|uptime|reboot\w*|shutdown|updates|updated|packages?|offline|debian|ip|power draw|watts
  - snapshots?|saved states?|debug\w*|backups?|api|llms?|models|experts?|quor\w+|approv\w+|to.?dos?|notifications?|alerts
  - i?pxe|dhcp|tftp|bios|uefi|\w*boot(ed|ing)?|playbooks?|prefect|raspberry|dashboard|scheduled|schedules|apt|dpkg
  - time ?zones?|ssh|sudo|limits?|thresholds?|warnings?
# An imperative may follow an opener. It is no subject and is not inflected.
openers:
  - ^((ok|so|now|and|then|also|oh|yeah|yo|hi|well|right|alright|muster|quickly|actually|(on|in|for) (all )?hosts?)\b ?)+
subjects: [my, xyz, here, new, i, id, im, we, were, the, host, all, app, job, class, maintenance, after, before, since, during, about,
           with, for, of, without, because, it, that, this]
inflected: ['\w{3,}(ed|ing)', took, gave, made, ran, woke, got, did, sent, brought, saw]
