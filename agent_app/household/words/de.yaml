---
# Classes of German words; `en.yaml` explains them.

asides: bitte, mal, doch, eben, einfach, ähm?, eigentlich, denn
harmless: >-
  der, die, das, den, dem, des, ein, eine, einen, einem, einer, nen, ne, mein\w*, unser\w*, ich, wir, du, mir,
  mich, uns, es, sie, auf, für, zu, zum, zur, an, in, im, mit, von, vom, um, am, bei, beim, ist, sind, kannst,
  könntest, würdest, können, könnten, kann, möchte, will, hätte, gerne?, brauche, soll, sollst, muss, stelle?,
  stellen, einstellen, setze?, setzen, mache?, machen, starte?, starten, erstellen?, neue[nrs]?, noch, auch, und,
  dann, jetzt, gerade, schon, kurz, schnell, gleich, sofort, so, also, hallo, hey, ach, ja, gut, guten, danke,
  sage?, sagen, zeige?, genau, aktuelle?[nrs]?, daran, dran, drauf, etwas, eintrag, laufenden?, alexa, siri,
  lieb, nett, sei, wäre, würde, schön, hier, da, bitteschön, dankeschön, du, dir, lass, lassen, komplett, ganz,
  übrigens, ruhig, oh, ah, ups, huch, puh, mist, mensch, boah, ey, na, naja, ok, okay, super, prima, leider,
  echt, fix, grad, grade, eh, sowieso, nämlich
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
  es, das, dies, sie, ihn, die, beides, (das|die) alles?, alles davon, (die|diese) (sachen|dinge|zutaten)( dafür)?,
  (alles )?was (ich|wir) (dafür )?brauchen?
enumerating: brauchst, braucht, brauchen, benötigst, mitbringen, sind, mit, nimm

no_units: sekunden?, minuten?, stunden?, tage?, wochen?, monate?, jahre?
# The verb is spelt like GiB.
verb_like_a_unit: gib (de[mnr]|mir|uns|ih[mr]|ihnen|mein\w*|noch)
how_many: viele?, wieviele?

agreeing: ja, jo, jep, klar, genau, gerne?, mach das, j
affirming: >-
  alles?, beides?, danke, (weg|raus|fort|her) damit, (kann|können) (alles )?(weg|raus),
  (mach|tu|lösch|lösche)( (das|es|sie|alles))?( so| ruhig| trotzdem)?, trotzdem, sicher, natürlich, richtig,
  (das )?stimmt, (das )?passt( so)?, die ganze LIST, wirklich, ach, gut, super
refusing: nein, nee, nichts, lass es, vergiss es, abbrechen
amending: nein, nee, ach, halt, quatsch, entschuldigung
replacing:
  - (statt|anstatt) (?P<old>.+?) (, )?lieber (?P<new>.+)
  - (nicht|keine?n?) (?P<old>.+?) (,|sondern) (sondern )?(?P<new>.+)
  - (ich meinte? |lieber )?(?P<new>.+?) (, )?(nicht|statt|anstatt) (?P<old>.+)
  - (ich meinte?|lieber) (?P<new>.+)
  - (ersetze?|tausche?) (?P<old>.+?) (durch|gegen) (?P<new>.+)
continuing:
  - (und auch noch|und noch|und auch|auch noch|und|außerdem) (?P<new>.+?)( auch)?
  - (?P<new>.+?) auch( noch)?

fillers: >-
  noch, schon, auch, gerade, danke, kann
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
holding: mit
naming: nenne?
several_lists: listen
lacking: fehlt
entries: eintrag
returning: wieder, zurück
restoring: (hol|bring)\w* .*zurück, zurück(holen|bringen), wieder ?her\w*
some: etwas

speakers: ich, wir, er, sie, es, jemand, niemand
stating_verbs: >-
  ist, sind, war, waren, hat, haben, habe?, wird, kommt, kommen, muss, braucht, wohnt, lebt, fällt, wurde,
  wurden, gibt, gibts, geht, will, wollen, kann, müssen, bleibt, bleiben, hatte, hatten, dauert, mag, schläft,
  klingelt, kocht
