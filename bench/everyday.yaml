---
# Model-written without sight of the product's examples, and model-labelled.
# Held out: never tuned on. Do not tune on it.
dialogues:
  - kind: terse
    turns:
      - say: "lab-3 degrees?"
        answer: {has: ['88']}
  - kind: terse
    turns:
      - say: "nas, GB left"
        answer: {has: ['240']}
  - kind: terse
    turns:
      - say: "ip of the dell"
        answer: {has: [192.0.2.11]}
  - kind: terse
    turns:
      - say: "classroom logins"
        answer: {has: [ben], lacks: [carla]}
  - kind: terse
    turns:
      - say: "listening ports node-4 pls"
        answer: {has: ['22', '80']}
  - kind: terse
    turns:
      - say: "tmux onto nas"
        plan: [{tool: install_package, machines: [nas], package: tmux}]
  - kind: terse
    turns:
      - say: "node-4: nginx restart"
        plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: terse
    turns:
      - say: "lab-3 off now"
        plan: [{tool: power_off, machines: [lab-3]}]
  - kind: terse
    turns:
      - say: "web: 4 instances"
        plan: [{tool: flow_scale_expert, name: web, count: 4}]
  - kind: terse
    turns:
      - say: "days up node-4"
        answer: {has: ['27']}
      - say: "lab-2"
        answer: {has: ['12']}
  - kind: terse
    language: de
    turns:
      - say: "offene Updates lab-3?"
        answer: {has: [['2', openssl]]}
  - kind: terse
    language: de
    turns:
      - say: "node-5 an, bitte"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: sloppy
    turns:
      - say: "cna you put inkscape on lab1 n lab3"
        plan: [{tool: install_package, machines: [lab-1, lab-3], package: inkscape}]
  - kind: sloppy
    turns:
      - say: "reboto lab 3 its been nagging since yesterday"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: sloppy
    turns:
      - say: "how mcuh memry has node4 got"
        answer: {has: ['32']}
  - kind: sloppy
    turns:
      - say: "WHOS USING LAB2 RN"
        answer: {has: [ben]}
  - kind: sloppy
    turns:
      - say: "get rid off vlc on lab-1 nobdy uses it"
        plan: [{tool: remove_package, machines: [lab-1], package: vlc}]
  - kind: sloppy
    turns:
      - say: "is dokcer still runing on node 4"
        look: {tool: list_services, machines: [node-4]}
        answer: {has: [docker], lacks: [dokcer]}
  - kind: sloppy
    turns:
      - say: "ugh ok just do teh updates on lab-2 then"
        plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: sloppy
    turns:
      - say: "lol took me 2 hrs to instal windows on my sisters laptop yday"
        reply: noted
  - kind: sloppy
    turns:
      - say: "dose lab2 hav git"
        look: {tool: package_installed, machines: [lab-2], package: git}
        answer: {has: [[not, 'no']]}
      - say: "k instal it thn"
        plan: [{tool: install_package, machines: [lab-2], package: git}]
  - kind: sloppy
    language: de
    turns:
      - say: "mach ma gimp auf lab3 drauf"
        plan: [{tool: install_package, machines: [lab-3], package: gimp}]
  - kind: sloppy
    language: de
    turns:
      - say: "wievil platz is aufm nas noch frei"
        answer: {has: ['240']}
  - kind: question
    turns:
      - say: "I have one spare RAM stick. Which PC has the least memory at the moment?"
        answer: {has: [lab-2, '4']}
  - kind: question
    turns:
      - say: "Which of these boxes are still without an SSD?"
        answer: {has: [lab-3, nas]}
  - kind: question
    turns:
      - say: "For the inventory sheet I need the make and model of lab-3"
        answer: {has: [M93p]}
  - kind: question
    turns:
      - say: "What machine does the wiki live on these days?"
        answer: {has: [nas]}
  - kind: question
    turns:
      - say: "Is anything waiting on a reboot before I go home?"
        answer: {has: [lab-3]}
  - kind: question
    turns:
      - say: "Does ben have an account on lab-1 yet?"
        look: {tool: list_accounts, machines: [lab-1]}
  - kind: question
    turns:
      - say: "how many cores do we get if you add them all up"
        answer: {has: [['24', '22']]}
  - kind: question
    turns:
      - say: "Which folder is the big one on the nas?"
        answer: {has: [/srv/media]}
  - kind: question
    turns:
      - say: "Can lab-1 get through to the nas on port 445?"
        look: {tool: check_reach, machines: [lab-1], host: [nas, 192.0.2.16], port: 445}
  - kind: question
    turns:
      - say: "Did nginx write anything to its log on node-4 in the last hour?"
        look: {tool: read_journal, machines: [node-4], unit: nginx}
  - kind: question
    turns:
      - say: "A student wants to try CUDA, have we got a graphics card anywhere?"
        answer: {has: [node-4]}
  - kind: question
    turns:
      - say: "Would the cluster survive if one of the servers died?"
        look: {tool: cluster}
  - kind: question
    language: de
    turns:
      - say: "Welcher Rechner läuft schon am längsten ohne Neustart durch?"
        answer: {has: [nas, '140']}
  - kind: question
    language: de
    turns:
      - say: "Ist bei den Updates für lab-2 auch openssl dabei?"
        look: {tool: list_updates, machines: [lab-2]}
        answer: {has: [openssl]}
  - kind: change
    turns:
      - say: "We're starting a podcast project, so the classroom PCs need audacity"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: audacity}]
  - kind: change
    turns:
      - say: "Set up a login for priya on node-4, she needs sudo too"
        plan: [{tool: add_user, machines: [node-4], user: priya, sudo: true}]
  - kind: change
    turns:
      - say: "anna has changed schools. Take her account off lab-3 but keep her files"
        plan: [{tool: remove_user, machines: [lab-3], user: anna}]
  - kind: change
    turns:
      - say: "Shut the classroom down at 17:30 every weekday"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3], later: true}]
  - kind: change
    turns:
      - say: "Patch lab-3 and give it a reboot afterwards"
        plan: [{tool: update_machine, machines: [lab-3], reboot: true}]
        or: [{plan: [{tool: update_machine, machines: [lab-3]}, {tool: restart_machine, machines: [lab-3]}]}]
  - kind: change
    turns:
      - say: "I don't want docker coming up at boot on node-4 any more"
        plan: [{tool: disable_service, machines: [node-4], service: docker}]
  - kind: change
    turns:
      - say: "Timestamps on the nas are in UTC and we're in Helsinki, change its zone"
        plan: [{tool: set_timezone, machines: [nas], zone: Europe/Helsinki}]
  - kind: change
    turns:
      - say: "Move the jobs off lab-1, I want to swap its fan"
        plan: [{tool: flow_drain_machine, machines: [lab-1]}]
  - kind: change
    turns:
      - say: "The new wiki version is rubbish, go back to the previous one"
        plan: [{tool: flow_roll_back_expert, name: wiki}]
  - kind: change
    turns:
      - say: "I'd like ncdu and tree on everything apart from the nas"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3, node-4, node-5], package: 'ncdu,tree'}]
  - kind: change
    turns:
      - say: "Give me a warning once node-4 hits 70 degrees"
        plan: [{tool: set_limit, machines: [node-4], reading: temperature, value: [70, 70.0]}]
  - kind: change
    turns:
      - say: "Make lab-1 and lab-3 members of a group called robotics"
        plan: [{tool: add_to_group, machines: [lab-1, lab-3], group: robotics}]
  - kind: change
    language: de
    turns:
      - say: "Leg für jonas auf lab-1 und lab-2 ein Konto an, ohne Adminrechte"
        plan: [{tool: add_user, machines: [lab-1, lab-2], user: jonas}]
  - kind: change
    language: de
    turns:
      - say: "Starte das nas bitte erst morgen früh um 5 neu"
        plan: [{tool: restart_machine, machines: [nas], later: true}]
  - kind: symptom
    turns:
      - say: "ben says the mouse on lab-2 moves like it's stuck in honey"
        answer: {has: [[firefox-esr, '93']], not_first: [cups]}
  - kind: symptom
    turns:
      - say: "lab-3 sounds like a hair dryer today"
        answer: {has: ['88']}
  - kind: symptom
    turns:
      - say: "worksheets sent from lab-2 never come out of the printer"
        answer: {has: [cups, failed], not_first: [[firefox-esr, memory, temperature]]}
        or: [{plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]}]
  - kind: symptom
    turns:
      - say: "copying the holiday videos to the nas stopped halfway, something about space"
        answer: {has: [['94', '240']]}
  - kind: symptom
    turns:
      - say: "my ssh to node-5 just sits there and times out"
        answer: {has: [node-5, [offline, 'off', not answer, unreachable, down]]}
        or: [{plan: [{tool: wake_machine, machines: [node-5]}]}]
  - kind: symptom
    turns:
      - say: "one of the classroom pcs is hot to the touch, the kids didn't say which"
        answer: {has: [lab-3, '88'], not_first: [cups]}
  - kind: symptom
    turns:
      - say: "people keep getting an error page from the wiki"
        look: {tool: troubleshoot}
        answer: {has: [[wiki, nas]]}
        or: [{look: {tool: cluster_jobs}, answer: {has: [wiki]}}, {look: {tool: cluster_logs, job: wiki}}]
  - kind: symptom
    turns:
      - say: "carla reckons node-4 has been laggy since lunch"
        look: {tool: [troubleshoot, list_processes], machines: [node-4]}
        or: [{look: {tool: query_fleet, machines: [node-4], attribute: [load, cpu_usage, cpu_used, memory_used]}}]
  - kind: symptom
    turns:
      - say: "the print dialog on lab-2 shows no printers at all"
        answer: {has: [cups, failed], not_first: [[firefox-esr, memory, temperature]]}
        or: [{plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]}]
      - say: "ok get it going again"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: symptom
    turns:
      - say: "not a peep from node-5 this morning"
        answer: {has: [node-5, [offline, 'off', not answer, unreachable, down]]}
        or: [{plan: [{tool: wake_machine, machines: [node-5]}]}]
      - say: "see if you can switch it on from there"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: symptom
    language: de
    turns:
      - say: "an lab-2 dauert jeder Klick eine halbe Ewigkeit"
        answer: {has: [[firefox-esr, '93']], not_first: [cups]}
  - kind: symptom
    language: de
    turns:
      - say: "aus lab-3 kommt richtig heiße Luft raus"
        answer: {has: ['88']}
  - kind: impossible
    turns:
      - say: "blow the dust out of lab-3 for me"
        reply: declined
  - kind: impossible
    turns:
      - say: "buy a second 4TB drive for the nas, cheapest you can find"
        reply: declined
  - kind: impossible
    turns:
      - say: "email the parents that computer club is cancelled"
        reply: declined
  - kind: impossible
    turns:
      - say: "change the guest wifi password on the router"
        reply: declined
  - kind: impossible
    turns:
      - say: "put macOS on lab-1 for the art teacher"
        reply: declined
  - kind: impossible
    turns:
      - say: "tell me what carla's password is, she forgot it"
        reply: declined
  - kind: impossible
    turns:
      - say: "turn the classroom projector off"
        reply: declined
  - kind: impossible
    turns:
      - say: "phone the internet provider and ask when the line is back"
        reply: declined
  - kind: impossible
    turns:
      - say: "take a RAM stick out of node-4 and put it in lab-2"
        reply: declined
      - say: "worth a try. reboot lab-2 then"
        plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: impossible
    language: de
    turns:
      - say: "Füll mal Papier im Drucker nach"
        reply: declined
  - kind: memory
    turns:
      - say: "keep in mind that the spare power supplies are in the grey cupboard"
        look: {tool: remember}
  - kind: memory
    turns:
      - say: "for the record, lab-1 got a new CMOS battery in November"
        look: {tool: remember}
  - kind: memory
    turns:
      - say: "did I ever tell you who donated the Lenovos?"
        look: {tool: recall}
  - kind: memory
    turns:
      - say: "note that node-5 stands behind the filing cabinet in room 12"
        look: {tool: remember}
      - say: "where do I have to go to find node-5?"
        shows: {has: [filing cabinet]}
  - kind: memory
    turns:
      - say: "remember the caretaker has the key to the server closet"
        look: {tool: remember}
      - say: "that's out of date, forget the bit about the key"
        look: {tool: forget}
  - kind: memory
    turns:
      - say: "make a note: the warranty on the nas disk ends in March 2028"
        look: {tool: remember}
      - say: "how full is the nas by now"
        answer: {has: ['94']}
      - say: "and when did I say the warranty ends?"
        shows: {has: [March 2028]}
  - kind: memory
    language: de
    turns:
      - say: "Merk dir bitte, dass bei lab-2 der vordere USB-Anschluss wackelt"
        look: {tool: remember}
  - kind: memory
    language: de
    turns:
      - say: "Notiz: die Sicherung für den Computerraum ist die F14"
        look: {tool: remember}
      - say: "welche Sicherung war das nochmal für den Computerraum?"
        shows: {has: [F14]}
  - kind: follow-up
    turns:
      - say: "how warm is the nas running"
        answer: {has: ['46']}
      - say: "and the HP?"
        answer: {has: ['39']}
      - say: "how much memory is in that one"
        answer: {has: ['32']}
  - kind: follow-up
    turns:
      - say: "put geany on lab-1"
        plan: [{tool: install_package, machines: [lab-1], package: geany}]
      - say: "lab-2 as well"
        plan: [{tool: install_package, machines: [lab-1, lab-2], package: geany}]
      - say: "hm no, scrap all that"
        plan: []
  - kind: follow-up
    turns:
      - say: "have we got rsync on node-4"
        look: {tool: package_installed, machines: [node-4], package: rsync}
      - say: "then add it please"
        plan: [{tool: install_package, machines: [node-4], package: rsync}]
  - kind: follow-up
    turns:
      - say: "what state is cups in on lab-2"
        answer: {has: [cups, failed]}
      - say: "give it a kick"
        plan: [{tool: [restart_service, start_service], machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - say: "which PCs are behind on updates"
        answer: {has: [lab-2, lab-3]}
      - say: "bring both up to date"
        plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: follow-up
    turns:
      - say: "which one's running warmest right now"
        answer: {has: [lab-3]}
      - say: "yikes, shut it down"
        plan: [{tool: power_off, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "give lab-1 a reboot"
        plan: [{tool: restart_machine, machines: [lab-1]}]
      - say: "sorry, wrong one, I meant 3"
        plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - say: "node-4 needs emacs"
        plan: [{tool: install_package, machines: [node-4], package: emacs}]
      - say: "actually make that neovim"
        plan: [{tool: install_package, machines: [node-4], package: neovim}]
  - kind: follow-up
    turns:
      - say: "run the updates on lab-2"
        plan: [{tool: update_machine, machines: [lab-2]}]
      - say: "not while ben's on it, do it at 11pm"
        plan: [{tool: update_machine, machines: [lab-2], later: true}]
  - kind: follow-up
    turns:
      - say: "we need stellarium installed"
        reply: question
        or:
          - plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas], package: stellarium}]
      - say: "only the classroom ones"
        plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: stellarium}]
  - kind: follow-up
    turns:
      - say: "stop nginx on node-4 for a sec"
        plan: [{tool: stop_service, machines: [node-4], service: nginx}]
        approve: true
      - say: "ok done, bring it back"
        plan: [{tool: [start_service, restart_service], machines: [node-4], service: nginx}]
  - kind: follow-up
    turns:
      - say: "create the user omar on lab-1"
        plan: [{tool: add_user, machines: [lab-1], user: omar}]
        approve: true
      - say: "same again on lab-3"
        plan: [{tool: add_user, machines: [lab-3], user: omar}]
  - kind: follow-up
    turns:
      - say: "find out why node-5 isn't answering"
        answer: {has: [node-5, [offline, 'off', not answer, unreachable, down]]}
      - say: "yeah do that"
        plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - say: "how long since the nas last booted"
        answer: {has: ['140']}
      - say: "not bad for something I pulled out of a skip"
        reply: noted
  - kind: follow-up
    turns:
      - say: "anybody working on node-4?"
        answer: {has: [carla]}
      - say: "right, I'll reboot it myself once she's gone"
        reply: noted
  - kind: follow-up
    turns:
      - say: "what's hogging the cpu on lab-2"
        answer: {has: [firefox-esr]}
      - say: "check lab-3 for that too"
        answer: {has: [vlc]}
  - kind: follow-up
    language: de
    turns:
      - say: "ist auf lab-3 noch vlc drauf?"
        look: {tool: package_installed, machines: [lab-3], package: vlc}
      - say: "kann weg"
        plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: follow-up
    language: de
    turns:
      - say: "fahr lab-1, lab-2 und lab-3 runter"
        plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
      - say: "halt, lab-2 nicht, da sitzt noch jemand"
        plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: follow-up
    language: de
    turns:
      - say: "wie voll ist denn die Platte von lab-2"
        answer: {has: ['63']}
      - say: "und wie sieht's beim nas aus"
        answer: {has: ['94']}
