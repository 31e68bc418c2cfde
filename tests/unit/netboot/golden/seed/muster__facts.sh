#!/bin/sh
# Prints this machine's hardware as JSON. Only blkid and smartctl open the disks, and only for reading.
set -u
. /muster/disks.sh
PROC=/proc
BLKID=/sbin/blkid
TOOLS=/usr/lib/muster

# odd TEXT: whether it has other characters than letters, digits and common punctuation.
odd() {
    case $1 in
        *[!A-Za-z0-9\ ._:/\(\)+,-]*) return 0 ;;
        *) return 1 ;;
    esac
}

# json TEXT: a JSON string of the printable ASCII characters in it, or null if there are none.
json() {
    text=$1
    # Avoid starting other programs for most texts, since that takes most of the time here.
    if [ "${#text}" -gt 255 ] || odd "$text"; then
        text=$(printf %s "$text" | tr '\n\t' '  ' | tr -cd '\40-\176' | cut -c 1-255 | sed 's/[\\"]/\\&/g')
    fi
    if [ -n "$text" ]; then printf '"%s"' "$text"; else printf null; fi
}

# number TEXT: a number of at most 18 digits without leading zeros, or null.
number() {
    case $1 in
        '' | *[!0-9]* | ???????????????????*) printf null ;;
        0?*) number "${1#0}" ;;
        *) printf %s "$1" ;;
    esac
}

# yes_no COMMAND…: true or false.
yes_no() {
    if "$@" > /dev/null 2>&1; then printf true; else printf false; fi
}

# cpu FIELD: a field of the first processor in /proc/cpuinfo.
cpu() {
    sed -n "s/^$1[[:space:]]*: //p" "$PROC/cpuinfo" | head -n 1
}

# flags: the flags of the first processor, which are too long for `json`.
flags() {
    found=$(cpu flags | tr -cd 'a-z0-9_ ')
    if [ -n "$found" ]; then printf '"%s"' "$found"; else printf null; fi
}

# tag NAME LINES: the value of NAME=value.
tag() {
    printf '%s\n' "$2" | sed -n "s/^$1=//p" | head -n 1
}

partitions() {
    first=yes
    for folder in "$SYS/block/$1/$1"*; do
        [ -e "$folder/partition" ] || continue
        seen=$("$BLKID" -p -o export "$(node "${folder##*/}")" 2>/dev/null)
        [ -n "$first" ] || printf ', '
        first=
        printf '{"number": %s, "size_bytes": %s, "filesystem": %s, "label": %s, "type": %s}' \
            "$(number "$(text_of "$folder/partition")")" "$(number "$(($(text_of "$folder/size") * 512))")" \
            "$(json "$(tag TYPE "$seen")")" "$(json "$(tag LABEL "$seen")")" \
            "$(json "$(tag PART_ENTRY_TYPE "$seen")")"
    done
}

by_id() {
    first=yes
    for link in "$DEV"/disk/by-id/*; do
        [ "$(readlink -f "$link")" = "$(node "$1")" ] || continue
        [ -n "$first" ] || printf ', '
        first=
        json "${link##*/}"
    done
}

# health DISK: its SMART status: passed, failing or unknown.
health() {
    said=$("$TOOLS/ld-linux-x86-64.so.2" --library-path "$TOOLS" "$TOOLS/smartctl" --health "$(node "$1")" 2>/dev/null)
    case $said in
        *'test result: PASSED'* | *'Health Status: OK'*) echo passed ;;
        *'test result: UNKNOWN'*) echo unknown ;;
        *'test result: '* | *'Health Status: '*) echo failing ;;
        *) echo unknown ;;
    esac
}

disk() {
    seen=$("$BLKID" -p -o export "$(node "$1")" 2>/dev/null)
    printf '{"name": %s, "model": %s, "serial": %s, "by_id": [%s], "size_bytes": %s, ' \
        "$(json "$1")" "$(json "$(model "$1")")" "$(json "$(serials "$1" | head -n 1)")" "$(by_id "$1")" \
        "$(($(sectors "$1") * 512))"
    printf '"removable": %s, "rotational": %s, "transport": %s, "unfit": %s, ' \
        "$(yes_no [ "$(attribute "$1" removable)" = 1 ])" "$(yes_no [ "$(attribute "$1" queue/rotational)" = 1 ])" \
        "$(json "$(transport "$1")")" "$(json "$(unfit "$1")")"
    printf '"health": "%s", "table": %s, "filesystem": %s, "partitions": [%s]}' "$(health "$1")" \
        "$(json "$(tag PTTYPE "$seen")")" "$(json "$(tag TYPE "$seen")")" "$(partitions "$1")"
}

all_disks() {
    comma=
    for disk in $(disks); do
        printf '%s' "$comma"
        disk "$disk"
        comma=', '
    done
}

all_nics() {
    comma=
    for folder in "$SYS"/class/net/*; do
        [ -e "$folder/device" ] || continue
        driver=$(readlink -f "$folder/device/driver")
        printf '%s{"name": %s, "mac": %s, "speed_mbit": %s, "driver": %s, "link": %s}' "$comma" \
            "$(json "${folder##*/}")" "$(json "$(text_of "$folder/address")")" \
            "$(number "$(text_of "$folder/speed")")" "$(json "${driver##*/}")" \
            "$(yes_no [ "$(text_of "$folder/carrier")" = 1 ])"
        comma=', '
    done
}

all_gpus() {
    comma=
    for folder in $(pci_devices 03); do
        driver=$(readlink "$folder/driver")
        printf '%s{"pci_id": %s, "driver": %s, "memory_bytes": %s}' "$comma" \
            "$(json "$(pci_id "$folder")")" "$(json "${driver##*/}")" \
            "$(number "$(text_of "$folder/mem_info_vram_total")")"
        comma=', '
    done
}

DMI=$SYS/class/dmi/id
kilobytes=$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' "$PROC/meminfo")
printf '{"cpu_model": %s, "cpu_flags": %s, "cores": %s, "architecture": %s, "memory_bytes": %s, ' \
    "$(json "$(cpu 'model name')")" "$(flags)" \
    "$(number "$(grep -c '^processor' "$PROC/cpuinfo")")" "$(json "$(uname -m)")" \
    "$((${kilobytes:-0} * 1024))"
printf '"firmware": "%s", "vendor": %s, "product": %s, "serial": %s, "uuid": %s, "bios_version": %s, "bios_date": %s, ' \
    "$(if [ -d "$SYS/firmware/efi" ]; then echo uefi; else echo bios; fi)" \
    "$(json "$(text_of "$DMI/sys_vendor")")" "$(json "$(text_of "$DMI/product_name")")" \
    "$(json "$(text_of "$DMI/product_serial")")" "$(json "$(text_of "$DMI/product_uuid")")" \
    "$(json "$(text_of "$DMI/bios_version")")" "$(json "$(text_of "$DMI/bios_date")")"
printf '"raid_controller": %s, "remapped_nvme": %s, ' "$(json "$(raid_controller)")" \
    "$(number "$(cat "$SYS"/bus/pci/devices/*/remapped_nvme 2>/dev/null | sort -n | tail -n 1)")"
# The battery's clock, because the waiting system corrects the kernel's.
clock=$(text_of "$SYS/class/rtc/rtc0/since_epoch")
printf '"clock": %s, "nics": [%s], "disks": [%s], "gpus": [%s]}\n' "$(number "${clock:-$(date +%s)}")" \
    "$(all_nics)" "$(all_disks)" "$(all_gpus)"
