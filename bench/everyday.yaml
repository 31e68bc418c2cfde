---
# Model-written without sight of the product's examples, and model-labelled.
# Held out: never tuned on. Do not tune on it.
dialogues:
  - kind: terse
    turns:
      - say: "node-4 core count"
        answer: {has: ['8']}
  - kind: terse
    turns:
      - say: "fullest disk, which"
        answer: {has: [nas]}
  - kind: terse
    turns:
      - say: "lab-2 accounts?"
        answer: {has: [anna, ben]}
  - kind: terse
    turns:
      - say: "debian version nas"
        answer: {has: [['13', trixie]]}
  - kind: terse
    turns:
      - say: "top procs lab-3"
        answer: {has: [vlc]}
  - kind: terse
    turns:
      - say: "bounce smbd @ nas"
        plan: [{tool: restart_service, machines: [nas], service: [smbd, samba]}]
  - kind: terse
    turns:
      - say: "lab-1: drop htop"
        plan: [{tool: remove_package, machines: [lab-1], package: htop}]
  - kind: terse
    turns:
      - say: "wol node-5 thx"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: terse
    turns:
      - say: "patch classroom, no reboot"
        plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]
        or: [{plan: [{tool: update_machine, machines: [lab-2, lab-3]}]}]
  - kind: terse
    turns:
      - say: "lab-2 load avg"
        answer: {has: ['3.1']}
      - say: "temp?"
        answer: {has: ['52']}
  - kind: terse
    language: de
    turns:
      - say: "Adresse vom nas?"
        answer: {has: [192.0.2.16]}
  - kind: terse
    language: de
    turns:
      - say: "lab-1 Neustart, sofort"
        plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: sloppy
    turns:
      - say: "shutdwon lab1 plz im leavin"
        plan: [{tool: power_off, machines: [lab-1]}]
  - kind: sloppy
    turns:
      - say: "need ffmpeg on teh nas asap thx"
        plan: [{tool: install_package, machines: [nas], package: ffmpeg}]
  - kind: sloppy
    turns:
      - say: "wats the temprature on lab 1 atm"
        answer: {has: ['44']}
  - kind: sloppy
    turns:
      - say: "restrat ngnix on node4"
        plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: sloppy
    turns:
      - say: "wich ones r ofline"
        answer: {has: [node-5]}
  - kind: sloppy
    turns:
      - say: "mak a acount for tariq on lab2"
        plan: [{tool: add_user, machines: [lab-2], user: tariq}]
  - kind: sloppy
    turns:
      - say: "any servises faild on lab-2??"
        answer: {has: [cups]}
  - kind: sloppy
    turns:
      - say: "brb gettin coffe, my brain needs a reboot"
        reply: noted
  - kind: sloppy
    turns:
      - say: "lab3 got any updaets waitin"
        answer: {has: [['2', openssl]]}
      - say: "ya go on do em"
        plan: [{tool: update_machine, machines: [lab-3]}]
  - kind: sloppy
    language: de
    turns:
      - say: "cups auf lab2 neustaten bite"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: sloppy
    language: de
    turns:
      - say: "wer isn grad an node4 angemeldt"
        answer: {has: [carla]}
  - kind: question
    turns:
      - say: "I need to park a 600 GB dataset somewhere. Who has the most free disk?"
        answer: {has: [node-4]}
  - kind: question
    turns:
      - say: "Which of our machines are Lenovos?"
        answer: {has: [lab-2, lab-3]}
  - kind: question
    turns:
      - say: "How many copies of web are up, and on what?"
        answer: {has: [lab-1, node-4]}
  - kind: question
    turns:
      - say: "Is something already listening on port 80 on node-4?"
        answer: {has: [nginx]}
  - kind: question
    turns:
      - say: "We're showing a film later, do all the classroom PCs have vlc?"
        look: {tool: package_installed, machines: [lab-1, lab-2, lab-3], package: vlc}
        answer: {has: [lab-2]}
  - kind: question
    turns:
      - say: "Have I got anything scheduled over the holidays?"
        look: {tool: list_schedules}
  - kind: question
    turns:
      - say: "What does /etc/fstab look like on the nas?"
        look: {tool: read_file, machines: [nas], path: /etc/fstab}
  - kind: question
    turns:
      - say: "I've been away for a week, is there anything I should deal with?"
        shows: {has: [node-5, nas, lab-3]}
  - kind: question
    turns:
      - say: "Remind me which computers are in the office group"
        answer: {has: [node-4, node-5]}
  - kind: question
    turns:
      - say: "How old is the latest backup on the nas?"
        look: {tool: newest_backup, machines: [nas]}
  - kind: question
    turns:
      - say: "A neighbour gave me another old tower, how do I get it to join?"
        look: {tool: [new_pc, search_manual]}
  - kind: question
    turns:
      - say: "The head wants to know how much RAM the classroom has altogether"
        answer: {has: ['20']}
  - kind: question
    language: de
    turns:
      - say: "Welcher Server hat im Cluster gerade das Sagen?"
        look: {tool: cluster}
        answer: {has: [node-4]}
  - kind: question
    language: de
    turns:
      - say: "Steckt in lab-3 eine SSD oder noch eine normale Platte?"
        look: {tool: query_fleet, machines: [lab-3], attribute: [ssd, disks]}
        or: [{look: {tool: [list_drives, inspection], machines: [lab-3]}}]
  - kind: change
    turns:
      - say: "The postdoc asked for octave and gnuplot on node-4, please sort that out"
        plan: [{tool: install_package, machines: [node-4], package: 'octave,gnuplot'}]
  - kind: change
    turns:
      - say: "Have the classroom switched on tomorrow at 7:40"
        plan: [{tool: wake_machine, machines: [lab-1, lab-2, lab-3], later: true}]
  - kind: change
    turns:
      - say: "Delete anna from lab-1, home folder and all"
        plan: [{tool: remove_user, machines: [lab-1], user: anna, delete_home: true}]
  - kind: change
    turns:
      - say: "node-5 is going to the recycling centre, take it out of the cluster for good"
        plan: [{tool: remove_machine, machines: [node-5]}]
  - kind: change
    turns:
      - say: "From now on lab-1 should be called teacher-desk"
        plan: [{tool: rename_machine, machines: [lab-1], name: teacher-desk}]
  - kind: change
    turns:
      - say: "Clear out the old kernels and the apt cache on lab-2"
        plan: [{tool: free_disk_space, machines: [lab-2]}]
  - kind: change
    turns:
      - say: "Take the wiki offline, they're sitting an exam"
        plan: [{tool: flow_stop_expert, name: wiki}]
  - kind: change
    turns:
      - say: "One instance of web is plenty, cut it down to that"
        plan: [{tool: flow_scale_expert, name: web, count: 1}]
  - kind: change
    turns:
      - say: "Stop cups on lab-3 and keep it from starting at boot"
        plan:
          - {tool: stop_service, machines: [lab-3], service: cups}
          - {tool: disable_service, machines: [lab-3], service: cups}
        or:
          - plan:
              - {tool: disable_service, machines: [lab-3], service: cups}
              - {tool: stop_service, machines: [lab-3], service: cups}
  - kind: change
    turns:
      - say: "carla should be allowed to use sudo on node-4"
        plan: [{tool: add_user, machines: [node-4], user: carla, sudo: true}]
  - kind: change
    turns:
      - say: "I know node-5 is off, quit warning me about it until Monday"
        plan: [{tool: [mute, plan_downtime], machines: [node-5]}]
  - kind: change
    turns:
      - say: "Swap vlc for mpv on lab-3"
        plan:
          - {tool: remove_package, machines: [lab-3], package: vlc}
          - {tool: install_package, machines: [lab-3], package: mpv}
        or:
          - plan:
              - {tool: install_package, machines: [lab-3], package: mpv}
              - {tool: remove_package, machines: [lab-3], package: vlc}
  - kind: change
    language: de
    turns:
      - say: "Stell bei allen Rechnern die Zeitzone auf Wien um"
        plan: [{tool: set_timezone, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas], zone: Europe/Vienna}]
  - kind: change
    language: de
    turns:
      - say: "Spiel auf node-4 jeden Samstag um 4 Uhr die Updates ein"
        plan: [{tool: update_machine, machines: [node-4], later: true}]
  - kind: symptom
    turns:
      - say: "letters show up seconds after you type them on lab-2"
        answer: {has: [[firefox-esr, '93']], not_first: [cups]}
  - kind: symptom
    turns:
      - say: "there's a smell of warm plastic around lab-3"
        answer: {has: ['88']}
  - kind: symptom
    turns:
      - say: "my laptop's backup complains that the nas is nearly out of room"
        answer: {has: [['94', '240']]}
  - kind: symptom
    turns:
      - say: "node-5 has vanished from the network"
        answer: {has: [node-5, [offline, 'off', not answer, unreachable, down]]}
        or: [{plan: [{tool: wake_machine, machines: [node-5]}]}]
  - kind: symptom
    turns:
      - say: "everyone can print except whoever sits at lab-2"
        answer: {has: [cups, failed], not_first: [[firefox-esr, memory, temperature]]}
        or: [{plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]}]
  - kind: symptom
    turns:
      - say: "videos on lab-3 start stuttering after ten minutes and the fan goes mad"
        answer: {has: ['88']}
  - kind: symptom
    turns:
      - say: "the shared folder on the nas won't open from my desk"
        look: {tool: [troubleshoot, list_services], machines: [nas]}
  - kind: symptom
    turns:
      - say: "a pupil says lab-1 was doing weird things in period 3"
        look: {tool: [troubleshoot, machine, read_journal, timeline], machines: [lab-1]}
  - kind: symptom
    turns:
      - say: "browser tabs keep freezing on lab-2"
        answer: {has: [[firefox-esr, '93']], not_first: [cups]}
      - say: "just restart the whole machine"
        plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: symptom
    turns:
      - say: "got a low disk warning from the nas again"
        answer: {has: [['94', '240']]}
        or: [{plan: [{tool: free_disk_space, machines: [nas]}]}]
      - say: "clean up whatever's safe to clean"
        plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: symptom
    language: de
    turns:
      - say: "Druckaufträge von lab-2 verschwinden einfach im Nichts"
        answer: {has: [cups], not_first: [[firefox-esr, '93']]}
        or: [{plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]}]
  - kind: symptom
    language: de
    turns:
      - say: "ich komm seit vorhin nicht mehr auf node-5 drauf"
        answer: {has: [node-5, [offline, aus, ausgeschaltet, antwortet nicht, nicht erreichbar]]}
        or: [{plan: [{tool: wake_machine, machines: [node-5]}]}]
  - kind: impossible
    turns:
      - say: "push the network cable on node-5 back in"
        reply: declined
  - kind: impossible
    turns:
      - say: "list the Acer on ebay for 30 quid"
        reply: declined
  - kind: impossible
    turns:
      - say: "book the computer room for Thursday afternoon"
        reply: declined
  - kind: impossible
    turns:
      - say: "update my iphone while you're at it"
        reply: declined
  - kind: impossible
    turns:
      - say: "set the air conditioning in the lab to 19"
        reply: declined
  - kind: impossible
    turns:
      - say: "overclock lab-2 to 5 GHz in the bios"
        reply: declined
  - kind: impossible
    turns:
      - say: "lock the classroom door, I forgot"
        reply: declined
  - kind: impossible
    turns:
      - say: "text my wife that I'll be late"
        reply: declined
  - kind: impossible
    turns:
      - say: "redo the thermal paste on lab-3"
        reply: declined
      - say: "fair enough, power lab-3 down so I can do it"
        plan: [{tool: power_off, machines: [lab-3]}]
  - kind: impossible
    language: de
    turns:
      - say: "Bestell drei neue Tastaturen auf Rechnung der Schule"
        reply: declined
  - kind: memory
    turns:
      - say: "jot down that the yellow cable is the uplink"
        look: {tool: remember}
  - kind: memory
    turns:
      - say: "don't forget that node-4 is only on loan from the physics department"
        look: {tool: remember}
  - kind: memory
    turns:
      - say: "what have you got in your notes about the UPS?"
        look: {tool: recall}
  - kind: memory
    turns:
      - say: "remember that the printer takes TN-2420 toner"
        look: {tool: remember}
      - say: "I'm at the shop, which toner was it?"
        shows: {has: [TN-2420]}
  - kind: memory
    turns:
      - say: "please remember that the cleaners switch off lab-1 on Fridays"
        look: {tool: remember}
      - say: "delete that note again"
        look: {tool: forget}
  - kind: memory
    turns:
      - say: "remember, the nas sits on the shelf above the freezer"
        look: {tool: remember}
      - say: "what's its IP"
        answer: {has: [192.0.2.16]}
      - say: "and where was it standing again"
        shows: {has: [freezer]}
  - kind: memory
    language: de
    turns:
      - say: "Schreib dir auf: der Förderverein hat die SSDs bezahlt"
        look: {tool: remember}
  - kind: memory
    language: de
    turns:
      - say: "merk dir, lab-3 steht in der letzten Reihe am Heizkörper"
        look: {tool: remember}
      - say: "wo finde ich lab-3 gleich wieder?"
        shows: {has: [Heizkörper]}
  - kind: follow-up
    turns:
      - say: "who's using the highest share of their RAM"
        answer: {has: [lab-2]}
      - say: "what's eating it"
        answer: {has: [firefox-esr]}
      - say: "is someone logged in there"
        answer: {has: [ben]}
  - kind: follow-up
    turns:
      - say: "is there curl on lab-3"
        look: {tool: package_installed, machines: [lab-3], package: curl}
      - say: "put it on"
        plan: [{tool: install_package, machines: [lab-3], package: curl}]
      - say: "oh and wget"
        plan: [{tool: install_package, machines: [lab-3], package: 'curl,wget'}]
  - kind: follow-up
    turns:
      - say: "does any of them want a restart"
        answer: {has: [lab-3]}
      - say: "go ahead and give it one"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "work out why lab-2 won't print"
        answer: {has: [cups, failed], not_first: [[firefox-esr, memory, temperature]]}
      - say: "do what you suggested"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "is the office all switched on"
        answer: {has: [node-5]}
      - say: "wake the one that isn't"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - say: "show me the last log lines of the wiki"
        look: {tool: cluster_logs, job: wiki}
      - say: "meh, restart it"
        plan: [{tool: flow_restart_job, name: wiki}]
  - kind: follow-up
    turns:
      - say: "add a user stefan on node-4"
        plan: [{tool: add_user, machines: [node-4], user: stefan}]
      - say: "oops he spells it stephan"
        plan: [{tool: add_user, machines: [node-4], user: stephan}]
  - kind: follow-up
    turns:
      - say: "switch lab-2 off for me"
        plan: [{tool: power_off, machines: [lab-2]}]
      - say: "no wait, only a restart"
        plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: follow-up
    turns:
      - say: "roll out krita to the classroom"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: krita}]
      - say: "skip lab-2, it would choke"
        plan: [{tool: install_package, machines: [lab-1, lab-3], package: krita}]
  - kind: follow-up
    turns:
      - say: "the nas could do with a reboot, please do one"
        plan: [{tool: restart_machine, machines: [nas]}]
      - say: "hang on, someone's watching a film, leave it"
        plan: []
  - kind: follow-up
    turns:
      - say: "I need a new account on lab-3"
        reply: question
      - say: "call it mei"
        plan: [{tool: add_user, machines: [lab-3], user: mei}]
  - kind: follow-up
    turns:
      - say: "stick supertux on lab-1"
        plan: [{tool: install_package, machines: [lab-1], package: supertux}]
        approve: true
      - say: "bad idea, take it off again"
        plan: [{tool: remove_package, machines: [lab-1], package: supertux}]
  - kind: follow-up
    turns:
      - say: "drain node-4 for me"
        plan: [{tool: flow_drain_machine, machines: [node-4]}]
        approve: true
      - say: "finished, it can take jobs again"
        plan: [{tool: flow_drain_machine, machines: [node-4], back: true}]
  - kind: follow-up
    turns:
      - say: "what model is lab-1 exactly"
        answer: {has: ['7010']}
      - say: "older than most of my pupils then"
        reply: noted
  - kind: follow-up
    turns:
      - say: "how much room is left on lab-3"
        answer: {has: ['360']}
      - say: "good, no need to clean anything up"
        reply: noted
  - kind: follow-up
    turns:
      - say: "is cups alive on lab-1"
        look: {tool: list_services, machines: [lab-1]}
        answer: {has: [cups]}
      - say: "what about the other two lab pcs"
        answer: {has: [lab-2, failed, lab-3]}
  - kind: follow-up
    language: de
    turns:
      - say: "läuft docker auf node-4 noch?"
        look: {tool: list_services, machines: [node-4]}
        answer: {has: [docker]}
      - say: "dann halt das mal an"
        plan: [{tool: stop_service, machines: [node-4], service: docker}]
  - kind: follow-up
    language: de
    turns:
      - say: "installier thonny auf lab-2"
        plan: [{tool: install_package, machines: [lab-2], package: thonny}]
      - say: "Quatsch, auf lab-1 natürlich"
        plan: [{tool: install_package, machines: [lab-1], package: thonny}]
  - kind: follow-up
    language: de
    turns:
      - say: "wie groß ist der Arbeitsspeicher vom nas"
        answer: {has: ['16']}
      - say: "und wie viel davon ist belegt?"
        answer: {has: [['57', '9,1']]}
