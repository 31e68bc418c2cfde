## Who reads logs

log-revealed = Reveal the passwords in the log of { $job }
key-logs-denied = This key may not read logs.
key-logs-denied-remedy = Ask an operator for a key that reads logs.
key-operator-reads-logs = An operator's key always reads logs.
key-operator-reads-logs-remedy = Choose the role viewer for a key without logs.
