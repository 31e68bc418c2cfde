---
# How people ask about letters, in English and German. All of it is model-written.
# Patterns are regular expressions for whole words of a text in lower case, without accents and signs.

# The kind of value that a question asks for. The first that fits decides between `amount` and the others.
asks:
  phone: (tele)?phone|hotline|call|ring|telefon\w*|rufnummer|handynummer|anruf\w*|(which|what) number (do|can|should)
  email: e ?mail address|(what|which)( \w+){0,3} e ?mail|\w*mail ?adresse
  iban: iban|(which|what) (bank )?account(?! number)|bank details|welches konto|bankverbindung|kontoverbindung
  clock: what time|which time|hours|uhrzeit|wie ?viel uhr|wie spat|\w*zeiten
  percent: per ?cent\w*|interest rate|prozent\w*|zinssatz
  span: how long|how many (days|weeks|months|years)|(how much|the) notice|notice period|wie lange?|wie viele (tage|wochen|monate|jahre)|kundigungsfrist|laufzeit
  date: when|(what|which) (day|date)|deadline|date|wann|welche[mn] (tag|datum)|datum|\w*frist|\w*termin|appointment
  amount: >-
    how (much|high|big|large|expensive)|costs?|price|amount|fees?|owe|charges?|total|balance|premium|rent|refund|fine|deposit|excess|
    what( \w+){1,5} (pay|paid|paying|charged?|spend|spent)|was( \w+){0,4} (be)?zahl\w+|
    wie ?viel|wie (hoch|teuer)|\w*kosten|kostet|gekostet|\w*(betrag|preis|gebuhr|beitrag|miete|summe|abschlag|erstattung|zahlung|geld)
  code: number|reference|code|pin|id|\w*nummer|\w*zeichen|verwendungszweck
  count: how many|wie ?viele
  place: where|address|which room|wo|wohin|adresse|anschrift|welche[mn] raum
  person: who|whom|name|wer|wem|wen|heisst|ansprechpartner\w*

