units-unfit = Ich kann „{ $quantity }“ nicht in „{ $to }“ umrechnen. Ich brauche zwei Einheiten derselben Art, etwa Tassen und Milliliter.
units-words-one = ein, eine, einen, einem, einer
units-words-and = und
units-words-of = an
units-words-minus = minus
units-words-factors = halbe=1/2, halbes=1/2, halber=1/2, halben=1/2, drittel=1/3, viertel=1/4, achtel=1/8, dutzend=12, dreiviertel=3/4, anderthalb=3/2, eineinhalb=3/2, zweieinhalb=5/2, hundert=100, tausend=1000

dates-unfit = Dieses Datum kann ich nicht berechnen. Nenne einen Tag wie „24. Dezember 2030“ oder eine Dauer wie „sechs Wochen“.
dates-until = Noch { $span } bis { $end }.
dates-since = { $span } seit { $start }.
dates-between = { $span } von { $start } bis { $end }.
dates-age = Wer { $year } geboren ist, wird dieses Jahr { $age } und ist bis zum Geburtstag { $before }.
dates-day = Das ist { $day }.
dates-shifted = Das ist { $day }, gerechnet ab { $start }.
dates-days = { $count } { $count ->
        [one] Tag
       *[other] Tage
    }
dates-weeks = { $count } { $count ->
        [one] Woche
       *[other] Wochen
    }
dates-months = { $count } { $count ->
        [one] Monat
       *[other] Monate
    }
dates-years = { $count } { $count ->
        [one] Jahr
       *[other] Jahre
    }
