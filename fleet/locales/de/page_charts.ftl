## A machine's charts

page-chart_network = Netzwerk
page-chart_disk-traffic = Plattenverkehr
page-chart-empty = In diesem Zeitraum gibt es keine Messwerte.
page-chart-needs-playbook = CPU-Auslastung und Plattenverkehr erscheinen, sobald das Playbook auf diesem Rechner erneut gelaufen ist.

## The list of machines

page-mean-load = Mittlere Last
page-column_updates = Updates
page-column_problems = Probleme
page-problems-of = Probleme von { $name }: { $count }

## Disks

page-tab_disks = Platten
page-smart_none = Keine Platte meldet SMART-Werte
page-smart_none-help = Container und die meisten virtuellen Maschinen haben keine.
page-smart_problem = Hat ein Problem
page-smart_serial = Seriennummer
page-smart_temperature = Temperatur
page-smart_celsius = Tageshöchsttemperatur
page-smart_health = Selbsteinschätzung
page-smart_reallocated = Ersetzte Sektoren
page-smart_pending = Schwebende Sektoren
page-smart_uncorrectable = Nicht korrigierbare Sektoren
page-smart_errors = Fehler
page-smart_wear-percent = Abnutzung
page-smart_spare-percent = Verbleibende Reserve
page-smart_asleep = Im Ruhezustand
page-smart_waiting = Noch nicht gelesen
page-smart_silent = Keine SMART-Werte
page-smart_hung = Antwortet nicht
page-smart_stale = Wird nicht mehr gelesen
page-smart_gone = Verschwunden
page-smart_day = Tag
page-smart_change = Was sich geändert hat
page-smart_before = Vorher
page-smart_after = Nachher
page-smart_unchanged = Seit dem { $day } hat sich kein Zähler geändert.
page-smart_no-history = Für diese Platte gibt es keinen SMART-Verlauf.
