rules:
  key: "[meinen] (ssh schlüssel|ssh key|öffentlichen schlüssel) {key}"
intents:
  add_ssh_key:
    help: Deinen SSH-Schlüssel auf allen Rechnern zulassen (fragt vorher)
    examples: ['füge meinen SSH-Schlüssel "ssh-ed25519 AAAA… me@desk" hinzu']
    sentences:
      - "(füge|füg) <key> [auf <them>] hinzu"
      - "<key> [auf <them>] (hinzufügen|eintragen|zulassen)"
  remove_ssh_key:
    help: Deinen SSH-Schlüssel von allen Rechnern entfernen (fragt vorher)
    examples: ['entferne meinen SSH-Schlüssel "me@desk"']
    sentences:
      - "(entferne|lösche|lösch|widerrufe) <key> [(von|auf) <them>]"
      - "<key> [(von|auf) <them>] (entfernen|löschen|widerrufen)"
