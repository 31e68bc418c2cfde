### The drawer of kept letters.

drawer-kept = { $name } liegt in der Ablage. Du kannst in jedem Gespräch danach fragen.
drawer-known = Diese Datei liegt schon in der Ablage, als { $name }.
drawer-remove = { $name } aus der Ablage löschen
drawer-removed = { $name } ist aus der Ablage gelöscht.
drawer-nothing-attached = An dieses Gespräch ist keine Datei angehängt.
drawer-nothing-attached-remedy = Hänge eine mit dem Knopf neben dem Textfeld an, oder füge sie unter „Briefe“ hinzu.
drawer-tainted = Ich hebe eine Datei nur auf, wenn du selbst darum bittest.
drawer-tainted-remedy = Sag „heb diesen Brief auf“.
drawer-not-in-rooms = Briefe sind privat, deshalb lese ich sie in einem Raum nicht vor.
drawer-full = Die Ablage ist voll: Sie fasst { $count } Briefe.
drawer-full-remedy = Entferne einige unter „Briefe“.
drawer-unknown = Diesen Brief gibt es in der Ablage nicht.
drawer-unknown-remedy = Unter „Briefe“ siehst du alle.
drawer-lost = Die Datei von { $name } fehlt oder ist beschädigt. Nur ihr Text ist noch da.
drawer-lost-remedy = Füge die Datei noch einmal hinzu, oder hole sie aus einer Sicherung zurück.
drawer-listing = { $count ->
        [0] Die Ablage ist leer. Hänge eine Datei an, und sag „heb diesen Brief auf“.
        [one] In der Ablage liegt ein Brief:
       *[other] In der Ablage liegen { $count } Briefe. Die letzten { $shown }:
    }

## Answers.

drawer-source = { $name }, Seite { $page }
drawer-recognised = Das wurde aus einem Bild gelesen. Prüfe die Zahlen im Original.
drawer-not-found = Dazu habe ich in der Ablage nichts gefunden.
drawer-no-value = Darauf habe ich keine Antwort gefunden. Das kommt am nächsten:
drawer-missing = Dazu habe ich keinen Brief gefunden, in dem „{ $thing }“ vorkommt. Das kommt am nächsten:
drawer-no-sum = Ich habe nicht für jedes einen eigenen Betrag gefunden und deshalb nichts addiert.
drawer-sum = Diese { $count } Beträge ergeben zusammen { $total }:
drawer-too-many = Das sind mehr als { $count } Beträge.
drawer-too-many-remedy = Frag nach weniger, etwa nach denen eines Jahres.
drawer-how-much = wie viel { $thing }
drawer-no-deadline = In { $name } habe ich kein Datum gefunden, das noch bevorsteht. Sag mir, wann ich dich erinnern soll.
drawer-reminder = { $name }, fällig am { $day }
drawer-invented = Das Sprachmodell hat eine Zahl genannt, die nicht in der Datei steht. Deshalb ist hier der Text selbst.
