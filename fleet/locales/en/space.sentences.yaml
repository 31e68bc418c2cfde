# The paraphrases are model-written.
intents:
  free_disk_space:
    tool: free_disk_space
    help: Delete apt's cache, old kernels and the old journal (asks first)
    examples: ["free up space on lab-1"]
    sentences:
      - "(free up|make|reclaim) [some] [disk] (space|room) on <m>"
      - "(clean|clean up|cleanup|tidy up) [(disk|disks) (of|on)] <m>"
    label: Free disk space on {machine}
    cue:
      - (free|clear|make|reclaim|recover|get|win) .*(space|room|disk|storage)|clean\w*|tidy|declutter|(clear|delete|remove|purge|prune|empty|rid) .*(cache|junk|old)\w*
    paraphrases:
      [free up some disk space on lab-1, clean up the disk on lab-1, lab-1 is full make some room,
       clear out the junk on lab-1, reclaim storage on all machines, tidy lab-1 up,
       delete old kernels and logs on lab-1, clear the apt cache on lab-1, do a cleanup on lab-1,
       lab-1 needs a disk cleanup, get some space back on lab-1, free some space, clean up lab-1's disk,
       clear some space on lab-1, clean lab-1 up a bit, run a clean up on all machines,
       clear out the old logs on lab-1, empty the journal on lab-1, delete the logs of lab-1,
       clear out whatever is safe on lab-1]
