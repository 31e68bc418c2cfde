condition-offline = offline
condition-offline-remedy = Check its power and network, and whether its address has changed. If it is off on purpose: muster machine downtime { $machine }
condition-disk-full = filesystem { $subject } is { $percent }% full
condition-disk-full-remedy = Free some space: muster machine clean { $machine }. To see what fills it: muster look space --on { $machine }

condition-ssh-login-failing = { $reason ->
        [port] its SSH server is not running
        [key] refuses Muster's SSH key
        [host_key] answers with another SSH host key
        [account] Muster's account may not log in
        [sudo] Muster's account may not use sudo
       *[other] accepts no new SSH login
    }
condition-ssh-login-failing-remedy = { $reason ->
        [key] Run this, then run the command that it prints on the machine as root: muster machine token { $machine }
        [host_key] If it was reinstalled, enrol it again: muster machine token { $machine }. If not, another machine has its address. Set its new one: muster machine address { $machine } ADDRESS
        [account] On its console, check the account's shell and expiry date, and remove /etc/nologin.
        [sudo] On its console, restore the account's rule in /etc/sudoers.d with visudo.
       *[other] On its console, run: sshd -t; systemctl restart ssh. If sshd is missing: apt install openssh-server. Check its firewall too.
    }
condition-readings-missing = { $collectors ->
        [all] its node exporter does not answer, so disks, memory and services are not watched
       *[other] collectors of its node exporter fail: { $collectors }
    }
condition-readings-missing-remedy = Run: muster service restart muster-health.socket --on { $machine }. If that does not help: muster look journal --unit muster-health --on { $machine }
condition-readings-stale = { $subject ->
        [updates] its pending updates have not been counted for hours
       *[other] its package lists are over a week old, so updates go unnoticed
    }
condition-readings-stale-remedy = { $subject ->
        [updates] Run: muster service start prometheus-node-exporter-apt.timer --on { $machine }
       *[other] Run this, and read its errors: muster exec --on { $machine } -- apt-get update
    }
condition-updates-unknown = its pending updates cannot be counted
condition-updates-unknown-remedy = See: muster look journal --unit prometheus-node-exporter-apt --on { $machine }

condition-filesystem-unusable = filesystem { $subject } hangs or returns errors
condition-filesystem-unusable-consequence = { $subject } is unusable
condition-filesystem-unusable-remedy = Check its disk and cable. See: muster look journal --priority err --on { $machine }
condition-filesystem-missing = filesystem { $subject } is not mounted
condition-filesystem-missing-consequence = { $subject } is not mounted
condition-filesystem-missing-remedy = { $fstab ->
        [yes] Check its disk, then run: muster exec --on { $machine } -- mount --all. If it is no longer needed, remove it from /etc/fstab.
       *[no] Check its disk, and mount it again. If you removed it on purpose, this ends after a day.
    }
condition-filesystem-read-only = filesystem { $subject } has become read-only
condition-filesystem-read-only-consequence = { $subject } is read-only
condition-filesystem-read-only-remedy = This usually follows disk errors: muster look journal --priority err --on { $machine }. Back up its data, then check it with fsck. If it is intended, mark it ro in /etc/fstab.
condition-inodes-full = filesystem { $subject } has used { $percent }% of its inodes
condition-inodes-full-remedy = It holds too many files. To find them: muster exec --on { $machine } -- du --inodes -x -d 2 { $subject }
condition-disk-filling = filesystem { $subject } will be full within { $days ->
        [one] a day
       *[other] { $days } days
    }
condition-disk-filling-remedy = To see what fills it: muster look space --on { $machine }
condition-raid-degraded = RAID array { $subject } has lost { $count } of its disks
condition-raid-degraded-consequence = RAID array { $subject } is degraded
condition-raid-degraded-remedy = Replace the disk. To see which: muster exec --on { $machine } -- mdadm --detail /dev/{ $subject }

condition-memory-full = { $killed ->
        [yes] ran out of memory, and the kernel killed { $process }
       *[no] memory is { $percent }% full
    }
condition-memory-full-remedy = Stop or move what uses it: muster look processes --on { $machine }
condition-overheating = temperature is high ({ $celsius } °C)
condition-overheating-remedy = Clean its fan and vents. If this is normal for it: muster limit set temperature 95 --on { $machine }
condition-over-limit = { $subject ->
        [load] its load is { $amount }
        [battery] its battery is at { $amount }%
        [uptime] it has run for { $amount } hours
        [updates] pending updates: { $amount }
        [held_updates] held updates: { $amount }
        [users] logins: { $amount }
       *[other] { $subject }: { $amount }
    }; your limit is { $limit }
condition-over-limit-remedy = See: muster machine show { $machine }. Your limits: muster limit list
condition-clock-wrong = its clock is { $amount } { $unit } { $direction }
condition-clock-wrong-remedy = Run: muster service restart systemd-timesyncd --on { $machine }. If all machines report this, set the control node's clock.
condition-network-errors = { $percent }% of the packets on { $subject } have errors
condition-network-errors-remedy = Try another cable or another port of the switch.
condition-kernel-table-full = { $percent }% of its { $subject ->
        [conntrack] conntrack table is
       *[files] file descriptors are
    } in use
condition-kernel-table-full-remedy = Restart the program that leaks them (muster look processes --on { $machine }), or raise { $subject ->
        [conntrack] net.netfilter.nf_conntrack_max
       *[files] fs.file-max
    } with sysctl.

condition-unit-failed = { $subject } { $state ->
        [looping] keeps restarting
        [looping-again] still crashes; restarting it did not help
        [failed-again] has failed again; restarting it did not help
       *[failed] has failed
    }
condition-unit-failed-consequence = { $restates ->
        [1] { "" }
       *[0] { condition-unit-failed }
    }
condition-unit-failed-remedy = See why: muster look journal --unit { $subject } --on { $machine }. Then restart it, or if it is not needed: muster exec --on { $machine } -- systemctl reset-failed
condition-tmpfs-full = filesystem { $subject } is { $percent }% full
condition-tmpfs-full-remedy = It is in memory, and a reboot empties it. To see what fills it: muster exec --on { $machine } -- du -xh -d 2 { $subject }
condition-dpkg-interrupted = a package installation did not finish
condition-dpkg-interrupted-remedy = Finish it: muster machine update { $machine }
