## Editable settings: a label and a help text each. Optional: -value and -unset word its values,
## and -effect is added to the preview of a change.

setting-offline-after = Offline after
setting-offline-after-help = Seconds without an answer until a machine counts as offline.
setting-offline-after-value = { $value } s
setting-grace-period = Grace period
setting-grace-period-help = Seconds for which a new machine's warnings wait.
setting-grace-period-value = { $value } s
setting-notify-urls = Notification targets
setting-notify-urls-help = Muster reports problems and their end to each target. Beside a control node, one member also stores the targets, to report the control node's death.
setting-notify-delay = Delay
setting-notify-delay-help = Seconds that a problem must last before you are notified.
setting-notify-delay-value = { $value } s
setting-notify-recovery-delay = Recovery delay
setting-notify-recovery-delay-help = Seconds that it must be gone before you get the all-clear.
setting-notify-recovery-delay-value = { $value } s
setting-notify-language = Language
setting-notify-language-help = The language of notifications.
setting-notify-language-unset = this computer's
setting-notify-language-value = { $value ->
        [en] English
        [de] Deutsch
       *[other] { $value }
    }
setting-notify-from-member = Report a dead control node
setting-notify-from-member-help = One member notifies you when the control node has not answered for 10 minutes. It must store your targets for that.
setting-notify-from-member-effect = While this is on, one member stores all notification URLs, with their passwords, where its root can read them. It gets the package apprise and a timer, and does not sleep. Turning this off deletes the URLs and the timer there. It takes effect only on a control node.
setting-heartbeat-url = Heartbeat URL
setting-heartbeat-url-help = Muster calls it every minute, so that a service such as Uptime Kuma notices when Muster is down.
setting-time-zone = Time zone
setting-time-zone-help = For reminders, schedules, unattended reboots, the chat and newly installed PCs. Other machines keep their own.
setting-time-zone-unset = this computer's
setting-time-zone-effect = Recurring schedules keep their time of day, in the new time zone. One-off runs do not move.
setting-sleep-idle-minutes = Sleep when idle
setting-sleep-idle-minutes-help = Minutes without a job until a cluster member is powered off. Muster wakes it when a job needs it.
setting-sleep-idle-minutes-unset = never
setting-sleep-idle-minutes-value = after { $value } min
setting-machine-watts = Power per machine
setting-machine-watts-help = Watts that the energy estimate assumes for a running machine.
setting-machine-watts-value = { $value } W
setting-backup-repository = Backup repository
setting-backup-repository-help = Where the encrypted backups go.
setting-backup-repository-effect = Muster makes a backup there now. Afterwards, copy the new recovery kit to another computer.
setting-backup-time = Backup time
setting-backup-time-help = The time of day, in the site's time zone.
setting-backup-time-unset = 02:47 UTC
setting-backup-interval-hours = Backup interval
setting-backup-interval-hours-help = Counted from the backup time.
setting-backup-interval-hours-value = { $value ->
        [1] every hour
        [24] once a day
       *[other] every { $value } hours
    }
setting-backup-adaptive = Less often after long pauses
setting-backup-adaptive-help = A volume whose jobs pause for more than 10 seconds is backed up less often, but at least daily.
setting-backup-frequent = Every ten minutes where that costs little
setting-backup-frequent-help = Between the hourly backups, for volumes that have changed. These backups are kept for six hours, and wake no PC.
setting-backup-keep-daily = Daily backups to keep
setting-backup-keep-daily-help = The hourly backups of the last two days are kept too.
setting-backup-keep-daily-effect = The next backup deletes older backups that exceed these numbers.
setting-backup-keep-weekly = Weekly backups to keep
setting-backup-keep-weekly-help = The last backup of each week.
setting-backup-keep-weekly-effect = { setting-backup-keep-daily-effect }
setting-backup-keep-monthly = Monthly backups to keep
setting-backup-keep-monthly-help = The last backup of each month.
setting-backup-keep-monthly-effect = { setting-backup-keep-daily-effect }
setting-backup-skipped-volumes = Volumes to leave out
setting-backup-skipped-volumes-help = Backups include jobs' volumes, except those that you tick here.
setting-backup-reminder = Backup reminder
setting-backup-reminder-help = Warn while there is no backup on a second disk.

## Values and changes

