#!/bin/sh
# Copies Muster's units, the operator's keys and the certificate to the installed system.
set -u
umask 077
HERE=/muster
TARGET=/target

# put PATH MODE: copy a file from the seed to the installed system.
put() {
    cp "$HERE/target$1" "$TARGET$1" && chmod "$2" "$TARGET$1"
}

install_files() {
    mkdir -p "$TARGET"/etc/muster && chmod 0755 "$TARGET"/etc/muster || return 1
    mkdir -p "$TARGET"/usr/local/lib/muster && chmod 0755 "$TARGET"/usr/local/lib/muster || return 1
    mkdir -p "$TARGET"/etc/systemd/system && chmod 0755 "$TARGET"/etc/systemd/system || return 1
    mkdir -p "$TARGET"/etc/systemd/logind.conf.d && chmod 0755 "$TARGET"/etc/systemd/logind.conf.d || return 1
    mkdir -p "$TARGET"/root/.ssh && chmod 0700 "$TARGET"/root/.ssh || return 1
    mkdir -p "$TARGET"/usr/share/keyrings && chmod 0755 "$TARGET"/usr/share/keyrings || return 1
    put /etc/muster/first-boot.json 0644 || return 1
    put /usr/local/lib/muster/muster_first_boot.py 0755 || return 1
    put /etc/systemd/system/muster-first-boot.service 0644 || return 1
    put /etc/muster/ca.pem 0644 || return 1
    put /etc/muster/token 0600 || return 1
    put /root/.ssh/authorized_keys 0600 || return 1
    put /usr/local/lib/muster/network_card.sh 0755 || return 1
    put /etc/systemd/system/muster-network-card.service 0644 || return 1
    put /etc/systemd/logind.conf.d/50-muster.conf 0644 || return 1
}

# boot_entry: add the new system to the UEFI boot menu. If that fails, go on: most firmware finds the
# system by itself. The last report tells the owner.
boot_entry() {
    [ -d /sys/firmware/efi ] || return 0
    /usr/bin/apt-install efibootmgr
    cp "$HERE/boot_entry.sh" "$TARGET/root/boot_entry.sh"
    # The network stays the first in the boot order, but a stick must not.
    place=
    [ ! -e "$HERE/stick" ] || place=first
    /bin/in-target sh /root/boot_entry.sh "$(cat "$HERE/chosen")" $place ||
        echo 'the firmware'"'"'s boot menu could not be changed' > "$HERE/warning"
    rm "$TARGET/root/boot_entry.sh"
}

# choose_archive: configure apt for Debian's own archives, with security updates, if this machine can
# reach them; else for the frozen mirror.
choose_archive() {
    rm -f "$TARGET/etc/apt/trusted.gpg.d/muster.asc"
    cp "$HERE/archive-key.asc" "$TARGET"/usr/share/keyrings/muster-archive.asc && chmod 0644 "$TARGET"/usr/share/keyrings/muster-archive.asc || return 1
    : > "$TARGET/etc/apt/sources.list"
    rm -f "$TARGET"/etc/apt/sources.list.d/*
    if [ -e "$HERE/target/etc/apt/sources.list.d/debian.sources" ]; then
        put /etc/apt/sources.list.d/debian.sources 0644 || return 1
        # All users must be able to read apt's package lists.
        (umask 022; /bin/in-target apt-get update --error-on=any -o Acquire::Retries=0 -o Acquire::http::Timeout=15 -o Acquire::https::Timeout=15) && return
        # The role common tries them again.
        mv "$TARGET/etc/apt/sources.list.d/debian.sources" "$TARGET/etc/apt/debian.sources"
    fi
    # The role common only runs `apt update` if it finds no package lists.
    rm -f "$TARGET"/var/lib/apt/lists/*_Packages*
    put /etc/apt/sources.list.d/muster.sources 0644
}

install_files || exec sh "$HERE/abort.sh" "the first-boot files could not be put onto the installed system"
/bin/in-target systemctl enable muster-first-boot.service muster-network-card.service || exec sh "$HERE/abort.sh" "the first-boot unit could not be enabled"
boot_entry
# An EFI partition that is late or damaged must not stop the first boots, before any role has run.
sed -i '/^#/!s|^[^ ]*  */boot/efi  *[^ ]*  *[^ ]*|&,nofail|' "$TARGET/etc/fstab" ||
    logger -t muster "/etc/fstab could not be changed"
# The network boot finds this disk among the others by the signature in its MBR.
printf '\136\355\000\047' | dd bs=1 seek=440 1<> "$(cat "$HERE/chosen")" 2> /dev/null && sync ||
    logger -t muster "the disk signature could not be written"
choose_archive || exec sh "$HERE/abort.sh" "the installed system could not be told where its packages are"
# A stick that is left in finds this system by the mark.
for folder in boot/grub boot/efi/EFI/debian; do
    [ ! -d "$TARGET/$folder" ] || : > "$TARGET/$folder/"muster-installed
done
