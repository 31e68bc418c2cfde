intents:
  forget_disk:
    tool: forget_disk
    help: Confirm that you removed a disk (asks first)
    examples: ["I removed the disk sdb from lab-1"]
    sentences:
      - "i [have] removed disk {disk} from <m>"
