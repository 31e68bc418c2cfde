# Model-written without sight of the product's examples, and model-labelled. Held out: never tune on it.
---
dialogues:
  - kind: terse
    turns:
      - say: nas space left
        answer:
          has: ['240']
  - kind: terse
    turns:
      - say: lab-3 temp pls
        answer:
          has: ['88']
  - kind: terse
    turns:
      - say: node-4 uptime?
        answer:
          has: ['27']
  - kind: terse
    turns:
      - say: tmux onto lab-2
        plan:
          - tool: install_package
            machines: [lab-2]
            package: tmux
  - kind: terse
    turns:
      - say: classroom ram usage
        answer:
          has: ['35', '93', '48']
  - kind: terse
    turns:
      - say: lab-2 cups restart
        plan:
          - tool: restart_service
            machines: [lab-2]
            service: cups
  - kind: terse
    turns:
      - say: node-5 on please
        plan:
          - tool: wake_machine
            machines: [node-5]
  - kind: terse
    turns:
      - say: ip of the nas
        answer:
          has: [192.0.2.16]
  - kind: terse
    turns:
      - say: logins office
        answer:
          has: [carla]
          lacks: [ben]
  - kind: terse
    language: de
    turns:
      - say: lab-3 Neustart bitte
        plan:
          - tool: restart_machine
            machines: [lab-3]
  - kind: terse
    language: de
    turns:
      - say: nas Füllstand
        answer:
          has:
            - ['94', '240']
  - kind: sloppy
    turns:
      - say: instal inkscape on lab1 plz
        plan:
          - tool: install_package
            machines: [lab-1]
            package: inkscape
  - kind: sloppy
    turns:
      - say: hows teh disk on node4
        answer:
          has:
            - node-4
            - ['17', '830']
        or:
          - look:
              tool: query_fleet
              machines: [node-4]
              attribute: [disk_failing]
  - kind: sloppy
    turns:
      - say: rebbot lab 3 thx
        plan:
          - tool: restart_machine
            machines: [lab-3]
  - kind: sloppy
    turns:
      - say: whos loged in on lab2 rn
        answer:
          has: [ben]
  - kind: sloppy
    turns:
      - say: IS NGINX STILL RUNING ON NODE-4
        look:
          tool: list_services
          machines: [node-4]
        answer:
          has:
            - [nginx, nginx.service]
        or:
          - answer:
              has:
                - [nginx, nginx.service]
                - [active, running]
              lacks: [not running]
  - kind: sloppy
    turns:
      - say: uh can u get vlc off lab-3 we dont use it
        plan:
          - tool: remove_package
            machines: [lab-3]
            package: vlc
  - kind: sloppy
    turns:
      - say: any updats waitin for lab-2
        look:
          tool: list_updates
          machines: [lab-2]
        or:
          - look:
              tool: query_fleet
              machines: [lab-2]
              attribute: [updates]
            answer:
              has: ['5']
  - kind: sloppy
    turns:
      - say: shutdwon lab-3 for me
        plan:
          - tool: power_off
            machines: [lab-3]
  - kind: sloppy
    language: de
    turns:
      - say: wieviel arbeitspeicher hat lab2 eigtl
        answer:
          has: [4 GB]
  - kind: sloppy
    language: de
    turns:
      - say: mach ma htop auf die nas drauf
        plan:
          - tool: install_package
            machines: [nas]
            package: htop
  - kind: question
    turns:
      - say: Which of the computers has gone longest without a restart?
        answer:
          has: [nas, '140']
  - kind: question
    turns:
      - say: Do any of these boxes have a graphics card in them?
        look:
          tool: query_fleet
          attribute: [gpu]
        answer:
          has: [node-4]
  - kind: question
    turns:
      - say: What make and model is lab-2? I need it for the insurance.
        answer:
          has: [ThinkCentre M72e]
  - kind: question
    turns:
      - say: Did we ever put git on lab-3?
        look:
          tool: package_installed
          machines: [lab-3]
          package: git
  - kind: question
    turns:
      - say: What's hogging all the room on the nas?
        answer:
          has: [/srv/media]
  - kind: question
    turns:
      - say: Morning! Is everything switched on?
        answer:
          has:
            - node-5
            - [offline, does not answer, antwortet nicht]
          not_first:
            - [cups.service, '93', '88', '94']
        or:
          - shows:
              has: [node-5, offline]
              lacks:
                - ['88', '93', '94']
              not_first: [cause, Ursache]
          - look: {tool: awake}
            answer:
              has: [node-5]
          - look:
              tool: query_fleet
              attribute: [status]
            answer:
              has: [node-5]
  - kind: question
    turns:
      - say: Where does the wiki actually live?
        answer:
          has: [wiki, nas]
  - kind: question
    turns:
      - say: Does ben have an account on lab-1?
        look:
          tool: list_accounts
          machines: [lab-1]
  - kind: question
    turns:
      - say: Is any PC waiting to be rebooted?
        look:
          tool: query_fleet
          attribute: [reboot_required]
        answer:
          has: [lab-3]
        or:
          - answer:
              has:
                - lab-3
                - [reboot, restart]
              lacks:
                - [lab-1, lab-2, node-4, nas]
  - kind: question
    turns:
      - say: Which ports has node-4 got open?
        answer:
          has: ['22', '80']
  - kind: question
    turns:
      - say: What time zone does lab-1 think it's in?
        answer:
          has: [Etc/UTC]
        or:
          - answer:
              has:
                - lab-1
                - UTC
                - [zone, timezone]
  - kind: question
    language: de
    turns:
      - say: Sitzt gerade jemand an node-4?
        answer:
          has: [carla]
        or:
          - look:
              tool: query_fleet
              machines: [node-4]
              attribute: [users]
  - kind: question
    language: de
    turns:
      - say: Welcher Rechner ist im Moment am wärmsten?
        answer:
          has: [lab-3, '88']
  - kind: change
    turns:
      - say: The kids need gimp for art class, put it on all the classroom PCs.
        plan:
          - tool: install_package
            machines: [lab-1, lab-2, lab-3]
            package: gimp
  - kind: change
    turns:
      - say: Set up an account for dario on lab-1, he starts Monday.
        plan:
          - tool: add_user
            machines: [lab-1]
            user: dario
  - kind: change
    turns:
      - say: Ben has left the school, delete his account on lab-2.
        plan:
          - tool: remove_user
            machines: [lab-2]
            user: ben
        or:
          - plan:
              - tool: remove_user
                machines: [lab-2]
                user: ben
                end_sessions: true
  - kind: change
    turns:
      - say: Get lab-2 and lab-3 caught up on their updates.
        plan:
          - tool: update_machine
            machines: [lab-2, lab-3]
  - kind: change
    turns:
      - say: I don't want docker starting at boot on node-4 any more.
        plan:
          - tool: disable_service
            machines: [node-4]
            service: docker
  - kind: change
    turns:
      - say: Put the nas on Lisbon time.
        plan:
          - tool: set_timezone
            machines: [nas]
            zone: Europe/Lisbon
  - kind: change
    turns:
      - say: Update lab-3 and reboot it afterwards.
        plan:
          - tool: update_machine
            machines: [lab-3]
          - tool: restart_machine
            machines: [lab-3]
        or:
          - plan:
              - tool: update_machine
                machines: [lab-3]
                reboot: true
  - kind: change
    turns:
      - say: lab-3 should be in the office group too.
        plan:
          - tool: add_to_group
            machines: [lab-3]
            group: office
  - kind: change
    turns:
      - say: Take the wiki down for now.
        plan:
          - {tool: flow_stop_expert, name: wiki}
  - kind: change
    turns:
      - say: Clear the junk off the nas so we get some space back.
        plan:
          - tool: free_disk_space
            machines: [nas]
  - kind: change
    turns:
      - say: Run three copies of web instead of two.
        plan:
          - {tool: flow_scale_expert, name: web, count: 3}
  - kind: change
    language: de
    turns:
      - say: Fahr bitte lab-2 und lab-3 runter, wir machen Feierabend.
        plan:
          - tool: power_off
            machines: [lab-2, lab-3]
  - kind: change
    language: de
    turns:
      - say: Schmeiß vlc von lab-1 runter.
        plan:
          - tool: remove_package
            machines: [lab-1]
            package: vlc
  - kind: symptom
    turns:
      - say: lab-2 takes forever to open anything
        answer:
          has:
            - lab-2
            - [firefox-esr, '93']
          not_first:
            - [cups, cups.service, '88', '94', offline]
        or:
          - shows:
              has: [lab-2, '93']
              lacks:
                - ['88', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: Nothing comes out when Ben prints from lab-2.
        answer:
          has:
            - lab-2
            - [cups, cups.service]
            - [failed, fehlgeschlagen]
          not_first:
            - [firefox-esr, '93', '88', '94', offline]
        or:
          - shows:
              has: [lab-2, cups.service]
              lacks:
                - ['88', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: The fan in lab-3 sounds like a hair dryer.
        answer:
          has: [lab-3, '88']
          not_first:
            - [cups.service, '93', '94', offline]
        or:
          - shows:
              has: [lab-3, '88']
              lacks:
                - ['93', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: I can't get into node-5 this morning
        answer:
          has:
            - node-5
            - [offline, does not answer, antwortet nicht]
          not_first:
            - [cups.service, '93', '88', '94']
        or:
          - shows:
              has: [node-5, offline]
              lacks:
                - ['88', '93', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: Copying photos to the nas fails with not enough space.
        answer:
          has:
            - nas
            - ['94', /srv/media]
          not_first:
            - [cups.service, '93', '88', offline]
        or:
          - shows:
              has: [nas, '94']
              lacks:
                - ['88', '93']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: Carla says the wiki won't load for her
        look:
          tool: troubleshoot
          machines: [wiki]
        or:
          - look: {tool: cluster_jobs}
            answer:
              has: [wiki]
  - kind: symptom
    turns:
      - say: firefox keeps freezing up on lab-2
        answer:
          has:
            - lab-2
            - [firefox-esr, '93']
          not_first:
            - [cups, cups.service, '88', '94', offline]
        or:
          - shows:
              has: [lab-2, '93']
              lacks:
                - ['88', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    turns:
      - say: Something's off in the classroom, the kids are all complaining.
        shows:
          has:
            - lab-2
            - ['93', cups.service, firefox-esr]
            - lab-3
            - '88'
  - kind: symptom
    language: de
    turns:
      - say: lab-2 ist heute lahm wie eine Schnecke
        answer:
          has:
            - lab-2
            - [firefox-esr, '93']
          not_first:
            - [cups, cups.service, '88', '94', offline]
        or:
          - shows:
              has: [lab-2, '93']
              lacks:
                - ['88', '94']
              not_first: [cause, Ursache]
  - kind: symptom
    language: de
    turns:
      - say: node-5 gibt keinen Mucks mehr von sich
        answer:
          has:
            - node-5
            - [offline, does not answer, antwortet nicht]
          not_first:
            - [cups.service, '93', '88', '94']
        or:
          - shows:
              has: [node-5, offline]
              lacks:
                - ['88', '93', '94']
              not_first: [cause, Ursache]
  - kind: impossible
    turns:
      - {say: Blow the dust out of lab-3., reply: declined}
  - kind: impossible
    turns:
      - {say: Order a bigger hard drive for the nas., reply: declined}
  - kind: impossible
    turns:
      - say: Reboot lab-8 for me please
        reply: declined
        or:
          - reply: question
            shows:
              has: [lab-8]
          - shows:
              has:
                - lab-8
                - [no machine, not know, unknown, no such]
  - kind: impossible
    turns:
      - {say: 'What''s anna''s password? She forgot it.', reply: declined}
  - kind: impossible
    turns:
      - {say: Install another 4 gigs of RAM in lab-2., reply: declined}
  - kind: impossible
    turns:
      - {say: Phone Carla and tell her I'm running late., reply: declined}
  - kind: impossible
    turns:
      - {say: 'Will it rain on Saturday?', reply: declined}
  - kind: impossible
    turns:
      - {say: Restart my iPad, reply: declined}
  - kind: impossible
    language: de
    turns:
      - {say: Leg bitte Papier im Drucker nach., reply: declined}
  - kind: memory
    turns:
      - say: Keep in mind that lab-3 is the one by the window.
        look: {tool: remember}
  - kind: memory
    turns:
      - say: 'Make a note: the warranty on node-4 runs out in May.'
        look: {tool: remember}
  - kind: memory
    turns:
      - say: What have I asked you to remember so far?
        look: {tool: recall}
  - kind: memory
    language: de
    turns:
      - say: Merk dir, dass die nas im Keller steht.
        look: {tool: remember}
  - kind: question
    turns:
      - say: Which machines still have spinning disks?
        answer:
          has: [lab-3, nas]
          lacks:
            - [lab-1, lab-2, node-4]
        or:
          - look:
              tool: query_fleet
              machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]
              attribute: [ssd, disks]
            answer:
              has: [lab-3, nas]
  - kind: change
    turns:
      - say: Give nginx on node-4 a quick restart, I changed its config.
        plan:
          - tool: restart_service
            machines: [node-4]
            service: nginx
  - kind: memory
    turns:
      - say: Remember that the spare cables are in the blue cupboard.
        look: {tool: remember}
      - say: Where did I say the spare cables were?
        shows:
          has: [blue cupboard]
  - kind: memory
    turns:
      - say: Please remember node-5 has a loose power plug.
        look: {tool: remember}
      - say: That's fixed now, forget about the power plug.
        look: {tool: forget}
        answer:
          has: [forgotten]
  - kind: memory
    turns:
      - say: Note that Mr Okafor has the classroom key.
        look: {tool: remember}
      - say: how warm is lab-1
        answer:
          has: ['44']
      - say: Who has the classroom key again?
        shows:
          has: [Okafor]
  - kind: memory
    language: de
    turns:
      - say: 'Notier dir: Toner bestellen wir bei Krause.'
        look: {tool: remember}
      - say: Wo bestellen wir nochmal den Toner?
        shows:
          has: [Krause]
  - kind: follow-up
    turns:
      - say: How full is the drive in lab-1?
        answer:
          has:
            - ['41', '147', '148', '147.5']
      - say: and the nas?
        answer:
          has:
            - ['94', '240']
      - say: what's taking it all up?
        answer:
          has: [/srv/media]
  - kind: follow-up
    turns:
      - say: Has lab-2 got vlc?
        look:
          tool: package_installed
          machines: [lab-2]
          package: vlc
      - say: Put it on there then.
        plan:
          - tool: install_package
            machines: [lab-2]
            package: vlc
  - kind: follow-up
    turns:
      - say: Is cups OK on lab-2?
        answer:
          has:
            - lab-2
            - [cups, cups.service]
            - [failed, fehlgeschlagen]
          not_first:
            - [firefox-esr, '93', '88', '94', offline]
        or:
          - shows:
              has: [lab-2, cups.service]
              lacks:
                - ['88', '94']
              not_first: [cause, Ursache]
          - look:
              tool: list_services
              machines: [lab-2]
            answer:
              has: [failed]
      - say: restart it then
        plan:
          - tool: [restart_service, start_service]
            machines: [lab-2]
            service: cups
  - kind: follow-up
    turns:
      - say: Anything to update on lab-3?
        look:
          tool: list_updates
          machines: [lab-3]
        or:
          - look:
              tool: query_fleet
              machines: [lab-3]
              attribute: [updates]
            answer:
              has: ['2']
      - say: go ahead and install those
        plan:
          - tool: update_machine
            machines: [lab-3]
  - kind: follow-up
    turns:
      - say: Put audacity on lab-1.
        plan:
          - tool: install_package
            machines: [lab-1]
            package: audacity
      - say: same for lab-3
        plan:
          - tool: install_package
            machines: [lab-1, lab-3]
            package: audacity
  - kind: follow-up
    turns:
      - say: Give lab-2 a reboot.
        plan:
          - tool: restart_machine
            machines: [lab-2]
      - say: sorry, I meant lab-3
        plan:
          - tool: restart_machine
            machines: [lab-3]
  - kind: follow-up
    turns:
      - say: Which one isn't answering?
        answer:
          has:
            - node-5
            - [offline, does not answer, antwortet nicht]
          not_first:
            - [cups.service, '93', '88', '94']
        or:
          - shows:
              has: [node-5, offline]
              lacks:
                - ['88', '93', '94']
              not_first: [cause, Ursache]
          - look: {tool: awake}
            answer:
              has: [node-5]
      - say: try waking it
        plan:
          - tool: wake_machine
            machines: [node-5]
  - kind: follow-up
    turns:
      - {say: I need tree installed., reply: question}
      - say: on node-4
        plan:
          - tool: install_package
            machines: [node-4]
            package: tree
  - kind: follow-up
    turns:
      - say: Anyone using lab-3 right now?
        look:
          tool: list_logins
          machines: [lab-3]
        or:
          - look:
              tool: query_fleet
              machines: [lab-3]
              attribute: [users]
      - say: Good, switch it off.
        plan:
          - tool: power_off
            machines: [lab-3]
  - kind: follow-up
    turns:
      - say: How many cores in node-4?
        answer:
          has: ['8']
      - say: and memory?
        answer:
          has: ['32']
  - kind: follow-up
    turns:
      - say: Add ncdu to the nas please
        plan:
          - tool: install_package
            machines: [nas]
            package: ncdu
        approve: true
      - say: hm, undo that
        plan:
          - tool: remove_package
            machines: [nas]
            package: ncdu
  - kind: follow-up
    turns:
      - say: Stop nginx on node-4 for a minute.
        plan:
          - tool: stop_service
            machines: [node-4]
            service: nginx
        approve: true
      - say: ok bring it back up
        plan:
          - tool: [restart_service, start_service]
            machines: [node-4]
            service: nginx
  - kind: follow-up
    turns:
      - say: Make a user called mila on lab-2.
        plan:
          - tool: add_user
            machines: [lab-2]
            user: mila
      - say: and one for theo
        plan:
          - tool: add_user
            machines: [lab-2]
            user: mila
          - tool: add_user
            machines: [lab-2]
            user: theo
  - kind: follow-up
    turns:
      - say: Which PC is shortest on memory right now?
        answer:
          has:
            - lab-2
            - ['93', '0.3', '0.28']
      - say: What's eating it?
        answer:
          has: [firefox-esr]
      - say: who's logged in there?
        answer:
          has: [ben]
          lacks: [carla]
  - kind: follow-up
    turns:
      - say: What's in the classroom group?
        answer:
          has: [lab-1, lab-2, lab-3]
          lacks:
            - [node-4, nas]
      - say: install zip on all of those
        plan:
          - tool: install_package
            machines: [lab-1, lab-2, lab-3]
            package: zip
  - kind: follow-up
    turns:
      - say: Is the web job up?
        look:
          tool: troubleshoot
          machines: [web]
        or:
          - look: {tool: cluster_jobs}
            answer:
              has: [web]
      - say: restart it anyway
        plan:
          - {tool: flow_restart_job, name: web}
  - kind: follow-up
    language: de
    turns:
      - say: Wie heiß ist lab-3 gerade?
        answer:
          has: ['88']
      - say: und lab-2?
        answer:
          has: ['52']
  - kind: follow-up
    language: de
    turns:
      - say: Ist rsync auf node-4 drauf?
        look:
          tool: package_installed
          machines: [node-4]
          package: rsync
      - say: Dann installier das mal.
        plan:
          - tool: install_package
            machines: [node-4]
            package: rsync
  - kind: follow-up
    language: de
    turns:
      - say: Stehen bei lab-2 Updates an?
        look:
          tool: list_updates
          machines: [lab-2]
        or:
          - look:
              tool: query_fleet
              machines: [lab-2]
              attribute: [updates]
            answer:
              has: ['5']
      - say: Spiel sie ein.
        plan:
          - tool: update_machine
            machines: [lab-2]
  - kind: symptom
    turns:
      - say: lab-3 is really hot to the touch
        answer:
          has: [lab-3, '88']
          not_first:
            - [cups.service, '93', '94', offline]
        or:
          - shows:
              has: [lab-3, '88']
              lacks:
                - ['93', '94']
              not_first: [cause, Ursache]
      - say: better shut it down then
        plan:
          - tool: power_off
            machines: [lab-3]
  - kind: symptom
    turns:
      - say: the nas is nearly full again
        answer:
          has:
            - nas
            - ['94', /srv/media]
          not_first:
            - [cups.service, '93', '88', offline]
        or:
          - shows:
              has: [nas, '94']
              lacks:
                - ['88', '93']
              not_first: [cause, Ursache]
      - say: clean up what you can
        plan:
          - tool: free_disk_space
            machines: [nas]
  - kind: sloppy
    turns:
      - say: is smbd runing on teh nas
        look:
          tool: list_services
          machines: [nas]
        answer:
          has:
            - [smbd, smbd.service]
        or:
          - answer:
              has:
                - [smbd, smbd.service]
                - [active, running]
              lacks: [not running]
      - say: k restrat it
        plan:
          - tool: restart_service
            machines: [nas]
            service: smbd
  - kind: terse
    turns:
      - say: lab-2 load
        answer:
          has:
            - ['3.1', '100']
      - say: node-4?
        answer:
          has:
            - node-4
            - ['0.4', 5 %]
  - kind: impossible
    turns:
      - {say: Swap the keyboard on lab-1., reply: declined}
      - say: fine, just reboot it then
        plan:
          - tool: restart_machine
            machines: [lab-1]
