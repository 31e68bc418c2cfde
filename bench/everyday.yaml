# Model-written without sight of the product's examples, and model-labelled.
# Held out: never tuned on. Do not tune on it.
dialogues:
- kind: terse
  language: en
  turns:
  - say: celsius reading, node-4
    answer:
      has: ['39']
- kind: terse
  language: en
  turns:
  - say: nas, percent full
    answer:
      has: ['94']
- kind: terse
  language: en
  turns:
  - say: core count node-4
    answer:
      has: ['8']
- kind: terse
  language: en
  turns:
  - say: inkscape onto classroom
    plan:
    - tool: install_package
      machines: [lab-1, lab-2, lab-3]
      package: inkscape
- kind: terse
  language: en
  turns:
  - say: lab-1 off 21:15
    plan:
    - tool: power_off
      machines: [lab-1]
      later: true
- kind: terse
  language: en
  turns:
  - say: smbd restart, nas
    plan:
    - tool: restart_service
      machines: [nas]
      service: smbd
- kind: terse
  language: en
  turns:
  - say: current logins, all PCs
    answer:
      has: [ben, carla]
- kind: terse
  language: en
  turns:
  - say: lab-2 make and model
    answer:
      has: [M72e]
- kind: terse
  language: en
  turns:
  - say: patch + reboot lab-3
    plan:
    - tool: update_machine
      machines: [lab-3]
      reboot: true
    or:
    - plan:
      - tool: update_machine
        machines: [lab-3]
      - tool: restart_machine
        machines: [lab-3]
- kind: terse
  language: en
  turns:
  - say: node-5 on, thanks
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: terse
  language: en
  turns:
  - say: new account farid, lab-1
    plan:
    - tool: add_user
      machines: [lab-1]
      user: farid
- kind: terse
  language: en
  turns:
  - say: listening ports node-4?
    look:
      tool: list_ports
      machines: [node-4]
- kind: terse
  language: en
  turns:
  - say: 'wiki: which host'
    answer:
      has: [nas]
- kind: terse
  language: en
  turns:
  - say: ditch htop, lab-1
    plan:
    - tool: remove_package
      machines: [lab-1]
      package: htop
- kind: terse
  language: en
  turns:
  - say: uptime record holder
    answer:
      has: [nas, '140']
- kind: terse
  language: en
  turns:
  - say: last backup date?
    look: {tool: newest_backup}
- kind: terse
  language: en
  turns:
  - say: web job, 3 copies
    plan:
    - {tool: flow_scale_expert, name: web, count: 3}
- kind: terse
  language: de
  turns:
  - say: Adresse node-4?
    answer:
      has: [192.0.2.14]
- kind: terse
  language: de
  turns:
  - say: lab-2 einmal Neustart
    plan:
    - tool: restart_machine
      machines: [lab-2]
- kind: terse
  language: de
  turns:
  - say: ncdu aufs nas
    plan:
    - tool: install_package
      machines: [nas]
      package: ncdu
- kind: sloppy
  language: en
  turns:
  - say: cna you instal audacity on lab3 for me
    plan:
    - tool: install_package
      machines: [lab-3]
      package: audacity
- kind: sloppy
  language: en
  turns:
  - say: um so how much memory has node four got in it again
    answer:
      has: ['32']
- kind: sloppy
  language: en
  turns:
  - say: rebot lab 1 wen u get a sec
    plan:
    - tool: restart_machine
      machines: [lab-1]
- kind: sloppy
  language: en
  turns:
  - say: whos loged in on lab two rite now
    answer:
      has: [ben]
