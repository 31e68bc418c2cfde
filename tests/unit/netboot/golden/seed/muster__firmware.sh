#!/bin/sh
# Installs the firmware that the new system's network cards need. The installer has it in its initrd.
set -u
WANTED=/muster/firmware
CONFIGURATION=/target/etc/initramfs-tools/update-initramfs.conf

for card in /sys/class/net/*; do
    driver=$(readlink "$card/device/driver")
    case ${driver##*/} in
        r8169) echo firmware-realtek ;;
        bnx2) echo firmware-bnx2 ;;
        bnx2x) echo firmware-bnx2x ;;
    esac
done | sort -u > "$WANTED"
[ -s "$WANTED" ] || exit 0
# These cards ask for their firmware when they are switched on, and never in the initramfs. Building that
# once more would take half a minute on an old PC.
sed -i 's/^update_initramfs=yes/update_initramfs=no/' "$CONFIGURATION"
/usr/bin/apt-install $(cat "$WANTED") || logger -t muster "no firmware for the network card: $(cat "$WANTED")"
sed -i 's/^update_initramfs=no/update_initramfs=yes/' "$CONFIGURATION"
