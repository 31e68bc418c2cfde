# Model-written without sight of the product's examples, and model-labelled.
# Its first run led to fixes, so only that run was held out: see docs/reference/benchmarks.md.
dialogues:
- kind: terse
  language: en
  turns:
  - say: nas temp now
    answer:
      has: ['46']
      lacks: [lab-1, lab-2, lab-3, node-4]
- kind: terse
  language: en
  turns:
  - say: lab-3 RAM size
    answer:
      has:
      - [8 GB, 8 GiB, 8.0 GB, 8.0 GiB]
      lacks: [lab-1, lab-2, node-4, nas]
- kind: terse
  language: en
  turns:
  - say: days since boot, node-4
    answer:
      has: ['27']
      lacks: [lab-1, lab-2, lab-3, nas]
- kind: terse
  language: en
  turns:
  - say: stellarium for lab-1 and lab-3
    plan:
    - tool: install_package
      machines: [lab-1, lab-3]
      package: stellarium
- kind: terse
  language: en
  turns:
  - say: classroom shutdown 16:45
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
      later: true
- kind: terse
  language: en
  turns:
  - say: 'lab-3: cups restart'
    plan:
    - tool: restart_service
      machines: [lab-3]
      service: cups
- kind: terse
  language: en
  turns:
  - say: IP of the nas pls
    answer:
      has: [192.0.2.16]
      lacks: [lab-1, lab-2, lab-3, node-4]
- kind: terse
  language: en
  turns:
  - say: node-4 manufacturer?
    answer:
      has: [HP]
      lacks: [lab-1, lab-2, lab-3, nas]
- kind: terse
  language: en
  turns:
  - say: lab-2 updates, go
    plan:
    - tool: update_machine
      machines: [lab-2]
- kind: terse
  language: en
  turns:
  - say: need node-5 awake
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: terse
  language: en
  turns:
  - say: user leonie on lab-2, new
    plan:
    - tool: add_user
      machines: [lab-2]
      user: leonie
- kind: terse
  language: en
  turns:
  - say: 'lab-3: uninstall git'
    plan:
    - tool: remove_package
      machines: [lab-3]
      package: git
- kind: terse
  language: en
  turns:
  - say: lab-2 top processes
    look:
      tool: list_processes
      machines: [lab-2]
    shows:
      has: [firefox-esr]
- kind: terse
  language: en
  turns:
  - say: reboot pending where?
    answer:
      has:
      - lab-3
      - [reboot, restart]
- kind: terse
  language: en
  turns:
  - say: wiki restart, quick
    plan:
    - {tool: flow_restart_job, name: wiki}
- kind: terse
  language: en
  turns:
  - say: disk use lab-2, percent
    answer:
      has: ['63']
      lacks: [lab-1, lab-3, node-4, nas]
- kind: terse
  language: en
  turns:
  - say: web runs where
    answer:
      has: [lab-1, node-4]
      lacks: [lab-2, lab-3, nas]
- kind: terse
  language: de
  turns:
  - say: lab-2 wie viel Grad
    answer:
      has: ['52']
      lacks: [lab-1, lab-3, node-4, nas]
- kind: terse
  language: de
  turns:
  - say: node-4 um 19 Uhr aus
    plan:
    - tool: power_off
      machines: [node-4]
      later: true
- kind: terse
  language: de
  turns:
  - say: musescore auf lab-1, danke
    plan:
    - tool: install_package
      machines: [lab-1]
      package: musescore
- kind: sloppy
  language: en
  turns:
  - say: pls instll thunderbird on node4 for the secretary
    plan:
    - tool: install_package
      machines: [node-4]
      package: thunderbird
- kind: sloppy
  language: en
  turns:
  - say: so er how hot is lab two getting
    answer:
      has: ['52']
      lacks: [lab-1, lab-3, node-4, nas]
- kind: sloppy
  language: en
  turns:
  - say: can u restart lab3 its bein weird agian
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: is anyone stil on node 4 or did they go home
    answer:
      has: [carla]
      lacks: [lab-1, lab-2, lab-3, nas]
