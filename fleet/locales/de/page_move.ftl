page-first_control-node = Muster auf einen PC umziehen, der immer läuft
page-first_control-node-detail = Überwachung, Zeitpläne und Sicherungen laufen dann weiter, wenn dieser Computer aus ist.
page-action_move-control-node = Muster umziehen
