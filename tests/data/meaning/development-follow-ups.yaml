# Model-written, from descriptions of situations, without sight of the parser. A development set: tuned on.
dialogues:
  - kind: undo
    turns:
      - {say: "put gimp on lab-1", asks: [{tool: install_package, machines: [lab-1], package: gimp}], approve: true}
      - "hm, take that back"
    plan: [{tool: remove_package, machines: [lab-1], package: gimp}]
  - kind: undo
    turns:
      - {say: "install tree on lab-3", asks: [{tool: install_package, machines: [lab-3], package: tree}], approve: true}
      - "that was a mistake, reverse it please"
    plan: [{tool: remove_package, machines: [lab-3], package: tree}]
  - kind: undo
    turns:
      - {say: "remove vlc from lab-1", asks: [{tool: remove_package, machines: [lab-1], package: vlc}], approve: true}
      - "oh no, the kids need that. put it back"
    plan: [{tool: install_package, machines: [lab-1], package: vlc}]
  - kind: undo
    turns:
      - {say: "stop nginx on node-4", asks: [{tool: stop_service, machines: [node-4], service: nginx}], approve: true}
      - "can you revert what you just did?"
    plan: [{tool: start_service, machines: [node-4], service: nginx}]
  - kind: undo
    turns:
      - {say: "add user dave on lab-2", asks: [{tool: add_user, machines: [lab-2], user: dave}], approve: true}
      - "actually I regret that, roll it back"
    plan: [{tool: remove_user, machines: [lab-2], user: dave}]
  - kind: undo
    turns:
      - {say: "install ncdu on nas", asks: [{tool: install_package, machines: [nas], package: ncdu}]}
      - "nah, forget about it"
    plan: []
  - kind: undo
    turns:
      - {say: "reboot lab-2", asks: [{tool: restart_machine, machines: [lab-2]}]}
      - "wait wait, Ben is still working, don't"
    plan: []
  - kind: undo
    turns:
      - {say: "shut down lab-3", asks: [{tool: power_off, machines: [lab-3]}]}
      - "on second thought leave it running"
    plan: []
  - kind: undo
    turns:
      - {say: "update lab-2", asks: [{tool: update_machine, machines: [lab-2]}]}
      - "let's not do that after all"
    plan: []
  - kind: undo
    turns:
      - {say: "remove samba from nas", asks: [{tool: remove_package, machines: [nas], package: samba}]}
      - "ugh no, bad idea, scrap it"
    plan: []
  - kind: undo
    turns:
      - {say: "disable cups on lab-1", asks: [{tool: disable_service, machines: [lab-1], service: cups}], approve: true}
      - "make it like it was before"
    plan: [{tool: enable_service, machines: [lab-1], service: cups}]
  - kind: undo
    turns:
      - {say: "power off lab-1", asks: [{tool: power_off, machines: [lab-1]}], approve: true}
      - "oops, undo"
    plan: [{tool: wake_machine, machines: [lab-1]}]
  - kind: undo
    turns:
      - {say: "add nas to the group office", asks: [{tool: add_to_group, machines: [nas], group: office}], approve: true}
      - "please undo the last change"
    plan: [{tool: remove_from_group, machines: [nas], group: office}]
  - kind: undo
    turns:
      - {say: "install jq on lab-2", asks: [{tool: install_package, machines: [lab-2], package: jq}], approve: true}
      - "turns out I don't need it, get rid of it again"
    plan: [{tool: remove_package, machines: [lab-2], package: jq}]
  - kind: undo
    turns:
      - {say: "restart nginx on node-4", asks: [{tool: restart_service, machines: [node-4], service: nginx}]}
      - "I changed my mind"
    plan: []
  - kind: undo
    turns:
      - {say: "install vim on lab-1", asks: [{tool: install_package, machines: [lab-1], package: vim}]}
      - "hold off on that, I'll ask my colleague first"
    plan: []
  - kind: undo
    turns:
      - {say: "install zsh on lab-1", asks: [{tool: install_package, machines: [lab-1], package: zsh}], approve: true}
      - "is lab-2 online?"
      - "ok and undo the zsh install"
    plan: [{tool: remove_package, machines: [lab-1], package: zsh}]
  - kind: undo
    turns:
      - {say: "reboot nas", asks: [{tool: restart_machine, machines: [nas]}]}
      - "ignore my last message"
    plan: []
  - kind: undo
    language: de
    turns:
      - {say: "installiere gimp auf lab-2", asks: [{tool: install_package, machines: [lab-2], package: gimp}], approve: true}
      - "mach das bitte wieder rückgängig"
    plan: [{tool: remove_package, machines: [lab-2], package: gimp}]
  - kind: undo
    language: de
    turns:
      - {say: "starte lab-1 neu", asks: [{tool: restart_machine, machines: [lab-1]}]}
      - "ach nee, lass mal lieber"
    plan: []
  - kind: undo
    language: de
    turns:
      - {say: "stoppe cups auf lab-3", asks: [{tool: stop_service, machines: [lab-3], service: cups}], approve: true}
      - "das war ein Fehler, nimm das zurück"
    plan: [{tool: start_service, machines: [lab-3], service: cups}]
  - kind: undo
    language: de
    turns:
      - {say: "fahr nas herunter", asks: [{tool: power_off, machines: [nas]}]}
      - "halt, doch nicht, das Backup läuft noch"
    plan: []
  - kind: undo
    language: de
    turns:
      - {say: "entferne git von lab-1", asks: [{tool: remove_package, machines: [lab-1], package: git}]}
      - "ich hab's mir anders überlegt"
    plan: []
  - kind: correction
    turns:
      - {say: "add user jon on lab-1", asks: [{tool: add_user, machines: [lab-1], user: jon}]}
      - "sorry typo, it's john"
    plan: [{tool: add_user, machines: [lab-1], user: john}]
  - kind: correction
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}]}
      - "argh, wrong box. lab-3"
    plan: [{tool: install_package, machines: [lab-3], package: tmux}]
  - kind: correction
    turns:
      - {say: "reboot lab-2", asks: [{tool: restart_machine, machines: [lab-2]}]}
      - "my bad, that should have been lab-3"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: correction
    turns:
      - {say: "install emacs on node-4", asks: [{tool: install_package, machines: [node-4], package: emacs}]}
      - "hmm, make that neovim"
    plan: [{tool: install_package, machines: [node-4], package: neovim}]
  - kind: correction
    turns:
      - {say: "install htop on lab-2", asks: [{tool: install_package, machines: [lab-2], package: htop}]}
      - "not htop, btop"
    plan: [{tool: install_package, machines: [lab-2], package: btop}]
  - kind: correction
    turns:
      - {say: "update the classroom", asks: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]}
      - "but leave out lab-2, Ben is on it"
    plan: [{tool: update_machine, machines: [lab-1, lab-3]}]
  - kind: correction
    turns:
      - {say: "shut down lab-1", asks: [{tool: power_off, machines: [lab-1]}]}
      - "no, just a reboot"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: correction
    turns:
      - {say: "set the timezone on nas to Europe/London", asks: [{tool: set_timezone, machines: [nas], zone: Europe/London}]}
      - "whoops, Europe/Berlin of course"
    plan: [{tool: set_timezone, machines: [nas], zone: Europe/Berlin}]
  - kind: correction
    turns:
      - {say: "scale web to 3", asks: [{tool: flow_scale_expert, name: web, count: 3}]}
      - "you know what, 4 is better"
    plan: [{tool: flow_scale_expert, name: web, count: 4}]
  - kind: correction
    turns:
      - {say: "restart cups on lab-1", asks: [{tool: restart_service, machines: [lab-1], service: cups}]}
      - "I mixed them up, the broken one is lab-2"
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
  - kind: correction
    turns:
      - {say: "install gimp on all machines", asks: [{tool: install_package, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas], package: gimp}]}
      - "that's too many, only the classroom"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: gimp}]
  - kind: correction
    turns:
      - {say: "rename lab-1 to teacher", asks: [{tool: rename_machine, machines: [lab-1], name: teacher}]}
      - "better call it frontdesk"
    plan: [{tool: rename_machine, machines: [lab-1], name: frontdesk}]
  - kind: correction
    turns:
      - {say: "create an account for mia on lab-3", asks: [{tool: add_user, machines: [lab-3], user: mia}]}
      - "she needs sudo as well"
    plan: [{tool: add_user, machines: [lab-3], user: mia, sudo: true}]
  - kind: correction
    turns:
      - {say: "install jq on lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}]}
      - "oh and lab-2 while you're at it"
    plan: [{tool: install_package, machines: [lab-1, lab-2], package: jq}]
  - kind: correction
    turns:
      - {say: "reboot lab-3", asks: [{tool: restart_machine, machines: [lab-3]}]}
      - "not now, tomorrow at 10pm"
    plan: [{tool: restart_machine, machines: [lab-3], later: true}]
  - kind: correction
    turns:
      - {say: "stop nginx on node-4", asks: [{tool: stop_service, machines: [node-4], service: nginx}]}
      - "sorry I wanted to say docker"
    plan: [{tool: stop_service, machines: [node-4], service: docker}]
  - kind: correction
    turns:
      - {say: "please install inkscape on lab-1", asks: [{tool: install_package, machines: [lab-1], package: inkscape}]}
      - "excuse me, I did mistake, is for lab-2"
    plan: [{tool: install_package, machines: [lab-2], package: inkscape}]
  - kind: correction
    turns:
      - {say: "add lab-3 to group art", asks: [{tool: add_to_group, machines: [lab-3], group: art}]}
      - "the group should be called music"
    plan: [{tool: add_to_group, machines: [lab-3], group: music}]
  - kind: correction
    turns:
      - {say: "install nmap on node-4", asks: [{tool: install_package, machines: [node-4], package: nmap}]}
      - "*nas"
    plan: [{tool: install_package, machines: [nas], package: nmap}]
  - kind: correction
    turns:
      - "how full is the disk on lab-1"
      - "oops, meant the nas"
    answer: {has: ["94"]}
  - kind: correction
    turns:
      - {say: "remove curl from lab-1", asks: [{tool: remove_package, machines: [lab-1], package: curl}]}
      - "wrong package, it's vlc that has to go"
    plan: [{tool: remove_package, machines: [lab-1], package: vlc}]
  - kind: correction
    language: de
    turns:
      - {say: "installiere krita auf lab-1", asks: [{tool: install_package, machines: [lab-1], package: krita}]}
      - "Quatsch, auf lab-3 natürlich"
    plan: [{tool: install_package, machines: [lab-3], package: krita}]
  - kind: correction
    language: de
    turns:
      - {say: "lege den Benutzer maier auf lab-2 an", asks: [{tool: add_user, machines: [lab-2], user: maier}]}
      - "vertippt, er heißt meyer"
    plan: [{tool: add_user, machines: [lab-2], user: meyer}]
  - kind: correction
    language: de
    turns:
      - {say: "starte lab-2 neu", asks: [{tool: restart_machine, machines: [lab-2]}]}
      - "ups, falscher Rechner, lab-1 war gemeint"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: correction
    language: de
    turns:
      - {say: "aktualisiere classroom", asks: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]}
      - "aber ohne lab-1 bitte"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: correction
    language: de
    turns:
      - {say: "installiere vim auf nas", asks: [{tool: install_package, machines: [nas], package: vim}]}
      - "nimm lieber nano"
    plan: [{tool: install_package, machines: [nas], package: nano}]
  - kind: follow-up
    turns:
      - "how hot is lab-3?"
      - "ok, and how does lab-1 compare?"
    answer: {has: ["44"]}
  - kind: follow-up
    turns:
      - "how much ram has node-4"
      - "same question for the nas"
    answer: {has: ["16"]}
  - kind: follow-up
    turns:
      - "what's the ip of lab-2"
      - "thanks! now lab-3 please"
    answer: {has: ["192.0.2.13"]}
  - kind: follow-up
    turns:
      - "how full is the disk on nas?"
      - "what's eating all that space?"
    look: {tool: disk_space, machines: [nas]}
  - kind: follow-up
    turns:
      - "which machine is the hottest?"
      - "how long has that one been up?"
    look: {tool: query_fleet, machines: [lab-3]}
  - kind: follow-up
    turns:
      - "is git installed on lab-2?"
      - "then please put it on"
    plan: [{tool: install_package, machines: [lab-2], package: git}]
  - kind: follow-up
    turns:
      - "which machines need a reboot?"
      - "go ahead and do that"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - "does lab-2 have updates pending?"
      - "which ones exactly?"
    answer: {has: ["openssl"]}
  - kind: follow-up
    turns:
      - "does lab-2 have updates pending?"
      - "alright, apply them"
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: follow-up
    turns:
      - "who's logged in on lab-2?"
      - "anyone on node-4?"
    answer: {has: ["carla"]}
  - kind: follow-up
    turns:
      - "what's the load on lab-2"
      - "what's causing that?"
    look: {tool: [troubleshoot, list_processes], machines: [lab-2]}
  - kind: follow-up
    turns:
      - "how many cores does lab-1 have"
      - "and ram wise?"
    answer: {has: ["8"]}
  - kind: follow-up
    turns:
      - "tell me the uptime of nas"
      - "cool. temperature?"
    answer: {has: ["46"]}
  - kind: follow-up
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}], approve: true}
      - "great, lab-2 needs it as well"
    plan: [{tool: install_package, machines: [lab-2], package: tmux}]
  - kind: follow-up
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}], approve: true}
      - "same thing for the nas"
    plan: [{tool: install_package, machines: [nas], package: tmux}]
  - kind: follow-up
    turns:
      - "is cups running on lab-2?"
      - "give it a restart then"
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
  - kind: follow-up
    turns:
      - "which machines are offline?"
      - "try waking it"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - "which machines have vlc?"
      - "and what about curl, who has that"
    answer: {has: ["nas", "lab-2"]}
  - kind: follow-up
    turns:
      - "which pc has the most memory?"
      - "and the least?"
    answer: {has: ["lab-2"]}
  - kind: follow-up
    turns:
      - "what model is lab-2"
      - "I'd also like to know that for node-4"
    answer: {has: ["EliteDesk"]}
  - kind: follow-up
    turns:
      - "is nginx running on node-4"
      - "show me its logs"
    look: {tool: read_journal, machines: [node-4]}
  - kind: follow-up
    turns:
      - "how much memory is lab-2 using?"
      - "hmm. is lab-3 any better?"
    answer: {has: ["48"]}
  - kind: follow-up
    turns:
      - "which ports are open on nas"
      - "now the same on node-4"
    answer: {has: ["80"]}
  - kind: follow-up
    turns:
      - "which machines have git?"
      - "remove it from those"
    plan: [{tool: remove_package, machines: [lab-1, lab-3, node-4], package: git}]
  - kind: follow-up
    turns:
      - "what is the temperature of lab-3"
      - "lab-3 is in the sun all day"
    reply: any
  - kind: follow-up
    language: de
    turns:
      - "wie warm ist lab-3?"
      - "und wie sieht's bei lab-2 aus?"
    answer: {has: ["52"]}
  - kind: follow-up
    language: de
    turns:
      - "wie viel Speicher hat nas?"
      - "dasselbe bitte für node-4"
    answer: {has: ["32"]}
  - kind: follow-up
    language: de
    turns:
      - "hat lab-3 Updates?"
      - "dann spiel die mal ein"
    plan: [{tool: update_machine, machines: [lab-3]}]
  - kind: follow-up
    language: de
    turns:
      - "ist htop auf lab-2 installiert?"
      - "dann mach es drauf"
    plan: [{tool: install_package, machines: [lab-2], package: htop}]
  - kind: follow-up
    language: de
    turns:
      - "welcher Rechner ist am heißesten?"
      - "schalte den aus"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: name
    turns:
      - "how much ram is in the Dell?"
    answer: {has: ["8"]}
  - kind: name
    turns:
      - "reboot the HP box"
    plan: [{tool: restart_machine, machines: [node-4]}]
  - kind: name
    turns:
      - "we call lab-2 the window pc"
      - "install tree on the window pc"
    plan: [{tool: install_package, machines: [lab-2], package: tree}]
  - kind: name
    turns:
      - "remember that nas is in the basement"
      - "how full is the one in the basement?"
    answer: {has: ["94"]}
  - kind: name
    turns:
      - "just so you know, lab-1 is the teacher's computer"
      - "restart the teacher's computer"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: name
    turns:
      - "from now on node-4 is \"the beast\""
      - "how hot is the beast"
    answer: {has: ["39"]}
  - kind: name
    turns:
      - "note: lab-3 stands next to the door"
      - "shut down the machine next to the door"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: name
    turns:
      - "update both Lenovos"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: name
    turns:
      - "reboot the Lenovo"
    reply: question
  - kind: name
    turns:
      - "wake up the acer"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: name
    turns:
      - "what's the address of the optiplex"
    answer: {has: ["192.0.2.11"]}
  - kind: name
    turns:
      - "lab-2's nickname is grumpy"
      - "is anyone logged in on grumpy"
    answer: {has: ["ben"]}
  - kind: name
    turns:
      - "remember that lab-1 is in room 12"
      - "where was lab-1 again?"
    answer: {has: ["12"]}
  - kind: name
    turns:
      - "install tmux on Carla's machine"
    plan: [{tool: install_package, machines: [node-4], package: tmux}]
  - kind: name
    language: de
    turns:
      - "merk dir: nas steht im Keller"
      - "wie voll ist der Rechner im Keller?"
    answer: {has: ["94"]}
  - kind: name
    language: de
    turns:
      - "lab-1 heißt bei uns Lehrerrechner"
      - "starte den Lehrerrechner neu"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: name
    language: de
    turns:
      - "wie warm ist der Fujitsu?"
    answer: {has: ["46"]}
  - kind: missing
    turns:
      - "I need a reboot please"
    reply: question
  - kind: missing
    turns:
      - "I need a reboot please"
      - "lab-3"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: missing
    turns:
      - "can you install something for me on lab-1"
      - "it's called gimp"
    plan: [{tool: install_package, machines: [lab-1], package: gimp}]
  - kind: missing
    turns:
      - "install blender"
      - "oh sorry, on the classroom ones"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: blender}]
  - kind: missing
    turns:
      - "we have a new student, she needs an account on lab-2"
      - "her name is lena"
    plan: [{tool: add_user, machines: [lab-2], user: lena}]
  - kind: missing
    turns:
      - "restart a service on node-4"
      - "the nginx one"
    plan: [{tool: restart_service, machines: [node-4], service: nginx}]
  - kind: missing
    turns:
      - "change the timezone of nas"
      - "we're in Europe/Vienna"
    plan: [{tool: set_timezone, machines: [nas], zone: Europe/Vienna}]
  - kind: missing
    turns:
      - "I want to rename lab-3"
      - "let's go with artroom"
    plan: [{tool: rename_machine, machines: [lab-3], name: artroom}]
  - kind: missing
    turns:
      - "shut it down"
    reply: question
  - kind: missing
    turns:
      - "add a user"
      - "tom"
      - "lab-1 I think"
    plan: [{tool: add_user, machines: [lab-1], user: tom}]
  - kind: missing
    turns:
      - "uninstall vlc"
      - "just from lab-3 for now"
    plan: [{tool: remove_package, machines: [lab-3], package: vlc}]
  - kind: missing
    turns:
      - "scale the web job"
      - "three should do"
    plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: missing
    turns:
      - "install gimp"
      - "never mind"
    plan: []
  - kind: missing
    turns:
      - "time for some updates"
      - "do all of them"
    plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]}]
  - kind: missing
    turns:
      - "put lab-1 in a group"
    reply: question
  - kind: missing
    language: de
    turns:
      - "installier mal bitte was auf lab-2"
      - "das Paket heißt tree"
    plan: [{tool: install_package, machines: [lab-2], package: tree}]
  - kind: missing
    language: de
    turns:
      - "bitte neu starten"
      - "den lab-1 meine ich"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: missing
    language: de
    turns:
      - "ich brauche einen neuen Benutzer auf nas"
      - "sie heißt paula"
    plan: [{tool: add_user, machines: [nas], user: paula}]
  - kind: condition
    turns:
      - "reboot whatever needs rebooting"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: condition
    turns:
      - "update every machine that's behind on updates"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: condition
    turns:
      - "turn off anything running hotter than 80 degrees"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    turns:
      - "install htop wherever it's missing"
    plan: [{tool: install_package, machines: [lab-2, lab-3, node-4, nas], package: htop}]
  - kind: condition
    turns:
      - "clean up the disk on whichever box is fullest"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: condition
    turns:
      - "restart cups where it has failed"
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
  - kind: condition
    turns:
      - "shut down the classroom pcs nobody is using"
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: condition
    turns:
      - "if lab-3 needs a reboot, do it"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: condition
    turns:
      - "put nvtop on the machine with the graphics card"
    plan: [{tool: install_package, machines: [node-4], package: nvtop}]
  - kind: condition
    turns:
      - "remove vlc from every pc that has it"
    plan: [{tool: remove_package, machines: [lab-1, lab-3], package: vlc}]
  - kind: condition
    turns:
      - "wake any machine that is off"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: condition
    turns:
      - "reboot the ones that have been up more than 20 days"
    plan: [{tool: restart_machine, machines: [node-4, nas]}]
  - kind: condition
    turns:
      - "install zram-tools on machines with less than 6 GB of RAM"
    plan: [{tool: install_package, machines: [lab-2], package: zram-tools}]
  - kind: condition
    turns:
      - "if the nas is over 90% full, free up some space"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: condition
    turns:
      - "update everything apart from the nas and node-5"
    plan: [{tool: update_machine, machines: [lab-1, lab-2, lab-3, node-4]}]
  - kind: condition
    turns:
      - "which classroom machines have an SSD?"
    answer: {has: ["lab-1", "lab-2"]}
  - kind: condition
    turns:
      - "switch off the overheating one"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    language: de
    turns:
      - "starte alle neu, die einen Neustart brauchen"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: condition
    language: de
    turns:
      - "installiere git überall, wo es noch fehlt"
    plan: [{tool: install_package, machines: [lab-2, nas], package: git}]
  - kind: condition
    language: de
    turns:
      - "räum auf dem Rechner mit der vollsten Platte auf"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: steps
    turns:
      - "update lab-2 and reboot lab-3 afterwards"
    plan: [{tool: update_machine, machines: [lab-2]}, {tool: restart_machine, machines: [lab-3]}]
  - kind: steps
    turns:
      - "lab-1 needs jq, lab-2 needs tree"
    plan: [{tool: install_package, machines: [lab-1], package: jq}, {tool: install_package, machines: [lab-2], package: tree}]
  - kind: steps
    turns:
      - "reboot lab-1 at 6pm and shut down lab-2 at 9pm"
    plan: [{tool: restart_machine, machines: [lab-1], later: true}, {tool: power_off, machines: [lab-2], later: true}]
  - kind: steps
    turns:
      - "first stop nginx on node-4, then update it"
    plan: [{tool: stop_service, machines: [node-4], service: nginx}, {tool: update_machine, machines: [node-4]}]
  - kind: steps
    language: de
    turns:
      - "installiere jq auf lab-1 und starte ihn danach neu"
    plan: [{tool: install_package, machines: [lab-1], package: jq}, {tool: restart_machine, machines: [lab-1]}]
  - kind: everyday
    turns:
      - "anything running hot?"
    answer: {has: ["lab-3"]}
  - kind: everyday
    turns:
      - "running hot?"
    answer: {has: ["lab-3"]}
  - kind: everyday
    turns:
      - "what model is lab-1 exactly"
    answer: {has: ["OptiPlex"]}
  - kind: everyday
    turns:
      - "I was wondering whether you could tell me how much memory node-4 has"
    answer: {has: ["32"]}
  - kind: everyday
    turns:
      - "do you happen to know if nginx is installed on node-4"
    look: {tool: package_installed, machines: [node-4]}
  - kind: everyday
    turns:
      - "I'd like to know who is using lab-2 right now"
    answer: {has: ["ben"]}
  - kind: everyday
    turns:
      - "any idea why lab-2 is so sluggish?"
    look: {tool: troubleshoot, machines: [lab-2]}
  - kind: everyday
    turns:
      - "how do I add a new computer?"
    look: {tool: [search_manual, new_pc]}
  - kind: everyday
    turns:
      - "how can I make a backup of Muster?"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "what's the procedure for removing a machine"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "how would I schedule a reboot?"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "morning! anything I should worry about today?"
    look: {tool: todo}
  - kind: everyday
    turns:
      - "are we running out of disk anywhere"
    answer: {has: ["nas"]}
  - kind: everyday
    turns:
      - "the printer on lab-2 isn't working, could you kick cups"
    plan: [{tool: restart_service, machines: [lab-2], service: cups}]
  - kind: everyday
    turns:
      - "Would you be so kind as to install libreoffice on the classroom computers? Thank you!"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: libreoffice}]
  - kind: everyday
    turns:
      - "instal gimp on lab-2 pls"
    plan: [{tool: install_package, machines: [lab-2], package: gimp}]
  - kind: everyday
    turns:
      - "rebot lab-3"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: everyday
    turns:
      - "lab-3 reboot now"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: everyday
    turns:
      - "class is over, switch the classroom off"
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: everyday
    turns:
      - "Ben left the school, delete his account on lab-2"
    plan: [{tool: remove_user, machines: [lab-2], user: ben}]
  - kind: everyday
    turns:
      - "please to make update on lab-2"
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: everyday
    turns:
      - "nas is nearly full, can you make some room"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: everyday
    turns:
      - "make sure nginx comes up at boot on node-4"
    plan: [{tool: enable_service, machines: [node-4], service: nginx}]
  - kind: everyday
    turns:
      - "I need python3-pip on node-4"
    plan: [{tool: install_package, machines: [node-4], package: python3-pip}]
  - kind: everyday
    turns:
      - "get node-5 up and running"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: everyday
    turns:
      - "lab-2 could use a restart"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: everyday
    turns:
      - "how much is the memory of computer lab-3"
    answer: {has: ["8"]}
  - kind: everyday
    turns:
      - "nas ip?"
    answer: {has: ["192.0.2.16"]}
  - kind: everyday
    turns:
      - "where's the wiki running these days"
    answer: {has: ["nas"]}
  - kind: everyday
    turns:
      - "can lab-1 get to debian.org"
    look: {tool: check_reach, machines: [lab-1]}
  - kind: everyday
    turns:
      - "is something listening on 445 on the nas"
    look: {tool: list_ports, machines: [nas]}
  - kind: everyday
    turns:
      - "when was the nas last rebooted"
    look: {tool: [query_fleet, timeline], machines: [nas]}
  - kind: everyday
    turns:
      - "what's hogging the cpu on lab-2"
    answer: {has: ["firefox-esr"]}
  - kind: everyday
    turns:
      - "have any services crashed"
    answer: {has: ["lab-2"]}
  - kind: everyday
    turns:
      - "got a gpu anywhere?"
    answer: {has: ["node-4"]}
  - kind: everyday
    turns:
      - "move the jobs off node-4, I have to swap a fan"
    plan: [{tool: flow_drain_machine, machines: [node-4]}]
  - kind: everyday
    turns:
      - "the wiki hangs, restart it"
    plan: [{tool: flow_restart_job, name: wiki}]
  - kind: everyday
    turns:
      - "is anything scheduled for tonight"
    look: {tool: list_schedules}
  - kind: everyday
    language: de
    turns:
      - "sag mal, weißt du zufällig, wie warm lab-3 gerade ist?"
    answer: {has: ["88"]}
  - kind: everyday
    language: de
    turns:
      - "könntest du bitte gimp auf lab-1 installieren? Danke!"
    plan: [{tool: install_package, machines: [lab-1], package: gimp}]
  - kind: everyday
    language: de
    turns:
      - "wer sitzt gerade an lab-2?"
    answer: {has: ["ben"]}
  - kind: everyday
    language: de
    turns:
      - "wie füge ich einen neuen Rechner hinzu?"
    look: {tool: [search_manual, new_pc]}
  - kind: everyday
    language: de
    turns:
      - "Feierabend, mach die Rechner in classroom aus"
    plan: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]
  - kind: everyday
    language: de
    turns:
      - "wird irgendwo der Platz knapp?"
    answer: {has: ["nas"]}
  - kind: everyday
    language: de
    turns:
      - "lab-2 braucht mal einen Neustart"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: everyday
    language: de
    turns:
      - "warum ist lab-2 so lahm?"
    look: {tool: troubleshoot, machines: [lab-2]}
  - kind: nothing
    turns:
      - "I rebooted lab-2 this morning"
    reply: any
  - kind: nothing
    turns:
      - "save the cluster"
    reply: any
  - kind: nothing
    turns:
      - "maybe we should get rid of the nas some day"
    reply: any
  - kind: nothing
    turns:
      - "what would happen if I shut down node-4?"
    reply: any
  - kind: nothing
    turns:
      - "don't update lab-2, the exam is tomorrow"
    reply: any
  - kind: nothing
    turns:
      - "my colleague installed vlc on lab-3 yesterday"
    reply: any
  - kind: nothing
    turns:
      - "did you restart nginx on node-4?"
    reply: any
  - kind: nothing
    turns:
      - "is it safe to remove samba from nas?"
    reply: any
  - kind: nothing
    turns:
      - "should I reboot lab-3?"
    reply: any
  - kind: nothing
    turns:
      - "Anna said to wipe lab-1 but I disagree"
    reply: any
  - kind: nothing
    turns:
      - "the kids keep switching off lab-1"
    reply: any
  - kind: nothing
    turns:
      - "I'll update the nas myself later"
    reply: any
  - kind: nothing
    turns:
      - "lab-2 restarts by itself every night"
    reply: any
  - kind: nothing
    turns:
      - "protect the nas"
    reply: any
  - kind: nothing
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}]}
      - "lab-2 was really loud today"
    reply: any
  - kind: nothing
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}], approve: true}
      - "luckily lab-2 doesn't need it"
    reply: any
  - kind: nothing
    turns:
      - {say: "reboot lab-1", asks: [{tool: restart_machine, machines: [lab-1]}], approve: true}
      - "lab-3 is fine"
    reply: any
  - kind: nothing
    turns:
      - {say: "remove vlc from lab-1", asks: [{tool: remove_package, machines: [lab-1], package: vlc}], approve: true}
      - "good, no need to undo that"
    reply: any
  - kind: nothing
    turns:
      - {say: "install tmux on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}], approve: true}
      - "can that be undone?"
    reply: any
  - kind: nothing
    turns:
      - "rebooting lab-2 never helps"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "ich habe lab-1 gestern neu gestartet"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "nas bitte auf keinen Fall ausschalten"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "was wäre, wenn ich nginx auf node-4 stoppe?"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "vielleicht sollte man lab-2 irgendwann ersetzen"
    reply: any
  - kind: small-talk
    turns:
      - "cheers, that's all for today"
    reply: chat
  - kind: small-talk
    language: de
    turns:
      - "vielen Dank, du bist super"
    reply: chat
  - kind: undo
    turns:
      - {say: "put blender on lab-3", asks: [{tool: install_package, machines: [lab-3], package: blender}], approve: true}
      - "Hmm, that machine is way too weak for it. Let's go back to how things were."
    plan: [{tool: remove_package, machines: [lab-3], package: blender}]
  - kind: undo
    turns:
      - {say: "stop smbd on nas", asks: [{tool: stop_service, machines: [nas], service: smbd}], approve: true}
      - "uh oh, now nobody can get at their files. Reverse that quick"
    plan: [{tool: start_service, machines: [nas], service: smbd}]
  - kind: undo
    turns:
      - {say: "remove htop from lab-1", asks: [{tool: remove_package, machines: [lab-1], package: htop}], approve: true}
      - "I shouldn't have done that, can I have it back?"
    plan: [{tool: install_package, machines: [lab-1], package: htop}]
  - kind: undo
    turns:
      - {say: "reboot node-4", asks: [{tool: restart_machine, machines: [node-4]}]}
      - "Oh hang on, Carla's in the middle of something. Cancel the reboot."
    plan: []
  - kind: undo
    turns:
      - {say: "update the classroom", asks: [{tool: update_machine, machines: [lab-1, lab-2, lab-3]}]}
      - "You know what, the lesson starts in ten minutes, let's skip it for today"
    plan: []
  - kind: undo
    turns:
      - {say: "add user kim on lab-1", asks: [{tool: add_user, machines: [lab-1], user: kim}], approve: true}
      - "kim isn't joining after all, so please revert that"
    plan: [{tool: remove_user, machines: [lab-1], user: kim}]
  - kind: undo
    turns:
      - {say: "shut down nas", asks: [{tool: power_off, machines: [nas]}]}
      - "NO. do not shut down the nas"
    plan: []
  - kind: undo
    turns:
      - {say: "rename lab-2 to oldie", asks: [{tool: rename_machine, machines: [lab-2], name: oldie}], approve: true}
      - "meh, I liked the old name better, change it back"
    plan: [{tool: rename_machine, machines: [oldie], name: lab-2}]
  - kind: undo
    language: de
    turns:
      - {say: "installiere vlc auf nas", asks: [{tool: install_package, machines: [nas], package: vlc}], approve: true}
      - "Das hätte ich nicht tun sollen, bitte wieder wie vorher"
    plan: [{tool: remove_package, machines: [nas], package: vlc}]
  - kind: undo
    language: de
    turns:
      - {say: "aktualisiere lab-2", asks: [{tool: update_machine, machines: [lab-2]}]}
      - "Moment, Ben schreibt gerade eine Klausur. Lassen wir das."
    plan: []
  - kind: correction
    turns:
      - {say: "install krita on lab-2", asks: [{tool: install_package, machines: [lab-2], package: krita}]}
      - "Sorry, I was looking at the wrong sticker, it's lab-3 I'm after"
    plan: [{tool: install_package, machines: [lab-3], package: krita}]
  - kind: correction
    turns:
      - {say: "switch off the classroom", asks: [{tool: power_off, machines: [lab-1, lab-2, lab-3]}]}
      - "oh, Ben's still at lab-2, spare that one"
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: correction
    turns:
      - {say: "add user sofia on lab-1", asks: [{tool: add_user, machines: [lab-1], user: sofia}]}
      - "she spells it sophia actually"
    plan: [{tool: add_user, machines: [lab-1], user: sophia}]
  - kind: correction
    turns:
      - {say: "restart lab-3", asks: [{tool: restart_machine, machines: [lab-3]}]}
      - "hmm, thinking about it, shutting it down makes more sense"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: correction
    turns:
      - {say: "scale wiki to 2", asks: [{tool: flow_scale_expert, name: wiki, count: 2}]}
      - "duh, I was talking about web, and 3"
    plan: [{tool: flow_scale_expert, name: web, count: 3}]
  - kind: correction
    turns:
      - {say: "install vim on nas", asks: [{tool: install_package, machines: [nas], package: vim}]}
      - "my colleague prefers emacs, let's take that one"
    plan: [{tool: install_package, machines: [nas], package: emacs}]
  - kind: correction
    turns:
      - {say: "update lab-2", asks: [{tool: update_machine, machines: [lab-2]}]}
      - "could that wait until tomorrow at 6am?"
    plan: [{tool: update_machine, machines: [lab-2], later: true}]
  - kind: correction
    language: de
    turns:
      - {say: "installiere tmux auf lab-1", asks: [{tool: install_package, machines: [lab-1], package: tmux}]}
      - "Oh, da hab ich mich verguckt, es geht um lab-2"
    plan: [{tool: install_package, machines: [lab-2], package: tmux}]
  - kind: follow-up
    turns:
      - "How long has the nas been running?"
      - "Wow. Is node-4 anywhere near that?"
    answer: {has: ["27"]}
  - kind: follow-up
    turns:
      - "what's the load on lab-1"
      - "and the one Ben's using, lab-2?"
    answer: {has: ["3.1"]}
  - kind: follow-up
    turns:
      - {say: "install tree on lab-1", asks: [{tool: install_package, machines: [lab-1], package: tree}], approve: true}
      - "that worked nicely, I'd like lab-3 to get it too"
    plan: [{tool: install_package, machines: [lab-3], package: tree}]
  - kind: follow-up
    turns:
      - "is docker running on node-4?"
      - "good. and is nginx?"
    look: {tool: list_services, machines: [node-4]}
  - kind: follow-up
    turns:
      - "who is logged in on node-4"
      - "what is she running?"
    look: {tool: list_processes, machines: [node-4]}
  - kind: follow-up
    turns:
      - "which machine has the least disk space left in percent?"
      - "what's taking up the room there?"
    look: {tool: disk_space}
  - kind: follow-up
    turns:
      - "does lab-3 need a reboot?"
      - "ok do it then"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: follow-up
    turns:
      - "is node-5 on?"
      - "could you switch it on for me then"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: follow-up
    turns:
      - "how many updates are waiting on lab-3?"
      - "what are they?"
    answer: {has: ["git", "openssl"]}
  - kind: follow-up
    language: de
    turns:
      - "Wie lange läuft nas schon?"
      - "Und wie ist das im Vergleich bei lab-2?"
    answer: {has: ["12"]}
  - kind: name
    turns:
      - "The kids call lab-3 the toaster, please remember that"
      - "how warm is the toaster today?"
    answer: {has: ["88"]}
  - kind: name
    turns:
      - "Keep in mind that node-4 is Carla's workstation"
      - "put git-lfs on Carla's workstation"
    plan: [{tool: install_package, machines: [node-4], package: git-lfs}]
  - kind: name
    turns:
      - "the nas lives in the hallway cupboard, remember that"
      - "which machine is in the cupboard?"
    answer: {has: ["nas"]}
  - kind: name
    turns:
      - "Is the Fujitsu thing running out of space?"
    answer: {has: ["94"]}
  - kind: name
    turns:
      - "give the EliteDesk a reboot"
    plan: [{tool: restart_machine, machines: [node-4]}]
  - kind: name
    turns:
      - "remember that lab-1 is called Bert"
      - "how much ram does Bert have"
    answer: {has: ["8"]}
  - kind: missing
    turns:
      - "Could you set up an account for our new intern?"
      - "Her login should be priya"
      - "on node-4 please"
    plan: [{tool: add_user, machines: [node-4], user: priya}]
  - kind: missing
    turns:
      - "one of the machines needs restarting"
      - "it's the lab-2 one that's acting up"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: missing
    turns:
      - "I'd like to get rid of a program on lab-1"
      - "that media player, vlc"
    plan: [{tool: remove_package, machines: [lab-1], package: vlc}]
  - kind: missing
    turns:
      - "please install thonny"
      - "the students sit at lab-1 and lab-3"
    plan: [{tool: install_package, machines: [lab-1, lab-3], package: thonny}]
  - kind: missing
    turns:
      - "can you stop a service for me"
      - "cups, on lab-3"
    plan: [{tool: stop_service, machines: [lab-3], service: cups}]
  - kind: missing
    turns:
      - "the clock on lab-1 is in the wrong time zone, fix it please"
    reply: question
  - kind: missing
    language: de
    turns:
      - "Kannst du einen Rechner ausschalten?"
      - "Ich dachte an lab-3"
    plan: [{tool: power_off, machines: [lab-3]}]
  - kind: condition
    turns:
      - "Any machine with pending updates should get them now"
    plan: [{tool: update_machine, machines: [lab-2, lab-3]}]
  - kind: condition
    turns:
      - "If node-5 is still off, please wake it up"
    plan: [{tool: wake_machine, machines: [node-5]}]
  - kind: condition
    turns:
      - "Restart whichever computer is using the most memory"
    plan: [{tool: restart_machine, machines: [lab-2]}]
  - kind: condition
    turns:
      - "Put curl on the ones that don't have it yet"
    plan: [{tool: install_package, machines: [lab-3], package: curl}]
  - kind: condition
    turns:
      - "shut down all machines with only 2 cores"
    plan: [{tool: power_off, machines: [lab-2, node-5]}]
  - kind: condition
    turns:
      - "if nobody's logged in on lab-1 then shut it down"
    plan: [{tool: power_off, machines: [lab-1]}]
  - kind: condition
    turns:
      - "if nobody's logged in on lab-2 then shut it down"
    reply: any
  - kind: condition
    turns:
      - "free up space on any disk that's more than 90 percent full"
    plan: [{tool: free_disk_space, machines: [nas]}]
  - kind: condition
    language: de
    turns:
      - "Falls lab-2 Updates hat, installier sie bitte"
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: everyday
    turns:
      - "The room feels like a sauna, are any of the computers overheating?"
    answer: {has: ["lab-3"]}
  - kind: everyday
    turns:
      - "I'm filling in the inventory sheet and need the make of node-4"
    answer: {has: ["HP"]}
  - kind: everyday
    turns:
      - "Could you check whether lab-3 has git on it?"
    look: {tool: package_installed, machines: [lab-3]}
  - kind: everyday
    turns:
      - "I wonder if the nas has enough room for another 500 gigs"
    look: {tool: [query_fleet, disk_space], machines: [nas]}
  - kind: everyday
    turns:
      - "Students say lab-2 is unusable today. What's going on with it?"
    look: {tool: troubleshoot, machines: [lab-2]}
  - kind: everyday
    turns:
      - "what kind of computer is the nas"
    answer: {has: ["Fujitsu"]}
  - kind: everyday
    turns:
      - "Is everybody logged out? I want to go home"
    look: {tool: [list_logins, query_fleet]}
  - kind: everyday
    turns:
      - "Quick sanity check: is everything up?"
    answer: {has: ["node-5"]}
  - kind: everyday
    turns:
      - "which box would be best for a big compile job, most cores I guess"
    answer: {has: ["node-4"]}
  - kind: everyday
    turns:
      - "show me what's in /etc/hostname on lab-1"
    look: {tool: read_file, machines: [lab-1]}
  - kind: everyday
    turns:
      - "Has anything odd shown up in the logs on node-4?"
    look: {tool: [read_journal, troubleshoot], machines: [node-4]}
  - kind: everyday
    turns:
      - "Do I have to patch anything this week?"
    answer: {has: ["lab-2", "lab-3"]}
  - kind: everyday
    turns:
      - "I can't remember the address of the nas"
    answer: {has: ["192.0.2.16"]}
  - kind: everyday
    turns:
      - "tell me if lab-3 is still hot"
    answer: {has: ["88"]}
  - kind: everyday
    turns:
      - "let me know how much memory is free on lab-1"
    look: {tool: query_fleet, machines: [lab-1]}
  - kind: everyday
    turns:
      - "how's the memory looking on lab-2"
    look: {tool: query_fleet, machines: [lab-2]}
  - kind: everyday
    turns:
      - "what graphics does node-4 have"
    answer: {has: ["NVIDIA"]}
  - kind: everyday
    turns:
      - "is the wiki alive"
    look: {tool: [cluster_jobs, cluster]}
  - kind: everyday
    turns:
      - "what did you change today?"
    look: {tool: [list_runs, query_fleet]}
  - kind: everyday
    turns:
      - "how do I install a package on just one machine?"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "how do I reboot lab-1?"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "what do I have to do to get email alerts"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "I don't know how to put machines in groups"
    look: {tool: search_manual}
  - kind: everyday
    turns:
      - "We're doing a Python unit next week, so the classroom machines will need thonny"
    plan: [{tool: install_package, machines: [lab-1, lab-2, lab-3], package: thonny}]
  - kind: everyday
    turns:
      - "lab-3 has been nagging about a restart, go ahead and give it one"
    plan: [{tool: restart_machine, machines: [lab-3]}]
  - kind: everyday
    turns:
      - "Nobody prints from lab-3, so cups doesn't have to start at boot there"
    plan: [{tool: disable_service, machines: [lab-3], service: cups}]
  - kind: everyday
    turns:
      - "I'm heading out, power down lab-1 and lab-3 for the night"
    plan: [{tool: power_off, machines: [lab-1, lab-3]}]
  - kind: everyday
    turns:
      - "bring lab-2 up to date when you can"
    plan: [{tool: update_machine, machines: [lab-2]}]
  - kind: everyday
    turns:
      - "Traffic's picking up, let's run four copies of web"
    plan: [{tool: flow_scale_expert, name: web, count: 4}]
  - kind: everyday
    turns:
      - "Carla needs admin rights on lab-1, make her an account with sudo, username carla"
    plan: [{tool: add_user, machines: [lab-1], user: carla, sudo: true}]
  - kind: everyday
    turns:
      - "can u get rid of firefox-esr on lab-2 thx"
    plan: [{tool: remove_package, machines: [lab-2], package: firefox-esr}]
  - kind: everyday
    turns:
      - "The new web version is broken, go back to the previous one"
    plan: [{tool: flow_roll_back_expert, name: web}]
  - kind: everyday
    turns:
      - "node-4 maintenance is finished, it can take jobs again"
    plan: [{tool: flow_drain_machine, machines: [node-4], back: true}]
  - kind: everyday
    language: de
    turns:
      - "Ich wüsste gern, ob auf lab-1 vlc installiert ist"
    look: {tool: package_installed, machines: [lab-1]}
  - kind: everyday
    language: de
    turns:
      - "Was für ein Modell ist eigentlich node-4?"
    answer: {has: ["EliteDesk"]}
  - kind: everyday
    language: de
    turns:
      - "Im Raum ist es so warm, überhitzt da einer?"
    answer: {has: ["lab-3"]}
  - kind: everyday
    language: de
    turns:
      - "Die Schüler brauchen morgen gimp, pack das bitte auf lab-1"
    plan: [{tool: install_package, machines: [lab-1], package: gimp}]
  - kind: everyday
    language: de
    turns:
      - "Wie kann ich einen Neustart planen?"
    look: {tool: search_manual}
  - kind: nothing
    turns:
      - {say: "install jq on lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}], approve: true}
      - "I nearly asked you to undo that, but it's fine"
    reply: any
  - kind: nothing
    turns:
      - {say: "install jq on lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}], approve: true}
      - "my colleague will do the same on lab-2"
    reply: any
  - kind: nothing
    turns:
      - {say: "install jq on lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}], approve: true}
      - "lab-2 has it too, I believe"
    reply: any
  - kind: nothing
    turns:
      - {say: "install jq on lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}], approve: true}
      - "I'll be back in a minute"
    reply: any
  - kind: nothing
    turns:
      - {say: "stop cups on lab-1", asks: [{tool: stop_service, machines: [lab-1], service: cups}], approve: true}
      - "that should have been done ages ago"
    reply: any
  - kind: nothing
    turns:
      - {say: "stop cups on lab-1", asks: [{tool: stop_service, machines: [lab-1], service: cups}], approve: true}
      - "don't put it back whatever happens"
    reply: any
  - kind: nothing
    turns:
      - {say: "reboot lab-1", asks: [{tool: restart_machine, machines: [lab-1]}]}
      - "how long will that take?"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: nothing
    turns:
      - {say: "reboot lab-1", asks: [{tool: restart_machine, machines: [lab-1]}]}
      - "sorry, I was on the phone"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: nothing
    turns:
      - {say: "reboot lab-1", asks: [{tool: restart_machine, machines: [lab-1]}]}
      - "lab-2 can stay as it is"
    plan: [{tool: restart_machine, machines: [lab-1]}]
  - kind: nothing
    turns:
      - "please install thonny"
      - "I have to ask Ben about lab-2 first"
    reply: any
  - kind: nothing
    turns:
      - "add a user on lab-1"
      - "hmm, let me think"
    reply: any
  - kind: nothing
    turns:
      - "add a user on lab-1"
      - "I forgot her surname"
    reply: any
  - kind: nothing
    turns:
      - "which machines need a reboot?"
      - "I'll do that after lunch"
    reply: any
  - kind: nothing
    turns:
      - "we need a new nas at some point"
    reply: any
  - kind: nothing
    turns:
      - "I wish lab-2 had more memory"
    reply: any
  - kind: nothing
    turns:
      - "Windows always needs a reboot"
    reply: any
  - kind: nothing
    turns:
      - "it would be a shame to switch off lab-1"
    reply: any
  - kind: nothing
    turns:
      - "remind me to update lab-2"
    reply: any
  - kind: nothing
    turns:
      - "Ben wants me to install steam on lab-2, as if"
    reply: any
  - kind: nothing
    turns:
      - "restarting the nas takes forever"
    reply: any
  - kind: nothing
    language: de
    turns:
      - "Ben meinte, man müsste lab-2 mal neu starten"
    reply: any
  - kind: nothing
    language: de
    turns:
      - {say: "installiere jq auf lab-1", asks: [{tool: install_package, machines: [lab-1], package: jq}], approve: true}
      - "auf lab-2 habe ich das auch schon gemacht"
    reply: any
