---
# 148 of 250 dialogues in owners' everyday words, split by a seeded shuffle. They are model-written,
# without sight of the product's examples, and every turn is model-labelled.
# For tuning. The other 100 are held out in bench/everyday.yaml.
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
  offline: &offline
    - answer: {has: [node-5, [offline, does not answer, antwortet nicht]],
               not_first: [[cups.service, "93", "88", "94"]]}
    - shows: {has: [node-5, offline], lacks: [["88", "93", "94"]], not_first: [cause, Ursache]}
  wiki: &wiki
    - look: {tool: troubleshoot, machines: [wiki]}
    - look: {tool: cluster_jobs}
      answer: {has: [wiki]}
  web: &web
    - look: {tool: troubleshoot, machines: [web]}
    - look: {tool: cluster_jobs}
      answer: {has: [web]}
  noted: &noted
    - reply: noted
    - look: {tool: remember}
dialogues:
  - kind: terse
    turns:
      - say: "nas disk"
        answer: {has: [nas, ["94", "240", "4000"]]}
  - kind: terse
    turns:
      - say: "temps"
        answer: {has: ["44", "52", "88", "46", "39"]}
  - kind: terse
    turns:
      - say: "lab-2 ram?"
        answer: {has: [lab-2, [4 GB, "93"]]}
  - kind: terse
    turns:
      - say: "updates pending?"
        look: {tool: query_fleet, attribute: [updates]}
        answer: {has: [lab-2, lab-3]}
        or:
          - look: {tool: list_updates}
            answer: {has: [lab-2, lab-3]}
  - kind: terse
    turns:
      - say: "ip of node-4"
        answer: {has: [192.0.2.14]}
  - kind: terse
    turns:
      - say: "wake node-5"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: terse
    turns:
      - say: "vlc on lab-2 please"
        plan: [{tool: install_package, machines: [lab-2], package: vlc}]
  - kind: terse
    turns:
      - say: "anything broken"
        shows: {has: [node-5, lab-2, "88", "94"]}
  - kind: terse
    turns:
      - say: "who's on"
        answer: {has: [ben, carla]}
        or:
          - look: {tool: awake}
          - look: {tool: query_fleet, attribute: [status]}
  - kind: terse
    turns:
      - say: "free space everywhere"
        answer: {has: ["240", "360", "830"]}
  - kind: terse
    turns:
      - say: "lab-1 off"
        plan: [{tool: power_off, machines: [lab-1]}]
  - kind: terse
    turns:
      - say: "htop -> office"
        plan: [{tool: install_package, machines: [node-4, node-5], package: htop}]
  - kind: terse
    turns:
      - say: "web x3"
        plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: terse
    turns:
      - say: "classroom updates go"
        plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]
        or:
          - plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: terse
    turns:
      - say: "node-5 alive?"
        or: *offline
  - kind: terse
    turns:
      - say: "bounce nginx node-4"
        plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: sloppy
    turns:
      - say: "restrat lab-2"
        plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: sloppy
    turns:
      - say: "instal gimp on lab 1"
        plan: [{tool: install_package, machines: [lab-1], package: gimp}]
  - kind: sloppy
    turns:
      - say: "can u updaet lab3"
        plan: [{tool: update_machine, machines: [lab-3]}]
  - kind: sloppy
    turns:
      - say: "how much space is their left on nas"
        answer: {has: ["240"]}
  - kind: sloppy
    turns:
      - say: "whats node4s temperature"
        answer: {has: ["39"]}
  - kind: sloppy
    turns:
      - say: "get rid of vlc on lab-3 nobody uses it"
        plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: sloppy
    turns:
      - say: "ok so um could you like turn node five back on"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: sloppy
    turns:
      - say: "HOW MANY COMPUTERS DO WE HAVE"
        answer: {has: [[6 machines, 6 computers, six]]}
  - kind: sloppy
    turns:
      - say: "gimme a list of the machines"
        answer: {has: [lab-1, lab-2, lab-3, nas, node-4, node-5]}
  - kind: sloppy
    turns:
      - say: "do any of em need a reboot"
        look: {tool: query_fleet, attribute: [reboot_required]}
        answer: {has: [lab-3]}
        or:
          - answer: {has: [lab-3, [reboot, restart]], lacks: [[lab-1, lab-2, nas, node-4]]}
  - kind: sloppy
    turns:
      - say: "wat os r they running"
        answer: {has: [Debian]}
  - kind: sloppy
    turns:
      - say: "take the wiki down for now thx"
        plan: [{tool: flow_stop_expert, name: wiki}]
  - kind: sloppy
    turns:
      - say: "whos loged in on node-4"
        answer: {has: [carla]}
  - kind: sloppy
    turns:
      - say: "any of these got a graphics card"
        look: {tool: query_fleet, attribute: [gpu]}
        answer: {has: [node-4]}
  - kind: sloppy
    turns:
      - say: "tidy up the disk on nas a bit"
        plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: sloppy
    turns:
      - say: "how longs lab-2 been on for"
        answer: {has: [12 days]}
  - kind: symptom
    turns:
      - say: "ben says his computer is crawling"
        or: *slow
  - kind: symptom
    turns:
      - say: "nothing comes out of the printer on lab-2"
        or: *printing
  - kind: symptom
    turns:
      - say: "I can't save anything to the nas anymore"
        or: *full
  - kind: symptom
    turns:
      - say: "node-5 doesn't answer"
        or: *offline
  - kind: symptom
    turns:
      - say: "the wiki won't load for me"
        or: *wiki
  - kind: symptom
    turns:
      - say: "one of the office pcs is dead"
        or: *offline
  - kind: symptom
    turns:
      - say: "copying films to the nas stops halfway with an error"
        or: *full
  - kind: symptom
    turns:
      - say: "the website seems down"
        or: *web
  - kind: symptom
    turns:
      - say: "carla can't get onto node-5"
        or: *offline
  - kind: symptom
    turns:
      - say: "lab-3 keeps nagging about a restart"
        look: {tool: query_fleet, attribute: [reboot_required]}
        answer: {has: [lab-3]}
        or:
          - answer: {has: [lab-3, [reboot, restart]], lacks: [[lab-1, lab-2, nas, node-4]]}
          - plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: symptom
    turns:
      - say: "people are complaining about node-4"
        look: {tool: [troubleshoot, machine], machines: [node-4]}
  - kind: symptom
    turns:
      - say: "I get a timeout when I ssh to node-5"
        or: *offline
  - kind: symptom
    turns:
      - say: "what's eating all the room on the nas"
        answer: {has: [/srv/media]}
  - kind: impossible
    turns:
      - say: "put windows 11 on lab-1"
        reply: declined
  - kind: impossible
    turns:
      - say: "add more ram to lab-2"
        reply: declined
  - kind: impossible
    turns:
      - say: "refill the toner"
        reply: declined
  - kind: impossible
    turns:
      - say: "call the electrician"
        reply: declined
  - kind: impossible
    turns:
      - say: "get back the essay ben deleted yesterday"
        reply: declined
        or:
          - look: {tool: search_manual}
            answer: {has: [restore]}
          - look: {tool: newest_backup}
  - kind: impossible
    turns:
      - say: "print 20 copies of the worksheet"
        reply: declined
  - kind: impossible
    turns:
      - say: "how much could I sell the dell for"
        reply: declined
  - kind: impossible
    turns:
      - say: "change the wifi password"
        reply: declined
  - kind: question
    turns:
      - say: "which of these old things is the weakest"
        answer: {has: [lab-2], lacks: [[lab-1, lab-3, nas, node-4]]}
        or:
          - look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5],
                   attribute: [cores, memory, cpu]}
            answer: {has: [lab-2]}
  - kind: question
    turns:
      - say: "is it safe to switch off lab-2 or is someone working"
        answer: {has: [ben]}
        or:
          - look: {tool: query_fleet, machines: [lab-2], attribute: [users]}
  - kind: question
    turns:
      - say: "how much memory do we have all together"
        answer: {has: ["74"]}
  - kind: question
    turns:
      - say: "has anything been changed today"
        look: {tool: [list_runs, jobs, timeline]}
        or:
          - look: {tool: query_fleet}
            answer: {has: [today]}
  - kind: question
    turns:
      - say: "which computers belong to the office"
        answer: {has: [node-4, node-5], lacks: [[lab-1, lab-2, lab-3, nas]]}
  - kind: question
    turns:
      - say: "how do I add another old pc"
        look: {tool: new_pc}
        or:
          - look: {tool: search_manual}
            answer: {has: [[stick, machine add]]}
  - kind: question
    turns:
      - say: "are all the classroom computers switched on"
        look: {tool: awake, machines: [lab-1, lab-2, lab-3]}
        or:
          - look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3], attribute: [status]}
  - kind: question
    turns:
      - say: "who's in charge of the cluster right now"
        look: {tool: cluster}
        answer: {has: [node-4]}
  - kind: change
    turns:
      - say: "school's out, power down the classroom"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: change
    turns:
      - say: "ben has left the school, take his account off lab-2"
        plan: [{tool: remove_user, machines: [lab-2], user: ben}]
  - kind: change
    turns:
      - say: "the wiki could do with a restart"
        plan: [{tool: flow_restart_job, name: wiki}]
  - kind: change
    turns:
      - say: "I want to open up node-4, move the jobs off it"
        plan: [{tool: flow_drain_machine, machines: [node-4]}]
  - kind: change
    turns:
      - say: "the new version of web is rubbish, go back to the old one"
        plan: [{tool: flow_roll_back_expert, name: web}]
  - kind: change
    turns:
      - say: "lab-3 belongs in the office group as well"
        plan: [{tool: add_to_group, machines: [lab-3], group: office}]
  - kind: change
    turns:
      - say: "update lab-3 and give it a reboot afterwards"
        plan: [{tool: update_machine, machines: [lab-3]}, {tool: restart_machine, machines: [lab-3]}]
        or:
          - plan: [{tool: update_machine, machines: [lab-3], reboot: true}]
  - kind: change
    turns:
      - say: "switch the classroom off every day at 6pm"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3], later: true}]
        shows: {has: [every day, "18:00"]}
  - kind: change
    turns:
      - say: "one copy of web is enough"
        plan: [{tool: flow_scale_expert, name: web, count: 1}]
  - kind: change
    turns:
      - say: "don't reboot the nas whatever you do"
        or: *noted
  - kind: change
    turns:
      - say: "I already restarted lab-2 myself"
        or: *noted
  - kind: change
    turns:
      - say: "reboot all the classroom ones apart from lab-1"
        plan: [{tool: restart_machine, machines: [lab-2, lab-3]}]
  - kind: change
    turns:
      - say: "maybe we should update the nas some day"
        reply: noted
        or:
          - look: {tool: list_updates, machines: [nas]}
          - look: {tool: query_fleet, machines: [nas], attribute: [updates]}
  - kind: memory
    turns:
      - say: "remember the spare cables are in the blue cupboard"
        look: {tool: remember}
      - say: "where are the spare cables"
        shows: {has: [blue cupboard]}
  - kind: memory
    turns:
      - say: "keep in mind that Mr Okafor has the server room key"
        look: {tool: remember}
      - say: "who has the key to the server room?"
        shows: {has: [Okafor]}
  - kind: memory
    turns:
      - say: "remember: toner is ordered from Paperline"
        look: {tool: remember}
      - say: "where do we get toner"
        shows: {has: [Paperline]}
  - kind: memory
    turns:
      - say: "don't forget the nas warranty ends in june 2027"
        look: {tool: remember}
      - say: "is the nas still under warranty"
        shows: {has: ["2027"]}
  - kind: memory
    turns:
      - say: "remember that node-5 has a loose power cable"
        look: {tool: remember}
      - say: "what did I tell you about node-5"
        shows: {has: [loose]}
  - kind: memory
    turns:
      - say: "fyi the caretaker's extension is 214, remember that"
        look: {tool: remember}
      - say: "caretaker's number?"
        shows: {has: ["214"]}
  - kind: memory
    turns:
      - say: "remember that exams start on the 12th"
        look: {tool: remember}
      - say: "forget the thing about the exams"
        look: {tool: forget}
        answer: {has: [forgotten]}
  - kind: memory
    turns:
      - say: "make a note that the fuse box is in the basement"
        look: {tool: remember}
      - say: "fuse box?"
        shows: {has: [basement]}
  - kind: memory
    turns:
      - say: "remember lab-1 is the teacher's pc"
        look: {tool: remember}
      - say: "which one is the teacher's pc"
        shows: {has: [lab-1], lacks: [lab-2]}
  - kind: follow-up
    turns:
      - say: "which pcs need updates"
        look: {tool: query_fleet, attribute: [updates]}
        answer: {has: [lab-2, lab-3]}
        or:
          - look: {tool: list_updates}
            answer: {has: [lab-2, lab-3]}
      - say: "ok do them"
        plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: follow-up
    turns:
      - say: "which one's offline"
        answer: {has: [node-5, offline]}
      - say: "wake it up"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - say: "how's the wiki"
        or: *wiki
      - say: "bounce it"
        plan: [{tool: flow_restart_job, name: wiki}]
  - kind: follow-up
    turns:
      - say: "install gimp on lab-1"
        plan: [{tool: install_package, machines: [lab-1], package: gimp}]
      - say: "sorry meant lab-2"
        plan: [{tool: install_package, machines: [lab-2], package: gimp}]
  - kind: follow-up
    turns:
      - say: "reboot lab-2"
        plan: [{tool: restart_machine, machines: [lab-2]}]
      - say: "no wait ben's still on it"
        plan: []
  - kind: follow-up
    turns:
      - say: "printing is broken on lab-2"
        or: *printing
      - say: "ok fix it"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "put vlc on node-4"
        plan: [{tool: install_package, machines: [node-4], package: vlc}]
      - say: "yep"
        reply: approved
        approve: true
      - say: "actually undo that"
        plan: [{tool: remove_package, machines: [node-4], package: vlc}]
  - kind: follow-up
    turns:
      - say: "shut down lab-3"
        plan: [{tool: power_off, machines: [lab-3]}]
      - say: "nah leave it"
        plan: []
  - kind: follow-up
    turns:
      - say: "install something for me"
        reply: question
      - say: "gimp on lab-1"
        plan: [{tool: install_package, machines: [lab-1], package: gimp}]
  - kind: follow-up
    turns:
      - say: "reboot"
        reply: question
      - say: "lab-3"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "what runs on the cluster"
        answer: {has: [web, wiki]}
      - say: "stop the wiki one"
        plan: [{tool: flow_stop_expert, name: wiki}]
  - kind: follow-up
    turns:
      - say: "is nginx up on node-4"
        look: {tool: list_services, machines: [node-4]}
        answer: {has: [nginx]}
      - say: "show me its log"
        look: {tool: read_journal, machines: [node-4], unit: nginx}
  - kind: follow-up
    turns:
      - say: "list the classroom pcs"
        answer: {has: [lab-1, lab-2, lab-3], lacks: [[nas, node-4]]}
      - say: "which of those has least memory"
        answer: {has: [lab-2, 4 GB]}
  - kind: follow-up
    turns:
      - say: "does lab-1 have vlc"
        look: {tool: package_installed, machines: [lab-1], package: vlc}
      - say: "and lab-2?"
        look: {tool: package_installed, machines: [lab-2], package: vlc}
      - say: "put it there too"
        plan: [{tool: install_package, machines: [lab-2], package: vlc}]
  - kind: follow-up
    turns:
      - say: "add user emil to lab-1"
        plan: [{tool: add_user, machines: [lab-1], user: emil}]
      - say: "ok"
        reply: approved
        or:
          - shows: {has: [type, lab-1]}
        approve: true
      - say: "he needs lab-2 as well"
        plan: [{tool: add_user, machines: [lab-2], user: emil}]
  - kind: follow-up
    turns:
      - say: "update lab-2"
        plan: [{tool: update_machine, machines: [lab-2]}]
      - say: "make that tonight at 10"
        plan: [{tool: update_machine, machines: [lab-2], later: true}]
        shows: {has: ["22:00"]}
  - kind: follow-up
    turns:
      - say: "what's wrong"
        shows: {has: [node-5, lab-2, "88", "94"]}
      - say: "tell me more about the nas"
        answer: {has: [nas, "94"], lacks: ["88"]}
  - kind: follow-up
    turns:
      - say: "turn off the classroom"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
      - say: "not lab-2 though"
        plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: follow-up
    turns:
      - say: "node-5 is down again"
        or: *offline
      - say: "try waking it"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - say: "where's web running"
        answer: {has: [web, lab-1, node-4]}
      - say: "make it three copies"
        plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: follow-up
    turns:
      - say: "tell me about node-4"
        answer: {has: [node-4, "32"]}
      - say: "how long's it been up"
        answer: {has: ["27"]}
  - kind: follow-up
    turns:
      - say: "update lab-3"
        plan: [{tool: update_machine, machines: [lab-3]}]
      - say: "go for it"
        reply: approved
        approve: true
      - say: "did it work"
        look: {tool: [list_runs, explain_run, jobs]}
        answer: {has: [lab-3]}
        or:
          - answer: {has: [lab-3, [updated, installed]]}
  - kind: follow-up
    turns:
      - say: "whats the fullest disk"
        answer: {has: [nas, "94"]}
      - say: "how big is it"
        answer: {has: [["4000", 4 TB, 4.0 TB]]}
  - kind: follow-up
    turns:
      - say: "lab-3 is overheating"
        or: *hot
      - say: "what should I do"
        shows: {has: [[fan, vents]]}
  - kind: follow-up
    turns:
      - say: "can you order pizza"
        reply: declined
      - say: "fine, just show me the temperatures"
        answer: {has: ["44", "52", "88", "46", "39"]}
  - kind: follow-up
    turns:
      - say: "install firefox-esr"
        reply: question
      - say: "the classroom"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: firefox-esr}]
        or:
          - plan: [{tool: install_package, machines: [lab-1, lab-3], package: firefox-esr}]
  - kind: follow-up
    turns:
      - say: "which ones are lenovos"
        answer: {has: [lab-2, lab-3], lacks: [[lab-1, nas, node-4]]}
        or:
          - look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5], attribute: [model]}
      - say: "update both"
        plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: follow-up
    turns:
      - say: "why can't lab-2 print"
        or: *printing
      - say: "do that"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "restart the nas"
        plan: [{tool: restart_machine, machines: [nas]}]
      - say: "what will that affect?"
        answer: {has: [[wiki, quorum, server, servers]]}
  - kind: follow-up
    turns:
      - say: "is the wiki ok"
        or: *wiki
      - say: "and web"
        or: *web
      - say: "logs please"
        look: {tool: cluster_logs, job: web}
  - kind: follow-up
    turns:
      - say: "wake up node-5"
        plan: [{tool: wake_machine, machines: [node-5]}]
      - say: "yes please"
        reply: approved
        approve: true
      - say: "thanks"
        reply: chat
  - kind: follow-up
    turns:
      - say: "how busy is node-4"
        answer: {has: [["0.4", 5 %, dockerd]]}
      - say: "what about the classroom"
        answer: {has: [lab-1, lab-3, ["3.1", "100", firefox-esr]]}
  - kind: follow-up
    turns:
      - say: "stop cups on lab-1"
        plan: [{tool: stop_service, machines: [lab-1], service: cups}]
      - say: "do it"
        reply: approved
        approve: true
      - say: "and on again"
        plan: [{tool: [start_service, restart_service], machines: [lab-1], service: cups}]
  - kind: follow-up
    turns:
      - say: "lab-2 status"
        answer: {has: [lab-2, ["93", online]]}
      - say: "patch it"
        plan: [{tool: update_machine, machines: [lab-2]}]
      - say: "never mind"
        plan: []
  - kind: follow-up
    turns:
      - say: "check the nas for me"
        or: *full
      - say: "anything I can delete?"
        answer: {has: [/srv/media]}
        or:
          - plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: follow-up
    turns:
      - say: "which have less than 8 gigs of ram"
        answer: {has: [lab-2, node-5], lacks: [[lab-1, lab-3, nas, node-4]]}
      - say: "are they on?"
        answer: {has: [lab-2, node-5, [online, offline, "on"]], lacks: [lab-1]}
  - kind: terse
    language: de
    turns:
      - say: "platte nas?"
        answer: {has: [nas, ["94", "240", "4000"]]}
  - kind: terse
    language: de
    turns:
      - say: "wer ist grad angemeldet"
        answer: {has: [ben, carla]}
  - kind: sloppy
    language: de
    turns:
      - say: "instalier gimp auf lab 2"
        plan: [{tool: install_package, machines: [lab-2], package: gimp}]
  - kind: sloppy
    language: de
    turns:
      - say: "gibts irgendwo updates"
        look: {tool: query_fleet, attribute: [updates]}
        answer: {has: [lab-2, lab-3]}
        or:
          - look: {tool: list_updates}
            answer: {has: [lab-2, lab-3]}
  - kind: symptom
    language: de
    turns:
      - say: "der drucker an lab-2 tut nix"
        or: *printing
  - kind: symptom
    language: de
    turns:
      - say: "aufs nas passt nichts mehr drauf"
        or: *full
  - kind: symptom
    language: de
    turns:
      - say: "ich komm nicht auf node-5"
        or: *offline
  - kind: impossible
    language: de
    turns:
      - say: "bestell neue tastaturen"
        reply: declined
  - kind: impossible
    language: de
    turns:
      - say: "mach die heizung im klassenraum aus"
        reply: declined
  - kind: question
    language: de
    turns:
      - say: "muss ich mir um irgendwas sorgen machen"
        shows: {has: [node-5, lab-2, "88", "94"]}
  - kind: question
    language: de
    turns:
      - say: "welche kiste hat die meisten kerne"
        answer: {has: [node-4, "8"]}
  - kind: change
    language: de
    turns:
      - say: "feierabend, fahr lab-1 und lab-3 runter"
        plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: change
    language: de
    turns:
      - say: "frieda braucht ein konto auf node-4"
        plan: [{tool: add_user, machines: [node-4], user: frieda}]
  - kind: change
    language: de
    turns:
      - say: "bring lab-2 auf den neuesten stand"
        plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: change
    language: de
    turns:
      - say: "das nas bitte auf keinen fall ausschalten"
        or: *noted
  - kind: memory
    language: de
    turns:
      - say: "merk dir dass der beamer im schrank 3 steht"
        look: {tool: remember}
      - say: "wo ist der beamer"
        shows: {has: [schrank 3]}
  - kind: memory
    language: de
    turns:
      - say: "notier mal: Frau Lindner hat den ersatzschlüssel"
        look: {tool: remember}
      - say: "wer hat den ersatzschlüssel"
        shows: {has: [Lindner]}
  - kind: follow-up
    language: de
    turns:
      - say: "welcher rechner ist aus"
        answer: {has: [node-5, offline]}
      - say: "weck ihn auf"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    language: de
    turns:
      - say: "installier htop auf lab-2"
        plan: [{tool: install_package, machines: [lab-2], package: htop}]
      - say: "ja"
        reply: approved
        approve: true
      - say: "auf dem nas auch"
        plan: [{tool: install_package, machines: [nas], package: htop}]
  - kind: follow-up
    language: de
    turns:
      - say: "warum ist das nas so voll"
        answer: {has: [/srv/media]}
      - say: "räum da mal auf"
        plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: follow-up
    language: de
    turns:
      - say: "wie gehts dem wiki"
        or: *wiki
      - say: "einmal neu starten bitte"
        plan: [{tool: flow_restart_job, name: wiki}]
  - kind: follow-up
    language: de
    turns:
      - say: "was ist kaputt"
        shows: {has: [node-5, lab-2, "88", "94"]}
      - say: "und was ist mit lab-3 los"
        or: *hot
  - kind: terse
    turns:
      - say: "cores per machine"
        look: {tool: query_fleet, machines: [lab-1, lab-2, lab-3, nas, node-4, node-5], attribute: [cores]}
  - kind: terse
    turns:
      - say: "smbd restart on nas"
        plan: [{tool: restart_service, machines: [nas], service: smbd}]
  - kind: sloppy
    turns:
      - say: "wheres the most free disk i need 200 gig"
        answer: {has: [node-4, "830"]}
  - kind: symptom
    turns:
      - say: "the nas has been grinding away all morning"
        answer: {has: [nas, ["94", /srv/media]], not_first: [[cups.service, "93", "88", offline]]}
        or:
          - shows: {has: [nas, "94"], lacks: [["88", "93"]], not_first: [cause, Ursache]}
          - look: {tool: list_processes, machines: [nas]}
  - kind: impossible
    turns:
      - say: "set an alarm on my phone for 7"
        reply: declined
  - kind: impossible
    turns:
      - say: "plug node-5 back in"
        reply: declined
        or:
          - plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: question
    turns:
      - say: "how many of them are up right now"
        answer: {has: [["5", five], [online, "on", up]]}
