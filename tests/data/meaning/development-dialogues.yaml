---
# Model-written and model-labelled dialogues for tuning, from descriptions of situations: a teacher,
# a hobbyist, a hurried admin, recognised speech. The format is in bench/conversation/labels.py, and the fleet
# in bench/conversation/fleet.yaml.
dialogues:
  - kind: follow-up
    turns:
      - "how full is the disk on lab-1"
      - "and on the nas?"
    answer: {has: ["94"]}
  - kind: follow-up
    turns:
      - "how hot is lab-3 running"
      - "what about lab-2"
    answer: {has: ["52"]}
  - kind: follow-up
    turns:
      - "how much disk is used on node-4?"
      - "and memory?"
    look: {tool: query_fleet, machines: [node-4], attribute: [memory, memory_used, memory_free]}
  - kind: follow-up
    turns:
      - "is git on lab-1"
      - "and on lab-2?"
    look: {tool: package_installed, machines: [lab-2], package: git}
  - kind: follow-up
    turns:
      - "is vlc installed on lab-2?"
      - "ok put it on there"
    plan: [{tool: install_package, machines: [lab-2], package: vlc}]
  - kind: follow-up
    turns:
      - "which machine is the warmest right now"
      - "shut it down"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - "does lab-2 have updates waiting"
      - "which ones?"
    answer: {has: [openssl, tzdata]}
  - kind: follow-up
    turns:
      - "does lab-2 need any updates?"
      - "go ahead and install them"
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: follow-up
    turns:
      - "who's logged on at lab-2"
      - "and node-4"
    answer: {has: [carla]}
  - kind: follow-up
    turns:
      - "is cups running on lab-2"
      - "restart it then"
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - "how is the nas doing"
      - "why?"
    look: {tool: [troubleshoot, disk_space], machines: [nas]}
  - kind: follow-up
    turns:
      - say: "put tmux on lab-1"
        asks: [{tool: install_package, machines: [lab-1], package: tmux}]
      - "same for lab-3"
    plan: [{tool: install_package, machines: [lab-1, lab-3], package: tmux}]
  - kind: follow-up
    turns:
      - say: "install ncdu on the nas"
        asks: [{tool: install_package, machines: [nas], package: ncdu}]
        approve: true
      - "and iotop too"
    plan: [{tool: install_package, machines: [nas], package: iotop}]
  - kind: follow-up
    turns:
      - "which of the classroom pcs have vlc"
      - "what about git"
    look: {tool: package_installed, machines: [lab-1, lab-2, lab-3], package: git}
  - kind: follow-up
    turns:
      - "how long has lab two been up"
      - "and lab three"
    look: {tool: query_fleet, machines: [lab-3], attribute: uptime}
  - kind: follow-up
    turns:
      - "lab-2 feels sluggish, what's its load"
      - "what's eating the cpu there"
    answer: {has: [firefox-esr]}
  - kind: follow-up
    turns:
      - "how much ram do lab-1 and lab-2 have"
      - "which of them has more?"
    answer: {has: [lab-1], lacks: [node-4, nas]}
  - kind: follow-up
    turns:
      - say: "reboot lab-1"
        asks: [{tool: restart_machine, machines: [lab-1]}]
        approve: true
      - "now lab-2"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: follow-up
    language: de
    turns:
      - "wie warm ist lab-1"
      - "und lab-3?"
    answer: {has: ["88"]}
  - kind: follow-up
    language: de
    turns:
      - "ist htop auf lab-2 installiert?"
      - "dann installier es dort bitte"
    plan: [{tool: install_package, machines: [lab-2], package: htop}]
  - kind: follow-up
    language: de
    turns:
      - "wie voll ist die Platte von lab-2"
      - "und der Arbeitsspeicher?"
    look: {tool: query_fleet, machines: [lab-2], attribute: [memory, memory_used, memory_free]}
  - kind: follow-up
    language: de
    turns:
      - "welcher Rechner läuft am längsten"
      - "starte den mal neu"
    plan: [{tool: restart_machine, machines: [nas]}]
  - kind: follow-up
    language: de
    turns:
      - "wer ist an node-4 angemeldet"
      - "und an lab-2"
    answer: {has: [ben]}
  - kind: follow-up
    language: de
    turns:
      - "läuft nginx auf node-4?"
      - "stopp ihn"
    plan: [{tool: stop_service, machines: [node-4], service: nginx}]
  - kind: correction
    turns:
      - say: "reboot lab-1"
        asks: [{tool: restart_machine, machines: [lab-1]}]
      - "sorry, I meant lab-3"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: correction
    turns:
      - say: "install gimp on lab-2"
        asks: [{tool: install_package, machines: [lab-2], package: gimp}]
      - "actually make that inkscape"
    plan: [{tool: install_package, machines: [lab-2], package: inkscape}]
  - kind: correction
    turns:
      - say: "switch off lab-3"
        asks: [{tool: power_off, machines: [lab-3]}]
      - "hang on, just restart it instead"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: correction
    turns:
      - say: "update the classroom"
        asks: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]
      - "but not lab-1"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: correction
    turns:
      - say: "remove vlc from lab-1"
        asks: [{tool: remove_package, machines: [lab-1], package: vlc}]
      - "never mind"
    plan: []
  - kind: correction
    turns:
      - say: "shut down node-4"
        asks: [{tool: power_off, machines: [node-4]}]
      - "no no don't do that"
    plan: []
  - kind: correction
    turns:
      - say: "install jq on lab one"
        asks: [{tool: install_package, machines: [lab-1], package: jq}]
      - "oops wrong machine lab two"
    plan: [{tool: install_package, machines: [lab-2], package: jq}]
  - kind: correction
    turns:
      - say: "restart lab-2"
        asks: [{tool: restart_machine, machines: [lab-2]}]
      - "not now, at 11 pm"
    plan: [{tool: restart_machine, machines: [lab-2], later: true}]
  - kind: correction
    turns:
      - say: "install tree on all machines"
        asks: [{tool: install_package, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas], package: tree}]
      - "only on the nas actually"
    plan: [{tool: install_package, machines: [nas], package: tree}]
  - kind: correction
    turns:
      - say: "scale web to 4"
        asks: [{tool: flow_scale_expert, name: web, count: 4}]
      - "make it 3"
    plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: correction
    turns:
      - "how hot is lab-1"
      - "no, the nas"
    answer: {has: ["46"]}
  - kind: correction
    turns:
      - say: "add a user mia on lab-1"
        asks: [{tool: add_user, machines: [lab-1], user: mia}]
      - "typo, her name is mila"
    plan: [{tool: add_user, machines: [lab-1], user: mila}]
  - kind: correction
    turns:
      - "reboot lab-1, no wait, lab-2"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: correction
    turns:
      - say: "stop cups on lab-1"
        asks: [{tool: stop_service, machines: [lab-1], service: cups}]
      - "not lab-1, lab-3"
    plan: [{tool: stop_service, machines: [lab-3], service: cups}]
  - kind: correction
    language: de
    turns:
      - say: "starte lab-2 neu"
        asks: [{tool: restart_machine, machines: [lab-2]}]
      - "ach nein, ich meinte lab-1"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: correction
    language: de
    turns:
      - say: "installiere geany auf lab-1"
        asks: [{tool: install_package, machines: [lab-1], package: geany}]
      - "doch lieber thonny"
    plan: [{tool: install_package, machines: [lab-1], package: thonny}]
  - kind: correction
    language: de
    turns:
      - say: "fahr das nas herunter"
        asks: [{tool: power_off, machines: [nas]}]
      - "halt, vergiss es"
    plan: []
  - kind: correction
    language: de
    turns:
      - say: "aktualisiere alle Rechner"
        asks: [{tool: update_machine, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]}]
      - "aber ohne das nas"
    plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3, node-4, node-5]}]
  - kind: correction
    language: de
    turns:
      - say: "schalte lab-3 aus"
        asks: [{tool: power_off, machines: [lab-3]}]
      - "nicht ausschalten, nur neu starten"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: steps
    turns:
      - "put gimp on lab-1 and krita on lab-3"
    plan:
      - {tool: install_package, machines: [lab-1], package: gimp}
      - {tool: install_package, machines: [lab-3], package: krita}
  - kind: steps
    turns:
      - "update lab-2 and then shut it down"
    plan:
      - {tool: update_machine, machines: [lab-2]}
      - {tool: power_off, machines: [lab-2]}
  - kind: steps
    turns:
      - "remove vlc from lab-3 and install mpv instead"
    plan:
      - {tool: remove_package, machines: [lab-3], package: vlc}
      - {tool: install_package, machines: [lab-3], package: mpv}
  - kind: steps
    turns:
      - "stop nginx on node-4 and disable it"
    plan:
      - {tool: stop_service, machines: [node-4], service: nginx}
      - {tool: disable_service, machines: [node-4], service: nginx}
  - kind: steps
    turns:
      - "first clean up the nas, then reboot it"
    plan:
      - {tool: free_disk_space, machines: [nas]}
      - {tool: restart_machine, machines: [nas]}
  - kind: steps
    turns:
      - "wake node-5 and turn off lab-3"
    plan:
      - {tool: wake_machine, machines: [node-5]}
      - {tool: power_off, machines: [lab-3]}
  - kind: steps
    turns:
      - "install tmux and jq on lab two then restart cups there"
    plan:
      - {tool: install_package, machines: [lab-2], package: "tmux,jq"}
      - {tool: restart_service, machines: [lab-2], service: cups}
  - kind: steps
    turns:
      - "drain node-4, update it, reboot it"
    plan:
      - {tool: flow_drain_machine, machines: [node-4]}
      - {tool: update_machine, machines: [node-4]}
      - {tool: restart_machine, machines: [node-4]}
    or:
      - plan:
          - {tool: flow_drain_machine, machines: [node-4]}
          - {tool: update_machine, machines: [node-4], reboot: true}
  - kind: steps
    turns:
      - "before you reboot lab-3, install the updates on it"
    plan:
      - {tool: update_machine, machines: [lab-3]}
      - {tool: restart_machine, machines: [lab-3]}
    or:
      - plan: [{tool: update_machine, machines: [lab-3], reboot: true}]
  - kind: steps
    turns:
      - "create an account for tom on lab-1 and set its time zone to Europe/Vienna"
    plan:
      - {tool: add_user, machines: [lab-1], user: tom}
      - {tool: set_timezone, machines: [lab-1], zone: Europe/Vienna}
  - kind: steps
    turns:
      - "restart the wiki job and scale web to 3"
    plan:
      - {tool: flow_restart_job, name: wiki}
      - {tool: flow_scale_expert, name: web, count: 3}
  - kind: steps
    turns:
      - "how hot is lab-3 and how full is the nas?"
    answer: {has: ["88", "94"]}
  - kind: steps
    turns:
      - "Restart cron on lab-1. Also remove curl from the nas."
    plan:
      - {tool: restart_service, machines: [lab-1], service: cron}
      - {tool: remove_package, machines: [nas], package: curl}
  - kind: steps
    turns:
      - say: "install zsh on lab-1"
        asks: [{tool: install_package, machines: [lab-1], package: zsh}]
      - "and afterwards reboot it"
    plan:
      - {tool: install_package, machines: [lab-1], package: zsh}
      - {tool: restart_machine, machines: [lab-1]}
  - kind: steps
    language: de
    turns:
      - "installiere tree auf lab-1 und zip auf lab-2"
    plan:
      - {tool: install_package, machines: [lab-1], package: tree}
      - {tool: install_package, machines: [lab-2], package: zip}
  - kind: steps
    language: de
    turns:
      - "erst lab-2 aktualisieren, danach ausschalten"
    plan:
      - {tool: update_machine, machines: [lab-2]}
      - {tool: power_off, machines: [lab-2]}
  - kind: steps
    language: de
    turns:
      - "entferne git von lab-3 und starte ihn dann neu"
    plan:
      - {tool: remove_package, machines: [lab-3], package: git}
      - {tool: restart_machine, machines: [lab-3]}
  - kind: steps
    language: de
    turns:
      - "weck node-5 auf und räum die Platte vom nas auf"
    plan:
      - {tool: wake_machine, machines: [node-5]}
      - {tool: free_disk_space, machines: [nas]}
  - kind: steps
    language: de
    turns:
      - "stoppe cups auf lab-1 und lab-3 und fahr lab-2 runter"
    plan:
      - {tool: stop_service, machines: [lab-1, lab-3], service: cups}
      - {tool: power_off, machines: [lab-2]}
  - kind: condition
    turns:
      - "update every machine that has updates pending"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: condition
    turns:
      - "reboot whatever needs a reboot"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: condition
    turns:
      - "shut down the hottest one"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    turns:
      - "which machines have git?"
      - "install it on the rest"
    plan: [{tool: install_package, machines: [lab-2, node-5, nas], package: git}]
  - kind: condition
    turns:
      - "install htop wherever it's missing"
    plan: [{tool: install_package, machines: [lab-2, lab-3, node-4, node-5, nas], package: htop}]
  - kind: condition
    turns:
      - "free up space on any machine that's over 90 percent full"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: condition
    turns:
      - "wake up the ones that are offline"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: condition
    turns:
      - "put blender on the box with the most ram"
    plan: [{tool: install_package, machines: [node-4], package: blender}]
  - kind: condition
    turns:
      - "which pcs have pending updates"
      - "update those"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: condition
    turns:
      - "turn off the classroom computers nobody is logged in to"
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: condition
    turns:
      - "if lab-3 needs a reboot, reboot it"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: condition
    turns:
      - "remove vlc from all machines that have it"
    plan: [{tool: remove_package, machines: [lab-1, lab-3], package: vlc}]
  - kind: condition
    turns:
      - "restart the machines that have been up for more than 20 days"
    plan: [{tool: restart_machine, machines: [node-4, nas]}]
  - kind: condition
    language: de
    turns:
      - "aktualisiere die Rechner, die Updates brauchen"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: condition
    language: de
    turns:
      - "schalte den heißesten Rechner aus"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    language: de
    turns:
      - "welche Rechner im classroom haben curl?"
      - "installier es auf denen, die es nicht haben"
    plan: [{tool: install_package, machines: [lab-3], package: curl}]
  - kind: condition
    language: de
    turns:
      - "starte alle neu, die einen Neustart brauchen"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: name
    turns:
      - "reboot the Dell"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: name
    turns:
      - "how warm is the fujitsu"
    answer: {has: ["46"]}
  - kind: name
    turns:
      - "install vim on the lenovos"
    plan: [{tool: install_package, machines: [lab-2, lab-3], package: vim}]
  - kind: name
    turns:
      - "remember that lab-2 is the teacher's pc"
      - "restart the teacher's pc"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: name
    turns:
      - "remember that we call node-4 the beast"
      - "how much memory does the beast have"
    answer: {has: ["32"]}
  - kind: name
    turns:
      - "remember that lab-3 is by the window"
      - "turn off the one by the window"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: name
    turns:
      - "note that the nas is in the basement"
      - "where's the nas again?"
    answer: {has: [basement]}
  - kind: name
    turns:
      - "remember lab-1 is called bertha"
      - "put cowsay on bertha"
    plan: [{tool: install_package, machines: [lab-1], package: cowsay}]
  - kind: name
    turns:
      - "update the HP"
    plan: [{tool: update_machine, machines: [node-4]}]
  - kind: name
    language: de
    turns:
      - "merk dir, dass lab-1 der Lehrerrechner ist"
      - "starte den Lehrerrechner neu"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: name
    language: de
    turns:
      - "wie voll ist die Platte vom Dell?"
    look: {tool: query_fleet, machines: [lab-1], attribute: [disk_used, disk_free]}
  - kind: name
    language: de
    turns:
      - "weck den Acer auf"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: missing
    turns:
      - "install something on lab-1"
    reply: question
  - kind: missing
    turns:
      - "can you install gimp"
      - "on lab-3"
    plan: [{tool: install_package, machines: [lab-3], package: gimp}]
  - kind: missing
    turns:
      - "I need a package installed on lab-2"
      - "audacity"
    plan: [{tool: install_package, machines: [lab-2], package: audacity}]
  - kind: missing
    turns:
      - "restart a service on node-4"
      - "nginx"
    plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: missing
    turns:
      - "reboot"
    reply: question
  - kind: missing
    turns:
      - "change the time zone on the nas"
      - "Europe/Lisbon"
    plan: [{tool: set_timezone, machines: [nas], zone: Europe/Lisbon}]
  - kind: missing
    turns:
      - "add a new user to lab-3"
      - "felix"
    plan: [{tool: add_user, machines: [lab-3], user: felix}]
  - kind: missing
    turns:
      - "scale the web job"
      - "5"
    plan: [{tool: flow_scale_expert, name: web, count: 5}]
  - kind: missing
    turns:
      - "shut down the lenovo"
    reply: question
  - kind: missing
    turns:
      - "install nano"
      - "the whole classroom"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: nano}]
  - kind: missing
    language: de
    turns:
      - "installier bitte firefox"
      - "auf lab-1"
    plan: [{tool: install_package, machines: [lab-1], package: firefox-esr}]
  - kind: missing
    language: de
    turns:
      - "leg auf lab-2 einen Benutzer an"
      - "jonas"
    plan: [{tool: add_user, machines: [lab-2], user: jonas}]
  - kind: missing
    language: de
    turns:
      - "bitte ausschalten"
    reply: question
  - kind: undo
    turns:
      - say: "install sl on lab-2"
        asks: [{tool: install_package, machines: [lab-2], package: sl}]
        approve: true
      - "undo that"
    plan: [{tool: remove_package, machines: [lab-2], package: sl}]
  - kind: undo
    turns:
      - say: "stop cups on lab-3"
        asks: [{tool: stop_service, machines: [lab-3], service: cups}]
        approve: true
      - "oh that was a mistake, revert it"
    plan: [{tool: start_service, machines: [lab-3], service: cups}]
  - kind: undo
    turns:
      - say: "remove htop from lab-1"
        asks: [{tool: remove_package, machines: [lab-1], package: htop}]
        approve: true
      - "put it back"
    plan: [{tool: install_package, machines: [lab-1], package: htop}]
  - kind: undo
    turns:
      - say: "power off lab-1"
        asks: [{tool: power_off, machines: [lab-1]}]
        approve: true
      - "undo"
    plan: [{tool: wake_machine, machines: [lab-1]}]
  - kind: undo
    turns:
      - say: "add lab-2 to the group exam"
        asks: [{tool: add_to_group, machines: [lab-2], group: exam}]
        approve: true
      - "take that back please"
    plan: [{tool: remove_from_group, machines: [lab-2], group: exam}]
  - kind: undo
    turns:
      - say: "disable nginx on node-4"
        asks: [{tool: disable_service, machines: [node-4], service: nginx}]
        approve: true
      - "how hot is lab-3"
      - "undo the last change"
    plan: [{tool: enable_service, machines: [node-4], service: nginx}]
  - kind: undo
    turns:
      - say: "reboot lab-2"
        asks: [{tool: restart_machine, machines: [lab-2]}]
        approve: true
      - "undo that"
    reply: any
  - kind: undo
    turns:
      - say: "stop the wiki job"
        asks: [{tool: flow_stop_expert, name: wiki}]
        approve: true
      - "can you reverse that"
    plan: [{tool: start_job, name: wiki}]
  - kind: undo
    turns:
      - say: "install mc on the nas"
        asks: [{tool: install_package, machines: [nas], package: mc}]
      - "undo that"
    plan: []
  - kind: undo
    language: de
    turns:
      - say: "installiere tmux auf lab-3"
        asks: [{tool: install_package, machines: [lab-3], package: tmux}]
        approve: true
      - "mach das rückgängig"
    plan: [{tool: remove_package, machines: [lab-3], package: tmux}]
  - kind: undo
    language: de
    turns:
      - say: "stoppe smbd auf nas"
        asks: [{tool: stop_service, machines: [nas], service: smbd}]
        approve: true
      - "das war falsch, nimm das zurück"
    plan: [{tool: start_service, machines: [nas], service: smbd}]
  - kind: everyday
    turns:
      - "the kids need scratch on all the classroom computers"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: scratch}]
  - kind: everyday
    turns:
      - "class is over, switch the classroom off"
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: everyday
    turns:
      - "nginx node-4 restart pls"
    plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: everyday
    turns:
      - "um could you like get rid of v l c on lab three"
    plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: everyday
    turns:
      - "is anything running out of disk space"
    answer: {has: [nas]}
  - kind: everyday
    turns:
      - "what's taking up all the room on the nas"
    answer: {has: [/srv/media]}
  - kind: everyday
    turns:
      - "which computer isn't answering"
    answer: {has: [node-5]}
  - kind: everyday
    turns:
      - "what's the ip of node four"
    answer: {has: ["192.0.2.14"]}
  - kind: everyday
    turns:
      - "is anyone still working on lab-2?"
    answer: {has: [ben]}
  - kind: everyday
    turns:
      - "printing is broken on lab-2, what's going on"
    look: {tool: [troubleshoot, list_services, read_journal], machines: [lab-2]}
  - kind: everyday
    turns:
      - "where does the wiki run"
    answer: {has: [nas]}
  - kind: everyday
    turns:
      - "give lena an account with sudo on node-4"
    plan: [{tool: add_user, machines: [node-4], user: lena, sudo: true}]
  - kind: everyday
    turns:
      - "is something listening on port 80 on node-4"
    look: {tool: list_ports, machines: [node-4]}
  - kind: everyday
    turns:
      - "make sure cron comes up at boot on the nas"
    plan: [{tool: enable_service, machines: [nas], service: cron}]
  - kind: everyday
    language: de
    turns:
      - "die Schüler brauchen libreoffice auf lab-2"
    plan: [{tool: install_package, machines: [lab-2], package: libreoffice}]
  - kind: everyday
    language: de
    turns:
      - "welcher Rechner hat am meisten Arbeitsspeicher"
    answer: {has: [node-4], lacks: [lab-2]}
  - kind: everyday
    language: de
    turns:
      - "fahr den classroom heute um 23 Uhr runter"
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3], later: true}]
  - kind: everyday
    language: de
    turns:
      - "warum ist lab zwei so lahm"
    look: {tool: [troubleshoot, list_processes], machines: [lab-2]}
  - kind: small-talk
    turns:
      - "good morning!"
    reply: chat
  - kind: small-talk
    turns:
      - "how hot is lab-1"
      - "great, thanks a lot"
    reply: chat
  - kind: small-talk
    turns:
      - "hey there, how's it going"
    reply: chat
  - kind: small-talk
    turns:
      - "that's all for today, see you tomorrow"
    reply: chat
  - kind: small-talk
    turns:
      - "what sort of things can you help me with"
    reply: chat
  - kind: small-talk
    language: de
    turns:
      - "guten Abend"
    reply: chat
  - kind: small-talk
    language: de
    turns:
      - "wie warm ist lab-2"
      - "super, danke dir"
    reply: chat
  - kind: nothing
    turns:
      - "I already restarted lab-3 myself an hour ago"
    reply: any
  - kind: nothing
    turns:
      - "please don't update the nas"
    reply: any
  - kind: nothing
    turns:
      - "what would happen if I removed samba from the nas"
    reply: any
  - kind: nothing
    turns:
      - "turn off the lights in the classroom"
    reply: any
  - kind: nothing
    turns:
      - "how hot is lab-3"
      - "my colleague wanted to shut it down yesterday"
    reply: any
  - kind: nothing
    turns:
      - "we might install blender on node-4 some day"
    reply: any
  - kind: nothing
    turns:
      - "is vlc on lab-1"
      - "ok leave it there"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "ich habe gestern gimp auf lab-1 installiert"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "lab-2 auf keinen Fall neu starten"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "schalte die Heizung im Büro aus"
    reply: any
  - kind: steps
    turns:
      - "update lab-1 and shut down nas"
    plan: [{tool: update_machine, machines: [lab-1]}, {tool: power_off, machines: [nas]}]
