#!/bin/sh
# boot_entry.sh DISK [first]: runs in the new system of a UEFI PC. It makes the firmware boot this system
# before other disks: right after the network, or first of all. Some firmware does not find a new system by itself.
set -eu
VARIABLES=/sys/firmware/efi/efivars

menu() {
    /usr/bin/efibootmgr "$@"
}

# numbers NAME: the value of NAME, such as BootOrder, in the output of efibootmgr.
numbers() {
    menu | sed -n "s/^$1: //p"
}

/usr/bin/mount -t efivarfs efivarfs "$VARIABLES" 2> /dev/null || true
trap '/usr/bin/umount "$VARIABLES" 2> /dev/null || true' EXIT
network=$(numbers BootCurrent)
partition=$(awk '$2 == "/boot/efi" { print $1 }' /proc/mounts)
number=$(cat /sys/class/block/"${partition##*/}"/partition)
for old in $(menu | sed -n 's/^Boot\([0-9A-F]\{4\}\)[* ] Muster.*/\1/p'); do
    menu --quiet --bootnum "$old" --delete-bootnum
done
# With Secure Boot the firmware starts only shim, which then starts GRUB.
loader=shimx64.efi
[ -e /boot/efi/EFI/debian/$loader ] || loader=grubx64.efi
menu --quiet --create --disk "$1" --part "$number" --label Muster --loader "\\EFI\\debian\\$loader"
if ! menu | grep -q '^Boot[0-9A-F]\{4\}\* Muster'; then
    echo "the firmware has dropped the new boot entry" >&2
    exit 1
fi
# The new entry is the first now. Some firmware does not say which one is the network's.
[ "${2:-}" != first ] && [ -n "$network" ] || exit 0
others=$(numbers BootOrder | tr , '\n' | grep -vx "$network" | paste -s -d , -)
menu --quiet --bootorder "$network,$others"
