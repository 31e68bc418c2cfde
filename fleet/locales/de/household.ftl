# Was Muster fragt oder sagt, wenn es eine Bitte zum Haushalt nicht ganz gelesen hat.

household-unread = Ich kann { $words } nicht berücksichtigen und habe nichts geändert. Sag es mit anderen Worten, oder eins nach dem anderen.
household-without = Ich habe { $words } nicht verstanden und noch nichts geändert. Soll ich es ohne das machen?
household-second = { $words } ist eine eigene Bitte, darum habe ich nichts geändert. Sag eins nach dem anderen.
household-now = Ich habe noch nichts geändert. Soll ich { $words } jetzt ausführen?
household-unasked = Ich bin nicht sicher, ob du das ändern willst, und habe nichts geändert. Sag es mit anderen Worten.
household-only-you = Ich kann niemand anderen erinnern, wecken oder anschreiben, darum ist nichts gestellt. Sag „erinnere mich …“ für eine Erinnerung, die hier klingelt.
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
