---
# The vocabulary of questions, as `tags: phrase, phrase`. In a phrase, `a/b` is either word.
# The tag `-` marks filler; `other` marks a phrase that belongs to another tool.
# Numbers, and the words for "all", "and" and "except" in selections.yaml, are added to `query`.
query:  # read by agent_app/tools/query/question.py
  "-": >-
    the, a, an, of, in, at, for, by, to, my, our, me, i, we, you, there, please, hey, hi, ok, okay, so, just,
    now, right now, currently, current, at the moment, still, got, that, their, its, they, being, actually,
    exactly, really, roughly, again, thanks, quick, quickly, across, among, group, kind/type/sort of, already,
    yet, be, muster, whole, entire
  ask: >-
    how, hows, find, find out, see, show, list, tell me, give me, check, display, compare, can/could/would you tell/show/give me,
    do you know, can/could you list/check/show, i want/need to know/see, id like to know/see,
    i would like to know, i wonder, let me see
  ask is any: check/see if/whether, tell me if/whether
  which: which, what, whats
  which machines: which one, where is/are there
  ask amount: how much
  count: how many, number of, count
  count times: how often, how many times
  ask how-long: how long, since when
  who: who, whos, by whom
  when: when, what time
  is: is, are, s, has, have, does, do i/we/my/they/you
  is any: do any
  is all: do all/both
  is not: isnt, arent, doesnt, dont, hasnt, havent
  imperative: do
  is past: was, were, did
  past: been, had, went, go, gone, get, came, come
  machines: >-
    machine, machines, computer, computers, pc, pcs, node, nodes, box, boxes, host, hosts, ones, system,
    systems, fleet, cluster, them
  all: per, each one, both
  any: any, anything, anywhere, anyone, anybody, some, something, someone, somewhere, one of
  and: but, also, as well as
  or: or, vs, versus, than
  "on": "on"
  with: with, having
  with not: without, lack, lacks
  not: not, no
  all except: all/everything but, all/every machines/machine/nodes/computers/pcs but
  runs: running, run, runs
  other: >-
    what/who is/s using, whats using, what/who uses, free up, power on/off/up/down,
    what/which models are, what/which model is running/on/there/that/being/in/used/available/the/currently,
    i/we need/want a/to reboot/restart, cluster status/overview, status/state of the cluster,
    cluster up/down/running/online/ready, your, it, why, how to, what is/s a/an, how do/can/should i/we, will,
    would, should, if, before, after, never, is/s in memory, is/s in the memory
  overview: overview, summary, rundown, big picture, status report, fleet status, how is/s the/my fleet doing
  most: most, highest, max, maximum, peak, top, longest, greatest, heaviest
  least: least, lowest, fewest, min, minimum, shortest
  more:most: more
  more:least: less, fewer
  total: total, altogether, combined, together, overall, sum, all together
  ask total: add/sum up
  average: average, mean, avg
  ask sort: sort, sorted, rank, ranked, ordered
  most modifier:size: biggest, largest
  least modifier:free: shortest/lowest on
  least modifier:size: smallest
  most modifier:used: fullest, most full, closest to full
  least modifier:used: emptiest
  most attribute:temperature: hottest, warmest, hotter, warmer
  least attribute:temperature: coolest, coldest
  most attribute:load: busiest, most busy/loaded, working hardest, working the hardest
  least attribute:load: idlest, least busy/loaded, most idle
  most attribute:uptime: been up/running/on/online longest, been up/running/on/online the longest
  compare:>: more/greater/higher/bigger/larger/longer than, over, above, >
  compare:<: less/fewer/lower/smaller than, under, below, <
  compare:>=: at least, or more, >=
  compare:<=: at most, or less/fewer, no more than, <=
  attribute:temperature compare:>: hotter/warmer than
  unit:gb: gb, gib, gig, gigs, gigabyte, gigabytes
  unit:gb*1000: tb, terabyte, terabytes
  unit:gb*0.0009765625: mb, mib, megabytes
  unit:percent: percent, %
  unit:celsius: degrees, degrees celsius, °c, °, celsius
  unit:hours*0.0166666667: minute, minutes
  unit:hours: hour, hours, h
  unit:hours*24: day, days
  unit:hours*168: week, weeks
  unit:hours*720: month, months
  number:1 unit:hours*24: a day
  number:1 unit:hours*168: a week
  number:1 unit:hours*720: a month
  from: since
  last: last, past, last time, latest, most recently, over/during/within the last/past
  since:yesterday: yesterday
  since:today whole: today, this morning
  since:last-night whole: last night, overnight
  since:monday whole: this week
  since:month whole: this month
  since:7d whole: recently, lately, recent, last/past few days
  since:monday: monday
  since:tuesday: tuesday
  since:wednesday: wednesday
  since:thursday: thursday
  since:friday: friday
  since:saturday: saturday
  since:sunday: sunday
  event:all: changed, changes, happened, history, events, activity, is/s new, been going on, been happening
  event:installed present: installed
  event:installed: put
  event:installed past: packages were/got installed
  event:removed: removed, uninstalled
  event:updated: updated, upgraded, patched
  event:restarted: rebooted, restarted
  event:failed: failed, failures
  event:added: added, joined, enrolled
  event:renamed: renamed
  event:configured: configured, provisioned
  event:online: woke, woke/woken up, woken
  event:offline: crashed, outages
  who event:off: who switched/turned/powered/shut off/down
  verb:all: change, happen
  verb:installed: install
  verb:removed: remove, uninstall
  verb:updated: update, upgrade
  verb:restarted: reboot, restart
  verb:failed: fail
  verb:added: add, join
  status:online: >-
    online, up, alive, awake, reachable, responding, answering, switched/turned/powered on, up and running,
    back online/up
  status:offline: offline, down, unreachable, dead
  status:off: off, switched/turned/powered off, asleep, sleeping
  state:ready: ready
  modifier:free: free, left, available, remaining, spare, unused, enough
  modifier:used: >-
    used, use, uses, using, usage, utilisation, utilization, consumption, consume, consuming, draw, draws,
    drawing, taken
  ask modifier:used: how full
  modifier:size: size, sizes, capacity, big, large
  modifier:bad: failing, dying, bad, broken, faulty, about/going to fail/die
  level:high: >-
    full, nearly/almost/getting/too full, close to full, filling up, high, heavy, under heavy/high, maxed out
  level:low: low, short, tight, out of, nearly/almost out of, about to run out of
  qualifier: >-
    version, versions, release, pending, outstanding, waiting, need, needs, level, amount, support, supports,
    like, looking
  bundle:cpu,cores,memory,disks: specs, specifications, hardware
  text:os: debian, ubuntu, trixie, bookworm
  text:cpu: intel, xeon, ryzen, celeron, pentium, i3, i5, i7
  text:gpu: nvidia
  text:model: dell, lenovo, hp, fujitsu, thinkpad, optiplex
  attribute:last_seen: last seen/online, last heard/hear from, last see
  attribute:address: ip, ips, address, addresses, ip/network address/addresses
  attribute:mac: mac, macs, mac/hardware address/addresses
  attribute:model: >-
    make and model, vendor, manufacturer, brand, hardware/pc/computer model, make/model of,
    kind/type/sort of computer/pc/machine/box
  which attribute:model is: what/which model is
  attribute:serial: serial, serials, serial number/numbers
  attribute:bios: bios, firmware
  attribute:architecture: architecture
  attribute:groups: groups, labels, tags
  which attribute:groups: which/what group
  attribute:cpu: cpu, cpus, processor, processors, cpu/processor model/models
  attribute:cores: core, cores, core count
  attribute:avx: avx
  attribute:gpu: gpu, gpus, graphics, graphics/video card/cards
  attribute:memory: ram, memory, mem
  attribute:disks: disk, disks, drive, drives, hard disk/disks/drive/drives, filesystem, filesystems
  attribute:ssd: ssd, ssds
  attribute:disk_size: storage
  total attribute:disk_size: total disk/storage space
  attribute:disk_free: space, room, diskspace, storage space
  attribute:disk_failing: smart errors/warnings/failures
  bundle:disk_failing: smart status, disk/disks/drive/drives health/healthy
  attribute:load imperative: load
  attribute:load: load average/averages, cpu/system load, workload
  ask attribute:load: how busy/loaded
  attribute:load level:high: busy, overloaded
  attribute:load level:low: idle
  attribute:network_in: incoming/inbound traffic
  attribute:network_out: outgoing/outbound traffic
  bundle:network_in,network_out: network traffic
  attribute:disk_read: disk reads
  attribute:disk_write: disk writes
  bundle:disk_read,disk_write: disk traffic
  attribute:temperature: temperature, temperatures, temp, temps
  ask attribute:temperature: how hot/warm
  attribute:temperature level:high: hot, too/getting hot/warm, overheating
  any attribute:temperature level:high: running hot/warm
  attribute:battery: battery, batteries, charge
  attribute:os: >-
    os, operating system/systems, distro, distribution, linux, debian version/release,
    version/release of debian
  attribute:kernel: kernel, kernels
  attribute:uptime: uptime, uptimes
  attribute:updates: >-
    updates, upgrades, patches, security/package updates/patches, out of date, outdated, behind on updates,
    need/needs updating/patching, need/needs an update, need/needs to be updated
  not attribute:updates: up to date, up-to-date, fully patched
  attribute:held_updates: held updates/packages, packages on hold
  attribute:reboot_required: >-
    need/needs/require/requires/needing/want/wants a/to reboot/restart, need/needs rebooting/restarting,
    pending reboot/reboots, need/needs to be rebooted/restarted,
    reboot/reboots/restart required/needed/pending, waiting/due for a reboot/restart
  attribute:failed_units: >-
    failed/failing/crashed unit/units/service/services, failed systemd units/services,
    units/services/service failed/failing/crashed, units/services have/are failed/failing/crashed
  attribute:users: users, people, logins, logged in/on/into
  attribute:power imperative: power
  attribute:power: watts, wattage, electricity, power consumption/usage/draw
  attribute:energy: energy, kwh

