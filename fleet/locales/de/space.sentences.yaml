# The paraphrases are model-written.
intents:
  free_disk_space:
    help: Den Cache von apt, alte Kernel und das alte Journal löschen (fragt vorher)
    examples: ["schaffe Platz auf lab-1"]
    sentences:
      - "(schaffe|schaff|mach|mache) (platz|speicherplatz) auf <m> [frei]"
      - "(schaffe|schaff|mach|mache) auf <m> (platz|speicherplatz) [frei]"
      - "(räume|räum) [<drive> (von|auf)|auf] <m> auf"
      - "[<drive> (von|auf)|auf] <m> aufräumen"
      - "(platz|speicherplatz) auf <m> (schaffen|freigeben|freimachen|frei machen)"
    label: Platz auf {machine} schaffen
    cue:
      - \w*räum\w*|(schaff|mach|gib)\w* .*\w*platz|\w*platz .*(schaffen|frei\w*)|bereinig\w+|sauber|säuber\w*|ausmisten|miste|(lösch|leer)\w* .*(cache|alte\w*)
    paraphrases:
      [räum auf lab-1 etwas auf, schaff ein bisschen Platz auf lab-1, gib Speicherplatz auf lab-1 frei,
       die Platte von lab-1 ist voll räum auf, bereinige die Festplatte von lab-1,
       lösch alte Kernel und Logs auf lab-1, auf allen Rechnern Platz schaffen,
       mach auf lab-1 wieder etwas Platz frei, mach die Platte von lab-1 sauber, lösche die alten Logs auf lab-1]
