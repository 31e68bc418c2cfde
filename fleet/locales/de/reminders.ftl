timer-title = { $named ->
        [1] Timer „{ $text }“ ({ $length })
       *[0] Timer ({ $length })
    }
reminder-title = { $named ->
        [1] Erinnerung „{ $text }“
       *[0] Erinnerung
    }
alarm-title = { $named ->
        [1] Wecker „{ $text }“
       *[0] Wecker
    }
reminder-repeats = { $rule }, das nächste Mal { $first }
reminder-line = { $what }, { $when }.
reminder-line-soon = { $what }, in { $left }, { $when }.
timer-line-soon = { $what }, noch { $left }, endet { $when }.
reminder-line-ringing = { $what }, klingelt gerade.
timer-is-paused = angehalten, noch { $left }

reminder-set = Gestellt: { $line }
timer-set = Gestartet: { $what }, endet { $when }.
reminder-changed = Geändert: { $line }
reminder-cancelled = Gelöscht: { $what }.
reminder-dismissed = Ausgeschaltet: { $what }.
reminder-stays = Es klingelt weiterhin { $when }.
reminder-moved-once = Einmalig klingelt es { $rings }.
reminder-skipped = Ausgelassen: { $what }, { $rings }.
timer-paused = Angehalten: { $what }, noch { $left }.
timer-resumed = Läuft weiter: { $line }

reminder-day = { $which ->
        [today] heute
        [tomorrow] morgen
       *[other] { $day }
    }
reminder-agenda-day = Für { $day }:
reminder-agenda-free-day = Für { $first } steht keine Erinnerung an.
reminder-agenda-free-days = Von { $first } bis { $last } steht keine Erinnerung an.
reminder-agenda-free-hours = Für { $first } steht von { $start } bis { $end } keine Erinnerung an.
reminder-agenda-past = Das weiß ich nicht. Ich behalte nur Erinnerungen, die noch anstehen.
reminder-agenda-unknown = { $similar ->
        [0] Das weiß ich nicht. Es steht in keiner Erinnerung.
       *[other] Genau das steht in keiner Erinnerung. Am ähnlichsten ist:
    }
reminder-agenda-unclear = Ich kann „{ $text }“ nicht als Tag lesen. Welchen Tag oder welche Woche meinst du?

timer-rings = { $named ->
        [1] Dein Timer „{ $text }“ ist abgelaufen ({ $length }).
       *[0] Dein Timer ist abgelaufen ({ $length }).
    }
reminder-rings = { $named ->
        [1] Erinnerung: „{ $text }“.
       *[0] Das ist deine Erinnerung.
    }
reminder-late = { $said } Das kommt verspätet: Es war { $when } fällig.

timer-when = Für wie lange? Noch läuft kein Timer.
reminder-when = Wann soll ich dich erinnern? Noch ist nichts gestellt.
reminder-when-for = Wann soll die Erinnerung { $for_whom } klingeln? Noch ist nichts gestellt.
reminder-period-unread = Ich kann { $words } nicht als Tag oder Zeit lesen und würde darum etwas anderes beantworten. Welchen Tag oder Zeitraum meinst du?
reminder-on-the = am { $day }
reminder-time-in = { $time } { $place } Zeit
reminder-which = Mehrere passen, darum habe ich noch nichts geändert. Was davon meinst du?
reminder-which-ring = { $what } klingelt { $rings }. Welche dieser Zeiten meinst du?
reminder-text-or-time = „{ $words }“ könnte zur Zeit gehören, darum ist noch nichts gestellt. Ist die Zeit „{ $when }“ und der Text „{ $text }“? Sag ja, oder nenne die ganze Zeit.
reminder-renamed-to-time = „{ $text }“ enthält eine Zeit, darum habe ich noch nichts geändert. Ist das nur der neue Text? Sag ja, oder bitte mich ums Verschieben.
reminder-time-unread = Ich kann „{ $words }“ keiner Zeit zuordnen, darum ist noch nichts gestellt. Wann genau soll es klingeln?
reminder-none = { $others ->
        [0] Es ist kein Timer und keine Erinnerung gestellt.
       *[other] So einen Timer oder so eine Erinnerung gibt es nicht. Es gibt nur:
    }
