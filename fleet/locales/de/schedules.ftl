when-locale = de
when-once = am { $day } um { $time }
when-hourly = { $hours ->
        [one] stündlich
       *[other] alle { $hours } Stunden
    } zur Minute { $minute }
when-cron = nach dem Cron-Zeitplan „{ $cron }“
when-unclear = { $text } ist keine genaue Zeit, darum wurde nichts geplant.
when-unclear-remedy = Sag zum Beispiel „heute Nacht um 3“, „in 2 Stunden“, „werktags um 18:00“ oder „jeden Sonntag um 3“.
when-past = { $time } ist schon vorbei.
when-past-remedy = Wähle eine spätere Zeit.
when-too-far = Bis { $time } ist es mehr als ein Jahr.
when-too-far-remedy = Prüfe das Datum.
when-too-often = „{ $cron }“ liefe öfter als einmal pro Stunde.
when-too-often-remedy = Wähle eine Minute der Stunde, wie in „stündlich“ oder „0 18 * * 1-5“.
when-not-cron = Der Zeitplan eines Rechners kann sich nicht „{ $text }“ wiederholen, darum wurde nichts geplant.
when-not-cron-remedy = Er kann stündlich, täglich, an Wochentagen oder an Tagen des Monats laufen, immer zur selben Minute. Er hat keinen Beginn, kein Ende, keine ausgelassene Woche und keine eigene Zeitzone.
# Comma-separated words that may stand before a time.
when-opening-words = aber, erst
when-not-portable = Prefect würde „{ $cron }“ nicht zu den Zeiten ausführen, die es in einer Crontab bedeutet.
when-not-portable-remedy = Nenne entweder Tage des Monats oder Wochentage, und zähle die Werte auf, wie in „0 4 * * 1,3,5“.

schedule-preview = Erster Lauf: { $first } ({ $zone }). Er gilt für genau diese Rechner, ohne neue Nachfrage. Diese Vorschau zeigt ihren jetzigen Stand.
schedule-created = Geplant. Zum Aufheben sag „lösche den Zeitplan { $id }“.
schedule-none = Es ist nichts geplant.
schedule-paused = in Prefect angehalten
schedule-cancelled = Der Zeitplan { $id } ist gelöscht.
schedule-denied = Ein Zeitplan wurde gelöscht: { $schedule }. { $reason }
schedule-unknown = Einen solchen Zeitplan gibt es nicht.
schedule-unknown-remedy = Frage „was ist geplant“ oder siehe: muster schedule list
schedule-ambiguous = Mehrere Zeitpläne passen: { $ids }.
schedule-ambiguous-remedy = Nenne einen mit seiner Kennung.
schedule-started = Der geplante Lauf { $id } hat schon begonnen.
schedule-started-remedy = Brich stattdessen den Lauf ab.