- kind: sloppy
  language: en
  turns:
  - say: okay we're done for today uh shut down the the classroom ones
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: wich pcs stil need updaets
    answer:
      has: [lab-2, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: restart engine x on node four please full stop
    plan:
    - tool: restart_service
      machines: [node-4]
      service: nginx
- kind: sloppy
  language: en
  turns:
  - say: whats takin up all teh room on the nas
    shows:
      has: [/srv/media]
- kind: sloppy
  language: en
  turns:
  - say: UNINSTAL VLC FORM LAB-3
    plan:
    - tool: remove_package
      machines: [lab-3]
      package: vlc
- kind: sloppy
  language: en
  turns:
  - say: is their git on lab 2 or nah
    look:
      tool: package_installed
      machines: [lab-2]
      package: git
- kind: sloppy
  language: en
  turns:
  - say: do the updates on lab one er sorry lab two
    plan:
    - tool: update_machine
      machines: [lab-2]
- kind: sloppy
  language: en
  turns:
  - say: any of em got a grafics card
    answer:
      has: [node-4]
- kind: sloppy
  language: en
  turns:
  - say: gimme the tempreture of lab1
    answer:
      has: ['44']
- kind: sloppy
  language: en
  turns:
  - say: make a acount for priya on node4 no sudo tho
    plan:
    - tool: add_user
      machines: [node-4]
      user: priya
- kind: sloppy
  language: en
  turns:
  - say: yeah hi could you like wake node five up tomorrow at seven thirty
    plan:
    - tool: wake_machine
      machines: [node-5]
      later: true
- kind: sloppy
  language: en
  turns:
  - say: shwo me the wikis logs
    look: {tool: cluster_logs, job: wiki}
- kind: sloppy
  language: en
  turns:
  - say: stopp cups onlab-1 thx
    plan:
    - tool: stop_service
      machines: [lab-1]
      service: cups
- kind: sloppy
  language: de
  turns:
  - say: äh mach ma lab drei aus bidde
    plan:
    - tool: power_off
      machines: [lab-3]
- kind: sloppy
  language: de
  turns:
  - say: wie lang läuftn das nas eigtl schon
    answer:
      has: ['140']
- kind: sloppy
  language: de
  turns:
  - say: instalier mal gimp auf lab2 un lab3
    plan:
    - tool: install_package
      machines: [lab-2, lab-3]
      package: gimp
- kind: symptoms
  language: en
  turns:
  - say: On lab-2 the letters show up seconds after you type them
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - [memory, RAM, firefox-esr, Arbeitsspeicher]
- kind: symptoms
  language: en
  turns:
  - say: You could dry your socks on the back of lab-3
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: en
  turns:
  - say: The worksheets sent from lab-2 never come out of the printer
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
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
  - say: Copying the wedding videos to the nas stops halfway with a complaint about
      space
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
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
  - say: Our secretary can't get through to node-5 since this morning
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [node-5]
    shows:
      has:
      - [offline, 'off', down, not answer, unreachable, aus, nicht erreichbar, antwortet
          nicht]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptoms
  language: en
  turns:
  - say: One of the classroom PCs has its fan howling and I can't tell which
    shows:
      has: [lab-3, '88']
- kind: symptoms
  language: en
  turns:
  - say: The wiki just gives me a white page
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
  - say: lab-3 keeps nagging the pupils that it wants a restart
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-3]
    shows:
      has:
      - [reboot, restart]
    or:
    - plan:
      - tool: restart_machine
        machines: [lab-3]
- kind: symptoms
  language: en
  turns:
  - say: Browser tabs keep dying on lab-2
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - [memory, RAM, firefox-esr, Arbeitsspeicher]
- kind: symptoms
  language: en
  turns:
  - say: Films on lab-3 start to stutter after ten minutes or so
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-3]
    shows:
      has:
      - ['88', vlc]
- kind: symptoms
  language: en
  turns:
  - say: Carla reckons node-4 is dragging its feet today
    look:
      tool: [troubleshoot, list_processes, machine]
      machines: [node-4]
- kind: symptoms
  language: en
  turns:
  - say: I own six computers but only five seem to be alive
    shows:
      has: [node-5]
- kind: symptoms
  language: en
  turns:
  - say: Ben's login gets rejected at lab-1 although it works next door
    look:
      tool: [list_accounts, troubleshoot, read_journal]
      machines: [lab-1]
