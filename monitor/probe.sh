# Runs on a machine for as long as Muster's SSH connection lasts, and answers one request per line.
# The muster_ metrics are those that the node exporter lacks, or refreshes only every 15 minutes.
# The argument is the file in which the active Muster records its term.

# A checksum of what a new login depends on. Muster tries a login when it changes.
login_state() {
    {
        stat -Lc '%n %i %z' /etc/ssh /etc/ssh/* /etc/ssh/*/* ~/.ssh/authorized_keys* \
            /etc/passwd /etc/shadow /etc/group /etc/sudoers /etc/sudoers.d /etc/sudoers.d/* \
            /etc/pam.d/* /etc/security/* /etc/hosts.* /etc/nologin /run/nologin /run/sshd \
            /run/sshd.pid /usr/sbin/sshd /usr/lib/openssh/* /usr/bin/sudo "$SHELL"
        stat -Lc '%a %u' ~ ~/.ssh
        readlink /run/systemd/units/invocation:ssh.s*
        read -r pid < /run/sshd.pid && grep -c stopped "/proc/$pid/status"
        timeout 1 nft --stateless --terse list ruleset
    } | cksum | cut -d ' ' -f 1
}

mounts() {
    awk '
        function path(text) { gsub(/\\040/, " ", text); sub(/\/+$/, "", text); return text ? text : "/" }
        function has(option) { return ("," $4 ",") ~ ("," option ",") }
        $1 ~ /^#/ || $2 !~ /^\// || path($2) ~ /[\\"]/ { next }
        FILENAME == "/proc/mounts" {
            mounted[path($2)]
            if (has("(emergency_ro|shutdown)")) print "stopped", path($2)
            next
        }
        $3 != "swap" && !has("noauto") { print (has("ro") ? "ro" : "rw") (path($2) in mounted ? "" : "?"), path($2) }
    ' /proc/mounts /etc/fstab | while read -r state path; do
        # fstab may name a symbolic link.
        case $state in *\?) timeout 1 mountpoint -q "$path" || state=missing ;; esac
        case $state in
            stopped) echo "muster_emergency_ro{mountpoint=\"$path\"} 1" ;;
            *) echo "muster_fstab{mountpoint=\"$path\",state=\"${state%\?}\"} 1" ;;
        esac
    done
}

# The kernel's counter includes kills at a cgroup's own limit; only its log tells them apart.
# The log is read twice after each kill, because the journal lags behind the counter.
oom_kill() {
    kills=$(grep '^oom_kill [1-9]' /proc/vmstat)
    if [ "$kills" != "$kills_before_last" ]; then
        [ "$(id -u)" = 0 ] || as_root='sudo --non-interactive'
        last_kill=$(timeout 2 $as_root journalctl --dmesg --quiet --output short-unix --priority err \
            --grep '^Out of memory.*: Killed process' | tail -n 1 | tr -d '\\"' |
            sed -n 's/^\([0-9]*\).*Killed process [0-9]* (\([^)]*\)).*/muster_oom_kill_seconds{process="\2"} \1/p')
    fi
    kills_before_last=$last_kills last_kills=$kills
    echo "$last_kill"
}

# apt refuses to work while dpkg's journal has entries, or a package is half installed.
# Both are normal while somebody holds the lock.
dpkg_is_settled() {
    ! { ls /var/lib/dpkg/updates | grep -q '^[0-9]' ||
        grep -Eq '^Status: .* (half-|unpacked)' /var/lib/dpkg/status; } ||
        grep -q ":$(stat -c %i /var/lib/dpkg/lock-frontend) " /proc/locks
}

# The state of the service that lends the graphics cards to models. Its port is 15D2 in hexadecimal.
graphics_service() {
    unit=muster-graphics.service
    if [ -L "$1/run/systemd/units/invocation:$unit" ]; then
        grep -q ':15D2 [0-9A-F:]* 01 ' "$1/proc/net/tcp" && service=used || service=idle
    elif [ -L "$1/etc/systemd/system/multi-user.target.wants/$unit" ]; then service=failed
    elif [ -e "$1/etc/systemd/system/$unit" ]; then service=off
    elif [ -e "$1/srv/muster/experts/serve" ]; then service=no-build
    else service=absent
    fi
}

# The argument is put before all paths. A container sees its host's cards, but seldom reaches them.
graphics() {
    graphics_service "$1"
    amd=0 nvidia=0
    [ ! -d "$1/lib/firmware/amdgpu" ] || amd=1
    [ ! -e "$1/usr/bin/nvidia-smi" ] || nvidia=1
    : "${secure_boot=$(cat "$1"/sys/firmware/efi/efivars/SecureBoot-* | od -An -tu1 -j4 | tr -d ' ')}"
    echo "muster_graphics{service=\"$service\",secure_boot=\"$secure_boot\",amd=\"$amd\",nvidia=\"$nvidia\"} 1"
    [ ! -e "$1/run/systemd/container" ] || [ -e "$1/dev/dri" ] || [ -e "$1/dev/nvidiactl" ] || return
    for card in ${cards=$(grep -l ^0x03 "$1"/sys/bus/pci/devices/*/class)}; do
        card=${card%/class} bytes=0
        read -r vendor < "$card/vendor"
        read -r device < "$card/device"
        driver=$(readlink "$card/driver")
        [ ! -e "$card/mem_info_vram_total" ] || read -r bytes < "$card/mem_info_vram_total"
        if [ "${driver##*/}" = nvidia ]; then
            # Asked until it has answered once, because it wakes the cards.
            [ -n "$sizes" ] || sizes=$(timeout 3 "$1/usr/bin/nvidia-smi" \
                --query-gpu=pci.bus_id,memory.total --format=csv,noheader,nounits) || sizes=
            mib=$(echo "$sizes" | sed -n "s/.*${card##*/}, *\([0-9][0-9]*\)$/\1/Ip")
            bytes=$((${mib:-0} * 1048576))
        fi
        echo "muster_gpu_bytes{id=\"${vendor#0x}:${device#0x}\",driver=\"${driver##*/}\"} $bytes"
    done
}

# The interfaces whose traffic counts. Bridges, bonds, VLANs and tunnels repeat that of the network
# cards. A container has no card, so there its own Ethernet interfaces count.
ports() {
    physical='' virtual=''
    for port in "$1"/sys/class/net/*; do
        set -- "$port"/lower_*
        if [ -e "$1" ] || [ -e "$port/bridge" ] || [ -e "$port/tun_flags" ]; then continue
        elif [ -e "$port/device" ]; then physical="$physical ${port##*/}"
        elif read -r type < "$port/type" && [ "$type" = 1 ]; then virtual="$virtual ${port##*/}"
        fi
    done
    for port in ${physical:-$virtual}; do echo "muster_port{device=\"$port\"} 1"; done
}

system() {
    echo "muster_time_seconds $(date +%s)"
    echo "muster_login_state{uid=\"$(id -u)\"} $(login_state)"
    echo "muster_bans_logins $(ls /run/systemd/units | grep -Ec 'fail2ban|sshguard|crowdsec')"
    if [ -e /run/systemd/container ]; then
        echo "muster_container 1"
        grep -q ' /proc/meminfo ' /proc/mounts || echo "muster_host_memory 1"
    fi
    exporter=absent
    [ ! -e /etc/systemd/system/muster-health.socket ] || exporter=disabled
    [ ! -e /etc/systemd/system/sockets.target.wants/muster-health.socket ] || exporter=enabled
    echo "muster_exporter{state=\"$exporter\"} 1"
    stat -c 'muster_package_lists_seconds %Y' /var/lib/apt/lists /var/lib/apt/periodic/update-stamp | sort -r
    mounts
    graphics ""
    ports ""
    oom_kill
    cat /run/muster-job-names/conflicts.prom /var/lib/muster-rescue/incidents.prom /run/muster-rescue/*.prom
    df --type tmpfs --output=target,pcent /tmp /run |
        sed -n 's#^\(/tmp\|/run\) *\([0-9]*\)%$#muster_tmpfs_percent{mountpoint="\1"} \2#p'
    dpkg_is_settled
    echo "muster_dpkg_interrupted $?"
}

readings() {
    [ ! -f "$1" ] || { tail "$1"; echo; }
    system
    echo "muster_cores $(nproc)"
    # The age of init, because a container shares /proc/uptime with its host.
    echo "muster_uptime_seconds $(ps -o etimes= -p 1 || cut -d ' ' -f 1 /proc/uptime)"
    [ ! -e /run/reboot-required ]
    echo "muster_reboot_required $?"
    consoles=$(cat /proc/[0-9]*/comm | grep -cx login)
    echo "muster_terminals $((consoles + $(ls /dev/pts | grep -c '^[0-9]')))"
    echo "muster_auto_reboot{time=\"$(apt-config dump --format %v Muster::Reboot-Time)\"} 1"
    /usr/local/sbin/muster-disks list
    # Most of the exporter's lines say that a unit has not failed, or that nobody is logged in.
    curl --disable --silent --fail --max-time 6 --noproxy '*' \
        --unix-socket /run/muster-health.sock http://localhost/metrics |
        grep -aEv -e '^#|^node_systemd_(socket|timer|unit_state.*state="[^f])' \
            -e '^node_cpu_[^s]|^node_disk_(io|discard|flush|.*(time|merged|completed|info))' \
            -e '^node_(logind_sessions|systemd_unit_state|systemd_service_restart).* 0$'
}

while printf '\n# muster: end\n' && read -r request; do
    [ "$request" != readings ] || readings "$1" 2> /dev/null < /dev/null
done
