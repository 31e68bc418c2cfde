timer-title = { $named ->
        [1] Timer „{ $text }“ ({ $length })
       *[0] Timer ({ $length })
    }
reminder-title = { $named ->
        [1] Erinnerung „{ $text }“
       *[0] Erinnerung
    }
reminder-moment = { $which ->
        [today] heute
        [tomorrow] morgen
       *[other] am { $day }
    } um { $time }
reminder-repeats = { $rule }, das nächste Mal { $first }
reminder-yearly = jedes Jahr am { $day } um { $time }
reminder-line = { $what }, { $when }.
reminder-line-soon = { $what }, in { $left }, { $when }.
timer-line-soon = { $what }, noch { $left }, endet { $when }.
reminder-line-ringing = { $what }, klingelt gerade.

reminder-set = Gestellt: { $line }
timer-set = Gestartet: { $what }, endet { $when }.
reminder-changed = Geändert: { $line }
reminder-cancelled = Gelöscht: { $what }.
reminder-dismissed = Ausgeschaltet: { $what }.
reminder-stays = Sie klingelt weiterhin { $when }.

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
reminder-which-time = Um wie viel Uhr? Noch ist nichts gestellt.
reminder-which = Mehrere passen, darum habe ich nichts geändert. Sag es noch einmal mit dem Namen oder der Zeit:
reminder-none = { $others ->
        [0] Es ist kein Timer und keine Erinnerung gestellt.
       *[other] So einen Timer oder so eine Erinnerung gibt es nicht. Es gibt nur:
    }
reminder-change-what = Ich habe nichts geändert.
reminder-change-what-remedy = Nenne die neue Zeit oder den neuen Text, etwa „verschiebe die Erinnerung Zahnarzt auf Freitag um 9“.
reminder-time-unclear = Ich kann „{ $text }“ nicht als Zeit lesen, darum wurde nichts gestellt oder geändert.
reminder-time-unclear-remedy = Sag es etwa so: „in 20 Minuten“, „morgen um halb acht“ oder „jeden Montag um 9“. Eine Erinnerung wiederholt sich höchstens stündlich.
reminder-too-many = Es sind { $most } Timer und Erinnerungen gestellt, mehr geht nicht.
reminder-too-many-remedy = Lösche zuerst eine davon.
reminder-too-long = Der Text hat mehr als { $most } Zeichen, darum wurde nichts gestellt oder geändert.
reminder-too-long-remedy = Kürze ihn.
timer-too-long = Ein Timer läuft einmal und höchstens 24 Stunden.
timer-too-long-remedy = Bitte stattdessen um eine Erinnerung.
reminder-unknown = So einen Timer oder so eine Erinnerung gibt es nicht.
reminder-unknown-remedy = Vielleicht wurde der Eintrag gelöscht oder ausgeschaltet. Lass dir die Liste neu zeigen.
reminder-untrusted = Text aus einer Datei, von einem Rechner oder aus einem anderen Programm kann keinen Timer und keine Erinnerung stellen oder ändern.
reminder-untrusted-remedy = Bitte selbst im Chat darum, etwa mit „erinnere mich um 5 an den Müll“.

## Comma-separated words that Muster recognises. They need not correspond between languages.

timer-nouns = timer, timern, eieruhr, kurzzeitwecker
reminder-nouns = erinnerung, erinnerungen, wecker, alarm
reminder-all-words = alle, allen, beide, alles
reminder-last-words = letzte, letzten, neueste
reminder-vague-words = der, die, das, den, dem, mein, meine, meinen, meinem, unsere, ein, eine, einen, ihn, sie, es, an, ans, für, fürs, zum, zur, vom, von, wegen, namens, und
reminder-opening-words = daran, dran, dass, an, ans, bitte, wegen, für, mal
reminder-kept-words = an, ans, dass, wegen
reminder-closing-words = daraus, draus, daran, dran, bitte, danke
reminder-joining-words = daran, dran, dass
reminder-negating-words = nicht, nie
reminder-purpose-words = für
reminder-occasion-words = abend, nacht
reminder-holiday-words = weihnachten, heiligabend, ostern, silvester, wochenende
reminder-qualifier-words = später, nachher, gleich, irgendwann, bald, jeden, jede, alle, zweiten, zweite, dritten, letzten, ersten, vor, nach, bis, außer, oder, nicht, zwischen, halb, viertel, nächste, woche, monat
reminder-question-words = dich, euch, was, wer, wo, warum, wie, welche, welcher, ob, nicht, nochmal
reminder-recalling-words = wann, wenn
reminder-foreign-words = deine, dienst, nicht, kein, keinen, keine, nie, wie, was, welche, warum, ist, sind, ich, du, wir, auf, mit, lösch, lösche, stopp, stoppe, stell, stelle, setz, setze, starte, mach, ändere, verschiebe, verschieb, verlängere, zeig, zeige
reminder-about-words = an, ans, für, fürs, zum, zur, vom, von, wegen, namens, um, dass
reminder-next-words = nächste, nächster, nächsten
reminder-ringing-words = klingelnden, klingelnde
reminder-alarm-words = wecker, alarm
reminder-amending-words = nein, nee, ach, doch, lieber, besser, eigentlich, mach, ich meinte, ich meine, sagen wir, erst, schon
reminder-undoing-words = lösch das, lösche das, lösch ihn, lösch sie, vergiss es, rückgängig, das rückgängig
