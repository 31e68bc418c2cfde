# The format is in docs/agent-developing.md. The paraphrases are model-written.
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
       break down the disk usage of lab-1 by folder, what is hogging the disk on lab-1]

  file:
    tool: read_file
    help: Read a file on a machine
    examples: [show /etc/fstab on lab-1]
    sentences:
      - "(<show>|read|open|view) [[contents|content] of] [file|folder] {path} <of> <m>"
      - "<what> in [file|folder] {path} <of> <m>"
      - "what does [file] {path} <of> <m> (say|contain)"

  file_end:
    tool: read_file
    arguments: {tail: true}
    help: Read the end of a file on a machine
    examples: [show the end of /proc/mounts on lab-1]
    sentences:
      - "[<show>|read] (end|last lines|tail) of [file] {path} <of> <m>"
