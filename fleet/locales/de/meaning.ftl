meaning-choose =
    { $count ->
        [one] Meinst du das? Sag ja oder nein.
       *[other] Was meinst du?
    }
meaning-several = Das sind mehrere Aufträge, deshalb habe ich noch nichts getan. Bitte nenne sie einzeln.
meaning-no-request = Das habe ich nicht als Auftrag verstanden und nichts geändert.
meaning-partial = Ich habe nichts geändert, weil ich diesen Teil nicht umsetzen kann: { $words }. Sag es ohne ihn oder mit genauen Rechnern und Zeiten.
# $after is the word before it.
meaning-all-machines = { $after ->
        [auf] allen Rechnern
        [von] allen Rechnern
       *[other] alle Rechner
    }
meaning-except = { $machines } außer { $excluded }
meaning-reply-chat = Bei mir ist alles gut, und ich bin bereit. Frag mich jederzeit nach deinen Computern.
meaning-reply-create_key = Ein geheimer Schlüssel darf nicht im Gespräch stehen. Lege ihn in den Einstellungen der Seite an oder mit `./muster key`.
meaning-reply-transfer_snapshot = Dateien gehen nicht durch den Chat. Snapshots exportierst und importierst du auf der Seite, bei der Liste der Snapshots.
meaning-reply-idle = In Ordnung. Hier wartet nichts auf deine Antwort.
meaning-reply-cannot =
    Das kann ich nicht, soweit ich es verstehe. Ich kümmere mich um deine Rechner: Zustand, Ein- und Ausschalten, Updates, Pakete, Dienste, Konten, Jobs und Sicherungen. „Hilfe“ zeigt, wie du fragst.
    Für Passwörter, Netzwerk und Firewall, das Bearbeiten oder Kopieren von Dateien, Desktop-Sitzungen und andere Geräte habe ich keinen Befehl. Wenn es mit einem Shell-Befehl geht, sag „führe `BEFEHL` auf RECHNER aus“.

## When nothing is sure

doubt-cannot = Das kann ich nicht, soweit ich es verstehe.
meaning-otherwise = Weitere Möglichkeiten:
doubt-needs-model = Dafür braucht es ein Sprachmodell, das offene Fragen beantwortet. Wähle eines auf der Seite unter Modelle.
missed-request = Das habe ich nicht verstanden und nichts geändert. Sag es bitte in einem kurzen Satz.
missed-things = Ich bin nicht sicher, was du möchtest, und habe nichts geändert. Es gibt:
missed-forget = „{ $text }“ vergessen
missed-clock = Ich habe nicht verstanden, welche Uhrzeit du meinst. Frag zum Beispiel „wie spät ist es in Tokio?“
missed-chat =
    { $mood ->
        [weary] Oje, das klingt anstrengend.
        [glad] Das klingt schön!
       *[musing] Verstehe! Ich bin da, wenn du etwas brauchst.
    }
missed-remark = Notiert. Sag „ja“, wenn ich es mir auch als Tatsache merken soll.
doubt-sorry = Entschuldige, ich bin nicht sicher, was du brauchst.
doubt-words = { $words } habe ich nicht verstanden und deshalb noch nichts getan.
doubt-conditions = Das braucht deine Aufmerksamkeit und könnte damit zu tun haben:
doubt-look = { $about ->
        [attributes] Für { $machines } nachsehen: { $attributes }
        [events] Die Ereignisse für { $machines } zeigen
        [troubleshoot] Auf Fehler prüfen: { $machines }
       *[query] Den Zustand für { $machines } zeigen
    }
doubt-choice = { $intent ->
        [remember] Das Gesagte merken
        [withdraw] Die wartende Anfrage zurückziehen
       *[cannot] Nichts davon
    }

## Word lists

meaning-choice-words = nummer, nr, option, nimm
meaning-error-words = Fehler, Fehlermeldung, fehlgeschlagen, verweigert
meaning-complaint-words = warum, wieso, weshalb, nicht, los, kaputt
