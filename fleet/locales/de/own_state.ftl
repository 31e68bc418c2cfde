operation-renew-token = Ein neues Token für { $machine } erzeugen
operation-label-machine = Die Labels von { $machine } ändern: { $labels }
operation-set-address = { $machine } unter { $address } erreichen
operation-plan-downtime = { $end ->
        [1] Die geplante Auszeit von { $machine } beenden
       *[other] { $machine } als absichtlich ausgeschaltet markieren
    }
operation-forget-removed-disk = Die ausgebaute Platte { $disk } von { $machine } vergessen
operation-approve-enrolment = { $machine } zur Aufnahme freigeben
operation-revoke-grants = Die Freigabe zum Installieren oder Untersuchen von { $machine } zurückziehen

state-plan-add = Er bekommt ein Token, das für eine Aufnahme gilt.
state-plan-token = Seine früheren Token gelten nicht mehr.
state-plan-label = Seine Gruppen ändern sich sofort. Ihre Variablen gelten ab dem nächsten Playbook-Lauf.
state-plan-rename = Muster verwendet den neuen Namen sofort. Sein Hostname ändert sich frühestens beim nächsten Playbook-Lauf.
state-plan-address = Bisherige Adresse: { $old }. Muster akzeptiert weiterhin nur seine bekannten Host-Schlüssel.
state-plan-enrol = Auf seine Platten wird nichts geschrieben.
state-plan-revoke = Er startet von seiner eigenen Platte. Eine laufende Installation wird nicht gestoppt.
state-muted-condition = „Warnung zu { $where }“
state-plan-mute = Bis { $until } erscheint das weder im Status noch in Benachrichtigungen.
state-plan-unmute = Das erscheint wieder im Status und in Benachrichtigungen.
state-plan-limit = Das gilt ab der nächsten Prüfung.

result-state-changed = Erledigt.
result-address-set = Muster verwendet die neue Adresse von { $machine }.
result-note-address-answers = Er antwortet unter { $detail }.
result-note-address-fails = Die Anmeldung schlug aber fehl. Prüfe die Adresse und ob der Rechner an ist. { $detail }
result-downtime-planned = { $machine } gilt als absichtlich ausgeschaltet, bis er zurück ist.
result-downtime-ended = { $machine } sollte wieder erreichbar sein.
state-added = { $name } ist angelegt.

state-member-keeps-name = { $machine } gehört unter diesem Namen zum Cluster und lässt sich deshalb nicht umbenennen.
state-member-keeps-name-remedy = Nimm ihn als neuen Rechner auf: muster machine retire { $machine }, dann muster machine add { $name }
state-wipe-unconfirmed = Eine Installation löscht alles ({ $disk }), und das wurde nicht bestätigt.
state-wipe-unconfirmed-remedy = Bestätige es mit --wipe auf der Kommandozeile oder mit `wipe`: true in der API.
state-disk-invalid = Die Auswahl der Platte ist ungültig.
state-disk-invalid-remedy = Nenne sie so, wie GET /api/v1/new-pcs sie aufführt.
operation-create-key = Den Schlüssel { $name } mit der Rolle { $role } anlegen
operation-allow-outside = Dem Schlüssel { $name } Server außer Haus erlauben
operation-deny-outside = Die Anfragen des Schlüssels { $name } im Haus halten
operation-revoke-key = Den Schlüssel { $name } widerrufen
operation-issue-certificate = Das Zertifikat des Servers für { $name } ausstellen
operation-use-language-model = Mit dem Sprachmodell { $model } antworten
operation-add-language-model = Das Modell { $name } hinzufügen
operation-cancel-schedule = Den Zeitplan löschen: { $name }
operation-retry-run = Lauf wiederholen: { $name }
operation-cancel-run = Lauf abbrechen: { $name }
operation-retry-provisioning = Den Einrichtungsauftrag { $name } wiederholen
operation-cancel-provisioning = Den Einrichtungsauftrag { $name } abbrechen
operation-roll-back-assets = Die Startdateien { $name } ausliefern
operation-import-assets = Die Startdateien aus { $name } importieren
operation-pin-assets = Unsignierte Pakete akzeptieren: { $name }

state-plan-key = Er gilt sofort und wird nur einmal angezeigt.
state-plan-allow-outside = Seine Texte, Bilder und Sprache können dann an diese Server gehen, auf deine Kosten.
state-plan-deny-outside = Er kann dann nur die Server im Haus nutzen.
state-plan-revoke-key = Programme und Browser, die ihn verwenden, verlieren ihren Zugang, und seine Erinnerungen klingeln nicht mehr.
state-plan-certificate = Ein Zertifikat, das noch passt, bleibt.
state-plan-use-model = Es wird bei Bedarf geladen. Das bisherige Modell antwortet, bis das neue bereit ist.
state-plan-add-model = Es wird geprüft und aufgelistet, aber noch nicht betrieben.
state-plan-cancel-schedule = Ein schon begonnener Lauf geht weiter.
state-plan-retry = Es geht dort weiter, wo es aufgehört hat.
state-plan-cancel = Was schon geändert wurde, bleibt.
state-plan-cancel-waits = Die Änderung auf { $machines } hat begonnen und lässt sich nicht gefahrlos anhalten. Muster lässt sie zu Ende laufen, hält das Ergebnis fest und beginnt nichts Weiteres.
state-plan-cancel-abandons = Die Änderung auf { $machines } läuft noch und geht dort weiter. Muster wartet nicht mehr darauf und erfährt das Ergebnis nicht.
state-plan-assets = Sie werden zuerst geprüft. Neue Installationen verwenden sie dann.
state-plan-pin = Der nächste Bau der Startdateien nimmt sie auf.
state-address-invalid = { $address } ist keine IP-Adresse.
