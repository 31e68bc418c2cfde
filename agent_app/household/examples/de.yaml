---
# How people ask for the household's things in German; `en.yaml` explains the notation.
# All examples are model-written. "Eiertimer" is read as "Eier Timer".

timer:
  cue: eieruhr, kurzzeitwecker, stoppuhr
  examples: >-
    stell einen Timer auf LENGTH | stelle Timer für LENGTH | Timer LENGTH | Timer auf LENGTH | LENGTH Timer
    | neuer Timer | starte einen Timer über LENGTH | starte einen LENGTH Timer | setz den Timer auf LENGTH
    | mach einen Timer für LENGTH an | erstelle einen neuen Timer mit LENGTH | Timer für LENGTH stellen
    | Timer auf LENGTH setzen | einen LENGTH Timer starten | kannst du einen Timer von LENGTH einstellen
    | ich brauche einen Timer | ich hätte gern einen Timer für LENGTH | stell die Eieruhr auf LENGTH
    | Kurzzeitwecker LENGTH | zähl LENGTH runter | Countdown LENGTH | Timer starten
    | stell mir nen Timer auf LENGTH ein | sag Bescheid wenn LENGTH um sind | einen zweiten Timer auf LENGTH
    | Timer erstellen | lass einen Timer LENGTH laufen | aktiviere einen Timer für LENGTH
    | stell einen Timer auf NUMBER | leg einen Timer an | stell einen [Eier] Timer auf LENGTH
    | [Nudel] Timer LENGTH | [Tee] LENGTH | [Eier] LENGTH | LENGTH für die [Pizza]
    | Timer für den [Reis] auf LENGTH | starte einen Timer namens [Wäsche] für LENGTH
    | LENGTH Timer für [Kartoffeln] | stelle einen Timer auf LENGTH für das [Brot]
    | setze einen LENGTH Timer mit dem Namen [Ofen] | der [Kuchen] braucht LENGTH
    | Timer [Hausaufgaben] auf LENGTH stellen | erstelle einen LENGTH [Sport] Timer
    | Timer LENGTH und nenn ihn [Suppe] | starte Timer für [Auflauf] mit LENGTH
    | einen Timer mit der Bezeichnung [Bad] für LENGTH starten

reminder:
  cue: erinn\w+, vergess\w*, bescheid, denk\w*, kalender, termin
  examples: >-
    erinnere mich um TIME [an den Müll] | erinner mich TIME daran [Oma anzurufen]
    | erinnere mich in LENGTH [an den Tee] | erinnere mich DAY [ans Blumengießen]
    | erinnere uns am DAY [dass der Klempner kommt] | erinnere mich [an die Tabletten]
    | erinnere mich daran [DAY Brot zu kaufen] | erinnere mich in LENGTH
    | erinnere mich um TIME [die Katze zu füttern] | kannst du mich um TIME [an den Zahnarzt] erinnern
    | kannst du mich DAY daran erinnern [die Miete zu zahlen]
    | würdest du mich dran erinnern [den Ofen auszumachen] | um TIME erinnere mich [an das Training]
    | neue Erinnerung | stell eine Erinnerung für TIME [Bank anrufen] | erstelle eine Erinnerung
    | Erinnerung TIME [Pille nehmen] | mach mir eine Erinnerung [an den Elternabend am DAY]
    | ich brauche eine Erinnerung für DAY | Erinnerung für TIME einrichten
    | ich möchte um TIME [an den Bus] erinnert werden | lass mich nicht vergessen [um TIME das Auto umzuparken]
    | ich darf nicht vergessen [DAY das Paket abzuholen] | sag mir um TIME Bescheid [dass ich los muss]
    | gib mir in LENGTH Bescheid [wegen der Wäsche] | hilf mir DAY [an den Schlüssel] zu denken
    | erinnere mich später | trag [Friseur] für TIME in den Kalender ein
    | trage am DAY [Omas Geburtstag] in meinen Kalender ein | leg eine Erinnerung für DAY an [Bücher zurückgeben]
    | erinnere mich [an den Sport um TIME] | TIME [an die Tonne] erinnern
    | denk dran [dass ich um TIME zum Bus muss] | [TIME Tierarzt] erinner mich dran

