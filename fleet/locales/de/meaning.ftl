meaning-choose =
    { $count ->
        [one] Meinst du das? Sag ja oder nein.
       *[other] Was meinst du? Sag die Nummer oder nein.
    }
meaning-several =
    { $count ->
        [0] Das sind mehrere Aufträge, deshalb habe ich noch nichts getan. Bitte nenne sie einzeln.
       *[other] Das sind mehrere Aufträge, deshalb habe ich noch nichts getan. Wähle einen und nenne danach die übrigen.
    }
meaning-no-request =
    { $count ->
        [0] Das habe ich nicht als Auftrag verstanden und nichts geändert.
       *[other] Das habe ich nicht als Auftrag verstanden und nichts geändert. Ich kann stattdessen:
    }
meaning-partial = Ich habe nichts geändert, weil ich diesen Teil nicht umsetzen kann: { $words }. Sag es ohne ihn oder mit genauen Rechnern und Zeiten.
meaning-ignored = Nicht berücksichtigt: { $words }.
meaning-all-machines = alle Rechner
meaning-except = { $machines } außer { $excluded }
meaning-reply-chat = Bei mir ist alles gut, und ich bin bereit. Frag mich jederzeit nach deinen Computern.
meaning-reply-create_key = Ein geheimer Schlüssel darf nicht im Gespräch stehen. Lege ihn in den Einstellungen der Seite an oder mit `./muster key`.
meaning-reply-transfer_snapshot = Dateien gehen nicht durch den Chat. Snapshots exportierst und importierst du auf der Seite, bei der Liste der Snapshots.

## Word lists

meaning-choice-words = nummer, nr, option, nimm
meaning-error-words = Fehler, Fehlermeldung, fehlgeschlagen, verweigert
meaning-complaint-words = warum, wieso, weshalb, nicht, los, kaputt
