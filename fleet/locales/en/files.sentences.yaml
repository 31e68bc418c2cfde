# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  space:
    tool: disk_space
    help: What fills a machine's disks
    examples: [what fills the disk of lab-1, what is taking up space in /var on lab-1]
    sentences:
      - "(what fills|<what> filling) [up] ((disk|disks|drive) <of> <m>|<m> [s] [disk|disks|drive]|{folder} on <m>)"
      - "(what (takes|uses|eats)|<what> (taking|using|eating)) [up] [all|so much|most] [disk] space [in {folder}] <of> <m>"
      - "[<show>|<what>] (largest|biggest) (files|folders|directories) [in {folder}] <of> <m>"
      - "where (did|has) [all] [disk] space <of> <m> (go|gone)"
    label: Show what fills the disks of {machine}
    paraphrases:
      [what is filling up lab-1, find the biggest folders on lab-1, what takes up all that room on lab-1,
       which directories are huge on lab-1, any large files on lab-1, where did the space on lab-1 go,
       break down the disk usage of lab-1 by folder, what is hogging the disk on lab-1,
       what's taking the space on lab-1, why is the disk of lab-1 so full, what is so big in /var on lab-1,
       how big is /home on lab-1, what's eating the storage on lab-1, what is using up the disk,
       which folders use the most space on lab-1, what is using the room under /home on lab-1,
       what could be deleted on lab-1, du on lab-1, what's taking up all the room on lab-1]

  file:
    tool: read_file
    help: Read a file on a machine
    examples: [show /etc/fstab on lab-1]
    sentences:
      - "(<show>|read|open|view) [[contents|content] of] [file|folder] {path} <of> <m>"
      - "<what> in [file|folder] {path} <of> <m>"
      - "what does [file] {path} <of> <m> (say|contain)"
    slots: [tail]
    words:
      tail: {tail: true, end of: true, bottom of: true, last lines: true, last few lines: true}
    label: Show {path} on {machine}
    paraphrases:
      [let me see /etc/hosts on lab-1, cat /etc/hosts on lab-1, what's inside /etc/hosts on lab-1,
       print the file /etc/hosts from lab-1, I want to look at lab-1's /etc/hosts,
       what does /etc/hosts look like on lab-1, list the files in /etc on lab-1, on lab-1 open /etc/hosts,
       tail /var/log/x on lab-1, the last few lines of /var/log/x on lab-1, show me /etc/hosts,
       read a file on lab-1, does /etc/hosts exist on lab-1, check the contents of /etc/hosts on all machines,
       pull up /etc/hosts from lab-1]

  file_end:
    tool: read_file
    arguments: {tail: true}
    help: Read the end of a file on a machine
    examples: [show the end of /proc/mounts on lab-1]
    sentences:
      - "[<show>|read] (end|last lines|tail) of [file] {path} <of> <m>"
