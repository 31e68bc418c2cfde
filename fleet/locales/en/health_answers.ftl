health-status-online = online
health-status-offline = offline
health-status-off = switched off on purpose
health-status-asleep = asleep until a job needs it
health-status-reboot = rebooting
health-status-unknown = health unknown
health-down = { $machine } is { $status }
health-down-since = { health-down }, last seen { $ago }
health-warning = { $reading ->
        [memory_used] memory is { $amount } % full
        [temperature] hot ({ $amount } °C)
        [reboot_required] reboot required
        [failed_units] { $amount } failed { $amount ->
            [one] service
           *[other] services
        }
       *[other] { $reading }: { $amount }
    }
health-no-readings = It is online, but has reported no readings.
health-readings = That was measured { $ago }.
health-updates = { $count ->
        [one] 1 pending update
       *[other] { $count } pending updates
    }
machine-facts = It { $facts }.
