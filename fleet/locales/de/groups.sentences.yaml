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
  remove_from_group:
    help: Rechner aus einer Gruppe nehmen (fragt vorher)
    examples: ["entferne lab-1 aus der Gruppe keller"]
    sentences:
      - "(entferne|nimm) <m> aus <group> [heraus|raus]"
      - "<m> aus <group> (entfernen|nehmen)"
