# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  update:
    tool: update_machine
    help: Install the updates of a machine's packages (asks first)
    examples: [update lab-1]
    sentences:
      - "(update|upgrade|patch) <m> [now|again]"
      - "(update|upgrade) (packages|software|system|programs|everything|all packages) <of> <m>"
      - "(install|get|do|run|apply|make|load) [all|latest|new|newest|available|security|system|software] (updates|upgrades|update|upgrade|patches) (on|for|to|of) <m>"
      - "(bring|get) <m> up to date"
      - "(update|upgrade)"
      - "(do|run|apply) (updates|upgrades|patches)"
    label: Update {machine}
    cue:
      - updat\w+|upgrad\w+|patch\w*|up to date|latest|newest|fixes|current|refresh
    paraphrases:
      [patch lab-1, bring all machines up to date, apply the pending updates on lab-1, upgrade the packages on lab-1,
       install security updates on all machines, get lab-1 onto the latest packages, run the updates on lab-1,
       lab-1 needs patching, roll out updates to all machines, do a system upgrade on lab-1,
       schedule updates for lab-1, I want all machines updated, do an apt upgrade on lab-1,
       give lab-1 the newest patches, update lab-1, lab-1 is behind update it,
       push the security fixes to all machines, upgrade all packages on lab-1, get lab-1 caught up on its updates]

  update_everywhere:
    tool: update_machine
    arguments: {machine: machines}
    help: Install the updates on all machines (asks first)
    examples: [update all my computers]
    sentences:
      - "(update|upgrade|patch) (<all>|[all] [my|our] <nouns>)"
      - "(install|get|do|run|apply) [all|latest|new|newest|available|security] (updates|upgrades|patches) (on|for|to) (<all>)"
      - "(install|get|do|run|apply) [all|latest|new|newest|available|security] (updates|upgrades|patches) everywhere"

  update_and_reboot:
    tool: update_machine
    arguments: {reboot: true}
    includes: [restart]
    help: Update, and reboot where needed (asks first)
    examples: ["update all machines and reboot if needed"]
    sentences:
      - "(update|upgrade|patch) <m> and (reboot|restart) [it|them] (if|where|as) (needed|necessary|required)"
      - "[do|run|start] rolling (update|upgrade) (of|on) <m>"
    label: Update {machine} and reboot if needed
    cue:
      - (updat|upgrad|patch).* (reboot|restart)\w*
    paraphrases:
      [update lab-1 and reboot if needed, patch and restart all machines, upgrade lab-1 then reboot it,
       install updates on all machines with a reboot, update and reboot lab-1]

  install_program:
    tool: install_package
    help: Install a program on a machine (asks first)
    examples: [install vlc on lab-1]
    sentences:
      - "(install|reinstall|put|add|get|set up|setup) [package|program|app|software] {package} (on|onto|to|in) <m>"
      - "(install|put|add) (on|onto|to) <m> [package|program|app|software] {package}"
      - "install [package|program|app|software] {package}"
      - "i (need|want|would like) [package|program|app] {package} on <m>"
      - "(i need|i want|i would like|get) {package} installed on <m>"
    label: Install {package} on {machine}
    cue:
      - (re)?install\w*|put|add|get(?! rid| app off)|(?<!dont )(?<!doesnt )(?<!not )(?<!no longer )(?<!never )(?<!nobody )(?<!no one )needs?|wants?|like|set .*up|roll .*out
      - push|throw|stick|give|ha(ve|s)|load|deploy|use|do with|asked for|pop|chuck|slap|drop app on(to)?
    paraphrases:
      [install htop on lab-1, I need htop on all machines, lab-1 needs htop, add htop to lab-1, get htop onto lab-1,
       throw htop on lab-1, set up htop on lab-1, roll out htop to all machines, make sure lab-1 has htop,
       apt install htop on lab-1, give lab-1 htop, can I get htop on lab-1, the students need htop on lab-1,
       push the htop package to all machines, lab-1 is missing htop install it, I'd like htop installed on lab-1,
       stick htop on lab-1, on lab-1 install htop, put htop everywhere, lab-1 should have htop,
       lab-1 could do with htop, install htop, set lab-1 up with htop, installing htop on lab-1,
       deploy htop to lab-1, install htop across all machines, install something on lab-1,
       I need a package on lab-1, install a program, I want some software installed on lab-1, htop onto lab-1,
       a colleague asked for htop on lab-1,
       htop for lab-1, lab-1 is missing htop, chuck htop on lab-1, apt install htop lab-1]

  install_everywhere:
    tool: install_package
    arguments: {machine: all}
    help: Install a program on all machines (asks first)
    examples: ["install htop everywhere"]
    sentences:
      - "install [package|program|app|software] {package} everywhere"

  remove_program:
    tool: remove_package
    help: Remove a program from a machine (asks first)
    examples: [remove vlc from lab-1]
    sentences:
      - "(remove|uninstall|deinstall|purge) [package|program|app|software] {package} (from|on|off) <m>"
      - "(delete|drop|get rid of|erase) (package|program|app|software) {package} (from|on|off) <m>"
      - "(remove|delete|drop|erase) (package|program|app|software) {package}"
      - "(uninstall|deinstall) [package|program|app|software] {package}"
      - "take [package|program|app|software] {package} off <m>"
      - "i (want|would like) [package|program|app] {package} removed from <m>"
    label: Remove {package} from {machine}
    cue:
      - (un|de)install\w*|remov\w+|purge|delete|rid|(take|get) .*(off|out)|(drop|strip|wipe|rip|pull|clear) .*(from|off|out)
      - ditch|yank|scrap|gone|can go|nuke|erase
    paraphrases:
      [uninstall htop from lab-1, get rid of htop on lab-1, take htop off all machines, purge htop on lab-1,
       delete htop from lab-1, we don't need htop on lab-1 anymore remove it, drop htop from lab-1,
       I want htop gone from lab-1, strip htop out of all machines, remove the htop package everywhere,
       ditch htop on lab-1, apt remove htop on lab-1, get htop off lab-1, htop can go from lab-1,
       wipe htop from lab-1, uninstall htop, uninstall a package from lab-1, remove a program,
       uninstall something on lab-1, we don't need htop on any machine any more]
