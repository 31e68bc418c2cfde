calculation-invalid = Das kann ich nicht ausrechnen.
calculation-invalid-remedy = Verwende Zahlen mit bis zu { $digits } Stellen, + - × / ^ und Klammern, und teile nicht durch 0.
talk-no-change = hat keinen Rechner geändert

talk-memory = Ich habe dir früher gesagt: { $text }
talk-before = Ich sagte eben: { $question } Deine Antwort: { $answer }
talk-manual = Antworte auf Deutsch und nur nach dieser Stelle im Handbuch von Muster, oder sag, dass es dort nicht steht: { $text }
talk-language = Sprache: Deutsch
talk-final = Kein Werkzeug passt. Antworte selbst.

## If a small model hands over a turn with such a word, Muster says how to ask for a reminder or a list.
talk-words-timer = *timer, eieruhr, erinner, erinnerung, weck, alarm, bescheid, klingel, vergessen, minute, stunde
talk-words-list = *liste, *zettel, setz, schreib, aufschreib, notier, brauch, *kauf, hak, abhak, streich, erledig, alle, ausgegangen, fehl
talk-words-undo = rückgängig, nimm das zurück
talk-words-clock = wie spät ist, wie spät es, wie viel uhr ist, wieviel uhr ist, ortszeit
