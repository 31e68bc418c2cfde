# Model-written from descriptions of situations, without sight of the product's examples.
# Held out: never tune on it.
#
# The situations, five dialogues each:
#  1. A teacher, ten minutes before a lesson, wants the classroom ready.
#  2. A teacher after the last lesson wants to close the room and go home.
#  3. A hobbyist in the cellar checks on the machines and tinkers.
#  4. A hurried admin types on a phone between appointments, with typos.
#  5. A parent with no Linux knowledge has inherited the family's machines.
#  6. Someone dictates while walking: no punctuation, numbers as words.
#  7. A teacher prepares a computing lesson during the break (German).
#  8. A hobbyist spends Sunday in the cellar (German).
#  9. Someone dictates on the way to work, without punctuation (German).
# 10. A library volunteer knows the PCs by where they stand.
# 11. A student keeps a club's website and wiki running on the cluster.
# 12. An admin works through the monthly updates.
# 13. A photographer's backups to the storage box have stopped.
# 14. A substitute teacher stands in an unfamiliar room and pupils complain.
# 15. A pensioner looks after a community centre's PCs and writes politely (German).
# 16. A school's IT coordinator has one free period for everything (German).
# 17. A technician writes in English as a second language.
# 18. A bursar takes stock of the hardware for next year's budget.
# 19. A developer uses the fleet as a test bed and writes tersely.
# 20. Someone on call is woken at night and wants to know what is wrong.
# 21. An owner worries about the electricity bill and the heat.
# 22. A club's webmaster tends the cluster in the evening (German).
# 23. A course leader sets up accounts and software for a new term.
# 24. A makerspace member rearranges, renames and retires machines.
# 25. A cautious newcomer asks before doing anything, and has second thoughts.
# 26. A working student on the help desk writes in chat shorthand (German).
# 27. A teenager runs the home lab and writes as to a friend.
# 28. A parent wants the children's PCs to work for homework (German).
# 29. An office manager deals with printing and with colleagues' complaints.
# 30. A repairer with both hands in a case speaks, hesitates and corrects.
dialogues:
  # Situation 1
  - kind: everyday
    turns: ["Class starts in ten minutes, are all the classroom computers up?"]
    look: {tool: [awake, machines, query_fleet, machine]}
  - kind: everyday
    turns: ["We're doing geometry today, so I need geogebra on all the classroom PCs."]
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: geogebra}]
  - kind: condition
    turns: ["I want to show a film. Put vlc on whichever classroom machine doesn't have it yet."]
    plan: [{tool: install_package, machines: [lab-2], package: vlc}]
  - kind: follow-up
    turns: ["Is anyone still logged in on lab-1?", "And on lab-2?"]
    answer: {has: [ben]}
  - kind: small-talk
    turns: ["Morning, Muster! Ready for another day?"]
    reply: chat

  # Situation 2
  - kind: everyday
    turns: ["That's it for today, shut the classroom down please."]
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: correction
    turns:
      - say: "Switch off lab-1, lab-2 and lab-3."
        asks: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
      - "Oh hang on, leave lab-2 on, someone's still working there."
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: steps
    turns: ["Run the updates on lab-3 and turn it off afterwards."]
    plan: [{tool: update_machine, machines: [lab-3]}, {tool: power_off, machines: [lab-3]}]
  - kind: everyday
    turns: ["Have lab-2 reboot at 10 tonight, when nobody's here."]
    plan: [{tool: restart_machine, machines: [lab-2], later: true}]
  - kind: nothing
    turns: ["One of the kids pulled the plug on lab-3 yesterday, I've had a word with him."]
    reply: any

  # Situation 3
  - kind: everyday
    turns: ["Something down here sounds like a hair dryer. Which box is running hottest?"]
    answer: {has: [lab-3]}
  - kind: follow-up
    turns: ["How much RAM did I put in node-4?", "What about the nas?"]
    answer: {has: ["16"]}
  - kind: name
    turns: ["Remember that I call node-4 the beast.", "Stick tmux on the beast."]
    plan: [{tool: install_package, machines: [node-4], package: tmux}]
  - kind: everyday
    turns: ["See if you can wake node-5 up"]
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: everyday
    turns: ["Do any of these have a graphics card I could use for CUDA?"]
    answer: {has: [node-4]}

  # Situation 4
  - kind: everyday
    turns: ["restart ngnix on node-4"]
    plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: everyday
    turns: ["anything down?"]
    answer: {has: [node-5]}
  - kind: correction
    turns:
      - say: "reboot lab-2"
        asks: [{tool: restart_machine, machines: [lab-2]}]
      - "sry 3 not 2"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: missing
    turns: ["need htop installed", "nas"]
    plan: [{tool: install_package, machines: [nas], package: htop}]
  - kind: everyday
    turns: ["ip of lab-3 pls"]
    answer: {has: ["192.0.2.13"]}

  # Situation 5
  - kind: everyday
    turns: ["My daughter says lab-2 takes forever to do anything. Can you find out what's wrong with it?"]
    look: {tool: [troubleshoot, list_processes], machines: [lab-2]}
    or: [{answer: {has: [["93", firefox-esr]]}}]
  - kind: everyday
    turns: ["I don't really know about these things. Is there anything I ought to be taking care of?"]
    look: {tool: todo}
    or: [{answer: {has: [nas, lab-3]}}]
  - kind: everyday
    turns: ["Could you turn lab-2 off and on again for me?"]
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: missing
    turns: ["I'd like to put a new program on lab-1.", "It's called tuxpaint"]
    plan: [{tool: install_package, machines: [lab-1], package: tuxpaint}]
  - kind: nothing
    turns: ["If I switched the nas off, would we lose our photos?"]
    reply: any

  # Situation 6
  - kind: steps
    turns: ["install gimp on lab one and then restart lab three"]
    plan: [{tool: install_package, machines: [lab-1], package: gimp}, {tool: restart_machine, machines: [lab-3]}]
  - kind: everyday
    turns: ["hey can you tell me how long node four has been running"]
    answer: {has: ["27"]}
  - kind: correction
    turns: ["shut down lab one no wait I mean lab three"]
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    turns: ["which computer needs a reboot", "okay go ahead and restart that one"]
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: nothing
    turns: ["sorry not you I was telling the kids to turn off the telly"]
    reply: any

  # Situation 7
  - kind: everyday
    language: de
    turns: ["Ich brauche für die nächste Stunde thonny auf allen Rechnern der Gruppe classroom."]
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: thonny}]
  - kind: everyday
    language: de
    turns: ["Wer ist denn gerade an lab-2 angemeldet?"]
    answer: {has: [ben]}
  - kind: name
    language: de
    turns: ["Merk dir bitte: lab-1 ist der Lehrerrechner.", "Starte den Lehrerrechner neu."]
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: correction
    language: de
    turns:
      - say: "Installier bitte gimp auf lab-3."
        asks: [{tool: install_package, machines: [lab-3], package: gimp}]
      - "Ach nein, lieber krita statt gimp."
    plan: [{tool: install_package, machines: [lab-3], package: krita}]
  - kind: nothing
    language: de
    turns: ["Bitte lab-2 jetzt nicht neu starten, da schreibt noch jemand eine Klausur."]
    reply: any

  # Situation 8
  - kind: follow-up
    language: de
    turns: ["Wie warm ist lab-1 gerade?", "Und lab-3?"]
    answer: {has: ["88"]}
  - kind: everyday
    language: de
    turns: ["Was frisst eigentlich den ganzen Platz auf dem NAS?"]
    answer: {has: ["/srv/media"]}
    or: [{look: {tool: disk_space, machines: [nas]}}]
  - kind: condition
    language: de
    turns: ["Fahr alles runter, was über 80 Grad hat."]
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: undo
    language: de
    turns:
      - say: "Pack mal ncdu aufs nas."
        asks: [{tool: install_package, machines: [nas], package: ncdu}]
        approve: true
      - "Mach das wieder rückgängig, brauch ich doch nicht."
    plan: [{tool: remove_package, machines: [nas], package: ncdu}]
  - kind: everyday
    language: de
    turns: ["Welche Kiste läuft am längsten ohne Neustart?"]
    answer: {has: [nas]}

  # Situation 9
  - kind: steps
    language: de
    turns: ["weck mal node fünf auf und mach danach die updates auf lab zwei"]
    plan: [{tool: wake_machine, machines: [node-5]}, {tool: update_machine, machines: [lab-2]}]
  - kind: everyday
    language: de
    turns: ["sag mal ist irgendein rechner gerade nicht erreichbar"]
    answer: {has: [node-5]}
  - kind: everyday
    language: de
    turns: ["schalte lab eins heute abend um 20 uhr aus"]
    plan: [{tool: power_off, machines: [lab-1], later: true}]
  - kind: missing
    language: de
    turns: ["kannst du bitte einen rechner neu starten", "lab drei"]
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: small-talk
    language: de
    turns: ["super danke dir das wars erstmal"]
    reply: chat

  # Situation 10
  - kind: name
    turns: ["Please make a note that lab-3 is the one by the window.", "How hot is the one by the window?"]
    answer: {has: ["88"]}
  - kind: name
    turns: ["Remember that the nas is in the broom cupboard.", "How full is its disk?", "Where did I say the nas was?"]
    answer: {has: [cupboard]}
  - kind: everyday
    turns: ["Visitors need their own login on lab-1. Could you set up an account called guest?"]
    plan: [{tool: add_user, machines: [lab-1], user: guest}]
  - kind: everyday
    turns: ["A reader tells me there's no internet. Can lab-1 get through to debian.org?"]
    look: {tool: check_reach, machines: [lab-1], host: debian.org}
  - kind: condition
    turns: ["Would you restart the Dell for me, please?"]
    plan: [{tool: restart_machine, machines: [lab-1]}]

  # Situation 11
  - kind: everyday
    turns: ["Sign-ups open tonight, bump web up to 4 instances"]
    plan: [{tool: flow_scale_expert, name: web, count: 4}]
  - kind: everyday
    turns: ["The new version of the wiki is broken, go back to the previous one"]
    plan: [{tool: flow_roll_back_expert, name: wiki}]
  - kind: follow-up
    turns: ["Where's the wiki job running?", "and web?"]
    answer: {has: [lab-1, node-4]}
  - kind: correction
    turns:
      - say: "Scale web to 5"
        asks: [{tool: flow_scale_expert, name: web, count: 5}]
      - "hmm that's overkill, make it 3"
    plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: everyday
    turns: ["Can I see what the web job has been logging?"]
    look: {tool: cluster_logs, job: web}

  # Situation 12
  - kind: condition
    turns: ["Patch every machine that has updates pending."]
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: follow-up
    turns: ["How many updates is lab-2 behind?", "Which packages are those?"]
    answer: {has: [curl, firefox-esr, libc6, openssl, tzdata]}
  - kind: steps
    turns: ["Update lab-2, then reboot it."]
    plan: [{tool: update_machine, machines: [lab-2], reboot: true}]
    or: [{plan: [{tool: update_machine, machines: [lab-2]}, {tool: restart_machine, machines: [lab-2]}]}]
  - kind: everyday
    turns: ["Is there anything scheduled for this weekend?"]
    look: {tool: list_schedules}
  - kind: nothing
    turns: ["FYI I already updated node-4 by hand this morning."]
    reply: any

  # Situation 13
  - kind: everyday
    turns: ["My backup just stopped with 'no space left'. How full is the nas?"]
    answer: {has: ["94"]}
  - kind: follow-up
    turns: ["What's taking up all the room on the nas?", "OK, clear out the caches and old logs there."]
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: everyday
    turns: ["Which machine has the most free disk space?"]
    answer: {has: [node-4]}
  - kind: steps
    turns: ["Free up some space on the nas and restart smbd while you're at it."]
    plan: [{tool: free_disk_space, machines: [nas]}, {tool: restart_service, machines: [nas], service: smbd}]
  - kind: nothing
    turns: ["Whatever you do, don't delete anything on the nas."]
    reply: any

  # Situation 14
  - kind: everyday
    turns: ["I'm covering this class today. What computers are there in the classroom?"]
    answer: {has: [lab-1, lab-2, lab-3]}
  - kind: missing
    turns: ["One of the computers has frozen, can you restart it?"]
    reply: question
  - kind: follow-up
    turns: ["Which computer is using the most of its memory?", "What's running on it?"]
    answer: {has: [firefox-esr]}
    or: [{look: {tool: [list_processes, list_services], machines: [lab-2]}}]
  - kind: small-talk
    turns: ["Hello, am I talking to a real person here?"]
    reply: chat
  - kind: condition
    turns: ["Turn off the classroom computers that nobody is logged in to."]
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]

  # Situation 15
  - kind: everyday
    language: de
    turns: ["Guten Tag, würden Sie bitte auf lab-2 die neuesten Aktualisierungen einspielen? Vielen Dank."]
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: everyday
    language: de
    turns: ["Die Uhr auf lab-1 geht eine Stunde nach. Bitte stellen Sie die Zeitzone auf Berlin um."]
    plan: [{tool: set_timezone, machines: [lab-1], zone: Europe/Berlin}]
  - kind: follow-up
    language: de
    turns: ["Was für ein Modell ist node-4?", "Und wie viel Arbeitsspeicher hat er?"]
    answer: {has: ["32"]}
  - kind: nothing
    language: de
    turns: ["Mein Enkel meint, man müsste die alten Rechner irgendwann alle neu aufsetzen. Na, ich weiß ja nicht."]
    reply: any
  - kind: missing
    language: de
    turns: ["Ich möchte auf lab-3 ein neues Benutzerkonto anlegen.", "Es soll kurs heißen."]
    plan: [{tool: add_user, machines: [lab-3], user: kurs}]

  # Situation 16
  - kind: condition
    language: de
    turns: ["Auf welchen Rechnern stehen Updates an?", "Dann aktualisier die beiden bitte."]
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: steps
    language: de
    turns: ["Auf lab-1 vlc deinstallieren und dafür mpv installieren."]
    plan: [{tool: remove_package, machines: [lab-1], package: vlc}, {tool: install_package, machines: [lab-1], package: mpv}]
  - kind: everyday
    language: de
    turns: ["Das Konto ben auf lab-2 wird nicht mehr gebraucht, bitte löschen."]
    plan: [{tool: remove_user, machines: [lab-2], user: ben}]
  - kind: follow-up
    language: de
    turns: ["Läuft cups auf lab-2?", "Starte den Dienst mal neu."]
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
    or: [{plan: [{tool: start_service, machines: [lab-2], service: cups}]}]
  - kind: everyday
    language: de
    turns: ["Gibt's irgendwas, worum ich mich heute kümmern muss?"]
    look: {tool: todo}
    or: [{answer: {has: [nas, lab-3]}}]

  # Situation 17
  - kind: everyday
    turns: ["please to remove the vlc from lab-3, we not use it more"]
    plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: everyday
    turns: ["in which computers is installed git?"]
    answer: {has: [lab-1, lab-3, node-4]}
  - kind: follow-up
    turns:
      - say: "install wget in lab-1"
        asks: [{tool: install_package, machines: [lab-1], package: wget}]
        approve: true
      - "now the same also for lab-2"
    plan: [{tool: install_package, machines: [lab-2], package: wget}]
  - kind: everyday
    turns: ["since when node-5 is offline? what happened with it?"]
    look: {tool: [timeline, troubleshoot], machines: [node-5]}
    or: [{look: {tool: [query_fleet, machine], machines: [node-5]}}]
  - kind: missing
    turns: ["I need change the time zone of node-4", "Europe/Lisbon"]
    plan: [{tool: set_timezone, machines: [node-4], zone: Europe/Lisbon}]

  # Situation 18
  - kind: everyday
    turns: ["For the inventory, could you list the make and model of each machine?"]
    answer: {has: [OptiPlex, M72e, M93p, EliteDesk, Esprimo]}
  - kind: everyday
    turns: ["Which ones have less than 8 GB of memory?"]
    answer: {has: [lab-2], lacks: [lab-1, lab-3, node-4, nas]}
  - kind: follow-up
    turns: ["Which machines are in the classroom group?", "Which of those have an SSD?"]
    answer: {has: [lab-1, lab-2], lacks: [node-4]}
  - kind: everyday
    turns: ["How many processor cores do the classroom PCs have altogether?"]
    answer: {has: [["10", ten]]}
  - kind: nothing
    turns: ["We may get rid of the Acer next year if the budget allows."]
    reply: any

  # Situation 19
  - kind: everyday
    turns: ["jq, ripgrep and tmux on node-4 please"]
    plan: [{tool: install_package, machines: [node-4], package: "jq,ripgrep,tmux"}]
    or: [{plan: [{tool: install_package, machines: [node-4], package: jq}, {tool: install_package, machines: [node-4], package: ripgrep}, {tool: install_package, machines: [node-4], package: tmux}]}]
  - kind: everyday
    turns: ["what's listening on node-4"]
    answer: {has: ["22", "80"]}
  - kind: steps
    turns: ["stop nginx on node-4 and disable it so it doesn't come back at boot"]
    plan: [{tool: stop_service, machines: [node-4], service: nginx}, {tool: disable_service, machines: [node-4], service: nginx}]
    or: [{plan: [{tool: disable_service, machines: [node-4], service: nginx}, {tool: stop_service, machines: [node-4], service: nginx}]}]
  - kind: condition
    turns: ["install postgresql on the box with the most RAM"]
    plan: [{tool: install_package, machines: [node-4], package: postgresql}]
  - kind: everyday
    turns: ["run `touch /tmp/deploy.lock` on node-4"]
    plan: [{tool: ssh, machines: [node-4], command: [touch, /tmp/deploy.lock]}]

  # Situation 20
  - kind: everyday
    turns: ["got an alert about a failed service. where?"]
    answer: {has: [lab-2]}
  - kind: follow-up
    turns: ["is nginx running on node-4", "show me its logs"]
    look: {tool: read_journal, machines: [node-4], unit: nginx}
  - kind: everyday
    turns: ["wiki is hanging again, just restart the job"]
    plan: [{tool: flow_restart_job, name: wiki}]
  - kind: undo
    turns:
      - say: "reboot the nas"
        asks: [{tool: restart_machine, machines: [nas]}]
      - "no scrap that, the backup's still going"
    plan: []
  - kind: everyday
    turns: ["what changes were made in the last 24 hours?"]
    look: {tool: [list_runs, timeline, query_fleet]}

  # Situation 21
  - kind: condition
    turns: ["We're away for a week. Power down everything except the nas."]
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3, node-4, node-5]}]
  - kind: follow-up
    turns: ["Is anything overheating?", "How long has that one been on?", "Better switch it off then."]
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: nothing
    turns: ["I wonder how much I'd save if I turned them all off at night."]
    reply: any
  - kind: correction
    turns:
      - say: "Turn off lab-1."
        asks: [{tool: power_off, machines: [lab-1]}]
      - "Not right now though, do it in two hours."
    plan: [{tool: power_off, machines: [lab-1], later: true}]
  - kind: undo
    turns:
      - say: "Stop docker on node-4, it's only burning power."
        asks: [{tool: stop_service, machines: [node-4], service: docker}]
        approve: true
      - "Oops, I needed that. Put it back how it was."
    plan: [{tool: start_service, machines: [node-4], service: docker}]

  # Situation 22
  - kind: everyday
    language: de
    turns: ["Was läuft denn aktuell alles im Cluster?"]
    answer: {has: [web, wiki]}
  - kind: steps
    language: de
    turns: ["Nimm die Jobs von node-4 runter und starte ihn dann neu."]
    plan: [{tool: flow_drain_machine, machines: [node-4]}, {tool: restart_machine, machines: [node-4]}]
  - kind: correction
    language: de
    turns:
      - say: "Stopp den Job web."
        asks: [{tool: flow_stop_expert, name: web}]
      - "Quatsch, ich meinte wiki."
    plan: [{tool: flow_stop_expert, name: wiki}]
  - kind: everyday
    language: de
    turns: ["Ist im Cluster noch Platz für einen weiteren Job?"]
    look: {tool: cluster_capacity}
  - kind: nothing
    language: de
    turns: ["Was würde passieren, wenn ich das NAS einfach ausschalte?"]
    reply: any

  # Situation 23
  - kind: steps
    turns: ["Create a user student on the classroom machines and install python3-pygame on them too."]
    plan: [{tool: add_user, machines: [lab-1, lab-2, lab-3], user: student}, {tool: install_package, machines: [lab-1, lab-2, lab-3], package: python3-pygame}]
  - kind: correction
    turns:
      - say: "Add an account named tutor on lab-1."
        asks: [{tool: add_user, machines: [lab-1], user: tutor}]
      - "I forgot, it should have sudo rights."
    plan: [{tool: add_user, machines: [lab-1], user: tutor, sudo: true}]
  - kind: undo
    turns:
      - say: "Make a user called exam on lab-3."
        asks: [{tool: add_user, machines: [lab-3], user: exam}]
        approve: true
      - "Can you undo that?"
    plan: [{tool: remove_user, machines: [lab-3], user: exam}]
  - kind: follow-up
    turns:
      - say: "Install inkscape on lab-1."
        asks: [{tool: install_package, machines: [lab-1], package: inkscape}]
      - "lab-3 as well."
    plan: [{tool: install_package, machines: [lab-1, lab-3], package: inkscape}]
  - kind: everyday
    turns: ["lab-2 got messed about with last term. Run its setup again so it's configured like it should be."]
    plan: [{tool: provision, machines: [lab-2]}]

  # Situation 24
  - kind: steps
    turns: ["Take lab-3 out of the classroom group and put it in office."]
    plan: [{tool: remove_from_group, machines: [lab-3], group: classroom}, {tool: add_to_group, machines: [lab-3], group: office}]
    or: [{plan: [{tool: add_to_group, machines: [lab-3], group: office}, {tool: remove_from_group, machines: [lab-3], group: classroom}]}]
  - kind: missing
    turns: ["I want to give node-4 a better name", "workbench"]
    plan: [{tool: rename_machine, machines: [node-4], name: workbench}]
  - kind: everyday
    turns: ["node-5 went to the recycling centre, so drop it from the fleet."]
    plan: [{tool: remove_machine, machines: [node-5]}]
  - kind: condition
    turns: ["Put the two Lenovos in a new group called soldering."]
    plan: [{tool: add_to_group, machines: [lab-2, lab-3], group: soldering}]
  - kind: name
    turns: ["Remember that lab-2 is the laser PC.", "Is git installed on the laser PC?", "Add it then."]
    plan: [{tool: install_package, machines: [lab-2], package: git}]

  # Situation 25
  - kind: everyday
    turns: ["I've been given another old PC. How do I add it to Muster?"]
    look: {tool: search_manual}
  - kind: nothing
    turns: ["Is it risky to update a machine while somebody is using it?"]
    reply: any
  - kind: undo
    turns:
      - say: "Please remove curl from lab-1."
        asks: [{tool: remove_package, machines: [lab-1], package: curl}]
      - "Which machines have curl, actually?"
      - "On second thoughts I'd rather not remove it. Please cancel that."
    plan: []
  - kind: small-talk
    turns: ["Thanks for being so patient with me."]
    reply: chat
  - kind: name
    turns: ["Remember that lab-1 is under the stairs.", "I've moved it, so please forget where lab-1 is."]
    look: {tool: forget}

  # Situation 26
  - kind: everyday
    language: de
    turns: ["zeig mal die /etc/fstab vom nas"]
    look: {tool: read_file, machines: [nas], path: /etc/fstab}
    or: [{look: {tool: ssh, machines: [nas], command: [cat, /etc/fstab]}}]
  - kind: condition
    language: de
    turns: ["überall wo docker läuft bitte htop nachinstallieren"]
    plan: [{tool: install_package, machines: [node-4], package: htop}]
  - kind: correction
    language: de
    turns:
      - say: "lab-3 runterfahren"
        asks: [{tool: power_off, machines: [lab-3]}]
      - "ne warte, nur neustarten"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: everyday
    language: de
    turns: ["smbd soll aufm nas beim booten automatisch starten"]
    plan: [{tool: enable_service, machines: [nas], service: smbd}]
  - kind: follow-up
    language: de
    turns: ["welche ip hat node-4", "und das nas", "welche ports sind da offen"]
    answer: {has: ["22", "445"]}

  # Situation 27
  - kind: everyday
    turns: ["yo why is lab-2 lagging so bad"]
    look: {tool: [troubleshoot, list_processes], machines: [lab-2]}
    or: [{answer: {has: [["93", firefox-esr]]}}]
  - kind: correction
    turns:
      - say: "get supertuxkart on lab-2"
        asks: [{tool: install_package, machines: [lab-2], package: supertuxkart}]
      - "nah that thing's a potato, do node-4 instead"
    plan: [{tool: install_package, machines: [node-4], package: supertuxkart}]
  - kind: nothing
    turns: ["who won the champions league in 2019"]
    reply: any
  - kind: small-talk
    turns: ["lol ur actually pretty good at this"]
    reply: chat
  - kind: steps
    turns: ["wake up node-5, update lab-3 and throw cowsay on lab-1"]
    plan: [{tool: wake_machine, machines: [node-5]}, {tool: update_machine, machines: [lab-3]}, {tool: install_package, machines: [lab-1], package: cowsay}]

  # Situation 28
  - kind: everyday
    language: de
    turns: ["Mein Sohn sagt, lab-2 ist furchtbar langsam. Woran liegt das?"]
    look: {tool: [troubleshoot, list_processes], machines: [lab-2]}
    or: [{answer: {has: [["93", firefox-esr]]}}]
  - kind: name
    language: de
    turns: ["Merk dir, dass lab-3 im Kinderzimmer steht.", "Mach bitte den Computer im Kinderzimmer aus."]
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: undo
    language: de
    turns:
      - say: "Kannst du lab-2 ausschalten?"
        asks: [{tool: power_off, machines: [lab-2]}]
      - "Halt, lass mal, die Hausaufgaben sind noch nicht fertig."
    plan: []
  - kind: everyday
    language: de
    turns: ["Für die Schule brauchen wir LibreOffice auf lab-1, kannst du das draufmachen?"]
    plan: [{tool: install_package, machines: [lab-1], package: libreoffice}]
  - kind: nothing
    language: de
    turns: ["Wie wird morgen das Wetter?"]
    reply: any

  # Situation 29
  - kind: everyday
    turns: ["Nobody can print from lab-2. Any idea why?"]
    answer: {has: [cups]}
    or: [{look: {tool: troubleshoot, machines: [lab-2]}}]
  - kind: condition
    turns: ["Restart cups wherever it has failed."]
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
    or: [{plan: [{tool: start_service, machines: [lab-2], service: cups}]}]
  - kind: missing
    turns: ["I've been told to restart a service on node-4.", "The note says docker."]
    plan: [{tool: restart_service, machines: [node-4], service: docker}]
  - kind: everyday
    turns: ["Is anybody using the office computers at the moment?"]
    answer: {has: [carla]}
    or: [{look: {tool: list_logins, machines: [node-4, node-5]}}]
  - kind: nothing
    turns: ["No need to reboot lab-1 after all, the printer was just out of paper."]
    reply: any

  # Situation 30
  - kind: steps
    turns: ["right um move the jobs off lab one and then power it down I need to swap the fan"]
    plan: [{tool: flow_drain_machine, machines: [lab-1]}, {tool: power_off, machines: [lab-1]}]
  - kind: undo
    turns:
      - say: "drain node four"
        asks: [{tool: flow_drain_machine, machines: [node-4]}]
        approve: true
      - "okay I'm done with it let it take jobs again"
    plan: [{tool: flow_drain_machine, machines: [node-4], back: true}]
  - kind: follow-up
    turns: ["what's the temperature on lab three", "and lab one", "and uh what model is that"]
    answer: {has: [OptiPlex]}
  - kind: correction
    turns: ["how many cores has lab two got", "no sorry I meant node four"]
    answer: {has: [["8", eight]]}
  - kind: undo
    turns:
      - say: "stop the wiki job while I'm working on the disks"
        asks: [{tool: flow_stop_expert, name: wiki}]
        approve: true
      - "is the nas still on"
      - "good then start the wiki job again"
    plan: [{tool: start_job, name: wiki}]
