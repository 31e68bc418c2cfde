### The page's view of the drawer.

page-nav_letters = Briefe
page-letters-add = Briefe hinzufügen
page-letters-search = Briefe durchsuchen
page-no-letters = Noch keine Briefe
page-letters-help = Füge Rechnungen, Verträge und Briefe als PDF, Foto, Word-Datei oder E-Mail hinzu. Frag dann im Chat: „Wie hoch ist die Gasrechnung?“
page-letter-attached = { $name } ist an dieses Gespräch angehängt.
page-letter-keep = Unter „Briefe“ aufheben
page-letter-reading = Ich lese { $name } …
page-letter-kept = { $name } ist aufgehoben.
page-letter-known = Diese Datei ist schon aufgehoben, als { $name }.
page-letter-pages = { $count } Seiten
page-letter-pages_one = 1 Seite
page-letter-since = aufgehoben { $when }
page-letter-page = Seite { $page }
page-letter-recognised = Das wurde aus einem Bild gelesen. Prüfe die Zahlen im Original.
page-letter-download = Original herunterladen
page-letter-remove-sure = Endgültig löschen?
page-letter-removed = { $name } ist gelöscht.
page-action_keep_letter = Einen Brief aufheben
page-action_search_drawer = Briefe durchsuchen
page-action_remove_letter = Einen Brief löschen
