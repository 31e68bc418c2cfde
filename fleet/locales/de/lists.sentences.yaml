# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  items: {check: "agent_app.lists.words:are_items", no_machine: true}
  list: {check: "agent_app.lists.words:is_list_name"}
rules:
  setz: "setz|setze|schreib|schreibe|pack|packe|tu|tue|nimm|notier|notiere"
  von: "von|vom|aus|auf"
  weg: "entferne|entfern|lösche|lösch|nimm"
  erledigt: "abgehakte|abgehakten|erledigte|erledigten|gekaufte|gekauften"
intents:
  add_to_list:
    help: Etwas auf eine Liste setzen
    examples: [setz Milch und Eier auf die Einkaufsliste]
    sentences:
      - "<setz> {items} [mit] auf {list} [drauf]"
  read_list:
    help: Eine Liste vorlesen
    examples: [was steht auf der Einkaufsliste]
    sentences:
      - "was (steht|ist|haben wir|habe ich|hab ich) [alles|jetzt] (auf|in) {list} [drauf]"
  find_on_list:
    help: Einen Eintrag suchen
    examples: [steht Milch auf der Einkaufsliste]
    sentences:
      - "(steht|stehen|ist|sind|haben wir|habe ich) [schon] {items} [schon] auf {list} [drauf]"
  read_shopping_list:
    help: Die Einkaufsliste vorlesen
    examples: [was müssen wir einkaufen]
    sentences:
      - "was (muss ich|müssen wir|soll ich|sollen wir) [alles] (einkaufen|besorgen)"
  tick_off:
    help: Erledigtes abhaken
    examples: [hake Milch ab]
    sentences:
      - "(hake|hak) {items} [<von> {list}] ab"
  untick:
    help: Einen Haken zurücknehmen
    examples: [entferne den Haken bei Milch]
    sentences:
      - "<weg> Haken (bei|von) {items} [auf {list}] [weg|zurück|raus]"
  remove_from_list:
    help: Etwas von einer Liste entfernen
    examples: [entferne Eier von der Einkaufsliste]
    sentences:
      - "<weg> {items} [wieder] (von|vom|aus) {list} [runter|raus]"
  clear_ticked:
    help: Abgehaktes entfernen
    examples: [entferne die abgehakten Einträge von der Einkaufsliste]
    sentences:
      - "<weg> [alle|alles] <erledigt> [einträge|sachen|dinge|artikel] [<von> {list}]"
  clear_list:
    help: Eine Liste leeren
    examples: [leere die Einkaufsliste]
    sentences:
      - "(leere|leer|lösche|lösch) {list}"
  show_lists:
    help: Welche Listen es gibt
    examples: [welche Listen habe ich]
    sentences:
      - "(welche|was für) listen (gibt es|gibts|habe ich|hab ich|haben wir)"
