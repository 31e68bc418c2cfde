operation-restart-service = Restart the service { $service } on { $machines }
result-restarted = { $detail } has restarted on { $machine }.
service-preview = { $unit } is { $state }{ $boot ->
        [enabled] , and starts at boot
        [disabled] , and does not start at boot
       *[other] { "" }
    }.
service-unknown = { $machine } has no service { $service }.
service-unknown-remedy = See its services: muster look services --on { $machine }
service-powers-off = { $service } would take the machine down.
service-powers-off-remedy = Use muster reboot or muster power-off.
service-impossible = That cannot work for { $service } on { $machine }: { $cause ->
        [masked] it is masked
        [manual] only other units may start or stop it
        [static] it has no setting for the boot; other units start it
        [transient] it lasts only until it ends
       *[other] its unit file is missing or invalid
    }.
service-not-running = { $service } does not run: { $cause ->
        [crashes] it ends and is restarted again and again
        [condition] systemd skipped it, because one of its conditions is not met
       *[other] it has failed
    }.
result-service-finished = { $detail } has run on { $machine }, and has ended without an error.