reminder-change-what = { $what } ist noch unverändert. Was ist die neue Zeit?
reminder-too-many = Es sind { $most } Timer und Erinnerungen gestellt, mehr geht nicht.
reminder-too-many-remedy = Lösche zuerst eine davon.
reminder-too-long = Der Text hat mehr als { $most } Zeichen, darum wurde nichts gestellt oder geändert.
reminder-too-long-remedy = Kürze ihn.
timer-too-long = Ein Timer läuft einmal und höchstens 24 Stunden.
timer-too-long-remedy = Bitte stattdessen um eine Erinnerung.
timer-too-short = So lange läuft der Timer nicht mehr, darum habe ich nichts geändert.
timer-too-short-remedy = Zieh weniger ab, oder lösche ihn.
timer-not-running = Nur ein laufender Timer lässt sich anhalten, darum habe ich nichts geändert.
timer-not-running-remedy = Eine Erinnerung kannst du verschieben, auslassen oder löschen.
timer-not-paused = So ein Timer ist nicht angehalten, darum habe ich nichts geändert.
reminder-no-series = Auslassen geht nur bei einer wiederkehrenden Erinnerung, darum habe ich nichts geändert.
reminder-no-series-remedy = Verschiebe oder lösche diese stattdessen.
reminder-not-then = Zu „{ $day }“ klingelt sie nicht, darum wurde nichts ausgelassen.
reminder-several-times = Sie klingelt mehrmals am Tag, darum habe ich nichts geändert.
reminder-several-times-remedy = Nenne alle neuen Zeiten, etwa „jeden Tag um 8 und um 18 Uhr“, oder den einen Termin, etwa „morgen um 7“.
reminder-too-often = Eine Erinnerung wiederholt sich höchstens stündlich, darum wurde nichts gestellt oder geändert.
reminder-too-often-remedy = Nenne einen größeren Abstand, oder stell einen Timer.
reminder-unknown = So einen Timer oder so eine Erinnerung gibt es nicht.
reminder-unknown-remedy = Vielleicht wurde der Eintrag gelöscht oder ausgeschaltet. Lass dir die Liste neu zeigen.
reminder-untrusted = Text aus einer Datei, von einem Rechner oder aus einem anderen Programm kann keinen Timer und keine Erinnerung stellen oder ändern.
reminder-untrusted-remedy = Bitte selbst im Chat darum, etwa mit „erinnere mich um 5 an den Müll“.

## Comma-separated words that Muster recognises. They need not correspond between languages.

timer-nouns = timer, timern, eieruhr, kurzzeitwecker
reminder-nouns = erinnerung, erinnerungen, wecker, alarm
reminder-all-words = alle, allen, beide, alles
reminder-plural-words = erinnerungen
reminder-last-words = letzte, letzten, neueste
reminder-vague-words = der, die, das, den, dem, mein, meine, meinen, meinem, unsere, ein, eine, einen, ihn, sie, es, an, ans, für, fürs, zum, zur, vom, beim, von, mit, wegen, namens, und
reminder-opening-words = daran, dran, dass, an, ans, bitte, wegen, für, mal
reminder-kept-words = an, ans, dass, wegen
reminder-governing-words = an
reminder-compounding = ja
reminder-case-endings = e, em, en, er, das, ein, ich
reminder-closing-words = daraus, draus, daran, dran, bitte, danke
reminder-joining-words = daran, dran, dass
reminder-negating-words = nicht, nie
reminder-qualifier-words = später, nachher, gleich, irgendwann, bald, jeden, jede, alle, zweiten, zweite, dritten, letzten, ersten, vor, nach, bis, außer, oder, nicht, zwischen, halb, viertel, nächste, woche, monat
reminder-question-words = dich, euch, was, wer, wo, warum, wie, welche, welcher, ob, nicht, nochmal
reminder-recalling-words = wann, wenn
reminder-foreign-words = deine, dienst, nicht, kein, keinen, keine, nie, wie, was, welche, warum, ist, sind, ich, du, wir, auf, mit, lösch, lösche, stopp, stoppe, stell, stelle, setz, setze, starte, mach, ändere, verschiebe, verschieb, verlängere, zeig, zeige
reminder-about-words = an, ans, für, fürs, zum, zur, vom, von, wegen, namens, um, dass
reminder-later = später
reminder-earlier = früher
reminder-next-words = nächste, nächster, nächsten
reminder-ringing-words = klingelnden, klingelnde
reminder-alarm-words = wecker, alarm
reminder-amending-words = nein, nee, ach, doch, lieber, besser, eigentlich, mach, ich meinte, ich meine, sagen wir, erst, schon
reminder-cancelling-words = lösch das, lösche das, lösch ihn, lösch sie
reminder-agreeing-fillers = bitte, gern, gerne, genau, mach, das, so, stimmt, richtig
reminder-places = erste=1, ersten=1, zweite=2, zweiten=2, dritte=3, dritten=3, vierte=4, vierten=4
reminder-day-adjectives = heutig=heute, morgig=morgen
reminder-endings = s=, es=, en=, en=e, eln=el, ern=er, er=, ine=in, ote=ot, unde=und
