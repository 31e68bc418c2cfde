approval-needed = Das braucht deine Zustimmung: { $what }.
approval-challenge = Um zuzustimmen, tippe { $name }.
approval-outcome =
    { $state ->
        [done] { $what }: { $result }
        [not_run] { $what }: genehmigt, aber nicht ausgeführt. { $result }
        [denied] { $what }: abgelehnt. Nichts wurde getan.
        [expired] { $what }: Niemand hat rechtzeitig zugestimmt. Nichts wurde getan.
       *[void] { $what }: nicht mehr gültig. { $result } Nichts wurde getan.
    }
approval-retrying = { $what }: genehmigt, wartet auf den Start. Ein benötigter Dienst ist ausgelastet oder nicht erreichbar. Muster versucht es noch { $minutes } Minuten lang.
approval-preview-failed = Muster konnte nicht prüfen, was sich ändern würde. { $reason }

## Refusals

approval-no-preview = Was das ändern würde, ist noch nicht bekannt.
approval-no-preview-remedy = Stimm zu, sobald es dasteht.
approval-too-early = Was das ändern würde, war noch nicht bekannt, als du das gesagt hast.
approval-too-early-remedy = Sieh es dir an und stimm dann zu.
approval-wrong-origin =
    { $origin ->
        [voice] Was etwas zerstört oder sich nicht ganz vorlesen lässt, braucht mehr als die Stimme.
       *[other] Ein Programm kann nicht zustimmen.
    }
approval-wrong-origin-remedy = Stimm auf der Seite oder in `./muster chat` zu.
