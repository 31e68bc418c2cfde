# Änderungen im Haushalt zurücknehmen, und nachfragen, bevor mehreres gelöscht wird.
undo-added = Wieder da: { $what }.
undo-changed = Wieder wie vorher: { $what }.
undo-deleted = Wieder entfernt: { $what }.
undo-done = Das ist zurückgenommen.
undo-left = Nicht zurückgenommen: { $what }, denn { $why }.
undo-changed-since = seitdem gab es eine weitere Änderung
undo-gone-since = das gibt es nicht mehr
undo-there-again = das wurde inzwischen neu hinzugefügt
undo-ran-out = die Zeit wäre inzwischen abgelaufen
undo-nothing = Es gibt nichts zurückzunehmen. Änderungen an Listen, Timern, Erinnerungen und am Gedächtnis hebe ich einen Tag lang auf.
undo-tainted = Nichts wurde zurückgenommen, weil für diese Antwort fremder Text gelesen wurde.
undo-tainted-remedy = Sag es selbst: „rückgängig“.

undo-step-added = Hinzugefügt: { $what }.
undo-step-changed = Geändert: { $what }.
undo-step-deleted = Gelöscht: { $what }.
undo-by-added = { $is_own ->
    [1] Du hast { $what } hinzugefügt.
   *[0] { $who } hat { $what } hinzugefügt.
  }
undo-by-changed = { $is_own ->
    [1] Du hast { $what } geändert.
   *[0] { $who } hat { $what } geändert.
  }
undo-by-deleted = { $is_own ->
    [1] Du hast { $what } gelöscht.
   *[0] { $who } hat { $what } gelöscht.
  }
undo-owner = Der Besitzer
undo-room = Jemand im Raum { $room }
undo-offer = { $what } Das war { $when }. Soll ich es rückgängig machen?
undo-yes = Rückgängig machen
undo-and-more = { $what } und { $count } weitere
undo-memories = { $count ->
    [one] die Notiz { $texts }
   *[other] die Notizen { $texts }
  }
undo-some-memories = { $count ->
    [one] eine Notiz im Gedächtnis
   *[other] { $count } Notizen im Gedächtnis
  }
undo-some-messages = { $count ->
    [one] eine frühere Nachricht
   *[other] { $count } frühere Nachrichten
  }
undo-reminder = { $what }, { $when }

undo-question = { $count ->
    [one] Das würde auch { $what } löschen.
   *[other] Das würde { $count } Einträge löschen: { $what }.
  }
undo-asking = { $what } Soll ich das tun?
undo-no-question = Nichts wurde geändert: Dazu ist keine Frage offen. Sag es noch einmal.
undo-only-owner = Nichts wurde geändert. Dazu brauche ich dein eigenes Ja.
title-confirm-deletion = Löschen
title-undo-household = Die letzte Änderung zurücknehmen

call-masked = Nichts wurde geändert, weil das Modell einige dieser Wörter nur verdeckt gesehen hat.
call-masked-remedy = Sag es als kurzen Auftrag, etwa „merk dir, dass …“, oder trag es auf der Seite ein.
