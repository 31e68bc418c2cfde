admin-title-save_snapshot = Gespräche und Gedächtnis als Snapshot { $name } speichern; ein gleichnamiger wird ersetzt
admin-title-load_snapshot = { $count ->
    [0] Gespräche und Gedächtnis durch den Snapshot { $name } ersetzen
   *[other] Gespräche und Gedächtnis durch den Snapshot { $name } ersetzen; das betrifft { $people }
  }
admin-title-delete_snapshot = Den Snapshot { $name } löschen
admin-title-set_debug =
    { $enabled ->
        [1] Den Debug-Modus einschalten
       *[0] Den Debug-Modus ausschalten
    }
admin-title-test_notifications = Eine Testnachricht senden
admin-title-rename_machine = { $machine } in { $name } umbenennen
operation-rename-machine = { admin-title-rename_machine }
admin-snapshots =
    { $count ->
        [0] Es gibt keine Snapshots.
        [one] Es gibt einen Snapshot:
       *[other] Es gibt { $count } Snapshots:
    }
admin-no-snapshot = Es gibt keinen Snapshot { $name }.
admin-no-snapshot-remedy = „Welche Snapshots gibt es“ zeigt ihre Namen.
admin-saved = Der Snapshot { $name } ist gespeichert.
admin-loaded = Der Snapshot { $name } ist geladen. Der vorige Zustand ist als { $before } gespeichert.
admin-load-lost_messages = { $count ->
    [one] 1 Nachricht verloren
   *[other] { $count } Nachrichten verloren
  }
admin-load-lost_memories = { $count ->
    [one] 1 Notiz verloren
   *[other] { $count } Notizen verloren
  }
admin-load-returning_messages = { $count ->
    [one] 1 frühere Nachricht wieder da
   *[other] { $count } frühere Nachrichten wieder da
  }
admin-load-returning_memories = { $count ->
    [one] 1 frühere Notiz wieder da
   *[other] { $count } frühere Notizen wieder da
  }
admin-load-preview = { $count ->
    [0] Keine Nachricht und keine Notiz ändert sich.
   *[other] Muster informiert alle Genannten, außer der Person, die ihn lädt. Der jetzige Zustand wird vorher als Snapshot gespeichert. Listen, Erinnerungen und Briefe bleiben.
  }
admin-load-others = Nichts wurde geladen, weil es Daten anderer Personen ändern würde. { $what }
admin-load-others-remedy = Um ihn trotzdem zu laden, wiederhole die Anfrage mit "people": [{ $people }]. Sie werden dann informiert.
admin-load-notice = { $who } hat Gespräche und Gedächtnis auf den Snapshot „{ $name }“ zurückgesetzt. { $what } Listen und Erinnerungen sind unverändert. Der Besitzer kann das umkehren, indem er den Snapshot { $before } lädt.
admin-deleted = Der Snapshot { $name } ist gelöscht.
admin-debug =
    { $enabled ->
        [1] Der Debug-Modus ist an.
       *[0] Der Debug-Modus ist aus.
    }
admin-keys =
    { $count ->
        [0] Es gibt keine Schlüssel.
        [one] Es gibt einen Schlüssel:
       *[other] Es gibt { $count } Schlüssel:
    }
admin-revoked = Der Schlüssel { $name } ist widerrufen.
admin-not-notified = Abgelehnt oder nicht geantwortet: { $targets }.
admin-notified =
    { $count ->
        [0] Es sind keine Benachrichtigungen eingerichtet. Füge auf der Seite unter Einstellungen ein Ziel hinzu.
       *[other] Die Testnachricht hat { $delivered } von { $count } Diensten erreicht.
    }
admin-renamed = { $machine } heißt jetzt { $name }. Mit „richte { $name } ein“ ändert sich auch der Hostname.
admin-schedules-stay = Diese Zeitpläne wurden damit angelegt und laufen weiter, bis du sie unter Aktivität, Zeitpläne löschst:
admin-schedules-unknown = Muster kann die Zeitpläne gerade nicht lesen. Wurden welche mit diesem Schlüssel angelegt, laufen sie weiter; siehe Aktivität, Zeitpläne.
