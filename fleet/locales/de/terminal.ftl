## `muster chat`

terminal-hello =
    Sag Muster, was zu tun ist. Ohne deine Zustimmung ändert sich nichts.
    /approvals zeigt, was wartet, /details die letzte Ausgabe; Strg-C hält eine Antwort an, Strg-D beendet.
terminal-leave = Strg-D beendet den Chat.
terminal-stopped = Angehalten.
terminal-working = Muster arbeitet
terminal-no-output = Es gibt keine Ausgabe zu zeigen.
terminal-folded = /details zeigt die Ausgabe.
terminal-nothing-waits = Nichts wartet auf deine Zustimmung.
terminal-checking = { $action }: Muster prüft, was sich ändern würde … (Strg-C hält es an)
terminal-cancelled = Angehalten. Nichts wurde getan.
terminal-destroys = { $title }. Das zerstört etwas.
terminal-yes-no = Zustimmen? [j/N]
terminal-type = Tippe { $challenge }, um zuzustimmen, oder nein:
terminal-more = … { $count } weitere Zeilen; /details zeigt alle.
terminal-undecided = Nicht entschieden. /approvals in `./muster chat` zeigt es wieder.
terminal-goes-on = Es läuft weiter. Das Ende steht hier und auf der Seite.
terminal-following = Der Lauf wird verfolgt; Strg-C lässt ihn weiterlaufen.
terminal-broke = Die Verbindung ist abgerissen; neuer Versuch …
terminal-found = Wieder verbunden.
terminal-lost = Der Agent wurde neu gestartet und hat diese Antwort verloren.
