# check_system ROOT: set $system to the system's name and $support to supported or derivative, or fail.
check_system() {
    only="Nothing was changed. Muster needs Debian 12 or 13, or a system that is based on them"
    release=$1/etc/os-release
    [ -r "$release" ] || release=$1/usr/lib/os-release
    [ -r "$release" ] || fail "this machine has no /etc/os-release. $only"
    system=$(. "$release" && echo "${PRETTY_NAME:-${ID:-Linux}}")
    case $(. "$release" && echo "${ID:-}:${VERSION_ID:-}: ${ID_LIKE:-} ") in
        debian:12:* | debian:13:*) support=supported ;;
        debian:*) fail "this machine runs $system. $only" ;;
        *" debian "* | *" ubuntu "*) support=derivative ;;
        *) fail "this machine runs $system. $only" ;;
    esac
    # These call themselves Debian.
    for mark in "$1/usr/bin/pveversion" "$1/usr/sbin/proxmox-backup-manager"; do
        [ ! -e "$mark" ] || { support=derivative system="Proxmox"; }
    done
    [ ! -e "$1/etc/rpi-issue" ] || { support=derivative system="Raspberry Pi OS"; }
    case $support:$(cat "$1/etc/debian_version" 2>/dev/null) in
        derivative:[0-9].* | derivative:1[01].* | derivative:stretch* | derivative:buster* | derivative:bullseye*)
            fail "$system is based on a Debian before 12. $only" ;;
    esac
}

check_programs() {
    command -v systemctl >/dev/null || fail "this machine has no systemd"
    [ -x /usr/bin/python3 ] || fail "python3 is missing: apt-get install python3"
    ls /etc/ssh/ssh_host_*_key.pub >/dev/null 2>&1 || fail "there are no SSH host keys: apt-get install openssh-server"
}
