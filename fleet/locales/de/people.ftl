people-not-the-fleet = Nach den Computern kann nur fragen, wer Muster verwaltet. Dir helfe ich mit Listen, Erinnerungen, Nachrichten und deinem Tag.
people-route-denied = Der Schlüssel { $name } hat die Rolle „household“ und damit nur den Chat, die Listen, die Erinnerungen und den Tag.
people-route-denied-remedy = Bitte die Person darum, die Muster verwaltet, oder um einen Schlüssel mit einer anderen Rolle.
people-conversation-denied = Dieses Gespräch gehört einer Person aus dem Haushalt.
people-conversation-denied-remedy = Wähle ein anderes Gespräch.
people-help =
    Du kannst zum Beispiel sagen:
    - setz Milch auf die Einkaufsliste
    - schick mir die Einkaufsliste
    - erinnere mich morgen um 8 an den Zahnarzt
    - sag dem Besitzer, ich bin unterwegs
    - was steht heute an?