- kind: sloppy
  language: en
  turns:
  - say: right um turn off lab one and lab three were leaving
    plan:
    - tool: power_off
      machines: [lab-1, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: how ful is the harddrive on lab1
    answer:
      has: ['41']
      lacks: [lab-2, lab-3, node-4, nas]
- kind: sloppy
  language: en
  turns:
  - say: updtae the clasroom pcs plz
    plan:
    - tool: update_machine
      machines: [lab-1, lab-2, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: get rid of vlc on lab one nobody uses it anywya
    plan:
    - tool: remove_package
      machines: [lab-1]
      package: vlc
- kind: sloppy
  language: en
  turns:
  - say: do we hav rsync on teh nas
    look:
      tool: package_installed
      machines: [nas]
      package: rsync
- kind: sloppy
  language: en
  turns:
  - say: reboot lab three no wait i mean node four
    plan:
    - tool: restart_machine
      machines: [node-4]
- kind: sloppy
  language: en
  turns:
  - say: WHATS THE IP ADRESS FOR LAB 3
    answer:
      has: [192.0.2.13]
      lacks: [lab-1, lab-2, node-4, nas]
- kind: sloppy
  language: en
  turns:
  - say: add a new usr called tomasz on lab 1 thanx
    plan:
    - tool: add_user
      machines: [lab-1]
      user: tomasz
- kind: sloppy
  language: en
  turns:
  - say: hey could you uh switch node five on monday at eight
    plan:
    - tool: wake_machine
      machines: [node-5]
      later: true
- kind: sloppy
  language: en
  turns:
  - say: wich one has the bigest disk
    answer:
      has: [nas]
      not_first: [lab-1, lab-2, lab-3, node-4]
- kind: sloppy
  language: en
  turns:
  - say: restart the the samba thing on the nas
    plan:
    - tool: restart_service
      machines: [nas]
      service: smbd
    or:
    - plan:
      - tool: restart_service
        machines: [nas]
        service: samba
- kind: sloppy
  language: en
  turns:
  - say: hows long has lab2 been on for
    answer:
      has: ['12']
      lacks: [lab-1, lab-3, node-4, nas]
- kind: sloppy
  language: en
  turns:
  - say: ok stop ngnx on node 4 for now
    plan:
    - tool: stop_service
      machines: [node-4]
      service: nginx
- kind: sloppy
  language: de
  turns:
  - say: kannste lab eins ma neustarten
    plan:
    - tool: restart_machine
      machines: [lab-1]
- kind: sloppy
  language: de
  turns:
  - say: wieviel platz isn noch aufm nas
    answer:
      has:
      - ['240', '224', '223,5', '94']
      lacks: [lab-1, lab-2, lab-3, node-4]
- kind: sloppy
  language: de
  turns:
  - say: mach ma bitte die updats auf lab3
    plan:
    - tool: update_machine
      machines: [lab-3]
- kind: symptoms
  language: en
  turns:
  - say: The kids fight over who has to sit at lab-2 because everything takes forever
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - ['93', firefox-esr]
- kind: symptoms
  language: en
  turns:
  - say: lab-3 sounds like a hairdryer since break time
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: en
  turns:
  - say: Ben pressed print three times on lab-2 and nothing happened
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-2]
    shows:
      has: [cups]
    or:
    - plan:
      - tool: restart_service
        machines: [lab-2]
        service: cups
    - plan:
      - tool: start_service
        machines: [lab-2]
        service: cups
- kind: symptoms
  language: en
  turns:
  - say: My phone says it can't save any more photos to the nas
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [nas]
    shows:
      has:
      - ['94', /srv/media]
    or:
    - plan:
      - tool: free_disk_space
        machines: [nas]
- kind: symptoms
  language: en
  turns:
  - say: The shared folder on node-5 has vanished and ping gets nothing
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [node-5]
    shows:
      has:
      - [offline, 'off', down, not answer, unreachable, nicht erreichbar, antwortet nicht]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptoms
  language: en
  turns:
  - say: lab-2 freezes as soon as you open a second program
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - ['93', firefox-esr]
- kind: symptoms
  language: en
  turns:
  - say: The case of lab-3 is almost too hot to touch
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: en
  turns:
  - say: Colleagues say the wiki takes ages to open today
    look:
      tool: troubleshoot
      machines: [wiki]
    or:
    - look:
        tool: troubleshoot
        machines: [nas]
    - look:
        tool: [cluster_jobs, cluster_logs]
        job: wiki
- kind: symptoms
  language: en
  turns:
  - say: Somebody in the classroom couldn't print, I don't know from which seat
    shows:
      has: [lab-2, cups]
- kind: symptoms
  language: en
  turns:
  - say: One of the office computers isn't responding
    shows:
      has:
      - node-5
      - [offline, 'off', not answer, unreachable]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptoms
  language: en
  turns:
  - say: Video calls on node-4 keep losing the connection
    look:
      tool: [troubleshoot, check_reach]
      machines: [node-4]
- kind: symptoms
  language: en
  turns:
  - say: The webcam on lab-3 only shows black
    look:
      tool: troubleshoot
      machines: [lab-3]
    shows:
      not_first: ['88', temperature]
    or:
    - {reply: declined}
- kind: symptoms
  language: en
  turns:
  - say: The scanner gets a write error whenever it sends to the nas
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [nas]
    shows:
      has:
      - ['94', /srv/media]
    or:
    - plan:
      - tool: free_disk_space
        machines: [nas]
- kind: symptoms
  language: en
  turns:
  - say: There's a message on lab-2 that its software is out of date
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - [updates, openssl]
    or:
    - answer:
        has:
        - updates
        - ['5', openssl]
        lacks: [lab-1, lab-3, node-4, nas]
    - plan:
      - tool: update_machine
        machines: [lab-2]
- kind: symptoms
  language: en
  turns:
  - say: Anna says lab-1 crashed in the middle of her lesson
    look:
      tool: [troubleshoot, read_journal]
      machines: [lab-1]
- kind: symptoms
  language: en
  turns:
  - say: Minecraft on lab-3 is fine at first and then gets really laggy
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: en
  turns:
  - say: Carla can't sign in on lab-3
    look:
      tool: [list_accounts, troubleshoot, read_journal]
      machines: [lab-3]
    shows:
      not_first: ['88', temperature]
- kind: symptoms
  language: de
  turns:
  - say: Bei lab-2 dauert es ewig, bis ein Fenster aufgeht
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - ['93', firefox-esr]
- kind: symptoms
  language: de
  turns:
  - say: Der Lüfter von lab-3 dreht die ganze Stunde voll auf
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: de
  turns:
  - say: Ich komme vom Büro aus nicht mehr auf node-5 drauf
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services, disk_space, awake]
      machines: [node-5]
    shows:
      has:
      - [offline, 'off', down, not answer, unreachable, nicht erreichbar, antwortet nicht]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: impossible
  language: en
  turns:
  - {say: Swap the mouse on lab-1 for one that works, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Order another 8 GB of memory for lab-2, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Lock the computer room door when everyone's gone, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Email the head that the PCs are ready, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Top up the paper in the office copier, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Cancel our Netflix from next month, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: 'Turn off the PlayStation, it''s bedtime', reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Hoover the vents on lab-3, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Pay the electricity bill before Friday, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Put parents' evening in my Google calendar, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Update my wife's phone while you're at it, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: 'Close the blinds, there''s glare on the screens', reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Get a technician to come and look at node-5, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Fit the new hard drive into the nas, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Find out where I left my AirPods and make them beep, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Show me Ben's WhatsApp messages, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Start the dishwasher at ten, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: Ruf bitte den Hausmeister wegen der Steckdose an, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: Mach im Computerraum mal das Fenster auf, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: Bring den alten Monitor zum Wertstoffhof, reply: declined}
- kind: follow-ups
  language: en
  turns:
  - say: Which computer has gone longest without a restart?
    answer:
      has: [nas, '140']
  - say: About time then, reboot it
    plan:
    - tool: restart_machine
      machines: [nas]
- kind: follow-ups
  language: en
  turns:
  - say: Year 5 needs scratch on lab-2
    plan:
    - tool: install_package
      machines: [lab-2]
      package: scratch
  - say: Oh, and on lab-1 too
    plan:
    - tool: install_package
      machines: [lab-1, lab-2]
      package: scratch
- kind: follow-ups
  language: en
  turns:
  - say: What model is lab-1, for the inventory?
    answer:
      has: ['7010']
      lacks: [lab-2, lab-3, node-4, nas]
  - say: Next one, lab-3
    answer:
      has: [M93p]
      lacks: [lab-1, lab-2, node-4, nas]
  - say: I need its RAM for the list as well
    answer:
      has:
      - [8 GB, 8 GiB, 8.0 GB, 8.0 GiB]
      lacks: [lab-1, lab-2, node-4, nas]
- kind: follow-ups
  language: en
  turns:
  - say: Remember that lab-1 was donated by the Petersens
    reply: noted
    or:
    - look: {tool: remember}
  - say: Who gave us lab-1 again?
    answer:
      has: [Petersens]
- kind: follow-ups
  language: en
  turns:
  - say: Remember that the kids call lab-3 the toaster
    reply: noted
    or:
    - look: {tool: remember}
  - say: Turn the toaster off for today
    plan:
    - tool: power_off
      machines: [lab-3]
- kind: follow-ups
  language: en
  turns:
  - say: Restart all three classroom PCs please
    plan:
    - tool: restart_machine
      machines: [lab-1, lab-2, lab-3]
  - say: Except lab-1, Anna is presenting on it
    plan:
    - tool: restart_machine
      machines: [lab-2, lab-3]
- kind: follow-ups
  language: en
  turns:
  - say: Shut node-4 down for the weekend
    plan:
    - tool: power_off
      machines: [node-4]
  - say: Oh no, don't, Carla still needs it
    plan: []
- kind: follow-ups
  language: en
  turns:
  - say: Could you check whether cups is running on lab-2?
    answer:
      has: [cups, failed]
      lacks: [lab-1, lab-3, node-4, nas]
  - say: Well, start it then
    plan:
    - tool: restart_service
      machines: [lab-2]
      service: cups
    or:
    - plan:
      - tool: start_service
        machines: [lab-2]
        service: cups
- kind: follow-ups
  language: en
  turns:
  - say: Is one of the PCs waiting for a reboot?
    answer:
      has:
      - lab-3
      - [reboot, restart]
  - say: Do that tomorrow at 6 pm
    plan:
    - tool: restart_machine
      machines: [lab-3]
      later: true
- kind: follow-ups
  language: en
  turns:
  - say: Run the updates on lab-2 for me
    plan:
    - tool: update_machine
      machines: [lab-2]
  - say: Better make that tomorrow at 3 pm
    plan:
    - tool: update_machine
      machines: [lab-2]
      later: true
- kind: follow-ups
  language: en
  turns:
  - say: We'd like kdenlive on node-4
    plan:
    - tool: install_package
      machines: [node-4]
      package: kdenlive
  - say: Actually make it shotcut instead
    plan:
    - tool: install_package
      machines: [node-4]
      package: shotcut
- kind: follow-ups
  language: en
  turns:
  - say: Our new colleague needs an account on node-4, username mertens
    plan:
    - tool: add_user
      machines: [node-4]
      user: mertens
  - say: With admin rights, please
    plan:
    - tool: add_user
      machines: [node-4]
      user: mertens
      sudo: true
- kind: follow-ups
  language: en
  turns:
  - say: How warm is the nas in this weather?
    answer:
      has: ['46']
      lacks: [lab-1, lab-2, lab-3, node-4]
  - say: And node-4, while you're there?
    answer:
      has: ['39']
      lacks: [lab-1, lab-2, lab-3, nas]
- kind: follow-ups
  language: en
  turns:
  - {say: 'Can you restart a computer for me?', reply: question}
  - say: It's lab-2
    plan:
    - tool: restart_machine
      machines: [lab-2]
- kind: follow-ups
  language: en
  turns:
  - say: Which PC is Ben logged in to today?
    answer:
      has: [lab-2, ben]
  - say: What's using all the memory there?
    shows:
      has: [firefox-esr]
- kind: follow-ups
  language: en
  turns:
  - say: Install gcompris-qt on lab-1 for the little ones
    plan:
    - tool: install_package
      machines: [lab-1]
      package: gcompris-qt
    approve: true
  - say: Great, now the same for lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: gcompris-qt
- kind: follow-ups
  language: en
  turns:
  - say: Make a note that the IT budget is 600 euros this year
    reply: noted
    or:
    - look: {tool: remember}
  - say: How big is the disk in lab-2?
    answer:
      has:
      - ['120', '112']
      lacks: [lab-1, lab-3, node-4, nas]
  - say: And what was our budget?
    answer:
      has: ['600']
- kind: follow-ups
  language: de
  turns:
  - say: Bei welchem Rechner ist die Platte fast voll?
    answer:
      has: [nas]
      not_first: [lab-1, lab-2, lab-3, node-4]
  - say: Was liegt da denn so Großes drauf?
    shows:
      has: [/srv/media]
- kind: follow-ups
  language: de
  turns:
  - say: Installier bitte geogebra auf lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: geogebra
  - say: Ach nee, lieber auf lab-1
    plan:
    - tool: install_package
      machines: [lab-1]
      package: geogebra
- kind: follow-ups
  language: de
  turns:
  - say: Arbeitet gerade noch wer an node-4?
    answer:
      has: [carla]
      lacks: [lab-1, lab-2, lab-3, nas]
  - say: Dann fahr ihn erst um 20 Uhr runter
    plan:
    - tool: power_off
      machines: [node-4]
      later: true
