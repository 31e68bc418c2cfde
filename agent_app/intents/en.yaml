# How people ask in English. Templates are hassil's: [optional], (this|that), {slot}, <rule>.
# Write them without the fillers below and without punctuation; capitals, umlauts, hyphens and
# apostrophes do not matter. A sentence matches as a whole or not at all.
language: en

fillers: [please, pls, plz, kindly, the, a, an, just]
openings:
  - hey
  - hi
  - hello
  - hi there
  - hello there
  - hey there
  - muster
  - ok
  - okay
  - so
  - well
  - now
  - can you
  - could you
  - would you please
  - will you please
  - i want you to
  - i want to
  - i wanna
  - i would like to
  - i'd like to
  - i would like you to
  - can u
  - could u
  - id like to
  - go ahead and
  - good morning
  - good afternoon
  - good evening
  - good morning again
  - good afternoon again
  - good evening again
  - then
  - and then
  - i'd like you to
  - i need you to
  - can you tell me
  - could you tell me
  - tell me
  - can you show me
  - let's
closings: [for me, now, right now, right away, at once, immediately, asap, quickly, thx, thanks, thank you, thank you very much, then]
# For templates with free text: further openings, words that may stand anywhere, and pronouns.
connectives: [and, actually, oh, ah, also, right, alright, great, good, cool, perfect, thanks, thank you, by the way, btw, one more thing, will you, would you]
asides: [please, pls, plz, kindly, also, too]
placeholders: [it, that, this, them, these, those, something, anything, everything, all, both, of, some, one]
never_names:
  [is, if, are, of, for, or, not, "no", never, me, with, in, to, from, why, how, what, all, my, at,
   should, shall, would, could, can, will, may, must, i, we, you, they, he, she, any, some, only,
   does, did, do, "on", than, when, except, without, unless, later, tomorrow, run, runs, number, s, it, that, this]
never_first: [when, how, why, what, who, where, whether, if, to, about, everything, all]
never_programs:
  [service, services, daemon, installed, user, group, job, account, everything, anything, something, nothing, updates, update, upgrade, upgrades, patches, debian, windows, ubuntu,
   linux, macos, software, program, programs, package, packages, app, apps, stuff, things, one, them, these, those,
   new, latest, today, tomorrow, again, now, playbook, and, called, named, system, os, you, here, there, up, be,
   jobs, load, work, workload, workloads, it, its, this, that, me, my, him, her, us]
pronouns: [it, its, him, his, her, that, this, machine, computer, pc, server, node, box]
# Words by which the language is known; a word of several languages stands in each of them. None of
# them is a typing error, such as "remote" for "remove".
common_words:
  [the, a, an, is, are, am, was, were, be, been, do, does, did, has, have, had, can, could, will, would,
   should, shall, may, must, i, me, my, you, your, we, us, our, it, its, they, them, this, that, these,
   those, there, here, what, which, who, where, when, why, how, and, or, but, not, "no", "yes", "on",
   "off", in, of, to, for, from, with, about, by, at, up, down, all, any, some, more, much, many, please,
   thanks, thank, hello, hi, hey, help, bye, good, morning, evening, night, show, list, tell, give, get,
   make, add, remove, turn, restart, reboot, update, upgrade, install, start, stop, run, running, machine,
   machines, computer, computers, disk, memory, free, last, again, new, first, second, one, ok, approve,
   deny, try, check, log, logs, status, wrong, happened, remember, forget, know, yours, name, now,
   remote, stopped, match, shout, ease, salt]
# For an operation or a fact without sentences: {words} is its command, {values} its parameters.
command_forms:
  machines: ["[<go>] {words} {values} (on|in|for) <m>", "[<go>] {words} (on|in|for) <m> {values}"]
  cluster: ["[<go>] {words} {values}"]
  before_value: "[with|and|to]"
  example: "{words} {values} on {machine}"
