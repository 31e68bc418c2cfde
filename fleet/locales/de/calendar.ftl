calendar-all-day = ganztägig
calendar-moment = { $start }
calendar-span = { $start } bis { $end }
calendar-from = ab { $start }
calendar-until = bis { $end }
calendar-untitled = Ein Termin ohne Titel
calendar-private = Ein privater Termin
calendar-found = { $is_cut ->
        [1] Als Nächstes im Kalender:
       *[0] Im Kalender:
    }
calendar-last = Zuletzt im Kalender: { $line }
calendar-dated = { $start }, bis { $end }
calendar-in-days = In { $days } Tagen: { $line }
calendar-not-then = In dieser Zeit steht das nicht an.
calendar-more = { $count ->
        [one] Es gibt noch einen Termin. Frag nach einem kürzeren Zeitraum.
       *[other] Es gibt noch { $count } Termine. Frag nach einem kürzeren Zeitraum.
    }
calendar-free-day = Für { $first } steht nichts an.
calendar-free-days = Von { $first } bis { $last } steht nichts an.
calendar-free-hours = Für { $first } steht von { $start } bis { $end } nichts an.
calendar-past = Für diese Zeit steht nichts im Kalender.
calendar-unknown-event = Das weiß ich nicht. Es steht in keinem Termin und in keiner Erinnerung.

calendar-old = Den Kalender „{ $name }“ habe ich zuletzt { $ago } gelesen; er kann sich geändert haben.
calendar-unread = Den Kalender „{ $name }“ konnte ich noch nicht lesen.
calendar-skipped = { $count ->
        [one] Einen Termin im Kalender „{ $name }“ kann ich nicht lesen.
       *[other] { $count } Termine im Kalender „{ $name }“ kann ich nicht lesen.
    }
calendar-none-shared = Kein Kalender ist für den Haushalt freigegeben.
calendar-out-of-reach = Ich kenne den Kalender nur ein Jahr zurück und zwei Jahre voraus.
calendar-damaged = Ich kann die Liste der Kalender nicht lesen, darum fehlen Termine. „muster doctor“ erklärt, was zu tun ist.

calendar-offer = Ich kann deinen Kalender lesen, aber nichts eintragen. Soll ich stattdessen eine Erinnerung stellen ({ $what })?
calendar-no-adding = Ich kann deinen Kalender lesen, aber nichts eintragen. Ich kann stattdessen eine Erinnerung stellen: Sag „erinnere mich morgen um 15 Uhr an den Zahnarzt“.
calendar-read-only = Das steht in deinem Kalender, den ich nur lesen kann. Bitte ändere es in deiner Kalender-App.

calendar-words-when = wann, wie viel Uhr, wieviel Uhr, welchem Tag, welcher Tag, welche Uhrzeit, welchem Datum, wie lange, wie viele Tage
calendar-words-where = wo
calendar-words-counting = wie lange … bis, wie viele Tage
calendar-words-entering = trag … ein, trage … ein, eintragen
calendar-words-errand = dass, ans
calendar-words-past = zuletzt, letzte, letzter, letztes, letzten, war, waren, hatte, hatten
calendar-words-idle =
    ist, sind, der, die, das, den, dem, mein, meine, meinen, unser, unsere, unseren, zeig, mal, nochmal, noch, wieder, genau,
    bitte, eigentlich, denn, ich, wir, habe, hab, haben, hat, muss, müssen, zum, zur, beim, bei, gehe, gehen, geht, los, beginnt, beginnen, fängt, fangen, an, endet, enden,
    kommt, kommen, findet, statt, geplant, sag, mir, weißt, du, kalender, um, am, im, ab, aus, auf, und, es, gibt, was, etwas, vor, zu,
    ende, vorbei, dauert, wird, werden, abgeholt, fahren, fährt, hört, dran, nach, oder, welche, welcher, welches
calendar-words-events = termin, termine, termins, stermin
calendar-words-next = nächste, nächster, nächstes, nächsten
calendar-words-calendars = kalender
calendar-words-into = in, im, zum, zu
calendar-words-whose = den, meinen, unseren, meinem, unserem
calendar-words-new = einen, einen neuen, neuen
calendar-words-polite = bitte, kannst, könntest, du, und, mal, mir
calendar-words-closing = ein, an, hinzu, bitte, danke, eintragen, schreiben, anlegen
calendar-words-for = für
calendar-words-loose-ends = für, am, um, mir, bitte, mal
calendar-words-adding-last = eintragen, schreiben, anlegen
calendar-words-reminders = erinnere, erinner, erinnern, erinnerung, erinnerungen, wecker, weck, wecke
calendar-words-adding = trag, trage, erstelle, erstell, leg, lege, füge, füg, schreib, schreibe, mach, mache
calendar-words-changing = lösche, lösch, streiche, streich, verschiebe, verschieb, absagen, sag … ab, sage … ab

calendar-bad-name = Gib dem Kalender einen Namen mit höchstens { $most } Zeichen, etwa „Familie“.
calendar-name-taken = Ein Kalender heißt schon „{ $name }“.
calendar-name-taken-remedy = Wähle einen anderen Namen, oder bestätige, dass der neue Kalender ihn ersetzt.
calendar-too-many = Muster liest höchstens { $most } Kalender. Entferne zuerst einen.
calendar-unknown = Kein Kalender heißt „{ $name }“.
calendar-fault-address = Das ist keine Kalenderadresse. Sie beginnt mit https://, http:// oder webcal://.
calendar-fault-unreachable = Der Server des Kalenders ist nicht erreichbar. Prüfe die Adresse und ob der Server läuft.
calendar-fault-silent = Der Server des Kalenders hat nicht rechtzeitig geantwortet. Versuch es später noch einmal.
calendar-fault-certificate = Dem Zertifikat des Servers wird nicht vertraut. Wenn du es selbst ausgestellt hast, nimm seine CA in die vertrauenswürdigen Zertifikate dieses Rechners auf.
calendar-fault-insecure = Der Server leitet auf eine unverschlüsselte Adresse um, der Muster nicht folgt.
calendar-fault-password = Der Server verweigert den Zugriff. Prüfe Benutzername und Passwort; viele Anbieter verlangen ein App-Passwort.
calendar-fault-gone = Unter dieser Adresse hat der Server keinen Kalender. Kopiere die Adresse noch einmal aus den Einstellungen deines Kalenders.
calendar-fault-server = Der Server des Kalenders meldet einen Fehler. Versuch es später noch einmal.
calendar-fault-no-calendar = Diese Adresse liefert keinen Kalender. Nimm seine iCal- (ICS-) oder CalDAV-Adresse, nicht die seiner Webseite.
calendar-fault-several = Dieses Konto hat mehrere Kalender. Nimm den Namen eines davon: { $choices }
calendar-fault-cut = Der Kalender kam unvollständig an. Versuch es später noch einmal.
calendar-fault-too-large = Der Kalender ist zu groß: Muster liest höchstens { $megabytes } MiB und { $events } Termine.
calendar-fault-unreadable = Muster konnte diesen Kalender nicht lesen.

calendar-audit-add = Einen Kalender verbinden
calendar-audit-share = Den Kalender { $name } freigeben
calendar-audit-unshare = Die Freigabe des Kalenders { $name } beenden
calendar-audit-remove = Den Kalender { $name } entfernen