alarm:
  cue: \w*weck\w*, aufsteh\w+, aufwachen, raus, wach
  examples: >-
    weck mich um TIME | wecke mich TIME auf | weck uns in LENGTH | kannst du mich TIME wecken | Wecker TIME
    | Wecker auf TIME | stell den Wecker auf TIME | stelle einen Wecker für TIME | stell mir einen Wecker
    | Wecker für DAY stellen | neuer Wecker | mach einen Wecker für TIME an | ich muss um TIME aufstehen
    | ich möchte um TIME geweckt werden | ich muss TIME raus | setz einen Alarm auf TIME | Alarm um TIME einstellen
    | ich brauche TIME einen Wecker | hol mich um TIME raus | lass den Wecker um TIME klingeln
    | stell einen Wecker auf TIME für [den Zug] | weck mich DAY | erstelle einen Wecker um TIME
    | TIME wecken | die Kinder müssen um TIME aufstehen

reminders:
  cue: eieruhr, erinn\w+, \w*weck\w*, übrig, lange?, rest\w*, verbleib\w+, fertig
  examples: >-
    welche [Erinnerungen] habe ich | welche [Wecker] sind gestellt | zeig [meine Timer] | [meine Erinnerungen]
    | liste [alle Timer] auf | habe ich [einen Wecker] für DAY gestellt | gibt es [Erinnerungen] für DAY
    | läuft [ein Timer] | laufen gerade [Timer] | ist [der Wecker] an | wann klingelt [mein Wecker]
    | auf wann ist [der Wecker] gestellt | wann weckst du mich DAY | lies [die Erinnerungen] vor
    | woran sollst du mich erinnern | was für [Timer] sind aktiv | wie viele [Timer] laufen | wie lange
    | wie lange dauert [der Nudel Timer] | wie lange brauchen [die Eier] | wie viel Zeit ist auf [dem Timer] übrig
    | wieviel Zeit bleibt beim [LENGTH Timer] | wie viele Minuten hat [der Timer für den Reis]
    | Status [meiner Timer] | wie ist der Status von [dem Tee Timer] | wie steht [der Timer] | Restzeit vom [Timer]
    | wie ist die verbleibende Zeit des [Timers] | wann läuft [der Timer] ab | wie weit ist [der Timer]
    | sag mir den Stand vom [Ofen Timer] | wie lange geht [der LENGTH Timer] | ist [der Timer] schon abgelaufen
    | Status von [Timer namens Sauna] | wann geht [der LENGTH Timer] los | wann ist [mein Timer für LENGTH] zu Ende
    | bis wann läuft [der Timer]
    | wie lange noch | wie lange haben [die Kartoffeln] noch | sind [die Eier] schon fertig
    | wie lang braucht [der Tee Timer] noch | wie lang hat [mein Timer]
    | wie lange muss [der Braten] noch | wie lange müssen [die Nudeln] noch

agenda:
  cue: kalender, \w*termin\w*, \w*plan\w*, steht, tag, programm
  examples: >-
    was steht DAY an | was steht an | was ist DAY los | was habe ich DAY vor | was haben wir am DAY
    | was liegt DAY an | habe ich DAY Termine | welche Termine habe ich am DAY | was ist für DAY geplant
    | wie sieht mein Tag aus | mein Tagesplan | wie sieht DAY aus | was steht im Kalender
    | zeig meinen Kalender für DAY | hab ich DAY etwas vor | bin ich um TIME frei | was muss ich DAY machen
    | gibt es DAY irgendwas | Termine DAY | wann ist mein nächster Termin | was steht DAY auf dem Programm
    | lies mir den Plan für DAY vor | steht [der Zahnarzt] im Kalender | wann ist mein Termin beim [Friseur]
    | was ist DAY | haben wir DAY was vor | was steht in den nächsten Tagen an | was liegt die nächsten Tage an

occasion:
  examples: >-
    wann ist [Omas Geburtstag] | wann ist [der Elternabend] | um wie viel Uhr ist [Fußball]
    | wann kommt [der Klempner] | wann muss ich [die Tabletten] nehmen | an welchem Tag ist [Klavier]

