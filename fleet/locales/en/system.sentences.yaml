# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  services:
    tool: list_services
    help: Which services of a machine have failed
    examples: [which services failed on lab-1]
    sentences:
      - "(what|what has|whats) crashed on <m>"
      - "what has failed on <m>"
      - "(which|what) services (failed|have failed|are failing|are broken|are down|do not run|are not running) <of> <m>"
      - "(are|do) [all] services <of> <m> (ok|okay|fine|running|run|work|working|healthy|up)"
      - "[<show>] [failed|broken|running|all] services <of> <m>"
      - "(which|what) services (run|are running) on <m>"
    label: Show the services of {machine}
    paraphrases:
      [any failed services on lab-1, list the systemd units on lab-1, did a service crash on lab-1,
       what daemons does lab-1 run, are the services on lab-1 all healthy, which units are broken on lab-1]

  service:
    tool: list_services
    help: Whether a service runs on a machine
    examples: [is nginx running on lab-1]
    sentences:
      - "is {service} [still] (running|active|up|started|alive|on) on <m>"
      - "does {service} [still] run on <m>"
      - "does <m> run {service}"
      - "is <m> running {service}"
    label: Check whether {service} runs on {machine}
    paraphrases:
      [is nginx up on lab-1, check whether nginx is running on lab-1, status of the nginx service on lab-1,
       is the nginx daemon active on lab-1, does lab-1 have nginx running, is nginx still alive on lab-1,
       did nginx start on lab-1, has nginx stopped on lab-1, nginx status lab-1,
       see if nginx is working on lab-1, is lab-1 running nginx, what state is nginx in on lab-1,
       is nginx running anywhere, which machines run nginx, check that nginx is active on lab-1,
       how is nginx doing on lab-1, is nginx enabled on lab-1, is the nginx service running,
       did nginx crash on lab-1]

  processes:
    tool: list_processes
    help: What keeps a machine busy
    examples: [why is lab-1 so slow]
    sentences:
      - "[<show>|<what>] (cpu|processor) (usage|load|use) <of> <m>"
      - "why is <m> (so|very|that|really) (slow|busy|loud|hot|sluggish|laggy)"
      - "why is <m> (slow|busy|loud|hot|sluggish|laggy)"
      - "<what> (using|eating|hogging|taking|making) [up] [all|so much|most] (cpu|processor|load) <of> <m>"
      - "<what> <m> (busy with|doing|working on)"
      - "(which|what) (processes|programs|tasks) (are running|run|are active) on <m>"
      - "[<show>] [running|top] processes <of> <m>"
      - "(top|htop) (on|of) <m>"
    label: Show the busiest processes on {machine}
    slots: [by]
    words:
      by: {ram: memory}
    paraphrases:
      [what is hogging the CPU on lab-1, top processes on lab-1, which process uses the most memory on lab-1,
       what's eating all the RAM on lab-1, show the process list of lab-1, what is keeping lab-1 busy,
       which programs are running on lab-1, any runaway process on lab-1, biggest memory hogs on lab-1,
       what's using the processor on lab-1, show me top for lab-1, who is burning CPU on lab-1,
       what's chewing up resources on lab-1]

  processes_by_memory:
    tool: list_processes
    arguments: {by: memory}
    help: What uses a machine's memory
    examples: [what is using the memory on lab-1]
    sentences:
      - "<what> (using|eating|hogging|taking) [up] [all|so much|most] (memory|ram) <of> <m>"
      - "(which|what) (process|processes|program|programs) (use|uses) most (memory|ram) <of> <m>"

  users:
    tool: list_logins
    help: Who is logged in on a machine
    examples: [who is logged in on lab-1]
    sentences:
      - "(who is|who's|whos|is (somebody|someone|anybody|anyone)) (logged in|logged on|logged into|working|on) [on|to|at|in] <m>"
      - "(who|is anybody) (uses|is using|using) <m>"
      - "(<m> logins|logins [<of>] <m>)"
    label: Show who is logged in on {machine}
    paraphrases:
      [is anyone logged in on lab-1, who is using lab-1, is somebody working on lab-1, who has a session on lab-1,
       which users are signed in on lab-1, anyone sitting at lab-1, show the active logins on lab-1,
       is anybody logged in anywhere, who's on lab-1, who is sitting at lab-1, is anyone still working,
       who is logged in, where is xyz logged in, anybody on lab-1, which machine is xyz on]
