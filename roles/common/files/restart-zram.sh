#!/bin/sh
# `systemctl restart` also restarts each alias of the swap device. That can hit the start limit,
# and leaves a device that cannot be set up again until it is reset.
set -eu
set -- dev-zram0.swap systemd-zram-setup@zram0.service
systemctl daemon-reload
systemctl stop "$@"
if [ -e /sys/block/zram0 ]; then
    udevadm settle --timeout=60 || true
    echo 1 >/sys/block/zram0/reset
fi
systemctl reset-failed '*zram0*'
systemctl start "$@"
