# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  duration: {check: "agent_app.reminders.sentences:is_length"}
  when: {check: "agent_app.reminders.sentences:is_time"}
  name: {check: "agent_app.reminders.sentences:is_name", no_machine: true}
  which: {check: "agent_app.reminders.sentences:is_which"}
  unwanted: {check: "agent_app.reminders.sentences:is_which", pattern: '(\S+ )?(\w*timer|erinnerung(en)?)\b.*', argument: which}
  request: {check: "agent_app.reminders.sentences:is_request", argument: text}
  text: {}
  topic: {argument: which}
  length: {check: "agent_app.reminders.sentences:is_length", argument: when}
  day: {check: "agent_app.reminders.sentences:is_time"}
rules:
  set: "[stell|stelle|setz|setze|start|starte|mach|mache|erstell|erstelle|ich brauche] [einen|ein|eine|nen|meinen] [neuen|neue|zweiten|weiteren]"
  done: "[stellen|setzen|starten|machen|erstellen|einstellen|ein|an]"
  timer: "timer|eieruhr|kurzzeitwecker|countdown"
  remind: "(erinnere|erinner|erinnre) [mich]"
  move: "verschieb|verschiebe|ändere|änder|verleg|verlege|stell|stelle|setz|setze"
  cancel: "lösch|lösche|entferne|entfern|streich|streiche|stopp|stoppe|stop|beende"
intents:
  set_timer:
    help: Einen Timer starten
    examples: [stell einen Timer auf 10 Minuten]
    sentences:
      - "<set> <timer> [auf|für|von|über] {duration} [(für|namens) {name}] <done>"
  set_reminder:
    help: Eine Erinnerung stellen, einmalig oder wiederkehrend
    examples: [erinnere mich um fünf an den Müll, erinnere mich jeden Dienstag um 19 Uhr an den Sport]
    sentences:
      - "<remind> {request}"
  set_alarm:
    help: Einen Wecker stellen
    examples: [stell den Wecker auf morgen um halb sieben]
    sentences:
      - "<set> (wecker|alarm) [auf] {when} <done>"
  list_reminders:
    help: Timer und Erinnerungen auflisten, mit der restlichen Zeit
    examples: [welche Erinnerungen habe ich, wie lange läuft der Timer noch]
    sentences:
      - "(welche|was für) {which} (habe ich|hab ich|haben wir|gibt es|sind|laufen|stehen) [{day}] [gestellt|aktiv|an]"
      - "wie (lange|lang) [läuft|dauert|geht|braucht|hat|bis] {which} [klingelt]"
  change_reminder:
    help: Einen Timer oder eine Erinnerung ändern
    examples: [verschiebe die Erinnerung an den Zahnarzt auf Freitag um 9]
    sentences:
      - "<move> {which} auf {when} [um]"
      - "(benenne|benenn) {which} in {text} um"
      - "(ändere|änder) text [von] {which} (in|zu|auf) {text}"
  extend_reminder:
    help: Einen Timer verlängern oder eine Erinnerung aufschieben
    examples: [verlängere den Timer um 5 Minuten]
    sentences:
      - "(verlängere|verlänger|verschieb|verschiebe) {which} um {length}"
  snooze:
    help: Einen Timer oder eine Erinnerung noch einmal klingeln lassen, ohne Angabe in fünf Minuten
    examples: [schlummern]
    sentences:
      - "(schlummern|schlummer) [{when}]"
      - "<remind> (nochmal|noch einmal|erneut|wieder) {when} [daran|dran]"
      - "<remind> {when} (nochmal|noch einmal|erneut|wieder) [daran|dran]"
  silence_reminder:
    help: Das Klingeln beenden
    examples: [schalte den Wecker stumm]
    sentences:
      - "(schalt|schalte|stell|stelle) [alle] (<timer>|wecker) stumm"
  cancel_reminder:
    help: Einen Timer oder eine Erinnerung löschen
    examples: [lösche den Timer, lösche alle Erinnerungen]
    sentences:
      - "<cancel> {which}"
      - "vergiss {unwanted}"
      - "(brich|breche) {which} ab"
      - "(mach|mache|schalt|schalte|stell|stelle) {which} (aus|ab)"
      - "{which} (löschen|abbrechen|stoppen|beenden|entfernen|ausschalten|ausmachen|abstellen|aus|stopp)"
      - "<remind> nicht mehr (an|ans) {topic}"
