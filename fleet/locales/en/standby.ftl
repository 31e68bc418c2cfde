operation-keep-standby = Make { $machine } the standby
operation-remove-standby = Remove the standby

## The plan

standby-holds-keys = { $machine } then holds every key, like { $host }: whoever has root there, or takes its disk, controls all your machines and can read your backups.
standby-installs = It gets Muster, the speech models, the small language model and the recovery kit. Muster's services stay stopped there.
standby-follows = Reminders, lists, memories, keys and rooms reach it within seconds, and the rest with each backup. It follows updates and rollbacks.
standby-has-screen = Its screen shows that it is the standby. After a takeover it gives sign-in links to anyone at its keyboard, as { $host } does now.
standby-automatic = If { $host } is silent for { $patience }, { $machine } takes over by itself, unless the downtime is planned. Muster's .local address, certificates and sign-ins stay valid.
standby-by-hand = If { $host } dies, { $machine } does not take over by itself: that needs a cluster with three servers, and both as members. Switch { $host } off, then run on { $machine }: sudo muster take-over
standby-replaces = { $former } stops being the standby. Its copy and the keys there are deleted.
standby-left = What cannot follow in a takeover:
standby-item = - { $text }
standby-left-domain = The DNS record of { $domain } keeps pointing to { $host } until you change it.
standby-left-network = Muster's own network: { $host } is its gateway and DHCP server, so its PCs lose the Internet at once and their addresses later.
standby-left-rooms = { $count ->
        [one] The room { $names } is on { $host }, and stays
       *[other] The rooms { $names } are on { $host }, and stay
    } silent.
standby-left-backups = { $all ->
        [1] All backups are in a folder or on a disk of { $host }, so they are out of reach. Keep a copy on another PC.
       *[0] The backup repository in a folder or on a disk of { $host } is out of reach. The other one remains.
    }
standby-left-applications = The applications on { $host } ({ $names }) are down until it is back, or you replace that machine.
standby-left-pool = The pooled model needs { $host }. It stops, and a smaller model answers.
standby-left-bookmarks = Bookmarks with the IP address of { $host }. Use Muster's .local name.
standby-removes = Muster's copy and all keys on { $machine } are deleted; it stays a machine of the fleet. If the control node then dies, you need a spare PC, a backup and the recovery kit.

## Refusals

standby-needs-control-node = Only a control node can have a standby, and this Muster runs under “muster up”.
standby-needs-control-node-remedy = First move it to a PC that is always on: muster control-node move { $machine }
standby-is-control-node = { $machine } is the control node itself.
standby-is-control-node-remedy = Choose another machine.
standby-runs-root = The standby holds every key, and applications on { $machine } have root's privileges: { $names }.
standby-runs-root-remedy = Choose another machine, or move them first: muster volume move { $first } --to MACHINE
standby-has-muster = { $machine } has a Muster of its own ({ $found }), which the standby would replace.
standby-has-muster-remedy = Choose another machine. If it is your former control node, leave it on until it has stepped down, and try again.
standby-playbook-outside = The playbook { $playbook } is not at the top of your site folder, so it could not find its files on the standby.
standby-playbook-outside-remedy = Put it and its roles into the site folder first.
standby-remove-takes-no-name = --remove takes no name: there is only one standby.
standby-remove-takes-no-name-remedy = Run: muster control-node standby --remove

## The state

standby-none = There is no standby.
standby-offer = If the computer that runs Muster dies, you need a spare PC, a backup and the recovery kit. A control node can keep a second PC ready instead: muster control-node standby NAME
standby-is = { $machine } is the standby of { $host }.
standby-fresh = Its reminders, lists, memories, keys and rooms are up to date.
standby-lags = { $since ->
        [none] It is not up to date
       *[other] It has not been up to date since { $since }
    }: { $reason }.
