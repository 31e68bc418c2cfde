---
# Only the help's examples, and what a voice call must know at once. Other wordings are learnt from
# agent_app/household/examples/.
texts:
  quantity: {check: "agent_app.tools.units:is_quantity"}
  to: {check: "agent_app.tools.units:is_unit"}
  start: {check: "agent_app.tools.dates:is_day"}
  end: {check: "agent_app.tools.dates:is_day"}
  amount: {check: "agent_app.tools.dates:is_span"}
  year: {argument: start, pattern: '[12]\d{3}'}
rules:
  many: wie (viel|viele)|wieviel|wieviele
  day: (welcher|was für ein) (tag|wochentag)|welches datum|welchen (tag|wochentag)|wievielte
  until: "[sind es|ist es|dauert es|sind] bis [zum|zu]"
intents:
  convert_units:
    help: Einheiten umrechnen
    examples: [wie viel sind 5 Meilen in km, "wie viele ml sind 1,5 Tassen"]
    sentences:
      - "[(<many>|was) (ist|sind)|rechne] {quantity} (in|zu|nach) {to} [um|umrechnen|umgerechnet]"
      - "<many> {to} (ist|sind [in]|hat|haben|ergeben|ergibt|entsprechen) {quantity}"

  count_days:
    help: Die Tage bis zu oder seit einem Datum zählen
    examples: [wie viele Tage sind es bis zum 24. Dezember]
    sentences:
      - "(<many> tage|wie (lange|lang)) <until> {end}"

  age:
    help: Das Alter von jemandem
    examples: ["wie alt ist jemand, der 1990 geboren ist"]
    sentences:
      - "wie alt (ist (jemand [der]|man [wenn man])|bin ich wenn ich) ([im jahr] {year}|[am] {start}) geboren [ist|wurde|bin]"

  date_ahead:
    help: Der Wochentag eines Datums, oder das Datum nach einiger Zeit
    examples: [welcher Tag ist der 3. März, welches Datum ist in sechs Wochen]
    sentences:
      - "<day> (ist|haben wir) ([am] {start}|in {amount}|{amount} nach {start})"

  date_back:
    help: Der Wochentag eines vergangenen Datums, oder das Datum vor einiger Zeit
    examples: [welches Datum war vor 10 Tagen]
    sentences:
      - "<day> (war|hatten wir) ([am] {start}|vor {amount})"
