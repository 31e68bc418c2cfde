#!/bin/sh
# Installs Muster's first-boot unit on this machine and starts it. Run as root:
#   curl -fsS http://10.213.0.1:8100/first-boot/install.sh | MUSTER_TOKEN=... sh
# The token comes from the environment, because other users can read command lines.
set -eu
umask 077

fail() {
    echo "muster: $1" >&2
    exit 1
}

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

check() {
    [ "$(id -u)" -eq 0 ] || fail "run this as root"
    [ -n "${MUSTER_TOKEN:-}" ] || fail "MUSTER_TOKEN is not set; 'muster machine add NAME' prints the complete command"
    case $MUSTER_TOKEN in
        *[!A-Za-z0-9_-]*) fail "MUSTER_TOKEN is not a token: it has other characters than A-Z a-z 0-9 - _" ;;
    esac
    check_programs
    careful=${MUSTER_CAREFUL:-}
    # A machine that Muster has configured in full stays so, whatever its system.
    facts=/etc/ansible/facts.d/muster.fact
    if [ ! -s $facts ] || grep -q '"kept"' $facts; then
        check_system ""
        if [ "$support" = derivative ]; then
            careful=1
            echo "muster: $system gets only the careful mode. Muster was never run on this system."
        fi
    fi
    [ -z "$careful" ] || check_root_login
}

# The careful mode does not change sshd's settings, so they must let root's key in already.
check_root_login() {
    sshd=$(/usr/sbin/sshd -T 2>/dev/null) || return 0
    if echo "$sshd" | grep -Eq '^(permitrootlogin (no|forced)|pubkeyauthentication no|denyusers root$)' ||
        { echo "$sshd" | grep -q '^allowusers' && ! echo "$sshd" | grep -Eq '^allowusers (root|[*])(@|$)'; }; then
        fail "sshd does not let root log in with a key. Nothing was changed. Use: muster machine add USER@HOST"
    fi
}

# put PATH MODE: write standard input to the file atomically.
put() {
    cat > "$1.muster-new"
    chmod "$2" "$1.muster-new"
    mv -f "$1.muster-new" "$1"
}

install_files() {
    mkdir -p -m 0755 /etc/muster /etc/systemd/system /usr/local/lib/muster
    put /etc/muster/first-boot.json 0644 <<'END_OF_MUSTER_FILE'
{"api_url": "http://10.213.0.1:8100"}
END_OF_MUSTER_FILE
    put /usr/local/lib/muster/muster_first_boot.py 0755 <<'END_OF_MUSTER_FILE'
<muster_first_boot.py>
END_OF_MUSTER_FILE
    put /etc/systemd/system/muster-first-boot.service 0644 <<'END_OF_MUSTER_FILE'
<muster-first-boot.service>
END_OF_MUSTER_FILE
    if [ -n "$careful" ]; then touch /etc/muster/careful; else rm -f /etc/muster/careful; fi
    printf '%s\n' "$MUSTER_TOKEN" | put /etc/muster/token 0600
}

authorize() {
    mkdir -p -m 0700 /root/.ssh
    touch /root/.ssh/authorized_keys
    # End an unfinished last line, or the key would be appended to it.
    [ -z "$(tail -c 1 /root/.ssh/authorized_keys)" ] || echo >> /root/.ssh/authorized_keys
    grep -qxF 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s me@here' /root/.ssh/authorized_keys || printf '%s\n' 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s me@here' >> /root/.ssh/authorized_keys
}

start() {
    systemctl daemon-reload
    systemctl enable --quiet muster-first-boot.service
    systemctl restart --no-block muster-first-boot.service
    echo "muster: this machine calls home now; follow it with: journalctl -fu muster-first-boot.service"
}

# Called in the last line, so that a partial download does nothing.
main() {
    check
    install_files
    authorize
    start
}

main
