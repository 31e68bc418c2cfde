# Functions that read the kernel's data about disks, for the other scripts to source. Writes nothing.
SYS=/sys
DEV=/dev
RUN=/run
MOUNTS=/proc/mounts
# An inspection sets every disk read-only. This file lists those that were read-only before.
READ_ONLY=/muster/read-only

# first_line: the first line of standard input without white space at its ends.
first_line() {
    line=
    read -r line
    printf '%s\n' "$line"
}

# text_of FILE: its first line, or an empty line if it cannot be read.
text_of() {
    { first_line < "$1"; } 2>/dev/null || echo
}

# attribute DISK FILE: an attribute below /sys/block, or an empty line.
attribute() {
    text_of "$SYS/block/$1/$2"
}

# disks: the kernel names of all disks, one per line.
disks() {
    for path in "$SYS"/block/*; do
        name=${path##*/}
        case $name in
            loop* | ram* | zram* | fd* | sr* | md* | dm-* | nbd* | mtdblock* | mmcblk*boot* | mmcblk*rpmb) continue ;;
        esac
        [ "$(attribute "$name" hidden)" != 1 ] || continue
        [ "$(sectors "$name")" -eq 0 ] || echo "$name"
    done
}

# sectors DISK: its size in units of 512 bytes.
sectors() {
    size=$(attribute "$1" size)
    case $size in
        '' | *[!0-9]*) echo 0 ;;
        *) echo "$size" ;;
    esac
}

# node DISK: its device file. The kernel replaces a slash in the name by an exclamation mark.
node() {
    echo "$DEV/$(echo "$1" | tr '!' '/')"
}

# serials DISK: all forms of its serial from the kernel and udev, one per line, best first.
serials() {
    {
        attribute "$1" serial
        attribute "$1" device/serial
        # SCSI's page 0x80: four bytes, then the serial.
        tail -c +5 "$SYS/block/$1/device/vpd_pg80" 2>/dev/null | tr -d '\000' | first_line
        sed -n 's/^E:ID_SERIAL_SHORT=//p' "$RUN/udev/data/b$(attribute "$1" dev)" 2>/dev/null | first_line
    } | awk 'NF && !seen[$0]++'
}

# model DISK: the model that the disk reports.
model() {
    for file in device/model device/name; do
        text=$(attribute "$1" "$file")
        [ -z "$text" ] || break
    done
    echo "$text"
}

# transport DISK: usb, firewire, sd, mmc, nvme, virtio or ata/scsi (not distinguished).
transport() {
    case "$(readlink -f "$SYS/block/$1")/" in
        */usb[0-9]*) echo usb ;;
        */fw[0-9]*) echo firewire ;;
        */nvme*) echo nvme ;;
        */virtio*) echo virtio ;;
        */mmc*) [ "$(attribute "$1" device/type)" = SD ] && echo sd || echo mmc ;;
        *) echo ata/scsi ;;
    esac
}

# read_only DISK: whether it is read-only, and not only set so by an inspection.
read_only() {
    if [ -e "$READ_ONLY" ]; then
        grep -qxF -e "$1" "$READ_ONLY"
    else
        [ "$(attribute "$1" ro)" = 1 ]
    fi
}

# unfit DISK: why nothing may ever be installed on it, or an empty line.
unfit() {
    way=$(transport "$1")
    if [ "$(attribute "$1" removable)" = 1 ]; then
        echo "it is removable"
    elif [ "$way" = usb ] || [ "$way" = firewire ] || [ "$way" = sd ]; then
        # USB disks and the card readers of laptops report that they are not removable.
        echo "it is removable ($way)"
    elif read_only "$1"; then
        echo "it is read-only"
    elif grep -q "^$(node "$1")p\{0,1\}[0-9]* " "$MOUNTS" 2>/dev/null; then
        echo "it is in use"
    else
        echo
    fi
}

# described DISK: one line for people.
described() {
    name_of=$(model "$1")
    told=$(serials "$1" | head -n 1)
    echo "$1 (${name_of:-no model}, $(($(sectors "$1") / 2048)) MiB, serial ${told:-unknown})"
}

# described_all: all disks in one line.
described_all() {
    text=
    for name in $(disks); do
        text="$text${text:+, }$(described "$name")"
    done
    raid=$(raid_controller)
    echo "${text:-no disk at all}${raid:+; if a disk is missing, switch the controller $raid from RAID or RST to AHCI}"
}

# pci_devices CLASS: the folders of the PCI devices whose class begins with these hexadecimal digits.
pci_devices() {
    grep -l "^0x$1" "$SYS"/bus/pci/devices/*/class 2>/dev/null | sed 's,/class$,,'
}

# pci_id FOLDER: such as 8086:2822.
pci_id() {
    echo "$(text_of "$1/vendor"):$(text_of "$1/device")" | sed 's/0x//g'
}

# raid_controller: the PCI ID of the first disk controller in RAID mode, which can hide disks.
raid_controller() {
    set -- $(pci_devices 0104)
    [ $# -eq 0 ] || pci_id "$1"
}
