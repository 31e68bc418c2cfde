# Verbs that agree with one machine or several.
query-verb-is = { $plural ->
        [1] are
       *[0] is
    }
query-verb-has = { $plural ->
        [1] have
       *[0] has
    }
query-verb-had = { $plural ->
        [1] had
       *[0] had
    }
query-verb-was = { $plural ->
        [1] were
       *[0] was
    }
query-verb-belongs = { $plural ->
        [1] belong
       *[0] belongs
    }
query-verb-supports = { $plural ->
        [1] support
       *[0] supports
    }
query-verb-uses = { $plural ->
        [1] use
       *[0] uses
    }
query-verb-runs = { $plural ->
        [1] run
       *[0] runs
    }
query-verb-needs = { $plural ->
        [1] need
       *[0] needs
    }
query-verb-reboots = { $plural ->
        [1] reboot
       *[0] reboots
    }
query-verb-draws = { $plural ->
        [1] draw
       *[0] draws
    }
query-verb-its = { $plural ->
        [1] their
       *[0] its
    }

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
        [cpu_usage] CPU usage
        [disk_read] Disk reads
        [disk_write] Disk writes
        [network_in] Incoming traffic
        [network_out] Outgoing traffic
        [temperature] Temperature
        [battery] Battery charge
        [os] Operating system
        [kernel] Kernel
        [uptime] Uptime
        [updates] Pending updates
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
        [status] { query-verb-is } { $value }
        [state] { query-verb-is } in the state “{ $value }”
        [last_seen] { query-verb-was } last seen { $value }
        [address] { query-verb-has } the IP address { $value }
        [mac] { query-verb-has } the MAC address { $value }
        [model] { query-verb-is } the model { $value }
        [serial] { query-verb-has } the serial number { $value }
        [bios] { query-verb-has } the BIOS version { $value }
        [architecture] { query-verb-has } the architecture { $value }
        [groups] { query-verb-belongs } to { $value }
        [cpu] { query-verb-has } the CPU { $value }
        [cores] { query-verb-has } { $value } { $count ->
            [one] core
           *[other] cores
        }
        [avx] { query-verb-supports } AVX
        [gpu] { query-verb-has } the GPU { $value }
        [memory] { query-verb-has } { $value } of memory
        [memory_free] { query-verb-has } { $value } of free memory
        [memory_used] { query-verb-uses } { $value } of { query-verb-its } memory
        [disks] { query-verb-has } these disks: { $value }
        [ssd] { query-verb-has } an SSD
        [disk_size] { query-verb-has } { $value } of disk capacity
        [disk_free] { query-verb-has } { $value } of free disk space
        [disk_used] { query-verb-uses } { $value } of { query-verb-its } fullest filesystem
        [disk_failing] { query-verb-has } a failing disk, according to SMART
        [load] { query-verb-has } a load of { $value }
        [cpu_used] { query-verb-has } a load of { $value } per core
        [cpu_usage] { query-verb-uses } { $value } of { query-verb-its } CPU
        [disk_read] { query-verb-has } disk reads of { $value }
        [disk_write] { query-verb-has } disk writes of { $value }
        [network_in] { query-verb-has } { $value } of incoming traffic
        [network_out] { query-verb-has } { $value } of outgoing traffic
        [temperature] { query-verb-is } at { $value }
        [battery] { query-verb-has } a battery charge of { $value }
        [os] { query-verb-runs } { $value }
        [kernel] { query-verb-runs } kernel { $value }
        [uptime] { query-verb-has } been up for { $value }
        [updates] { query-verb-has } { $value } { $count ->
            [one] pending update
           *[other] pending updates
        }
        [reboot_required] { query-verb-needs } a reboot
        [failed_units] { query-verb-has } failed units ({ $value })
        [users] { query-verb-has } { $value } { $count ->
            [one] login
           *[other] logins
        }
        [filesystems] { query-verb-has } these filesystems: { $value }
        [smart] { query-verb-has } these SMART results: { $value }
        [held_updates] { query-verb-has } { $value } { $count ->
            [one] held update
           *[other] held updates
        }
        [auto_reboot_at] { query-verb-reboots } after updates at { $value }
        [power] { query-verb-draws } an estimated { $value }
        [energy] used an estimated { $value } in the last 30 days
       *[other] { $attribute }
    }
