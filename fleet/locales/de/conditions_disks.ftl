condition-disk-failing = die Platte { $subject } droht auszufallen (SMART)
condition-disk-failing-remedy = Sichere die Daten von { $machine } und tausche die Platte.
