---
# A household's words, model-written, so that a fact in one language answers a question in another.
# Entries are separated by "|". Each has synonyms in the order of `languages`, separated by "=".
# Regular endings and compounds need no entry. A `light` word counts little: "put", "stehen".

languages: [en, de]
endings:
  en: [s, es, d, ed, ing]
  de: [e, en, n, er, es, em, s, t, et, st, te, in]
words:
  light: >-
    who whom whose = wem wen wessen | which = welchem welchen | our = unseren unserem unserer | should = sollen |
    be been am = sein bin war waren | have has had = haben hat hatte habe |
    put place = stellen gestellt legen gelegt tun getan |
    keep kept store stored = aufbewahren aufbewahrt lagern gelagert bewahren |
    stand lie hang sit = stehen steht liegen liegt hängen hängt befinden | find found = finden gefunden |
    come came arrive = kommen kommt kam | go went = gehen geht ging | get got = bekommen kriegen holen |
    take took = nehmen nimmt | need = brauchen | use = benutzen verwenden | make made = machen |
    called name named = heißen heißt name | know = wissen weiß | leave left = lassen gelassen |
    anyone anybody someone somebody = jemand irgendwer | still = noch | these currently = aktuell gerade eigentlich |
    kind sort type = sorte art | long = lang lange | often = oft | much many = viel viele | again = nochmal wieder |
    next = nächste | last = letzte zuletzt | day = tag | time = zeit uhrzeit uhr | due = fällig | out = raus |
    thing stuff = ding sache zeug | exactly = genau | usually = normalerweise | actually = eigentlich |
    anything something = etwas | his her their = sein seine ihr ihre | want = wollen will |
    may allowed = dürfen darf | now = jetzt | today = heute | still = noch | told tell said = gesagt erzählt
  people: >-
    mother mum mom mummy = mutter mama mutti | father dad daddy = vater papa | parents = eltern | son = sohn |
    daughter = tochter | child children kid = kind | baby = baby | brother = bruder | sister = schwester |
    grandma grandmother granny gran nan = oma großmutter | grandpa grandfather grandad = opa großvater |
    grandchild grandson granddaughter = enkel enkelin | aunt auntie = tante | uncle = onkel |
    cousin = cousin cousine | niece = nichte | nephew = neffe | wife = frau ehefrau | husband = mann ehemann |
    man = mann | mrs ms woman = frau | mr = herr | partner = partner |
    friend boyfriend girlfriend = freund freundin | neighbour neighbor = nachbar nachbarin |
    guest visitor = gast besuch | family = familie | boss = chef chefin | colleague = kollege kollegin |
    landlord landlady = vermieter vermieterin | tenant = mieter | caretaker janitor = hausmeister |
    plumber = klempner installateur | electrician = elektriker | roofer = dachdecker | painter decorator = maler |
    carpenter joiner = tischler schreiner | gardener = gärtner | mechanic = mechaniker |
    engineer technician fitter = techniker monteur | handyman tradesman builder = handwerker |
    chimney = schornstein kamin | sweep = schornsteinfeger kaminkehrer |
    cleaner cleaning = putzfrau putzhilfe reinigung putzkraft | babysitter nanny = babysitter tagesmutter |
    postman = briefträger postbote | hairdresser barber haircut = friseur frisör | teacher = lehrer lehrerin |
    coach trainer = trainer | lawyer solicitor = anwalt anwältin |
    accountant adviser advisor = steuerberater berater | doctor gp = arzt ärztin hausarzt doktor |
    dentist = zahnarzt zahnärztin | vet = tierarzt tierärztin | paediatrician pediatrician = kinderarzt |
    optician = optiker | physio physiotherapist = physio physiotherapeut krankengymnastik | midwife = hebamme |
    baker bakery = bäcker bäckerei | butcher = metzger fleischer
  house: >-
    house home = haus hause zuhause | flat apartment = wohnung | room = zimmer raum | kitchen = küche |
    bathroom bath = bad badezimmer | toilet loo = toilette klo | bedroom = schlafzimmer |
    living lounge = wohnzimmer | study office = büro arbeitszimmer | hall hallway corridor = flur diele |
    cellar basement = keller | attic loft = dachboden speicher | garage = garage | shed = schuppen gartenhaus |
    garden yard = garten hof | balcony = balkon | terrace patio = terrasse |
    pantry larder = speisekammer vorratskammer | workshop = werkstatt | stairs staircase = treppe |
    upstairs top = oben oberste | downstairs bottom = unten unterste | door = tür |
    front = vorne haustür vordertür | back rear = hinten hintertür | gate = tor | window = fenster |
    wall = wand mauer | floor = boden etage stock | ceiling = decke | roof = dach | gutter = dachrinne |
    fence = zaun | hedge = hecke | lawn grass = rasen gras | pond = teich | letterbox mailbox = briefkasten |
    doorbell bell = klingel | mat doormat = matte fußmatte | carpet rug = teppich | curtain = vorhang gardine |
    blind shutter = rollladen jalousie | cupboard cabinet wardrobe closet = schrank | drawer = schublade |
    shelf shelves = regal | table = tisch | desk = schreibtisch | chair = stuhl | armchair = sessel |
    sofa couch = sofa couch | bed = bett | mattress = matratze | pillow cushion = kissen | blanket duvet = decke |
    sheet bedding = laken bettwäsche | towel = handtuch | mirror = spiegel | dresser = kommode |
    box crate = kiste karton kasten box schachtel | basket = korb | bag = tasche tüte beutel sack |
    tin can jar = dose glas | pot = topf | hook = haken | safe = tresor safe | sink basin = spüle waschbecken |
    tap faucet = hahn wasserhahn | stopcock valve shutoff = absperrhahn haupthahn ventil hauptwasserhahn |
    pipe = rohr leitung | drain = abfluss | shower = dusche | tub bathtub = badewanne | water = wasser | gas = gas |
    electricity power = strom | oil = öl | meter = zähler | reading = stand zählerstand | fuse breaker = sicherung |
    socket outlet = steckdose | plug = stecker | switch = schalter | cable cord lead = kabel |
    extension = verlängerung | lamp light = lampe licht | bulb lightbulb = birne glühbirne |
    torch flashlight = taschenlampe | candle = kerze | match = streichholz | lighter = feuerzeug |
    battery batteries = batterie akku | heating boiler heater furnace = heizung therme boiler kessel |
    radiator = heizkörper | fireplace = kamin | wood firewood = holz brennholz | smoke = rauch | fire = feuer |
    extinguisher = feuerlöscher | detector alarm = melder alarm alarmanlage | key = schlüssel |
    lock padlock = schloss | spare = ersatz zweit reserve |
    bin rubbish trash garbage waste = müll tonne mülltonne abfall müllabfuhr | recycling = recycling wertstoff |
    compost = kompost biomüll | paper = papier altpapier | glass = glas | plastic = plastik
  things: >-
    projector = beamer |
    fridge refrigerator = kühlschrank | freezer = gefrierschrank tiefkühltruhe gefriertruhe gefrierfach |
    oven = ofen backofen | stove cooker hob = herd | microwave = mikrowelle |
    dishwasher = spülmaschine geschirrspüler | washing wash washer laundry = waschmaschine wäsche waschen |
    machine = maschine | dryer = trockner | vacuum hoover = staubsauger | iron ironing = bügeleisen bügeln |
    kettle = wasserkocher | pan = pfanne | plate = teller | cup mug = tasse becher | bowl = schüssel |
    bottle = flasche | knife knives = messer | fork = gabel | spoon = löffel | scales = waage | scissors = schere |
    broom = besen | bucket = eimer | brush = bürste pinsel | soap = seife | detergent = waschmittel |
    filter = filter | tool toolbox = werkzeug | ladder stepladder = leiter |
    drill = bohrer bohrmaschine akkuschrauber | saw = säge | screwdriver = schraubenzieher schraubendreher |
    screw = schraube | nail = nagel | pliers = zange | spanner wrench = schraubenschlüssel | tape = klebeband band |
    measure = maßband zollstock | glue = kleber leim | paint = farbe lack | rope string = seil schnur |
    hose = schlauch | mower lawnmower = rasenmäher | spade shovel = spaten schaufel | rake = rechen harke |
    wheelbarrow = schubkarre | barbecue bbq = grill | pump = pumpe | tent = zelt | sleeping = schlafsack |
    suitcase luggage = koffer gepäck | backpack rucksack = rucksack | umbrella = schirm regenschirm |
    wallet purse = geldbeutel portemonnaie geldbörse | glasses spectacles = brille | watch clock = uhr |
    jewellery jewelry = schmuck | decoration ornament = schmuck deko dekoration | present gift = geschenk |
    toy = spielzeug | game = spiel | book = buch | pen pencil = stift | stamp = briefmarke |
    sewing = nähen nähzeug nähmaschine | needle = nadel | photo picture = foto bild | camera = kamera |
    tv television telly = fernseher | remote = fernbedienung | phone telephone mobile = telefon handy |
    charger charging = ladegerät ladekabel | headphones = kopfhörer | speaker = lautsprecher |
    computer pc = rechner computer | printer = drucker | ink = tinte | cartridge = patrone |
    screen monitor = bildschirm | keyboard = tastatur | mouse = maus | disk drive = platte festplatte |
    fan = lüfter ventilator | wifi wlan = wlan | network = netz netzwerk | backup = sicherung | piano = klavier |
    guitar = gitarre | violin = geige | flute recorder = flöte | sledge sled = schlitten | skates = schlittschuh |
    clothes = kleidung kleider | shoe = schuh | boot wellies = stiefel | coat jacket = mantel jacke |
    trousers pants = hose | shirt = hemd | dress = kleid | suit = anzug | jumper sweater = pullover | sock = socke |
    hat cap = hut mütze | scarf = schal | glove = handschuh | helmet = helm | nappy nappies diaper = windel |
    pram stroller buggy = kinderwagen
  travel: >-
    car = auto wagen | bike bicycle = fahrrad rad | motorbike scooter = motorrad roller | trailer = anhänger |
    caravan camper = wohnwagen wohnmobil | tyre tire = reifen | wheel = rad | pressure = druck | brake = bremse |
    petrol fuel = benzin sprit tanken | park parking parked = parken geparkt parkplatz parkhaus |
    level deck = ebene deck | plate registration = kennzeichen | mot inspection = tüv inspektion |
    train = zug bahn | station = bahnhof | stop = haltestelle | platform = gleis |
    flight fly plane = flug fliegen flugzeug | airport = flughafen | ferry = fähre | boat = boot |
    ticket = ticket fahrkarte karte | holiday vacation = urlaub ferien | trip journey travel = reise reisen |
    campsite = campingplatz | street road = straße | town city = stadt | village = dorf | school = schule |
    nursery kindergarten daycare = kita kindergarten | university = uni universität |
    library = bücherei bibliothek | church = kirche | shop store = laden geschäft | supermarket = supermarkt |
    market = markt | pharmacy chemist = apotheke | hospital = krankenhaus klinik | surgery practice = praxis |
    pool = schwimmbad | gym = fitnessstudio | cinema = kino | locker = spind schließfach | club = verein
  papers: >-
    passport = pass reisepass | id = ausweis personalausweis | licence license = führerschein lizenz |
    certificate = urkunde zeugnis | document papers paperwork = dokument unterlagen papiere |
    folder binder file = ordner mappe | letter = brief | parcel package = paket |
    delivery deliver = lieferung liefern geliefert | contract = vertrag |
    insurance insured = versicherung versichert | policy = police | warranty guarantee = garantie |
    receipt = quittung kassenbon beleg | bill invoice = rechnung | tax = steuer |
    return = erklärung rückgabe zurückgeben | rent = miete | loan mortgage = kredit | account = konto |
    card = karte | money cash = geld bargeld | pocket = taschengeld | price cost = preis kosten |
    fee = gebühr beitrag | salary = gehalt | pension = rente | subscription = abo | customer = kunde |
    member membership = mitglied | provider supplier = anbieter | manual instructions = anleitung |
    password = passwort kennwort | code pin combination = code pin kombination geheimzahl zahlencode |
    number = nummer | address = adresse anschrift | size = größe | colour color = farbe |
    weight weigh = gewicht wiegen | height tall = höhe groß | width wide = breite breit | length = länge |
    age old = alter alt | brand = marke | temperature = temperatur | degree = grad | recipe = rezept |
    list = liste | note = notiz zettel | emergency = notfall notruf
  events: >-
    appointment = termin | birthday born = geburtstag geboren | birth = geburt |
    wedding married marry = hochzeit geheiratet | anniversary = hochzeitstag jahrestag | party = party feier |
    funeral = beerdigung | meeting meet = treffen besprechung | visit = besuch besuchen |
    lesson class course = stunde unterricht kurs | exam test = prüfung klausur | homework = hausaufgabe |
    training practice rehearsal = training probe | choir = chor | concert = konzert | football soccer = fußball |
    swimming swim = schwimmen | riding = reiten | dance dancing = tanzen | gymnastics = turnen | sport = sport |
    music = musik | song = lied | film movie = film | series show = serie | team = mannschaft |
    christmas = weihnachten weihnacht | easter = ostern | morning = morgens vormittag früh |
    noon lunchtime = mittag | afternoon = nachmittag | evening = abend | night = nacht | tomorrow = morgen |
    week weekly = woche wöchentlich | weekend = wochenende | month monthly = monat monatlich | year = jahr |
    hour = stunde | spring = frühling frühjahr | summer = sommer | autumn = herbst | winter = winter |
    monday = montag | tuesday = dienstag | wednesday = mittwoch | thursday = donnerstag | friday = freitag |
    saturday = samstag | sunday = sonntag | january = januar | february = februar | march = märz | june = juni |
    july = juli | october = oktober | december = dezember
  health: >-
    
    foot feet = fuß | leg = bein | arm = arm | head = kopf | skin = haut | stomach = magen bauch |
    allergic allergy allergies intolerant intolerance tolerate = allergisch allergie verträgt vertragen unverträglichkeit |
    medicine medication pill tablet = medikament medizin tablette pille | drops = tropfen | dose = dosis |
    prescription = rezept | plaster bandage aid = pflaster verband verbandskasten |
    vaccination vaccinated jab = impfung geimpft | blood = blut | group = gruppe | tooth teeth = zahn | eye = auge |
    ear = ohr | heart = herz | knee = knie | hair = haar | pain ache = schmerz | fever = fieber | ill sick = krank |
    health = gesundheit kranken | afraid scared fear = angst | vegetarian = vegetarier vegetarisch
  nature: >-
    dog = hund | cat = katze kater | rabbit = kaninchen hase | horse = pferd | bird = vogel |
    hen chicken = huhn hähnchen | guinea = meerschweinchen | tortoise turtle = schildkröte |
    pet animal = haustier tier | bee = biene | wasp = wespe | spider = spinne | plant = pflanze pflanzen |
    flower = blume | tree = baum | orchid = orchidee | tulip = tulpe | seed = samen | soil = erde |
    fertiliser fertilizer = dünger | herb = kraut | snow = schnee | rain = regen
  food: >-
    food meal dish = essen gericht futter | breakfast = frühstück | lunch = mittagessen |
    dinner supper = abendessen | bread = brot | roll = brötchen | cake = kuchen torte | biscuit cookie = keks |
    chocolate = schokolade | sweets candy = süßigkeit | ice = eis | milk dairy lactose = milch laktose |
    cream = sahne | cheese = käse | yoghurt yogurt = joghurt | egg = ei eier | flour = mehl | sugar = zucker |
    salt = salz | pepper = pfeffer paprika | spice = gewürz | vinegar = essig | mustard = senf | honey = honig |
    jam = marmelade | rice = reis | pasta noodle = nudel | soup = suppe | salad lettuce = salat | meat = fleisch |
    beef = rind | pork = schwein | sausage = wurst | ham = schinken | fish = fisch | salmon = lachs |
    prawn shrimp = garnele | vegetable = gemüse | potato = kartoffel | tomato = tomate | onion = zwiebel |
    garlic = knoblauch | carrot = karotte möhre | cucumber = gurke | mushroom = pilz champignon | bean = bohne |
    pea = erbse | spinach = spinat | cabbage = kohl | sprouts = rosenkohl | celery = sellerie |
    coriander cilantro = koriander | fruit = obst | apple = apfel | pear = birne | banana = banane |
    lemon = zitrone | cherry cherries = kirsche | strawberry strawberries = erdbeere |
    raspberry raspberries = himbeere | plum = pflaume | raisin = rosine | nut = nuss | peanut = erdnuss |
    almond = mandel | wheat = weizen | coffee = kaffee | tea = tee | peppermint mint = pfefferminze minze |
    juice = saft | beer = bier | wine = wein | drink = getränk trinken
  verbs: >-
    like love prefer enjoy favourite favorite = mögen mag lieben gern gerne liebsten lieblings |
    hate dislike = hassen | eat ate = essen isst frisst | feed fed = füttern futter | cook = kochen |
    bake = backen | sleep = schlafen | live = wohnen leben | work job = arbeiten arbeit | play = spielen |
    wear = tragen | drive = fahren | walk = gassi spazieren | buy bought = kaufen gekauft | sell sold = verkaufen |
    pay paid = zahlen bezahlen bezahlt | owe = schulden | order = bestellen |
    book booked booking = buchen gebucht buchung | cancel = kündigen absagen | renew = verlängern erneuern |
    expire expires valid = ablaufen läuft gültig | lend lent borrow = leihen geliehen ausgeliehen verliehen |
    give gave = geben gegeben | bring brought = bringen gebracht |
    collect collection pick empty = abholen abgeholt leeren geleert abholung | hide hidden = verstecken |
    lose lost = verlieren verloren | open = öffnen geöffnet offen | close shut = schließen geschlossen |
    start begin = anfangen beginnen | end finish = enden ende |
    change replace swap = wechseln gewechselt tauschen getauscht | repair fix mend = reparieren reparatur |
    service maintenance = wartung gewartet | check = prüfen geprüft kontrollieren |
    clean = putzen reinigen gereinigt | descale = entkalken | water watering = gießen gegossen | mow = mähen |
    cut prune trim = schneiden geschnitten | paint = streichen gestrichen | call ring = anrufen |
    move = umziehen umzug | install = installieren eingebaut | belong own = gehören | leak drip = tropfen undicht |
    broken = kaputt defekt | loud noisy noise = laut lärm | new = neu | big large = groß | small little = klein |
    main = haupt | red = rot | green = grün | blue = blau | yellow = gelb | black = schwarz | white = weiß |
    grey gray = grau | brown = braun | left = links linke | right = rechts rechte | first = erste |
    second = zweite | third = dritte | under below = unter | behind = hinter | beside = neben
