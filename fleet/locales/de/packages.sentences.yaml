# The paraphrases are model-written.
intents:
  update:
    help: Die Updates der Pakete einer Maschine einspielen (fragt vorher)
    examples: [aktualisiere lab-1]
    sentences:
      - "(mach|mache|installiere|spiel|spiele) (updates|aktualisierungen) [ein]"
      - "(updates|aktualisierungen) (installieren|einspielen|machen)"
      - "(aktualisiere|aktualisier|aktualisieren sie|update|update|upgrade|patche|patch|update) <m>"
      - "<m> (aktualisieren|updaten|upgraden|patchen|aktualisierst|updatest)"
      - "(installiere|installier|mach|mache|spiele|spiel|hole|hol|lade|lad) [alle|neue|neueste|neuesten|neuen] (updates|aktualisierungen|update|aktualisierung) (auf|für|von|bei) <m> [ein]"
      - "(updates|update|aktualisierung|aktualisierungen) (auf|für|von|bei) <m> [einspielen|installieren|machen]"
      - "(bring|bringe) <m> auf (neuesten|aktuellen|neusten) stand"
      - "(aktualisieren|aktualisiere|updaten)"
    label: "{machine} aktualisieren"
    cue:
      - aktualisier\w*|\w*updates?|neuesten stand|aktuellen stand
    paraphrases:
      [aktualisiere lab-1, bring lab-1 auf den neuesten Stand, spiel die Updates auf lab-1 ein, alle Rechner updaten,
       mach ein Update auf lab-1, installiere die Sicherheitsupdates auf allen Rechnern,
       Pakete auf lab-1 aktualisieren, Updates für lab-1 einspielen, lab-1 patchen,
       installier die Updates auf lab-1]

  update_everywhere:
    help: Die Updates auf allen Maschinen einspielen (fragt vorher)
    examples: [aktualisiere alle meine Computer]
    sentences:
      - "(aktualisiere|aktualisier|update|upgrade|patche) (<all>|[alle] [meine|unsere] <nouns>)"
      - "(<all>|[alle] [meine|unsere] <nouns>) (aktualisieren|updaten|upgraden|patchen)"
      - "(installiere|installier|mach|mache|spiele|spiel) [alle|neue|neueste|neuesten|neuen] (updates|aktualisierungen) [auf] (<all>) [ein]"

  update_and_reboot:
    help: Aktualisieren und wenn nötig neu starten (fragt vorher)
    examples: ["aktualisiere alle Rechner und starte wenn nötig neu"]
    sentences:
      - "(aktualisiere|aktualisier) <m> und starte [ihn|sie] ((wenn|falls|wo) nötig|bei bedarf) neu"
      - "(aktualisiere|aktualisier) <m> mit neustart"
    label: "{machine} aktualisieren und bei Bedarf neu starten"
    cue:
      - (aktualisier|update).* neu\w*
    paraphrases:
      [aktualisiere lab-1 und starte neu wenn nötig, alle Rechner updaten und neu starten,
       Updates auf lab-1 mit Neustart]

  install_program:
    help: Ein Programm auf einer Maschine installieren (fragt vorher)
    examples: [installiere vlc auf lab-1]
    sentences:
      - "(installiere|installier|installieren sie|pack|packe|mach|mache|spiele|spiel) [paket|programm] {package} (auf|im|in) <m> [drauf|ein|rauf]"
      - "(installiere|installier|installieren sie|pack|packe) auf <m> [paket|programm] {package}"
      - "[paket|programm] {package} auf <m> (installieren|installierst|einspielen|packen)"
      - "(installiere|installier|installieren sie) [paket|programm] {package}"
      - "[paket|programm] {package} (installieren|installierst)"
      - "ich (brauche|will|hätte gern|hätte gerne) [paket|programm] {package} auf <m>"
    label: "{package} auf {machine} installieren"
    cue:
      - (nach)?installier\w*|\w*spiel\w*|pack\w*|brauch\w*|hätte|drauf\w*|\w*richte\w*
    paraphrases:
      [installiere htop auf lab-1, htop auf lab-1 installieren, ich brauche htop auf lab-1,
       spiel htop auf lab-1 auf, pack htop auf allen Rechnern, lab-1 braucht htop, auf lab-1 htop installieren,
       installier auf allen Rechnern das Paket htop, mach htop auf lab-1 drauf, ich hätte gern htop auf lab-1,
       richte htop auf lab-1 ein, auf lab-1 fehlt htop nachinstallieren, installiere etwas auf lab-1,
       installier ein Paket, ich brauche ein Programm auf lab-1, hau htop auf lab-1]

  install_everywhere:
    help: Ein Programm auf allen Maschinen installieren (fragt vorher)
    examples: ["installiere htop überall"]
    sentences:
      - "(installiere|installier) ({package} überall|überall {package})"

  remove_program:
    help: Ein Programm von einer Maschine entfernen (fragt vorher)
    examples: [entferne vlc von lab-1]
    sentences:
      - "(entferne|entfern|entfernen sie|deinstalliere|deinstallier|deinstallieren sie) [paket|programm] {package} (von|vom|auf|aus|bei) <m>"
      - "(lösche|lösch|löschen sie) (paket|programm) {package} (von|vom|auf|aus|bei) <m>"
      - "[paket|programm] {package} (von|vom|auf|aus|bei) <m> (entfernen|entfernst|deinstallieren|deinstallierst)"
      - "(paket|programm) {package} (von|vom|auf|aus|bei) <m> (löschen|löschst)"
      - "(entferne|entfern|entfernen sie|lösche|lösch|löschen sie) (paket|programm) {package}"
      - "(deinstalliere|deinstallier|deinstallieren sie) [paket|programm] {package}"
      - "[paket|programm] {package} (deinstallieren|deinstallierst)"
    label: "{package} von {machine} entfernen"
    cue:
      - entfern\w*|lösch\w*|\w*runter\w*|weg|raus\w*
    paraphrases:
      [entferne htop von lab-1, htop auf lab-1 deinstallieren, lösch htop von lab-1, schmeiß htop von lab-1 runter,
       htop kann auf lab-1 weg, deinstalliere auf allen Rechnern htop, nimm htop von lab-1 runter,
       wirf htop auf lab-1 raus, htop von allen Rechnern entfernen, deinstalliere ein Programm auf lab-1,
       entferne ein Paket]
