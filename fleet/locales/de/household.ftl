# Was Muster fragt oder sagt, wenn es eine Bitte zum Haushalt nicht ganz gelesen hat.

household-unread = Ich kann { $words } nicht berücksichtigen und habe nichts geändert. Sag es mit anderen Worten, oder eins nach dem anderen.
household-without = Ich habe { $words } nicht verstanden und noch nichts geändert. Soll ich trotzdem { $calls }?
household-action = { $tool ->
    [set_timer] einen Timer starten
    [set_reminder] eine Erinnerung stellen
    [change_reminder] die Zeit ändern
    [cancel_reminder] es löschen
    [skip_reminder] es einmal auslassen
    [pause_timer] den Timer anhalten
    [resume_timer] den Timer weiterlaufen lassen
    [add_to_list] es auf die Liste setzen
    [remove_from_list] es von der Liste nehmen
    [tick_off] es abhaken
    [untick] den Haken zurücknehmen
    [clear_list] die Liste leeren
    [clear_ticked] das Abgehakte entfernen
    [undo_household] die letzte Änderung zurücknehmen
   *[other] den Rest beantworten
}
household-shall-i = Ich habe noch nichts geändert. Soll ich { $calls }?
household-second = { $words } ist eine eigene Bitte, darum habe ich nichts geändert. Sag eins nach dem anderen.
household-now = Ich habe noch nichts geändert. Soll ich { $words } jetzt ausführen?
household-unasked = Ich bin nicht sicher, ob du das ändern willst, und habe nichts geändert. Sag es mit anderen Worten.
household-only-you = Erinnern oder anschreiben kann ich nur eingeladene Personen, in einem eigenen Satz, darum ist nichts gestellt. Sag „erinnere mich …“ für eine Erinnerung, die hier klingelt.
household-which-items = { $tool ->
    [add_to_list] Was soll auf die Liste?
    [remove_from_list] Was soll von der Liste?
   *[other] Welche Einträge meinst du?
}
household-these-items = Meinst du { $items }?
household-which-list = Wie soll die Liste heißen?
household-which-unit = In welche Einheit?
household-dropped = Gut, ich habe nichts geändert.
household-too-long = Das sind mehr als { $most } Zeichen, darum habe ich nichts geändert. Sag es in mehreren Teilen.

## Steht vor „und um fünf …“, um es wie die Bitte davor zu lesen.

household-remind-me = erinnere mich
household-wake-me = weck mich
