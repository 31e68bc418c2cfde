#!/bin/sh
# abort.sh WHY: report the reason to Muster and on the screen, then reboot to the local disk. It never
# waits for a key, and never returns to the installer.
logger -t muster "aborted: $1"
echo "
Muster stopped this installation: $1
" > /dev/console 2>/dev/null
sh /muster/report.sh aborted "$1"
sync
exec /sbin/reboot -f
