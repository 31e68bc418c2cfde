page-run-finishing = Dieser Lauf wird abgebrochen. Die Änderung auf { $machines } lässt sich nicht gefahrlos anhalten und läuft erst zu Ende.
page-stop-waiting = Nicht mehr warten
