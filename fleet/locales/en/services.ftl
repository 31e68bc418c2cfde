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
service-powers-off-remedy = Use muster machine reboot or muster machine power-off.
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
service-restart-no-help = Restarting it did not help. Look for the cause in its log.
result-service-finished = { $detail } has run on { $machine }, and has ended without an error.
operation-start-service = Start the service { $service } on { $machines }
operation-stop-service = Stop the service { $service } on { $machines }
operation-enable-service = Let the service { $service } start at boot on { $machines }
operation-disable-service = Keep the service { $service } from starting at boot on { $machines }
result-started = { $detail } is running on { $machine }.
result-already-running = { $detail } was already running on { $machine }.
result-stopped = { $detail } has stopped on { $machine }.
result-already-stopped = { $detail } was already stopped on { $machine }.
result-enabled = { $detail } now starts at boot on { $machine }.
result-already-enabled = { $detail } already starts at boot on { $machine }.
result-disabled = { $detail } no longer starts at boot on { $machine }.
result-already-disabled = { $detail } already does not start at boot on { $machine }.
result-note-starts-at-boot = It starts again at the next boot, unless you disable it.
result-note-triggered = { $detail } can start it again.
