health-status-online = online
health-status-offline = offline
health-status-off = switched off on purpose
health-status-asleep = asleep until a job needs it
health-status-reboot = rebooting
health-status-unknown = health unknown
health-down = { $machine } is { $status }
health-down-since = { health-down }, last seen { $ago }
health-problem = { $text }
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
health-attention = { $count } { $count ->
        [one] computer needs
       *[other] computers need
    } attention.
health-todo = TODO.md has { $count } open { $count ->
        [one] entry
       *[other] entries
    }; ask “what is open”.
health-no-readings = It is online, but has reported no readings.
health-readings = It is online. Measured { $ago }. { $readings }.