patterns:
  # Words for a letter, and for the drawer itself.
  letter: >-
    letters?|bills?|invoices?|contracts?|statements?|notice|policy|lease|receipt|documents?|form|e ?mail|quote|\w+ (pdf|docx|eml|txt|png|jpe?g)|
    \w*(briefe?s?|rechnung(en)?|vertrag|bescheid|mahnung|formular)|schreiben|dokument\w*|police|angebot
  kept: (the|my|our|that|any|which) (\w+ ){0,2}letters?|(in|im|laut|dem|den|der|welche[mr]|meinen) (\w+ )?\w*brief(en?)?
  drawer: (the|my|our) (letter )?drawer|(die|der|meiner?|unserer?) (brief)?(schublade|ablage)
  looking: (please |bitte )?(find|search|look (up|for|in)|show|tell me|read|finde?|suche?|schau|zeige?|sag mir|lies|nenne?)
  listing: >-
    (what s|what is|what do (i|we) have|show( me)?|list|open)( in)? (the|my|our) drawer|
    ((what|which) letters (do (i|we|you) have|have (i|we|you) kept|are( there| kept)?)|(show|list)( me)?( all)?( my| our| the)?( kept)? letters)( in the drawer)?|
    (was (ist|liegt)( alles)? in|zeige?( mir)?) (die|der|meiner?) (schublade|ablage)|
    (welche briefe (habe ich|haben wir|hast du|gibt es|sind|liegen)|zeige?( mir)?( alle)?( meine| unsere| die)? briefe)( in der (schublade|ablage))?( aufgehoben)?
  summing: together|in total|altogether|in all|combined|add up|adds up|added up|sum|plus|total (of|for) (all|both)|zusammen\w*|insgesamt|addier\w*|summe (aller|der|von)
  adding: (please |bitte )?(add up|add together|sum up|total up|addiere?|(rechne|zahle?)(?=.* zusammen))
  joining: and|plus|und|sowie
  # In a sum, these choose letters by their dates.
  last_year: last year|(letzte[ns]|vorige[ns]|vergangene[ns]) jahr(es)?|vorjahr
  this_year: this year|diese[ms] jahr(es)?|heuer
  range: to|until|through|between|bis|zwischen
  # Probably a verb, which a letter may put in other words: "being turned off".
  verb: \w{3,}(ed|ing)|(ab|an|auf|aus|ein)?ge\w{3,}(t|en)
  newest: latest|newest|last|recent|current|new|now|letzte\w?|neueste\w?|aktuell\w*|neue\w?|jetzt
  continuing: and|also|what about|how about|und|auch
  doing: call|ring|pay|paid|send|cancel|book|anrufen|(be)?zahlen|bezahlt|uberweisen|uberwiesen|kundigen
  # A question about a certain thing, unlike "how long does a boiler last?".
  definite: the|my|our|we|us|i|(?<!what )(?<!it )s|der|die|das|de[mn]|vom|beim|zu[mr]|mein\w*|unser\w*|wir|ich
  # Muster's other subjects, and the present state of the house.
  elsewhere: >-
    \d+ (times|x|plus|minus|divided by|mal|geteilt durch) \d+|
    my (next )?reminders?|timers?|alarms?|calendar|list|backups?|clusters?|servers?|time is it|weather|temperature|how (warm|cold)|(?<=^ )(is|are) .* (on|off|open|closed|done|working)(?= $)|
    meine (nachste )?erinnerung(en)?|wecker|kalender|\w*liste|rechnern?|(spat|uhr) ist es|wetter|temperatur|wie (warm|kalt)|(?<=^ )(ist|sind) .* (an|aus|offen|zu|fertig)(?= $)
  pointing: it|its|that|this|they|them|their|there|es|dort|da|darin|drin|dazu|dafur|davon|daran|dran|das(?= ?$)

  # In a letter: what stands beside its main amount, and beside a deadline.
  total: >-
    total|amount (due|payable|owed)|(balance|payment) due|to pay|please (pay|transfer)|you owe|
    gesamt\w*|rechnungs(betrag|summe)|end(betrag|summe)|zahlbetrag|zu zahlen\w*|summe|uberweisen|nachzahlung|
    refund|erstattung|guthaben
  price: costs?|price|fees?|premium|contribution|charge|rent|penalty|fine|\w*(kosten|kostet|preis|gebuhr|beitrag|betrag|miete)|bussgeld|verwarnungsgeld
  partial: >-
    sub ?total|net|(?<!incl )(?<!including )(?<!inc )vat|before|previous|last|opening|limit|up to|minimum|
    zwischensumme|netto\w*|(?<!inkl )mwst|bisher\w*|deckungssumme|versicherungssumme|hochstens|mehr als
  deadline: >-
    by|due|deadline|until|before|latest|later than|expir\w+|ends?|renew\w*|appointment|bis|fallig\w*|\w*frist|spatestens|zahlbar|zahlungsziel|
    endet|lauft|\w*termin

  # Requests.
  keeping: keep|save|store|file|archive|(put|add)(?=.* drawer)|heb|hebe|aufheben|behalte?n?|speichere?|speichern|bewahre?|aufbewahren|archiviere?n?|ablegen|abheften|lege?(?=.* (ab|schublade|ablage))
  around_keeping: >-
    this|that|the|these|those|it|them|all|both|my|our|for|me|later|in|into|to|away|safe|drawer|please|can|could|would|you|and|ok|okay|thanks|now|too|
    attached|attachments?|files?|pdf|scan|photo|picture|diese[nsr]?|d(as|en|ie|er)|es|ihn|sie|alle|beide|meinen?|fur|mich|mir|spater|auf|ab|schublade|
    ablage|bitte|kannst|du|mal|auch|anhang|datei(en)?|foto|bild
  several: these|those|them|all|both|alle|beide|diese \w+en?
  removing: remove|delete|take|throw|entferne?|losche?|nimm|wirf
  reminding: remind (me|us)|(set|make|add|create)( me)? an? reminder|erinnere? (mich|uns)|(mich|uns)(?=.* erinnern)|(stelle?|setze?|mache?)( mir)? eine erinnerung
  due: deadline|due( date)?|expires|runs out|\w*frist|fallig\w*|ablauf\w*
  the: the|am
  earlier: before(hand)?|ahead|in advance|earl(y|ier)|prior|vorher|davor|bevor|vor|fruher
  around_reminding: pay|date|day|then|appointment|time|of|out|termin|tag|dann|erinnern|(be)?zahlen|uberweisen|rechtzeitig

