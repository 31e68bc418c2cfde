operation-add-user = Den Benutzer { $user } auf { $machines } anlegen{ $sudo ->
    [1] , mit sudo
   *[other] {""}
}
operation-remove-user = Den Benutzer { $user } von { $machines } entfernen{ $delete_home ->
    [1] {" "}und sein Home-Verzeichnis löschen
   *[other] {""}
}
user-plan-more = { $first }; { $rest }
user-plan-create = legt das Konto an, ohne Passwort
user-plan-adopt = gibt ihm den vorhandenen Ordner { $home } mit allen Dateien
user-plan-keys = lässt { $keys } zu
user-plan-sudo = lässt es ohne Passwort root werden
user-plan-nothing = hat das alles schon
user-plan-absent = hat diesen Benutzer nicht
user-plan-remove = entfernt das Konto{ $count ->
    [0] {""}
    [one] , beendet seinen Prozess
   *[other] , beendet seine { $count } Prozesse
}{ $fate ->
    [deleted] {" "}und LÖSCHT { $home }
    [kept] {" "}und behält { $home }
   *[none] {""}
}
user-reserved = Auf { $machine } gehört { $user } dem System, Muster oder einem Verzeichnisdienst.
user-reserved-remedy = Wähle einen anderen Namen. Für die Anmeldung als root oder Admin gibt es: muster ssh-key add
user-busy = { $user } ist auf { $machine } angemeldet oder hat dort Prozesse ({ $count }).
user-busy-remedy = Warte, bis sie enden, oder beende sie mit --end-sessions.
user-home-has-mounts = Auf { $machine } würde { $user } alles gehören, was unter { $mounts } eingehängt ist.
user-home-has-mounts-remedy = Hänge es aus, lege den Benutzer an und hänge es wieder ein.
result-user-added = { $detail } hat jetzt ein Konto auf { $machine }.
result-user-changed = Das Konto { $detail } auf { $machine } hat jetzt den neuen Zugang.
result-user-unchanged = Nichts geändert: { $detail } hat dieses Konto auf { $machine } schon.
result-user-removed = Der Benutzer { $detail } ist von { $machine } entfernt.
result-user-absent = Nichts geändert: { $machine } hat keinen Benutzer { $detail }.
result-note-key-refused = Der Schlüssel wird abgelehnt für { $detail }.
result-note-key-untested = Muster konnte die Anmeldung nicht prüfen; probiere sie von deinem Computer aus.
result-note-user-no-key = Es hat noch keinen SSH-Schlüssel, also kann sich niemand damit anmelden.
result-note-user-home-kept = { $detail } bleibt erhalten.
result-note-user-home-deleted = { $detail } ist gelöscht.

operation-remove-user-key = Einen SSH-Schlüssel von { $user } auf { $machines } entfernen
user-plan-remove-key = entfernt { $key }
user-plan-no-such-key = der Benutzer hat diesen Schlüssel nicht
user-key-foreign = Auf { $machine } stammt dieser Schlüssel von { $user } nicht aus `user add` und ist noch da.
user-key-foreign-remedy = Entferne ihn aus common_users in deinem Inventar oder aus ~/.ssh/authorized_keys des Benutzers.
result-user-key-removed = Mit dem Schlüssel kann sich auf { $machine } niemand mehr als { $detail } anmelden.
result-user-key-absent = Nichts geändert: { $detail } hat diesen Schlüssel auf { $machine } nicht.

fact-accounts = Die Konten auf { $machines } zeigen
accounts-summary = Konten auf { $machine }: { $names }.
accounts-one =
    { $count ->
        [0] { $user } hat kein persönliches Konto auf { $machine }.
       *[other] { $user } hat ein Konto auf { $machine }.
    }
fact-keys = Die SSH-Schlüssel auf { $machines } zeigen
keys-summary =
    { $count ->
        [0] Kein SSH-Schlüssel darf sich auf { $machine } anmelden.
        [one] Ein SSH-Schlüssel darf sich auf { $machine } anmelden, als { $names }.
       *[other] { $count } SSH-Schlüssel dürfen sich auf { $machine } anmelden, als { $names }.
    }
