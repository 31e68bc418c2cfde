#!/bin/sh
# Runs in the background: reports the installer's start once the network is up, and aborts the installer
# if a step fails or it logs nothing for long. Otherwise the installer would wait for a key forever.
set -u
HERE=/muster
LOG=/var/log/syslog
EVERY=15
SILENT=1800

now() {
    cut -d . -f 1 /proc/uptime
}

# log_size: the log's size in bytes. It shrinks when syslogd rotates the log.
log_size() {
    wc -c < "$LOG" 2>/dev/null || echo 0
}

# told: the lines about the installation. Leases, Muster's scripts and the kernel go on logging while the
# installer waits for a key.
told() {
    grep -v -e 'udhcpc' -e 'dhcpcd' -e ' muster: ' -e ':[0-9][0-9] kernel: '
}

# failure: the main menu's line about a failed step.
failure() {
    grep -E -e "Menu item '.*' failed" -e "Configuring '.*' failed with error code" | tail -n 1
}

started=
last_change=$(now)
last_line="nothing at all"
read_to=0
while [ ! -e "$HERE/finished" ]; do
    if [ -z "$started" ] && [ -n "$(/sbin/ip -4 route 2>/dev/null)" ]; then
        sh "$HERE/report.sh" started "$(uname -r)" && started=yes
    fi
    size=$(log_size)
    [ "$size" -ge "$read_to" ] || read_to=0
    news=$(tail -c "+$((read_to + 1))" "$LOG" 2>/dev/null | told)
    read_to=$size
    if [ -n "$news" ]; then
        why=$(printf '%s\n' "$news" | failure)
        if [ -n "$why" ]; then
            before=$(printf '%s\n' "$last_line
$news" | grep -v 'main-menu' | tail -n 2 | tr '\n' ' ')
            exec sh "$HERE/abort.sh" "a step of the installer failed: $why; before it: $before"
        fi
        last_change=$(now)
        last_line=$(printf '%s\n' "$news" | tail -n 1)
    elif [ $(($(now) - last_change)) -gt "$SILENT" ]; then
        exec sh "$HERE/abort.sh" "the installer was silent for $SILENT s, so it waits for a key; its last line: $last_line"
    fi
    sleep "$EVERY"
done