complaint:  # read by agent_app/tools/troubleshooting/question.py
  "-": >-
    why, what, whats, s, is, are, was, does, do, did, has, have, the, a, an, my, our, so, very, really, too,
    this, that, it, i, me, you, can, could, please, tell, find/figure out, how come, with, of, to, be, being,
    been, keep, keeps, again, still, today, now, right, seems, feels, wrong, matter, going on, up, diagnose,
    troubleshoot, investigate, look into, check, not, isnt, doesnt, wont, cant, any, idea, all, everything,
    anything, something, machine, machines, computer, computers, pc, pcs, cluster, service, get, getting, got,
    running, suddenly, always, time, there, problem, problems, out, for, hey, help
  "on": "on"
  job: job
  symptom:slow: >-
    slow, slowly, slowing, slowing down, sluggish, laggy, lagging, crawling, busy, hot, loud, overloaded,
    hanging, load
  symptom:down: >-
    down, offline, off, unreachable, dead, gone, respond, responding, answer, answering, reach, reachable
  symptom:failing: >-
    failing, fail, fails, failed, broken, crash, crashes, crashing, crashed, dying, die, died, killed,
    restarting, start, starting, work, working, stuck, pending, unhealthy
  symptom:updates: apt, apt-get, update, updates, updating, upgrade, install, packages
  symptom:disk: disk, full, space

