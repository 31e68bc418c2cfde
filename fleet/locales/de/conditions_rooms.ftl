condition-room-deaf = Der Raum { $subject } hört nichts: { $state ->
        [off] Sein PC antwortet nicht
        [stopped] Es liegt an Muster, nicht an seinem Mikrofon
       *[deaf] Sein Mikrofon funktioniert nicht
    }
condition-room-deaf-consequence = der Raum { $subject } hört nichts
condition-room-deaf-remedy = { $state ->
        [off] Prüfe Strom und Netzwerk des PCs.
        [stopped] Den Grund zeigt: muster room list
       *[deaf] Prüfe Stecker und Stummtaste, dann: muster room test { $subject }
    }
condition-room-silent = Der Raum { $subject } kann weder sprechen noch klingeln: Sein Lautsprecher funktioniert nicht
condition-room-silent-remedy = Prüfe den Stecker, dann: muster room test { $subject }
condition-room-without-machine = Der PC des Raums { $subject } ist ausgemustert
condition-room-without-machine-remedy = Nenne einen anderen: muster room add { $subject } --on MACHINE. Oder: muster room remove { $subject }
remedy-rooms = Räume
