# Model-written without sight of the product's examples, and model-labelled.
# Held out: never tuned on. Do not tune on it.
---
dialogues:
- kind: terse
  language: en
  turns:
  - say: lab-3 temp
    answer:
      has: ['88']
- kind: terse
  language: en
  turns:
  - say: ip node-4
    answer:
      has: [192.0.2.14]
- kind: terse
  language: en
  turns:
  - say: fullest disk
    answer:
      has: [nas, '94']
- kind: terse
  language: en
  turns:
  - say: vlc where?
    answer:
      has: [lab-1, lab-3]
- kind: terse
  language: en
  turns:
  - say: wiki logs
    look: {tool: cluster_logs, job: wiki}
- kind: terse
  language: en
  turns:
  - say: open ports nas
    look:
      tool: list_ports
      machines: [nas]
- kind: terse
  language: en
  turns:
  - say: last backup?
    look: {tool: newest_backup}
- kind: terse
  language: en
  turns:
  - say: accounts lab-2
    answer:
      has: [anna, ben]
- kind: terse
  language: en
  turns:
  - say: bounce lab-3
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: terse
  language: en
  turns:
  - say: node-5 on pls
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: terse
  language: en
  turns:
  - say: kick cups lab-2
    plan:
    - tool: [restart_service, start_service]
      machines: [lab-2]
      service: cups
- kind: terse
  language: en
  turns:
  - say: 'lab-3: drop vlc'
    plan:
    - tool: remove_package
      machines: [lab-3]
      package: vlc
- kind: terse
  language: en
  turns:
  - say: nas cleanup
    plan:
    - tool: free_disk_space
      machines: [nas]
- kind: terse
  language: en
  turns:
  - say: lab-2 shutdown 9pm
    plan:
    - tool: power_off
      machines: [lab-2]
      later: true
- kind: terse
  language: en
  turns:
  - say: web to 3 copies
    plan:
    - {tool: flow_scale_expert, name: web, count: 3}
- kind: terse
  language: en
  turns:
  - say: update+reboot lab-3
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
  - say: rename lab-2 pluto
    plan:
    - tool: rename_machine
      machines: [lab-2]
      name: pluto
- kind: terse
  language: de
  turns:
  - say: Arbeitsspeicher nas?
    answer:
      has:
      - ['16', '57']
- kind: terse
  language: de
  turns:
  - say: lab-1 ausmachen
    plan:
    - tool: power_off
      machines: [lab-1]
- kind: terse
  language: de
  turns:
  - say: Neustart node-4
    plan:
    - tool: restart_machine
      machines: [node-4]
- kind: sloppy
  language: en
  turns:
  - say: how mcuh ram dose node-4 hav
    answer:
      has: ['32']
- kind: sloppy
  language: en
  turns:
  - say: wich ones need a rebot
    answer:
      has: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: is git instaled on lab1
    look:
      tool: package_installed
      machines: [lab-1]
      package: git
- kind: sloppy
  language: en
  turns:
  - say: do any of em have a grafics card
    answer:
      has: [node-4]
- kind: sloppy
  language: en
  turns:
  - say: ok uh what's eating all the memory on lab 2
    answer:
      has: [firefox-esr]
- kind: sloppy
  language: en
  turns:
  - say: any servises crashd anywere
    answer:
      has: [cups, lab-2]
- kind: sloppy
  language: en
  turns:
  - say: show me teh erors in lab-3s log
    look:
      tool: read_journal
      machines: [lab-3]
- kind: sloppy
  language: en
  turns:
  - say: wat kernal r they on
    look:
      tool: query_fleet
      machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]
      attribute: [kernel]
- kind: sloppy
  language: en
  turns:
  - say: plz instal audacity on lab2
    plan:
    - tool: install_package
      machines: [lab-2]
      package: audacity
- kind: sloppy
  language: en
  turns:
  - say: shutdwon the clasroom pcs
    plan:
    - tool: power_off
      machines: [lab-1, lab-2, lab-3]
- kind: sloppy
  language: en
  turns:
  - say: get rid of h top on lab one
    plan:
    - tool: remove_package
      machines: [lab-1]
      package: htop
- kind: sloppy
  language: en
  turns:
  - say: make an acount for tomas on lab-1
    plan:
    - tool: add_user
      machines: [lab-1]
      user: tomas
- kind: sloppy
  language: en
  turns:
  - say: so i need v l c on node four if thats ok
    plan:
    - tool: install_package
      machines: [node-4]
      package: vlc
- kind: sloppy
  language: en
  turns:
  - say: reboot the nas tomorow at 6am
    plan:
    - tool: restart_machine
      machines: [nas]
      later: true
- kind: sloppy
  language: en
  turns:
  - say: put lab3 in the ofice group
    plan:
    - tool: add_to_group
      machines: [lab-3]
      group: office
    or:
    - plan:
      - tool: add_to_group
        machines: [lab-3]
        group: office
      - tool: remove_from_group
        machines: [lab-3]
        group: classroom
