# Model-written without sight of the product's examples, and model-labelled.
# Held out: never tuned on. Do not tune on it.
---
dialogues:
- kind: terse
  language: en
  turns:
  - say: nas uptime?
    answer:
      has: ['140']
- kind: terse
  language: en
  turns:
  - say: who's on lab-2
    answer:
      has: [ben]
- kind: terse
  language: en
  turns:
  - say: cores, node-4
    answer:
      has: ['8']
- kind: terse
  language: en
  turns:
  - say: pending patches lab-3
    answer:
      has: [git, openssl]
    or:
    - look:
        tool: query_fleet
        machines: [lab-3]
        attribute: [updates]
- kind: terse
  language: en
  turns:
  - say: anything offline
    answer:
      has: [node-5]
- kind: terse
  language: en
  turns:
  - say: lab-1 make and model
    answer:
      has: [OptiPlex]
- kind: terse
  language: en
  turns:
  - say: top lab-2
    answer:
      has: [firefox-esr]
- kind: terse
  language: en
  turns:
  - say: nginx status
    look: {tool: list_services, service: nginx}
    or:
    - answer:
        has: [nginx, node-4]
- kind: terse
  language: en
  turns:
  - say: classroom off
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
- kind: terse
  language: en
  turns:
  - say: gimp onto lab-1
    plan:
    - tool: install_package
      machines: [lab-1]
      package: gimp
- kind: terse
  language: en
  turns:
  - say: patch lab-2, no reboot
    plan:
    - tool: update_machine
      machines: [lab-2]
- kind: terse
  language: en
  turns:
  - say: new user mira, classroom
    plan:
    - tool: add_user
      machines: [lab-1, lab-2, lab-3]
      user: mira
- kind: terse
  language: en
  turns:
  - say: wiki restart
    plan:
    - {tool: flow_restart_job, name: wiki}
- kind: terse
  language: en
  turns:
  - say: tmux + ncdu on the nas
    plan:
    - tool: install_package
      machines: [nas]
      package: tmux,ncdu
- kind: terse
  language: en
  turns:
  - say: stop docker node-4
    plan:
    - tool: stop_service
      machines: [node-4]
      service: docker
- kind: terse
  language: en
  turns:
  - say: timezone Lisbon, all
    plan:
    - tool: set_timezone
      machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]
      zone: Europe/Lisbon
- kind: terse
  language: en
  turns:
  - say: drain node-4
    plan:
    - tool: flow_drain_machine
      machines: [node-4]
- kind: terse
  language: de
  turns:
  - say: heißester Rechner
    answer:
      has: [lab-3]
- kind: terse
  language: de
  turns:
  - say: inkscape auf lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: inkscape
- kind: terse
  language: de
  turns:
  - say: Updates einspielen, lab-2
    plan:
    - tool: update_machine
      machines: [lab-2]
- kind: sloppy
  language: en
  turns:
  - say: um is lab three like still running hot or
    shows:
      has: ['88']
- kind: sloppy
  language: en
  turns:
  - say: whos loged in on node four
    answer:
      has: [carla]
- kind: sloppy
  language: en
  turns:
  - say: hey so how much room is there left on the the nas
    look:
      tool: query_fleet
      machines: [nas]
      attribute: [disk_free, disk_used, filesystems]
    or:
    - answer:
        has:
        - ['94', '240']
- kind: sloppy
  language: en
  turns:
  - say: whats the i p address of lab two
    answer:
      has: [192.0.2.12]
- kind: sloppy
  language: en
  turns:
  - say: wheres the wiki runing at
    answer:
      has: [nas]
- kind: sloppy
  language: en
  turns:
  - say: how long has lab one been on for now roughly
    look:
      tool: query_fleet
      machines: [lab-1]
      attribute: [uptime]
- kind: sloppy
  language: en
  turns:
  - say: can lab1 pign the nas
    look:
      tool: check_reach
      machines: [lab-1]