likely_verbs: >-
  ge\w{3,}(t|en), (ab|an|auf|aus|ein|um|weg)ge\w{3,}(t|en), (ver|er|be)\w{3,}t
therefore: also, deshalb, darum, daher, deswegen
imperatives: >-
  pausiere?, halte?, brich, hake?, streiche?, leere?, nimm, zieh, schreibe?, pack, verschiebe?, verlängere?,
  schmeiß, wirf, räum, stopp, stoppe, beende, füge?, trag, notiere?, tu, schieb, verkürze?, ändere?, erinner,
  vergiss
leaning: >-
  immer, oft, manchmal, soll, und, oder, zu, du, man, ihr, nie, dann
inquiring: was, wie, warum, wo, wer, wann, nicht, kein\w*
reporting: sagte?, meinte?, fragte?, glaube, angenommen, ich meine, spaß, scherz, behalten, falsch
adding: und, außerdem
wishing: (muss|müssen|soll|sollen|kann|können|kommt|kommen) (\w+ ){0,2}(drauf|dazu|runter|raus)
keeping: aber (behalte?|lass)
doubting: >-
  später, erst, nachher, doch nicht, NUMBER, auch, will, wollen, lieber, nur, anderen?, zweimal, hälfte, doppelt,
  rest, brauchen? (ich |wir )?(\w+ ){0,2}noch, noch gebraucht
pointing: diesen? (erinnerung|timer|wecker)
that_day: an dem (tag|morgen|abend)
there: dort, da drüben, drüben
placing: nach, aus
not_reminding: nicht (mehr )?(dran |daran )?erinnern
forbidding: nicht auf die
commenting: >-
  schon, eh, sowieso, leider, nämlich, endlich, anscheinend, offenbar, wohl, ja, grad, gerade, nicht mehr,
  zum glück, sich erledigt, mein fehler, zu spät
statement_openers: >-
  hat sich, (hab|habe|haben|brauch|brauche|brauchen) (ich|wir) (schon|nicht mehr), (ist|sind) (schon|eh|ja),
  was für ein\w* \w+$, (gabs|gab es|gibts|gibt es|hatten sie) (nicht|keine?n?),
  (hab|habe|haben|noch|doch)( \w+){0,3} gefunden
interjections: >-
  ach( so| ja| nee| übrigens)?, egal, warte, moment, ok, okay, oh( je| nein| mann)?, ups, mist, mensch, mann,
  puh, na( gut)?, also, so, danke, ja, hey, sorry, übrigens, noch was, bevor ich es vergesse,
  bevor ichs vergesse, weißt du was, sei so (gut|lieb|nett)( und)?
qualifying: >-
  für, in, im, auf, an, am, um, zu, zum, zur, von, vom, mit, ohne, bis, ab, nach, vor, bei, beim, nur,
  jede[nrs]?, alle, beide, der, die, das, den, mein\w*, unser\w*
negated_states: >-
  (ist|sind|war|waren|hat|haben|kommt|kommen|verträgt|mag) (\w+ ){0,2}(nicht|kein\w*) \w+
pointing_back: >-
  (schreibe?|setze?|pack|tu|füge?|trag|notiere?|hake?|streiche?|nimm|lösche?|(kannst|könntest) du) (es|das|die|sie|den|ihn|beides)(?= (auch |noch |gleich |alles |alle |beide |mit )*(auf|zur|von|vom|ab|dazu|drauf|hinzu|runter|raus|durch|abhaken|aufschreiben|streichen)\b|$)
wanting: >-
  ^(\w+ ){1,3}(braucht|brauchen|brauche)( noch)?
long_units: >-
  tage?n?, wochen?, monate?n?, jahre?n?
the_ticked: >-
  (abgehakte|erledigte|gekaufte|durchgestrichene)[ns]?,
  was( (wir|ich|schon|bereits))* (abgehakt|erledigt|gekauft|durchgestrichen)( (ist|haben|habe?|wurde))?
