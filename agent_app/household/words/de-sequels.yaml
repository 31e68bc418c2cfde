---
# Classes of German words; `en-sequels.yaml` explains them.

moving: >-
  (ver)?schieb(e|en)?, verschoben, verleg(e|en|t)?, änder[en]?, (ist|sind) (jetzt|nun)( erst| schon)?,
  verschiebt sich
dropping: lösch(e|en)?, streich(e|en)?, entfernen?, kann (weg|raus), vergiss
skipping: >-
  überspring(e|en)?, auslassen, ausfallen, aussetzen, fällt(?= .*\baus$), (?<=DAY )aus$,
  nicht(?= (ge)?weck| (dran )?erinnern), keinen?(?= wecker| erinnerung), ohne(?= wecker), (?<=DAY )nicht(?= ge)
excluding: außer, ausgenommen, bis auf
excepting: außer
denying: nicht
countermanding: nicht(?! mehr)
limiting: nur
delaying: nach hinten, später, (?<=um )LENGTH(?= verschieben|$)
lengths: eine[n]? (tag|woche)
including: auch
exchanging: stattdessen
ambiguous_dropping: vergiss, entfernen?, streich\w*
ending: bis
one_time: >-
  (nur )?(dieses|das|dies) (eine|einmal)( mal)?, (nur )?(diesmal|dieses(?! \w)), nur einmal, ausnahmsweise, einmalig,
  nur an (dem|diesem) tag
same_time: (zur |um die |aber )?(gleichen?|selben?|dieselbe|derselben) (uhr)?zeit, (uhr)?zeit bleibt( gleich)?
stand_ins: termin, ding, sache
alarm_nouns: wecker, geweckt( werden)?, wecken
once_more: nochmal
destinations: auf
glue: >-
  der, die, das, den, dem, mein\w*, unser\w*, es, ihn, sie, mich, uns, ich, wir, du, kannst, könntest, auf, am, um,
  an, ans, für, mit, vom, zum, beim, und, ach, achso, so, also, dann, ja, aber, danke, lass, lassen, brauche?,
  brauchen, musst, brauchst, zu, wurde, natürlich, halt, moment, nee, noch, wegen
settled: schon, erledigt, bereits, angerufen

following_up: und, also, dann, was ist mit, wie (ist es|sieht es aus|siehts aus)( mit)?, am, im, in, für, dem, der
next_one: danach, (mal|termin|nächste) nach, übernächste
next_day: (am |der |den |dem )?(tag (danach|darauf|drauf)|nächsten tag)
when_asking: wann, ist, kommt, klingelt, der, die, das, er, sie, es, nächste, nach, wieder, termin
that_date: das, dahin, danach, davor, vorher
day_asking: >-
  was, für, ein, einen, welche[rsn], auf, an, welchem, ist, war, fällt, tag, wochentag, datum, nochmal, wievielte
day_cues: tag, wochentag, datum, wievielte
next_days: (nächsten|kommenden) (paar )?tagen?
rest_of_week: rest der woche, restliche woche
counting: wie ?(viele? (tage|wochen|monate)|lange?|oft)
count_asking: ist, sind, es, noch, bis, hin, schlafen, dauert
earlier: davor, vorher
here: hier, bei (uns|mir), unserer zeit
elsewhere: dort, da, drüben, bei (ihr|ihm|ihnen|denen), für (sie|ihn)
time_asking: wenn, es, ist, das, was, wie spät, wie ?viel uhr, welche uhrzeit, wäre, haben, wir, um, ich, anrufe

states: laufen, läuft, grade?, aktiv, gestellt, momentan, zurzeit, alles
dating_words: nach, danach, davor, während, tagen?, wochen?, monat\w*, \w*ferien, außer, übernächste\w*, werktage\w*
