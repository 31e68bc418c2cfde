limit-unknown-reading = { $name } ist kein Messwert, der einen Grenzwert haben kann.
limit-unknown-reading-remedy = Nimm einen von diesen: { $readings }.
limit-out-of-range = Ein Grenzwert für { $reading } muss über 0 liegen und darf höchstens { $highest } sein.
limit-unknown-target = { $target } ist weder ein Rechner noch eine Gruppe.
limit-unknown-target-remedy = `muster machine list` zeigt sie. Für alle Rechner nimm all.
limit-not-set = Für { $reading } auf { $target } gibt es keinen Grenzwert.
limit-not-set-remedy = `muster limit list` zeigt die Grenzwerte.