removing: >-
  lösche?n?, entferne?n?, raus\w*, weg\w*, runter\w*, schmeiße?, wirf, räume?, aufräumen
tidying: >-
  alles?, aus, sachen, einträge, dinge, zeug, artikel, nimm, tu, hau, nur, ganzen?
telling_of: >-
  ^(ich|wir|er|sie) (?!(will|möchte|können)\b)\w+
staples: >-
  milch, butter, brot, brötchen, käse, reis, nudeln, mehl, zucker, salz, kaffee, tee, schinken, wurst, joghurt,
  quark, sahne, müsli, \w*saft, marmelade, honig, senf, zahnpasta, seife, eier, bananen, äpfel, birnen, zitronen,
  \w+beeren, tomaten, kartoffeln, zwiebeln, möhren, karotten, gurken?, paprika, haferflocken, kekse, klopapier,
  toilettenpapier, küchenrolle, spülmittel, waschmittel, müllbeutel, windeln, batterien, hefe
one_product: >-
  (butter|milch|käse|zucker|schinken) (kekse|reis|nudeln|wurst),
  (zitronen|tomaten|bananen|karotten) (saft|tee|joghurt)
carrying: >-
  erinnere, erinner, erinnerung, wecker, lösche, pausiere, einkaufsliste, einkaufszettel, liste, abhaken
no_slips: >-
  erinnert, erinnern, wecke, lösch, pausier, lise, lite, abhake, lose, weiter, minute, wecken
carrying_times: >-
  minuten, übermorgen
afterthoughts: >-
  bevor ich es vergesse, bevor ichs vergesse, sei so (gut|lieb|nett), wenn es geht, wenns geht, vielen dank,
  das wars
what_is_left: >-
  (und )?was (fehlt|brauchen wir|bleibt)( jetzt| dann)?( noch)?$
reading_back: >-
  lies( mir)?( das| sie| es| die)?( nochmal| noch)? vor, was steht( da| jetzt| alles| schon| noch)* drauf,
  lies( mir)? vor was( noch)? fehlt, was noch, sonst noch was, (ist|war) das alles
moving_items: >-
  (verschiebe?|schiebe?) (?P<items>.+?)( (von|vom) (der |meiner |unserer )?(?P<from>LIST))? (auf|in|zur) (die |den |meine |unsere )?(?P<to>LIST)( rüber)?
got_all_but: >-
  (ich |wir )?(habe?n? )?alles( (von|auf) der (?P<from>LIST))? (bekommen|gekauft|gekriegt|abhaken) (außer|bis auf) (?P<items>.+),
  (ich |wir )?habe?n? alles (außer|bis auf) (?P<items>.+?)( bekommen| gekauft| gekriegt)?
settled: >-
  drin, drauf, fertig, kocht, kochen, ofen, topf
noting: >-
  schreibe?, notiere?, aufschreiben
in_the_basket: >-
  (?P<items>.+?)( (ist|sind|liegt|liegen))?( schon| auch)? (erledigt|im (wagen|korb|LIST))
not_got: >-
  (?P<items>.+?) habe?n? (ich|wir) (noch )?(gar )?nicht (bekommen|gekauft|gekriegt)
not_needed: >-
  (?P<items>.+?) brauchen? (wir|ich) nicht( mehr)?, (mache?|nimm|tu) (?P<items>.+?)( wieder)? (runter|raus),
  (nee|nein) (?P<items>.+?) nicht, (?P<items>.+?) (kann|können)( wieder)? (runter|raus|weg)
needed_too: >-
  (?P<items>.+?) (brauchen wir|brauche? ich|fehlt|fehlen)( auch| noch)+
new_amount: >-
  mache? (?P<new>NUMBER (UNIT |packungen |flaschen |dosen )?(?P<items>.+?)) (draus|daraus)
on_there: >-
  (steht|stehen|ist|sind) (?P<items>.+?)( schon| da| auch| noch)* drauf
written_down: >-
  habe?n? (ich|wir)( schon)? (?P<items>.+?)( schon)? (aufgeschrieben|notiert)
