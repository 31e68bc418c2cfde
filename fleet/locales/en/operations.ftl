operation-install-packages = Install { $packages } on { $machines }
operation-remove-packages = Remove the program { $packages } from { $machines }
operation-update-machines = { $reboot ->
        [1] Install the updates on { $machines } and reboot if needed
       *[other] Install the updates on { $machines }
    }
operation-reboot-machines = Restart { $machines }
operation-power-off-machines = Switch { $machines } off
operation-wake-machines = Switch { $machines } on
operation-restart-service = Restart the service { $service } on { $machines }
operation-run-command = Run “{ $command }” on { $machines }
operation-machine-count = { $count } machines
title-cancel-schedule = Cancel a schedule

operation-started = Started. I will report the result here.
operation-summary = Succeeded on { $ok } of { $count } machines:
operation-retry-hint = See TODO.md. Say “try again” to repeat it only where it did not succeed.
operation-name-reused = A machine of this request ({ $machines }) is gone, and another one has its name now.
operation-name-reused-remedy = Check the machines, then ask again.
operation-bad-service = { $name } is not the name of a systemd unit.
operation-bad-service-remedy = Name one unit, such as cron.

preview-line = { $machine }: { $change }
preview-rest = Also on these, without a preview: { $machines }
preview-unchecked = could not be checked. { $reason }
preview-down = { $status }. Nothing can change there until it is back.
preview-rolling = One machine at a time; the run stops at the first failure.
preview-not-forced = If that is still so when the run starts, it stops instead.
preview-status = { $status }{ $users }.
preview-users = { $count ->
        [0] { "" }
       *[other] , { $count } logged in
    }
preview-wake-worked = { preview-status } Waking it worked last time.
preview-wake-failed = { preview-status } Waking it failed last time; it may need its power button.
preview-wake-untested = { preview-status } Waking it is untested; it may need its power button.
preview-login = at { $address } as { $user }
preview-command-read = A read-only command: { $command }
preview-command-write = A command that may change something: { $command }
preview-command-destructive = A command that DESTROYS something or hides what it does: { $command }

package-version = { $package } { $version } is installed on { $machine }.
package-absent = { $package } is not installed on { $machine }.
package-not-there = { $package } is not installed on { $machine }: there is nothing to remove.
package-needed = This would remove { $needed }, which Muster needs to manage a machine.
package-needed-remedy = Remove it by hand if you mean it.
package-bad-name = { $name } is not a list of 1 to { $most } Debian package names.
package-bad-name-remedy = Write them as in htop,vlc, without versions or patterns.
package-plan-unknown = Its package lists do not have { $package } yet. They are fetched first; if Debian has no such package, nothing changes.
package-plan-fails = This will fail: { $reason }
package-plan-nothing = Nothing to do according to its current package lists.
package-plan-install = { $count } { $count ->
        [one] package
       *[other] packages
    }: { $names }.
package-plan-remove = { $count } { $count ->
        [one] package
       *[other] packages
    } would be removed: { $names }.
package-plan-both = { $adds } { $removes }
