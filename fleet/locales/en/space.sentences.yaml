intents:
  free_disk_space:
    tool: free_disk_space
    help: Delete apt's cache, old kernels and the old journal (asks first)
    examples: ["free up space on lab-1"]
    sentences:
      - "(free up|make|reclaim) [some] [disk] (space|room) on <m>"
      - "(clean|clean up|cleanup|tidy up) [(disk|disks) (of|on)] <m>"
