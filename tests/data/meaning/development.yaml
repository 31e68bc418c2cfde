---
# Model-written and model-labelled sentences for tuning. The format is that of bench/understanding.yaml.
sentences:
  - {text: "so how's the fleet this morning", language: en, intent: query}
  - {text: "which of my boxes is short on disk", language: en, intent: query}
  - {text: "nas, how much space has it got left", language: en, intent: query, slots: {machines: [nas]}}
  - {text: "got any machines running hot?", language: en, intent: query}
  - {text: "whats the beefiest pc i own", language: en, intent: query}
  - {text: "are the office machines online", language: en, intent: query, slots: {machines: [node-4, node-5]}}
  - {text: "hows lab two looking", language: en, intent: query, slots: {machines: [lab-2]}}
  - {text: "did anything change over the weekend", language: en, intent: query}
  - {text: "who was it that restarted nas", language: en, intent: query, slots: {machines: [nas]}}
  - {text: "do any of them want a reboot", language: en, intent: query}
  - {text: "how many gigs of ram in kitchen", language: en, intent: query, slots: {machines: [kitchen]}}
  - {text: "is everyone awake", language: en, intent: query}
  - {text: "what linux is node-4 on", language: en, intent: query, slots: {machines: [node-4]}}
  - {text: "anybody sitting at lab-3 right now", language: en, intent: query, slots: {machines: [lab-3]}}
  - {text: "what's our power draw", language: en, intent: query}
  - {text: "Give me the short version, is stuff working?", language: en, intent: query}
  - {text: "which machines haven't been updated", language: en, intent: query}
  - {text: "temprature of nas", language: en, intent: query, slots: {machines: [nas]}}
  - {text: "how loaded is node five", language: en, intent: query, slots: {machines: [node-5]}}
  - {text: "Welche Kiste hat den wenigsten Speicher?", language: de, intent: query}
  - {text: "Sind alle Rechner im classroom an?", language: de, intent: query, slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "Alles gut bei euch?", language: de, intent: query}
  - {text: "Wie heiß läuft das nas gerade?", language: de, intent: query, slots: {machines: [nas]}}
  - {text: "Hat sich diese Woche was getan?", language: de, intent: query}
  - {text: "lab-2 is painfully slow this morning", language: en, intent: troubleshoot, slots: {machines: [lab-2]}}
  - {text: "any clue why nas vanished?", language: en, intent: troubleshoot, slots: {machines: [nas]}}
  - {text: "the wiki gives me a 502", language: en, intent: troubleshoot, slots: {job: wiki}}
  - {text: "kitchen froze again", language: en, intent: troubleshoot, slots: {machines: [kitchen]}}
  - {text: "why is node-4 down", language: en, intent: troubleshoot, slots: {machines: [node-4]}}
  - {text: "coder crashes every few minutes, why", language: en, intent: troubleshoot, slots: {job: coder}}
  - {text: "can't ssh into lab-3, what's up", language: en, intent: troubleshoot, slots: {machines: [lab-3]}}
  - {text: "Das wiki ist schon wieder kaputt", language: de, intent: troubleshoot, slots: {job: wiki}}
  - {text: "Warum braucht lab-1 so ewig?", language: de, intent: troubleshoot, slots: {machines: [lab-1]}}
  - {text: "how would I go about adding an old macbook", language: en, intent: manual}
  - {text: "can I have alerts sent to matrix", language: en, intent: manual}
  - {text: "PXE-E32: TFTP open timeout", language: en, intent: manual}
  - {text: "how do i move muster to a different computer", language: en, intent: manual}
  - {text: "Is there a way to run this offline?", language: en, intent: manual}
  - {text: "how do I drain a node", language: en, intent: manual}
  - {text: "ssh: connect to host 10.0.0.4 port 22: No route to host", language: en, intent: manual}
  - {text: "Wie kann ich einen Rechner neu installieren?", language: de, intent: manual}
  - {text: "Kann ich Muster per Sprache bedienen?", language: de, intent: manual}
  - {text: "what's gobbling memory on nas", language: en, intent: processes, slots: {machines: [nas]}}
  - {text: "heaviest processes on lab-2 pls", language: en, intent: processes, slots: {machines: [lab-2]}}
  - {text: "Welches Programm zieht auf node-4 so viel CPU?", language: de, intent: processes,
     slots: {machines: [node-4]}}
  - {text: "can I have a look at kitchen's syslog", language: en, intent: log, slots: {machines: [kitchen]}}
  - {text: "dump the recent journal from node 5", language: en, intent: log, slots: {machines: [node-5]}}
  - {text: "Gib mir mal die Logs vom nas", language: de, intent: log, slots: {machines: [nas]}}
  - {text: "is smbd alive on the nas", language: en, intent: service, slots: {machines: [nas], service: smbd}}
  - {text: "check that unbound is active on lab-1", language: en, intent: service,
     slots: {machines: [lab-1], service: unbound}}
  - {text: "Läuft cups noch auf kitchen?", language: de, intent: service, slots: {machines: [kitchen], service: cups}}
  - {text: "has lab-3 got gimp on it", language: en, intent: program_installed,
     slots: {machines: [lab-3], packages: [gimp]}}
  - {text: "do I already have kicad on node-4", language: en, intent: program_installed,
     slots: {machines: [node-4], packages: [kicad]}}
  - {text: "Ist git auf dem nas vorhanden?", language: de, intent: program_installed,
     slots: {machines: [nas], packages: [git]}}
  - {text: "any chores left for me", language: en, intent: todo}
  - {text: "Was liegt noch an Aufgaben an?", language: de, intent: todo}
  - {text: "is something stuck waiting on my yes", language: en, intent: approvals}
  - {text: "Gibt es was freizugeben?", language: de, intent: approvals}
  - {text: "what have we got lined up for tonight", language: en, intent: schedules}
  - {text: "show me all scheduled stuff", language: en, intent: schedules}
  - {text: "Was ist für morgen eingeplant?", language: de, intent: schedules}
  - {text: "what flows have run lately", language: en, intent: list_runs}
  - {text: "any runs going right now", language: en, intent: list_runs}
  - {text: "Welche Läufe gab es heute?", language: de, intent: list_runs}
  - {text: "what killed the last run", language: en, intent: explain_failure}
  - {text: "that failed, how come?", language: en, intent: explain_failure}
  - {text: "Weshalb ist der Lauf abgebrochen?", language: de, intent: explain_failure}
  - {text: "just netbooted a dell, is it showing up", language: en, intent: waiting_pcs}
  - {text: "any newcomers waiting for an install", language: en, intent: waiting_pcs}
  - {text: "Gibt es neue PCs zum Installieren?", language: de, intent: waiting_pcs}
  - {text: "which box is the raft leader", language: en, intent: cluster}
  - {text: "are we still quorate", language: en, intent: cluster}
  - {text: "Welcher Server ist gerade Leader?", language: de, intent: cluster}
  - {text: "could I squeeze another job in", language: en, intent: cluster_capacity}
  - {text: "how much is unreserved in the cluster", language: en, intent: cluster_capacity}
  - {text: "Haben wir noch Platz für weitere Jobs?", language: de, intent: cluster_capacity}
  - {text: "where can I find the wiki", language: en, intent: cluster_jobs, slots: {job: wiki}}
  - {text: "what box is coder on", language: en, intent: cluster_jobs, slots: {job: coder}}
  - {text: "which jobs live on node-4", language: en, intent: cluster_jobs, slots: {machines: [node-4]}}
  - {text: "link to web please", language: en, intent: cluster_jobs, slots: {job: web}}
  - {text: "Auf welchem Port hört web?", language: de, intent: cluster_jobs, slots: {job: web}}
  - {text: "what's coder been writing to its log", language: en, intent: cluster_logs, slots: {job: coder}}
  - {text: "wiki output please", language: en, intent: cluster_logs, slots: {job: wiki}}
  - {text: "Zeig mir das Log vom wiki-Job", language: de, intent: cluster_logs, slots: {job: wiki}}
  - {text: "what models can you use", language: en, intent: experts}
  - {text: "Welche LLMs hast du?", language: de, intent: experts}
  - {text: "what saved states have you got", language: en, intent: snapshots}
  - {text: "Zeig mal alle Snapshots", language: de, intent: snapshots}
  - {text: "what api keys are out there", language: en, intent: keys}
  - {text: "Welche Zugangsschlüssel existieren?", language: de, intent: keys}
  - {text: "what sort of stuff can you do for me", language: en, intent: help}
  - {text: "Was kann man mit dir machen?", language: de, intent: help}
  - {text: "would you mind rebooting lab-2", language: en, intent: restart, slots: {machines: [lab-2]}}
  - {text: "lab-3 is frozen, give it a reboot", language: en, intent: restart, slots: {machines: [lab-3]}}
  - {text: "bounce the office boxes tonight at 2", language: en, intent: restart,
     slots: {machines: [node-4, node-5], later: true}}
  - {text: "reboot the whole classroom apart from lab-2", language: en, intent: restart,
     slots: {machines: [lab-1, lab-3]}}
  - {text: "rebot nas pls", language: en, intent: restart, slots: {machines: [nas]}}
  - {text: "restart lab 1, 2 and 3 one by one", language: en, intent: restart,
     slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "Kannst du node-4 und node-5 mal eben durchstarten?", language: de, intent: restart,
     slots: {machines: [node-4, node-5]}}
  - {text: "Bitte morgen um 6 Uhr das nas rebooten", language: de, intent: restart,
     slots: {machines: [nas], later: true}}
  - {text: "class is over, power the classroom down", language: en, intent: power_off,
     slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "shut off everything but the nas", language: en, intent: power_off,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen]}}
  - {text: "every weekday at 6pm turn the office machines off", language: en, intent: power_off,
     slots: {machines: [node-4, node-5], later: true}}
  - {text: "kitchen can go to sleep now", language: en, intent: power_off, slots: {machines: [kitchen]}}
  - {text: "nobody needs node-5, switch it off", language: en, intent: power_off, slots: {machines: [node-5]}}
  - {text: "Fahr alles außer dem nas runter", language: de, intent: power_off,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen]}}
  - {text: "Die office-Rechner bitte um 19 Uhr ausmachen", language: de, intent: power_off,
     slots: {machines: [node-4, node-5], later: true}}
  - {text: "get the classroom booted", language: en, intent: power_on, slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "I need node-4, wake it up", language: en, intent: power_on, slots: {machines: [node-4]}}
  - {text: "power up the office at 7:30 on weekdays", language: en, intent: power_on,
     slots: {machines: [node-4, node-5], later: true}}
  - {text: "bring kitchen back online", language: en, intent: power_on, slots: {machines: [kitchen]}}
  - {text: "Schmeiß mal lab-3 an", language: de, intent: power_on, slots: {machines: [lab-3]}}
  - {text: "Weck bitte alle Rechner im office", language: de, intent: power_on, slots: {machines: [node-4, node-5]}}
  - {text: "get the office patched", language: en, intent: update, slots: {machines: [node-4, node-5]}}
  - {text: "pull in the latest updates on everything except kitchen", language: en, intent: update,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas]}}
  - {text: "nas is overdue for upgrades, apply them", language: en, intent: update, slots: {machines: [nas]}}
  - {text: "upgrade lab-1 sunday at 4am", language: en, intent: update, slots: {machines: [lab-1], later: true}}
  - {text: "Bring den classroom auf den aktuellen Stand", language: de, intent: update,
     slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "the kids need tuxpaint on the classroom machines", language: en, intent: install_program,
     slots: {machines: [lab-1, lab-2, lab-3], packages: [tuxpaint]}}
  - {text: "chuck jq, ripgrep and fzf on nas", language: en, intent: install_program,
     slots: {machines: [nas], packages: [jq, ripgrep, fzf]}}
  - {text: "can we get vim onto every box", language: en, intent: install_program,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [vim]}}
  - {text: "lab-2 is missing curl, add it", language: en, intent: install_program,
     slots: {machines: [lab-2], packages: [curl]}}
  - {text: "instal python3-pip on node four", language: en, intent: install_program,
     slots: {machines: [node-4], packages: [python3-pip]}}
  - {text: "I want screen on kitchen", language: en, intent: install_program,
     slots: {machines: [kitchen], packages: [screen]}}
  - {text: "Auf lab-1 und lab-2 bitte gimp und scribus installieren", language: de, intent: install_program,
     slots: {machines: [lab-1, lab-2], packages: [gimp, scribus]}}
  - {text: "Wir brauchen überall tmux", language: de, intent: install_program,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [tmux]}}
  - {text: "yank telnet off all the machines", language: en, intent: remove_program,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [telnet]}}
  - {text: "get rid of supertux in the classroom", language: en, intent: remove_program,
     slots: {machines: [lab-1, lab-2, lab-3], packages: [supertux]}}
  - {text: "nas doesn't need apache2, uninstall it", language: en, intent: remove_program,
     slots: {machines: [nas], packages: [apache2]}}
  - {text: "Hau vlc von kitchen runter", language: de, intent: remove_program,
     slots: {machines: [kitchen], packages: [vlc]}}
  - {text: "bounce cups on the office pcs", language: en, intent: restart_service,
     slots: {machines: [node-4, node-5], service: cups}}
  - {text: "nginx on nas is wedged, restart it", language: en, intent: restart_service,
     slots: {machines: [nas], service: nginx}}
  - {text: "give systemd-resolved a restart on lab-1", language: en, intent: restart_service,
     slots: {machines: [lab-1], service: systemd-resolved}}
  - {text: "Auf dem nas bitte smbd neu starten", language: de, intent: restart_service,
     slots: {machines: [nas], service: smbd}}
  - {text: "run df -h on the classroom", language: en, intent: run_command, slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "execute 'apt clean' everywhere", language: en, intent: run_command,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}}
  - {text: "on nas, run ls /srv", language: en, intent: run_command, slots: {machines: [nas]}}
  - {text: "Führ auf lab-1 mal uname -a aus", language: de, intent: run_command, slots: {machines: [lab-1]}}
  - {text: "put the standard config back on lab-2", language: en, intent: provision, slots: {machines: [lab-2]}}
  - {text: "Konfiguriere node-5 bitte nochmal", language: de, intent: provision, slots: {machines: [node-5]}}
  - {text: "I want to swap a disk in node-4, move its jobs elsewhere", language: en, intent: drain,
     slots: {machines: [node-4]}}
  - {text: "get the work off lab-1", language: en, intent: drain, slots: {machines: [lab-1]}}
  - {text: "Schieb die Jobs von node-5 runter", language: de, intent: drain, slots: {machines: [node-5]}}
  - {text: "node-4 is fixed, let it take work again", language: en, intent: undrain, slots: {machines: [node-4]}}
  - {text: "lab-1 kann wieder Jobs übernehmen", language: de, intent: undrain, slots: {machines: [lab-1]}}
  - {text: "kitchen should go by the name pantry", language: en, intent: rename,
     slots: {machines: [kitchen], name: pantry}}
  - {text: "rename node-5 to node-6", language: en, intent: rename, slots: {machines: [node-5], name: node-6}}
  - {text: "change nas's name to storage", language: en, intent: rename, slots: {machines: [nas], name: storage}}
  - {text: "Nenne lab-3 bitte lehrer-pc", language: de, intent: rename, slots: {machines: [lab-3], name: lehrer-pc}}
  - {text: "lab-3 went in the bin, retire it", language: en, intent: remove, slots: {machines: [lab-3]}}
  - {text: "Nimm kitchen endgültig aus der Flotte", language: de, intent: remove, slots: {machines: [kitchen]}}
  - {text: "get the wiki up and running", language: en, intent: deploy_job, slots: {job: wiki}}
  - {text: "launch coder please", language: en, intent: deploy_job, slots: {job: coder}}
  - {text: "Bitte das wiki ausrollen", language: de, intent: deploy_job, slots: {job: wiki}}
  - {text: "shut the wiki down", language: en, intent: stop_job, slots: {job: wiki}}
  - {text: "kill coder", language: en, intent: stop_job, slots: {job: coder}}
  - {text: "stop the blog job", language: en, intent: stop_job, slots: {job: blog}}
  - {text: "Beende bitte web", language: de, intent: stop_job, slots: {job: web}}
  - {text: "give the wiki a bounce", language: en, intent: restart_job, slots: {job: wiki}}
  - {text: "restart coder", language: en, intent: restart_job, slots: {job: coder}}
  - {text: "Starte den web-Job neu", language: de, intent: restart_job, slots: {job: web}}
  - {text: "that web release is bad, go back to the previous one", language: en, intent: roll_back_job,
     slots: {job: web}}
  - {text: "Dreh das wiki auf die alte Version zurück", language: de, intent: roll_back_job, slots: {job: wiki}}
  - {text: "three copies of web please", language: en, intent: scale_job, slots: {job: web, number: 3}}
  - {text: "take coder down to one instance", language: en, intent: scale_job, slots: {job: coder, number: 1}}
  - {text: "Vom wiki bitte zwei Instanzen", language: de, intent: scale_job, slots: {job: wiki, number: 2}}
  - {text: "tie all these machines into a cluster", language: en, intent: build_cluster}
  - {text: "Bilde bitte einen Cluster", language: de, intent: build_cluster}
  - {text: "grab a backup of the cluster before I break it", language: en, intent: backup}
  - {text: "do a backup", language: en, intent: backup}
  - {text: "Bitte einmal alles sichern", language: de, intent: backup}
  - {text: "share the language models out over the nodes", language: en, intent: place_experts}
  - {text: "Verteile die LLMs auf den Cluster", language: de, intent: place_experts}
  - {text: "go with smollm2-135m from now on", language: en, intent: use_language_model, slots: {name: smollm2-135m}}
  - {text: "Wechsel bitte auf qwen3-0.6b", language: de, intent: use_language_model, slots: {name: qwen3-0.6b}}
  - {text: "have another go at the run that failed", language: en, intent: retry_failed}
  - {text: "Versuch den letzten Lauf noch mal", language: de, intent: retry_failed}
  - {text: "abort whatever's running", language: en, intent: cancel_run}
  - {text: "Brich den aktuellen Flow ab", language: de, intent: cancel_run}
  - {text: "call off tonight's scheduled reboot", language: en, intent: cancel_schedule}
  - {text: "Lösche den geplanten Neustart", language: de, intent: cancel_schedule}
  - {text: "snapshot your state as pre-exam", language: en, intent: save_snapshot, slots: {name: pre-exam}}
  - {text: "make a snapshot called friday", language: en, intent: save_snapshot, slots: {name: friday}}
  - {text: "Speicher den Stand unter vor-umzug", language: de, intent: save_snapshot, slots: {name: vor-umzug}}
  - {text: "go back to the pre-exam snapshot", language: en, intent: load_snapshot, slots: {name: pre-exam}}
  - {text: "restore snapshot clean", language: en, intent: load_snapshot, slots: {name: clean}}
  - {text: "Lade bitte den Zustand montag", language: de, intent: load_snapshot, slots: {name: montag}}
  - {text: "bin the snapshot old-test", language: en, intent: delete_snapshot, slots: {name: old-test}}
  - {text: "delete snapshot test1", language: en, intent: delete_snapshot, slots: {name: test1}}
  - {text: "Entferne den Snapshot alt", language: de, intent: delete_snapshot, slots: {name: alt}}
  - {text: "put yourself in debug mode", language: en, intent: debug_on}
  - {text: "flip debugging on", language: en, intent: debug_on}
  - {text: "Mach mal Debug an", language: de, intent: debug_on}
  - {text: "ok you can turn debugging off now", language: en, intent: debug_off}
  - {text: "no more debug output", language: en, intent: debug_off}
  - {text: "Debug-Modus bitte wieder aus", language: de, intent: debug_off}
  - {text: "shoot me a test alert", language: en, intent: test_notifications}
  - {text: "Teste mal ob die Benachrichtigungen ankommen", language: de, intent: test_notifications}
  - {text: "revoke bob's key", language: en, intent: revoke_key, slots: {name: bob}}
  - {text: "kill the api key tablet", language: en, intent: revoke_key, slots: {name: tablet}}
  - {text: "Sperre den Schlüssel gast", language: de, intent: revoke_key, slots: {name: gast}}
  - {text: "what's a good name for a hamster", language: en, intent: none}
  - {text: "how do I get gum out of hair", language: en, intent: none}
  - {text: "turn off the oven", language: en, intent: none}
  - {text: "how much does a piano weigh", language: en, intent: none}
  - {text: "restart my diet on monday", language: en, intent: none}
  - {text: "which airline has the most legroom", language: en, intent: none}
  - {text: "make me a sandwich", language: en, intent: none}
  - {text: "is the pool open on sundays", language: en, intent: none}
  - {text: "install solar panels on the roof", language: en, intent: none}
  - {text: "why do cats purr", language: en, intent: none}
  - {text: "show me my photos from june", language: en, intent: none}
  - {text: "dim the kitchen lights", language: en, intent: none}
  - {text: "Wie backe ich Brot?", language: de, intent: none}
  - {text: "Mach das Radio an", language: de, intent: none}
  - {text: "Wer ist Bundeskanzler?", language: de, intent: none}
  - {text: "don't you dare reboot nas", language: en, intent: no_change}
  - {text: "I rebooted lab-1 an hour ago", language: en, intent: no_change}
  - {text: "what if I shut down node-4", language: en, intent: no_change}
  - {text: "no need to update the classroom", language: en, intent: no_change}
  - {text: "we installed vlc on kitchen last week", language: en, intent: no_change}
  - {text: "should I roll back web?", language: en, intent: no_change}
  - {text: "leave the office on tonight", language: en, intent: no_change}
  - {text: "Tom shut down lab-2", language: en, intent: no_change}
  - {text: "I'm thinking about removing gimp from lab-1", language: en, intent: no_change}
  - {text: "would stopping the wiki break anything", language: en, intent: no_change}
  - {text: "lab-3 was restarted this morning", language: en, intent: no_change}
  - {text: "rebooting nas didn't help", language: en, intent: no_change}
  - {text: "I almost turned off the nas", language: en, intent: no_change}
  - {text: "shutting down lab-1 would lose the quorum", language: en, intent: no_change}
  - {text: "I'd rather you left kitchen switched on", language: en, intent: no_change}
  - {text: "reboot lab-1 if it's idle", language: en, intent: no_change}
  - {text: "I put htop on nas", language: en, intent: no_change}
  - {text: "restarting web fixed it", language: en, intent: no_change}
  - {text: "we may update the office next month", language: en, intent: no_change}
  - {text: "lab-1 rebooted", language: en, intent: no_change}
  - {text: "reboot everything except the teacher's pc", language: en, intent: no_change}
  - {text: "Bitte lab-1 nicht ausschalten", language: de, intent: no_change}
  - {text: "Ich habe das nas gestern aktualisiert", language: de, intent: no_change}
  - {text: "Was wäre, wenn ich web stoppe?", language: de, intent: no_change}
  - {text: "Auf keinen Fall kitchen neu starten", language: de, intent: no_change}
  - {text: "Man könnte lab-2 irgendwann ausmustern", language: de, intent: no_change}
  - {text: "Morning! Anything on fire?", language: en, intent: query}
  - {text: "which one's got the most free disk", language: en, intent: query}
  - {text: "how much memory have the classroom pcs got between them", language: en, intent: query,
     slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "is the nas about to run out of space", language: en, intent: query, slots: {machines: [nas]}}
  - {text: "hey what cpu is in the kitchen box", language: en, intent: query, slots: {machines: [kitchen]}}
  - {text: "how many days has node-5 been running", language: en, intent: query, slots: {machines: [node-5]}}
  - {text: "who's been logging in to lab-1", language: en, intent: query, slots: {machines: [lab-1]}}
  - {text: "are there any boxes still on an old kernel", language: en, intent: query}
  - {text: "uh is lab three up", language: en, intent: query, slots: {machines: [lab-3]}}
  - {text: "how much juice is the whole lot using", language: en, intent: query}
  - {text: "who switched off node-4 yesterday", language: en, intent: query, slots: {machines: [node-4]}}
  - {text: "what got updated last week", language: en, intent: query}
  - {text: "I need the ip of the nas", language: en, intent: query, slots: {machines: [nas]}}
  - {text: "which office machine is under more load", language: en, intent: query, slots: {machines: [node-4, node-5]}}
  - {text: "Wie viel RAM steckt eigentlich in node-4?", language: de, intent: query, slots: {machines: [node-4]}}
  - {text: "Muss irgendein Rechner neu gestartet werden?", language: de, intent: query}
  - {text: "Wer war zuletzt an lab-2 dran?", language: de, intent: query, slots: {machines: [lab-2]}}
  - {text: "students say lab-1 takes ages to open anything", language: en, intent: troubleshoot,
     slots: {machines: [lab-1]}}
  - {text: "web's not answering, can you look into it", language: en, intent: troubleshoot, slots: {job: web}}
  - {text: "nas went dark, what happened", language: en, intent: troubleshoot, slots: {machines: [nas]}}
  - {text: "why won't coder stay up", language: en, intent: troubleshoot, slots: {job: coder}}
  - {text: "node-5 antwortet nicht, schau mal nach", language: de, intent: troubleshoot, slots: {machines: [node-5]}}
  - {text: "can muster manage 32 bit machines", language: en, intent: manual}
  - {text: "where do I put my own playbooks", language: en, intent: manual}
  - {text: "Error: No cluster leader", language: en, intent: manual}
  - {text: "how do I give my colleague access", language: en, intent: manual}
  - {text: "go ahead and cycle node 4", language: en, intent: restart, slots: {machines: [node-4]}}
  - {text: "kitchen's been up for ages, reboot it please", language: en, intent: restart, slots: {machines: [kitchen]}}
  - {text: "Reboot all the machines every Sunday at 4 in the morning", language: en, intent: restart,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], later: true}}
  - {text: "at 22:30 restart both lab-1 and nas", language: en, intent: restart,
     slots: {machines: [lab-1, nas], later: true}}
  - {text: "I'm heading out, shut down the office", language: en, intent: power_off,
     slots: {machines: [node-4, node-5]}}
  - {text: "turn everything off at 11 pm tonight except nas", language: en, intent: power_off,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen], later: true}}
  - {text: "pull the plug on lab-3", language: en, intent: power_off, slots: {machines: [lab-3]}}
  - {text: "Mach den classroom jeden Abend um 18 Uhr aus", language: de, intent: power_off,
     slots: {machines: [lab-1, lab-2, lab-3], later: true}}
  - {text: "Im Büro alle Rechner ausschalten bitte", language: de, intent: power_off,
     slots: {machines: [node-4, node-5]}}
  - {text: "lesson starts in a bit, fire up the classroom", language: en, intent: power_on,
     slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "make sure the office is on by 8am tomorrow", language: en, intent: power_on,
     slots: {machines: [node-4, node-5], later: true}}
  - {text: "could you bring everything up to date please", language: en, intent: update,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen]}}
  - {text: "let's patch lab-1 through lab-3", language: en, intent: update, slots: {machines: [lab-1, lab-2, lab-3]}}
  - {text: "Spiel heute Nacht um 3 überall die Updates ein", language: de, intent: update,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], later: true}}
  - {text: "put thonny on all the lab machines", language: en, intent: install_program,
     slots: {machines: [lab-1, lab-2, lab-3], packages: [thonny]}}
  - {text: "node-5 could do with ncdu", language: en, intent: install_program,
     slots: {machines: [node-5], packages: [ncdu]}}
  - {text: "install vlc and gimp on everything but the nas", language: en, intent: install_program,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, kitchen], packages: [vlc, gimp]}}
  - {text: "nobody uses emacs on the office machines, take it off", language: en, intent: remove_program,
     slots: {machines: [node-4, node-5], packages: [emacs]}}
  - {text: "please purge snapd everywhere", language: en, intent: remove_program,
     slots: {machines: [lab-1, lab-2, lab-3, node-4, node-5, nas, kitchen], packages: [snapd]}}
  - {text: "printing's broken, restart cups on node-4", language: en, intent: restart_service,
     slots: {machines: [node-4], service: cups}}
  - {text: "kick the docker daemon on nas", language: en, intent: restart_service,
     slots: {machines: [nas], service: docker}}
  - {text: "the wiki is acting weird, restart it", language: en, intent: restart_job, slots: {job: wiki}}
  - {text: "web is swamped, go up to 4 instances", language: en, intent: scale_job, slots: {job: web, number: 4}}
  - {text: "we gave node-5 away, take it off the books", language: en, intent: remove, slots: {machines: [node-5]}}
  - {text: "please back up the cluster before the weekend", language: en, intent: backup}
  - {text: "save where we are as before-holidays", language: en, intent: save_snapshot, slots: {name: before-holidays}}
  - {text: "load before-holidays again, the snapshot I mean", language: en, intent: load_snapshot,
     slots: {name: before-holidays}}
  - {text: "I restarted nas, it's fine now", language: en, intent: no_change}
  - {text: "if I drained node-4, where would web go", language: en, intent: no_change}
  - {text: "whatever you do, don't update nas", language: en, intent: no_change}
  - {text: "my colleague wants to know if we can reboot lab-1", language: en, intent: no_change}
  - {text: "last time we updated the office it took an hour", language: en, intent: no_change}
  - {text: "good thing we made a backup", language: en, intent: no_change}
  - {text: "reboot lab-1, no wait, don't", language: en, intent: no_change}
  - {text: "shut down all the idle machines", language: en, intent: no_change}
  - {text: "turn off all machines in the basement", language: en, intent: no_change}
  - {text: "lab-1 muss nicht neu gestartet werden", language: de, intent: no_change}
  - {text: "Gestern hat Anna htop auf nas installiert", language: de, intent: no_change}
  - {text: "remove the docker images from nas", language: en, intent: no_change}
  - {text: "add my ssh key to the office", language: en, intent: add_ssh_key, slots: {machines: [node-4, node-5]}}
  - {text: "delete the nginx logs on lab-1", language: en, intent: no_change}
