#!/bin/sh
# Makes this system set itself up as a control node at its next boot. The generic stick's installer
# runs it in the new system, with Muster in /usr/local/src/muster. It needs no network.
set -eu
install -m 0644 "$(dirname -- "$0")/muster-setup.service" /etc/systemd/system/
install -d -m 0755 /var/lib/muster-setup
systemctl enable muster-setup.service