cancel:
  cue: >-
    lösch\w*, entfern\w*, streich\w*, stopp\w*, beend\w+, abbr\w+, brich, breche, aus, ab, weg, ausschalten,
    ausmachen, abstellen, abschalten, deaktivier\w+, vergiss, nicht, verw[ie]rf\w*, storn\w+
  examples: >-
    lösche [den Timer] | lösch [meinen Wecker] | entferne [die Erinnerung an den Zahnarzt]
    | stopp [den Nudel Timer] | [Timer] stoppen | brich [den Timer] ab | breche [den LENGTH Timer] ab
    | [Timer] abbrechen | [den Timer für die Eier] abbrechen | [Timer] stopp | beende [meinen Timer]
    | [Tee Timer] beenden | [alle Timer] löschen | lösche [alle Erinnerungen] | mach [den Wecker] aus
    | schalte [den Wecker um TIME] aus | stell [den Wecker für DAY] ab | [Wecker] aus | [den Wecker] ausschalten
    | stoppe [Timer] | deaktiviere [den TIME Wecker] | ich brauche [den Timer] nicht mehr
    | vergiss [den Eier Timer] | [die Erinnerung] kann weg | erinnere mich nicht mehr an [die Vitamine]
    | weck mich DAY nicht | streich [den Friseur] aus dem Kalender | lösch [das] | kannst du [den Timer] entfernen
    | [den Timer für LENGTH] löschen | verwirf [den Timer] | [Timer] ausmachen | [den Timer] abstellen
    | brich [den Timer namens Grill] ab

silence:
  cue: stumm, ruhe, leise
  examples: >-
    schalte den Wecker stumm | stell alle Timer stumm | Wecker stumm | Ruhe Timer

pause:
  cue: pausier\w*, anhalten, halte?, unterbr\w+, einfrieren, kurz, pause
  examples: >-
    pausiere [den Timer] | pausier [meinen Nudel Timer] | [den LENGTH Timer] pausieren | [Timer] Pause
    | halte [den Timer] an | halt [den Timer für die Eier] kurz an | [den Tee Timer] anhalten | halte [ihn] an
    | unterbrich [den Timer] | unterbreche [den LENGTH Timer] | [Timer] unterbrechen | setz [den Timer] auf Pause
    | stopp [den Timer] kurz | kannst du [den Ofen Timer] anhalten | Pause für [den Timer]
    | [den Timer für LENGTH] anhalten | [meinen Timer] auf Pause stellen | halte [den Timer namens Sauna] an
    | Pause | kurz Pause [Timer]

resume:
  cue: fort\w*, weiter\w*, wieder\w*, reaktivier\w+
  examples: >-
    setze [den Timer] fort | setz [meinen Nudel Timer] fort | [den LENGTH Timer] fortsetzen | [Timer] weiter
    | lass [den Timer] weiterlaufen | lass [den Timer für die Eier] weiter laufen | mach mit [dem Timer] weiter
    | starte [den Timer] wieder | [Timer] wieder starten | führe [den LENGTH Timer] fort
    | nimm [den Timer] wieder auf | [Timer] wieder aufnehmen | [den Ofen Timer] fortführen | [Timer] weitermachen
    | [den Timer für LENGTH] fortsetzen | aktiviere [den Timer] wieder | [den Timer] wieder anmachen
    | setze [den Timer namens Sauna] fort | [Timer mit dem Namen Grill] fortsetzen
    | weiter | weiter geht's | ok weiter mit [dem Timer]

skip:
  cue: überspring\w*, auslassen, aus, ausfallen, kein\w*
  examples: >-
    überspringe [den Wecker] DAY | überspring [die nächste Erinnerung] | lass [Fußball] DAY aus
    | [Klavier] fällt DAY aus | DAY kein [Wecker] | am DAY ist kein [Schwimmen] | [die Tabletten] DAY auslassen
    | DAY fällt [der Chor] aus
    | DAY fällt [Turnen] aus also nicht erinnern | [Reiten] fällt am DAY aus da nicht dran erinnern