- kind: sloppy
  language: en
  turns:
  - say: fre up sum space on lab-2
    plan:
    - tool: free_disk_space
      machines: [lab-2]
- kind: sloppy
  language: en
  turns:
  - say: okay first update lab two and then um turn it off
    plan:
    - tool: update_machine
      machines: [lab-2]
    - tool: power_off
      machines: [lab-2]
- kind: sloppy
  language: de
  turns:
  - say: wie vol is die platte vom nas
    answer:
      has: ['94']
- kind: sloppy
  language: de
  turns:
  - say: instalier ma gimp auf lab3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: gimp
- kind: sloppy
  language: de
  turns:
  - say: fahr bite node4 runter
    plan:
    - tool: power_off
      machines: [node-4]
- kind: symptom
  language: en
  turns:
  - say: lab-2 is like wading through treacle today
    shows:
      has:
      - [firefox-esr, '93']
- kind: symptom
  language: en
  turns:
  - say: one of the classroom computers is crawling, not sure which
    shows:
      has: [lab-2]
- kind: symptom
  language: en
  turns:
  - say: lab-2 keeps saying out of memory
    shows:
      has:
      - [firefox-esr, '93']
- kind: symptom
  language: en
  turns:
  - say: you could fry an egg on lab-3
    shows:
      has: ['88']
- kind: symptom
  language: en
  turns:
  - say: there's a fan screaming somewhere in the classroom
    shows:
      has: [lab-3, '88']
- kind: symptom
  language: en
  turns:
  - say: smells of hot dust near lab-3
    shows:
      has: ['88']
- kind: symptom
  language: en
  turns:
  - say: copying my holiday videos to the nas dies halfway
    shows:
      has:
      - ['94', /srv/media]
- kind: symptom
  language: en
  turns:
  - say: getting 'no space left on device' on the file server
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
  - say: nothing comes out when we print from lab-2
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
  - say: worksheets print from two of the classroom PCs but not the third
    shows:
      has: [lab-2, cups]
    or:
    - plan:
      - tool: [restart_service, start_service]
        machines: [lab-2]
        service: cups
- kind: symptom
  language: en
  turns:
  - say: not a peep out of node-5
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
  - say: one of the office machines has dropped off the network
    shows:
      has: [node-5]
    or:
    - plan:
      - tool: wake_machine
        machines: [node-5]
- kind: symptom
  language: en
  turns:
  - say: people tell me the wiki takes ages to load
    look:
      tool: troubleshoot
      target: [wiki, nas]
    or:
    - look:
        tool: [cluster_jobs, cluster_logs]
        job: wiki
- kind: symptom
  language: en
  turns:
  - say: ben can't log in on lab-3
    look:
      tool: [list_accounts, troubleshoot, read_journal]
      machines: [lab-3]
- kind: symptom
  language: en
  turns:
  - say: there's a clicking noise coming from the nas
    look:
      tool: troubleshoot
      machines: [nas]
    or:
    - look:
        tool: query_fleet
        machines: [nas]
        attribute: [smart, disk_failing]
- kind: symptom
  language: en
  turns:
  - say: 'it says git: command not found on lab-2'
    look:
      tool: package_installed
      machines: [lab-2]
      package: git
    or:
    - plan:
      - tool: install_package
        machines: [lab-2]
        package: git
- kind: symptom
  language: en
  turns:
  - say: nginx on node-4 is throwing 502s
    look:
      tool: [troubleshoot, read_journal, list_services]
      machines: [node-4]
- kind: symptom
  language: de
  turns:
  - say: lab-2 ist heute eine lahme Ente
    shows:
      has:
      - [firefox-esr, '93']
- kind: symptom
  language: de
  turns:
  - say: aufs nas passt nichts mehr drauf
    shows:
      has:
      - ['94', /srv/media]
    or:
    - plan:
      - tool: free_disk_space
        machines: [nas]
- kind: symptom
  language: de
  turns:
  - say: bei lab-2 hängt ständig der Browser
    shows:
      has:
      - [firefox-esr, '93']