setting-plain = { $value }
setting-none = none
setting-on = on
setting-off = off
setting-volume = { $name } on { $machine }
setting-difference = { $label }: { $old } → { $new }
setting-repository-account = { $machine } gets an account that stores backups and has no shell.
setting-new-copy = Second copy: { $new }
setting-repository-same = The backup repository stays the same. Muster makes a backup there now.
operation-change-settings = { $count ->
        [1] Change the setting { $names }
       *[other] Change the settings { $names }
    }
settings-saved = Saved. { $changes }
settings-delete-backups = The next backup deletes the older backups that are no longer kept, also those of volumes.
settings-unchanged = The settings have these values already.

## Overrides

setting-from-variable = The environment variable { $variable } sets this. To edit it here, unset the variable and restart Muster.
setting-from-file = { $file } sets this. To edit it here, remove { $name } from that file and restart Muster.
setting-from-inventory = provisioning_api_settings in the inventory sets this. To edit it here, remove { $name } there and run the control node's playbook.
setting-from-site = /etc/muster/site/muster.toml sets this. To edit it here, remove { $name } from that file and run `sudo muster control-node install`.
setting-overridden = { $label }: { $reason }

## Errors

setting-unknown = There is no setting “{ $name }”. { $hint }
setting-unknown-remedy = `muster settings list` shows those that you can change.
setting-not-editable = { $name } cannot be changed while Muster runs.
setting-not-editable-remedy = Set it in muster.toml, and restart Muster.
setting-of-installer = { $name } cannot be changed while Muster runs.
setting-of-installer-remedy = Set it in /etc/muster/site/muster.toml, and run `sudo muster control-node install`. If provisioning_api_settings in your inventory has it, change it there instead.
setting-of-playbook = { $name } cannot be changed while Muster runs.
setting-of-playbook-remedy = Set it in provisioning_api_settings in the inventory, and run the control node's playbook.
setting-is-secret = { $label } is a secret, and a tool call must not contain one.
setting-is-secret-remedy = Enter it on the page under Settings, or with `muster settings set`.
setting-no-list = { $label } is not a list of URLs.
setting-no-entry = There is no target with this number.
setting-draft-gone = This change is already saved or has expired.
setting-draft-gone-remedy = Enter it again.
setting-unsaved = The settings cannot be saved in { $home }: { $why }.
setting-repository-needs-setup = A backup repository must be created before it is used.
setting-repository-needs-setup-remedy = Choose it on the page under Settings, or run `muster backup setup`.
setting-number = { $whole ->
        [yes] a whole number
       *[no] a number
    }
setting-invalid-number = Enter { setting-number }.
setting-invalid-number-ge = Enter { setting-number } of at least { $ge }.
setting-invalid-number-gt = Enter { setting-number } above { $gt }.
setting-invalid-number-ge-le = Enter { setting-number } from { $ge } to { $le }.
setting-invalid-flag = Enter true or false.
setting-invalid-choice = Choose one of these: { $choices }.
setting-invalid-time = Enter a time of day, such as 03:30.
setting-invalid-zone = Enter a time zone or its city, such as Europe/Berlin.
setting-invalid-volumes = Enter volumes as MACHINE/VOLUME.
setting-invalid-url = Enter a URL that starts with https:// or http://.
setting-invalid-targets = { setting-invalid-target }
setting-invalid-target = This is not a valid Apprise URL. An example: ntfys://ntfy.sh/TOPIC
setting-refused-service = This service is unknown, or can only be set in muster.toml. The manual's page on settings lists the services that work here.
setting-refused-option = This URL has an option that can read a file, so it can only be set in muster.toml.
setting-target-exists = This target is in the list already.
setting-too-many-targets = The list holds at most { $most } targets.
setting-unescaped-password = In the password, write / as %2F, ? as %3F and # as %23.
setting-invalid-repository = Enter a folder's full path, or rest:https://… for a REST server. For other addresses, run: muster backup setup ADDRESS
setting-folder-nested = This folder is part of what Muster backs up. Choose one on another disk.
setting-folder-read-only = A control node's services can only write below { $folder }. Mount the disk there, or choose a machine.
setting-folder-unusable = This folder cannot be used: { $reason }.
setting-folder-in-use = This folder has other files in it. Choose an empty or a new one.
setting-web-target = A web address does not say which service is behind it. For a webhook, write json:// in place of http://, or jsons:// in place of https://. For ntfy, write ntfy:// or ntfys://.
