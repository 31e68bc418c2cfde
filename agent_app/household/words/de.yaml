---
# Classes of German words; `en.yaml` explains them.

asides: bitte, mal, doch, eben, einfach, ähm?, eigentlich, denn
harmless: >-
  der, die, das, den, dem, des, ein, eine, einen, einem, einer, nen, ne, mein\w*, unser\w*, ich, wir, du, mir,
  mich, uns, es, sie, auf, für, zu, zum, zur, an, in, im, mit, von, vom, um, am, bei, beim, ist, sind, kannst,
  könntest, würdest, können, könnten, kann, möchte, will, hätte, gerne?, brauche, soll, sollst, muss, stelle?,
  stellen, einstellen, setze?, setzen, mache?, machen, starte?, starten, erstellen?, neue[nrs]?, noch, auch,
  und, dann, jetzt, gerade, schon, kurz, schnell, gleich, sofort, so, also, hallo, hey, ach, ja, gut, guten,
  danke, sage?, sagen, zeige?, genau, aktuelle?[nrs]?, daran, dran, drauf, etwas, eintrag, laufenden?, alexa,
  siri, lieb, nett, sei, wäre, würde, schön, hier, da, bitteschön, dankeschön, du, dir, lass, lassen, komplett, ganz,
  übrigens, ruhig
determiners: der, die, das, den, dem, eine?[mnr]?, ne, mein\w*, unser\w*, diese[mnr]?, welche
indefinite: eine?[mnr]?, ne, neue[nr]?
quantities: alle[ns]?, beide, alle (einträge|sachen)
joints: und, dann, außerdem, danach
pronouns: es, das, ihn, sie, den, die

negations: nicht, kein\w*, nie, niemals, nichts, weder
exceptions: aber, außer, ausgenommen, sondern, statt, anstatt, es sei, an dem (tag|morgen|abend)
conditions: wenn, falls, sobald, sofern, solange, vielleicht, eventuell
questions: >-
  wie, warum, wieso, wer, wo, welche[mnrs]?, ob, soll ich, sollte, war, hat, hatte, sagte?, er, man, wann,
  woran, wieviel
reasons: weil, damit (ich|wir)
further: >-
  (und|dann) ((sage?|zeige?|lies|gib|erzähle?) (mir|uns)|was|wie|kannst du), (nein )?doch nicht$, nein nicht$,
  vergiss es$
orders: >-
  sage?, zeige?, spiele?, schalte?, starte, aktualisiere, installiere, lösche?, entferne, stelle?, setze?,
  erinnere?, wecke?, rufe?, mache?
requesting: >-
  (kannst|könntest|würdest) du, (können|könnten|würden) sie, bitte
others: erinnere? (?!(mich|uns|dich|an|ans|um|am|in|daran|TIME|DAY)\b)\w+
telling: >-
  ^(sage?|richte) (?!(mir|uns|bescheid)\b)\w+
others_woken: wecke? (?!(mich|uns|um|am|in|TIME|DAY)\b)\w+

time_leads: >-
  um, am, auf, für, bis, zum, zu, den, der, dem, die, das, von, vom, über, mit, einen, ein, eine, nen, noch,
  weitere, nach, vor, seit, und, im
time_ends: >-
  um, am, auf, für, bis, zum, zu, den, der, dem, die, das, von, vom, ein, eine, einen, und, vor, nach, ab, aus,
  noch, her, lang, mal, zeit
no_times: >-
  eine?[mnrs]?, (einen |den |der |die )?(erste|zweite|dritte|letzte)n?, so, do, jetzt, gleich, uhr, tage?,
  wochen?, monate?, jahre?, sekunden, minuten, stunden, einmal, später, alle, acht geben, ein tag, für ein tag
today: heute
zoned: zeit
since: seit, her
past: vor, war, hatten
weeks: wochen
months: monate
years: jahre
ages: alt

subjects: >-
  listen, eieruhr, erinner\w+, wecker, wecke? (mich|uns), kalender, wie spät, uhrzeit, datum, steht DAY, hake?,
  einen (für|auf) LENGTH, kein\w* (\w+ ){1,3}mehr, (ist|sind) alle, wir brauchen
openers: haben?, brauchen, alle
nouns: timer[ns]?, eieruhr, kurzzeitwecker, erinnerung(en)?, weckers?
# "Eiertimer" is two words.
compounds: timer[ns]?
reminding: erinn\w+
waking: wecke?
calendars: kalender, termine?
ticking: hake?, haken, abhaken, \w*streich\w*, markier\w*
fleet: >-
  maschinen?, rechner\w*, knoten, pakete?, programme?, dienste?, prozesse?, benutzer, nutzer, gruppen?,
  sicherung(en|s)?, modelle?, dateie?n?, \w*platten?, \w*speicher\w*, platz, warnung(en)?, meldung(en)?,
  neustart
abstract: >-
  zeit, lust, geld, geduld, ahnung, ideen?, hilfe, ruhe, schlaf, kraft, akku, strom, internet, licht, benzin,
  auto, haus, fragen?, urlaub, pause, plan

