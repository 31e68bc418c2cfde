---
# 100 of 250 dialogues in owners' everyday words, split by a seeded shuffle. They are model-written,
# without sight of the product's examples, and every turn is model-labelled.
shared:
  slow: &slow
    - answer: {has: [lab-2, [firefox-esr, "93"]], not_first: [[cups, cups.service, "88", "94", offline]]}
    - shows: {has: [lab-2, "93"], lacks: [["88", "94"]], not_first: [cause, Ursache]}
  printing: &printing
    - answer: {has: [lab-2, [cups, cups.service], [failed, fehlgeschlagen]],
               not_first: [[firefox-esr, "93", "88", "94", offline]]}
    - shows: {has: [lab-2, cups.service], lacks: [["88", "94"]], not_first: [cause, Ursache]}
  hot: &hot
    - answer: {has: [lab-3, "88"], not_first: [[cups.service, "93", "94", offline]]}
    - shows: {has: [lab-3, "88"], lacks: [["93", "94"]], not_first: [cause, Ursache]}
  full: &full
    - answer: {has: [nas, ["94", /srv/media]], not_first: [[cups.service, "93", "88", offline]]}
    - shows: {has: [nas, "94"], lacks: [["88", "93"]], not_first: [cause, Ursache]}
  wiki: &wiki
    - look: {tool: troubleshoot, machines: [wiki]}
    - look: {tool: cluster_jobs}
      answer: {has: [wiki]}