standby-lag-unreachable = Muster cannot reach it
standby-lag-other-version = it has another version of Muster, or other settings
standby-lag-incomplete = it has no complete copy yet
standby-rest = Its copy of the runs, readings and audit log is from { $time }.
standby-not-armed = At present it would not take over by itself. If { $host } dies, switch it off, then run on { $machine }: sudo muster take-over
standby-unwatched = Its watch does not answer, so it would neither take over nor notify you if { $host } dies. Restart the watch: muster control-node standby { $machine }
standby-off = It is off on purpose. Until it is on again, its copy ages and nothing takes over.
standby-last-takeover = { $host } took over from { $former } on { $at }. Lost were the changes to reminders, lists, memories, keys and rooms since { $recent_at }, and the runs, readings and audit log since { $rest_at }.

## In other plans and answers

standby-loss = the runs, readings and audit log since { $time } (the standby { $standby } has the rest of Muster's home)
standby-follows-update = The standby follows by itself afterwards. Until it has, it does not take over by itself.
standby-disturbed = { $machine } is the standby. Until it is back and up to date, nothing takes over if the control node dies.
standby-retired = { $machine } is the standby, and its disk has every key.
standby-retired-remedy = Remove the standby first, which deletes them: muster control-node standby --remove
standby-retired-offline = { $machine } is the standby and does not answer, so its disk keeps every key. Erase or destroy that disk before it leaves the house. Afterwards there is no standby.
standby-replaces-control-node = { $machine } is the control node. Its standby { $standby } takes its place if it dies.
standby-replaces-control-node-remedy = To hand over now, switch { $machine } off, and run on { $standby }: sudo muster take-over
standby-root-application = { $machine } is the standby and holds every key, and this application's approval does not cover root's privileges there. To allow them, choose it as the machine; before a move, deploy with the label muster.control_node=true.

## On the standby itself

standby-here = This PC is the standby of { $host }, so Muster is stopped here.
standby-here-remedy = Run the command on { $host }. If that PC is dead, switch it off and run here: sudo muster take-over
standby-here-following = { $host } answers. Muster runs there.
standby-here-waiting = { $host } does not answer. It may be restarting, so the standby waits.
standby-here-planned = { $host } is off on purpose, so the standby does not take over by itself.
standby-here-by-hand = { $host } seems dead, but the standby cannot be sure. If it is, switch it off, and take over.
standby-here-take-over = { $host } is dead.
standby-here-taking-over = The standby is taking over from { $host }. This takes some minutes.
standby-here-no-copy = This standby has no complete copy yet, so it cannot take over.
standby-here-no-copy-remedy = If the control node is dead, restore its backup: sudo muster backup restore KIT
standby-here-answers = { $host } still answers, so its standby does not take over.
standby-here-answers-remedy = If Muster is broken there, switch that PC off, wait half a minute, and try again.
standby-here-failed = The takeover has failed: { $error }
standby-here-failed-remedy = The standby tries again by itself while { $host } is silent. For details: journalctl -u muster-standby
standby-here-unasked = The standby's watch cannot be asked: { $error }
standby-here-unasked-remedy = Run this with sudo. If that fails too: systemctl status muster-standby
standby-here-unwatched = This PC is a standby, but its watch is not running, so it cannot take over.
standby-here-unwatched-remedy = Start the watch, and try again in half a minute: sudo systemctl restart muster-standby
standby-here-slow = The takeover has not finished.
standby-here-slow-remedy = It goes on by itself. For details: journalctl -u muster-standby, and then /var/log/muster-move.log
standby-here-done = Muster runs on this PC now: { $url }/
standby-plan-becomes = This PC becomes the control node in place of { $host }, for good. Switch { $host } off first: if it is only cut off, both would act until they meet.
standby-plan-loses = You lose changes to reminders, lists, memories, keys and rooms since { $recent }, and runs, readings and the audit log since { $rest }.
standby-plan-after = Open approvals are void. Applications on { $host } stay down until you replace that machine. Afterwards there is no standby.

## Notifications from the standby

standby-silent-title = The control node { $host } seems dead
standby-silent-body = Its standby { $standby } cannot be sure, so it has not taken over. If { $host } is dead, switch it off. Then run “sudo muster take-over” on { $standby }, or press the key that its screen shows.
standby-failed-title = { $standby } could not take over from { $host }
standby-failed-body = The takeover failed, and { $standby } will try again. For the cause, run there: journalctl -u muster-standby
