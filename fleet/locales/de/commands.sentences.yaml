intents:
  run_command:
    help: Einen Befehl in Anführungszeichen ausführen (fragt vorher)
    examples: ["führe `apt-get clean` auf lab-1 aus"]
    sentences:
      - "(führe|führ|führen sie) [befehl] {command} (auf|im) <m> aus"
      - "[befehl] {command} (auf|im) <m> ausführen"
    label: "{command} auf {machine} ausführen"
    paraphrases:
      [führe `ls` auf lab-1 aus, auf lab-1 `ls` ausführen, führ auf allen Rechnern den Befehl `ls` aus,
       lass `ls` auf lab-1 laufen, mach `ls` auf lab-1]
