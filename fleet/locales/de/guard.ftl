loss-quorum = Der Cluster verliert sein Quorum: Kein Job kann starten oder umziehen, bis genug Server zurück sind.
loss-jobs = { $count ->
        [one] Der Job { $jobs } läuft nirgends sonst und wird unterbrochen.
       *[other] Die Jobs { $jobs } laufen nirgends sonst und werden unterbrochen.
    }
loss-control-node = { $machine } ist der Steuerrechner: Solange er aus ist, ist Muster nicht erreichbar und kann ihn nicht wecken.
loss-unknown = Der Cluster hat keinen Anführer oder antwortet nicht. Seine Jobs können nicht vorher umziehen, und die Folgen sind unbekannt.
loss-part = Das { $verb ->
        [removes] entfernt
        [stops] stoppt
       *[restarts] unterbricht
    } { $names } auf { $machine }. { $kind ->
        [ssh] Muster braucht das, um den Rechner zu verwalten
        [network] Der Rechner braucht das womöglich für sein Netz
        [boot] Der Rechner braucht das womöglich zum Starten
        [quorum] Der Cluster braucht das; nimm den Rechner zuerst heraus
       *[muster] Muster selbst braucht das
    }.
loss-runs = Das unterbricht laufende Arbeit: { $runs }.
loss-own-job = { $job } ist Musters eigener Agent: Chat und Seite fehlen, bis sein Ersatz gestartet ist.
loss-refused = Abgelehnt. { $loss }
loss-refused-remedy = Wenn du es so meinst, tu es von Hand auf dem Rechner.
loss-not-accepted = { $loss }
loss-not-accepted-remedy = Um das hinzunehmen, frage neu und bestätige die Warnung, oder nutze `force`. In Prefect gehört `{ $kind }` in `accept`.
loss-of-member = { $loss }
loss-of-member-remedy = Lass ihn zuerst den Cluster verlassen: muster machine retire { $machine }. Oder nimm den Verlust mit `force` hin, auf der Kommandozeile oder in der API.
