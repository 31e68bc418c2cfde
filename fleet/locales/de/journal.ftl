fact-journal = Das Protokoll von { $machines } lesen
journal-empty = Das Protokoll von { $machine } ist leer.
journal-no-match = Im Protokoll von { $machine } steht nichts dergleichen.
journal-summary =
    Von { $count ->
        [one] der letzten Zeile
       *[other] den letzten { $count } Zeilen
    } im Protokoll von { $machine } { $errors ->
        [0] meldet keine einen Fehler
        [one] meldet eine einen Fehler
       *[other] melden { $errors } Fehler
    }.
    { $lines }
journal-no-date = Das Datum { $date } gibt es nicht.
journal-no-date-remedy = Schreib es als 2026-01-31 oder 2026-01-31 18:00.