lengthen:
  cue: >-
    verlänger\w*, erhöh\w+, hinzu\w*, dazu, drauf, länger, mehr, addier\w*, weitere, später, verschieb\w*, dran,
    hoch, noch
  examples: >-
    verlängere [den Timer] um LENGTH | verlänger [meinen Nudel Timer] um LENGTH | [Timer] um LENGTH verlängern
    | [den LENGTH Timer] um LENGTH verlängern | erhöhe [den Timer] um LENGTH
    | [Timer für die Eier] um LENGTH erhöhen | füge LENGTH zum [Timer] hinzu | füg [dem Tee Timer] LENGTH hinzu
    | füge LENGTH zu [meinem LENGTH Timer] hinzu | LENGTH zum [Timer] hinzufügen | [dem Timer] LENGTH hinzufügen
    | LENGTH more | LENGTH more für [die Pizza] | [Timer] plus LENGTH | pack LENGTH auf [den Timer] drauf
    | gib [dem Reis] LENGTH more | addiere LENGTH zu [dem Timer] | weitere LENGTH | mach [den Timer] LENGTH länger
    | häng LENGTH an [den Timer] dran | verschiebe [den Wecker] um LENGTH | LENGTH dazu
    | stell [den Wecker] LENGTH more | [LENGTH Timer] LENGTH more | [Tee Timer] LENGTH more
    | [den Timer für LENGTH] um LENGTH verlängern | noch LENGTH auf [den Timer]
    | LENGTH auf [den Timer für LENGTH] addieren | stell [den Timer] um LENGTH hoch
    | mach LENGTH more

shorten:
  cue: >-
    verkürz\w*, kürz\w+, verringer\w*, reduzier\w*, abzieh\w+, ab, weniger, früher, vor, weg, entfern\w*,
    subtrahier\w*, verminder\w*, runter
  examples: >-
    verkürze [den Timer] um LENGTH | verkürz [meinen Nudel Timer] um LENGTH | [Timer] um LENGTH verkürzen
    | kürze [den Timer] um LENGTH | [den LENGTH Timer] um LENGTH verringern
    | verringere [den Timer für die Eier] um LENGTH | reduziere [den Timer] um LENGTH
    | [Tee Timer] um LENGTH reduzieren | zieh LENGTH vom [Timer] ab | ziehe LENGTH von [meinem LENGTH Timer] ab
    | LENGTH vom [Timer] abziehen | nimm LENGTH von [dem Timer] weg | entferne LENGTH vom [Ofen Timer]
    | LENGTH vom [Timer] entfernen | LENGTH less | LENGTH less für [die Pizza] | [Timer] minus LENGTH
    | mach [den Timer] LENGTH kürzer | stell [den Wecker] LENGTH less | verleg [die Erinnerung] um LENGTH vor
    | [LENGTH Timer] LENGTH less | [Tee Timer] LENGTH less | [den Timer für LENGTH] um LENGTH kürzen
    | LENGTH von [dem Timer für LENGTH] wegnehmen | stell [den Timer] um LENGTH runter
    | [Timer] um LENGTH vermindern

move:
  cue: verschieb\w*, änder\w*, verleg\w*, umstellen, um$, mach, statt\w*, lieber, jetzt
  examples: >-
    verschiebe [die Erinnerung an den Zahnarzt] auf DAY | verschieb [den Wecker] auf TIME
    | ändere [den Timer] auf LENGTH | [den TIME Wecker] auf TIME ändern | verleg [den Friseur] auf TIME
    | stell [den Wecker] auf TIME um | mach NUMBER draus | mach LENGTH daraus
    | [die Erinnerung] auf DAY verschieben | [Fußball] ist jetzt um TIME | stell [den Eier Timer] lieber auf LENGTH

snooze:
  cue: schlummer\w*, nochmal, einmal, erneut, schlafen
  examples: >-
    schlummern | schlummern für LENGTH | erinnere mich in LENGTH nochmal | erinnere mich nochmal in LENGTH daran
    | weck mich in LENGTH erneut | lass mich LENGTH schlafen | klingel in LENGTH nochmal

