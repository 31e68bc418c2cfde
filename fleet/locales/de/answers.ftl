## An approved call does not succeed

call-failed = Das ist fehlgeschlagen: { $reason }
call-not-run = Nicht ausgeführt: { $reason }
call-changed = Diese Aktion hat sich seit der Zustimmung geändert.
call-costs-more = Das hätte jetzt mehr Folgen, als die Vorschau nannte.
call-costs-more-remedy = Frag noch einmal.
call-target-gone = Das Ziel dieser Zustimmung gibt es nicht mehr.
call-target-gone-remedy = Frag noch einmal.
call-unavailable = Dieser Befehl steht gerade nicht zur Verfügung.
call-unavailable-remedy = Prüfe, ob Prefect läuft, und versuch es in einer halben Minute noch einmal.

## The clock

time-now = Es ist { $time } Uhr { $zone } am { $day }.
