#!/bin/sh
# Prints a machine's parts of the support bundle. It changes nothing, and wakes no disk.
# shellcheck disable=SC2016
PATH=$PATH:/usr/sbin:/sbin

# part TITLE PROGRAM SCRIPT: the output of SCRIPT, or why there is none.
part() {
    printf '\n@@ %s\n' "$1"
    if command -v "$2" >/dev/null; then
        timeout -k 1 10 sh -c "$3" 2>&1
        case $? in 124 | 137) echo "Missing: $2 did not finish in 10 seconds." ;; esac
    else
        echo "Missing: $2 is not installed."
    fi
}

# These are only read to be replaced.
part names sed 'uname -n | sed "s/^/machine /"
    getent passwd | awk -F: "\$3 >= 1000 && \$3 < 60000 { print \"user\", \$1 }"
    sed -En "s/^(search|domain)//p" /etc/resolv.conf | xargs -n1 echo domain
    cat /sys/class/net/*/address | sed "s/^/mac /"
    { cat /sys/class/dmi/id/*_serial /sys/bus/usb/devices/*/serial; lsblk -dno SERIAL; } | sed "s/^/serial /"'
part System uname 'uname -rvm; grep PRETTY_NAME /etc/os-release
    dpkg-query -W "linux-image-[0-9]*" "firmware-*" "*-microcode" systemd nomad consul 2>/dev/null | awk "NF > 1"
    cd /sys/class/dmi/id 2>/dev/null && grep -s . sys_vendor product_name product_version board_name bios_*'
part "PCI devices" grep 'for each in /sys/bus/pci/devices/*; do
    grep -Es "^(DRIVER|PCI_)" "$each/uevent" | sort -r | xargs -r; done'
part "USB devices" cat 'for each in /sys/bus/usb/devices/*/idVendor; do cd "${each%/*}" 2>/dev/null &&
    echo "${PWD##*/} $(cat idVendor):$(cat idProduct) $(cat product 2>/dev/null)"; done'
part "Boot entries" efibootmgr 'efibootmgr -v'
part SMART smartctl 'smartctl --scan | while read -r disk _; do
    echo "Device: $disk"; smartctl -n standby -iHA "$disk"; done'
kernel='journalctl -kq -t kernel --no-hostname -o short-monotonic'
part "Kernel log" journalctl "$kernel -b 0 | head -n 1500"
part "Latest kernel warnings" journalctl "$kernel -b 0 -p warning -n 300"
part "Kernel log of the previous boot" journalctl "$kernel -b -1 -n 500"
part "Crash records (pstore)" find 'find /var/lib/systemd/pstore /sys/fs/pstore -type f -name "dmesg*" ! -name "*.z" \
    -printf "%T@ %p\n" 2>/dev/null | sort -n | cut -d" " -f2 | xargs -r cat | tail -n 500'
