needs-you = { $count ->
        [0] { $muted ->
            [0] Nichts braucht dich.
            [one] 1 Meldung ist stummgeschaltet. Sonst braucht dich nichts.
           *[other] { $muted } Meldungen sind stummgeschaltet. Sonst braucht dich nichts.
        }
        [one] 1 Sache braucht dich{ needs-you-also-muted }:
       *[other] { $count } Dinge brauchen dich{ needs-you-also-muted }:
    }
needs-you-also-muted = { $muted ->
        [0] { "" }
       *[other] { " " }(außerdem { $muted } stummgeschaltet)
    }
needs-you-only-muted = Stummgeschaltete Meldungen: { $muted }.
needs-you-since = { $text } (Beginn { $ago }).
needs-you-muted = stumm bis { $until }
needs-you-unknown = Ich kann nicht sagen, was dich braucht. { $error }

operation-dismiss = { $count ->
        [0] Die fehlgeschlagenen Aufträge
        [one] Einen fehlgeschlagenen Auftrag
       *[other] { $count } fehlgeschlagene Aufträge
    } verwerfen
silencing-done-dismiss = { $count ->
        [one] Der fehlgeschlagene Auftrag ist
       *[other] { $count } fehlgeschlagene Aufträge sind
    } verworfen.
operation-mute = { $names } bis { $until } stummschalten
silencing-done-mute = { $names } ist bis { $until } stummgeschaltet.
operation-unmute = Stummschaltung von { $names } aufheben
silencing-done-unmute = Nicht mehr stummgeschaltet: { $names }.
silencing-no-request = Einen solchen fehlgeschlagenen Auftrag gibt es nicht.
silencing-no-request-remedy = Andere Meldungen enden, wenn ihre Ursache behoben ist. Du kannst sie stummschalten.
silencing-nothing-named = Nenne einen Rechner oder eine Meldung, etwa „schalte die Plattenwarnung stumm“.
silencing-no-mute = Nichts dergleichen ist stummgeschaltet.
silencing-no-condition = Keine Meldung passt zu „{ $words }“.
silencing-no-condition-remedy = Frage „was braucht mich“, um sie zu sehen.
silencing-several = Mehrere Meldungen passen: { $names }.
silencing-several-remedy = Nenne den Rechner oder ein anderes Wort, oder nimm den Knopf in der Übersicht.
silencing-until-unclear = „{ $text }“ ist keine Zeit innerhalb des nächsten Jahres.
silencing-until-unclear-remedy = Sag „für 2 Stunden“, „für eine Woche“ oder „bis morgen um 8“.
silencing-until-words = bis, für
silencing-endings = warnungen, warnung, meldungen, meldung, alarm
silencing-synonyms = platte=disk, platten=disk, festplatte=disk, festplatten=disk, speicher=memory, temperatur=°c, hitze=°c

limits-from = { $reading } { $value } { $side ->
        [low] oder weniger
       *[high] oder mehr
    } für { $target }
operation-set-limit = Warnen bei { limits-from }
limits-set = Ab der nächsten Prüfung warne ich dich bei { limits-from }.
operation-remove-limit = Grenzwert für { $reading } entfernen ({ $target })
limits-removed = Der Grenzwert für { $reading } ist entfernt ({ $target }).
limits-default = Standardmäßig warne ich ab { $disk_used } % einer Platte, { $memory_used } % des Arbeitsspeichers und { $temperature } °C.
limits-none = Du hast keinen Grenzwert gesetzt. Sag zum Beispiel „warne mich ab 70 % Platte“.
limits-readings = platte=disk_used, festplatte=disk_used, plattenbelegung=disk_used, speicher=memory_used, arbeitsspeicher=memory_used, temperatur=temperature, grad=temperature, last=load, akku=battery
