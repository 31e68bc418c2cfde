# Wie man auf Deutsch fragt. Muster in der Form von hassil: [kann fehlen], (dies|das), {slot},
# <regel>. Ohne die Füllwörter unten und ohne Satzzeichen; Groß- und Kleinschreibung, Umlaute und
# Bindestriche zählen nicht. Ein Satz passt als Ganzes oder gar nicht.
language: de

fillers:
  [bitte, mal, doch, eben, kurz, sofort, denn, eigentlich, einfach, gerade, mir, uns, der, die, das, den,
   dem, des]
openings:
  - hey
  - hallo
  - hi
  - muster
  - ok
  - okay
  - so
  - also
  - na
  - hallo zusammen
  - guten morgen
  - guten tag
  - guten abend
  - dann
  - und dann
  - gut
  - jetzt
  - kannst du
  - könntest du
  - kannst du mir sagen
  - könntest du mir sagen
  - sag mir
  - können sie
  - könnten sie
  - würdest du bitte
  - würden sie bitte
  - ich möchte dass du
  - ich will dass du
  - ich möchte
closings: [für mich, jetzt, schnell, danke, danke dir, vielen dank, danke schön]
# Für Muster mit freiem Text: weitere Anfänge, Wörter, die überall stehen dürfen, und Pronomen.
connectives: [und, ach, ach ja, ach so, oh, ah, außerdem, übrigens, super, prima, danke, alles klar, noch was, würdest du]
asides: [bitte, mal, doch, noch, auch, mir, uns]
placeholders: [es, das, dies, diese, dieses, sie, ihn, die, den, etwas, was, alles, alle, beides, beide, davon, daran]
never_names:
  [ist, sind, wenn, ob, von, vom, für, oder, nicht, kein, keine, nie, mich, mit, in, im, zu, zum,
   aus, warum, wieso, wie, was, alle, allen, mein, auf, an, am, bei, ohne, außer, lauf, läufe,
   nummer, es, dass, noch, wann, ich, du, wir, ihr, sie, er, soll, sollen, sollte, kann, darf, muss,
   nein, nee, ausser, morgen, später, würde, könnte, wird, hast, habe, hat, wurde, nur, aber, erst]
never_first: [wann, wie, warum, wieso, weshalb, was, wer, wo, ob, wenn, zu, alles, alle, dir]
never_programs:
  [jobs, job, last, arbeit, dienst, dienste, einen, ein, eine, benutzer, nutzer, gruppe, installiert,
   alles, etwas, irgendwas, was, nichts, updates, update, aktualisierungen, aktualisierung, debian, windows, ubuntu,
   linux, macos, software, programm, programme, paket, pakete, app, apps, sachen, eins, neu, neue, neuen, heute, morgen,
   playbook, und, namens, system, du, hier, dort, da, gar, mehr, wieder, noch, schon, jemand, etwas, alles,
   es, ihn, ihm, ihr, sie, er, dies, diesen, diese, dieses, mich, dich, uns]
pronouns: [es, ihn, ihm, ihr, sie, er, diesen, dieser, dort, maschine, rechner, computer, pc, server, kiste]
# Woran die Sprache erkannt wird; ein Wort mehrerer Sprachen steht in jeder von ihnen.
common_words:
  [der, die, das, den, dem, des, ein, eine, einen, einem, einer, ist, sind, bin, bist, war, waren, sein,
   hat, haben, habe, hast, kann, kannst, können, könntest, wird, werden, würde, würdest, soll, sollte,
   muss, darf, ich, mich, mir, mein, meine, meinen, meiner, du, dich, dir, dein, deine, wir, uns, unser,
   unsere, sie, er, es, ihr, ihm, ihn, dies, diese, dieser, da, hier, was, welche, welcher, welches, wer,
   wo, wann, warum, wieso, wie, und, oder, aber, nicht, kein, keine, nein, ja, jo, auf, aus, an, "in", von,
   vom, zu, zum, zur, für, mit, über, bei, beim, nach, im, am, ab, alle, alles, allen, etwas, mehr, viel, viele,
   bitte, danke, dank, vielen, besten, hallo, moin, servus, grüß, hilfe, hilf, tschüss, guten, morgen, tag, abend, nacht, zeig, zeige, liste, sag,
   gib, mach, mache, füge, hinzu, entferne, schalte, starte, neu, neustart, aktualisiere, installiere,
   stoppe, läuft, laufen, maschine, maschinen, rechner, computer, platte, speicher, frei, letzte, letzten,
   ok, okay, hi, hey, stop, help, log, logs, update, reboot, restart, nochmal, noch, neuen, erste, zweite, genehmige, ablehnen, prüfe, status, passiert, merke, merk,
   vergiss, weißt, name, jetzt, gibt, geht, los, doch, mal, wieder, auch, schon, gerade, steht, fahre, fahr]
command_forms:
  machines:
    - "[führe|führ|starte] {words} {values} (auf|in|für) <m> [aus|ausführen|starten]"
    - "[führe|führ|starte] {words} (auf|in|für) <m> {values} [aus|ausführen|starten]"
  cluster: ["[führe|führ|starte] {words} {values} [aus|ausführen|starten]"]
  before_value: "[mit|und]"
  example: "{words} {values} auf {machine}"
tag_words: [tag, tags]
agreeing: [ja, jo, jawohl, genau, richtig, stimmt]
ordinals: [erste, zweite, dritte, vierte, fünfte, sechste]
answer_words: [ich, meine, meinte, es, ist]
# Reguläre Ausdrücke für die Wörter einer Zeit. Ihre Bedeutung steht in fleet/locales/de/times.yaml.
times:
  - (außer|ausser|aber nicht|nur nicht) (am |an )?(wochenenden?|(montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?)((,| und| oder) (montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?)*
  - (am|jeden) (ersten|zweiten|dritten|vierten|letzten|\d\d?\.)( tag| (montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?)? (im|des|jedes|jeden) monats?
  - (am|ab|bis)( dem| zum)? \d\d?\.( (januar|februar|märz|april|mai|juni|juli|august|september|oktober|november|dezember)( \d{4})?|\d\d?\.(\d{4})?)?
  - (ab|bis) (morgen|(januar|februar|märz|april|mai|juni|juli|august|september|oktober|november|dezember))
  - (alle (\d+|zwei|drei|vier|sechs|acht|zwölf)|jeden? zweiten?) (minuten|stunden?|tage?|wochen?|monate?|(montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?)|einmal (pro|im|am|in der) (tag|woche|monat)
  - werktags|wochentags|an (werktagen|wochentagen|wochenenden)|jeden werktag
  - ((am|jeden|immer) )?(montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?((,| und| bis) (montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?)*( (früh|mittag|abend|nacht))?
  - (aber )?(erst )?(um|gegen|ab|vor|nach) (\d{1,2}([:.]\d\d)?|halb \w+|eins?|zwei|drei|vier|fünf|sechs|sieben|acht|neun|zehn|elf|zwölf|mitternacht|feierabend)( uhr)?( \d\d)?( (früh|morgens|mittags|nachmittags|abends|nachts))?
  - (aber )?(erst )?((heute|morgen|übermorgen) (früh|vormittag|mittag|nachmittag|abend|nacht)|morgen|übermorgen|später|spaeter|nachher|nachts|heute|am \d{4}-\d\d-\d\d)
  - (am|an jedem|jeden?|jedes|nächsten?|nächstes|diesen?|dieses) (montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag|tag|morgen|abend|nacht|stunde|woche|wochenende|monat)( (früh|mittag|abend|nacht))?
  - (montags|dienstags|mittwochs|donnerstags|freitags|samstags|sonntags|stündlich|täglich|wöchentlich|monatlich|regelmäßig)
  - in (einer|einem|zwei|drei|fünf|zehn|ein paar|einer halben|\d+) ?(sekunden?|minuten?|min|stunden?|tag|tagen|wochen?)
  - (sobald|nachdem) [^,]+

replies:
  which: "Welche ist gemeint: {choices}?"
  meant: "Einen Rechner {said} gibt es nicht. Meintest du {choices}?"
  unknown: "Einen Rechner {said} gibt es nicht und auch nichts Ähnliches. Frage „welche Maschinen gibt es“."
  nobody: "Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“."
  either: oder
  help: "Du kannst unter anderem sagen:"

rules:
  nouns: "(maschinen|rechner|knoten|nodes|server|computer|geräte|hosts|pcs)"
  noun: "(maschine|rechner|rechners|knoten|node|server|servers|computer|computers|gerät|geräts|host|pc)"
  m: "[ganze|ganzen] [<noun>] {machine}"
  all: "(alle|allen|aller|jede|jeder|jedem|sämtliche|sämtlichen) [meine|meinen|unsere|unseren] (<nouns>|<noun>)|überall|[ganzen|gesamten] (cluster|flotte)"
  them: "[allen|meinen|unseren] (ihnen|allem|allen|<nouns>|rechnern|computern|servern|geräten)"
  show: "(zeig|zeige|zeigen [sie]|liste|gib|nenne|nenn)"
  pb: "(playbook {playbook}|{playbook} [playbook]|playbook|ansible playbook|ansible)"
  tags: "(mit|nur|nur mit) (tag|tags) {tags}"
  upon: "(auf|für|an|gegen)"
  of: "(von|vom|für|auf|an|bei|zu|zum)"
  dry: "(im|mit|als|in einem) (prüfmodus|check|check modus|checkmodus|testmodus|test modus|test|probelauf|probe|trockenlauf|dry run|prüflauf|prüfung)|probeweise|testweise|zur probe"
  last: "(letzten|letzte|letzter|aktuellen|laufenden|neuesten)"
  run: "(lauf|laufs|laufes|flow lauf|run|durchlauf)"
  failed: "(gescheiterten|fehlgeschlagenen)"
  wrong: "(schiefgegangen|schief gegangen|schiefgelaufen|schief gelaufen)"
  once_more: "(nochmal|nochmals|noch einmal|noch|erneut)"
  drive: "(platte|festplatte|disk|ssd)"
  smallest: "[seiner|seine|ihrer|ihre] (kleine|kleinen|kleiner|kleinere|kleineren|kleinste|kleinsten) <drive>"
  newpc: "(neuen|neue|neuer|wartenden|wartende) <noun>"
  free: "(frei|übrig|belegt|verfügbar)"
  "on": "(an|online|eingeschaltet|angeschaltet|erreichbar|wach|hochgefahren|oben|am laufen|am leben)"
  "off": "(aus|offline|ausgeschaltet|abgeschaltet|unten|nicht erreichbar|heruntergefahren)"
  ram: "(arbeitsspeicher|ram|hauptspeicher|speicher|memory)"
  log: "(log|logs|protokoll|protokolle|journal|logdatei|syslog|systemlog|logbuch)"
  warning: "[(warnung|meldung) (zu|zur|zum|über|wegen)] {program} [warnung|meldung] [<of> <m>]"
  warn: "(warne|warn|benachrichtige) [mich] (ab|über|bei|bei mehr als)"
  percent: "(prozent|c|grad)"
  until: "(bis|für) {until}"
  os: "(system|betriebssystem|debian|linux|distribution|debian version|linux version|systemversion)"

intents:
  machines:
    help: Die Maschinen und wie es ihnen geht
    examples: [welche Maschinen gibt es, Status]
    sentences:
      - "<show> [alle] [meine|unsere] <nouns> [an|auf]"
      - "[alle] (maschinen|rechner|knoten)"
      - "alle <nouns> (zeigen|anzeigen|auflisten)"
      - "(<nouns>) (zeigen|anzeigen|auflisten)"
      - "welche <nouns> (gibt es|haben wir|hast du|kennst du|sind (da|bekannt|angemeldet))"
      - "(was für|wie viele|wieviele) <nouns> (gibt es|haben wir|habe ich|sind da)"
      - "welche <nouns> habe ich"
      - "[<show>|wie ist|was ist] status [von (<all>)|(aller|von allen) <nouns>]"
      - "[<show>] maschinen (status|übersicht)"
      - "übersicht"
      - "wie (geht es|geht's|gehts|steht es um|läuft|läufts mit) [allen|meinen|unseren] (flotte|<nouns>)"
      - "(wie geht es|wie geht's|wie gehts) allen"
      - "wie (läuft's|läufts|läuft alles)"
      - "[ist|läuft] alles [in] (ordnung|ok|okay|gut|bereit)"
      - "(geht|läuft) alles"
      - "was ist hier los"
      - "(was ist|ist etwas|ist was) (kaputt|los|nicht in ordnung)"
      - "(gibt es|hast du|irgendwelche) [irgendwelche] probleme"

  cluster:
    help: Wie es dem Cluster geht und wie viele Server ausfallen dürfen
    examples: [wie geht es dem Cluster]
    sentences:
      - "[<show>|wie ist|was ist] [status] [vom] cluster [status|übersicht|zustand]"
      - "(clusterstatus|clusterübersicht)"
      - "wie (geht es|geht's|gehts|steht es um|läuft|läufts mit) [meinem|meinen|unserem] cluster"
      - "ist [mein|unser] cluster (ok|okay|gesund|in ordnung|bereit|vollständig)"
      - "wer (führt|leitet|ist leader|ist anführer) [im|in] [meinen|meinem|unseren] [cluster]"
      - "wie viele (server|<nouns>) (dürfen|können) ausfallen"
      - "läuft (im cluster alles|alles im cluster)"

  build_cluster:
    help: Aus allen bereiten Maschinen einen Cluster machen (fragt vorher)
    examples: [mach einen Cluster daraus]
    sentences:
      - "(mach|mache|bau|baue|bilde|erstelle|erzeuge) [ein|einen] [neuen] cluster [daraus|aus <them>]"
      - "(mach|mache|bau|baue|bilde) (aus|mit) <them> [ein|einen] cluster"
      - "(verbinde|fasse) (<all>|sie|alles|meine <nouns>) (zu|in) (einem|einen) cluster [zusammen]"

  recover_cluster:
    help: Den Cluster weiterführen, nachdem die meisten seiner Server verloren sind (fragt vorher)
    examples: [rette den Cluster]
    sentences:
      - "(rette|repariere|heile) [meinen|unseren] cluster"
      - "(stell|stelle) [meinen|unseren] cluster wieder her"

  place_experts:
    help: Jeder Maschine des Clusters das Sprachmodell geben, das sie trägt (fragt vorher)
    examples: [richte den besten Assistenten ein]
    sentences:
      - "(richte|baue|bau|starte) [besten|bestmöglichen|guten] (assistenten|experten|sprachmodelle) [(auf|im) [meinem|unserem] cluster] [ein]"
      - "(verteile|verteil) [meine|unsere] (experten|sprachmodelle) [(auf|im) [meinem|unserem] cluster]"

  serve_model:
    help: Ein Sprachmodell auf einer Maschine starten (fragt vorher)
    examples: [starte das Modell qwen3-0.6b auf lab-1]
    sentences:
      - "(starte|nimm|benutze|nutze|verwende) (modell|sprachmodell) {program} auf <m>"

  stop_model:
    help: Das Sprachmodell einer Maschine stoppen (fragt vorher)
    examples: [stoppe das Sprachmodell auf lab-1]
    sentences:
      - "(stoppe|stopp|beende) (modell|sprachmodell) (auf|von) <m>"

  cluster_jobs:
    help: Was auf dem Cluster läuft
    examples: [was läuft auf dem Cluster]
    sentences:
      - "was (läuft|ist gestartet) (auf|im|in) [meinem|unserem] cluster"
      - "[<show>] [alle] (jobs|aufgaben) [auf|im|vom] [meinem|unserem] (cluster|clusters)"
      - "<show> [alle] [meine|unsere] anwendungen"

  cluster_job:
    help: Warum etwas auf dem Cluster nicht läuft
    examples: [warum läuft web nicht]
    sentences:
      - "(warum|wieso|weshalb) (läuft|startet|geht|funktioniert) [job|dienst] {program} nicht [(auf|im) [meinem|unserem] cluster]"
      - "wie (läuft|geht es) [job] {program} (auf|im) [meinem|unserem] cluster"
      - "wo läuft [job] {program}"
      - "welche adresse hat [job] {program}"
      - "ist [anwendung|job] {program} gesichert"
      - "wann wurde [anwendung|job] {program} [zuletzt] gesichert"
      - "gibt es neueres image (von|für) [anwendung|job] {program}"

  cluster_jobs_on:
    help: Welche Jobs des Clusters auf einer Maschine laufen
    examples: ["welche Jobs laufen auf lab-1"]
    sentences:
      - "welche jobs laufen auf <m>"

  cluster_logs:
    help: Das Log eines Jobs auf dem Cluster
    examples: ["zeig die Logs vom Job web"]
    sentences:
      - "[<show>] (log|logs) (von|vom) [job] {program}"

  cluster_capacity:
    help: Wie viel Platz der Cluster noch hat
    examples: ["wie viel Speicher ist im Cluster frei"]
    sentences:
      - "(wie viel|wieviel) (<ram>|platz) ist [noch] (im|auf) cluster [noch] <free>"

  run_application:
    help: Eine neue Anwendung aus ihrer Compose-Datei betreiben
    examples: [ich möchte Jellyfin betreiben]
    sentences:
      - "[ich will] {product} [(auf|im) [meinem|unserem] cluster] [selbst] (betreiben|hosten|laufen lassen)"
      - "(starte|installiere|deploye) {product} (mit|in|per) (docker|[docker] compose)"
      - "(starte|deploye) [meine|diese] [docker] compose datei"

  deploy_job:
    help: Einen Job aus deinem Site-Ordner auf dem Cluster ausführen (fragt vorher)
    examples: [starte web auf dem Cluster]
    sentences:
      - "(starte|start|führe|deploye) [job] {program} (auf|im) [meinem|unserem] cluster [aus]"
      - "deploye [job] {program}"

  machine:
    help: Wie es einer Maschine geht, und warum
    examples: [wie geht es lab-1, warum ist node 2 gescheitert]
    sentences:
      - "wie (geht es|geht's|gehts|steht es um|läuft|ist) <m>"
      - "[<show>|wie ist|was ist|prüfe] (status|zustand|stand) <of> <m> [an]"
      - "status <m>"
      - "<m> (status|zustand)"
      - "was (ist|hat) [los] (mit|bei) <m> [los|nicht in ordnung]"
      - "was hat <m>"
      - "was (fehlt|stimmt nicht mit|stimmt mit) <m> [nicht]"
      - "(warum|wieso|weshalb) (ist|läuft|geht) <m> (gescheitert|fehlgeschlagen|kaputt|nicht|nicht (bereit|da|erreichbar|fertig)|offline|aus|unten|rot)"
      - "(warum|wieso|weshalb) (scheitert|hängt|klemmt|streikt) <m>"
      - "(läuft|geht|lebt) <m> [schon|noch]"
      - "ist <m> [schon|noch] (bereit|ok|okay|gesund|kaputt|fertig|eingerichtet|in ordnung)"
      - "(welche|was für eine) (ip|adresse|ip adresse) hat <m>"
      - "[<show>|wie ist|was ist] (ip|adresse|ip adresse) (von|vom) <m> [an]"
      - "in welchem zustand ist <m>"
      - "<m> ist (kaputt|tot|weg|offline)"
      - "<m> (geht|läuft|startet|antwortet|reagiert) nicht [mehr]"
      - "<show> <m> [an]"
      - "beschreibe <m>"
      - "[<show>] (details|einzelheiten|infos|informationen|daten) (zu|zum|von|vom|über) <m>"

  timeline:
    help: Was eine Maschine erlebt hat
    examples: [zeige den Verlauf von node-3]
    sentences:
      - "[<show>] (verlauf|zeitleiste|zeitachse|geschichte|ereignisse|historie) <of> <m> [an]"
      - "was hat <m> (erlebt|hinter sich)"

  jobs:
    help: Aufträge, die Prefect für Maschinen hat oder hatte
    examples: [zeige die Jobs, Jobs von lab-1]
    sentences:
      - "[<show>] [alle|offene|offenen|laufende|laufenden] (jobs|aufträge) [an]"
      - "welche (jobs|aufträge) (gibt es|sind offen|laufen|stehen an|warten)"
      - "[<show>] [alle|offene|offenen|laufende|laufenden] (jobs|aufträge) <of> <m> [an]"
      - "welche (jobs|aufträge) (gibt es|sind offen|laufen|stehen an|warten) <of> <m>"
      - "welche (jobs|aufträge) hat <m>"

  todo:
    help: Was dich braucht
    examples: [was braucht mich, was ist offen, was steht auf der Todo-Liste]
    sentences:
      - "(was braucht|braucht (etwas|irgendwas|was)) (mich|[meine] aufmerksamkeit)"
      - "braucht mich (etwas|irgendwas|was)"
      - "[<show>|gibt es] [alle|offene|offenen|aktuelle|aktuellen] (warnungen|störungen|alarme) [an]"
      - "was ist (stumm|stummgeschaltet|stumm geschaltet)"
      - "was ist [noch|alles] [noch] (offen|zu tun|zu erledigen)"
      - "was (steht|ist) [noch|alles] auf [meiner|unserer] (todo|to do|todo liste|to do liste|todoliste|aufgabenliste)"
      - "[<show>] [meine|unsere] (todo|to do|todos|todo liste|to do liste|todoliste|aufgabenliste) [an]"
      - "[<show>] (offene|offenen) (punkte|aufgaben|probleme) [an]"
      - "was (gibt es|muss ich|müssen wir) [noch] (zu tun|zu erledigen|tun|erledigen|machen)"
      - "was bleibt [noch] zu tun"

  dismiss:
    help: Den neuesten fehlgeschlagenen Auftrag verwerfen (fragt vorher)
    examples: [verwirf diesen Fehler]
    sentences:
      - "(verwirf|verwerfe|quittiere) [diesen|<last>] (fehler|fehlschlag|<failed> (auftrag|<run>)) [<of> <m>]"
      - "[diesen|<last>] (fehler|fehlschlag|<failed> (auftrag|<run>)) [<of> <m>] (verwerfen|quittieren|abhaken)"

  dismiss_all:
    help: Alle fehlgeschlagenen Aufträge verwerfen (fragt vorher)
    examples: [verwirf alle fehlgeschlagenen Aufträge]
    sentences:
      - "(verwirf|verwerfe|quittiere) alle (fehler|fehlschläge|<failed> (aufträge|läufe|anfragen)) [<of> <m>]"
      - "alle (fehler|fehlschläge|<failed> (aufträge|läufe|anfragen)) [<of> <m>] (verwerfen|quittieren|abhaken)"

  mute:
    help: Einen Rechner oder eine Meldung eine Weile stummschalten (fragt vorher)
    examples: [schalte lab-1 bis morgen stumm, schalte die Plattenwarnung für 2 Tage stumm]
    sentences:
      - "(schalte|schalt|stelle|stell) (<m>|<warning>) [<until>] stumm"
      - "(schalte|schalt|stelle|stell) (<m>|<warning>) stumm <until>"
      - "(<m>|<warning>) [<until>] (stummschalten|stumm schalten)"

  unmute:
    help: Eine Stummschaltung aufheben (fragt vorher)
    examples: [hebe die Stummschaltung von lab-1 auf]
    sentences:
      - "(hebe|heb) [alle] (stummschaltung|stummschaltungen) [[<of>] (<m>|<warning>)] auf"
      - "[alle] (stummschaltung|stummschaltungen) [[<of>] (<m>|<warning>)] (aufheben|beenden)"
      - "(schalte|schalt) (<m>|<warning>) (wieder laut|nicht mehr stumm)"

  limits:
    help: Deine Grenzwerte
    examples: [zeige meine Grenzwerte]
    sentences:
      - "[<show>] [alle] [meine|unsere] (grenzwerte|limits) [an]"
      - "welche (grenzwerte|limits) (gibt es|gelten|sind gesetzt)"

  set_limit:
    help: Warnen, wenn ein Messwert eine Grenze erreicht (fragt vorher)
    examples: [warne mich ab 70 % Platte auf lab-1]
    sentences:
      - "<warn> {number} [<percent>] {program} [<of> <m>]"
      - "(warne|warn) [mich] wenn {program} [<of> <m>] (über|zu) {number} [<percent>] (ist|steigt|liegt|voll ist|belegt ist)"
      - "(setze|setz) (grenzwert|limit) für {program} [<of> <m>] auf {number} [<percent>]"

  set_heat_limit:
    help: Warnen, wenn ein Rechner heiß wird (fragt vorher)
    examples: [warne mich ab 75 °C auf lab-1]
    sentences:
      - "<warn> {number} (c|grad celsius) [<of> <m>]"

  remove_limit:
    help: Einen Grenzwert entfernen (fragt vorher)
    examples: [entferne den Grenzwert für Platte auf lab-1]
    sentences:
      - "(entferne|lösche|lösch) (grenzwert|limit) für {program} [<of> <m>]"
  back_up_muster:
    help: Muster und die Volumes der Jobs jetzt sichern (fragt vorher)
    examples: [sichere Muster]
    sentences:
      - "(sichere|sicher) (muster|volumes) [jetzt]"
  check_backup:
    help: Prüfen, ob sich die neueste Sicherung wiederherstellen lässt (fragt vorher)
    examples: [prüfe die Sicherung]
    sentences:
      - "(prüfe|prüf|überprüfe|teste) [neueste|letzte] (sicherung|backup)"
  keep_standby:
    help: Eine Maschine bereithalten, die für den Steuerrechner übernimmt (fragt vorher)
    examples: [mach lab-1 zum Ersatzrechner]
    sentences:
      - "(mach|mache) <m> zum [neuen] (ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner)"
      - "(nimm|nutze|benutze|verwende|wähle) <m> als [neuen] (ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner)"
      - "richte <m> als [neuen] (ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner) ein"
      - "<m> soll [neue] (ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner) (sein|werden)"
  remove_standby:
    help: Ohne Ersatzrechner weitermachen (fragt vorher)
    examples: [entferne den Ersatzrechner]
    sentences:
      - "(entferne|lösche) [meinen|unseren] (ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner)"
      - "(ersatzrechner|ersatz-pc|ersatz pc|standby|standby-rechner) (entfernen|löschen)"
  set_up_backup:
    help: Musters Sicherungen auf einem Rechner ablegen (fragt vorher)
    examples: [speichere die Sicherungen auf lab-1]
    sentences:
      - "(speichere|speicher) (sicherungen|backups) auf <m>"
      - "(verwende|nutze|nimm) <m> als sicherungsziel"

  experts:
    help: Die Sprachmodelle und wie es ihnen geht
    examples: [welche Modelle gibt es]
    sentences:
      - "welche (modelle|sprachmodelle|experten) (gibt es|hast du|haben wir|kennst du|laufen|sind (da|bereit|erreichbar|verfügbar|online))"
      - "<show> [alle] (modelle|sprachmodelle|experten) [an]"
      - "(modelle|sprachmodelle|experten)"
      - "wie (geht es|geht's|gehts) (modellen|sprachmodellen|experten)"
      - "[<show>] status (modelle|sprachmodelle|experten|von modellen|von experten)"

  language_model:
    help: Welches Sprachmodell antwortet, und warum
    examples: [welches Sprachmodell antwortet]
    sentences:
      - "welches (modell|sprachmodell) (antwortet|läuft|benutzt du|nutzt du|verwendest du|ist im einsatz)"

  use_language_model:
    help: Mit einem anderen Sprachmodell antworten (fragt vorher)
    examples: [nimm das Modell qwen3-0.6b]
    sentences:
      - "(nimm|benutze|benutz|nutze|verwende|wechsle zu) (modell|sprachmodell) {program}"

  provision:
    help: Eine Maschine einrichten (fragt vorher)
    examples: [richte node 3 ein, lab-1 einrichten]
    sentences:
      - "(richte|richten sie) <m> ein"
      - "(konfiguriere|konfigurier|konfigurieren sie) <m>"
      - "<m> (einrichten|aufsetzen|konfigurieren|konfigurierst|installieren|provisionieren|bereitmachen|einrichtest|aufsetzt|installierst|provisionierst)"
      - "(setze|setz|setzen sie) <m> auf"
      - "(installiere|installier|provisioniere|provisionier|installieren sie|provisionieren sie) <m>"
      - "(starte|beginne|beginn) (einrichtung|bereitstellung|provisionierung|installation) (von|vom|für|auf) <m>"
      - "mach <m> (bereit|fertig)"

  check_playbook:
    help: Was das Playbook ändern würde, ohne etwas zu ändern
    examples: [führe das Playbook auf lab-1 im Prüfmodus aus, was würde das Playbook auf node 3 ändern]
    sentences:
      - "(führe|führ|führen sie) <pb> <upon> <m> (<dry>) aus [<tags>]"
      - "(führe|führ|führen sie) <pb> (<dry>) <upon> <m> aus [<tags>]"
      - "(führe|führ|führen sie) <pb> <upon> <m> <tags> (<dry>) aus"
      - "(führe|führ|führen sie) <pb> <tags> <upon> <m> (<dry>) aus"
      - "<pb> <upon> <m> (<dry>) (ausführen|starten|laufen lassen|ausführst) [<tags>]"
      - "<pb> (<dry>) <upon> <m> (ausführen|starten|laufen lassen|ausführst) [<tags>]"
      - "(starte|start|starten sie) <pb> <upon> <m> (<dry>) [<tags>]"
      - "(starte|start|starten sie) <pb> (<dry>) <upon> <m> [<tags>]"
      - "lass <pb> <upon> <m> (<dry>) laufen"
      - "(prüfe|teste|probiere) <pb> <upon> <m> [aus] [<tags>]"
      - "(mach|mache|starte) [einen] (probelauf|prüflauf|trockenlauf) [von <pb>|mit <pb>] <upon> <m>"
      - "[<show>] was (würde|wird|tät) <pb> <upon> <m> (ändern|tun|machen|verändern)"
      - "[<show>] was <pb> <upon> <m> (ändern|tun|machen|verändern) würde"
      - "was würde sich <upon> <m> ändern"

  run_playbook:
    help: Das Playbook auf einer Maschine ausführen (fragt vorher)
    examples: [führe das Playbook auf lab-1 aus]
    sentences:
      - "(führe|führ|führen sie) <pb> <upon> <m> aus [<tags>]"
      - "(führe|führ|führen sie) <pb> <upon> <m> <tags> aus"
      - "(führe|führ|führen sie) <pb> <tags> <upon> <m> aus"
      - "<pb> <upon> <m> [<tags>] (ausführen|starten|laufen lassen|ausführst)"
      - "(starte|start|starten sie) <pb> <upon> <m> [<tags>]"
      - "lass <pb> <upon> <m> laufen"

  check_playbook_everywhere:
    help: Was das Playbook auf allen Maschinen ändern würde
    examples: [führe das Playbook auf allen Maschinen im Prüfmodus aus]
    sentences:
      - "(führe|führ|führen sie) <pb> [<upon>] (<all>) (<dry>) aus [<tags>]"
      - "(führe|führ|führen sie) <pb> (<dry>) [<upon>] (<all>) aus [<tags>]"
      - "<pb> [<upon>] (<all>) (<dry>) (ausführen|starten|laufen lassen|ausführst)"
      - "(starte|start|starten sie) <pb> [<upon>] (<all>) (<dry>) [<tags>]"
      - "lass <pb> [<upon>] (<all>) (<dry>) laufen"
      - "(prüfe|teste) <pb> [<upon>] (<all>)"
      - "[<show>] was (würde|wird) <pb> [<upon>] (<all>) (ändern|tun|machen|verändern)"
      - "[<show>] was <pb> [<upon>] (<all>) (ändern|tun|machen|verändern) würde"

  run_playbook_everywhere:
    help: Das Playbook auf allen Maschinen ausführen (fragt vorher)
    examples: [führe das Playbook auf allen Maschinen aus]
    sentences:
      - "(führe|führ|führen sie) <pb> [<upon>] (<all>) aus [<tags>]"
      - "(führe|führ|führen sie) <pb> [<upon>] (<all>) <tags> aus"
      - "<pb> [<upon>] (<all>) (ausführen|starten|laufen lassen|ausführst)"
      - "(starte|start|starten sie) <pb> [<upon>] (<all>) [<tags>]"
      - "lass <pb> [<upon>] (<all>) laufen"

  list_runs:
    help: Die letzten Läufe
    examples: [zeige die letzten Läufe]
    sentences:
      - "[<show>] [alle|letzten|letzte|neuesten|meine|unsere] (läufe|flow läufe|runs|durchläufe) [<of> <m>] [an]"
      - "welche (läufe|flow läufe|runs) (gibt es|gab es) [<of> <m>]"

  live_runs:
    help: Was gerade läuft
    examples: [was läuft gerade]
    sentences:
      - "was läuft [im moment|zur zeit|momentan|alles]"
      - "läuft [im moment|zur zeit|momentan] (etwas|was|irgendetwas|irgendwas)"
      - "welche (läufe|flow läufe|runs) (laufen|sind aktiv)"
      - "[<show>] (laufende|laufenden|aktive|aktiven) (läufe|flow läufe|runs) [<of> <m>] [an]"

  running_on:
    help: Die Dienste, Jobs und Läufe auf einer Maschine
    examples: [was läuft auf lab-1]
    sentences:
      - "was läuft [alles] <of> <m> [im moment|zur zeit|momentan|alles]"
      - "läuft <of> <m> [im moment|zur zeit|momentan] (etwas|was|irgendetwas|irgendwas)"

  failed_runs:
    help: Was gescheitert ist
    examples: [zeige die gescheiterten Läufe]
    sentences:
      - "[<show>] [letzten] (gescheiterte|gescheiterten|fehlgeschlagene|fehlgeschlagenen) (läufe|flow läufe|runs) [<of> <m>] [an]"
      - "welche (läufe|flow läufe|runs) (sind (gescheitert|fehlgeschlagen)|scheiterten) [<of> <m>]"
      - "was ist (gescheitert|fehlgeschlagen)"

  explain_run:
    help: Was ein Lauf getan hat
    examples: [was ist auf node 2 passiert]
    sentences:
      - "(warum|wieso|weshalb) ist <run> {run} (gescheitert|fehlgeschlagen)"
      - "was ist [<of> <m>] (passiert|geschehen)"
      - "was ist [da|beim [<last>] <run>] (passiert|geschehen)"
      - "was ist mit <m> (passiert|geschehen)"
      - "(erkläre|erklär) (es|[<last>] <run>)"
      - "(erkläre|erklär) [<last>] <run> <of> <m>"
      - "(erkläre|erklär) <run> {run}"

  explain_failure:
    help: Warum der neueste gescheiterte Lauf scheiterte
    examples: [warum ist es gescheitert, was ging auf node 2 schief]
    sentences:
      - "(warum|wieso|weshalb) (ist|hat) (es|er|[<last>] <run>) (gescheitert|fehlgeschlagen|<wrong>|nicht (geklappt|funktioniert))"
      - "(warum|wieso|weshalb) ist [<last>] <run> <of> <m> (gescheitert|fehlgeschlagen|<wrong>)"
      - "was ist [<of> <m>] <wrong>"
      - "was ist [da|beim [<last>] <run>] <wrong>"
      - "was ging [<of> <m>] schief"
      - "(erkläre|erklär) [<last>] fehler [<of> <m>]"

  retry_run:
    help: Den neuesten Lauf noch einmal starten (fragt vorher)
    examples: [wiederhole den letzten Lauf, starte den Lauf auf lab-1 nochmal]
    sentences:
      - "(wiederhole|wiederhol) [<last>] <run> [<of> <m>]"
      - "(wiederhole|wiederhol) <run> {run}"
      - "[<last>] <run> [<of> <m>] wiederholen"
      - "(starte|start) es <once_more>"
      - "(starte|start|versuch|versuche|probier|probiere) [<last>] <run> [<of> <m>] <once_more>"

  retry_failed:
    help: Den neuesten gescheiterten Lauf noch einmal starten (fragt vorher)
    examples: [versuch es nochmal]
    sentences:
      - "(versuch|versuche|versuchs|versuch's|probier|probiere|probiers|probier's) [es] <once_more>"
      - "(nochmal|noch einmal) (versuchen|probieren)"
      - "(wiederhole|wiederhol) [<last>] <failed> <run> [<of> <m>]"
      - "[<last>] <failed> <run> [<of> <m>] wiederholen"
      - "(starte|start|versuch|versuche) [<last>] <failed> <run> [<of> <m>] <once_more>"

  cancel_run:
    help: Einen Lauf abbrechen (fragt vorher)
    examples: [brich den Lauf auf lab-1 ab]
    sentences:
      - "(brich|brech|breche|brechen sie) [<last>] (<run>|playbook) ab"
      - "(brich|brech|breche|brechen sie) [<last>] (<run>|playbook|einrichtung) <of> <m> ab"
      - "(brich|brech|breche|brechen sie) <run> {run} ab"
      - "(stoppe|stopp|stoppen sie|beende) [<last>] (<run>|playbook)"
      - "(stoppe|stopp|stoppen sie|beende) [<last>] (<run>|playbook|einrichtung) <of> <m>"
      - "(stoppe|stopp|beende) <run> {run}"
      - "[<last>] <run> (abbrechen|stoppen|beenden)"
      - "[<last>] (<run>|playbook|einrichtung) <of> <m> (abbrechen|stoppen|beenden)"

  waiting_pcs:
    help: Die PCs, die vom Netz gestartet sind und auf dich warten
    examples: [welche PCs warten]
    sentences:
      - "welche <nouns> (warten|sind neu) [noch] [auf (mich|freigabe|meine (freigabe|entscheidung))]"
      - "welche neuen <nouns> (gibt es|haben wir|warten)"
      - "gibt es neue <nouns>"
      - "[alle] (neue|wartende|wartenden) <nouns> [an]"
      - "<show> [alle] (neue|neuen|wartende|wartenden) <nouns> [an]"

  inspection:
    help: Woraus ein PC besteht, wie seine Untersuchung es fand
    examples: [welche Platten hat node 3]
    sentences:
      - "welche (platten|festplatten|disks|hardware|teile) hat <m>"
      - "welche (platten|festplatten|disks|hardware) (sind|ist|stecken|steckt) in <m>"
      - "[<show>] untersuchung <of> <m> [an]"
      - "was (hat|ergab) [letzte] untersuchung <of> <m> [gefunden|ergeben]"
      - "woraus besteht <m>"

  doctor:
    help: Warum ein PC nicht gestartet ist
    examples: [warum ist node 3 nicht gestartet]
    sentences:
      - "(warum|wieso|weshalb) (ist|hat|wird|wurde) <m> nicht (gebootet|gestartet|hochgefahren|hochgekommen|installiert)"
      - "(warum|wieso|weshalb) (startet|bootet) <m> nicht"
      - "(warum|wieso|weshalb) (fährt|kommt) <m> nicht hoch"
      - "(diagnostiziere|diagnose <of>) <m>"
      - "was hindert <m> am (booten|starten|start|hochfahren)"

  picture:
    help: Das neueste Foto beschreiben
    examples: [was siehst du, beschreibe das Bild]
    sentences:
      - "was siehst du [hier|da|{program}|auf [diesem] (bild|foto)]"
      - "(beschreib|beschreibe|was zeigt) [dieses] (bild|foto) [{program}]"
      - "was ist auf [diesem] (bild|foto) [zu sehen]"

  picture_text:
    help: Den Text im neuesten Foto lesen
    examples: [lies den Text im Bild]
    sentences:
      - "lies text [(im|auf) (bild|foto)] [vor]"

  screen:
    help: Was auf dem Bildschirm einer Maschine steht
    examples: [was steht auf dem Bildschirm von lab-1]
    sentences:
      - "was (steht|ist) auf (bildschirm|monitor|konsole) <of> <m>"
      - "was zeigt (bildschirm|monitor|konsole) <of> <m> [an]"
      - "(<show>|lies) (bildschirm|monitor|konsole) <of> <m> [an|vor]"

  inspect:
    help: Einen PC beim nächsten Start seine Teile melden lassen (fragt vorher)
    examples: [untersuche node 3]
    sentences:
      - "(untersuche|untersuch|inspiziere|untersuchen sie) <m>"
      - "<m> (untersuchen|inspizieren|untersuchst)"
      - "finde heraus woraus <m> besteht"

  inspect_new:
    help: Den wartenden PC seine Teile melden lassen (fragt vorher)
    examples: [untersuche den neuen PC]
    sentences:
      - "(untersuche|untersuch|inspiziere|untersuchen sie) <newpc>"
      - "<newpc> (untersuchen|inspizieren|untersuchst)"

  install:
    help: Debian auf einem PC installieren; seine kleinste Platte wird gelöscht (fragt vorher)
    examples: [installiere node 3 auf seiner kleinsten Platte]
    sentences:
      - "(installiere|installier|installieren sie) [debian auf] <m> auf <smallest>"
      - "(installiere|installier|installieren sie) debian auf <m>"
      - "[debian auf] <m> auf <smallest> (installieren|installierst)"
      - "debian auf <m> (installieren|installierst)"

  install_new:
    help: Debian auf dem wartenden PC installieren; seine kleinste Platte wird gelöscht (fragt vorher)
    examples: [installiere den neuen PC auf seiner kleinen Platte]
    sentences:
      - "(installiere|installier|installieren sie) [debian auf] <newpc> auf <smallest>"
      - "(installiere|installier|installieren sie) debian auf <newpc>"
      - "[debian auf] <newpc> auf <smallest> (installieren|installierst)"

  awake:
    help: Welche Maschinen an sind und antworten
    examples: [sind alle meine Computer an, ist lab-1 an]
    sentences:
      - "ist (mein|unser) <noun> [noch|schon] (<on>|<off>)"
      - "(sind|laufen) [alle] [meine|unsere] <nouns> [alle|noch|schon] [<on>]"
      - "sind [sie] alle [noch|schon] <on>"
      - "welche <nouns> (sind|laufen) [noch|schon] [<on>|<off>]"
      - "wie viele <nouns> (sind [noch|schon] (<on>|<off>)|laufen [noch|schon])"
      - "(ist|läuft) (alles|ein <noun>|irgendein <noun>) [noch|schon] (<on>|<off>)"
      - "ist <m> [noch|schon|wieder] (<on>|<off>|da)"
      - "(antwortet|reagiert) <m> [noch|schon|wieder]"
      - "(ping|pinge|erreichst du) <m> [an]"
      - "(ping|pinge) (<all>) [an]"

  named:
    help: Kurz für „wie geht es …“
    examples: [lab-1]
    sentences:
      - "<m>"

  where:
    help: Wo eine Maschine steht, wenn du es mir gesagt hast
    examples: [wo steht lab-1]
    sentences:
      - "wo (ist|steht|liegt|befindet sich|finde ich|hängt) <m> [nochmal|noch]"
      - "wo (habe|hab) ich <m> (hingestellt|hingetan|gelassen)"
      - "in welchem (raum|zimmer|rack|schrank) (ist|steht|liegt) <m>"

  shell:
    help: Wie du eine Shell auf einer Maschine bekommst
    examples: [ssh lab-1]
    sentences:
      - "ssh [auf|zu|nach|zum|mit] <m>"
      - "ssh"
      - "(verbinde|verbinden|verbindung) [mich] (mit|zu|auf) <m>"
      - "(öffne|starte|ich brauche|ich will) [ein|eine|einen] (shell|terminal|konsole|kommandozeile) (auf|zu|für) <m>"
      - "wie (komme|kann|logge) ich [mich] (auf|in|mit|zu|an) <m> [drauf|ein|anmelden|einloggen|verbinden]"
      - "(einloggen|anmelden) auf <m>"

  schedules:
    help: Was geplant ist, etwa mit „starte lab-1 heute Nacht um 3 neu“
    examples: ["was ist geplant"]
    sentences:
      - "(was ist|ist etwas) [<of> <m>] geplant"
      - "[<show>] [alle] [meine] (zeitpläne|zeitplan) [<of> <m>]"
      - "welche zeitpläne gibt es"

  cancel_schedule:
    help: Einen Zeitplan löschen (fragt vorher)
    examples: ["lösche den Zeitplan für lab-1"]
    sentences:
      - "(lösche|lösch|entferne|storniere) (zeitplan|geplanten neustart) [{schedule}|<of> <m>]"
      - "zeitplan [{schedule}|<of> <m>] (löschen|entfernen|abbrechen)"

  remove:
    help: Eine Maschine aus dem Cluster nehmen (fragt vorher und will ihren Namen getippt)
    examples: [entferne lab-1]
    sentences:
      - "(entferne|entfern|lösche|lösch|streiche|streich|entfernen sie|löschen sie) <m> [aus [meinem|unserem] (cluster|liste|muster|flotte)]"
      - "<m> (entfernen|löschen|rauswerfen|entfernst|löschst|abmelden)"
      - "(nimm|wirf|schmeiß|melde) <m> (raus|ab|aus [meinem|unserem] (cluster|liste|muster|flotte) [raus])"

  add_machine:
    help: Eine Maschine aufnehmen, auf der Debian schon läuft (fragt vorher)
    examples: [füge einen Rechner namens lab-7 hinzu]
    sentences:
      - "(füge|füg|nimm|nehme) [ein|eine|einen|neue|neuen] [neue|neuen] <noun> [namens|mit namen|mit name] {name} (hinzu|auf)"
      - "(füge|füg|nimm|nehme) {name} (zum cluster|zu meinen rechnern|zu meinen computern) (hinzu|auf)"
      - "<noun> [namens] {name} (hinzufügen|aufnehmen|anlegen)"
      - "(lege|leg) [ein|eine|einen] [neue|neuen] <noun> [namens] {name} an"

  add_new:
    help: Wie ein neuer PC dazukommt
    examples: [füge meinen neuen PC hinzu]
    sentences:
      - "(neuer|neuen|noch ein) (<noun>|laptop)"
      - "(füge|füg|nimm|nehme|schließe|schließ|binde) [mein|meinen|unseren|ein|einen|noch einen] [neuen|neues|weiteren|alten|zweiten|anderen] (<noun>|laptop) [zum cluster] (hinzu|auf|an|ein|dazu)"
      - "[mein|meinen|unseren|ein|einen|noch einen] [neuen|weiteren|alten|zweiten|anderen] (<noun>|laptop) (hinzufügen|anschließen|anmelden|einbinden|aufnehmen|dazunehmen|verbinden)"
      - "wie (füge|nehme|schließe|binde|bekomme) ich [mein|meinen|ein|einen] [neuen|weiteren|alten|zweiten] (<noun>|laptop) (hinzu|auf|an|ein|dazu|rein)"
      - "ich (habe|hab) [noch] [ein|einen] (neuen|neues|alten|weiteren|zweiten) (<noun>|laptop)"

  uptime:
    help: Wie lange eine Maschine läuft, und ihre Last
    examples: [wie lange läuft lab-1 schon]
    sentences:
      - "wie lange (läuft|ist) <m> [schon] [an|oben|online]"
      - "seit wann (läuft|ist) <m> [an|oben|online]"
      - "[<show>|wie ist|was ist|wie hoch ist] (uptime|laufzeit|last|auslastung) <of> <m> [an]"
      - "wie (ausgelastet|beschäftigt) ist <m>"

  disk:
    help: Wie voll die Platten einer Maschine sind
    examples: [wie voll ist die Platte von lab-1]
    sentences:
      - "(plattenplatz|speicherplatz|freier speicherplatz|freier platz) <m>"
      - "wie voll (ist|sind) (platte|platten|festplatte|festplatten|disk|dateisystem) <of> <m>"
      - "wie voll ist <m>"
      - "[<show>|prüfe] [freien|freier] (platte|platten|festplatte|plattenplatz|speicherplatz|plattenplatzes|platz) <of> <m> [an]"
      - "wie viel (platz|speicherplatz|plattenplatz) (ist|hat) [noch] (<of> <m>|<m>) [noch] [<free>]"
      - "wieviel (platz|speicherplatz|plattenplatz) (ist|hat) [noch] (<of> <m>|<m>) [noch] [<free>]"
      - "ist (platte|festplatte) <of> <m> voll"

  memory_use:
    help: Wie viel Arbeitsspeicher eine Maschine hat und braucht
    examples: [wie viel Arbeitsspeicher hat lab-1]
    sentences:
      - "(wie viel|wieviel|wie viele gb|wieviel gb) [freien] <ram> (hat|braucht|benutzt) <m> [noch] [<free>]"
      - "(wie viel|wieviel) <ram> ist [<of> <m>] [noch] <free>"
      - "(wie viel|wieviel) <ram> ist <of> <m>"
      - "(freier|freien) <ram> [<of>] <m>"
      - "hat <m> [noch] (genug|genügend) [freien] <ram>"
      - "[<show>|prüfe] [freien] <ram> <of> <m> [an]"

  system:
    help: Welches System auf einer Maschine läuft
    examples: [welches Debian hat lab-1]
    sentences:
      - "(welches|welche) <os> (hat|läuft auf|ist auf|nutzt|benutzt|verwendet) <m>"
      - "(welches|welche) <os> (läuft|ist) auf <m> [installiert]"
      - "[<show>] <os> (von|auf) <m> [an]"

  processor:
    help: Welchen Prozessor eine Maschine hat
    examples: [welchen Prozessor hat lab-1]
    sentences:
      - "(welchen|welche|was für einen|was für eine) (prozessor|cpu) hat <m>"
      - "(welcher|welche|was für ein|was für eine) (prozessor|cpu) (ist|steckt) in <m>"
      - "wie (viele|viel) (kerne|cpus|prozessoren|cores) hat <m>"
      - "[<show>] (prozessor|cpu) (von|vom) <m> [an]"
      - "wie schnell ist <m>"

  remember:
    help: Etwas merken
    examples: ["merke dir, dass node 3 einen lauten Lüfter hat"]
    sentences:
      - "(merke|merk) [dir] [dass] {text}"
      - "(denk|denke) daran dass {text}"
      - "(notiere|notier) [dir] dass {text}"
      - "(vergiss|vergessen sie) [bloß|ja] (nicht|nie|niemals) [dass] {text}"

  forget:
    help: Etwas vergessen
    examples: ["vergiss, dass node 3 einen lauten Lüfter hat"]
    sentences:
      - "(vergiss|vergesse|vergessen sie) [dass] {text}"

  recall:
    help: Was gemerkt wurde
    examples: [was weißt du über node 3]
    sentences:
      - "was (weißt|weisst) du [noch|alles] (über|von|zu|zum|zur|vom) {text}"
      - "(weißt|weisst) du (etwas|was|mehr) (über|von|zu|zum|zur|vom) {text}"

  approvals:
    help: Was auf dich wartet
    examples: [was wartet auf mich]
    sentences:
      - "was wartet [noch] [auf (mich|meine (freigabe|antwort|zustimmung|entscheidung))]"
      - "wartet [noch] (etwas|was) [auf (mich|meine (freigabe|antwort|zustimmung|entscheidung))]"
      - "was steht [noch] zur freigabe an"
      - "[<show>] [offene|offenen|ausstehende|ausstehenden] (freigaben|genehmigungen|anfragen) [an]"
      - "welche (freigaben|genehmigungen|anfragen) (gibt es|sind offen|stehen aus|warten|stehen an)"
      - "was (muss|soll) ich [noch] (freigeben|genehmigen)"
      - "gibt es (etwas|was) (zum freigeben|freizugeben|zu genehmigen)"

  approve:
    help: Genehmigen, was wartet (bei mehreren mit Nummer)
    examples: [genehmigt, genehmige 2]
    sentences:
      - "[ja] (genehmige|genehmig|bestätige) (alle|alles|beide|beides)"
      - "[ja|jo|jawohl|klar|gerne] (genehmigt|freigegeben|genehmigen|freigeben|bestätigt|ausführen)"
      - "[ja] (genehmige|genehmigen sie|bestätige|erlaube) [es|anfrage|freigabe|nummer] [nummer] [{number}]"
      - "[ja] (anfrage|freigabe|nummer) {number} (genehmigen|freigeben|bestätigen)"
      - "[ja] gib [es|nummer|anfrage] [{number}] frei"
      - "[ja] {number} (genehmigen|freigeben|bestätigen)"
      - "[ja] (genehmige|bestätige) <m>"

  deny:
    help: Ablehnen, was wartet (bei mehreren mit Nummer)
    examples: [lehne ab, lehne 2 ab]
    sentences:
      - "[nein] (ablehnen|abgelehnt|verweigern|verweigert|nicht (genehmigt|genehmigen|ausführen))"
      - "[nein] (lehne|lehn|lehnen sie) [es|anfrage|freigabe|nummer] [nummer] [{number}] ab"
      - "[nein] (anfrage|freigabe|nummer) {number} ablehnen"
      - "[nein] {number} ablehnen"
      - "[nein] (lehne|lehn) <m> ab"

  "yes":
    help: Ja zu dem, was gefragt wurde
    examples: ["ja, mach das"]
    sentences:
      - "(ja|jo|jawohl|klar|sicher|natürlich|gerne|einverstanden|thumbsup|ok|okay|jup|joa|j|passt)"
      - "[ja|jo|jawohl|klar|gerne] (mach|mache|tu|tue) [es|so]"
      - "[ja|jo|jawohl|klar|gerne] (los|los geht's|leg los|nur zu|einverstanden)"

  "no":
    help: Nein zu dem, was gefragt wurde
    examples: ["nein, mach das nicht"]
    sentences:
      - "thumbsdown"
      - "(stopp|stop|abbrechen|abbruch|halt|egal|schon gut|brich ab|hör auf)"
      - "(stopp|stop|stoppe) (es|dies)|(halt|halte) [es] an|brich es ab"
      - "[nein|nö|nee] (heute nicht|nicht heute|lieber später)"
      - "(nein|nö|nee|ne|auf keinen fall) [danke]"
      - "[nein|nö|nee] (mach|mache|tu|tue) [es] nicht"
      - "[nein|nö|nee] (lass|lass es|lass sein|lass es sein|lieber nicht|besser nicht|nicht)"

  meant:
    help: Dasselbe über eine andere Maschine
    examples: [und lab-1]
    sentences:
      - "(meinst du|meintest du) <m>"
      - "[und] [noch] <m> auch"
      - "(noch|dasselbe für|dasselbe mit|gleiche für|gleiche mit) <m>"
      - "(und|und was ist mit|und auf|und bei|und für|wie sieht es aus mit|auch) <m>"
      - "[und] wie sieht es (mit|bei|auf) <m> aus"

  instead:
    help: Dasselbe über eine andere Maschine und nicht über die letzte
    examples: ["nein, lab-1"]
    sentences:
      - "(nein|nö|nee|ups|sorry) [lieber|sondern|nur] <m>"
      - "[nein|nö|nee|ups|sorry] (ich meine|ich meinte|meinte) <m>"
      - "(lieber|stattdessen|nur) <m>"
      - "<m> stattdessen"

  other:
    help: Dasselbe über die andere Maschine, die genannt war
    examples: ["nein, den anderen"]
    sentences:
      - "[nein|nö|nee|ups|sorry] [ich meine|ich meinte] (anderen|andere|anderer|anderes) [<noun>]"
      - "[nein|nö|nee] (falsche|falscher|falschen) <noun>"

  details:
    help: Die Ausgabe hinter der letzten Antwort
    examples: [Details]
    sentences:
      - "[<show>] [mehr|volle|ganze|komplette] (details|ausgabe|einzelheiten) [an]"

  time:
    help: Uhrzeit und Datum
    examples: [wie spät ist es]
    sentences:
      - "wie (spät|viel uhr) (ist es|es ist|haben wir [es]) [jetzt]"
      - "(welcher tag|welches datum|wievielte) ist heute"
      - "(welchen tag|welches datum|wievielten) haben wir [heute]"
      - "[aktuelle] uhrzeit"

  hello:
    help: Ein Gruß
    examples: [hallo]
    reply: "Hallo! Ich kümmere mich um deine Computer. Frag mich, wie es ihnen geht, oder sag „Hilfe“."
    reply_at_first: "Hallo! Ich kümmere mich um deine Computer, und noch ist keiner da. Sag „füge meinen neuen PC hinzu“."
    sentences:
      - "(hallo|hi|hey|moin|moin moin|servus|grüß gott|grüß dich|grüezi|hallöchen|tach) [muster]"
      - "muster"
      - "(guten (morgen|tag|abend)|morgen|gute nacht) [muster]"

  thanks:
    help: Dank
    examples: [danke]
    reply: "Gern geschehen."
    sentences:
      - "alles klar"
      - "[ok|okay|super|gut] (danke|dankeschön|danke dir|danke schön|danke sehr|vielen dank|besten dank|herzlichen dank|merci|thx) [muster]"
      - "(danke|vielen dank) für (deine hilfe|hilfe|alles)"
      - "[super|prima|perfekt|alles klar] (danke|vielen dank) [dir|schön] [hat (geholfen|geklappt|funktioniert)]"
      - "(super|prima|toll|klasse|perfekt|sehr gut|wunderbar|cool|spitze)"

  goodbye:
    help: Ein Abschied
    examples: [tschüss]
    reply: "Bis bald. Was läuft, läuft ohne dich weiter."
    sentences:
      - "(tschüss|tschüß|tschau|ciao|auf wiedersehen|bis (bald|später|morgen|dann)|ade|servus dann) [muster]"
      - "[super|prima|alles klar] [(danke|vielen dank) [dir|schön]] [und] ((war's|wars|war es|war alles|ist alles|wäre alles|reicht) [schon]|tschüss|ciao|bis (bald|später|morgen|dann)|schönen (tag|abend) [noch]) [für heute|fürs erste] [tschüss|ciao|bis (bald|später|morgen|dann)]"

  who:
    help: Wer mit dir spricht
    examples: [wer bist du]
    reply: "Ich bin Muster. Ich kümmere mich um deine Computer: Ich richte sie ein, behalte sie im Auge, aktualisiere sie und frage dich, bevor ich etwas ändere. Sag „Hilfe“ für Beispiele."
    sentences:
      - "(wer|was) (bist du|seid ihr|sind sie) [genau]"
      - "(wie heißt du|wie ist dein name|was ist muster|was ist dein name)"
      - "bist du [ein|echter] (mensch|roboter|bot|ki|chatbot)"
      - "(stell dich vor|was machst du [hier|so]|was ist deine aufgabe)"

  mood:
    help: Wie es dem Agenten geht
    examples: [wie geht es dir]
    reply: "Danke, gut. Wie es deinen Computern geht, sage ich dir bei „Status“."
    sentences:
      - "was geht [ab]"
      - "(wie geht's|wie gehts|wie geht es|wie gehts dir|wie geht es dir|wie geht's dir|wie geht es ihnen|na wie gehts) [heute|so]"

  later:
    help: Eine Zeit, die noch kommt
    examples: [später]
    reply: "Es wurde nichts getan. Planen kann ich nur Operationen an Rechnern und Jobs, mit der Zeit im selben Satz: „starte {machine} heute Nacht um 3 neu“."
    sentences:
      - "[ja|aber|ja aber] (später|nachher|heute abend|erst morgen|erst später)"

  help:
    help: Was man zuerst sagen kann
    examples: [was kannst du]
    reply: |
      Du kannst zum Beispiel sagen:

      - „sind alle meine Computer an“
      - „wie geht es {machine}“
      - „wie viel Speicher hat {machine}“
      - „aktualisiere {machine}“ (bevor ich etwas ändere, frage ich)
      - „füge meinen neuen PC hinzu“

      Bei „mehr“ nenne ich alles, was ich sofort verstehe. Du kannst auch einfach fragen.
    sentences:
      - "(hilfe|hilf|help)"
      - "ich brauche hilfe"
      - "was kannst du [alles|so] [tun|machen]"
      - "was kannst du [alles|so] für mich (tun|machen)"
      - "was kann ich [dir|hier] [alles] (sagen|fragen|tun|machen)"
      - "wie (funktioniert|geht) [dies]"
      - "(wie fange ich an|wo fange ich an|was nun)"

  more:
    help: Diese Liste
    examples: [mehr, zeige alle Befehle]
    sentences:
      - "mehr [hilfe|beispiele|befehle]"
      - "was (noch|sonst noch|kannst du (noch|sonst noch))"
      - "welche (befehle|kommandos) (gibt es|kennst du|verstehst du|hast du)"
      - "[<show>] [alle] (befehle|kommandos) [an]"