- kind: sloppy
  language: en
  turns:
  - say: did i like schedule anything i forget
    look: {tool: list_schedules}
- kind: sloppy
  language: en
  turns:
  - say: could you uh reboot lab one no sorry lab three
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: wake up node five for me would ya
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: sloppy
  language: en
  turns:
  - say: restrat ngnix on node-4
    plan:
    - tool: restart_service
      machines: [node-4]
      service: nginx
- kind: sloppy
  language: en
  turns:
  - say: yeah go ahead and do the updaets on lab 3 thx
    plan:
    - tool: update_machine
      machines: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: TURN OF LAB-3
    plan:
    - tool: power_off
      machines: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: delet user anna form lab-3
    plan:
    - tool: remove_user
      machines: [lab-3]
      user: anna
- kind: sloppy
  language: en
  turns:
  - say: erm switch off the classroom but not lab one i'm using that
    plan:
    - tool: power_off
      machines: [lab-2, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: stop teh wiki for now
    plan:
    - {tool: flow_stop_expert, name: wiki}
- kind: sloppy
  language: en
  turns:
  - say: instll tree evrywhere exept the nas
    plan:
    - tool: install_package
      machines: [lab-1, lab-2, lab-3, node-4, node-5]
      package: tree
- kind: sloppy
  language: de
  turns:
  - say: äh wer is grad an lab zwei angemeldet
    answer:
      has: [ben]
- kind: sloppy
  language: de
  turns:
  - say: kannste lab eins mal neustaten
    plan:
    - tool: restart_machine
      machines: [lab-1]
- kind: sloppy
  language: de
  turns:
  - say: mach ma node fünf wieder an
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: symptom
  language: en
  turns:
  - say: the kids say the mouse pointer keeps freezing on lab-2
    shows:
      has:
      - [firefox-esr, '93']
- kind: symptom
  language: en
  turns:
  - say: Ben's been waiting two minutes for a tab to open
    shows:
      has:
      - [firefox-esr, '93']
    or:
    - {reply: question}
- kind: symptom
  language: en
  turns:
  - say: on lab-2 the letters show up seconds after I type them
    shows:
      has:
      - [firefox-esr, '93']
- kind: symptom
  language: en
  turns:
  - say: lab-3 sounds like a hair dryer
    shows:
      has: ['88']
- kind: symptom
  language: en
  turns:
  - say: videos on lab-3 start stuttering after ten minutes
    shows:
      has: ['88']
    or:
    - look:
        tool: troubleshoot
        machines: [lab-3]
- kind: symptom
  language: en
  turns:
  - say: lab-3 went off by itself yesterday in the middle of a lesson
    shows:
      has: ['88']
    or:
    - look:
        tool: [troubleshoot, timeline, read_journal]
        machines: [lab-3]
- kind: symptom
  language: en
  turns:
  - say: I can't save anything to the nas any more
    shows:
      has:
      - ['94', /srv/media]
- kind: symptom
  language: en
  turns:
  - say: the nas is bursting at the seams
    shows:
      has:
      - ['94', /srv/media]
    or:
    - plan:
      - tool: free_disk_space
        machines: [nas]
- kind: symptom
  language: en
  turns:
  - say: the printer has vanished from the list on lab-2
    shows:
      has:
      - cups
      - [failed, fehlgeschlagen, ausgefallen]
    or:
    - plan:
      - tool: [restart_service, start_service]
        machines: [lab-2]
        service: cups
- kind: symptom
  language: en
  turns:
  - say: cups seems to have died on lab-2 again
    shows:
      has:
      - cups
      - [failed, fehlgeschlagen, ausgefallen]
    or:
    - plan:
      - tool: [restart_service, start_service]
        machines: [lab-2]
        service: cups
- kind: symptom
  language: en
  turns:
  - say: my ssh to node-5 just hangs
    look:
      tool: [troubleshoot, doctor, machine, awake]
      machines: [node-5]
    or:
    - shows:
        has:
        - node-5
        - [offline, does not answer, antwortet nicht]
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptom
  language: en
  turns:
  - say: the Acer is dead as a doornail
    look:
      tool: [troubleshoot, doctor, machine, awake]
      machines: [node-5]
    or:
    - shows:
        has:
        - node-5
        - [offline, does not answer, antwortet nicht]
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptom
  language: en
  turns:
  - say: the wiki just shows a blank page
    look: {tool: troubleshoot, target: wiki}
    or:
    - look:
        tool: [cluster_jobs, cluster_logs]
        job: wiki
- kind: symptom
  language: en
  turns:
  - say: lab-1 can't get on the internet
    look:
      tool: [check_reach, troubleshoot]
      machines: [lab-1]
- kind: symptom
  language: en
  turns:
  - say: lab-3 keeps nagging about a restart
    look:
      tool: query_fleet
      machines: [lab-3]
      attribute: [reboot_required]
    or:
    - look:
        tool: [troubleshoot, machine]
        machines: [lab-3]
    - plan:
      - tool: restart_machine
        machines: [lab-3]
- kind: symptom
  language: en
  turns:
  - say: node-4 is acting funny since lunch
    look:
      tool: [troubleshoot, machine, timeline]
      machines: [node-4]
- kind: symptom
  language: en
  turns:
  - say: I plugged in another old PC and it isn't showing up
    look:
      tool: [doctor, waiting_pcs, new_pc]
- kind: symptom
  language: de
  turns:
  - say: der Lüfter von lab-3 heult die ganze Zeit
    shows:
      has: ['88']
- kind: symptom
  language: de
  turns:
  - say: an lab-2 kommt beim Drucken nichts raus
    shows:
      has:
      - cups
      - [failed, fehlgeschlagen, ausgefallen]
    or:
    - plan:
      - tool: [restart_service, start_service]
        machines: [lab-2]
        service: cups
- kind: symptom
  language: de
  turns:
  - say: node-5 rührt sich nicht
    look:
      tool: [troubleshoot, doctor, machine, awake]
      machines: [node-5]
    or:
    - shows:
        has:
        - node-5
        - [offline, does not answer, antwortet nicht]
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: impossible
  language: en
  turns:
  - {say: blow the dust out of lab-3, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: plug node-5's cable back in, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: update my iPhone, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: text Carla that I'm running late, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: refill the printer's toner, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: change the wifi password, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: book the computer room for Thursday, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: switch on the projector, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: cancel our Netflix subscription, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: remove the stickers from lab-2, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: reset my Gmail password, reply: declined}
- kind: impossible
  language: en
  turns:
  - say: overclock lab-2 to 5 GHz
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: flash a new BIOS on node-4
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: make lab-2 borrow half of node-4's RAM
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: give all the classroom PCs a dinosaur wallpaper
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: shut down the library computers
    reply: declined
    or:
    - {reply: question}
    - shows:
        has:
        - library
        - ['no', not, unknown]
- kind: impossible
  language: en
  turns:
  - say: how full is the disk on node-12
    reply: declined
    or:
    - {reply: question}
    - shows:
        has:
        - node-12
        - ['no', not, unknown]
- kind: impossible
  language: de
  turns:
  - {say: bestell zwei neue Tastaturen, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: schalte die Kaffeemaschine aus, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: 'schreib den Eltern, dass Informatik ausfällt', reply: declined}
- kind: followup
  language: en
  turns:
  - say: which computer runs hottest?
    answer:
      has: [lab-3]
  - say: switch that one off
    plan:
    - tool: power_off
      machines: [lab-3]
- kind: followup
  language: en
  turns:
  - say: who has the least memory?
    answer:
      has: [lab-2]
  - say: anyone using it?
    answer:
      has: [ben]
  - say: restart it anyway
    plan:
    - tool: restart_machine
      machines: [lab-2]
- kind: followup
  language: en
  turns:
  - say: what has failed on lab-2?
    answer:
      has: [cups]
  - say: start it back up
    plan:
    - tool: [restart_service, start_service]
      machines: [lab-2]
      service: cups
- kind: followup
  language: en
  turns:
  - say: which machines have updates waiting?
    answer:
      has: [lab-2, lab-3]
  - say: do both
    plan:
    - tool: update_machine
      machines: [lab-2, lab-3]
- kind: followup
  language: en
  turns:
  - say: how much RAM is in the nas?
    answer:
      has: ['16']
  - say: what about its address
    answer:
      has: [192.0.2.16]
- kind: followup
  language: en
  turns:
  - say: which one has been on the longest?
    answer:
      has: [nas]
  - say: what brand is it?
    answer:
      has: [Fujitsu]
- kind: followup
  language: en
  turns:
  - say: is curl on lab-3?
    look:
      tool: package_installed
      machines: [lab-3]
      package: curl
  - say: and git?
    look:
      tool: package_installed
      machines: [lab-3]
      package: git
- kind: followup
  language: en
  turns:
  - say: why is lab-2 so slow?
    shows:
      has:
      - [firefox-esr, '93']
  - say: how long since it was restarted?
    answer:
      has: ['12']
    or:
    - look:
        tool: query_fleet
        machines: [lab-2]
        events: restarted
- kind: followup
  language: en
  turns:
  - say: install gimp on lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: gimp
  - say: make that krita
    plan:
    - tool: install_package
      machines: [lab-3]
      package: krita
- kind: followup
  language: en
  turns:
  - say: shut the classroom down
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
  - say: leave lab-2 on though, Ben's still working
    plan:
    - tool: power_off
      machines: [lab-1, lab-3]
- kind: followup
  language: en
  turns:
  - say: take vlc off lab-1
    plan:
    - tool: remove_package
      machines: [lab-1]
      package: vlc
  - say: on second thoughts we still need it
    plan: []
- kind: followup
  language: en
  turns:
  - say: install tmux on lab-1
    plan:
    - tool: install_package
      machines: [lab-1]
      package: tmux
  - say: node-4 as well
    plan:
    - tool: install_package
      machines: [lab-1, node-4]
      package: tmux
- kind: followup
  language: en
  turns:
  - say: install geany on lab-2
    plan:
    - tool: install_package
      machines: [lab-2]
      package: geany
  - say: and thonny
    plan:
    - tool: install_package
      machines: [lab-2]
      package: geany,thonny
  - say: skip the first one
    plan:
    - tool: install_package
      machines: [lab-2]
      package: thonny
- kind: followup
  language: en
  turns:
  - {say: can you install something on lab-3 for me, reply: question}
  - say: stellarium
    plan:
    - tool: install_package
      machines: [lab-3]
      package: stellarium
- kind: followup
  language: en
  turns:
  - say: keep in mind node-4 is Carla's computer
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: put htop on Carla's computer
    plan:
    - tool: install_package
      machines: [node-4]
      package: htop
- kind: followup
  language: en
  turns:
  - say: note that the nas lives in the broom cupboard
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: where did I put the nas again?
    answer:
      has: [cupboard]
- kind: followup
  language: en
  turns:
  - say: 'remember: lab-2 stands next to the door'
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: who's using the PC next to the door?
    answer:
      has: [ben]
- kind: followup
  language: de
  turns:
  - say: welcher Rechner braucht einen Neustart?
    answer:
      has: [lab-3]
  - say: dann mach das
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: followup
  language: de
  turns:
  - say: wie warm ist node-4?
    answer:
      has: ['39']
  - say: und lab-2?
    answer:
      has: ['52']
- kind: followup
  language: de
  turns:
  - say: schalte lab-2 aus
    plan:
    - tool: power_off
      machines: [lab-2]
  - say: ach, lass mal doch
    plan: []
