health-status-online = online
health-status-offline = offline
health-status-off = absichtlich ausgeschaltet
health-status-asleep = im Ruhezustand, bis ein Job ihn braucht
health-status-reboot = im Neustart
health-status-unknown = Zustand unbekannt
health-down = { $machine } ist { $status }
health-down-since = { health-down }, zuletzt gesehen { $ago }
health-warning = { $reading ->
        [memory_used] Arbeitsspeicher zu { $amount } % belegt
        [temperature] heiß ({ $amount } °C)
        [reboot_required] Neustart nötig
        [failed_units] { $amount } { $amount ->
            [one] Dienst
           *[other] Dienste
        } ausgefallen
       *[other] { $reading }: { $amount }
    }
health-no-readings = Er ist online, hat aber keine Messwerte gemeldet.
health-readings = Das wurde { $ago } gemessen.
health-updates = { $count ->
        [one] 1 ausstehendes Update
       *[other] { $count } ausstehende Updates
    }
machine-facts = Er { $facts }.
