# Mehrere Schritte mit einer Freigabe.

plan-then = { $first }, danach: { $then }
plan-then-case = keep
plan-at = { $what }, alles { $when }
plan-read = Deine Frage{ $machines ->
        [none] { "" }
       *[other] { " " }zu { $machines }
    } beantworten
plan-preview = Die Schritte laufen in dieser Reihenfolge und enden beim ersten Fehler. Jeder wird noch einmal geprüft, wenn er an der Reihe ist.
plan-preview-not-yet = hängt von einem früheren Schritt ab. Bisher: { $reason }

## Der Bericht

plan-ended = { $step ->
        [0] Alle Änderungen sind erledigt.
       *[other] { $state ->
            [CANCELLED] Bei Schritt { $step } von { $count } abgebrochen.
           *[other] Schritt { $step } von { $count } ist fehlgeschlagen, deshalb habe ich dort aufgehört.
        }
    }
plan-step-stopped = { $state ->
        [CANCELLED] Abgebrochen und vielleicht teilweise erledigt: { $what }.
       *[other] Fehlgeschlagen: { $what }.
    }
plan-step-not-started = Nicht begonnen: { $what }.
plan-step-answered = Oben beantwortet: { $what }.
plan-retry-hint = Sag „versuch es nochmal“, um bei Schritt { $step } weiterzumachen.
plan-not-begun = Deshalb wurde nichts geändert.

## Ablehnungen

plan-unknown-step = „{ $tool }“ kann nicht einer von mehreren Schritten sein.
plan-unknown-step-remedy = Bitte einzeln darum.
plan-step-alone = Schritt { $number } kann nicht einer von mehreren Schritten sein.
plan-step-alone-remedy = Bitte einzeln darum.
plan-without-change = Keiner dieser Schritte ändert etwas.
plan-without-change-remedy = Frag einzeln danach.
plan-misplaced-read = { $is_scheduled ->
        [1] Als Teil eines Zeitplans kann ich keine Frage beantworten.
       *[0] Eine Frage kann ich vor oder nach den Änderungen beantworten, aber nicht dazwischen.
    }
plan-misplaced-read-remedy = Stell die Frage einzeln.
plan-step-has-time = Einer von mehreren Schritten kann keine eigene Zeit haben.
plan-step-has-time-remedy = Nenne eine Zeit für alle Schritte, oder bitte einzeln um diesen Schritt.
plan-ends-muster = { $machine } ist der Steuerrechner. Sobald er herunterfährt, kann kein Schritt mehr folgen.
plan-ends-muster-remedy = Mach das zum letzten Schritt.
