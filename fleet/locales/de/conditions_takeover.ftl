condition-stepped-down = Muster ist auf { $host }{ $url ->
        [none] {""}
       *[other] {" "}({ $url })
    } umgezogen, daher ist dieses nicht mehr aktiv und ändert nichts.
condition-stepped-down-remedy = Nutze das Muster auf { $host }. Falls es verloren ist oder nur eine Probe war: muster take-over
condition-trial-copy = Dieses Muster ist zur Probe wiederhergestellt: Es ändert keinen Rechner, überwacht nichts und sichert nicht.
condition-trial-copy-remedy = Lösche seinen Ordner, wenn du fertig bist. Soll es das aktive Muster werden: muster take-over
operation-take-over = Dieses Muster zum aktiven machen
take-over-plan = { $host ->
        [none] Jedes andere Muster dieser Rechner
       *[other] Das Muster auf { $host }
    } wird inaktiv. Dort hinzugefügte Rechner, Schlüssel und Einstellungen fehlen hier; um sie zu behalten, stelle stattdessen seine Sicherung wieder her.
condition-name-conflict = { $subject } führt zu einem anderen Gerät ({ $address }) statt zur Anwendung
condition-name-conflict-remedy = Schalte das Gerät aus oder benenne es um. Die Anwendung holt sich ihren Namen dann zurück.
fence-failed = Der frühere Steuerrechner { $host } liefert vielleicht noch alte Daten aus
fence-failed-remedy = Schalte den alten PC aus. Seine Stilllegung scheiterte an: { $parts }
