task-none = In diesem Gespräch wurde keine Änderung verlangt, also habe ich nichts geändert.
task-diagnosed = Ich habe nur nach der Ursache gesucht und seitdem nichts geändert.
task-found = Gefunden habe ich: { $fault }
task-earlier = Davor:
task-state = { $what }: { $state ->
        [waits] Das wartet auf deine Freigabe und ist noch nicht gelaufen.
        [denied] Das wurde nicht freigegeben und ist deshalb nicht gelaufen.
        [scheduled] Das wurde eingeplant. Ob es gelaufen ist, habe ich nicht geprüft.
        [running] Das läuft noch.
        [cancelled] Das wurde vor dem Ende abgebrochen.
        [failed] Das ist fehlgeschlagen.
        [unverified] Erledigt, aber die Wirkung habe ich nicht geprüft.
       *[done] Erledigt.
    }
task-works = Es funktioniert wieder.
task-running = Ich habe nachgesehen: { $subject } läuft auf { $about }.
task-gone = Ich habe nachgesehen und finde das nicht mehr: { $fault }
task-broken = Ich habe noch einmal nachgesehen, und das stimmt weiterhin nicht: { $fault }
task-unknown = Ich kann nicht sagen, ob es wieder funktioniert. { $reason }
task-not-running = { $subject } auf { $about } zeigt keinen Fehler, läuft aber nicht.
task-not-examined = Ich konnte auf { $about } nicht alles prüfen.
task-still-reported = Das ist weiterhin gemeldet: { $fault }
task-paused = Das Modell macht nicht von selbst weiter. Sag mir, wenn noch etwas zu tun ist.
task-nothing-ran = Hinweis von Muster: Mit dieser Antwort wurde nichts geändert.
task-on-record = Stand laut Muster:
