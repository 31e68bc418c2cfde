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
