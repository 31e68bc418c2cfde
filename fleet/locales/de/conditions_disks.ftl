condition-disk-gone = die Platte { $disk } ist verschwunden
condition-disk-gone-remedy = Prüfe ihre Kabel oder tausche sie. Falls du sie entfernt hast: muster machine forget-disk { $machine } { $subject }
condition-disk-failing = die Platte { $disk } droht auszufallen (SMART)
condition-disk-failing-remedy = Sichere die Daten von { $machine } und tausche die Platte.
condition-disk-bad-sectors = die Platte { $disk } hat { $count ->
        [one] einen unlesbaren Sektor
       *[other] { $count } unlesbare Sektoren
    }
condition-disk-bad-sectors-remedy = Dateien können beschädigt sein. Sichere die Daten von { $machine } und tausche die Platte.
condition-disk-degrading = die Platte { $disk } hat { $count ->
        [one] einen neuen defekten Sektor oder Fehler
       *[other] { $count } neue defekte Sektoren oder Fehler
    }
condition-disk-degrading-remedy = Sichere die Daten von { $machine }. Tausche die Platte, wenn die Zahl weiter steigt; nach einer Woche ohne neue endet die Meldung.
condition-disk-worn = die Platte { $disk } { $what ->
        [sectors] hat { $count } ersetzte Sektoren
        [spare] hat nur noch { $percent } % ihrer Reserveblöcke
       *[wear] hat { $percent } % ihrer vorgesehenen Schreibleistung verbraucht
    }
condition-disk-worn-remedy = Sichere die Daten von { $machine } und plane den Tausch der Platte.
condition-disk-unreadable = die Platte { $disk } antwortet nicht auf SMART-Abfragen
condition-disk-unreadable-remedy = Sichere die Daten von { $machine } und prüfe die Kabel der Platte.
condition-disk-hot = die Platte { $disk } ist zu heiß{ $celsius ->
        [0] { "" }
       *[other] : { $celsius } °C
    }
condition-disk-hot-remedy = Reinige die Lüfter von { $machine } und gib der Platte mehr Luft oder einen Kühlkörper.
condition-disks-unwatched = die SMART-Daten der Platten werden nicht mehr gelesen
condition-disks-unwatched-remedy = Stelle den Collector wieder her: muster ansible playbook playbook.yaml --limit { $machine } --tags health
