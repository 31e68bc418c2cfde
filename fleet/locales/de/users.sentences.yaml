# The paraphrases are model-written.
rules:
  user: "[einen|ein] [neuen|neues] (benutzer|benutzerin|nutzer|user|konto|benutzerkonto) [für|namens] {user}"
  key: "mit (schlüssel|ssh schlüssel) {keys}"
  sudo: "mit (sudo|sudo rechten|adminrechten|root rechten)"
intents:
  add_user:
    help: Einen Benutzer anlegen (fragt vorher)
    examples: ["lege den Benutzer anna auf lab-1 an"]
    sentences:
      - "(lege|leg) <user> auf <m> [<key>] an"
      - "(lege|leg) auf <m> <user> [<key>] an"
      - "(erstelle|erstell) <user> auf <m> [<key>]"
      - "<user> auf <m> [<key>] (anlegen|erstellen|hinzufügen)"
    words:
      sudo: {adminrechten: true, adminrechte: true, als admin: true, sudo-rechten: true, sudo-rechte: true}
    label: Den Benutzer {user} auf {machine} anlegen
    cue:
      - (leg|erstell|richt|füg|brauch|gib|mach|neue)\w* .*(\w*nutzer\w*|\w*konto|account|user|zugang|login)
      - (\w*nutzer\w*|\w*konto|account|user|zugang) .*(anlegen|erstellen|einrichten|hinzufügen|bekommen)
    paraphrases:
      [leg für xyz ein Konto auf lab-1 an, xyz braucht einen Account auf lab-1,
       richte auf allen Rechnern einen Benutzer xyz ein, füge den Nutzer xyz auf lab-1 hinzu,
       erstell auf lab-1 einen neuen Benutzer namens xyz, gib xyz einen Zugang auf lab-1,
       leg xyz als Benutzer auf lab-1 an, leg einen Benutzer auf lab-1 an,
       neuer Benutzer xyz auf lab-1 mit Adminrechten, xyz soll auf lab-1 ein Konto bekommen,
       leg einen neuen Benutzer an, richte für xyz ein Benutzerkonto auf lab-1 ein,
       mach xyz auf lab-1 zum Admin]
  add_sudo_user:
    help: Einen Benutzer mit sudo anlegen (fragt vorher)
    examples: ["lege den Benutzer anna mit sudo auf lab-1 an"]
    sentences:
      - "(lege|leg) <user> (<sudo> auf <m>|auf <m> <sudo>) [[und] <key>] an"
      - "<user> (<sudo> auf <m>|auf <m> <sudo>) [[und] <key>] (anlegen|erstellen|hinzufügen)"
  remove_user:
    help: Einen Benutzer entfernen und sein Home-Verzeichnis behalten (fragt vorher)
    examples: ["entferne den Benutzer anna von lab-1"]
    sentences:
      - "(entferne|lösche|lösch) <user> (von|auf) <m>"
      - "<user> (von|auf) <m> (entfernen|löschen)"
    words:
      delete_home: {samt home: true, samt home-verzeichnis: true, mit home-verzeichnis: true}
    label: Den Benutzer {user} von {machine} entfernen
    cue:
      - (lösch|entfern|nimm|wirf)\w* .*(\w*nutzer\w*|\w*konto|account|user|zugang)|(\w*nutzer\w*|\w*konto|account|user) .*(löschen|entfernen|weg)
    paraphrases:
      [lösch das Konto von xyz auf lab-1, entferne auf allen Rechnern den Nutzer xyz,
       der Account xyz auf lab-1 kann weg, den Benutzer xyz überall löschen,
       nimm den Zugang von xyz von lab-1 runter, lösche den Benutzer xyz, lösch xyz Konto auf lab-1,
       entferne das Benutzerkonto von xyz von lab-1]
  accounts:
    help: Welche Konten eine Maschine hat
    examples: [welche Konten hat lab-1]
    sentences:
      - "welche (konten|benutzerkonten) hat <m>"
      - "<show> (konten|benutzerkonten) <of> <m> [an]"
      - "hat {user} [ein] (konto|benutzerkonto) [<of> <m>]"
      - "hat {user} <of> <m> [ein] (konto|benutzerkonto)"
    label: Die Konten auf {machine} zeigen
    paraphrases: [wer hat ein Konto auf lab-1, gibt es den Benutzer xyz auf lab-1, welche Benutzerkonten gibt es auf lab-1]
  authorized_keys:
    help: Welche SSH-Schlüssel sich auf einer Maschine anmelden dürfen
    examples: [welche SSH-Schlüssel hat lab-1]
    sentences:
      - "welche ssh schlüssel hat <m>"
      - "<show> ssh schlüssel <of> <m> [an]"
