## Who reads logs

log-revealed = Die Passwörter im Protokoll von { $job } anzeigen
key-logs-denied = Dieser Schlüssel darf keine Protokolle lesen.
key-logs-denied-remedy = Bitte einen Operator um einen Schlüssel, der Protokolle lesen darf.
key-operator-reads-logs = Der Schlüssel eines Operators darf immer Protokolle lesen.
key-operator-reads-logs-remedy = Wähle für einen Schlüssel ohne Protokolle die Rolle viewer.
