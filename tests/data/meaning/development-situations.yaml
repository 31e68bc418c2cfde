# Model-written, from descriptions of situations, without sight of the code. For tuning.
dialogues:
  - kind: small-talk
    turns:
      - "morning! hope you had a quiet night"
    reply: "chat"
  - kind: small-talk
    turns:
      - "brilliant, that's a weight off my mind, thanks a lot"
    reply: "chat"
  - kind: small-talk
    turns:
      - "right, I'm off home, see you on monday"
    reply: "chat"
  - kind: small-talk
    turns:
      - "hey there, how's life treating you"
    reply: "chat"
  - kind: small-talk
    turns:
      - "you're a lifesaver, honestly"
    reply: "chat"
  - kind: small-talk
    turns:
      - "sorry for being grumpy earlier"
    reply: "chat"
  - kind: small-talk
    turns:
      - "hi, I'm new here, just saying hello"
    reply: "chat"
  - kind: small-talk
    turns:
      - "ok cool that's all for today cheers"
    reply: "chat"
  - kind: small-talk
    language: de
    turns:
      - "moin, na wie läuft's bei dir heute"
    reply: "chat"
  - kind: small-talk
    language: de
    turns:
      - "super, vielen dank dir, du hast mir echt geholfen"
    reply: "chat"
  - kind: small-talk
    language: de
    turns:
      - "so, feierabend, bis morgen dann"
    reply: "chat"
  - kind: small-talk
    language: de
    turns:
      - "schönes wochenende wünsch ich dir"
    reply: "chat"
  - kind: missing
    turns:
      - "Rename lab-2"
    reply: "question"
  - kind: missing
    turns:
      - "could you install something on lab-3 for me"
    reply: "question"
  - kind: missing
    turns:
      - "we've got a new colleague starting, she needs an account on node-4"
    reply: "question"
  - kind: missing
    turns:
      - "I need a reboot please"
    reply: "question"
  - kind: missing
    turns:
      - "the clock is off on lab-1, change the time zone"
    reply: "question"
  - kind: missing
    turns:
      - "put lab-3 in a different group"
    reply: "question"
  - kind: missing
    turns:
      - "can you stop a service on node-4"
    reply: "question"
  - kind: missing
    turns:
      - "I need gimp installed for tomorrow's lesson"
      - "on lab-1 and lab-3 please"
    plan: [{"tool": "install_package", "machines": ["lab-1", "lab-3"], "package": "gimp"}]
  - kind: missing
    turns:
      - "can you give node-4 a new name"
      - "call it studio"
    plan: [{"tool": "rename_machine", "machines": ["node-4"], "name": "studio"}]
  - kind: missing
    turns:
      - "add a user on lab-1"
      - "her name is maria"
    plan: [{"tool": "add_user", "machines": ["lab-1"], "user": "maria"}]
  - kind: missing
    turns:
      - "please restart the machine"
      - "oh sorry, lab-3"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: missing
    turns:
      - "I'd like to uninstall a program from lab-1"
      - "it's vlc"
    plan: [{"tool": "remove_package", "machines": ["lab-1"], "package": "vlc"}]
  - kind: missing
    turns:
      - "restart the service on nas"
      - "smbd I think"
    plan: [{"tool": "restart_service", "machines": ["nas"], "service": "smbd"}]
  - kind: missing
    turns:
      - "scale the web job"
      - "3 should do"
    plan: [{"tool": "flow_scale_expert", "name": "web", "count": 3}]
  - kind: missing
    language: de
    turns:
      - "kannst du mal bitte was auf lab-2 installieren"
      - "ach so, ja, htop"
    plan: [{"tool": "install_package", "machines": ["lab-2"], "package": "htop"}]
  - kind: missing
    language: de
    turns:
      - "leg mal einen neuen benutzer auf node-4 an"
      - "der soll tom heißen"
    plan: [{"tool": "add_user", "machines": ["node-4"], "user": "tom"}]
  - kind: missing
    language: de
    turns:
      - "fahr bitte den rechner runter"
    reply: "question"
  - kind: missing
    language: de
    turns:
      - "lab-1 soll anders heißen"
    reply: "question"
  - kind: name
    turns:
      - "just so you know, we call lab-2 the window pc"
      - "can you reboot the window pc"
    plan: [{"tool": "restart_machine", "machines": ["lab-2"]}]
  - kind: name
    turns:
      - "remember that node-4 is carla's computer"
      - "how much ram does carla's computer have"
    answer: {"has": ["32"]}
  - kind: name
    turns:
      - "the nas is in the basement, keep that in mind"
      - "how full is the one in the basement"
    answer: {"has": ["94"]}
  - kind: name
    turns:
      - "from now on when I say the beast I mean node-4"
      - "put tmux on the beast"
    plan: [{"tool": "install_package", "machines": ["node-4"], "package": "tmux"}]
  - kind: name
    turns:
      - "note that lab-3 sits next to the door"
      - "where was lab-3 again?"
    answer: {"has": ["door"]}
  - kind: name
    turns:
      - "the dell is acting up again, give it a restart"
    plan: [{"tool": "restart_machine", "machines": ["lab-1"]}]
  - kind: name
    turns:
      - "let's call lab-1 teacher pc, easier for me"
      - "is the teacher pc running hot?"
    answer: {"has": ["44"]}
    or: [{"look": {"tool": "query_fleet", "machines": ["lab-1"], "attribute": "temperature"}}]
  - kind: name
    turns:
      - "please make a note: lab-3 is the library machine"
      - "shut down the library machine, we're closing"
    plan: [{"tool": "power_off", "machines": ["lab-3"]}]
  - kind: name
    language: de
    turns:
      - "merk dir bitte, lab-2 ist der fensterrechner"
      - "starte den fensterrechner mal neu"
    plan: [{"tool": "restart_machine", "machines": ["lab-2"]}]
  - kind: name
    language: de
    turns:
      - "übrigens, das nas steht im keller"
      - "wie voll ist der rechner im keller"
    answer: {"has": ["94"]}
  - kind: name
    language: de
    turns:
      - "node-4 heißt bei uns nur der dicke"
      - "wie viel speicher hat der dicke"
    answer: {"has": ["32"]}
  - kind: correction
    turns:
      - {"say": "install gimp on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "gimp"}]}
      - "oops my bad, wrong machine, I meant lab-3"
    plan: [{"tool": "install_package", "machines": ["lab-3"], "package": "gimp"}]
  - kind: correction
    turns:
      - {"say": "install gimp on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "gimp"}]}
      - "hmm actually the kids prefer krita, make it that instead"
    plan: [{"tool": "install_package", "machines": ["lab-1"], "package": "krita"}]
  - kind: correction
    turns:
      - {"say": "install gimp on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "gimp"}]}
      - "hang on, not gimp, inkscape"
    plan: [{"tool": "install_package", "machines": ["lab-1"], "package": "inkscape"}]
  - kind: correction
    turns:
      - {"say": "install gimp on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "gimp"}]}
      - "ah you know what, forget it, I'll do it tomorrow"
    plan: []
  - kind: correction
    turns:
      - {"say": "reboot lab-2", "asks": [{"tool": "restart_machine", "machines": ["lab-2"]}]}
      - "wait no ben is still working on that one, do lab-3 instead"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: correction
    turns:
      - {"say": "reboot lab-2", "asks": [{"tool": "restart_machine", "machines": ["lab-2"]}]}
      - "on second thought just shut it down"
    plan: [{"tool": "power_off", "machines": ["lab-2"]}]
  - kind: correction
    turns:
      - {"say": "reboot lab-2", "asks": [{"tool": "restart_machine", "machines": ["lab-2"]}]}
      - "stop stop don't do that, someone's using it"
    plan: []
  - kind: correction
    turns:
      - {"say": "update the classroom", "asks": [{"tool": "update_machine", "machines": ["lab-1", "lab-2", "lab-3"]}]}
      - "oh but leave lab-2 out, ben's on it"
    plan: [{"tool": "update_machine", "machines": ["lab-1", "lab-3"]}]
  - kind: correction
    turns:
      - {"say": "add user jon on node-4", "asks": [{"tool": "add_user", "machines": ["node-4"], "user": "jon"}]}
      - "sorry typo, it's john"
    plan: [{"tool": "add_user", "machines": ["node-4"], "user": "john"}]
  - kind: correction
    turns:
      - {"say": "scale web to 4", "asks": [{"tool": "flow_scale_expert", "name": "web", "count": 4}]}
      - "hm that's too many, 3 is enough"
    plan: [{"tool": "flow_scale_expert", "name": "web", "count": 3}]
  - kind: correction
    language: de
    turns:
      - {"say": "starte lab-1 neu", "asks": [{"tool": "restart_machine", "machines": ["lab-1"]}]}
      - "ach quatsch, ich meinte natürlich lab-3"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: correction
    language: de
    turns:
      - {"say": "starte lab-1 neu", "asks": [{"tool": "restart_machine", "machines": ["lab-1"]}]}
      - "nee lass mal, hat sich erledigt"
    plan: []
  - kind: correction
    language: de
    turns:
      - {"say": "installiere vim auf lab-2", "asks": [{"tool": "install_package", "machines": ["lab-2"], "package": "vim"}]}
      - "moment, nimm doch lieber nano"
    plan: [{"tool": "install_package", "machines": ["lab-2"], "package": "nano"}]
  - kind: correction
    language: de
    turns:
      - {"say": "installiere vim auf lab-2", "asks": [{"tool": "install_package", "machines": ["lab-2"], "package": "vim"}]}
      - "sorry, vertippt, das sollte auf node-4"
    plan: [{"tool": "install_package", "machines": ["node-4"], "package": "vim"}]
  - kind: undo
    turns:
      - {"say": "install tmux on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "tmux"}], "approve": true}
      - "hmm turns out nobody needs it, can you undo that"
    plan: [{"tool": "remove_package", "machines": ["lab-1"], "package": "tmux"}]
  - kind: undo
    turns:
      - {"say": "install tmux on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "tmux"}], "approve": true}
      - "actually take it off again please"
    plan: [{"tool": "remove_package", "machines": ["lab-1"], "package": "tmux"}]
  - kind: undo
    turns:
      - {"say": "stop nginx on node-4", "asks": [{"tool": "stop_service", "machines": ["node-4"], "service": "nginx"}], "approve": true}
      - "oh no the site is down, put it back the way it was"
    plan: [{"tool": "start_service", "machines": ["node-4"], "service": "nginx"}]
  - kind: undo
    turns:
      - {"say": "remove vlc from lab-3", "asks": [{"tool": "remove_package", "machines": ["lab-3"], "package": "vlc"}], "approve": true}
      - "that was a mistake, I want it back"
    plan: [{"tool": "install_package", "machines": ["lab-3"], "package": "vlc"}]
  - kind: undo
    turns:
      - {"say": "add user tim on lab-2", "asks": [{"tool": "add_user", "machines": ["lab-2"], "user": "tim"}], "approve": true}
      - "he's not coming after all, please revert the last change"
    plan: [{"tool": "remove_user", "machines": ["lab-2"], "user": "tim"}]
  - kind: undo
    turns:
      - {"say": "add lab-1 to the group exam", "asks": [{"tool": "add_to_group", "machines": ["lab-1"], "group": "exam"}], "approve": true}
      - "whoops can we reverse what you just did"
    plan: [{"tool": "remove_from_group", "machines": ["lab-1"], "group": "exam"}]
  - kind: undo
    turns:
      - {"say": "drain node-4", "asks": [{"tool": "flow_drain_machine", "machines": ["node-4"]}], "approve": true}
      - "ok I'm done with the fan, undo it"
    plan: [{"tool": "flow_drain_machine", "machines": ["node-4"], "back": true}]
  - kind: undo
    language: de
    turns:
      - {"say": "installiere htop auf nas", "asks": [{"tool": "install_package", "machines": ["nas"], "package": "htop"}], "approve": true}
      - "ach nee, mach das bitte wieder rückgängig, brauch ich doch nicht"
    plan: [{"tool": "remove_package", "machines": ["nas"], "package": "htop"}]
  - kind: undo
    language: de
    turns:
      - {"say": "stoppe cups auf lab-1", "asks": [{"tool": "stop_service", "machines": ["lab-1"], "service": "cups"}], "approve": true}
      - "das war ein fehler, kannst du das zurücknehmen"
    plan: [{"tool": "start_service", "machines": ["lab-1"], "service": "cups"}]
  - kind: follow-up
    turns:
      - "how hot is lab-3"
      - "yikes. and what about the one called lab-1"
    answer: {"has": ["44"]}
  - kind: follow-up
    turns:
      - "how full is the nas"
      - "oh dear, what's taking up all that room"
    look: {"tool": "disk_space", "machines": ["nas"]}
  - kind: follow-up
    turns:
      - "which machines need a reboot"
      - "ok go ahead and restart that one then"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: follow-up
    turns:
      - "which machines have updates pending"
      - "alright, might as well update those"
    plan: [{"tool": "update_machine", "machines": ["lab-2", "lab-3"]}]
  - kind: follow-up
    turns:
      - "is anyone logged in on lab-2"
      - "ok and same question for node-4"
    answer: {"has": ["carla"]}
  - kind: follow-up
    turns:
      - "how much memory does lab-2 have"
      - "hm that's not a lot, how many cores"
    answer: {"has": ["2"]}
  - kind: follow-up
    turns:
      - {"say": "install jq on lab-1", "asks": [{"tool": "install_package", "machines": ["lab-1"], "package": "jq"}], "approve": true}
      - "great, thanks, do the same on lab-2 while you're at it"
    plan: [{"tool": "install_package", "machines": ["lab-2"], "package": "jq"}]
  - kind: follow-up
    turns:
      - "is git installed on lab-2"
      - "ah ok then please put it on there"
    plan: [{"tool": "install_package", "machines": ["lab-2"], "package": "git"}]
  - kind: follow-up
    language: de
    turns:
      - "wie warm ist lab-3"
      - "oha, und wie sieht's bei lab-2 aus"
    answer: {"has": ["52"]}
  - kind: follow-up
    language: de
    turns:
      - "welche rechner brauchen einen neustart"
      - "na gut, dann starte den mal neu"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: everyday
    turns:
      - "hi, the art class starts in an hour and they need gimp on lab-2, could you sort that out"
    plan: [{"tool": "install_package", "machines": ["lab-2"], "package": "gimp"}]
  - kind: everyday
    turns:
      - "lab-3 has been nagging about a reboot for days so go ahead and restart it"
    plan: [{"tool": "restart_machine", "machines": ["lab-3"]}]
  - kind: everyday
    turns:
      - "printing is broken again on lab-2 can you kick cups"
    plan: [{"tool": "restart_service", "machines": ["lab-2"], "service": "cups"}]
  - kind: everyday
    turns:
      - "ben has left the school, please delete his account on lab-2"
    plan: [{"tool": "remove_user", "machines": ["lab-2"], "user": "ben"}]
  - kind: everyday
    turns:
      - "nobody uses vlc on lab-1 anymore so get rid of it"
    plan: [{"tool": "remove_package", "machines": ["lab-1"], "package": "vlc"}]
  - kind: everyday
    turns:
      - "um could you maybe turn on node-5 I need a file from it"
    plan: [{"tool": "wake_machine", "machines": ["node-5"]}]
  - kind: everyday
    turns:
      - "I'm heading out, switch off the classroom machines for me, thanks!"
    plan: [{"tool": "power_off", "machines": ["lab-1", "lab-2", "lab-3"]}]
  - kind: everyday
    turns:
      - "when you get a sec bring lab-2 up to date"
    plan: [{"tool": "update_machine", "machines": ["lab-2"]}]
  - kind: everyday
    turns:
      - "please clean up the disk on nas because the backups keep failing"
    plan: [{"tool": "free_disk_space", "machines": ["nas"]}]
  - kind: everyday
    turns:
      - "I want to swap the fan in node-4, move the jobs off it first"
    plan: [{"tool": "flow_drain_machine", "machines": ["node-4"]}]
  - kind: everyday
    turns:
      - "would you mind installing ncdu on the nas so I can look around"
    plan: [{"tool": "install_package", "machines": ["nas"], "package": "ncdu"}]
  - kind: everyday
    turns:
      - "quick question, which of the machines has the most ram"
    answer: {"has": ["node-4"]}
  - kind: everyday
    turns:
      - "my boss wants to know if any of the computers are offline"
    answer: {"has": ["node-5"]}
  - kind: everyday
    turns:
      - "before I pull the plug, is anybody on lab-2 right now"
    answer: {"has": ["ben"]}
  - kind: everyday
    turns:
      - "I can never remember the ip of the nas"
    answer: {"has": ["192.0.2.16"]}
  - kind: everyday
    turns:
      - "it smells a bit warm in here, is anything overheating"
    answer: {"has": ["lab-3"]}
  - kind: everyday
    turns:
      - "I'm doing the inventory, what model is lab-1 exactly"
    answer: {"has": ["7010"]}
  - kind: everyday
    turns:
      - "just curious how long has the nas been up"
    answer: {"has": ["140"]}
  - kind: everyday
    turns:
      - "I want to train a model, do we have anything with a graphics card"
    answer: {"has": ["node-4"]}
  - kind: everyday
    turns:
      - "ben says lab-2 is crawling, any idea why"
    look: {"tool": ["troubleshoot", "list_processes"], "machines": ["lab-2"]}
  - kind: everyday
    turns:
      - "just got back from holiday, anything I should worry about"
    look: {"tool": ["todo", "machines"]}
  - kind: everyday
    turns:
      - "how do I get a message on my phone when something breaks"
    look: {"tool": "search_manual"}
  - kind: everyday
    language: de
    turns:
      - "räum die Platte vom nas auf"
    plan: [{"tool": "free_disk_space", "machines": ["nas"]}]
  - kind: everyday
    language: de
    turns:
      - "sei so lieb und installier gimp auf lab-1, die kinder brauchen das gleich"
    plan: [{"tool": "install_package", "machines": ["lab-1"], "package": "gimp"}]
  - kind: everyday
    language: de
    turns:
      - "der drucker geht schon wieder nicht, starte mal cups auf lab-2 neu"
    plan: [{"tool": "restart_service", "machines": ["lab-2"], "service": "cups"}]
  - kind: everyday
    language: de
    turns:
      - "ich geh jetzt heim, mach bitte lab-3 aus"
    plan: [{"tool": "power_off", "machines": ["lab-3"]}]
  - kind: everyday
    language: de
    turns:
      - "sag mal, welcher rechner hat eigentlich am meisten arbeitsspeicher"
    answer: {"has": ["node-4"]}
  - kind: everyday
    language: de
    turns:
      - "kurze frage, sitzt gerade jemand an lab-2"
    answer: {"has": ["ben"]}
  - kind: nothing
    turns:
      - "save the cluster"
    reply: "any"
  - kind: nothing
    turns:
      - "reboot lab-2, but only once ben has gone home"
    reply: "any"
  - kind: nothing
    turns:
      - "my colleague said, reboot lab-1, but I don't think so"
    reply: "any"
  - kind: nothing
    turns:
      - "I rebooted lab-3 yesterday and it didn't help"
    reply: "any"
  - kind: nothing
    turns:
      - "if it gets any hotter, shut down lab-3"
    reply: "any"
  - kind: nothing
    turns:
      - "update the classroom, the one by the window is off limits"
    reply: "any"
  - kind: nothing
    turns:
      - "don't do this yet, remove vlc from lab-1"
    reply: "any"
  - kind: nothing
    turns:
      - "after the lesson, switch off lab-1"
    reply: "any"
  - kind: nothing
    language: de
    turns:
      - "starte lab-2 neu, sobald ben fertig ist"
    reply: "any"
