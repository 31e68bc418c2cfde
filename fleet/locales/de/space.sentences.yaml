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