# A noun follows these. After its first word, only `heads` tell one thing from another: "pet insurance".
articles: >-
  the my our his her s for from der die das dem den des mein meine meinem meinen meiner unser unsere unserem unseren unserer vom beim zum zur fur
heads: insurance licence license tax permit subscription membership
# After these, a word means something else.
prefixes: ver ent
# These say nothing about which passage is meant.
idle: >-
  a an the of on at to for from with by in into and or so but also not no any please ok okay just up out about as than then if that this these those
  it its they them their there here he she his her him i me my we us our you your s t d ll ve re m is are was were be been being having am do does did have has had
  can could would should will shall must may might what whats which when where who whom whose why how much many tell show find search look read give
  say says said know again still exactly actually according mention mentioned mentions drawer kept keep letter letters get got getting need needs
  supposed going go all both two together altogether combined add adds added come comes came plus each per like want wants wanted one some
  der die das dem den des ein eine einen einem einer eines im am um an auf aus bei beim bis fur mit von vom vor zu zum zur uber nach ab ins laut und oder
  aber also auch nicht noch denn doch mal bitte ich mir mich wir uns du sie es er ihr ihre sich man mein meine meinem meiner meinen meines unser unsere
  unserem unseren unserer unseres diese dieser diesem diesen dieses ist sind war waren wird werden wurde hat habe haben hatte muss mussen kann kannst
  konnen soll sollen darf durfen gibt was wie viel viele wieviel welche welcher welches welchen welchem wann wo wohin wer wem wen warum sag sagt zeig
  zeige finde such suche schau lies nenne steht stand hoch lautet heisst nochmal eigentlich genau da dort darin drin dazu dafur davon daran dran
  schublade ablage brief briefe briefen schreiben alle aller beide beiden zwei zusammen insgesamt bekommen bekomme bekommt kriegen kriege will wollen pro
  findet statt wieder schon sein seine seinen ihren worden gewesen etwa ungefahr geht gehen kommt kommen wollte mussten musste sollte
# These help to find a passage, but a letter can answer without them.
weak: >-
  pay paid paying payment cost costs price amount owe charge charged total sum due date day time deadline until latest newest last recent current new now
  next long number name address phone telephone call ring bill invoice document form email mail notice place take happen held start big high expensive
  off left remaining money good run runs old down move change set ask asked asking ready really right own allowed before after soon
  spend spent back person contact send sent make put bring year years month months week weeks days
  zahlen zahle bezahlen bezahlt gezahlt uberweisen kosten kostet gekostet preis betrag summe fallig datum tag uhr uhrzeit frist spatestens letzte letzten
  neue neuen neuer aktuelle jetzt nachste nachsten lange nummer adresse telefon telefonnummer anrufen rechnung dokument formular teuer zuruck
  geld euro uberwiesen ubrig offen alte alten erste ersten lauft ausgegeben beginnt jahr monat woche tage