add:
  cue: >-
    auf, zur, zum, hinzu\w*, dazu, ein, eintragen, ergänze\w*, notier\w*, speicher\w*, erstell\w*, neue, leg,
    anlegen, mach, drauf
  examples: >-
    setze [Eier und Brot] auf meine LIST | schreib [Butter] auf die LIST | schreibe [Äpfel] auf den LIST
    | pack [Socken] mit auf die LIST | tu [Reis] auf die LIST drauf | nimm [Kaffee] in die LIST auf
    | notiere [Batterien] auf der LIST | füge [Käse] zur LIST hinzu | füg [NUMBER UNIT Mehl] meiner LIST hinzu
    | füge [Tee] zu der LIST hinzu | füge der LIST [Zucker] hinzu | trag [Zahnpasta] in die LIST ein
    | ergänze [Nudeln] auf der LIST | ergänze die LIST um [Salz] | [Tomaten] auf die LIST
    | [Zwiebeln] auf die LIST setzen | [Joghurt] zur LIST hinzufügen | [Seife] in meine LIST eintragen
    | [Öl] auf die LIST schreiben | [Honig] muss auf die LIST | [Bananen] sollen auf die LIST
    | [Senf] kommt auf die LIST | auf die LIST [Quark und Sahne] | kannst du [Windeln] auf die LIST packen
    | schreib auf die LIST [Müllbeutel] | LIST [Saft] hinzufügen | [Pfeffer] zur LIST
    | setz [Fenster putzen] auf meine LIST | schreib [Oma anrufen] auf die LIST
    | ich möchte [Wasser] auf der LIST haben | wir brauchen [Marmelade] schreib das auf die LIST
    | setz [das] auf die LIST | schreib [die Zutaten] auf die LIST | füge [Schinken] hinzu | schreib [Chips] dazu
    | schreib [Linsen] auf | setz etwas auf die LIST | speichere [Gurken] in der LIST | erstelle eine neue LIST
    | leg eine LIST an | neue LIST | mach eine LIST mit [Hut und Schal] | ich brauche eine neue LIST
    | [Kresse] in der LIST ergänzen | [Feigen] zu unserer LIST dazu | gib [Linsen] zur LIST dazu
    | [Mais] mit auf die LIST nehmen | bei der LIST [Lauch] notieren | [Quark] auf die LIST tun
    | vermerke [Dill] auf der LIST | [Majoran] muss noch drauf
    | setz [es] drauf | dann setze [die] mit drauf | dann schreib [ihn] drauf | pack [sie] drauf

need:
  cue: >-
    alle, leer, aus, ausgegangen, aufgebraucht, kein\w*, brauchen, kaufen?, einkaufen, besorgen, fehl\w+, knapp,
    bräuchten, mitbringen, letzte
  examples: >-
    wir haben keine [Milch] mehr | wir haben kein [Brot] mehr | ich habe keinen [Kaffee] mehr
    | es ist kein [Zucker] mehr da | [die Butter] ist alle | [Eier] sind alle | [das Klopapier] ist aus
    | [das Shampoo] ist leer | [der Reis] ist fast aufgebraucht | uns ist [das Mehl] ausgegangen
    | wir brauchen [Nudeln] | wir brauchen wieder [Waschmittel und Seife] | uns fehlt [Salz]
    | wir müssen [Äpfel] kaufen | ich muss [Batterien] besorgen | [Käse] kaufen | [der Tee] wird knapp
    | kauf [Kartoffeln] | [Zwiebeln] einkaufen
    | wir brauchen noch [Spülmittel und Schwämme] | wir brauchen auch noch [Alufolie]
    | ich brauche noch [Hefe] vom Einkaufen | [Saft] ist fast alle | [Haferflocken] gehen aus
    | das war [der letzte Joghurt] | kann jemand [Birnen] mitbringen | [Essig] fehlt | wir bräuchten [Zitronen]

