query-label = { $attribute ->
        [status] Status
        [state] State
        [last_seen] Last seen
        [address] IP address
        [mac] MAC address
        [model] Model
        [serial] Serial number
        [bios] BIOS version
        [architecture] Architecture
        [groups] Groups
        [cpu] CPU
        [cores] Cores
        [avx] AVX
        [gpu] GPU
        [memory] Memory
        [memory_free] Free memory
        [memory_used] Memory usage
        [disks] Disks
        [ssd] SSD
        [disk_size] Disk capacity
        [disk_free] Free disk space
        [disk_used] Disk usage
        [disk_failing] Failing disk (SMART)
        [load] Load
        [cpu_used] Load per core
        [temperature] Temperature
        [battery] Battery charge
        [os] Operating system
        [kernel] Kernel
        [uptime] Uptime
        [updates] Pending updates of any kind
        [reboot_required] Reboot required
        [failed_units] Failed units
        [users] Logins
        [filesystems] Filesystems
        [smart] SMART
        [held_updates] Held updates
        [auto_reboot_at] Automatic reboot
        [power] Estimated power
        [energy] Estimated energy over 30 days
       *[other] { $attribute }
    }
query-fact = { $attribute ->
        [status] is { $value }
        [state] is in the state “{ $value }”
        [last_seen] was last seen { $value }
        [address] has the IP address { $value }
        [mac] has the MAC address { $value }
        [model] is the model { $value }
        [serial] has the serial number { $value }
        [bios] has the BIOS version { $value }
        [architecture] has the architecture { $value }
        [groups] belongs to { $value }
        [cpu] has the CPU { $value }
        [cores] has { $count ->
            [one] 1 core
           *[other] { $value } cores
        }
        [avx] supports AVX
        [gpu] has the GPU { $value }
        [memory] has { $value } of memory
        [memory_free] has { $value } of free memory
        [memory_used] uses { $value } of its memory
        [disks] has these disks: { $value }
        [ssd] has an SSD
        [disk_size] has { $value } of disk capacity
        [disk_free] has { $value } of free disk space
        [disk_used] uses { $value } of its fullest filesystem
        [disk_failing] has a failing disk, according to SMART
        [load] has a load of { $value }
        [cpu_used] has a load of { $value } per core
        [temperature] is at { $value }
        [battery] has a battery charge of { $value }
        [os] runs { $value }
        [kernel] runs kernel { $value }
        [uptime] has been up for { $value }
        [updates] has { $count ->
            [one] 1 pending update
           *[other] { $value } pending updates
        } (security or other)
        [reboot_required] needs a reboot
        [failed_units] has failed units ({ $value })
        [users] has { $count ->
            [one] 1 login
           *[other] { $value } logins
        }
        [filesystems] has these filesystems: { $value }
        [smart] has these SMART results: { $value }
        [held_updates] has { $count ->
            [one] 1 held update
           *[other] { $value } held updates
        }
        [auto_reboot_at] reboots after updates at { $value }
        [power] draws an estimated { $value }
        [energy] used an estimated { $value } in the last 30 days
       *[other] { $attribute }
    }
query-lacks = { $attribute ->
        [groups] is in no group
        [avx] does not support AVX
        [gpu] has no GPU
        [ssd] has no SSD
        [disk_failing] has no failing disk, according to SMART
        [updates] has no pending updates
        [held_updates] has no held updates
        [reboot_required] needs no reboot
        [failed_units] has no failed units
        [users] has nobody logged in
       *[other] { $attribute }
    }
query-word = { $word ->
        [off] off on purpose
       *[other] { $word }
    }
query-number = { $unit ->
        [gb] { $number } GB
        [percent] { $number } %
        [celsius] { $number } °C
        [w] { $number } W
        [kwh] { $number } kWh
       *[other] { $number }
    }
query-more = { $count } more
query-moment = { $days ->
        [0] today
        [1] yesterday
       *[other] { $date }
    } { $time }
query-period = { $kind ->
        [between] from { $start } to { $end }
        [since] since { $start }
        [until] before { $end }
       *[ever] so far
    }
query-total = { $label }: { $value } in total, from { $machines }.
query-average = { $label }: { $value } on average, from { $machines }.
query-best = { $fact }, the { $most ->
        [1] highest
       *[0] lowest
    } of { $count } machines.
query-ranking = { $label }, { $most ->
        [1] highest
       *[0] lowest
    }: { $machines }.
query-machines = { $count ->
        [one] 1 machine
       *[other] { $count } machines
    }: { $machines }.
query-matching = { $count ->
        [0] 0 of { $of } checked machines match “{ $conditions }”.
        [one] 1 of { $of } checked machines matches “{ $conditions }”: { $machines }.
       *[other] { $count } of { $of } checked machines match “{ $conditions }”: { $machines }.
    }
query-at-limit = { $negate ->
        [1] { $label }: below
       *[0] { $label }: at
    } the machine's limit
query-condition = { $negate ->
        [1] { $label }: not
       *[0] { $label }:
    } { $operator ->
        [gt] above { $value }
        [ge] at least { $value }
        [lt] below { $value }
        [le] at most { $value }
       *[is] { $value }
    }
query-verdict = { $yes ->
        [1] Yes
       *[0] No
    }, { $text }
query-unknown = { $label }: unknown for { $machines }.
query-age = Measured { $age } ago.
query-stale = Some readings are old: { $machines }.
query-estimate = This assumes a fixed wattage while a machine is on (setting `machine_watts`, label `watts`).
query-statistic = { $label } ({ $statistic ->
        [peak] peak
        [low] minimum
       *[mean] mean
    } { $period })
query-resolution = Based on means over { $step }, which are kept for 30 days.
query-ignored = Leaving out “{ $words }”, which I did not understand: { $text }
query-event = { $text } ({ $has_by ->
        [1] { $at }, requested by { $by }
       *[0] { $at }
    })
query-events = { $count ->
        [one] 1 event
       *[other] { $count } events
    } on { $machines ->
        [one] 1 machine
       *[other] { $machines } machines
    } { $period }, most recently: { $latest }.
query-no-events = Muster has no record of that { $period }. It does not record changes made by hand, or the single packages of a playbook.
query-events-cut = Only the newest { $count } events of each machine were searched.
query-events-alone = Events can be listed or counted, but not combined with attributes.
query-events-alone-remedy = Ask two separate questions.
query-incomplete = The query does not say what to rank or add up.
query-incomplete-remedy = Give `attributes` and `aggregate`; `limit` needs most or least.
query-no-history = Muster keeps no history of “{ $label }”.
query-no-history-remedy = It does for load, memory usage, disk usage, temperature and battery.
query-not-computable = “{ $label }” cannot be compared or added up in this way.
query-not-computable-remedy = Ask for its values instead.
query-bad-time = “{ $text }” does not describe a period in the past.
query-bad-time-remedy = Use 3h, 7d, today, yesterday, a weekday or a date such as 2026-03-01.
query-too-many = History can be searched for at most { $most } machines at once.
query-too-many-remedy = Name a group or some machines.
