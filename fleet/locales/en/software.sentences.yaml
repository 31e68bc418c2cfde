# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  program_installed:
    tool: package_installed
    help: Whether a program is installed on a machine
    examples: [is vlc installed on lab-1]
    sentences:
      - "is [package|program|app|software] {package} [already|still] installed [on <m>]"
      - "(does <m> have|has <m> [got]) [package|program|app|software] {package} [already|still] installed"
      - "(which|what) version of {package} (is [installed] on <m>|does <m> have)"
    label: Check whether {package} is installed on {machine}
    paraphrases:
      [does lab-1 have htop, do we have htop on lab-1, is htop on lab-1, check if htop is installed on lab-1,
       has lab-1 got htop, check whether lab-1 has htop on it,
       is htop available on lab-1, is the htop package present on lab-1,
       is there htop on lab-1 already, what version of htop is on lab-1, did htop get installed on lab-1,
       htop installed on lab-1, is htop installed anywhere, which machines have htop, where do we have htop,
       which htop version does lab-1 run, do all machines have htop, is htop installed on any machine,
       which machines are missing htop, what htop version is installed, who has htop installed,
       I was asked if htop is on lab-1]

  updates:
    tool: list_updates
    help: Which updates a machine could get
    examples: [is lab-1 up to date]
    sentences:
      - "check [<m>] for (updates|upgrades)"
      - "(check|look|search) for (updates|upgrades) (on|for) <m>"
      - "are there [any|new] (updates|upgrades)"
      - "is <m> [still] (up to date|uptodate|current|outdated|out of date)"
      - "(are there|is there|any|do we have) [any|new|more] (updates|update|upgrades) [available|waiting|pending] (for|on) <m>"
      - "(which|what) (updates|upgrades) (are there|are available|are waiting|are pending|are missing) (for|on) <m>"
      - "((are there|is there) [any]|any|which|<show>) security (update|updates) [are] [available|waiting|pending|missing] (for|on) <m>"
      - "(which|what) packages are (held|held back|on hold) on <m>"
      - "does <m> (need|have|want) [any|new|some] (updates|update|upgrades|updating|upgrade)"
      - "(which|what) (packages|programs) (can|could|should|must) be (updated|upgraded) on <m>"
      - "(show|list|display|print) [me|us] (updates|upgrades) (for|of|on) <m>"
    label: List the updates for {machine}
    paraphrases:
      [which packages would be upgraded on lab-1, list the upgradable packages on lab-1,
       what exactly would an update change on lab-1, name the outdated packages of lab-1]

  program_everywhere:
    tool: package_installed
    arguments: {machine: all}
    help: Which machines have a program, and in which version
    examples: [which machines have htop installed]
    sentences:
      - "(which|what) <nouns> have [package|program] {package} installed"
      - "(where|on which <nouns>) is [package|program] {package} installed"