remove:
  cue: lösch\w*, entfern\w*, nimm, nehmen?, runter\w*, raus\w*, weg, nicht mehr, kein\w*, nicht
  examples: >-
    lösch [Milch] von der LIST | lösche [die Eier] aus meiner LIST | entferne [Brot und Butter] von der LIST
    | nimm [Reis] von der LIST | nimm [den Käse] von der LIST runter | [Äpfel] von der LIST löschen
    | [Kaffee] aus der LIST entfernen | [Zucker] von der LIST nehmen | [Tee] kann von der LIST runter
    | wir brauchen [die Tomaten] nicht mehr | wir brauchen keine [Zwiebeln] | schmeiß [Chips] aus der LIST raus
    | entferne [die Nudeln] | lösch [das] von der LIST | lösche einen Eintrag von der LIST
    | [Mais] aus unserer LIST raus nehmen | [Lauch] von der LIST runternehmen | tu [Dill] von der LIST weg
    | [Feigen] aus der LIST rausnehmen | lösche [Kresse] auf der LIST
    | [Hefe] doch nicht | [die Sahne] brauchen wir nicht
    | [die Mütze] wieder runter | nimm [den Schal] wieder raus | [das Brot] kann wieder runter

tick:
  cue: >-
    hake?, abhaken, abgehakt, \w*streich\w*, erledig\w+, gekauft, besorgt, geholt, markier\w*, habe?, fertig,
    abschließen, schließe?, haben, wagen
  examples: >-
    hak [die Milch] ab | hake [Eier und Brot] auf der LIST ab | hake [Butter] von meiner LIST ab | [Reis] abhaken
    | [Käse] auf der LIST abhaken | streich [Äpfel] von der LIST | streiche [den Kaffee] durch
    | [Zucker] von der LIST streichen | markiere [Tee] als erledigt | markiere [Tomaten] auf der LIST als gekauft
    | [Nudeln] in der LIST als erledigt markieren | [Fenster putzen] ist erledigt | [Mehl] erledigt
    | ich habe [die Zwiebeln] gekauft | hab [den Joghurt] | [Seife] habe ich besorgt
    | wir haben [das Öl] schon geholt | erledige [Staubsaugen] auf meiner LIST | setze [Salz] auf erledigt
    | [Bananen] gekauft | hak [das] ab | schließe [Steuer] auf der LIST ab | streich [den Lauch] aus der LIST raus
    | [Mais] aus meiner LIST ausstreichen | [Dill] auf der LIST durchstreichen | [Kresse] in der LIST erledigen
    | check [Feigen] auf der LIST ab
    | [Sahne] hab ich | [die Hefe] haben wir schon | [Essig] ist im Wagen

untick:
  cue: wieder, zurück, haken, doch nicht
  examples: >-
    nimm den Haken bei [Eier] weg | [Brot] wieder auf die LIST setzen | [Reis] zurück auf die LIST
    | öffne [Fenster putzen] wieder | entferne den Haken bei [Butter]
    | setz [den Lauch] doch wieder auf unsere LIST | schreib [Dill] wieder auf die LIST

clear:
  cue: leer\w*, lösch\w*, entfern\w*, alles, weg
  examples: >-
    leere die LIST | LIST leeren | lösch die LIST | lösche meine ganze LIST | LIST löschen | mach die LIST leer
    | die LIST kann weg | entferne alles von der LIST | lösche alle Einträge aus der LIST | nimm alles von der LIST
    | wirf die LIST weg | lösche alle Listen
    | du kannst die LIST ganz leeren | du kannst die LIST löschen

tidy:
  cue: abgehakt\w*, erledigt\w*, gekauft\w*
  examples: >-
    lösche die abgehakten Einträge | entferne alles Erledigte von der LIST | räum die gekauften Sachen von der LIST
    | erledigte Einträge löschen | lösch was abgehakt ist

read:
  examples: >-
    was steht auf der LIST | was ist auf meiner LIST | was steht alles auf dem LIST | lies die LIST vor
    | zeig mir die LIST | meine LIST | LIST vorlesen | LIST anzeigen | öffne die LIST | was haben wir auf der LIST
    | steht etwas auf der LIST | ist die LIST leer | sag mir was auf der LIST steht | wie sieht die LIST aus
    | gib mir die LIST | ich möchte die LIST sehen | was fehlt auf der LIST | wie viele Sachen stehen auf der LIST

