# Die Listen des Haushalts.
lists-name-shopping = Einkaufsliste
lists-name-todo = To-do-Liste
lists-name-other = Liste { $name }

lists-add = Ich habe { $items } auf die { $list } gesetzt.
lists-add-needless = Schon auf der { $list }: { $items }.
lists-tick = Ich habe { $items } auf der { $list } abgehakt.
lists-tick-needless = Auf der { $list } schon abgehakt: { $items }.
lists-untick = Ich habe { $items } wieder auf die { $list } gesetzt.
lists-untick-needless = Auf der { $list } noch offen: { $items }.
lists-remove = Ich habe { $items } von der { $list } entfernt.
lists-replace = Ich habe auf der { $list } „{ $old }“ durch { $items } ersetzt.
lists-missing = Auf der { $list } habe ich { $items } nicht gefunden.
lists-rivals = Auf der { $list } stehen { $items }. Daran habe ich nichts geändert: Sag es noch einmal mit dem ganzen Namen.
lists-found = Auf der { $list }: { $items }.
lists-contents = Auf der { $list }:
lists-all-ticked = Auf der { $list } ist alles abgehakt.
lists-none-ticked = Auf der { $list } ist nichts abgehakt.
lists-empty = Die { $list } ist leer.
lists-overview = { $count ->
    [0] Es gibt noch keine Liste. Sag „setz Milch auf die Einkaufsliste“.
   *[other] Deine Listen:
  }
lists-item-ticked = { $item } (abgehakt)
lists-items-on = { $items } auf der { $list }
lists-line = { $list }: { $count } offen

lists-clear-which = Ich habe nichts entfernt. Sag „leere die { $list }“, um sie zu leeren.
lists-no-items = Es wurde kein Eintrag genannt, also ist nichts geändert.
lists-no-items-remedy = Sag zum Beispiel „setz Milch auf die Einkaufsliste“.
lists-unclear-item = Keine Liste wurde geändert: Ich weiß nicht, welcher Eintrag mit „{ $words }“ gemeint ist.
lists-unclear-item-remedy = Nenne jeden Eintrag. Wenn einer wirklich so heißt, setz ihn in Anführungszeichen.
lists-unclear-name = Keine Liste wurde geändert: Ich weiß nicht, welche Liste mit „{ $name }“ gemeint ist.
lists-unclear-name-remedy = Nenne sie, zum Beispiel „die Einkaufsliste“.
lists-replace-one = Keine Liste wurde geändert: Ich ersetze immer nur einen Eintrag.
lists-long-item = Nichts wurde hinzugefügt: Ein Eintrag hat höchstens { $most } Zeichen.
lists-long-item-remedy = Kürze ihn, oder trenne mehrere Einträge mit Kommas.
lists-long-name = Nichts wurde hinzugefügt: Der Name einer Liste hat höchstens { $most } Zeichen.
lists-long-name-remedy = Wähle einen kürzeren Namen.
lists-full = Nichts wurde hinzugefügt: Eine Liste fasst höchstens { $most } offene Einträge.
lists-full-remedy = Hake einige ab, entferne sie, oder beginne eine weitere Liste.
lists-too-many = Nichts wurde hinzugefügt: Es kann höchstens { $most } Listen geben.
lists-too-many-remedy = Leere eine Liste, die du nicht mehr brauchst.
lists-item-gone = Dieser Eintrag steht nicht mehr auf der Liste.
lists-item-gone-remedy = Vielleicht hat ihn gerade jemand entfernt. Füge ihn wieder hinzu, wenn du ihn brauchst.
lists-tainted = Keine Liste wurde geändert, weil für diese Antwort fremder Text gelesen wurde.
lists-tainted-remedy = Sag es selbst: „setz … auf die Einkaufsliste“.

# Wörter, die Muster erkennt. Es zählen die aller Sprachen.
lists-words-nouns = liste
lists-words-endings = liste, einkaufszettel
lists-words-shopping = einkauf, einkaufs, einkaufen, einkäufe, einkaufszettel
lists-words-todo = aufgaben
lists-words-common = pack, wunsch
lists-words-definite = die, der, den, dem, meine, meiner, meinen, meinem, mein, unsere, unserer, unseren, unserem, unser
lists-words-indefinite = eine, einer, neue, neuen
lists-words-articles = der, die, das, den, etwas
lists-words-joints = und auch noch, und auch, und noch, und, sowie
lists-words-pairs = süß und sauer
lists-words-plurals = n, en, e, s
lists-words-vague = es, das, dies, diese, sie, ihn, die, den, etwas, was, alles, alle, beides, beide, davon, zutaten, sachen, einträge, wer, ich, mich, dinge, zeug, dieses, andere, anderen
lists-words-noise = ein, eine, der, meine, unsere, aus, leer, auf, ab, an, zu, von, für, mit, und, oder, da, hier, dazu, dafür, drauf, auch, noch, mehr, wieder, jetzt, bitte, ja, nein, danke, ist, sind, liste
lists-words-openings = erinnere, erinner, außer, aber, sondern, stattdessen, dann
lists-words-questions = was, wie, warum, welche, wer, wann, soll, ob, wenn, vielleicht, zutaten, alles
lists-words-clauses = nicht, nichts, kein, keine, keinen, nie, ich, du, wir
lists-words-foreign = maschinen, rechner, knoten, paket, programm, dienst, dienste, prozess, benutzer, nutzer, gruppen, sicherungs, modell, datei, erinnerungs, befehls, folgende, folgenden, obige, obigen, ganze, von, auf, zu, zur, und, die, der