dialogues:
  - kind: terse
    turns:
      - say: "uptime nas"
        answer: {has: ["140"]}
  - kind: terse
    turns:
      - say: "reboot lab-3 pls"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: terse
    turns:
      - say: "cups status lab-2"
        answer: {has: [[cups, cups.service], [failed, fehlgeschlagen]]}
        or:
          - look: {tool: list_services, machines: [lab-2], service: cups}
  - kind: terse
    turns:
      - say: "wiki logs"
        look: {tool: cluster_logs, job: wiki}
  - kind: terse
    turns:
      - say: "specs node-4"
        answer: {has: ["8", "32"]}
  - kind: terse
    turns:
      - say: "hottest box?"
        answer: {has: [lab-3, "88"]}
  - kind: terse
    turns:
      - say: "kernel versions"
        look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5], attribute: [kernel]}
  - kind: terse
    turns:
      - say: "load lab-2"
        answer: {has: ["3.1"]}
  - kind: terse
    turns:
      - say: "jobs?"
        answer: {has: [web, wiki]}
        or:
          - look: {tool: [jobs, list_runs]}
  - kind: sloppy
    turns:
      - say: "hows the nas doin"
        or: *full
  - kind: sloppy
    turns:
      - say: "wich pc has the most ram"
        answer: {has: [node-4, "32"]}
  - kind: sloppy
    turns:
      - say: "is lab2 still beeing used by somone"
        answer: {has: [ben]}
        or:
          - look: {tool: query_fleet, machines: [lab-2], attribute: [users]}
  - kind: sloppy
    turns:
      - say: "pls shutdwon the classroom pcs"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: sloppy
    turns:
      - say: "chuck libreoffice on all the classroom ones"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: libreoffice}]
  - kind: sloppy
    turns:
      - say: "is git instaled on lab-3??"
        look: {tool: package_installed, machines: [lab-3], package: git}
  - kind: sloppy
    turns:
      - say: "kick cups on lab-2 its stuck again"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: sloppy
    turns:
      - say: "make an acount for dora on lab-1"
        plan: [{tool: add_user, machines: [lab-1], user: dora}]
  - kind: sloppy
    turns:
      - say: "lab-3 needs its patches, do em"
        plan: [{tool: update_machine, machines: [lab-3]}]
  - kind: symptom
    turns:
      - say: "lab-3 sounds like a hair dryer"
        or: *hot
  - kind: symptom
    turns:
      - say: "firefox keeps freezing on lab-2"
        or: *slow
  - kind: symptom
    turns:
      - say: "something smells hot in the classroom"
        or: *hot
  - kind: symptom
    turns:
      - say: "the kids can't print"
        or: *printing
  - kind: symptom
    turns:
      - say: "everything feels sluggish today"
        or: *slow
  - kind: symptom
    turns:
      - say: "lab-3 is really warm to the touch"
        or: *hot
  - kind: symptom
    turns:
      - say: "videos stutter on lab-3"
        or: *hot
  - kind: symptom
    turns:
      - say: "there's a red warning on the dashboard, what's that about"
        shows: {has: [node-5, lab-2, "88", "94"]}
  - kind: symptom
    turns:
      - say: "the shared drive says no space left"
        or: *full
  - kind: symptom
    turns:
      - say: "mouse lags like crazy on lab-2"
        or: *slow
  - kind: symptom
    turns:
      - say: "lab-1 is acting weird"
        look: {tool: [troubleshoot, machine], machines: [lab-1]}
  - kind: symptom
    turns:
      - say: "the fan in one of the lenovos never stops"
        or: *hot
  - kind: impossible
    turns:
      - say: "order a bigger hard drive for the nas"
        reply: declined
  - kind: impossible
    turns:
      - say: "what's the weather tomorrow"
        reply: declined
  - kind: impossible
    turns:
      - say: "send ben an email that he should log off"
        reply: declined
  - kind: impossible
    turns:
      - say: "clean the dust out of lab-3"
        reply: declined
  - kind: impossible
    turns:
      - say: "turn off the lights in the classroom"
        reply: declined
  - kind: impossible
    turns:
      - say: "restart the router"
        reply: declined
        or:
          - shows: {has: [router, [There is no, know no, do not know]]}
  - kind: impossible
    turns:
      - say: "what is anna's password"
        reply: declined
  - kind: impossible
    turns:
      - say: "play some music"
        reply: declined
  - kind: impossible
    turns:
      - say: "book the computer room for friday"
        reply: declined
  - kind: impossible
    turns:
      - say: "update my iphone"
        reply: declined
        or:
          - shows: {has: [iphone, [There is no, know no, do not know]]}
  - kind: impossible
    turns:
      - say: "make the internet faster"
        reply: declined
  - kind: impossible
    turns:
      - say: "reboot lab-9"
        shows: {has: [lab-9, [There is no, know no, do not know]]}
  - kind: question
    turns:
      - say: "do I need to worry about anything before the weekend"
        shows: {has: [node-5, lab-2, "88", "94"]}
  - kind: question
    turns:
      - say: "where does the wiki actually run"
        answer: {has: [wiki, nas]}
  - kind: question
    turns:
      - say: "which ones still have spinning disks"
        answer: {has: [lab-3, nas], lacks: [[lab-1, lab-2, node-4]]}
        or:
          - look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5], attribute: [ssd, disks]}
            answer: {has: [lab-3, nas]}
  - kind: question
    turns:
      - say: "what make is lab-3"
        answer: {has: [Lenovo]}
  - kind: question
    turns:
      - say: "is anything planned for tonight"
        look: {tool: list_schedules}
  - kind: question
    turns:
      - say: "is there room in the cluster for another app"
        look: {tool: cluster_capacity}
  - kind: question
    turns:
      - say: "how do backups work here"
        look: {tool: search_manual}
        answer: {has: [[backup, backups]]}
  - kind: question
    turns:
      - say: "what sort of things can I ask you"
        reply: help
  - kind: question
    turns:
      - say: "does anna have a login on lab-3"
        look: {tool: list_accounts, machines: [lab-3]}
  - kind: question
    turns:
      - say: "is samba up on the nas"
        look: {tool: list_services, machines: [nas]}
        answer: {has: [smbd]}
  - kind: question
    turns:
      - say: "which machine has gone longest without a restart"
        answer: {has: [nas, "140"]}
  - kind: question
    turns:
      - say: "what's hogging the cpu on node-4"
        answer: {has: [dockerd]}
  - kind: question
    turns:
      - say: "morning! all good?"
        shows: {has: [node-5, lab-2, "88", "94"]}
  - kind: question
    turns:
      - say: "cheers, that's all for today"
        reply: chat
  - kind: change
    turns:
      - say: "bring everything up to date"
        plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5]}]
        or:
          - plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: change
    turns:
      - say: "patch the classroom tonight at 11"
        plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3], later: true}]
        shows: {has: ["23:00"]}
  - kind: change
    turns:
      - say: "lab-1 should be on Berlin time"
        plan: [{tool: set_timezone, machines: [lab-1], zone: Europe/Berlin}]
  - kind: change
    turns:
      - say: "stop nagging me about node-5"
        plan: [{tool: [mute, plan_downtime], machines: [node-5]}]
  - kind: change
    turns:
      - say: "we don't need docker running on node-4, stop it"
        plan: [{tool: stop_service, machines: [node-4], service: docker}]
  - kind: change
    turns:
      - say: "anna needs inkscape on lab-3"
        plan: [{tool: install_package, machines: [lab-3], package: inkscape}]
  - kind: change
    turns:
      - say: "warn me when the nas goes over 97 percent disk"
        plan: [{tool: set_limit, machines: [nas]}]
        shows: {has: ["97"]}
  - kind: memory
    turns:
      - say: "note that lab-3 got a new fan in march"
        look: {tool: remember}
      - say: "when did lab-3 get its fan"
        shows: {has: [march]}
  - kind: memory
    turns:
      - say: "remember the switch is behind the whiteboard"
        look: {tool: remember}
      - say: "how hot is lab-1"
        answer: {has: ["44"]}
      - say: "where was the switch again"
        shows: {has: [whiteboard]}
  - kind: memory
    turns:
      - say: "what have you got written down so far"
        look: {tool: recall}
        answer: {has: [[nothing, not, "no"]]}
  - kind: follow-up
    turns:
      - say: "how hot is lab-3"
        answer: {has: ["88"]}
      - say: "and lab-2"
        answer: {has: ["52"]}
  - kind: follow-up
    turns:
      - say: "is cups running on lab-2"
        answer: {has: [[cups, cups.service], [failed, fehlgeschlagen]]}
        or:
          - look: {tool: list_services, machines: [lab-2], service: cups}
      - say: "restart it"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "why is lab-2 so slow"
        or: *slow
      - say: "who's on it"
        answer: {has: [ben]}
  - kind: follow-up
    turns:
      - say: "nas is full"
        or: *full
      - say: "what's the biggest folder"
        answer: {has: [/srv/media]}
      - say: "clean it up"
        plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: follow-up
    turns:
      - say: "who needs a reboot"
        look: {tool: query_fleet, attribute: [reboot_required]}
        answer: {has: [lab-3]}
        or:
          - answer: {has: [lab-3, [reboot, restart]], lacks: [[lab-1, lab-2, nas, node-4]]}
      - say: "go ahead and reboot that one"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "disk usage on the nas"
        answer: {has: ["94"]}
      - say: "and memory"
        answer: {has: [nas, ["16", "57"]]}
      - say: "and on node-4?"
        answer: {has: [node-4, ["32", "22"]]}
  - kind: follow-up
    turns:
      - say: "install tree on lab-1"
        plan: [{tool: install_package, machines: [lab-1], package: tree}]
      - say: "yes"
        reply: approved
        approve: true
      - say: "same on lab-3"
        plan: [{tool: install_package, machines: [lab-3], package: tree}]
  - kind: follow-up
    turns:
      - say: "which machine is hottest"
        answer: {has: [lab-3, "88"]}
      - say: "why"
        look: {tool: [troubleshoot, list_processes], machines: [lab-3]}
      - say: "turn it off"
        plan: [{tool: power_off, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "stop web"
        plan: [{tool: flow_stop_expert, name: web}]
      - say: "yes"
        reply: approved
        approve: true
      - say: "ok bring it back"
        plan: [{tool: start_job, name: web}]
  - kind: follow-up
    turns:
      - say: "how many updates has lab-2 got"
        answer: {has: ["5"]}
      - say: "which ones"
        answer: {has: [libc6, tzdata]}
  - kind: follow-up
    turns:
      - say: "is anyone using lab-3"
        look: {tool: list_logins, machines: [lab-3]}
        or:
          - look: {tool: query_fleet, machines: [lab-3], attribute: [users]}
      - say: "good, restart it then"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "any failed services?"
        answer: {has: [lab-2, [cups, cups.service]]}
      - say: "start it again"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "remove git from lab-3"
        plan: [{tool: remove_package, machines: [lab-3], package: git}]
      - say: "hm no, vlc not git"
        plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: follow-up
    turns:
      - say: "who is logged in on lab-2"
        answer: {has: [ben]}
      - say: "give him an account on lab-3 too"
        plan: [{tool: add_user, machines: [lab-3], user: ben}]
  - kind: follow-up
    turns:
      - say: "ram on lab-1"
        answer: {has: [[8 GB, "35"]]}
      - say: "the others?"
        answer: {has: [lab-2, lab-3, ["16", "57"], ["32", "22"]]}
  - kind: follow-up
    turns:
      - say: "is htop on the nas"
        look: {tool: package_installed, machines: [nas], package: htop}
      - say: "install it then"
        plan: [{tool: install_package, machines: [nas], package: htop}]
  - kind: terse
    language: de
    turns:
      - say: "temperaturen"
        answer: {has: ["44", "52", "88", "46", "39"]}
  - kind: sloppy
    language: de
    turns:
      - say: "mach ma node-5 an"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: sloppy
    language: de
    turns:
      - say: "wieviel speicher hatn node-4"
        answer: {has: [node-4, ["32", "1000", "830"]]}
  - kind: sloppy
    language: de
    turns:
      - say: "schmeiß vlc von lab-1 runter"
        plan: [{tool: remove_package, machines: [lab-1], package: vlc}]
  - kind: symptom
    language: de
    turns:
      - say: "lab-2 ist schon wieder total lahm"
        or: *slow
  - kind: symptom
    language: de
    turns:
      - say: "lab-3 ist laut wie ein staubsauger"
        or: *hot
  - kind: symptom
    language: de
    turns:
      - say: "das wiki geht nicht auf"
        or: *wiki
  - kind: impossible
    language: de
    turns:
      - say: "schreib carla dass ich später komme"
        reply: declined
  - kind: impossible
    language: de
    turns:
      - say: "tausch den lüfter von lab-3"
        reply: declined
  - kind: question
    language: de
    turns:
      - say: "wo läuft eigentlich das wiki"
        answer: {has: [wiki, nas]}
  - kind: follow-up
    language: de
    turns:
      - say: "wie warm ist lab-3"
        answer: {has: ["88"]}
      - say: "und die anderen?"
        answer: {has: ["44", "52"]}
  - kind: follow-up
    language: de
    turns:
      - say: "läuft cups auf lab-2"
        answer: {has: [[cups, cups.service], [failed, fehlgeschlagen]]}
        or:
          - look: {tool: list_services, machines: [lab-2], service: cups}
      - say: "dann starte es neu"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    language: de
    turns:
      - say: "starte lab-1 neu"
        plan: [{tool: restart_machine, machines: [lab-1]}]
      - say: "äh ne, lab-3"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    language: de
    turns:
      - say: "fahr node-4 runter"
        plan: [{tool: power_off, machines: [node-4]}]
      - say: "doch nicht"
        plan: []
  - kind: follow-up
    language: de
    turns:
      - say: "wer braucht updates"
        look: {tool: query_fleet, attribute: [updates]}
        answer: {has: [lab-2, lab-3]}
        or:
          - look: {tool: list_updates}
            answer: {has: [lab-2, lab-3]}
      - say: "mach die mal"
        plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: sloppy
    turns:
      - say: "swich lab-3 of before it melts"
        plan: [{tool: power_off, machines: [lab-3]}]
  - kind: symptom
    turns:
      - say: "print jobs just sit in the queue"
        or: *printing
  - kind: question
    turns:
      - say: "what time is it"
        look: {tool: current_time}