to_buy:
  cue: \w*kaufen, besorgen, supermarkt, laden, mitbringen, brauchen wir, fehlt uns, ist alle, was fehlt
  examples: >-
    was müssen wir einkaufen | was muss ich kaufen | was brauchen wir aus dem Supermarkt | was soll ich besorgen
    | brauchen wir etwas aus dem Laden | was soll ich vom Einkaufen mitbringen
    | was brauchen wir noch | was fehlt uns noch | brauchen wir noch was | was ist alle
    | was fehlt noch | was fehlt denn jetzt

to_do:
  cue: meine aufgaben, ich .*(erledigen|zu tun), aufgaben habe ich
  examples: >-
    was muss ich erledigen | was sind meine Aufgaben | was habe ich zu tun | welche Aufgaben habe ich

find:
  cue: >-
    (steht|stehen|ist|sind|haben?|hab|ob) (.* )?LIST, brauchen wir
  examples: >-
    steht [Milch] auf der LIST | stehen [Eier] schon auf meiner LIST | ist [Brot] auf der LIST
    | haben wir [Reis] auf der LIST | habe ich [Butter] auf die LIST gesetzt | schau ob [Käse] auf der LIST steht
    | sind [Äpfel] schon auf der LIST drauf
    | brauchen wir [Sahne] | brauchen wir noch [Hefe]

lists:
  cue: listen
  examples: >-
    welche Listen gibt es | welche Listen habe ich | zeig meine Listen | was für Listen haben wir
    | alle Listen anzeigen

clock:
  cue: spät, uhr, uhrzeit, zeit, ortszeit
  examples: >-
    wie viel Uhr ist es | wieviel Uhr haben wir | die aktuelle Uhrzeit | sag mir die Uhrzeit | was sagt die Uhr
    | weißt du wie spät es ist | kannst du mir sagen wie viel Uhr es ist | welche Uhrzeit haben wir gerade
    | wie ist die Uhrzeit | wie spät haben wir es jetzt | nenn mir die genaue Zeit | welche Zeit ist es
    | was ist die Zeit | wie spät ist es in [Tokio] | wie viel Uhr ist es gerade in [New York]
    | Uhrzeit in [Australien] | Ortszeit in [Lissabon] | wie spät ist es in [London] wenn es hier TIME ist
    | was ist TIME in [Chicago]
    | wie spät ist es dort | wie viel Uhr ist es da drüben

date:
  cue: datum, tag, wochentag, monat, jahr, wievielten?
  examples: >-
    welches Datum ist DAY | welcher Tag ist DAY | was ist DAY für ein Tag | der Wievielte ist DAY
    | den Wievielten haben wir | Datum | das heutige Datum | sag mir das Datum | wie lautet das aktuelle Datum
    | was für ein Wochentag ist DAY | welches Jahr haben wir | welcher Monat ist gerade
    | weißt du welcher Tag DAY ist | nenne das Datum von DAY | auf welchen Tag fällt DAY | wann ist DAY
    | ist DAY DAY | welches Datum ist in LENGTH | welcher Tag war vor LENGTH | welcher Tag ist LENGTH nach DAY
    | welcher Wochentag war der DAY

count:
  examples: >-
    wie viele Tage sind es bis DAY | wie lange bis DAY | wie viele Wochen bis zum DAY | wie oft schlafen bis DAY
    | Tage bis DAY | wie lange dauert es bis DAY | wie viele Tage sind seit DAY vergangen | wie lange ist DAY her
    | wie viele Tage liegen zwischen DAY und DAY | wie alt ist jemand der NUMBER geboren ist

convert:
  examples: >-
    wie viel sind NUMBER UNIT in UNIT | rechne NUMBER UNIT in UNIT um | wie viele UNIT hat ein UNIT
    | UNIT in UNIT umrechnen | NUMBER UNIT sind wie viele UNIT | was sind NUMBER UNIT in UNIT
    | wie viel UNIT ergeben eine UNIT | wie rechne ich UNIT in UNIT um
    | im Rezept stehen NUMBER UNIT wie viel ist das in UNIT | wie viele UNIT passen in einen UNIT
    | wandle NUMBER UNIT in UNIT um | wie viele Minuten sind LENGTH