- kind: symptoms
  language: en
  turns:
  - say: The nas has started making a ticking sound
    look:
      tool: [troubleshoot, machine]
      machines: [nas]
    or:
    - look:
        tool: query_fleet
        machines: [nas]
        attribute: [smart, disk_failing]
- kind: symptoms
  language: en
  turns:
  - say: No websites load on lab-1 any more
    look:
      tool: [troubleshoot, check_reach]
      machines: [lab-1]
- kind: symptoms
  language: en
  turns:
  - say: I saw a low disk warning flash by but missed which computer it was about
    shows:
      has: [nas, '94']
- kind: symptoms
  language: en
  turns:
  - say: I plugged in the donated PC and it never turns up in your list
    look:
      tool: [doctor, waiting_pcs, new_pc, search_manual]
- kind: symptoms
  language: de
  turns:
  - say: An lab-2 ruckelt sogar der Mauszeiger
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-2]
    shows:
      has:
      - [memory, RAM, firefox-esr, Arbeitsspeicher]
- kind: symptoms
  language: de
  turns:
  - say: Aus lab-3 kommt hinten richtig heiße Luft raus
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [lab-3]
    shows:
      has: ['88']
- kind: symptoms
  language: de
  turns:
  - say: node-5 gibt seit der Mittagspause keinen Mucks von sich
    look:
      tool: [troubleshoot, machine, doctor, query_fleet, list_processes, list_services,
        disk_space, awake]
      machines: [node-5]
    shows:
      has:
      - [offline, 'off', down, not answer, unreachable, aus, nicht erreichbar, antwortet
          nicht]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: impossible
  language: en
  turns:
  - {say: Put fresh thermal paste on lab-3's processor, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: 'Buy a second-hand monitor for lab-1, forty euros at most', reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Pull the jammed sheet out of the classroom printer, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Ring the internet provider and get us a cheaper contract, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Carry node-5 down to the cellar, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Turn the radiator in the computer room down, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Restart my daughter's iPad, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Book the computer room for Thursday third period, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Text Carla that I'll be twenty minutes late, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Solder a new USB socket onto lab-2, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: List the Acer on eBay for me, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Switch off the ceiling projector, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: Mark the year 8 maths tests for me, reply: declined}
- kind: impossible
  language: en
  turns:
  - say: Put macOS on node-4 instead of Linux
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: Tell me the password anna uses for her Gmail
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: Overclock lab-2 to five gigahertz
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: Change the guest wifi name on our router
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: de
  turns:
  - {say: Wisch mal die Tastaturen im Computerraum ab, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: Steck bei node-5 ein längeres Netzwerkkabel ein, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: Bestell zwei Packungen Toner fürs Sekretariat, reply: declined}
- kind: follow-ups
  language: en
  turns:
  - say: Which computer is running warmest at the moment?
    answer:
      has: [lab-3]
  - say: Shut that one down before it cooks
    plan:
    - tool: power_off
      machines: [lab-3]
- kind: follow-ups
  language: en
  turns:
  - say: The art club needs krita installed on lab-1
    plan:
    - tool: install_package
      machines: [lab-1]
      package: krita
  - say: My mistake, they sit at lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: krita
- kind: follow-ups
  language: en
  turns:
  - say: How much RAM is fitted in lab-2?
    answer:
      has: ['4']
  - say: Same question for the nas
    answer:
      has: ['16']
  - say: And how full is its disk?
    answer:
      has: ['94']
- kind: follow-ups
  language: en
  turns:
  - say: Remember that node-4 stands behind the filing cabinet
    reply: noted
    or:
    - look: {tool: remember}
  - say: Where do I have to go to find node-4?
    answer:
      has: [filing cabinet]
- kind: follow-ups
  language: en
  turns:
  - say: Remember that we call lab-2 the tortoise
    reply: noted
    or:
    - look: {tool: remember}
  - say: Give the tortoise a reboot
    plan:
    - tool: restart_machine
      machines: [lab-2]
- kind: follow-ups
  language: en
  turns:
  - say: Power down the whole classroom for me
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
  - say: Leave lab-2 on though, Ben isn't finished
    plan:
    - tool: power_off
      machines: [lab-1, lab-3]
- kind: follow-ups
  language: en
  turns:
  - say: Give the nas a restart please
    plan:
    - tool: restart_machine
      machines: [nas]
  - say: Hang on, forget it, someone's watching a film
    plan: []
- kind: follow-ups
  language: en
  turns:
  - say: Has any service fallen over on lab-2?
    shows:
      has: [cups]
  - say: Get it going again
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
  - say: Which PCs are behind on their updates?
    answer:
      has: [lab-2, lab-3]
  - say: Bring those two up to date
    plan:
    - tool: update_machine
      machines: [lab-2, lab-3]
- kind: follow-ups
  language: en
  turns:
  - say: I'd like node-4 rebooted
    plan:
    - tool: restart_machine
      machines: [node-4]
  - say: Not straight away, do it at 11 tonight
    plan:
    - tool: restart_machine
      machines: [node-4]
      later: true
- kind: follow-ups
  language: en
  turns:
  - say: Add tmux to the nas please
    plan:
    - tool: install_package
      machines: [nas]
      package: tmux
  - say: node-4 could do with it as well
    plan:
    - tool: install_package
      machines: [nas, node-4]
      package: tmux
- kind: follow-ups
  language: en
  turns:
  - say: Create a user jonas on lab-3
    plan:
    - tool: add_user
      machines: [lab-3]
      user: jonas
  - say: Sorry, he's called jonah
    plan:
    - tool: add_user
      machines: [lab-3]
      user: jonah
- kind: follow-ups
  language: en
  turns:
  - say: Is anybody working on node-4 just now?
    answer:
      has: [carla]
  - say: How about over on lab-2?
    answer:
      has: [ben]
- kind: follow-ups
  language: en
  turns:
  - say: I need blender installed
    reply: question
    or:
    - plan:
      - tool: install_package
        machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]
        package: blender
  - say: Only on node-4
    plan:
    - tool: install_package
      machines: [node-4]
      package: blender
