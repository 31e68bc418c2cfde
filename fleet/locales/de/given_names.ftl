given-name-invalid =
    „{ $name }“ geht nicht als Name für { $of ->
        [file] eine Datei
        [key] einen Schlüssel
       *[snapshot] einen Snapshot
    }.
given-name-invalid-remedy =
    { $fault ->
        [empty] Gib einen Namen ein.
        [hidden] Lass Zeilenumbrüche und unsichtbare Zeichen weg.
        [reserved] Lass diese Zeichen weg: { $signs }
        [start] Beginne nicht mit einem Punkt oder Bindestrich.
       *[long] Wähle einen kürzeren.
    }
key-name-of-room = Der Name eines Schlüssels darf nicht auf @room enden, denn so heißen die Schlüssel der Räume.
