people-not-the-fleet = Nach den Computern kann nur fragen, wer Muster verwaltet. Dir helfe ich mit Listen, Erinnerungen, Nachrichten und deinem Tag.
people-not-the-memory = Meine Notizen kann nur der Besitzer ändern oder durchsuchen. Erzähl es mir einfach, etwa „mein Spind hat den Code 12“, und frag später danach.
people-route-denied = Der Schlüssel { $name } hat die Rolle „household“ und damit nur den Chat, die Listen, die Erinnerungen und den Tag.
people-route-denied-remedy = Bitte die Person darum, die Muster verwaltet, oder um einen Schlüssel mit einer anderen Rolle.
people-conversation-denied = Dieses Gespräch gehört einer Person aus dem Haushalt.
people-conversation-denied-remedy = Wähle ein anderes Gespräch.
people-help =
    Du kannst zum Beispiel sagen:
    - setz Milch auf die Einkaufsliste
    - schick mir die Einkaufsliste
    - erinnere mich morgen früh um 8 an den Zahnarzt
    - sag dem Besitzer, ich bin unterwegs
    - was steht heute an?

## Reminders and messages for a person. In these, $name has its preposition.

people-from = { $is_owner ->
        [1] vom Besitzer
       *[0] von { $name }
    }
people-for = { $is_owner ->
        [1] für den Besitzer
       *[0] für { $name }
    }
people-to = { $is_owner ->
        [1] an den Besitzer
       *[0] an { $name }
    }
people-room = aus dem Raum „{ $room }“
people-message = Nachricht { $name }: „{ $text }“
people-conjunctions = dass, daß
people-message-rings = Nachricht { $name }: „{ $text }“.
people-clause-rings = Ich soll dir { $name } ausrichten, { $text }.
people-reminder-rings = { $named ->
        [1] Erinnerung { $name }: „{ $text }“.
       *[0] Das ist eine Erinnerung { $name }.
    }
people-sent = Gesendet { $name }: { $what }. Es steht auf der Seite und ist unterwegs aufs Handy.
people-sent-to-page = Gesendet { $name }: { $what }. Es wartet auf der Seite; das Handy erreiche ich nicht.
people-list = die { $list } mit { $count ->
        [one] 1 Eintrag
       *[other] { $count } Einträgen
    }
people-own-sent = Unterwegs auf dein Handy: { $what }.
people-own-failed = Dein Benachrichtigungsdienst hat sie nicht angenommen. Hier ist { $what }:
people-own-no-address = Dein Handy erreiche ich noch nicht. Wer Muster verwaltet, kann es unter Einstellungen → Schlüssel verbinden. Hier ist { $what }:
people-own-no-service = Dein Handy erreiche ich noch nicht. Verbinde es unter Einstellungen → Benachrichtigungen. Hier ist { $what }:
people-rings-for = Eine Erinnerung oder Nachricht { $name } wartet auf der Seite.
people-phone-failed = Eine Erinnerung oder Nachricht { $name } hat das Handy nicht erreicht. Sie steht auf der Seite, und ich versuche es einen Tag lang weiter.
people-phone-failed-owner = Eine Benachrichtigung { $name } hat das Handy nicht erreicht. Wenn das wieder vorkommt, verbinde das Handy unter Einstellungen → Schlüssel neu.
people-no-messages = Für dich wartet keine Nachricht.
people-list-empty = Auf der { $list } ist nichts offen, also habe ich nichts gesendet.
people-list-too-long = Die { $list } ist zu lang zum Senden. Sie steht auf der Seite unter Listen.
people-too-long = Ich habe nichts gesendet: Eine Nachricht darf höchstens { $most } Zeichen haben.
people-unclear = Ich habe nichts gesendet und nichts gestellt. Sag eine Sache auf einmal, und nur für eingeladene Personen: „Sag NAME, dass das Essen fertig ist“ oder „Erinnere NAME um 5 an die Katze“.
people-unknown = { $name } kann ich nicht erreichen.
people-unknown-remedy = Wer Muster verwaltet, kann eine Person unter Einstellungen → Schlüssel einladen.
people-tainted = Ich habe nichts gesendet, weil diese Bitte aus einer Datei oder von einem Rechner stammen kann.
people-tainted-remedy = Sag es selbst, in einer eigenen Nachricht.

## Notification addresses

people-test-message = Hier kommen Erinnerungen und Nachrichten für dich an.
people-no-household-key = Der Schlüssel { $name } ist weder ein Haushaltsschlüssel noch der benannte Schlüssel eines Operators.
people-no-household-key-remedy = Der Besitzer bekommt Musters eigene Benachrichtigungen: siehe Einstellungen → Benachrichtigungen.
people-address-failed = { $address } hat die Testnachricht nicht angenommen, also wurde nichts gespeichert.
people-address-failed-remedy = Prüfe die Adresse und ob Musters Rechner den Dienst erreicht.
operation-change-phone = Die Benachrichtigungsadresse von { $name } ändern
people-plan-phone = Eine neue Adresse wird gespeichert, sobald sie eine Testnachricht angenommen hat. Ohne Adresse erscheinen Erinnerungen und Nachrichten nur auf der Seite dieser Person.
