history-head = { $count ->
        [one] Ein Eintrag
       *[other] { $count } Einträge
    } { $period }.
history-more = Ausgelassene ältere Einträge: { $count }. Frag nach einem kürzeren Zeitraum oder nach einem Namen.
history-incomplete = Das ist vielleicht unvollständig. Nicht ganz lesen konnte ich { $source ->
        [audit] das Audit-Log
        [runs] die Läufe
       *[events] die Ereignisse der Rechner
    }.
history-outcome = { $outcome ->
        [ok] erledigt
        [scheduled] geplant
        [failed] fehlgeschlagen
        [cancelled] abgebrochen
        [refused] verweigert
        [denied] abgelehnt
       *[started] gestartet
    }
