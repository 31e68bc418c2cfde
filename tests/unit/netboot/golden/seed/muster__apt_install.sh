#!/bin/sh
# Wrapper for the installer's apt-install that skips installed packages. On an old PC, apt needs 15
# seconds to find out that there is nothing to do.
for word in "$@"; do
    case $word in -*) continue ;; esac
    state=$(/usr/sbin/chroot /target dpkg-query --show --showformat '${db:Status-Status}' "$word" 2>/dev/null)
    [ "$state" = installed ] || exec /usr/bin/apt-install.debian "$@"
done
exit 0
