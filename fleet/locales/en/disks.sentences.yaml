intents:
  forget_disk:
    tool: forget_disk
    help: Confirm that you removed a disk (asks first)
    examples: ["I removed the disk sdb from lab-1"]
    sentences:
      - "i [have] removed disk {disk} from <m>"

  drives:
    tool: list_drives
    help: The disks that are connected to a machine
    examples: [list the unused drives of lab-1]
    sentences:
      - "(list|show) (unused|connected) (drives|disks) <of> <m>"
