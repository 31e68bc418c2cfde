# The format is in docs/design/agent-developing.md. The paraphrases are model-written.
intents:
  program_installed:
    help: Ob ein Programm auf einer Maschine installiert ist
    examples: [ist vlc auf lab-1 installiert]
    sentences:
      - "ist [paket|programm] {package} [schon|bereits|noch] (auf|bei) <m> [schon|bereits|noch] installiert"
      - "ist auf <m> [schon|bereits|noch] [paket|programm] {package} installiert"
      - "ist [paket|programm] {package} [schon|bereits|noch] installiert"
      - "hat <m> [schon|bereits|noch] [paket|programm] {package} installiert"
      - "welche version von {package} (hat <m>|ist auf <m> [installiert])"
    label: Prüfen, ob {package} auf {machine} installiert ist
    paraphrases:
      [ist htop auf lab-1 installiert, hat lab-1 htop, gibt es htop auf lab-1, ist auf lab-1 schon htop drauf,
       schau ob htop auf lab-1 vorhanden ist, haben wir htop auf lab-1, ist htop irgendwo installiert,
       welche Rechner haben htop, welche htop Version läuft auf lab-1, haben alle Rechner htop,
       auf welchen Rechnern fehlt htop]

  updates:
    help: Welche Updates eine Maschine bekommen könnte
    examples: [ist lab-1 aktuell]
    sentences:
      - "gibt es [neue] (updates|aktualisierungen)"
      - "(prüfe|suche|such) [nach|auf] (updates|aktualisierungen) [für|auf] <m>"
      - "ist <m> [noch] (aktuell|veraltet|up to date|auf (neuesten|neustem|neuestem|aktuellen|aktuellem) stand)"
      - "gibt es [neue|noch] (updates|aktualisierungen|update) (für|auf) <m>"
      - "welche (updates|aktualisierungen) (gibt es|fehlen|stehen an|warten) (für|auf|bei) <m>"
      - "(gibt es [neue|noch] sicherheitsupdates|welche sicherheitsupdates (gibt es|fehlen)) (für|auf) <m>"
      - "(braucht|hat|will) <m> [ein|eine|neue|noch] (update|updates|aktualisierung|aktualisierungen)"
      - "<show> (updates|aktualisierungen) (für|von) <m> [an]"
    label: Die Updates für {machine} auflisten
    paraphrases:
      [welche Pakete würden auf lab-1 aktualisiert, liste die veralteten Pakete von lab-1,
       welche Pakete sind auf lab-1 veraltet]

  program_everywhere:
    help: Welche Maschinen ein Programm haben, und in welcher Version
    examples: [auf welchen Rechnern ist htop installiert]
    sentences:
      - "(wo|auf welchen (<nouns>|rechnern|computern|servern)) ist [paket|programm] {package} [überall] installiert"
      - "welche <nouns> haben [paket|programm] {package} installiert"
