---
# See en.yaml.
pronouns: [ihn, ihm, er, dort]
ordinary:
  [ab, als, also, an, auch, aus, äh, ähm, bitte, danke, dann, denn, doch, du, eben, eigentlich, ein, eine, einen, einfach,
   einmal, für, gerade, gern, gerne, gleich, hallo, ich, ist, jetzt, kannst, könntest, kurz, mal, mir, mit, nach, neu,
   noch, schnell, sie, sofort, um, uns, wieder, wir, würdest, zu, zum]
everyday:
  [versuch, ans, bisschen, bloß, dabei, dafür, damit, darauf, dass, direkt, drauf, drin, dringend, etwas, gut, halt, her, hin, ins,
   irgendwie, ja, könnten, komplett, lieb, los, nett, nochmal, nun, raus, rein, ruhig, schön, schon, sei, so, sorg, sorge,
   super, tu, tue, unbedingt, vollständig, wäre, wirklich, zügig, zur]
polite:
  - bitte|mal|doch|eben|kurz|eigentlich|denn|einfach|ähm?|(?<!was )(kannst|könntest|würdest) du|(?<=. )danke
harmless:
  - (brauche?n?|braucht|nutzen?) (\w+ ){0,4}(nicht|keiner|niemand) mehr(?= ,|$)|nicht mehr gebraucht
  - (reagiert|antwortet|geht|funktioniert) nicht|ob(?= .*nachricht)|(wenn|falls) (nötig|möglich)
harmless_set_limit: [wenn, sobald, falls]
harmless_enable_service: ['wenn(?= host (bootet|startet|hochfährt))']
harmless_disable_service: ['nicht( mehr)?(?=( automatisch| beim \w+| auf host)* (mit)?(ge)?start)']
negations:
  - nicht|nichts|nie|niemals|niemand|kein\w*|weder|finger weg|in ruhe|bleib\w*|vermeide\w*|verhinder\w*|statt|unnötig
  - ^lass (\w+ ){1,2}(an|aus)$
remarks:
  - (^|, )(und )?(was|warum|wieso|wie|wann|wer|welche\w*|wo)|^(ist|sind|hat|hast|wurde\w*|würde|wäre|wird|lohnt)
  - ^(soll\w*|muss|müsste|darf|kann|könnte) (?!weg|aus)\w+|ob|angenommen|theoretisch|überlege|vielleicht|irgendwann
  - ^(?!.*, ).*\b(habe?|haben(?!$)|hat|hatte|wurde\w*|war|gestern|vorhin|bereits|letzte woche)|selbst|selber
conditions: [wenn, falls, sobald, solange, sofern, nachdem, oder]
qualifiers:
  - unter 3|weniger als|3 (prozent )?frei
  - außer|aber|ohne|nur|hälfte|anderen|übrigen|uhr|abends?|morgens?|mittags?|nachts|minuten?|stunden?|später|bald
separators: [und dann, und danach, dann, danach, anschließend, und]
vague_times: [heute]
commands:
  - f(?:ü|ue)hre? (?:bitte |mal )*(?:auf (?:allen |dem )?\S+ |überall )?(?:bitte |mal |den befehl )*(.+?)(?= (?:auf|aus|im|überall)\b)
  - ^(?:bitte |auf \S+ )*(.+?)(?= (?:auf .+ |überall )?ausführen)
manners: ["eine[nr]? nach de[mr] anderen", nacheinander, der reihe nach, ab (jetzt|sofort)]
suffixes: [dienst, paket, instanzen]
ssh_keys: ['(?<=ssel )[\w.-]+@[\w.-]*\w']
durations: [ein, eine, einen, halbe, die, nächste, nächsten, minute, minuten, stunde, stunden, tag, tage, woche, wochen]
sources: [von, vom]
anywhere: [irgendwo, wo, '(welche|irgendeine)\w* (rechner|maschine|computer|pc|server)[ns]?']
ones:
  - einer?(?= (instanz|kopie))
idioms: [aus und wieder, '(dafür|bescheid|mich) , (dass|wenn|sobald|falls)']
wishes:
  - bitte|(kannst|könntest|würdest) du|soll\w*|muss|müssen|kann|darf|brauch\w*|will|möchte|hätte|heißt|gehört|sorge? dafür|zeit für
  - (?!\w*ge)\w+(en|ern)$|\w*(geben|legen)$|hosts? (an|aus)$
explicit: [paket, dienst, 'entfern\w*', neu, neustarten, autostart, booten, systemstart]
topics:
  - rechner\w*|maschinen?|kisten?|knoten|\w*platten?|\w*speicher\w*|kerne|\w*lauf|\w*läufe|neustart\w*|pakete?
  - \w*modelle?|sicherung\w*|freigabe\w*|genehmig\w+|\w*benachrichtigung\w*|zeitpl\w+|geplant\w*|zeitzone|grenzwert\w*|\w*warnung\w*|aufgaben|zust(a|ä)nde?
openers:
  - ^((also|jetzt|dann|und|na|gut|hallo)\b ?)+
subjects: [mein, meine, neuer, ich, der, die, den, auf, nach, vor, seit, habe, hab, hat]