query-lacks = { $attribute ->
        [groups] { query-verb-is } in no group
        [avx] { query-verb-has } no AVX support
        [gpu] { query-verb-has } no GPU
        [ssd] { query-verb-has } no SSD
        [disk_failing] { query-verb-has } no failing disk, according to SMART
        [updates] { query-verb-is } up to date
        [held_updates] { query-verb-has } no held updates
        [reboot_required] { query-verb-needs } no reboot
        [failed_units] { query-verb-has } no failed units
        [users] { query-verb-has } nobody logged in
       *[other] { query-verb-has } no { query-noun }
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
        [mb_s] { $number } MB/s
        [kb_s] { $number } kB/s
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
query-best = { $fact }, the { $most ->
        [1] highest
       *[0] lowest
    } of { $count } machines.
query-machines = { $count ->
        [one] 1 machine
       *[other] { $count } machines
    }: { $machines }.
query-verdict = { $yes ->
        [1] Yes
       *[0] No
    }, { $text }
query-present = { $attribute ->
        [groups] { query-verb-is } in a group
        [gpu] { query-verb-has } a GPU
        [updates] { query-verb-has } pending updates
        [held_updates] { query-verb-has } held updates
        [failed_units] { query-verb-has } failed units
        [users] { query-verb-has } somebody logged in
       *[other] { query-verb-has } a value for the { query-noun }
    }
query-differs = { $attribute ->
        [status] { query-verb-is } not { $value }
       *[other] { query-verb-has } something other than { $value } as { query-verb-its } { query-noun }
    }
query-noun = { $attribute ->
        [status] status
        [state] state
        [last_seen] last contact
        [address] IP address
        [mac] MAC address
        [model] model
        [serial] serial number
        [bios] BIOS version
        [architecture] architecture
        [groups] groups
        [cpu] CPU
        [cores] number of cores
        [avx] AVX support
        [gpu] GPU
        [memory] memory
        [memory_free] free memory
        [memory_used] memory usage
        [disks] disks
        [ssd] disk type
        [disk_size] disk capacity
        [disk_free] free disk space
        [disk_used] disk usage
        [disk_failing] disk health
        [load] load
        [cpu_used] load per core
        [cpu_usage] CPU usage
        [disk_read] disk read rate
        [disk_write] disk write rate
        [network_in] incoming traffic
        [network_out] outgoing traffic
        [temperature] temperature
        [battery] battery charge
        [os] operating system
        [kernel] kernel
        [uptime] uptime
        [updates] pending updates
        [reboot_required] reboot status
        [failed_units] failed units
        [users] logins
        [filesystems] filesystems
        [smart] SMART results
        [held_updates] held updates
        [auto_reboot_at] automatic reboot
        [power] power draw
        [energy] energy use
       *[other] value “{ query-label }”
    }
query-at-limit = { query-verb-is } { $negate ->
        [1] below
       *[0] at
    } { query-verb-its } limit for { query-noun }
query-past = { query-verb-had } a { $statistic ->
        [peak] peak
        [low] minimum
       *[mean] mean
    } { query-noun } of { $value } { $period }
query-past-label = { query-label } ({ $statistic ->
        [peak] peak
        [low] minimum
       *[mean] mean
    } { $period })
query-amount = { $how ->
        [gt] more than { $value }
        [ge] at least { $value }
        [lt] less than { $value }
        [le] no more than { $value }
       *[other] { $value }
    }
query-each = { $machines } each
query-total = Together, the { $count } machines { $claim }: { $machines }.
query-average = On average, the { $count } machines { $claim }: { $machines }.
query-ranking = The { $count } { $most ->
        [1] highest
       *[0] lowest
    } by { query-noun } are { $machines }.
query-all = { $of ->
        [2] both
       *[other] all { $of }
    }{ query-with-data } { $claim }
query-none = { $of ->
        [2] neither machine
       *[other] none of the { $of } machines
    }{ query-with-data } { $claim }
query-some = { $count } of the { $of } machines{ query-with-data } { $claim }
query-with-data = { $partial ->
        [1] {" "}that I have data for
       *[0] {""}
    }
query-unknown = I do not know the { query-noun } of { $machines }.
query-stale = Some readings are old: { $machines }.
query-estimate = This assumes a fixed wattage while a machine is on (setting `machine_watts`, label `watts`).
query-resolution = Based on means over { $step }, which are kept for 30 days.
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
query-no-history-remedy = It does for CPU usage, load, memory usage, disk usage, disk and network traffic, temperature and battery.
query-not-computable = “{ $label }” cannot be compared or added up in this way.
query-not-computable-remedy = Ask for its values instead.
query-bad-time = “{ $text }” does not describe a period in the past.
query-bad-time-remedy = Use 3h, 7d, today, yesterday, a weekday or a date such as 2026-03-01.
query-too-many = History can be searched for at most { $most } machines at once.
query-too-many-remedy = Name a group or some machines.