manual:  # read by agent_app/tools/manual/search.py. The tags are the manual's own terms.
  "-": >-
    how, do, does, did, i, we, you, can, could, should, would, will, the, a, an, to, of, in, on, at, for,
    with, my, our, me, is, are, s, it, its, be, what, whats, where, which, when, why, who, there, this, that,
    and, or, if, please, way, possible, want, need, get, got, says, say, tell, explain, mean, means, about,
    from, have, has, any, some, into, so, just, go, best, getting, am, im, your, help, work, works, use,
    using, be open, as, by, t, up, set up, happens, keep getting, manual, docs, documentation, md, them, all, not,
    but, was, really
  machine pc: machine, machines, computer, computers, pc, pcs, box
  backup: back up, backups
  update upgrade: upgrade, update
  remove retire: remove, delete, decommission, get rid of
  notification notify: alert, alerts, alerted, notified, notify, notifications
  mail email mailtos: email, e-mail, mail
  store kept keep: stored, saved, kept
  wipe erase: erase, format, wipe
  mute: silence
  graphics gpu: gpu, gpus
  memory ram: ram
  model expert: llm, llms, ai
  voice talk: speak, speech
  sign: log in, login
  offline internet: without internet, air-gapped
  laboratory lab: lab
  phone: smartphone, mobile
  offline down: goes down
  create new make: create, generate
  raspberry arm64: raspberry pi
