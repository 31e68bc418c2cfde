condition-offline = offline
condition-offline-remedy = Prüfe Strom und Netzwerk. Falls er absichtlich aus ist: muster machine downtime { $machine }
condition-disk-full = das Dateisystem { $subject } ist zu { $percent } % voll
condition-disk-full-remedy = Schaffe Platz: muster clean { $machine }. Was es füllt, zeigt: muster look space --on { $machine }
