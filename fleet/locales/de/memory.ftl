memory-saved = Das merke ich mir: „{ $fact }“
memory-replaced = { memory-saved }. Es ersetzt: „{ $text }“
memory-not-amended = Ich habe nichts geändert, weil ich nicht erkenne, was ich korrigieren soll. Sag den ganzen Satz: „merk dir, dass …“.
memory-recalled =
    { $count ->
        [0] Dazu habe ich mir nichts gemerkt.
        [1] Ich weiß:
       *[other] Das weiß ich dazu:
    }
memory-place = Du hast mir gesagt: „{ $text }“
memory-no-place = Wo { $machine } steht, hast du mir noch nicht gesagt. Sag zum Beispiel „merke dir, dass { $machine } im Keller steht“.
memory-forgotten = Vergessen: { $text }
memory-no-match = Dazu habe ich mir nichts gemerkt, also gibt es nichts zu vergessen.
memory-kept = Ich weiß außerdem noch: „{ $text }“. Wenn das überholt ist, sag „vergiss Nummer { $number }“.
memory-remark = Am { $day } hast du gesagt: „{ $text }“
memory-day-format = d. MMMM y
memory-on-list = „{ $item }“ steht auf der { $list }
memory-ticked-off = „{ $item }“ ist auf der { $list } abgehakt
memory-more = Es gibt noch { $count } mehr. Frag nach einem Thema: „Was hast du dir zu … gemerkt?“
memory-unknown = Das weiß ich nicht. In dem, was du mir gesagt hast, finde ich dazu nichts.
memory-related = Ich weiß nur das, und vielleicht ist es nicht die Antwort:
memory-not-forgotten = Ich habe nichts vergessen, weil ich nicht weiß, was du meinst. Sag „vergiss“ und worum es geht.
memory-empty = Ich habe mir noch nichts gemerkt.
memory-nothing-said = In Ordnung. Es gibt nichts zu vergessen. Mit „rückgängig“ nimmst du eine Änderung zurück.
memory-forgotten-several = Ich habe { $count } Dinge vergessen. Mit „rückgängig“ bekommst du sie einen Tag lang zurück.
memory-this-one = Soll ich „{ $text }“ vergessen? Sag ja oder nein.
memory-forget-it = Ja, dies vergessen
memory-which =
    Ich habe noch nichts vergessen. Sag „vergiss“ und die Nummer dessen, was du meinst:
    { $memories }

## Comma-separated words that Muster recognises. They need not correspond between languages.

memory-words-keep-that = merk dir das, merke dir das, merk dir das mal, merk dir das gut, merk dir das bitte, merk's dir, bitte merken, vergiss das nicht, nicht vergessen, notier das, notiere das, notier dir das, schreib dir das auf
memory-words-please = bitte, also, und
memory-words-before-verb = ich, es, das, habe, hab, hast, darf, darfst
memory-words-asking = hast, kannst, warum, wie, was, wer
memory-words-forget-that = vergiss das, vergiss es, vergiss das wieder, vergiss es wieder
memory-words-dictating = merk dir dass, merke dir dass, merk dir, merke dir
memory-words-noting = behalte im kopf, behalt im kopf, nur zur info, fürs protokoll
memory-words-softening = bitte, mal, doch
memory-words-that = dass
memory-words-no-fact = wann, wie, wo, wer, ich brauche, wir brauchen
memory-words-adding = und, außerdem, ach und, ach ja, und noch was, noch was, übrigens
memory-words-joints = also, und
memory-words-causes = denn
memory-words-denying = nicht
memory-words-any-more = länger
memory-words-no-longer = nicht mehr
memory-words-having = hat jetzt, hat nun, hat inzwischen, trägt, braucht
memory-words-by-the-way = übrigens, nur zur info
memory-words-reasons = also, weil, denn, deshalb, dann
memory-words-limiting = aber, nicht, außer, nur, und, oder, wenn, falls, sobald, behalte
memory-words-may-forget = das kannst du vergessen, kannst du vergessen, kannst du das vergessen, du kannst das vergessen, du kannst es vergessen, das kannst du also vergessen, das kannst du wieder vergessen, das kannst du jetzt vergessen
memory-words-third-person = er, sie, es, ihn, seine, ihre, das ist
memory-words-what-is = was ist, wer ist, wann ist, wo ist, wie ist, wie heißt, wie lautet
memory-words-after-subject = nochmal, eigentlich
memory-words-answering = es ist, das ist, er heißt, sie heißt, sie lautet, er lautet
memory-words-he-is = er ist, sie ist
memory-words-he-wears = er hat, sie hat, er trägt, sie trägt, er hat eine, sie hat eine
memory-words-sizes = größe, schuhgröße, kleidergröße
memory-copula = ist
memory-words-company = mit, bei
memory-words-forget = vergiss, vergiss bitte
memory-words-everything = alles, das alles, dein gedächtnis
memory-words-told = was du weißt, was du dir gemerkt hast, was ich gesagt habe, was ich dir gesagt habe, was ich dir erzählt habe
memory-words-about = über, zu, zum, zur, von, vom
memory-words-changed = jetzt, nun, inzwischen, ab sofort, doch, stattdessen
memory-words-states = urlaub, stress, dienst, recht, ordnung, sorge, eile, diät, angebot, betrieb
memory-words-recalling = gemerkt, erinnerst, noch, gesagt, erzählt, notiert
memory-words-personal = ich, mein, meine, meinen, meinem, meiner, wir, unser, unsere, unseren, unserem
memory-words-apologies = entschuldigung, ach nein, nee, ne, quatsch, moment, halt, falsch, stimmt nicht
memory-words-restating = ich meinte, ich meine, korrektur
memory-words-afterthoughts = meinte ich, meine ich
memory-words-particles = doch, eigentlich, jetzt, erst, schon
memory-words-but = sondern
memory-words-pronouns = er, sie, es, das, wir, ich
memory-words-copulas = ist, sind, war, lautet, heißt
memory-words-it-is = ist es, ist das
memory-words-articles = der, die, das, den, dem, mein, meine, unser, unsere
memory-words-no-value = gut, egal, richtig, falsch, nichts, wichtig, ordnung, alles, was, wie, warum, du, fall, gegenteil, danke
memory-words-before-day = am, diesen, nächsten, jeden, kommenden
memory-words-relative-days = heute, morgen, übermorgen
memory-words-before-month = im
memory-words-before-time = um, gegen
memory-words-hours = eins, zwei, drei, vier, fünf, sechs, sieben, acht, neun, zehn, elf, zwölf
memory-words-hour-parts = halb, viertel nach, viertel vor
memory-words-clock = uhr
memory-words-colours = rot, grün, blau, gelb, schwarz, weiß, grau, braun, rosa, lila, silbern