# Words that stand for each other, besides those of memory/glossary.yaml. Groups are separated by "|".
synonyms: >-
  pay payment payable owe due transfer balance outstanding zahlen zahlung bezahlen zahlbar überweisen überwiesen einzahlen einzuzahlen fällig |
  cost price fee charge amount total kosten kostet preis gebühr betrag summe entgelt |
  deadline due latest until frist fällig spätestens | bill invoice statement rechnung abrechnung |
  phone telephone tel call ring hotline telefon rufnummer anrufen | number no nr nummer | reference ref aktenzeichen kassenzeichen zeichen verwendungszweck |
  cancel cancellation terminate termination quit kündigen kündigung widerruf stornieren absagen |
  refund reimburse repay credit back zurück erstattung erstatten guthaben gutschrift rückzahlung | nachzahlung arrears shortfall nachzahlen |
  instalment installment abschlag rate vorauszahlung | premium contribution subscription fee dues beitrag prämie |
  excess deductible selbstbeteiligung selbstbehalt eigenanteil | deposit kaution anzahlung | fine penalty ticket bußgeld verwarnungsgeld strafe strafzettel knöllchen |
  speeding speed geschwindigkeit geblitzt blitzer | parking parked parken geparkt stellplatz | permit ausweis genehmigung |
  reminder overdue late mahn mahnung säumnis zahlungserinnerung | interest zins zinsen | discount reduction rabatt ermäßigung nachlass skonto |
  increase rise raise erhöhung erhöht steigt anpassung | expire expiry end valid ablauf endet gültig läuft |
  left remaining outstanding balance rest restbetrag offen | mortgage loan hypothek darlehen | sofa couch | wardrobe cupboard schrank kleiderschrank |
  start begin commence beginn beginnt anfang startet | renew renewal extend verlängerung verlängern |
  monthly month monatlich monat | annual yearly year jährlich jahr jahres | quarterly quarter vierteljährlich quartal |
  electricity electric power strom | energy energie | gas erdgas | heating boiler heizung therme | meter zähler | reading ablesung zählerstand ablesen |
  water wasser | off shut interrupted interruption abgestellt abstellen abschaltung unterbrochen gesperrt |
  rubbish bin bins waste garbage trash refuse müll abfall tonne | bulky sperrmüll | collect collection pickup abholung abholen abgeholt abfuhr |
  internet broadband fibre fiber dsl glasfaser wifi | mobile cell handy mobilfunk | tv television broadcasting rundfunk fernsehen |
  landlord tenancy lease lettings vermieter hausverwaltung mietvertrag | flat apartment wohnung | utilities nebenkosten betriebskosten |
  council municipality town city gemeinde stadt rathaus | property grundsteuer | tax revenue hmrc steuer finanzamt | objection appeal einspruch widerspruch |
  home house contents household hausrat | liability haftpflicht | car vehicle motor auto kfz fahrzeug pkw wagen | mot inspection tüv hauptuntersuchung |
  garage workshop werkstatt autohaus | repair fix reparatur reparieren | service servicing maintenance wartung inspektion | tyre tire reifen |
  claim damage schaden | cover coverage covered deckung abgedeckt | quote quotation estimate offer angebot kostenvoranschlag |
  dentist dental teeth tooth zahnarzt zahnärztin zahn | orthodontist orthodontic braces kieferorthopäde zahnspange |
  doctor gp surgery practice arzt ärztin praxis | hospital clinic krankenhaus klinik | vet veterinary tierarzt tierärztin |
  optician optometrist glasses eye optiker brille augen | vaccination vaccine jab booster impfung | checkup untersuchung vorsorge kontrolle |
  school schule grundschule gymnasium | nursery kindergarten daycare preschool kita | trip excursion outing visit ausflug klassenfahrt fahrt exkursion |
  lunch meal dinner mittagessen essen verpflegung | library bücherei bibliothek | gym fitness fitnessstudio | club verein |
  register registration enrol enroll signup anmeldung anmelden | consent permission einverständnis erlaubnis | reply respond answer return antwort rückmeldung abgeben |
  booking reservation buchung reservierung | holiday vacation leave urlaub ferien reise | flight flug | depart departure leave abfahrt abflug abreise |
  arrive arrival ankunft anreise | order bestellung auftrag | deliver delivery dispatch lieferung zustellung | bring pack mitbringen |
  salary wage payslip earn gehalt lohn | employer arbeitgeber | benefit allowance kindergeld zuschuss | savings sparen sparkonto | bank sparkasse |
  plumber plumbing klempner sanitär | roof roofer roofing dach dachdecker | smoke rauchmelder rauchwarnmelder | lift elevator aufzug fahrstuhl |
  closed closure close geschlossen schließtage schließung | open opening geöffnet öffnungszeiten | donation donate spende | lawyer solicitor anwalt kanzlei |
  dishwasher spülmaschine geschirrspüler | fridge refrigerator kühlschrank | oven cooker herd backofen | parcel package paket |
  contact ansprechpartner kontakt | chimney sweep schornsteinfeger kaminkehrer | warranty guarantee garantie gewährleistung
