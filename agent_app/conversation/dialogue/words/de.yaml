---
# See en.yaml.
forms:
  "on": auf {}
  of: von {}
  bare: "{}"
  to: auf {}
  at: um {}
  which: welche {} rechner {}
  show: zeig {} von {}
  changes: was ist {} passiert
  it: es
  instead: stattdessen
  too: "{} auch"
  not: nicht {}
  undo: rückgängig
  and: und
  package: "{}"
  service: "{}"
  job: job {}
  user: benutzer {}
  updates: updates
  unused: ohne angemeldete benutzer
  none: keine
  disk: platte

classes:
  joints: und, sowie, dann, danach, anschließend, außerdem, aber(?= .*(vorher|zuerst|davor)), <done>
  done: >-
    (wenn|sobald) (das|es|er) (fertig|durch|erledigt) ist
  order: >-
    zuerst, erst(?! (morgen|um|am|heute|später|in)), erstmal, zunächst, dann, danach, anschließend, hinterher,
    zuletzt, zum schluss, im anschluss, außerdem, vorher, davor, <done>
  before: >-
    bevor( du| wir)?
  after: >-
    nachdem( du| wir)?
  conditionals: (aber )?(nur )?(falls|wenn), sofern
  repairs: (ach |äh )?(nein|nee|quatsch)(,? (warte|doch|lieber))*, (äh,? )?ich meinte?, oder (besser|lieber)
  earlier: zuerst, vorher, davor
  imperatives: >-
    (bitte )?(zeige?|liste|prüfe?|finde?|sag|schau|suche?), (zeige?|sag) mir
  particles: neu, aus, ein, an, ab, auf, hoch, runter, herunter, hinzu, durch
  final_verbs: neu starten, \w{3,}(ieren|ten|fahren|wecken|stoppen|fernen|legen|löschen), <particles>

  purposes: für <articles> \w+
  needs: brauchen, braucht, benötigen, benötigt, möchten?, wollen, will, hätten? gerne?

  corrections: >-
    nein, nee?, nö, warte, moment, halt, stopp(?=,), sorry, ups, hoppla, entschuldigung, quatsch, ach, doch,
    lieber, besser, stattdessen, eigentlich, (ich )?meinte( ich)?, ich meine, gemeint war, mein fehler, vertippt,
    korrektur, sondern, aber, falscher rechner, verschiebe? (es|das)( auf)?, mach (daraus|draus), daraus, draus
  objections: (ach )?nein, nee, warte, moment, halt, stopp, ups, ich meinte, falsch\w*
  naming: >-
    meinte, meine, gemeint, stattdessen, statt, lieber, auch, sondern, dasselbe, gleiche, noch, mit, falsch\w*,
    heißt
  additions: auch( noch| gleich)?, noch(?! (mal|einmal)), ebenfalls, ebenso, zusätzlich, außerdem, dazu
  adders: ""
  repeats: >-
    und, jetzt(?= .), nun, dann, was ist mit, wie (ist|steht) es mit,
    dasselbe, das (selbe|gleiche), genauso, noch ?(ein)?mal
  narrowing: nur( noch)?, bloß
  rejections: (an)?statt, anstelle von, (aber )?nicht, außer, ohne, bis auf
  leaving: lass
  keeping: behalte?
  left_out: aus, weg, nicht, aber nicht
  contrasts: >-
    sondern
  padding: bitte, ok, okay, oh, ähm?, also, gut, super, prima, ja, danke, mal, einfach, denn, na, kannst du, gleich
  glue: >-
    mache?, es, das, der, die, den, dem, nimm, ich, will, ist, erst, <prepositions>, paket, dienst, benutzer, job,
    gruppe, namens, zeitzone, an, heißt, er, sie, sein\w*, frage, ihn, nenne?, soll, sollte, heißen, instanzen
  prepositions: auf, für, bei, beim, von, vom, mit, in, im
  now: jetzt( sofort| gleich)?, sofort
  clock: (um|gegen) (\d{1,2}([:.]\d\d)?|halb \w+|\w+)( uhr)?
  hour: >-
    \d{1,2}([:.]\d\d)?( uhr)?
  durations: >-
    in \w+.*
  cancellations: >-
    vergiss (es|das), lass( es| das)?( sein| bleiben| gut sein)?, (doch |lieber )?nicht, nein, abbrechen,
    brich (es |das )?ab, egal, warte, moment, stopp, halt, hat sich erledigt
  undo: >-
    (mache? )?(das |es |die (letzte )?änderung |das letzte )?(doch |bitte |mal |lieber )*(wieder )?rückgängig( machen)?,
    (nimm|setze?|stelle?|drehe?) (das|es) (wieder )?zurück, (das |es )?(wieder )?zurück(nehmen|drehen|setzen),
    mach's( wieder)? rückgängig, (wieder )?zurück, (mache? )?die (installation|aktion|letzte aktion) rückgängig
  regrets: >-
    das war (falsch|ein fehler|ein versehen|quatsch|nichts), das wollte ich (gar )?nicht, falscher? \w+,
    (ich )?habe? mich vertan
  doing: (mach|tu|erledige?) (das|es)( jetzt)?
  then: dann
  security: sicherheits(?!halber)[\w-]+
  after_all: ""
  wanting: (ich brauche|wir brauchen|zeit für) einen(?= neustart)
  admin: (sudo|admin)(-?rechten?)?
  reminders: vergiss \S+ nicht, mach (das|dasselbe)
  introducers: >-
    ist, heißt, namens, meinte, schreibt sich, lautet, nenne? (ihn|sie|es)( lieber)?
  light_verbs: nimm, mach, mache, lass, gib, nenn, nenne, ich
  obligations: soll, sollen, muss, müssen
  negators: >-
    nicht
  sequels: ^(und )?dann, danach, anschließend, hinterher, <done>
  details: welche( genau| sind (das|es))?, wer( genau)?
  why: >-
    (warum|wieso|weshalb)( ist)?( das| er| es| nicht)?( so( \w+)?)?, woran liegt('s| das| es), wie kommt('s| das)
  most: mehr, (am )?meisten?, (am )?höchsten?, höher, größer, länger
  least: weniger, (am )?wenigsten?, (am )?niedrigsten?, niedriger, kleiner, kürzer
  total: insgesamt, zusammen, in summe
  average: im (durch)?schnitt, durchschnittlich
  comparatives: mehr, weniger, höher, niedriger, größer, kleiner, länger, kürzer, wärmer, heißer, kühler, voller
  fleetwide: irgend\w+, etwas, wir, jemand
  searches: welche\w?, wo, wer, irgend\w+
  asking: welche[rsmn]?, wer, was, wo, hat, haben, läuft, von (den )?beiden, wie ?viel

  nouns: rechner, maschine, computer, pc, knoten, kiste, server, laptop, gerät
  plurals: rechnern?, maschinen, computern?, pcs, knoten, kisten, servern?, laptops, geräten?
  articles: der, die, das, den, dem, des, meine?[nmr]?, unsere?[nmr]?, <contractions>
  contractions: vom, beim, am, zum
  quantifiers: allen?( meinen?| die| den)?, jede[nmr]?, beiden?
  heads: die, den, der, dem, denen, d(ie|en|er|em)jenigen?, allen?, alles, jede[nm]
  open_heads: ""
  places: >-
    ((überall|dort|da),? )*wo
  relatives: die, der, das, was, wo, welcher?, (auf|bei|an) (denen|dem|der), deren, dessen
  nobody: niemand, keiner
  perfect: ""
  attributive: mit, ohne
  between: <particles>, installieren, entfernen, aktualisieren, neu starten
  among: davon, von (denen|ihnen|den beiden)
  negations: nicht, keine?n?, ohne, fehlt, fehlen, brauchen, braucht, gestoppt
  failed: abgestürzt, fehlgeschlagen, ausgefallen
  installed: installiert
  running: <failed>, läuft, laufen, aktiv, gestartet, gestoppt
  having: >-
    hat, haben, ist, sind, mit, vorhanden, noch, schon, bereits, gerade, drauf, das, der, paket,
    dienst
  one: >-
    (diese[rnm]?|de[rnm]selben) <nouns>, ihn, ihm, er, seine?[nmr]?,
    de[nr](?= (neu|aus|an|ein|auch|runter|hoch)\b|\W*$)
  there: dort( drauf)?, da(?! ist)( drauf)?, darauf
  several: >-
    sie, ihnen, denen, diesen?( <plurals>)?, die(?= (neu|aus|an|ein|auch|runter|hoch|mal|bitte|dann)\b|\W*$),
    davon
  every: (sie|die) alle, allen? (davon|drei|vier|fünf)
  both: (die |den |alle |allen |sie |diese )?beiden?( <plurals>)?, (die|diese) zwei
  other: (de[nmr]|das) anderen?( <nouns>)?, die andere( <nouns>)?, beim anderen
  others: >-
    (die|allen?) (anderen|übrigen|restlichen)( <plurals>)?, den (übrigen|restlichen)( <plurals>)?,
    (?<=auf |von |bei |mit )den anderen( <plurals>)?, de[nmr] rest
  first: >-
    d(e[nmr]|ie) ersten?( <nouns>)?
  second: >-
    d(e[nmr]|ie) zweiten?( <nouns>)?
  third: >-
    d(e[nmr]|ie) dritten?( <nouns>)?
  last: >-
    d(e[nmr]|ie) letzten? <nouns>
  things: es, das(?= (auf|von|auch|bitte|mal|dort|da|überall|wieder|neu)\b|\W*$)
  plural_things: sie, die(?= (auf|von|auch|bitte|mal|dort|überall|wieder|ein)\b|\W*$)
  personal: ihn, ihm, er, (sein|ihr)(e[nmr]?)?
  machine_verbs: reboot\w*, wecke?, fahre?, aktualisier\w*, benenne
  daemons: ""
  identities: >-
    ist, heißt, steht, sind, gehört, nutzt, benutzt
  callings: >-
    ^(ich nenne|wir nennen|nenne?)
  locatives: in, im, auf, unter, unterm, am, an, bei, beim, hinter, neben, über, mit, von, vom, aus
  needing: >-
    (es|das|einen) (brauchen|braucht|nötig ha\w+), nötig( ist)?
  logins: >-
    angemeldet, eingeloggt, arbeitet, sitzt
  indefinite: >-
    eine?[nm]?
  named: >-
    heißt
  generic: >-
    rechnern?
  closings: >-
    stattdessen, lieber, doch
  stops: >-
    (stopp\w*|halte?) <things>
  again: >-
    wieder
  full: >-
    voll, vollsten?
  using: >-
    benutzt, nutzt, verwendet, arbeitet, sitzt
  harmless: >-
    hau, schmeiß, wirf, klatsch, endlich, ruhig, fix, flott, zügig, dringend, umgehend, sauber, ordentlich,
    komplett, vollständig, ganz, richtig, frisch, halt, wohl, schon, lieb, nett, sei, übernehmen, übernimmt,
    bekommen, kriegen, üblichen?, normalen?, wechsel, wechsle

  blanks: benutzer, nutzer, konto, dienst, paket, programm, gruppe, job, zeitzone, datei, befehl
  somethings: etwas, was(?= auf| installieren), ein (paket|programm)

  ## Chatter
  interjections: >-
    hi, hey, ok(ay)?, oh, ah, hm+,
    hallo, moin, servus, guten (morgen|tag|abend), ach( so| ja)?, achso, oh ?(je|mann|gott), oha, oje, puh, huch,
    mist, äh+m?, na( gut| ja| dann| schön)?, naja, also, tja, alles klar, gut(?=[,.!]|$), super, prima, perfekt,
    danke( dir| schön)?, vielen dank, verstehe, sag (mal|einmal), hör mal, du(?=,),
    (nur |noch |mal )*(eine |ne )?(kurze|blöde|dumme|andere|letzte) frage, (nur )?(aus neugier|interessehalber),
    übrigens, noch (was|etwas|eine sache)(?=[,:]|$), sei so (lieb|gut|nett)( und)?,
    tu mir (einen|den) gefallen( und)?, weißt du was(?=,|$), <when_free>
  when_free: >-
    wenn du (mal |kurz |gerade )*(zeit hast|dazu kommst), wenn du (schon|gerade) (mal )?dabei bist,
    bei gelegenheit, wenn('s| es) geht
  tails: >-
    danke( dir| schön| schon mal)?, für (mich|uns), glaube? ich, denke? ich,
    (sollten? )?(reichen|reicht|genügt|genügen), oder so, wäre (nett|super|lieb|gut)
  fillers: >-
    natürlich, nämlich, (?<=du )(vielleicht|eventuell)
  clause_starts: >-
    weil, damit(?= (ich|wir|die|der|er|sie|es)\b), deshalb, deswegen,
    (?<!was )(?<!und )(kannst|könntest|würdest) du, (?<=\d )(ich|wir)(?= \w+ \w)
  consequences: >-
    deshalb, deswegen, daher
  declaratives: >-
    (weil|da|denn|damit|bevor (ich|wir)) \S+, ich, wir, es, er, sie, niemand, keiner, jemand,
    (der|die|das|meine?|unsere?) \S+ \S+, (brauche?|hab|habe) ich, brauchen wir,
    (\S+ ){1,3}(ist|sind|war|hat|haben|hängt|spinnt|geht|läuft|beginnt|braucht|brauchen|sagt|meint|arbeitet|sitzt|kommt|reagiert)
  question_words: >-
    welche[rsmn]?, was(?! ist mit), wer, wo, warum, wieso, woran, wann, wie(?! (sieht|wäre|ist es mit)),
    wieviel\w*, ist(?! (ja|doch|schon|egal|nicht)\b), sind, gibt('s| es), hat(?! sich), haben, läuft, laufen,
    sitzt
  requests: >-
    (kannst|könntest|würdest) du, bitte
  wishes: >-
    <needs>, soll\w*, muss, müssen, müsste, kann weg, meinte?, lieber
  inquiries: >-
    wissen, wüsste, frage mich
  we: >-
    ich, wir
  hearsay: >-
    sagte?, gesagt, meint, schreibt, schrieb, vorgeschlagen, beispiel, angenommen
  restrictions: >-
    wenn, falls, sobald, solange, bis, nachdem, bevor(?! ich gehe), erst, vorher, zuerst, nur, außer, aber,
    noch nicht, später, warte\w*, tabu
  doubts: >-
    (ich|wir) (will|wollen|möchte|glaube|denke|weiß|bin) .*nicht( \w+)?, (will|möchte) ich .*nicht, scherz, witz,
    spaß, selbst, selber, vielleicht, überlege, erledigt, fehler, unnötig, nicht nötig, bleib\w*,
    (soll|darf)\w* .*nicht
  not_working: >-
    (geht|funktioniert|reagiert|antwortet|druckt|läuft)( \w+){0,3} nicht( mehr)?$
  replacing: >-
    meinte, gemeint, stattdessen, lieber, sollte, falsch\w*, vertippt, vertan, mein fehler, zu (viele?|wenige?)
  noting: >-
    merke? dir( das)?, notiere?( dir)?( das)?, nur (damit du('s| es)? (bescheid )?weißt|zur info), zur info,
    übrigens, ab (jetzt|sofort)(?= nenne), (kannst du )?dir (das )?merken
  nicknaming: >-
    (?P<m7>\S+) heißt (bei uns|hier|intern)( nur| immer| einfach)* (?P<n7>[^,]+),
    (ich nenne|wir nennen|alle nennen) (?P<m8>\S+)( nur| immer| einfach)* (?P<n8>[^,]+),
    (?P<m9>\S+) (nennen wir|nenne ich)( nur| immer| einfach)* (?P<n9>[^,]+),
    (wenn ich|mit) (?P<n10>[^,]+?)( sage)?[ ,]+meine ich (?P<m10>[\w-]+)
  vague: >-
    anders, andere[nrsm]?, neue[nrs]?, etwas, irgend\w+, jemand\w*, er, sie, ihn
  agreeing: >-
    ja, jawohl, klar
  puzzled: >-
    was ist (da |denn |damit )*los$
