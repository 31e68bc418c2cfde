## A machine's charts

page-chart_network = Network
page-chart_disk-traffic = Disk traffic
page-chart-empty = There are no readings in this time range.
page-chart-needs-playbook = CPU usage and disk traffic appear once the playbook has run on this machine again.

## The list of machines

page-mean-load = Average load
page-column_updates = Updates
page-column_problems = Problems
page-problems-of = Problems of { $name }: { $count }

## Disks

page-tab_disks = Disks
page-smart_none = No disk reports SMART data
page-smart_none-help = Containers and most virtual machines have none.
page-smart_problem = Has a problem
page-smart_serial = Serial number
page-smart_temperature = Temperature
page-smart_celsius = Daily peak temperature
page-smart_health = Self-assessment
page-smart_reallocated = Reallocated sectors
page-smart_pending = Pending sectors
page-smart_uncorrectable = Uncorrectable sectors
page-smart_errors = Errors
page-smart_wear-percent = Wear
page-smart_spare-percent = Spare left
page-smart_asleep = Asleep
page-smart_waiting = Not read yet
page-smart_silent = No SMART data
page-smart_hung = Does not answer
page-smart_stale = No longer read
page-smart_gone = Gone
page-smart_day = Day
page-smart_change = What changed
page-smart_before = Before
page-smart_after = After
page-smart_unchanged = No count has changed since { $day }.
page-smart_no-history = This disk has no SMART history.
