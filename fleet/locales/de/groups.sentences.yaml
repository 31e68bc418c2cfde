# The paraphrases are model-written.
rules:
  group: "[eine] [neue] gruppe [namens] {group}"
intents:
  add_to_group:
    help: Rechner in eine Gruppe aufnehmen (fragt vorher)
    examples: ["füge lab-1 zur Gruppe keller hinzu"]
    sentences:
      - "(füge|füg) <m> [zur|zu] <group> hinzu"
      - "(nimm|nehme) <m> in <group> auf"
      - "<m> (zur|zu|in) <group> (hinzufügen|aufnehmen)"
      - "(erstelle|erstell|bilde) <group> (mit|aus) <m>"
    label: "{machine} in die Gruppe {group} aufnehmen"
    cue:
      - gruppe|gruppier\w+|(füg|pack|steck|nimm|verschieb)\w* .*(zu[mr]?|ins?) xyz
    paraphrases:
      [pack lab-1 in die Gruppe xyz, steck lab-1 in eine neue Gruppe namens xyz, lab-1 soll zur Gruppe xyz gehören,
       füge lab-1 zu xyz hinzu, mach aus lab-1 eine Gruppe xyz, nimm lab-1 in xyz auf,
       leg eine Gruppe xyz mit lab-1 an, verschiebe lab-1 in xyz, ordne lab-1 der Gruppe xyz zu]
  remove_from_group:
    help: Rechner aus einer Gruppe nehmen (fragt vorher)
    examples: ["entferne lab-1 aus der Gruppe keller"]
    sentences:
      - "(entferne|nimm) <m> aus <group> [heraus|raus]"
      - "<m> aus <group> (entfernen|nehmen)"
    label: "{machine} aus der Gruppe {group} nehmen"
    cue:
      - aus (der )?(gruppe|xyz)|verlassen
    paraphrases:
      [nimm lab-1 aus xyz raus, wirf lab-1 aus der Gruppe xyz, lab-1 soll die Gruppe xyz verlassen,
       entferne lab-1 aus xyz, lösch lab-1 aus der Gruppe xyz]
