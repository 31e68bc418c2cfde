#!/bin/sh
# Corrects a wrong clock, and starts watch.sh in the background. Runs before the network is up. With an
# empty battery the clock is years behind, and apt rejects signatures from the "future". A clock that is
# ahead, such as one in Windows' local time, lets certificates and indices expire.
now=$(/usr/bin/date -u +%s)
if [ "$now" -lt 1795521600 ] || [ "$now" -gt 1795523400 ]; then
    /usr/bin/date -u -s '2026-11-24 12:00:00'
    /usr/sbin/hwclock --systohc --utc
fi
# Close debconf's pipes for watch.sh, since debconf waits until no process has them open.
sh /muster/watch.sh < /dev/null > /dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
