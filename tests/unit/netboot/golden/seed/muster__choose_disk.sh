#!/bin/sh
# Finds the approved disk, hides all others from the installer, and only then loads the answers that
# allow it to write. Any problem before that ends in abort.sh, with nothing written.
set -u
umask 077
HERE=/muster
. "$HERE/disks.sh"
BY=serial
WANTED=S3Z9NB0K

stop() {
    exec sh "$HERE/abort.sh" "$1"
}

# by_serial: the disks with the wanted serial, even if they are unfit.
by_serial() {
    for name in $(disks); do
        serials "$name" | grep -qxF -e "$WANTED" && echo "$name"
    done
}

# by_id: the whole disk with the wanted name in /dev/disk/by-id.
by_id() {
    target=$(readlink -f "$DEV/disk/by-id/$WANTED") || return
    for name in $(disks); do
        [ "$(node "$name")" != "$target" ] || echo "$name"
    done
}

# smallest: all fit disks of the smallest size.
smallest() {
    for name in $(disks); do
        [ -n "$(unfit "$name")" ] || echo "$(sectors "$name") $name"
    done | sort -n | awk 'NR == 1 { least = $1 } $1 == least { print $2 }'
}

choose() {
    case $BY in
        serial) found=$(by_serial) what="serial '$WANTED'" ;;
        id) found=$(by_id) what="id '$WANTED'" ;;
        smallest) found=$(smallest) what="the smallest size" ;;
    esac
    set -- $found
    case $# in
        0) stop "no disk with $what; present: $(described_all)" ;;
        1) chosen=$1 ;;
        *) stop "more than one disk with $what ($*); present: $(described_all)" ;;
    esac
    why=$(unfit "$chosen")
    # Stop if the disk is too small. Trying the next one could wipe a disk that nobody meant.
    [ -n "$why" ] || [ "$(sectors "$chosen")" -ge 19726562 ] || why='it is too small: the installer takes 10.1 GB'
    [ -z "$why" ] || stop "the disk with $what is $(described "$chosen"), but $why"
}

# driver DISK: the disk's nearest parent device whose driver can be unbound.
driver() {
    path=$(readlink -f "$SYS/block/$1/device")
    while [ "$path" != "$SYS" ] && [ "${path#"$SYS"/}" != "$path" ]; do
        if [ -e "$path/driver/unbind" ]; then
            echo "$path"
            return
        fi
        path=${path%/*}
    done
}

# hide DISK: remove it from the kernel until the next boot, so that no step of the installer can write
# to it, including its EFI partition, swap and volume groups.
hide() {
    path=$(driver "$1")
    [ -n "$path" ] && [ "$path" != "$(driver "$chosen")" ] || return 1
    echo "${path##*/}" > "$path/driver/unbind" 2>/dev/null || return 1
    left=10
    while [ -e "$SYS/block/$1" ] && [ "$left" -gt 0 ]; do
        sleep 1
        left=$((left - 1))
    done
    [ ! -e "$SYS/block/$1" ]
}

hide_others() {
    for name in $(disks); do
        if [ "$name" != "$chosen" ]; then
            text=$(described "$name")
            hide "$name" || stop "the other disk $text cannot be hidden from the installer"
            logger -t muster "hidden from the installer: $text"
        fi
    done
    [ "$(disks)" = "$chosen" ] || stop "a disk appeared or went while they were hidden: $(described_all)"
}

# allow: load the answers that allow the installer to write to the chosen disk.
allow() {
    {
        cat "$HERE/wipe.cfg"
        echo "d-i partman-auto/disk string $device"
        echo "d-i grub-installer/bootdev string $device"
    } > "$HERE/answers.cfg"
    /bin/debconf-set-selections "$HERE/answers.cfg" || stop "the installer did not take the answers for $device"
}

# forget DEVICE SECTORS: clear the first and the last MiB, which hold the signatures of arrays, volume
# groups and pools.
forget() {
    dd if=/dev/zero bs=512 count=2048 1<> "$1" 2> /dev/null
    [ "$2" -lt 4096 ] || dd if=/dev/zero bs=512 count=2048 seek=$(($2 - 2048)) 1<> "$1" 2> /dev/null
}

# forget_all: clear the disk and its partitions. Otherwise the partitioner skips a disk of an old array,
# or stops at a volume group whose other disks are hidden, and waits for a key.
forget_all() {
    for folder in "$SYS/block/$chosen/$chosen"* "$SYS/block/$chosen"; do
        [ ! -e "$folder/size" ] || forget "$(node "${folder##*/}")" "$(text_of "$folder/size")"
    done
    # Wait until the kernel has read the partition table again.
    /bin/udevadm settle --timeout=60
}

/bin/udevadm settle --timeout=60
choose
summary=$(described "$chosen")
device=$(node "$chosen")
hide_others
echo "$device" > "$HERE/chosen"
# Ask Muster once more. If the grant was revoked meanwhile, or Muster is unreachable, the disk stays
# untouched.
sh "$HERE/report.sh" disk-chosen "$summary" || stop "Muster did not confirm the disk $summary"
allow
forget_all