tag_words: [tag, tags]
agreeing: ["yes", yep, yeah, right, correct, exactly]
ordinals: [first, second, third, fourth, fifth, sixth]
answer_words: [i, mean, meant, it, is, one, that]
# Regular expressions that find the words of a time. fleet/locales/en/times.yaml has their meaning.
times:
  - (but( not)?|except( for)?|excluding) (on |at )?(the )?(weekends?|weekdays|(mon|tues|wednes|thurs|fri|satur|sun)days?)((,| and| or) (mon|tues|wednes|thurs|fri|satur|sun)days?)*
  - (on the|every) (first|second|third|fourth|last|\d\d?(st|nd|rd|th))( day| (mon|tues|wednes|thurs|fri|satur|sun)days?)? of (the|every|each) month
  - (on|until|from|starting) (the )?(\d\d?(st|nd|rd|th)?( of)? (january|february|march|april|may|june|july|august|september|october|november|december)|(january|february|march|april|may|june|july|august|september|october|november|december) \d\d?(st|nd|rd|th)?)( \d{4})?
  - on the \d\d?(st|nd|rd|th)|(until|starting) (tomorrow|(mon|tues|wednes|thurs|fri|satur|sun)days?|(january|february|march|april|may|june|july|august|september|october|november|december))
  - every (\d+|two|three|four|six|eight|twelve|second) (minutes|hours|days?|weeks?|months?|(mon|tues|wednes|thurs|fri|satur|sun)days?)|once a (day|week|month)
  - at (half|(a )?quarter) (past|to) \w+( ?[ap]\.?m\.?)?
  - ((on|every|each) )?(weekdays?|workdays|weekends|monday to friday)
  - ((on|every|each) )?(mon|tues|wednes|thurs|fri|satur|sun)days?((,| and) (mon|tues|wednes|thurs|fri|satur|sun)days?)*( (morning|afternoon|evening|night))?
  - today|the day after tomorrow|on \d{4}-\d\d-\d\d
  - (but )?(only )?(at|(?<!one )by|around|before|after) (\d{1,2}([:.]\d\d)?( ?[ap]\.?m\.?)?|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|midnight|noon|night|lunch|work)( o'?clock)?( in the (morning|afternoon|evening))?
  - (but )?(only )?(later|tonight|overnight|tomorrow( (morning|afternoon|evening|night))?)( today)?
  - (on|this|next|every|each) (other )?((mon|tues|wednes|thurs|fri|satur|sun)days?|night|morning|afternoon|evening|day|hour|week|weekend|month)( (morning|afternoon|evening|night))?
  - in (an?|one|two|three|five|ten|half an|a few|\d+) ?(seconds?|minutes?|mins?|hours?|h|days?|weeks?)
  - (hourly|daily|nightly|weekly|monthly|regularly)
  - (when|once|after|as soon as) .+

replies:
  which: "Which one do you mean: {choices}?"
  meant: "There is no {said}. Did you mean {choices}?"
  unknown: "There is no {said}, nor anything like it. Ask “which machines are there”."
  nobody: "There is no computer yet. Say “add my new PC”."
  either: or
  help: "You can say, among other things:"

rules:
  nouns: "(machines|nodes|hosts|servers|computers|boxes|pcs)"
  noun: "(machine|node|host|server|computer|box|pc)"
  m: "[my|our] [whole|entire] [<noun>] {machine} [<noun>]"
  all: "(all [of] [my|our]|every|each) (<nouns>|<noun>)|everywhere|everything|everyone|[my|our] [whole|entire] (cluster|fleet)"
  show: "(show|list|give|get|display|print) [me|us]"
  how: "(how is|how's|hows)"
  what: "(what is|what's|whats|what are)"
  pb: "(playbook {playbook}|{playbook} [playbook]|[ansible] playbook|ansible)"
  tags: "(with|using|only|for) (tag|tags) {tags}"
  go: "(run|execute|start|apply|launch)"
  upon: "(on|for|against|to|at)"
  of: "(of|on|for|in|from)"
  dry: "(in|with|using|as) (check|dry run|dryrun|test) [mode]|as test|with check|dry"
  again: "(retry|rerun)"
  stop: "(cancel|stop|abort|kill|end)"
  drive: "(disk|hard disk|hard drive|drive|ssd)"
  smallest: "[its|their] (small|smaller|smallest) <drive>"
  newpc: "(new|waiting|discovered) <noun>"
  free: "(free|left|available|used|in use|taken)"
  "on": "(on|up|online|running|reachable|awake|alive|switched on|turned on|powered on|up and running)"
  "off": "(off|offline|down|unreachable|dead|asleep|switched off|turned off|powered off|shut down)"
  reboot: "(restart|reboot|power cycle)"
  add: "(add|connect|register|enrol|enroll|include|join|attach|integrate|hook up|plug in)"
  log: "(log|logs|journal|syslog|system log|logfile|log file|logbook)"
  warn: "(warn|alert|notify) (me|us)"
  above: "(above|over|at|from)"
  percent: "(percent|per cent|c|degrees)"
  mute: "(mute|silence|snooze)"
  warning: "(warning|warnings|alert|alerts|alarm|condition)"
  until: "(until|till|for) {until}"
  os: "(os|operating system|debian|linux|distribution|distro|system)"

intents:
  machines:
    help: The machines and how they are
    examples: [which machines are there, status]
    sentences:
      - "(list|show) all"
      - "(anything|something) (broken|faulty)"
      - "<show> [all] [of] [my|our] <nouns>"
      - "[all] [my|our] <nouns>"
      - "(which|what) <nouns> (are there|are known|are registered|exist|do (we|i|you) (have|know))"
      - "how many <nouns> (are there|do (we|i) have)"
      - "[<show>|<what>|check] status [of (<all>|[my|our] <nouns>)]"
      - "[<show>] (fleet|machine|machines) (status|overview)"
      - "<how> (everything|everyone|[my|our] [whole] fleet) [doing|going|looking]"
      - "how are [all] [of] [my|our] <nouns> [doing|going|looking]"
      - "[is] (everything|all) (ok|okay|fine|alright|all right|healthy|good|well)"
      - "(any|is there any|are there any) (problem|problems|trouble)"
      - "(<what>|is anything) (broken|wrong)"
      - "<what> going on"
      - "are all [of] [my|our] <nouns> (ok|okay|fine|ready|healthy|all right|well)"

  cluster:
    help: How the cluster is, and how many servers may fail
    examples: [how is the cluster]
    sentences:
      - "[<show>] cluster (status|overview|health|members)"
      - "<how> [my|our] [whole] cluster [doing|going|looking]"
      - "is [my|our] cluster (ok|okay|fine|healthy|alright|complete)"
      - "who (leads|is leading|is leader) [of|in] [my|our] [cluster]"
      - "how many (servers|<nouns>) (may|can|could) fail"
      - "which <noun> is [cluster] leader"

  build_cluster:
    help: Make one cluster of all machines that are ready (asks first)
    examples: [make a cluster of them]
    sentences:
      - "(make|build|create|form|start|set up|setup) [one|my|our] [new] cluster [(of|from|with|out of) ([all] [of] [them|these|my|our] [<nouns>]|everything)]"
      - "(turn|make|join|connect|combine) ([all] [of] [them|these|my|our] [<nouns>]|everything) (into|to|in) [one] cluster"
      - "(replace|change|choose) [my|our] servers of [my|our] cluster"

  recover_cluster:
    help: Let the cluster go on after most of its servers were lost (asks first)
    examples: [recover the cluster]
    sentences:
      - "(recover|rescue|repair|heal) [my|our] cluster"

  place_experts:
    help: Give each machine of the cluster the language model that it can bear (asks first)
    examples: [set up the best assistant you can]
    sentences:
      - "(set up|setup|make|build|start) [best|good|better] (assistant|assistants|experts|language models) [(you|we|i) can] [(on|in) [my|our] cluster]"
      - "(give|put) (<all>|them|[my|our] cluster) [best] language (model|models)"
      - "(place|distribute|spread) [my|our] (experts|language models) [(on|over) [my|our] cluster]"

  serve_model:
    help: Serve a language model on one machine (asks first)
    examples: [serve the model qwen3-0.6b on lab-1]
    sentences:
      - "(serve|use|start|run) [language] model {program} on <m>"

  stop_model:
    help: Stop the language model of one machine (asks first)
    examples: [stop the language model on lab-1]
    sentences:
      - "stop [language] model (on|of) <m>"

  cluster_jobs:
    help: What runs on the cluster
    examples: [what runs on the cluster]
    sentences:
      - "what (runs|is running|is deployed) (on|in) [my|our] cluster"
      - "[<show>] [all] [of] [my|our] jobs (on|of|in) [my|our] cluster"
      - "[<show>] [my|our] cluster [s] jobs"
      - "<show> [all] [my|our] applications"

  cluster_job:
    help: Why something does not run on the cluster
    examples: [why is web not running]
    sentences:
      - "why (is|does) [job|service] {program} not (running|run|start|started|starting|healthy|working|work|deployed) [(on|in) [my|our] cluster]"
      - "why (isn't|doesn't) [job|service] {program} (running|run|start|started|starting|healthy|working|work) [(on|in) [my|our] cluster]"
      - "<how> [job] {program} [doing|running] on [my|our] cluster"
      - "how is job {program} [doing]"
      - "where (does [job] {program} run|is [job] {program} running)"
      - "<what> (address|url) of [job] {program}"
      - "is [application|job] {program} backed up"
      - "when was [application|job] {program} [last] backed up"
      - "is there newer image (of|for) [application|job] {program}"

  cluster_jobs_on:
    help: Which jobs of the cluster run on a machine
    examples: ["which jobs run on lab-1"]
    sentences:
      - "(which|what) jobs run on <m>"

  cluster_logs:
    help: The log of a job on the cluster
    examples: ["show the logs of job web"]
    sentences:
      - "[<show>] (log|logs) (of|for|from) [job] {program} [job]"

  cluster_capacity:
    help: How much room the cluster has left
    examples: ["how much memory is left in the cluster"]
    sentences:
      - "how much (memory|ram|cpu|room|capacity) is [still] <free> (in|on) [my|our] cluster"

  run_application:
    help: Run a new application from its Compose file
    examples: [I want to run Jellyfin]
    sentences:
      - "(run|self host|host) [my own] {product}"
      - "(install|self host|host) {product} (on|in) [my|our] cluster"
      - "(run|install|deploy|set up) {product} (with|in|from|using) (docker|[docker] compose [file])"
      - "(run|deploy|paste|upload) [my|this] [docker] compose file"

  deploy_job:
    help: Run a job of your site folder on the cluster (asks first)
    examples: [deploy web on the cluster]
    sentences:
      - "(deploy|run|start) [job] {program} (on|in|to) [my|our] cluster"
      - "deploy [job] {program}"

  machine:
    help: How one machine is, and why
    examples: [how is lab-1, why is node 2 failing]
    sentences:
      - "check [on|up on] <m>"
      - "<how> <m> [doing|going|looking|feeling]"
      - "how does <m> look"
      - "(<show>|<what>|check|get) (status|state|condition|health) <of> <m>"
      - "status [of] <m>"
      - "<m> (status|state)"
      - "<what> <m> (status|state)"
      - "<what> <m> s (status|state)"
      - "<what> (wrong|up|matter|problem|trouble|happening) (with|on|at) <m>"
      - "what state is <m> in"
      - "why (is|did|does|has) <m> (failing|failed|broken|down|offline|not (ready|up|working|running|reachable)|unreachable|stuck|unhealthy|keep failing)"
      - "why (isn't|is not) <m> (ready|up|working|running|reachable)"
      - "is <m> (ready|ok|okay|fine|healthy|failing|broken|done|installed|provisioned)"
      - "[<what>|<show>] (ip|address|ip address|network address) (of|for) <m>"
      - "(which|what) (ip|address|ip address) (does <m> have|has <m>)"
      - "(<what>|<show>) <m> s (ip|address|ip address)"
      - "(show|describe) [me] <m>"
      - "about <m>"
      - "<m> is (broken|down|dead|offline|stuck)"
      - "<m> (doesn't|does not|doesnt|won't|will not|wont) (work|start|answer|respond|boot)"
      - "[<show>|<what>] (details|facts|info|information|hardware) (of|on|for|about) <m>"
      - "[<show>|<what>] <m> [s] (details|facts|info|information|hardware)"

  timeline:
    help: What a machine has been through
    examples: [show the timeline of node-3]
    sentences:
      - "[<show>|<what>] (timeline|history|events|event log) <of> <m>"
      - "[<show>] <m> [s] (timeline|history|events)"
      - "what has <m> been through"

  jobs:
    help: Jobs that Prefect has or had for machines
    examples: [show the jobs, jobs of lab-1]
    sentences:
      - "[<show>] [all|open|running|pending] jobs"
      - "(which|what) jobs (are there|are open|are running|are pending|are waiting)"
      - "[<show>] [all|open|running|pending] jobs <of> <m>"
      - "(which|what) jobs (are there|are open|are running|are pending|are waiting) <of> <m>"
      - "(which|what) jobs does <m> have"

  todo:
    help: What needs you
    examples: [what needs me, what is open, what is on the todo list]
    sentences:
      - "(what needs|does anything need|anything that needs) (me|us)"
      - "[<show>] [all|open|active|current|muted] (warnings|alerts|conditions)"
      - "(any|are there [any]) (warnings|alerts|outages)"
      - "<what> muted"
      - "<what> [still] (open|left [to do|to be done]|to do|to be done)"
      - "<what> on [my|our] (todo|to do) [list]"
      - "[<show>] [my|our] (todo|to do|todos) [list]"
      - "what (needs|remains|is left) (doing|fixing|attention|to be (done|fixed)|to do)"
      - "what needs my attention"
      - "[<show>] open (items|tasks|problems|issues|points)"
      - "what (do i|do we|should i) have to (do|fix)"

  dismiss:
    help: Dismiss the newest failed request (asks first)
    examples: [dismiss that failure]
    sentences:
      - "dismiss (it|that|this)"
      - "(dismiss|clear|tick off) [that|this|last|latest|newest] (failure|error|failed (request|run)) [<of> <m>]"

  dismiss_all:
    help: Dismiss all failed requests (asks first)
    examples: [dismiss all failed requests]
    sentences:
      - "dismiss (all|everything|them all|all of them)"
      - "(dismiss|clear|tick off) [all] [of] [my|our|these|those] (failures|errors|failed (requests|runs)) [<of> <m>]"

  mute:
    help: Mute a machine or a condition for a while (asks first)
    examples: [mute lab-1 until tomorrow, mute the disk warning for 2 days]
    sentences:
      - "<mute> <m> [<until>]"
      - "<mute> [all] (warnings|alerts|notifications) (<of>|about) <m> [<until>]"
      - "<mute> {program} <warning> [<of> <m>] [<until>]"
      - "<mute> <warning> about {program} [<of> <m>] [<until>]"

  unmute:
    help: End a mute (asks first)
    examples: [unmute lab-1, unmute the disk warning]
    sentences:
      - "(unmute|stop muting) <m>"
      - "(unmute|stop muting) {program} <warning> [<of> <m>]"
      - "(unmute|stop muting) (all|everything)"

  limits:
    help: The limits that you have set
    examples: [show my limits]
    sentences:
      - "[<show>|<what>] [all] [my|our] (limits|thresholds)"
      - "(which|what) (limits|thresholds) (are there|are set|have i set)"

  set_limit:
    help: Warn when a reading reaches a limit (asks first)
    examples: [warn me above 70 % disk on lab-1]
    sentences:
      - "<warn> <above> {number} [<percent>] {program} [use|usage|space] [<of> <m>]"
      - "<warn> (when|if) {program} [use|usage] [<of> <m>] (is|goes|gets|rises) <above> {number} [<percent>] [full]"
      - "<warn> (when|if) {program} [use|usage] (is|goes|gets|rises) <above> {number} [<percent>] [full] <of> <m>"
      - "set {program} (limit|threshold) [<of> <m>] to {number} [<percent>]"
      - "set {program} (limit|threshold) to {number} [<percent>] <of> <m>"

  set_heat_limit:
    help: Warn when a machine gets hot (asks first)
    examples: [warn me above 75 °C on lab-1]
    sentences:
      - "<warn> <above> {number} (c|degrees celsius) [<of> <m>]"

  remove_limit:
    help: Remove one of your limits (asks first)
    examples: [remove the disk limit of lab-1]
    sentences:
      - "(remove|delete|reset|clear) [my|our] {program} (limit|threshold) [<of> <m>]"
  back_up_muster:
    help: Back up Muster and the jobs' volumes now (asks first)
    examples: [back up Muster]
    sentences:
      - "(back up|backup) (muster|yourself|[my|our] volumes) [now]"
  check_backup:
    help: Check that the newest backup can be restored (asks first)
    examples: [verify the backup]
    sentences:
      - "(verify|test|check) [my|our] [newest|latest|last] backup"
  keep_standby:
    help: Keep a machine ready to take over from the control node (asks first)
    examples: [make lab-1 the standby]
    sentences:
      - "make <m> [my|our] [new] (standby|stand by|stand-by) [control node|pc|machine|computer|server]"
      - "(use|choose|pick|set|set up|keep|add) <m> as [my|our] [new] (standby|stand by|stand-by) [control node|pc|machine|computer|server]"
      - "(add|create|set up) [new] (standby|stand by|stand-by) [control node|pc|machine|computer|server] on <m>"
      - "<m> should be [my|our] [new] (standby|stand by|stand-by) [control node|pc|machine|computer|server]"
      - "(let <m>|<m> should) take over (if|when) (control node|muster|you) (dies|die|fails|fail)"
  remove_standby:
    help: Go on without a standby (asks first)
    examples: [remove the standby]
    sentences:
      - "(remove|delete|drop|get rid of) [my|our] (standby|stand by|stand-by) [control node|pc|machine|computer|server]"
  set_up_backup:
    help: Keep Muster's backups on a machine (asks first)
    examples: [store the backups on lab-1]
    sentences:
      - "(keep|store) [my|our] backups on <m>"
      - "use <m> as backup repository"

  experts:
    help: The language models and how they are
    examples: [which models are there]
    sentences:
      - "(which|what) [language] (models|experts) (are there|are (up|running|available|alive|healthy|known|connected)|do (you|we|i) (have|use|know))"
      - "<show> [all] [language] (models|experts)"
      - "[language] (models|experts)"
      - "how are [language] (models|experts) [doing]"
      - "[<show>|<what>] status of [language] (models|experts)"

  language_model:
    help: Which language model answers, and why
    examples: [which language model answers]
    sentences:
      - "(which|what) [language] model (answers|is (answering|running|in use|this)|(do you|are you|are we) (use|using|run|running))"

  use_language_model:
    help: Answer with another language model (asks first)
    examples: [use the model qwen3-0.6b]
    sentences:
      - "(use|take|try|switch to|change to) [language] model {program}"

  provision:
    help: Set a machine up (asks first)
    examples: [provision node 3, set up lab-1]
    sentences:
      - "(provision|set up|setup|install|prepare|configure) <m>"
      - "set <m> up"
      - "(start|begin|run) provisioning [of|on|for] <m>"
      - "get <m> (provisioned|configured|set up|ready)"
      - "make <m> ready"

  check_playbook:
    help: What the playbook would change, changing nothing
    examples: [run the playbook on lab-1 in check mode, what would the playbook change on node 3]
    sentences:
      - "<go> <pb> <upon> <m> (<dry>) [<tags>]"
      - "<go> <pb> <tags> <upon> <m> (<dry>)"
      - "<go> <pb> <upon> <m> <tags> (<dry>)"
      - "<go> <pb> (<dry>) <upon> <m> [<tags>]"
      - "(check|dry run|test|preview|try) <pb> <upon> <m> [<tags>]"
      - "(do|make|<go>) (dry run|check run|check) [of <pb>] <upon> <m> [<tags>]"
      - "[show me] what would <pb> (change|do) <upon> <m>"
      - "[show me|check] what <pb> would (change|do) <upon> <m>"
      - "what would running <pb> <upon> <m> (change|do)"
      - "what would change <upon> <m>"

  run_playbook:
    help: Run the playbook on a machine (asks first)
    examples: [run the playbook on lab-1, run the playbook on node 3 with tags base and docker]
    sentences:
      - "<go> <pb> <upon> <m> [for real] [<tags>]"
      - "<go> <pb> <tags> <upon> <m>"

  check_playbook_everywhere:
    help: What the playbook would change on all machines
    examples: [run the playbook on all machines in check mode]
    sentences:
      - "<go> <pb> [<upon>] (<all>) (<dry>) [<tags>]"
      - "<go> <pb> (<dry>) [<upon>] (<all>) [<tags>]"
      - "(check|dry run|test|preview) <pb> [<upon>] (<all>) [<tags>]"
      - "[show me] what would <pb> (change|do) [<upon>] (<all>)"
      - "[show me] what <pb> would (change|do) [<upon>] (<all>)"

  run_playbook_everywhere:
    help: Run the playbook on all machines (asks first)
    examples: [run the playbook on all machines]
    sentences:
      - "<go> <pb> [<upon>] (<all>) [<tags>]"
      - "<go> <pb> <tags> [<upon>] (<all>)"

  list_runs:
    help: The last flow runs
    examples: [show the last runs]
    sentences:
      - "[<show>] [all|last|latest|recent|my|our] [flow] runs [<of> <m>]"
      - "(which|what) [flow] runs (are there|were there|have there been) [<of> <m>]"

  live_runs:
    help: What is running
    examples: [what is running]
    sentences:
      - "<what> running [at moment|currently]"
      - "<what> going on (<of> <m> [at moment|currently]|at moment|currently)"
      - "is (anything|something) running [at moment|currently]"
      - "(which|what) [flow] runs are (running|active|going on)"
      - "[<show>] (running|active|live|current) [flow] runs [<of> <m>]"

  running_on:
    help: The services, jobs and runs on a machine
    examples: [what is running on lab-1]
    sentences:
      - "(<what> running|what runs|is (anything|something) running) <of> <m> [at moment|currently]"

  failed_runs:
    help: What failed
    examples: [show the failed runs]
    sentences:
      - "[<show>] [last|latest] failed [flow] runs [<of> <m>]"
      - "(which|what) [flow] runs (have failed|failed) [<of> <m>]"
      - "what [has] failed"

  explain_run:
    help: What a run did
    examples: [what happened on node 2]
    sentences:
      - "why did run {run} fail"
      - "what happened [in|with|to|during] [(last|latest) run]"
      - "what happened [there|last time]"
      - "what happened (on|with|to|at) <m>"
      - "(what happened|what went wrong) (in|with|to|during) run {run}"
      - "explain (it|[last|latest] [flow] run)"
      - "explain [last|latest] [flow] run <of> <m>"
      - "explain run {run}"

  explain_failure:
    help: Why the newest run that failed did so
    examples: [why did it fail, what went wrong on node 2]
    sentences:
      - "why did (it|that|[last|latest] [flow] run) fail"
      - "why did [last|latest] [flow] run <of> <m> fail"
      - "why did <m> fail"
      - "what went wrong [last time|(in|with|during) [last|latest] run]"
      - "what went wrong (on|with|to|at) <m>"
      - "explain [last|latest] [flow] (failure|error) [<of> <m>]"

  retry_run:
    help: Start the newest run again (asks first)
    examples: [repeat the last run, retry the run on lab-1]
    sentences:
      - "<again> [last|latest] [flow] run [<of> <m>]"
      - "(rerun|run|repeat) (it|that) [again]"
      - "start (it|that) again"
      - "(try|run|start) [last|latest] run [<of> <m>] again"
      - "(repeat|restart) (last|latest) [flow] run"
      - "rerun <m>"
      - "<again> [flow] run {run}"

  retry_failed:
    help: Start the newest run that failed again (asks first)
    examples: [try again, retry lab-1]
    sentences:
      - "<again>"
      - "retry (it|that)"
      - "try [it|that] again"
      - "retry <m>"
      - "(<again>|repeat|restart) [last|latest] failed [flow] run [<of> <m>]"
      - "(try|run|start) [last|latest] failed run [<of> <m>] again"

  cancel_run:
    help: Stop a run (asks first)
    examples: [cancel the run on lab-1]
    sentences:
      - "<stop> [last|latest|current|running] [flow] run"
      - "<stop> [last|latest|current|running] ([flow] run|playbook|provisioning) <of> <m>"
      - "<stop> [flow] run {run}"

  waiting_pcs:
    help: The PCs that booted from the network and wait for you
    examples: [which PCs are waiting]
    sentences:
      - "(which|what) <nouns> are (waiting|new|discovered|unapproved|not approved) [for (me|my (approval|decision)|approval)|to be (approved|installed)]"
      - "(which|what) new <nouns> (are there|do (we|i) have)"
      - "(are there|is there) [any] new (<nouns>|<noun>)"
      - "[<show>] [all] (new|waiting|discovered) <nouns>"

  inspection:
    help: What a PC is made of, as its inspection found it
    examples: [which disks does node 3 have]
    sentences:
      - "(which|what) (disks|drives|hardware|parts) does <m> have"
      - "(which|what) (disks|drives|hardware) (are|is) in <m>"
      - "[<show>|<what>] inspection <of> <m>"
      - "what did [last] inspection <of> <m> (find|show|say)"
      - "what is <m> made of"

  doctor:
    help: Why a PC did not boot
    examples: [why did node 3 not boot]
    sentences:
      - "why (did|does|will|would|is|has) <m> (not|never) (boot|booted|booting|start up|come up|install|installing|installed|get installed) [from (network|disk)]"
      - "why (didn't|doesn't|won't|isn't|hasn't) <m> (boot|booted|booting|start up|come up|install|installing|installed|get installed) [from (network|disk)]"
      - "(diagnose|run doctor on|ask doctor about) <m>"
      - "what (keeps|kept|stops|stopped) <m> from (booting|starting up|coming up|installing|being installed)"

  picture:
    help: Describe the newest photo
    examples: [what do you see, describe the picture]
    sentences:
      - "what (do|can) you see [here|there|{program}|(in|on) [this] (picture|photo|image)]"
      - "(describe|look at|<what> (in|on)) [this] (picture|photo|image) [{program}]"
      - "what does [this] (picture|photo|image) show"

  picture_text:
    help: Read the text in the newest photo
    examples: [read the text in the picture]
    sentences:
      - "read text [(in|on) [this] (picture|photo|image)]"

  screen:
    help: What is on a machine's screen
    examples: [what is on the screen of lab-1]
    sentences:
      - "<what> on (screen|console|monitor) <of> <m>"
      - "<what> on <m> s (screen|console|monitor)"
      - "what does (screen|console|monitor) <of> <m> (show|say)"
      - "(<show>|read|look at) (screen|console|monitor) <of> <m>"
      - "(<show>|read|look at) <m> s (screen|console|monitor)"

  inspect:
    help: Let a PC report its parts at its next boot (asks first)
    examples: [inspect node 3]
    sentences:
      - "inspect <m>"
      - "(start|do|make|run) inspection <of> <m>"
      - "find out what <m> is made of"

  inspect_new:
    help: Let the PC that waits report its parts (asks first)
    examples: [inspect the new PC]
    sentences:
      - "inspect <newpc>"

  install:
    help: Install Debian on a PC; its smallest disk is wiped (asks first)
    examples: [install node 3 on its smallest disk]
    sentences:
      - "install [debian on] <m> (on|to|onto|using) <smallest>"
      - "install debian on <m>"
      - "(approve|allow) installation <of> <m> (on|to|onto) <smallest>"
      - "wipe <smallest> <of> <m> and install [debian] [on it]"

  install_new:
    help: Install Debian on the PC that waits; its smallest disk is wiped (asks first)
    examples: [install the new PC on its small disk]
    sentences:
      - "install [debian on] <newpc> (on|to|onto|using) <smallest>"
      - "install debian on <newpc>"

  awake:
    help: Which machines are on and answer
    examples: [are all my computers on, is lab-1 on]
    sentences:
      - "(are|is) [all] [of] [my|our] (<nouns>|<noun>|whole cluster|cluster) [all|still|currently|there] <on>"
      - "are they [all] <on>"
      - "(which|what) (<nouns>|<noun>) (are|is) [currently] (<on>|<off>)"
      - "how many <nouns> are (<on>|<off>)"
      - "is (everything|every <noun>|any <noun>) (<on>|<off>)"
      - "is <m> [still|currently|back] (<on>|<off>|there|back)"
      - "does <m> (answer|respond|react)"
      - "(ping|reach) <m>"
      - "ping (<all>)"

  named:
    help: Short for “how is …”
    examples: [lab-1]
    sentences:
      - "<m>"

  where:
    help: Where a machine stands, if you told me
    examples: [where is lab-1]
    sentences:
      - "(where is|where was|were is|where are|where does|wheres|where's) <m> [located|standing|stand|physically|again|at]"
      - "where (did i put|do i find|can i find|have i put) <m> [again]"
      - "(in which|which|what) (room|rack|place) is <m> [in]"

  shell:
    help: How to get a shell on a machine
    examples: [ssh lab-1]
    sentences:
      - "ssh [to|into|on] <m>"
      - "ssh"
      - "(connect|log in|login|log on) (to|into|on|onto|in to) <m>"
      - "log (into|onto) <m>"
      - "(open|start|i need) [shell|terminal|console|ssh] (on|to|for) <m>"
      - "(get|give me) (shell|terminal|ssh) (on|to|for) <m>"
      - "how (do i|can i|to) (log in|login|log|connect|ssh|get) (to|into|on|onto|in to) <m>"

  schedules:
    help: What is scheduled, as by “restart lab-1 tonight at 3”
    examples: ["what is scheduled"]
    sentences:
      - "(<what>|is anything) (scheduled|planned) [<of> <m>]"
      - "[<show>] [all] [my|our] (schedules|schedule|scheduled (tasks|operations|runs)) [<of> <m>]"
      - "(which|what) schedules (are there|do (i|we) have)"

  cancel_schedule:
    help: Cancel a schedule (asks first)
    examples: ["cancel the schedule for lab-1"]
    sentences:
      - "(cancel|delete|remove|stop) [that|this|my] schedule [{schedule}|<of> <m>]"
      - "cancel scheduled (reboot|restart|shutdown|update|task|run) [<of> <m>]"

  remove:
    help: Take a machine out of the cluster (asks first, and wants its name typed)
    examples: [remove lab-1]
    sentences:
      - "(remove|delete|retire|drop|unregister|discard|erase|kick|kick out|throw out|throw away) <m>"
      - "(remove|delete|retire|drop|take|kick|throw) <m> (from|out of|off) [my|our] (cluster|list|fleet|registry|machines|computers|muster)"
      - "get rid of <m>"

  add_machine:
    help: Add a machine that runs Debian already (asks first)
    examples: [add a machine called lab-7]
    sentences:
      - "<add> [new|another|my|our] [new|old] <noun> [called|named|with name] {name}"
      - "<add> {name} (to|in|into) [my|our] (cluster|fleet|machines|computers|registry|muster)"
      - "<add> {name} as [new|another] <noun>"

  add_new:
    help: How a new PC joins
    examples: [add my new PC]
    sentences:
      - "(new|another) (<noun>|laptop)"
      - "<add> [my|our|another|one more|some|one] [new|old|other|second|third|next|used] (<noun>|<nouns>|laptop|desktop|notebook|hardware)"
      - "<add> [my|our|another|one more] [new|old|other|second|third|next] (<noun>|laptop|desktop|notebook) to [my|our] (cluster|fleet|machines|computers|muster)"
      - "how (do i|can i|to|do we|can we|could i) <add> [my|our|another|more] [new|old|other|second|next] (<noun>|<nouns>|laptop|desktop|notebook) [to [my|our] (cluster|fleet|muster)]"
      - "i (need|wish) to <add> [my|our|another] [new|old|other|second|next] (<noun>|laptop|desktop|notebook)"
      - "i (have|got|have got|bought|found) [another|one more] (new|old|second|other|another) (<noun>|laptop|desktop|notebook)"

  uptime:
    help: How long a machine has been up, and its load
    examples: [what is the uptime of lab-1]
    sentences:
      - "[<show>|<what>] (uptime|load) <of> <m>"
      - "[<show>|<what>] <m> [s] (uptime|load)"
      - "how long (has|is) <m> (been|up|running|on) [up|running|on|online]"
      - "(how busy is|since when is) <m> [up|running]"

  disk:
    help: How full a machine's disks are
    examples: [how full is the disk of lab-1]
    sentences:
      - "(disk usage|disk space|free space|free disk space)"
      - "(disk usage|disk space|free space|free disk space) <m>"
      - "how full (is|are) [root] [hard] (disk|disks|drive|drives|file system|filesystem) <of> <m>"
      - "how full is <m>"
      - "how full (is|are) <m> [s] (disk|disks|drive|drives)"
      - "[<show>|<what>|check] [free] (disk|disks|disk space|disk usage|storage|free space) <of> <m>"
      - "[<show>|<what>|check] <m> [s] (disk|disks|disk space|disk usage|storage|free space)"
      - "how much [free] [disk] (disk|space|storage) [space] (is [still] <free>|is there) <of> <m>"
      - "how much [free] [disk] (space|storage) does <m> [still] have [left|free]"
      - "how much [free] [disk] (space|storage) has <m> [still] [got] [left|free]"
      - "how much [free] [disk] (space|storage) is [still] <free>"
      - "(how big|how large) (is|are) (disk|disks|drive|hard disk|storage) <of> <m>"
      - "is [hard] disk <of> <m> full"

  memory_use:
    help: How much memory a machine has and uses
    examples: [how much memory does lab-1 have]
    sentences:
      - "how much free (memory|ram) <of> <m>"
      - "how (much|many gb of|many gigabytes of) [free] (memory|ram) (does <m> [still] (have|use)|has <m> [still] [got]|is <m> using) [left|free]"
      - "how much [free] (memory|ram) is [still] <free>"
      - "(does <m> have|has <m>) enough (memory|ram)"
      - "how much [free] (memory|ram) (is [still] <free>|is there) <of> <m>"
      - "[<show>|<what>|check] [free] (memory|ram) [use|usage] <of> <m>"
      - "[<show>|<what>|check] <m> [s] (memory|ram) [use|usage]"

  system:
    help: Which system a machine runs
    examples: [which Debian is on lab-1]
    sentences:
      - "(which|what) <os> (does <m> (run|have|use)|(is|runs) on <m>|is <m> (running|using|on))"
      - "(which|what) version of <os> (does <m> (run|have|use)|(is|runs) on <m>)"
      - "[<what>] <os> [version] of <m>"

  processor:
    help: Which processor a machine has
    examples: [which processor does lab-1 have]
    sentences:
      - "(which|what) [kind of|sort of|type of] (cpu|processor|chip) (does <m> have|has <m> [got]|is in <m>)"
      - "how many (cores|cpus|processors|threads) (does <m> have|has <m> [got]|are in <m>)"
      - "[<show>|<what>] (cpu|processor) (of|in) <m>"
      - "how fast is <m>"

  remember:
    help: Remember something
    examples: [remember that node 3 has a loud fan]
    sentences:
      - "remember [this|that] {text}"
      - "(keep in mind|note|make note|take note|don't forget) that {text}"

  forget:
    help: Forget something
    examples: [forget that node 3 has a loud fan]
    sentences:
      - "forget [that|about] {text}"
      - "forget (thing|bit|note|stuff|what i (said|told you)) about {text}"

  recall:
    help: What was remembered
    examples: [what do you know about node 3]
    sentences:
      - "what do you (know|remember) about {text}"
      - "what (did|have) (i|we) (tell you|told you|say|said) about {text}"
      - "do you (know|remember) (anything|something|more) about {text}"

  approvals:
    help: What waits for you
    examples: [what is waiting for me]
    sentences:
      - "(<what>|what else is|is anything|is something) (waiting|pending) [for [me|my (approval|answer|decision|ok)]|approval]"
      - "[<show>] [open|pending|waiting] (approvals|approval requests)"
      - "(which|what) approvals (are (there|open|pending|waiting)|do (i|we) have)"
      - "what (needs|wants) my (approval|answer|decision|ok|okay)"
      - "what (do i|should i) [have to|need to] approve"
      - "is there (anything|something) to approve"

  approve:
    help: Approve what waits (with several, its number)
    examples: [approve, approve 2]
    sentences:
      - "[yes|yep|yeah|sure] (approve|approved|accepted|confirmed) [it|(that|this) [one]|[that|this] (request|approval)]"
      - "[yes] (accept|confirm) [it|(that|this) [one]|[that|this] (request|approval)]"
      - "[yes] (approve|accept|confirm|allow) [request|approval|number] [number] {number}"
      - "[yes] (approve|accept|confirm) (all|both|everything|all of them|both of them)"
      - "[yes] (approve|confirm) <m>"
      - "i (approve|confirm) [it|that|this]"

  deny:
    help: Deny what waits (with several, its number)
    examples: [deny, deny 2]
    sentences:
      - "[no] (deny|reject|refuse|decline|denied|rejected|refused) [it|(that|this) [one]|[that|this] (request|approval)]"
      - "[no] (deny|reject|refuse|decline) [request|approval] [number] {number}"
      - "[no] (deny|reject|refuse) <m>"

  "yes":
    help: Yes to what was asked
    examples: ["yes, do it"]
    sentences:
      - "(yes|yep|yeah|yes yes|sure|of course|absolutely|definitely|i agree|thumbsup|ok|okay|yup|y|sounds good)"
      - "[yes|yep|yeah|sure] (do (it|that|so)|go ahead|go|proceed)"

  "no":
    help: No to what was asked
    examples: ["no, don't do it"]
    sentences:
      - "(stop|cancel|abort|nevermind|never mind|leave it|thumbsdown|n)"
      - "(stop|cancel|abort) (it|that|this)"
      - "[no|nope] (not|not today|maybe later)"
      - "(no|nope|nah) [thanks|thank you|way]"
      - "[no|nope] (don't|do not|dont|never) [do] [it|that|this]"
      - "(no|nope) (leave it|stop|not|rather not|better not|never mind|nevermind)"

  meant:
    help: The same about another machine
    examples: [what about lab-1]
    sentences:
      - "(did you mean|do you mean|you mean|you meant) <m>"
      - "<m> (too|as well)"
      - "(what about|how about|and|and for|and on|same for|same on|also|same with|and what about) <m>"

  instead:
    help: The same about another machine, and not about the last one
    examples: ["no, lab-1"]
    sentences:
      - "(no|nope|sorry|oops) <m> [instead]"
      - "[no|nope|sorry|oops] (i meant|i mean|i was talking about) <m>"
      - "[no|nope] (not this one|not that one|not that|rather|only) <m>"
      - "<m> instead"

  other:
    help: The same about the other machine that was named
    examples: ["no, the other one"]
    sentences:
      - "[no|nope|sorry|oops] [i meant|i mean] other [one|<noun>]"
      - "[no|nope] (not this one|not that one|wrong one|wrong <noun>)"

  details:
    help: The output behind the last answer
    examples: [details]
    sentences:
      - "[<show>] [more|full|whole|raw|complete] (details|output)"

  time:
    help: The time and date
    examples: [what time is it]
    sentences:
      - "what (time|day|date) is it [today|here]"
      - "[what is|what's|whats] [current|today's|todays] (time|date) [today]"
      - "[do you know] what (time|day) it is"
      - "(what|which) day is today"

  hello:
    help: A greeting
    examples: [hello]
    reply: "Hello! I look after your computers. Ask me how they are, or say “help”."
    reply_at_first: "Hello! I look after your computers, and there is none yet. Say “add my new PC”."
    sentences:
      - "(hello|hi|hey|hiya|howdy|greetings) [muster|there]"
      - "muster"
      - "good (morning|afternoon|evening|day) [muster|there|again]"

  thanks:
    help: Thanks
    examples: [thanks]
    reply: "You are welcome."
    sentences:
      - "[ok|okay] (thanks|thank you|thank u|thx|ty|cheers|much appreciated) [muster|lot|so much|very much|again]"
      - "(thanks|thank you) for (your help|help|that|everything|it)"
      - "(great|perfect|cool|nice|super|awesome|good|wonderful|excellent) [work|job] [thanks|thank you]"
      - "[great|perfect|cool|nice|awesome|good|alright] (thanks|thank you|cheers) [lot|so much|very much] [(that|this) (helped|helps|worked|works|was helpful|did it) [lot]]"

  goodbye:
    help: A farewell
    examples: [bye]
    reply: "Goodbye. Whatever runs goes on without you."
    sentences:
      - "(bye|goodbye|good bye|bye bye|see you|see you (later|tomorrow|soon)|cu|good night) [muster]"
      - "[great|perfect|cool|alright] [(thanks|thank you|thx|cheers) [lot|so much|very much|for your help]] [and] (that's all|thats all|that is all|that's it|that will be all|that'll be all|nothing else|i'm done|i am done|we're done|bye|goodbye|see you [later|tomorrow|soon]|good night|have (nice|good) (day|evening|weekend)) [for [now|today]] [bye|goodbye|good night|see you]"

  who:
    help: Who is talking to you
    examples: [who are you]
    reply: "I am Muster. I look after your computers: I set them up, watch them, update them, and ask you before I change anything. Say “help” for examples."
    sentences:
      - "who are you and what (can|do) you do"
      - "who (are|r) (you|u)"
      - "what are you [exactly]"
      - "(what is|what's|whats) (your name|muster|this)"
      - "are you [real] (human|person|robot|bot|ai|chatbot)"
      - "(introduce yourself|what is your job|what's your job)"
      - "what do you do [here]"

  mood:
    help: How the agent is
    examples: [how are you]
    reply: "I am fine, thank you. To hear how your computers are, say “status”."
    sentences:
      - "how (are|r) (you|u) [doing|today]"
      - "(how do you do|how's it going|how is it going|hows it going|what's up|whats up|sup)"

  later:
    help: A time that is yet to come
    examples: [later]
    reply: "Nothing was done. I can schedule only operations on machines and jobs, with the time in the same sentence: “restart {machine} tonight at 3”."
    sentences:
      - "[yes|but|yes but] (later|tonight|tomorrow)"

  help:
    help: What to say first
    examples: [what can you do]
    reply: |
      You can say, for example:

      - “are all my computers on”
      - “how is {machine}”
      - “how much memory has {machine}”
      - “update {machine}” (I ask before I change anything)
      - “add my new PC”

      Say “more” for everything that I understand at once. You can also just ask.
    sentences:
      - "help [me]"
      - "i need [some] help"
      - "what can (you|u) do"
      - "what can you do [for (me|us)|here|with (<all>|[my|our] <nouns>)]"
      - "what can i (say|ask|do) [here|to you]"
      - "what (do|can) you (understand|offer|know)"
      - "how does this work"
      - "how (do i|can i|to) (begin|start|get started)"
      - "(what next|where do i (start|begin))"

  more:
    help: This list
    examples: [more, show all commands]
    sentences:
      - "what are [your] commands"
      - "more [help|examples|commands]"
      - "what else [can (you do|i say|i ask)]"
      - "(which|what) commands (are there|do you (know|understand|have))"
      - "[<show>] [all] commands"