undo:
  cue: rückgängig, zurück\w*, wiederherstellen, wieder her, versehen, vergiss (es|das)
  examples: >-
    rückgängig | mach das rückgängig | nimm das zurück | hol es zurück | das war ein Versehen
    | stell das wieder her | die letzte Änderung rückgängig machen | hol die LIST zurück
    | stell die Erinnerung wieder her | LIST wiederherstellen
    | nee mach das wieder rückgängig

message:
  examples: >-
    sag Tom dass es um TIME Essen gibt | sag den Kindern sie sollen in LENGTH kommen
    | schreib Mama dass wir DAY kommen | gib Anna Bescheid dass ich um TIME da bin | schick Ben die LIST
    | richte Papa aus er soll Milch kaufen | ruf Oma um TIME an

none:
  examples: >-
    starte den Server um TIME neu | aktualisiere DAY alle Rechner | installiere htop | entferne tree | stoppe nginx
    | was läuft gerade | wie lange läuft der Server schon | zeig die Logs von DAY | was ist DAY passiert
    | liste die Rechner auf | brich das Update ab | pausiere die Sicherung | setze den Job fort
    | weck alle Rechner um TIME | fahr alles in LENGTH herunter | gibt es Warnungen
    | schalte die Alarme für LENGTH stumm | wann war die letzte Sicherung | wie viel Platz ist frei
    | die Platte ist voll | wir haben keinen Speicher mehr | wir brauchen einen neuen Rechner
    | füge mia zur Gruppe hinzu | lösche den Snapshot | leere den Cache | stell die Zeitzone auf Berlin
    | mach ihn aus | mach weiter | nochmal | stopp | abbrechen | ja | nein | danke
    | sag Bescheid wenn es fertig ist | hallo | guten Morgen | wie geht es dir DAY | was kannst du
    | erzähl einen Witz | hab verstanden | wie wird das Wetter DAY | was läuft DAY im Fernsehen | spiel Musik
    | halte die Musik an | mach das Licht aus | der Akku ist leer | stell die Heizung auf NUMBER UNIT
    | der Rauchmelder piept | buch einen Flug für DAY | wann fährt der nächste Zug
    | wie lange dauert die Fahrt nach Hamburg | wann macht die Bank auf | reserviere einen Tisch für TIME
    | storniere die Bestellung | wie ist mein Kontostand | überweise NUMBER Euro | ich brauche eine neue Karte
    | wann muss das Auto zum Ölwechsel | wir haben keine Zeit mehr | ich habe keine Lust mehr | wir brauchen Hilfe
    | ich habe ein Auto gekauft | der Film ist aus | wie lange kocht ein Ei | was kann ich DAY kochen
    | was brauche ich für Pfannkuchen | wie hoch ist die Zugspitze | was ist NUMBER mal NUMBER
    | wann wurde Goethe geboren | merk dir dass der Schlüssel im Flur liegt | wo ist der Ersatzschlüssel
    | vergiss den Code für den Alarm | kannst du dich an DAY erinnern | das erinnert mich an früher
    | erinnere mich was ein VLAN ist | wie stelle ich einen Timer | warum hat der Wecker nicht geklingelt
    | soll ich Milch auf die LIST setzen | wer hat den Timer gestellt | stell keinen Timer | lösch den Wecker nicht
    | niemals die LIST löschen | ich hasse Wecker | ich bin um TIME aufgestanden | Anna hat einen Timer gestellt
    | das hat LENGTH gedauert | ich bin in LENGTH zurück | bis DAY | um TIME gibt es Essen
    | wir waren DAY einkaufen | warte LENGTH | mach es kürzer | fass den Brief zusammen | ich habe Hunger
    | muss ich mich um irgendwas kümmern | gibt es etwas worum ich mich kümmern sollte
    | mein Wecker ist kaputt | der Timer am Herd spinnt | Essen in LENGTH | wir müssen um TIME los
    | wir brauchen Urlaub | die Milch ist sauer