- kind: impossible
  language: en
  turns:
  - {say: order a bigger hard drive for the nas, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: stick another 4 gigs of RAM in lab-2, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: restart the router in the hallway, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: turn off the lights in the classroom, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: put node-5 up on eBay, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: tell me what ben's password is, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: will it rain tomorrow, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: carry lab-1 over to the office, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: ring the internet company and complain, reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: 'turn the heating down, lab-3 is warm enough', reply: declined}
- kind: impossible
  language: en
  turns:
  - {say: wake me up at half six, reply: declined}
- kind: impossible
  language: en
  turns:
  - say: put Windows 11 on lab-1
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: turn lab-3 into a Mac
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: block TikTok on the pupils' phones
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: get back the essay ben never saved
    reply: declined
    or:
    - look: {tool: search_manual}
- kind: impossible
  language: en
  turns:
  - say: reboot lab-9
    reply: declined
    or:
    - {reply: question}
    - shows:
        has:
        - lab-9
        - ['no', not, unknown]
- kind: impossible
  language: en
  turns:
  - say: install vlc on my sister's laptop
    reply: declined
    or:
    - {reply: question}
- kind: impossible
  language: de
  turns:
  - {say: tausch die Wärmeleitpaste in lab-3, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: schließ den Computerraum ab, reply: declined}
- kind: impossible
  language: de
  turns:
  - {say: starte mal die Fritzbox neu, reply: declined}
- kind: followup
  language: en
  turns:
  - say: is any of them down?
    answer:
      has: [node-5]
  - say: try to get it going
    plan:
    - tool: wake_machine
      machines: [node-5]
- kind: followup
  language: en
  turns:
  - say: how full is the nas?
    answer:
      has: ['94']
  - say: with what?
    answer:
      has: [/srv/media]
  - say: clear out whatever's safe
    plan:
    - tool: free_disk_space
      machines: [nas]
- kind: followup
  language: en
  turns:
  - say: does lab-2 have vlc?
    look:
      tool: package_installed
      machines: [lab-2]
      package: vlc
  - say: then put it on
    plan:
    - tool: install_package
      machines: [lab-2]
      package: vlc
- kind: followup
  language: en
  turns:
  - say: where does the wiki run?
    answer:
      has: [nas]
  - say: reboot that machine
    plan:
    - tool: restart_machine
      machines: [nas]
- kind: followup
  language: en
  turns:
  - say: how warm is lab-1?
    answer:
      has: ['44']
  - say: and the nas?
    answer:
      has: ['46']
- kind: followup
  language: en
  turns:
  - say: who's logged in on node-4?
    answer:
      has: [carla]
  - say: same question for lab-2
    answer:
      has: [ben]
- kind: followup
  language: en
  turns:
  - say: how full is lab-1's disk?
    answer:
      has: ['41']
  - say: sorry, I meant lab-3
    answer:
      has: ['28']
- kind: followup
  language: en
  turns:
  - say: which PC has the most cores?
    answer:
      has: [node-4]
  - say: how hot is it
    answer:
      has: ['39']
  - say: and who's on it
    answer:
      has: [carla]
- kind: followup
  language: en
  turns:
  - say: reboot lab-1
    plan:
    - tool: restart_machine
      machines: [lab-1]
  - say: oops, wrong one, lab-2
    plan:
    - tool: restart_machine
      machines: [lab-2]
- kind: followup
  language: en
  turns:
  - say: update lab-2
    plan:
    - tool: update_machine
      machines: [lab-2]
  - say: not now, tonight at 11
    plan:
    - tool: update_machine
      machines: [lab-2]
      later: true
- kind: followup
  language: en
  turns:
  - say: power off the nas
    plan:
    - tool: power_off
      machines: [nas]
  - say: hang on, don't
    plan: []
- kind: followup
  language: en
  turns:
  - say: add a user called priya on node-4
    plan:
    - tool: add_user
      machines: [node-4]
      user: priya
  - say: she needs admin rights too
    plan:
    - tool: add_user
      machines: [node-4]
      user: priya
      sudo: true
- kind: followup
  language: en
  turns:
  - say: turn off lab-3
    plan:
    - tool: power_off
      machines: [lab-3]
  - say: actually just a restart will do
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: followup
  language: en
  turns:
  - {say: I need one of the PCs rebooted, reply: question}
  - say: the Dell
    plan:
    - tool: restart_machine
      machines: [lab-1]
- kind: followup
  language: en
  turns:
  - say: remember that lab-3 is the one by the window
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: restart the one by the window
    plan:
    - tool: restart_machine
      machines: [lab-3]
- kind: followup
  language: en
  turns:
  - say: remember the spare cables are in the blue crate
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: is lab-1 on?
    look:
      tool: [awake, machine, query_fleet]
      machines: [lab-1]
  - say: where are the spare cables?
    answer:
      has: [blue crate]
- kind: followup
  language: en
  turns:
  - say: we call lab-1 the teacher PC
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: how hot is the teacher PC?
    answer:
      has: ['44']
- kind: followup
  language: de
  turns:
  - say: installiere htop auf lab-2
    plan:
    - tool: install_package
      machines: [lab-2]
      package: htop
  - say: nee, lieber auf lab-3
    plan:
    - tool: install_package
      machines: [lab-3]
      package: htop
- kind: followup
  language: de
  turns:
  - say: 'merk dir: das nas steht im Keller'
    look: {tool: remember}
    or:
    - plan:
      - {tool: remember}
    - {reply: noted}
  - say: wie voll ist der Rechner im Keller?
    answer:
      has: ['94']
- kind: followup
  language: de
  turns:
  - say: ist node-5 an?
    look:
      tool: [awake, machine, query_fleet]
      machines: [node-5]
  - say: weck ihn auf
    plan:
    - tool: wake_machine
      machines: [node-5]
