page-logs_reveal = Passwörter anzeigen
page-logs_hide = Passwörter verbergen
page-logs_revealed = Muster hat vermerkt, dass du das gesehen hast. Neue Zeilen erscheinen, sobald du die Passwörter wieder verbirgst.
page-logs_denied = Dein Schlüssel darf keine Protokolle lesen.
page-logs_of-viewer = Protokolle für Betrachter
page-logs_reads = Liest Protokolle, in denen Passwörter stehen können
page-logs_reads-not = Liest keine Protokolle
