# The paraphrases are model-written.
rules:
  key: "[meinen] (ssh schlüssel|ssh key|öffentlichen schlüssel) {key}"
intents:
  add_ssh_key:
    help: Deinen SSH-Schlüssel auf allen Rechnern zulassen (fragt vorher)
    examples: ['füge meinen SSH-Schlüssel "ssh-ed25519 AAAA… me@desk" hinzu']
    sentences:
      - "(füge|füg) <key> [auf <them>] hinzu"
      - "<key> [auf <them>] (hinzufügen|eintragen|zulassen)"
    label: Den SSH-Schlüssel {key} auf {machine} zulassen
    cue:
      - (füg|trag|kopier|hinterleg|verteil)\w* .*(schlüssel|key)|(schlüssel|key) .*(hinzufügen|eintragen|hinterlegen|kopieren)
    paraphrases:
      [trag meinen SSH-Schlüssel auf lab-1 ein, "hinterlege den öffentlichen Schlüssel `a b` auf allen Rechnern",
       kopiere meinen SSH-Key auf lab-1, füge meinen SSH-Schlüssel hinzu]
  remove_ssh_key:
    help: Deinen SSH-Schlüssel von allen Rechnern entfernen (fragt vorher)
    examples: ['entferne meinen SSH-Schlüssel "me@desk"']
    sentences:
      - "(entferne|lösche|lösch|widerrufe) <key> [(von|auf) <them>]"
      - "<key> [(von|auf) <them>] (entfernen|löschen|widerrufen)"
    label: Den SSH-Schlüssel {key} von {machine} entfernen
    cue:
      - (entfern|lösch|nimm)\w* .*(ssh|öffentlichen) (schlüssel|key)|ssh (schlüssel|key) .*(entfernen|löschen)
    paraphrases:
      [entferne meinen SSH-Schlüssel von lab-1, "lösch den öffentlichen Schlüssel `a b` auf allen Rechnern",
       "nimm den SSH-Key `a b` überall raus"]
