### A machine's page.

page-tab_services = Dienste
page-tab_journal = Journal
page-tab_updates = Updates
page-tab_processes = Prozesse
page-tab_ports = Ports
page-tab_users = Benutzer
page-tab_command = Befehl
page-tab_look-up = Nachsehen
page-fact_search = Suchen
page-fact_cut = Es gibt mehr, als hier steht.
page-fact_off = Der Rechner läuft nicht
page-fact_failed = Das konnte nicht gelesen werden
page-fact_denied = Deine Regeln erlauben das nicht
page-fact_asks = Deine Regeln verlangen für jedes Lesen eine Zustimmung.
page-fact_look = Nachsehen
page-fact_row = Details und Aktionen für { $name }
page-command_run = Ausführen
page-command_help = Ein Befehl, der nur liest, läuft sofort; jeder andere fragt vorher. Für Pipes und Variablen schreibe sh -c '…'.
page-command_exit = Exit-Code { $code }
page-command_silent = Er hat nichts ausgegeben.
page-groups = Gruppen
page-group-leave = Aus der Gruppe { $group } entfernen
page-group-join = Zu einer Gruppe hinzufügen
page-action_remove-user-key = SSH-Schlüssel eines Benutzers entfernen
page-command_down = { $machine } ist aus oder nicht erreichbar. Wecke den Rechner zuerst.
page-fact_example = z. B. { $example }
