#!/bin/sh
# abort.sh WHY: report the reason to Muster and on the screen, then reboot to the local disk. It never
# waits for a key, and never returns to the installer.
HERE=/muster
. "$HERE/disks.sh"

# show TEXT: fill the screen with it, unless it is there already. The smallest has 25 lines of 80 columns.
shown=
show() {
    [ "$1" != "$shown" ] || return 0
    shown=$1
    printf '\033[2J\033[H\nMuster\n\n%s\n\n' "$(printf %s "$1" | tr -cd '\n\40-\176')"
}

# is_wired FOLDER: whether this entry of /sys/class/net is a card for a cable.
is_wired() {
    [ -e "$1/device" ] && ! grep -qE '^DEVTYPE=(wlan|wwan)' "$1/uevent" 2>/dev/null
}

# links: each wired card with its state. The kernel tells nothing about the link of a card that is down.
links() {
    for folder in "$SYS"/class/net/*; do
        is_wired "$folder" || continue
        case $(text_of "$folder/carrier") in
            1) echo "${folder##*/}: link" ;;
            0) echo "${folder##*/}: no link" ;;
            *) echo "${folder##*/}: down" ;;
        esac
    done
}

driver_of() {
    if driver=$(readlink "$1/driver"); then echo "driver ${driver##*/}"; else echo "no driver"; fi
}

# devices: the IDs and drivers of network cards, disk controllers, and what may be USB network adapters.
devices() {
    for kind in 0200:Ethernet 0280:Wi-Fi 0104:RAID 0106:SATA 0108:NVMe 0101:IDE 0107:SAS 0100:SCSI; do
        for folder in $(pci_devices "${kind%:*}"); do
            echo "PCI $(pci_id "$folder") ${kind#*:}, $(driver_of "$folder")"
        done
    done
    for folder in "$SYS"/bus/usb/devices/*:*.0; do
        case $(text_of "$folder/bInterfaceClass") in 02 | ff) ;; *) continue ;; esac
        usb=${folder%:*}
        echo "USB $(text_of "$usb/idVendor"):$(text_of "$usb/idProduct") $(text_of "$usb/product"), $(driver_of "$folder")"
    done
}

# evidence: what a photo of the screen needs for a report, without serial numbers or addresses.
evidence() {
    dmi=$SYS/class/dmi/id
    {
        echo "To report this, take a photo. Linux $(uname -r)"
        echo "$(text_of "$dmi/sys_vendor") $(text_of "$dmi/product_name"), BIOS $(text_of "$dmi/bios_version")"
        links
        devices | uniq
    } | head -n 11 | cut -c 1-79
}

# hold TEXT: show a failure for long enough to read it. It waits for no key, as nobody may be there.
hold() {
    show "$(printf %s "$1" | cut -c 1-470)

This PC restarts by itself in 5 minutes. You may also switch it off.

$(evidence)"
    /usr/bin/sleep 300
}

logger -t muster "aborted: $1"
# This ends watch.sh, which would take the pause for another failure.
touch "$HERE/finished"
sh "$HERE/report.sh" aborted "$1"
sync
# In a subshell, so that not even Ctrl-C or a broken console keeps this script from the reboot.
trap : INT QUIT HUP
(hold "Muster stopped this installation: $1" > /dev/console 2>/dev/null)
exec /sbin/reboot -f