list_nouns: \w*liste
shopping_list: einkaufs? ?(liste|zettel), einkaufs?wagen, (?<=[mn] )einkauf(?! liste| zettel)
todo_list: >-
  (aufgaben|to ?do) ?liste
list_called: namens, für
no_names: >-
  aus, lies, öffne, leere?, lösche?, entferne, ganzen?, gesamten?, kompletten?, alten?, folgenden?, obigen?,
  füge?, schreibe?
unnamed: etwas, was, (einen |neuen )*eintrag
referring: >-
  es, das, dies, sie, die, beides, (das|die) alles?, alles davon, (die|diese) (sachen|dinge|zutaten)( dafür)?,
  (alles )?was (ich|wir) (dafür )?brauchen?
enumerating: brauchst, braucht, brauchen, benötigst, mitbringen, sind, mit, nimm

no_units: sekunden?, minuten?, stunden?, tage?, wochen?, monate?, jahre?
how_many: viele?, wieviele?

agreeing: ja, jo, jep, klar, genau, gerne?, mach das, j
affirming: alles?, beides?, danke
refusing: nein, nee, nichts, lass es, vergiss es, abbrechen
amending: nein, nee, ach, halt, quatsch, entschuldigung
replacing:
  - (nicht|keine?n?) (?P<old>.+?) (,|sondern) (sondern )?(?P<new>.+)
  - (ich meinte? |lieber )?(?P<new>.+?) (, )?(nicht|statt|anstatt) (?P<old>.+)
  - (ich meinte?|lieber) (?P<new>.+)
  - (ersetze?|tausche?) (?P<old>.+?) (durch|gegen) (?P<new>.+)
continuing:
  - (und auch noch|und noch|und auch|auch noch|und|außerdem) (?P<new>.+?)( auch)?
  - (?P<new>.+?) auch( noch)?

fillers: noch, schon, auch, gerade
particles: fort, weiter, wieder, ab, aus, an, um, weg, runter, hinzu
asking: >-
  ^(ist|sind|läuft|laufen|steht|stehen|gibt|wann), ^(habe?|haben) (ich|wir)
stating: >-
  ^(ich|wir) haben?
remarking: >-
  ^(mein\w*|unser\w*|der|die|das) (\w+ ){1,3}(ist|sind|war|hat|geht|klingelt|spinnt), (der|die|das) \w+ bräuchte(?! ich)
remark_verbs: war, geht, spinnt, kaputt
discarding: leere?, lösche?, entferne
altering: benenne?, umbenennen, text
devices: auf (dem|meinem) (handy|telefon)
requests: >-
  (sage?|zeige?|gib|erzähle?) (mir|uns), erinner\w+, wecker

greetings: guten (morgen|abend|tag)
zones: zeit
relating: vor, nach, bevor
seconding: und, oder, dann, auch, nochmal, wieder, zweiten
bounds: zwischen, und, vom, von, bis
guessing: ist heute
copulas: ist, war, fällt
dating: wann
powers: hoch, pro

addressing: mich, uns, später
text_openers: daran, dran
closings: danke, daran, dran, ein, einrichten, stellen, erstellen
one_more: >-
  (einen|zweiten) (für|auf) LENGTH
lasting: >-
  (für|von|über|mit) LENGTH
progress: >-
  status, stand, übrig, rest\w*
general: nächste[nr]?, erste[nr]?
scheduling: geplant
entering: trage?

advised: gib
purposes: für
naming: nenne?
several_lists: listen
lacking: fehlt
entries: eintrag
returning: wieder, zurück
some: etwas

speakers: ich, wir, er, sie, es, jemand, niemand
stating_verbs: ist, sind, war, waren, hat, haben, habe?, wird, kommt, kommen, muss, braucht, wohnt, lebt, fällt
likely_verbs: ge\w{3,}(t|en)
therefore: also, deshalb, darum, daher, deswegen
imperatives: pausiere?, halte?, brich, hake?, streiche?, leere?, nimm, zieh, schreibe?, pack, verschiebe?, verlängere?
leaning: immer, oft, manchmal, soll, und, oder
inquiring: was, wie, warum, wo, wer, wann, nicht, kein\w*
reporting: sagte?, meinte?, fragte?, glaube, angenommen, ich meine, spaß, scherz, behalten, falsch
adding: und, außerdem
wishing: (muss|müssen|soll|sollen|kann|können|kommt|kommen) (\w+ ){0,2}(drauf|dazu|runter|raus)
keeping: aber (behalte?|lass)
doubting: später, erst, nachher, doch nicht, NUMBER, auch, will, wollen, lieber
pointing: diesen? (erinnerung|timer|wecker)
that_day: an dem (tag|morgen|abend)
there: dort, da drüben, drüben
placing: nach, aus
not_reminding: nicht (mehr )?(dran |daran )?erinnern
forbidding: nicht auf die