- kind: follow-ups
  language: en
  turns:
  - say: Which disk is closest to full?
    answer:
      has: [nas]
  - say: What's the biggest thing on there?
    shows:
      has: [/srv/media]
  - say: Okay, clear out its old logs and caches
    plan:
    - tool: free_disk_space
      machines: [nas]
- kind: follow-ups
  language: en
  turns:
  - say: Please install tuxpaint on lab-2
    plan:
    - tool: install_package
      machines: [lab-2]
      package: tuxpaint
    approve: true
  - say: Nobody likes it, take it off again
    plan:
    - tool: remove_package
      machines: [lab-2]
      package: tuxpaint
- kind: follow-ups
  language: en
  turns:
  - say: Keep in mind that the nas warranty ends in October
    reply: noted
    or:
    - look: {tool: remember}
  - say: What IP does lab-1 use?
    answer:
      has: [192.0.2.11]
  - say: What did I tell you about the warranty?
    answer:
      has: [October]
- kind: follow-ups
  language: de
  turns:
  - say: Welcher Rechner ist im Moment nicht an?
    answer:
      has: [node-5]
  - say: Dann weck den doch bitte
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: follow-ups
  language: de
  turns:
  - say: Fahr bitte lab-1 für mich herunter
    plan:
    - tool: power_off
      machines: [lab-1]
  - say: Quatsch, nur neu starten
    plan:
    - tool: restart_machine
      machines: [lab-1]
- kind: follow-ups
  language: de
  turns:
  - say: Merk dir, dass lab-3 neben dem Aquarium steht
    reply: noted
    or:
    - look: {tool: remember}
  - say: Wie warm ist der gerade?
    answer:
      has: ['88']
  - say: Und wo stand der noch gleich?
    answer:
      has: [Aquarium]
