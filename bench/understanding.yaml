---
# Model-written and model-labelled, from the list of intents alone. Held out: never tune on these.
sentences:
  - text: "how much memory does nas have?"
    language: en
    intent: query
    slots: {machines: [nas]}
  - text: "which box has the least disk space left"
    language: en
    intent: query
  - text: "is kitchen online right now"
    language: en
    intent: query
    slots: {machines: [kitchen]}
  - text: "how many cores do we have altogether"
    language: en
    intent: query
  - text: "what's the IP address of node-4"
    language: en
    intent: query
    slots: {machines: [node-4]}
  - text: "are any machines running hot?"
    language: en
    intent: query
  - text: "who's logged in on lab-2"
    language: en
    intent: query
    slots: {machines: [lab-2]}
  - text: "does anything need a reboot"
    language: en
    intent: query
  - text: "how long has nas been up"
    language: en
    intent: query
    slots: {machines: [nas]}
  - text: "what kernel is lab-3 on?"
    language: en
    intent: query
    slots: {machines: [lab-3]}
  - text: "how many computers are switched off"
    language: en
    intent: query
  - text: "give me a quick overview of the fleet"
    language: en
    intent: query
  - text: "which pc is the busiest at the moment"
    language: en
    intent: query
  - text: "are there updates pending in the classroom"
    language: en
    intent: query
    slots: {machines: [lab-1, lab-2, lab-3]}
  - text: "what processor is in node-5"
    language: en
    intent: query
    slots: {machines: [node-5]}
  - text: "how much electricity have the machines used"
    language: en
    intent: query
  - text: "who rebooted lab-1?"
    language: en
    intent: query
    slots: {machines: [lab-1]}
  - text: "what happened in the last 24 hours"
    language: en
    intent: query
    also: [list_runs]
  - text: "list machines with less than 4 GB of RAM"
    language: en
    intent: query
  - text: "anything broken?"
    language: en
    intent: query
    also: [todo, troubleshoot]
  - text: "how full is the disk on nas"
    language: en
    intent: query
    slots: {machines: [nas]}
  - text: "what debian version are the office machines running"
    language: en
    intent: query
    slots: {machines: [node-4, node-5]}
  - text: "temprature of kitchen"
    language: en
    intent: query
    slots: {machines: [kitchen]}
  - text: "are any of the drives dying"
    language: en
    intent: query
  - text: "when was node-4 last seen"
    language: en
    intent: query
    slots: {machines: [node-4]}
  - text: "morning! how are the computers doing today"
    language: en
    intent: query
  - text: "total storage across all machines?"
    language: en
    intent: query
  - text: "load on lab-1 and lab-2 please"
    language: en
    intent: query
    slots: {machines: [lab-1, lab-2]}
  - text: "which one has been running the longest"
    language: en
    intent: query
  - text: "does any machine have a graphics card"
    language: en
    intent: query
  - text: "wie viel Arbeitsspeicher hat lab-2"
    language: de
    intent: query
    slots: {machines: [lab-2]}
  - text: "welcher Rechner ist am wärmsten?"
    language: de
    intent: query
  - text: "sind gerade Rechner offline"
    language: de
    intent: query
  - text: "seit wann läuft nas"
    language: de
    intent: query
    slots: {machines: [nas]}
  - text: "wo wird der Plattenplatz knapp"
    language: de
    intent: query
  - text: "wer hat git installiert"
    language: de
    intent: query
  - text: "gibt es ausstehende Updates?"
    language: de
    intent: query
  - text: "welche IP hat kitchen"
    language: de
    intent: query
    slots: {machines: [kitchen]}
  - text: "lab-2 feels really sluggish today"
    language: en
    intent: troubleshoot
    slots: {machines: [lab-2]}
  - text: "why can't I reach nas"
    language: en
    intent: troubleshoot
    slots: {machines: [nas]}
  - text: "what's the matter with node-5?"
    language: en
    intent: troubleshoot
    slots: {machines: [node-5]}
  - text: "the wiki keeps crashing"
    language: en
    intent: troubleshoot
    slots: {job: wiki}
  - text: "find out why web is down"
    language: en
    intent: troubleshoot
    slots: {job: web}
  - text: "kitchen is acting up again, any idea why"
    language: en
    intent: troubleshoot
    slots: {machines: [kitchen]}
  - text: "node-4 isn't responding"
    language: en
    intent: troubleshoot
    also: [query]
    slots: {machines: [node-4]}
  - text: "how come lab-3 is so slow"
    language: en
    intent: troubleshoot
    slots: {machines: [lab-3]}
  - text: "diagnose lab-1"
    language: en
    intent: troubleshoot
    slots: {machines: [lab-1]}
  - text: "why does the coder job keep restarting"
    language: en
    intent: troubleshoot
    slots: {job: coder}
  - text: "warum ist nas heute so lahm"
    language: de
    intent: troubleshoot
    slots: {machines: [nas]}
  - text: "was stimmt mit lab-3 nicht?"
    language: de
    intent: troubleshoot
    slots: {machines: [lab-3]}
  - text: "wiki stürzt dauernd ab"
    language: de
    intent: troubleshoot
    slots: {job: wiki}
  - text: "how do I restore from a backup?"
    language: en
    intent: manual
  - text: "can I use Muster from my phone"
    language: en
    intent: manual
  - text: "how can I get notifications on Telegram"
    language: en
    intent: manual
  - text: "what do I have to change in the BIOS for network boot"
    language: en
    intent: manual
  - text: "is it possible to use my own Ansible roles"
    language: en
    intent: manual
  - text: "how does wake on lan get set up"
    language: en
    intent: manual
  - text: "where do I configure the approval policy"
    language: en
    intent: manual
  - text: "how do I upgrade muster itself"
    language: en
    intent: manual
  - text: "Port 8000 on 127.0.0.1 is in use by another program."
    language: en
    intent: manual
  - text: "can I connect an Ollama server?"
    language: en
    intent: manual
  - text: "wie richte ich Benachrichtigungen ein?"
    language: de
    intent: manual
  - text: "kann ich ein eigenes Sprachmodell verwenden"
    language: de
    intent: manual
  - text: "what's eating the CPU on lab-1"
    language: en
    intent: processes
    also: [troubleshoot]
    slots: {machines: [lab-1]}
  - text: "top processes on nas"
    language: en
    intent: processes
    slots: {machines: [nas]}
  - text: "which program is hogging memory on node-4"
    language: en
    intent: processes
    also: [troubleshoot]
    slots: {machines: [node-4]}
  - text: "welche Prozesse laufen auf kitchen"
    language: de
    intent: processes
    slots: {machines: [kitchen]}
  - text: "let me see the journal of lab-3"
    language: en
    intent: log
    slots: {machines: [lab-3]}
  - text: "pull up the latest syslog lines from nas"
    language: en
    intent: log
    slots: {machines: [nas]}
  - text: "node-5 logs"
    language: en
    intent: log
    slots: {machines: [node-5]}
  - text: "zeig mir das Systemprotokoll von lab-1"
    language: de
    intent: log
    slots: {machines: [lab-1]}
  - text: "is nginx up on nas?"
    language: en
    intent: service
    slots: {machines: [nas], service: nginx}
  - text: "check whether cups is running on kitchen"
    language: en
    intent: service
    slots: {machines: [kitchen], service: cups}
  - text: "status of the docker service on node-4"
    language: en
    intent: service
    slots: {machines: [node-4], service: docker}
  - text: "läuft cron auf lab-2?"
    language: de
    intent: service
    slots: {machines: [lab-2], service: cron}
  - text: "does lab-1 have vim?"
    language: en
    intent: program_installed
    slots: {machines: [lab-1], packages: [vim]}
  - text: "check if ffmpeg is installed on nas"
    language: en
    intent: program_installed
    slots: {machines: [nas], packages: [ffmpeg]}
  - text: "have we got git on node-5"
    language: en
    intent: program_installed
    slots: {machines: [node-5], packages: [git]}
  - text: "ist gimp auf lab-3 schon installiert"
    language: de
    intent: program_installed
    slots: {machines: [lab-3], packages: [gimp]}
  - text: "what's on my to-do list"
    language: en
    intent: todo
  - text: "any open items I should deal with"
    language: en
    intent: todo
    also: [query]
  - text: "read me the todo file"
    language: en
    intent: todo
  - text: "was muss ich noch erledigen"
    language: de
    intent: todo
  - text: "is anything waiting for my ok"
    language: en
    intent: approvals
  - text: "show pending approvals"
    language: en
    intent: approvals
  - text: "do you need me to sign off on something?"
    language: en
    intent: approvals
  - text: "wartet etwas auf meine Freigabe"
    language: de
    intent: approvals
  - text: "what's planned for tonight"
    language: en
    intent: schedules
  - text: "list the scheduled tasks"
    language: en
    intent: schedules
  - text: "are there any recurring shutdowns set up?"
    language: en
    intent: schedules
  - text: "welche Zeitpläne gibt es"
    language: de
    intent: schedules
  - text: "show me the most recent runs"
    language: en
    intent: list_runs
  - text: "are any flows in progress"
    language: en
    intent: list_runs
  - text: "which runs have failed lately"
    language: en
    intent: list_runs
  - text: "welche Abläufe liefen zuletzt"
    language: de
    intent: list_runs
  - text: "what went wrong with the last run"
    language: en
    intent: explain_failure
  - text: "why did that flow fail?"
    language: en
    intent: explain_failure
  - text: "explain the latest failure to me"
    language: en
    intent: explain_failure
  - text: "woran ist der letzte Lauf gescheitert"
    language: de
    intent: explain_failure
  - text: "did the new computer show up yet"
    language: en
    intent: waiting_pcs
  - text: "any PCs waiting to be installed?"
    language: en
    intent: waiting_pcs
  - text: "I just plugged in another pc, can you see it"
    language: en
    intent: waiting_pcs
  - text: "warten neue Rechner auf die Installation"
    language: de
    intent: waiting_pcs
  - text: "who's the leader right now"
    language: en
    intent: cluster
  - text: "do we still have quorum?"
    language: en
    intent: cluster
  - text: "how many servers can we afford to lose"
    language: en
    intent: cluster
  - text: "is the cluster healthy"
    language: en
    intent: cluster
  - text: "wie geht es dem Cluster"
    language: de
    intent: cluster
  - text: "is there room for another job"
    language: en
    intent: cluster_capacity
  - text: "how much spare capacity does the cluster have"
    language: en
    intent: cluster_capacity
  - text: "wie ausgelastet ist der Cluster"
    language: de
    intent: cluster_capacity
  - text: "what's deployed at the moment"
    language: en
    intent: cluster_jobs
  - text: "where does the wiki run"
    language: en
    intent: cluster_jobs
    slots: {job: wiki}
  - text: "what URL do I use to reach web"
    language: en
    intent: cluster_jobs
    slots: {job: web}
  - text: "which jobs are on node-4"
    language: en
    intent: cluster_jobs
    slots: {machines: [node-4]}
  - text: "how many instances of coder are up"
    language: en
    intent: cluster_jobs
    slots: {job: coder}
  - text: "auf welchem Rechner läuft web"
    language: de
    intent: cluster_jobs
    slots: {job: web}
  - text: "tail the logs of wiki"
    language: en
    intent: cluster_logs
    slots: {job: wiki}
  - text: "what is the web job printing"
    language: en
    intent: cluster_logs
    slots: {job: web}
  - text: "show coder's output"
    language: en
    intent: cluster_logs
    slots: {job: coder}
  - text: "zeig die Logs von wiki"
    language: de
    intent: cluster_logs
    slots: {job: wiki}
  - text: "which LLMs are available"
    language: en
    intent: experts
  - text: "what model am I talking to?"
    language: en
    intent: experts
  - text: "list the language models"
    language: en
    intent: experts
  - text: "welche Sprachmodelle haben wir"
    language: de
    intent: experts
  - text: "what snapshots do I have"
    language: en
    intent: snapshots
  - text: "list your saved states"
    language: en
    intent: snapshots
  - text: "which API keys exist"
    language: en
    intent: keys
  - text: "show me who has access keys"
    language: en
    intent: keys
  - text: "what kind of things can I ask you"
    language: en
    intent: help
  - text: "I'm new here, what are you good for?"
    language: en
    intent: help
  - text: "wobei kannst du mir helfen"
    language: de
    intent: help
  - text: "give lab-2 a reboot"
    language: en
    intent: restart
    slots: {machines: [lab-2]}
  - text: "could you bounce node-4 for me"
    language: en
    intent: restart
    slots: {machines: [node-4]}
  - text: "reboot the whole classroom"
    language: en
    intent: restart
    slots: {machines: [lab-1, lab-2, lab-3]}
  - text: "restart everything except nas"
    language: en
    intent: restart
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen]}
  - text: "kitchen needs a restart"
    language: en
    intent: restart
    slots: {machines: [kitchen]}
  - text: "reboot nas tomorrow at 5am"
    language: en
    intent: restart
    slots: {machines: [nas], later: true}
  - text: "rebot lab-1 and lab-3"
    language: en
    intent: restart
    slots: {machines: [lab-1, lab-3]}
  - text: "I'd like node-5 rebooted please"
    language: en
    intent: restart
    slots: {machines: [node-5]}
  - text: "restart the office machines every Sunday at 04:00"
    language: en
    intent: restart
    slots: {machines: [node-4, node-5], later: true}
  - text: "starte bitte lab-1 und lab-2 neu"
    language: de
    intent: restart
    slots: {machines: [lab-1, lab-2]}
  - text: "nas braucht einen Neustart"
    language: de
    intent: restart
    slots: {machines: [nas]}
  - text: "kitchen morgen um 6 Uhr neu starten"
    language: de
    intent: restart
    slots: {machines: [kitchen], later: true}
  - text: "shut the classroom down"
    language: en
    intent: power_off
    slots: {machines: [lab-1, lab-2, lab-3]}
  - text: "power down node-5"
    language: en
    intent: power_off
    slots: {machines: [node-5]}
  - text: "we're done for today, turn off all the machines"
    language: en
    intent: power_off
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}
  - text: "switch off everything but nas and kitchen"
    language: en
    intent: power_off
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5]}
  - text: "turn kitchen off at 22:30"
    language: en
    intent: power_off
    slots: {machines: [kitchen], later: true}
  - text: "you can shut down lab-3 now"
    language: en
    intent: power_off
    slots: {machines: [lab-3]}
  - text: "halt lab-1"
    language: en
    intent: power_off
    slots: {machines: [lab-1]}
  - text: "shut down the office at 7 pm on weekdays"
    language: en
    intent: power_off
    slots: {machines: [node-4, node-5], later: true}
  - text: "fahr alle Rechner außer nas herunter"
    language: de
    intent: power_off
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen]}
  - text: "mach kitchen aus"
    language: de
    intent: power_off
    slots: {machines: [kitchen]}
  - text: "schalte lab-2 um 20 Uhr ab"
    language: de
    intent: power_off
    slots: {machines: [lab-2], later: true}
  - text: "fire up lab-3"
    language: en
    intent: power_on
    slots: {machines: [lab-3]}
  - text: "boot the classroom machines"
    language: en
    intent: power_on
    slots: {machines: [lab-1, lab-2, lab-3]}
  - text: "can you wake nas up?"
    language: en
    intent: power_on
    slots: {machines: [nas]}
  - text: "bring node-4 back online"
    language: en
    intent: power_on
    slots: {machines: [node-4]}
  - text: "power on the office every day at 7:30"
    language: en
    intent: power_on
    slots: {machines: [node-4, node-5], later: true}
  - text: "send a wake-on-lan packet to kitchen"
    language: en
    intent: power_on
    slots: {machines: [kitchen]}
  - text: "weck bitte lab-1 auf"
    language: de
    intent: power_on
    slots: {machines: [lab-1]}
  - text: "fahr alle Rechner hoch"
    language: de
    intent: power_on
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}
  - text: "patch all the machines"
    language: en
    intent: update
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}
  - text: "bring nas up to date"
    language: en
    intent: update
    slots: {machines: [nas]}
  - text: "apply the pending updates on node-4 and node-5"
    language: en
    intent: update
    slots: {machines: [node-4, node-5]}
  - text: "upgrade the classroom apart from lab-2"
    language: en
    intent: update
    slots: {machines: [lab-1, lab-3]}
  - text: "update kitchen tonight at 2"
    language: en
    intent: update
    slots: {machines: [kitchen], later: true}
  - text: "time to upgrade the packages on lab-1"
    language: en
    intent: update
    slots: {machines: [lab-1]}
  - text: "bring lab-3 auf den neuesten Stand"
    language: de
    intent: update
    slots: {machines: [lab-3]}
  - text: "spiel überall die Updates ein"
    language: de
    intent: update
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}
  - text: "put tmux on nas"
    language: en
    intent: install_program
    slots: {machines: [nas], packages: [tmux]}
  - text: "I need gimp and inkscape on the classroom PCs"
    language: en
    intent: install_program
    slots: {machines: [lab-1, lab-2, lab-3], packages: [gimp, inkscape]}
  - text: "add curl to node-4"
    language: en
    intent: install_program
    slots: {machines: [node-4], packages: [curl]}
  - text: "can you get vlc onto kitchen"
    language: en
    intent: install_program
    slots: {machines: [kitchen], packages: [vlc]}
  - text: "install rsync everywhere"
    language: en
    intent: install_program
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [rsync]}
  - text: "instal python3-pip on lab-2"
    language: en
    intent: install_program
    slots: {machines: [lab-2], packages: [python3-pip]}
  - text: "install git, make and gcc on all machines other than kitchen"
    language: en
    intent: install_program
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas], packages: [git, make, gcc]}
  - text: "on lab-1 please install ncdu"
    language: en
    intent: install_program
    slots: {machines: [lab-1], packages: [ncdu]}
  - text: "install blender on lab-3 at 23:00"
    language: en
    intent: install_program
    slots: {machines: [lab-3], packages: [blender], later: true}
  - text: "ich brauche vim auf node-5"
    language: de
    intent: install_program
    slots: {machines: [node-5], packages: [vim]}
  - text: "installier mal jq und tree auf allen Rechnern"
    language: de
    intent: install_program
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [jq, tree]}
  - text: "get rid of apache2 on nas"
    language: en
    intent: remove_program
    slots: {machines: [nas], packages: [apache2]}
  - text: "uninstall minetest from the classroom"
    language: en
    intent: remove_program
    slots: {machines: [lab-1, lab-2, lab-3], packages: [minetest]}
  - text: "take vlc off kitchen"
    language: en
    intent: remove_program
    slots: {machines: [kitchen], packages: [vlc]}
  - text: "remove the telnet package from every machine"
    language: en
    intent: remove_program
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [telnet]}
  - text: "deinstalliere nano auf lab-1"
    language: de
    intent: remove_program
    slots: {machines: [lab-1], packages: [nano]}
  - text: "wirf cowsay von node-4 runter"
    language: de
    intent: remove_program
    slots: {machines: [node-4], packages: [cowsay]}
  - text: "bounce nginx on nas"
    language: en
    intent: restart_service
    slots: {machines: [nas], service: nginx}
  - text: "restart the cups service on kitchen"
    language: en
    intent: restart_service
    slots: {machines: [kitchen], service: cups}
  - text: "docker on node-5 needs restarting"
    language: en
    intent: restart_service
    slots: {machines: [node-5], service: docker}
  - text: "restart chrony on all machines"
    language: en
    intent: restart_service
    slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], service: chrony}
  - text: "starte den Dienst smbd auf nas neu"
    language: de
    intent: restart_service
    slots: {machines: [nas], service: smbd}
  - text: "execute `apt-get clean` on lab-1"
    language: en
    intent: run_command
    slots: {machines: [lab-1]}
  - text: "run \"fstrim -a\" on the office machines"
    language: en
    intent: run_command
    slots: {machines: [node-4, node-5]}
  - text: "führe `sync` auf nas aus"
    language: de
    intent: run_command
    slots: {machines: [nas]}
  - text: "reapply the configuration to lab-2"
    language: en
    intent: provision
    slots: {machines: [lab-2]}
  - text: "reprovision node-4"
    language: en
    intent: provision
    slots: {machines: [node-4]}
  - text: "konfiguriere kitchen neu"
    language: de
    intent: provision
    slots: {machines: [kitchen]}
  - text: "move all jobs off node-5"
    language: en
    intent: drain
    slots: {machines: [node-5]}
  - text: "put lab-1 into maintenance mode"
    language: en
    intent: drain
    slots: {machines: [lab-1]}
  - text: "evacuate nas"
    language: en
    intent: drain
    slots: {machines: [nas]}
  - text: "nimm die Jobs von lab-2 runter"
    language: de
    intent: drain
    slots: {machines: [lab-2]}
  - text: "node-5 can take jobs again"
    language: en
    intent: undrain
    slots: {machines: [node-5]}
  - text: "end the drain on lab-1"
    language: en
    intent: undrain
    slots: {machines: [lab-1]}
  - text: "lab-2 darf wieder Jobs bekommen"
    language: de
    intent: undrain
    slots: {machines: [lab-2]}
  - text: "call lab-3 garage from now on"
    language: en
    intent: rename
    slots: {machines: [lab-3], name: garage}
  - text: "change the name of kitchen to pantry"
    language: en
    intent: rename
    slots: {machines: [kitchen], name: pantry}
  - text: "benenne node-4 in keller um"
    language: de
    intent: rename
    slots: {machines: [node-4], name: keller}
  - text: "decommission node-5"
    language: en
    intent: remove
    slots: {machines: [node-5]}
  - text: "take lab-3 out of the fleet for good"
    language: en
    intent: remove
    slots: {machines: [lab-3]}
  - text: "mustere kitchen aus"
    language: de
    intent: remove
    slots: {machines: [kitchen]}
  - text: "roll out the new version of web"
    language: en
    intent: deploy_job
    slots: {job: web}
  - text: "get wiki deployed"
    language: en
    intent: deploy_job
    slots: {job: wiki}
  - text: "launch the coder job"
    language: en
    intent: deploy_job
    slots: {job: coder}
  - text: "rolle wiki aus"
    language: de
    intent: deploy_job
    slots: {job: wiki}
  - text: "take the wiki offline"
    language: en
    intent: stop_job
    slots: {job: wiki}
  - text: "kill the coder job"
    language: en
    intent: stop_job
    slots: {job: coder}
  - text: "beende den Job web"
    language: de
    intent: stop_job
    slots: {job: web}
  - text: "give the web job a restart"
    language: en
    intent: restart_job
    slots: {job: web}
  - text: "bounce wiki"
    language: en
    intent: restart_job
    slots: {job: wiki}
  - text: "starte coder neu"
    language: de
    intent: restart_job
    slots: {job: coder}
  - text: "revert web to the previous version"
    language: en
    intent: roll_back_job
    slots: {job: web}
  - text: "undo the last deployment of wiki"
    language: en
    intent: roll_back_job
    slots: {job: wiki}
  - text: "setze coder auf die vorige Version zurück"
    language: de
    intent: roll_back_job
    slots: {job: coder}
  - text: "I want three copies of web"
    language: en
    intent: scale_job
    slots: {job: web, number: 3}
  - text: "scale wiki down to 1"
    language: en
    intent: scale_job
    slots: {job: wiki, number: 1}
  - text: "bump coder up to 4 instances"
    language: en
    intent: scale_job
    slots: {job: coder, number: 4}
  - text: "lass web mit zwei Instanzen laufen"
    language: de
    intent: scale_job
    slots: {job: web, number: 2}
  - text: "turn these machines into a cluster"
    language: en
    intent: build_cluster
  - text: "set up the cluster"
    language: en
    intent: build_cluster
  - text: "take a backup now"
    language: en
    intent: backup
  - text: "please back the cluster up"
    language: en
    intent: backup
  - text: "mach eine Sicherung vom Cluster"
    language: de
    intent: backup
  - text: "spread the language models across the machines"
    language: en
    intent: place_experts
  - text: "give each machine a model that fits"
    language: en
    intent: place_experts
  - text: "switch over to qwen3-0.6b"
    language: en
    intent: use_language_model
    slots: {name: qwen3-0.6b}
  - text: "I'd rather use the smollm2-135m model"
    language: en
    intent: use_language_model
    slots: {name: smollm2-135m}
  - text: "give the failed run another go"
    language: en
    intent: retry_failed
  - text: "rerun what failed"
    language: en
    intent: retry_failed
  - text: "wiederhole den fehlgeschlagenen Lauf"
    language: de
    intent: retry_failed
  - text: "abort the running flow"
    language: en
    intent: cancel_run
  - text: "cancel the current run"
    language: en
    intent: cancel_run
  - text: "call off the scheduled reboot"
    language: en
    intent: cancel_schedule
  - text: "delete that schedule"
    language: en
    intent: cancel_schedule
  - text: "lösche den Zeitplan"
    language: de
    intent: cancel_schedule
  - text: "take a snapshot called friday"
    language: en
    intent: save_snapshot
    slots: {name: friday}
  - text: "save your state as before-upgrade"
    language: en
    intent: save_snapshot
    slots: {name: before-upgrade}
  - text: "go back to the snapshot friday"
    language: en
    intent: load_snapshot
    slots: {name: friday}
  - text: "lade den Snapshot montag"
    language: de
    intent: load_snapshot
    slots: {name: montag}
  - text: "throw away the snapshot named old"
    language: en
    intent: delete_snapshot
    slots: {name: old}
  - text: "enable debugging"
    language: en
    intent: debug_on
  - text: "schalte den Debug-Modus ein"
    language: de
    intent: debug_on
  - text: "leave debug mode"
    language: en
    intent: debug_off
  - text: "turn debugging back off"
    language: en
    intent: debug_off
  - text: "send me a test alert"
    language: en
    intent: test_notifications
  - text: "check that notifications work"
    language: en
    intent: test_notifications
  - text: "revoke the key called tablet"
    language: en
    intent: revoke_key
    slots: {name: tablet}
  - text: "disable the API key pupils"
    language: en
    intent: revoke_key
    slots: {name: pupils}
  - text: "what's the weather like in Lisbon"
    language: en
    intent: none
  - text: "order me a pizza"
    language: en
    intent: none
  - text: "turn off the kitchen lights"
    language: en
    intent: none
  - text: "write a haiku about autumn"
    language: en
    intent: none
  - text: "who won the world cup in 2014"
    language: en
    intent: none
  - text: "set an alarm for 7"
    language: en
    intent: none
  - text: "how do I boil an egg"
    language: en
    intent: none
  - text: "play some jazz"
    language: en
    intent: none
  - text: "update my facebook status"
    language: en
    intent: none
  - text: "what is 17 times 23"
    language: en
    intent: none
  - text: "erzähl mir einen Witz"
    language: de
    intent: none
  - text: "wann fährt der nächste Zug nach Köln"
    language: de
    intent: none
  - text: "don't reboot nas"
    language: en
    intent: no_change
  - text: "I already restarted lab-1 this morning"
    language: en
    intent: no_change
  - text: "what would happen if I shut down node-4?"
    language: en
    intent: no_change
  - text: "please never update kitchen"
    language: en
    intent: no_change
  - text: "somebody installed steam on lab-2 yesterday"
    language: en
    intent: no_change
  - text: "no need to stop the wiki"
    language: en
    intent: no_change
  - text: "I was thinking about retiring node-5 some day"
    language: en
    intent: no_change
  - text: "would it be safe to drain lab-3"
    language: en
    intent: no_change
  - text: "leave the classroom switched on"
    language: en
    intent: no_change
  - text: "we rolled web back last week"
    language: en
    intent: no_change
  - text: "I'd rather you didn't remove vim from nas"
    language: en
    intent: no_change
  - text: "should I reboot lab-2?"
    language: en
    intent: no_change
  - text: "schalte nas bitte nicht aus"
    language: de
    intent: no_change
  - text: "ich habe lab-1 gestern aktualisiert"
    language: de
    intent: no_change
  - text: "was wäre, wenn wir web stoppen"
    language: de
    intent: no_change
  - text: "is the battery in lab-1 charged"
    language: en
    intent: query
    slots: {machines: [lab-1]}
  - text: "which machines have failed services"
    language: en
    intent: query
  - text: "what's the average load in the office"
    language: en
    intent: query
    slots: {machines: [node-4, node-5]}
  - text: "how many machines do I own"
    language: en
    intent: query
  - text: "does nas have an SSD"
    language: en
    intent: query
    slots: {machines: [nas]}
  - text: "which computer has the fewest cores"
    language: en
    intent: query
  - text: "MAC address of lab-3?"
    language: en
    intent: query
    slots: {machines: [lab-3]}
  - text: "how much free RAM is left on node-5"
    language: en
    intent: query
    slots: {machines: [node-5]}
  - text: "has anybody changed anything on kitchen this week"
    language: en
    intent: query
    slots: {machines: [kitchen]}
  - text: "which of the classroom machines are on"
    language: en
    intent: query
    slots: {machines: [lab-1, lab-2, lab-3]}
  - text: "is anyone using lab-1 right now"
    language: en
    intent: query
    slots: {machines: [lab-1]}
  - text: "show machines with more than 2 cores"
    language: en
    intent: query
  - text: "how big is the disk in node-4"
    language: en
    intent: query
    slots: {machines: [node-4]}
  - text: "compare the temperatures of nas and kitchen"
    language: en
    intent: query
    slots: {machines: [nas, kitchen]}
  - text: "tell me about node-5"
    language: en
    intent: query
    slots: {machines: [node-5]}
  - text: "is lab-2 up to date?"
    language: en
    intent: query
    slots: {machines: [lab-2]}
  - text: "lab-3 could use htop"
    language: en
    intent: install_program
    slots: {machines: [lab-3], packages: [htop]}
  - text: "set up fail2ban on nas"
    language: en
    intent: install_program
    slots: {machines: [nas], packages: [fail2ban]}
  - text: "make sure the office has libreoffice"
    language: en
    intent: install_program
    slots: {machines: [node-4, node-5], packages: [libreoffice]}
  - text: "switch lab-1, lab-2 and nas on"
    language: en
    intent: power_on
    slots: {machines: [lab-1, lab-2, nas]}
  - text: "start kitchen"
    language: en
    intent: power_on
    slots: {machines: [kitchen]}
  - text: "something is wrong with nas"
    language: en
    intent: troubleshoot
    slots: {machines: [nas]}
  - text: "web won't start"
    language: en
    intent: troubleshoot
    slots: {job: web}
  - text: "how do I add a job to the cluster"
    language: en
    intent: manual
  - text: "what does a grant mean here?"
    language: en
    intent: manual
  - text: "can I run this without internet access"
    language: en
    intent: manual
  - text: "turn lab-3 off and on again"
    language: en
    intent: restart
    slots: {machines: [lab-3]}
  - text: "hey muster reboot node five"
    language: en
    intent: restart
    slots: {machines: [node-5]}
  - text: "get the latest patches onto the office computers"
    language: en
    intent: update
    slots: {machines: [node-4, node-5]}
