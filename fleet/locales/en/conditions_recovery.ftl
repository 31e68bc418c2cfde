### What a PC has recovered from by itself, and its batteries: fleet/health/rules/recovery.py.

condition-unplanned-restart = { $cause ->
        [panic] it restarted after a kernel panic
        [watchdog] it froze, and its watchdog restarted it
       *[unknown] it restarted without a shutdown: it froze, crashed or lost power
    }
condition-unplanned-restart-advice = If this happens again without a power cut, check its memory, power supply and fans.
condition-unplanned-restart-remedy = { condition-unplanned-restart-advice } Its last messages: muster exec --on { $machine } -- journalctl -b -1 -n 50
condition-filesystem-repaired = it repaired the damaged filesystem on { $detail }
condition-filesystem-repaired-advice = Check its disk and your backups. Files that lost their names are in that filesystem's folder lost+found.
condition-filesystem-repaired-remedy = { condition-filesystem-repaired-advice } See: muster machine show { $machine }
condition-network-card-changed = { $cause ->
        [cable] its network link moved to another card
       *[card] its network card was moved or replaced
    }; it now uses { $detail }
condition-network-card-changed-advice = If you changed nothing, check the card and its cable. If your router reserves its address, check the MAC address there.
condition-network-card-changed-remedy = { condition-network-card-changed-advice }
condition-network-card-hung = its network card { $detail } hung and was reset
condition-network-card-hung-advice = If this happens again, use another card or a USB Ethernet adapter.
condition-network-card-hung-remedy = { condition-network-card-hung-advice }
condition-kernel-fallback = the new kernel { $subject } { $cause ->
        [network] found no network
       *[boot] did not finish booting
    }, so it runs the last good one
condition-kernel-fallback-advice = The next kernel update gets a new trial.
condition-kernel-fallback-remedy = { condition-kernel-fallback-advice } To try this one again at the next reboot: muster exec --on { $machine } -- grub-editenv - unset muster_tried
condition-cmos-battery-dead = its CMOS battery is probably dead: the clock was { $days } days behind at boot
condition-cmos-battery-dead-advice = Replace the coin cell, usually a CR2032. Then set the firmware's clock and check its settings, or the PC may stay off after a power cut.
condition-cmos-battery-dead-remedy = { condition-cmos-battery-dead-advice }
condition-on-battery = it has no mains power and runs on its battery{ $percent ->
        [unknown] { "" }
       *[other] { " " }({ $percent }%)
    }
condition-on-battery-advice = Check its charger. Once the battery is empty, it may not start again by itself.
condition-on-battery-remedy = { condition-on-battery-advice }
