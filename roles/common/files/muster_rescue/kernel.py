"""Keep a kernel that reaches the network; leave one on trial that does not.

GRUB's default is the good kernel. grub.sh adds the trial of a newer one to its menu.
"""

import fcntl
import os
import re
import time

from . import host, network

GOOD = f"{host.STATE}/good-kernel"
PROTECTION = "/etc/apt/apt.conf.d/60muster-kernel"
_WITHOUT_NETWORK = f"{host.STATE}/kernel-without-network"
_TRIAL_SECONDS = 600


def remember(release: str) -> None:
    """Make this the good kernel, which autoremove must spare."""
    pattern = re.sub(r"[.+]", r"[\g<0>]", release)
    host.write(PROTECTION, f'APT::NeverAutoRemove {{ "^linux-.*-{pattern}$"; }};\n')
    host.write(GOOD, release)


def update_grub() -> None:
    """Under dpkg's lock: packages run it too, and two runs would write the same file."""
    with host.path("/var/lib/dpkg/lock-frontend").open("a") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        host.run("update-grub", check=True)
    host.run("sync", "--file-system", "/boot/grub")


def main(release: str) -> None:
    # A boot with this option is never repeated, so a dead router causes no reboot loop.
    is_trial = "muster.trial" in host.read("/proc/cmdline").split()
    deadline = time.monotonic() + _TRIAL_SECONDS
    while not network.is_connected():
        if is_trial and time.monotonic() > deadline:
            try:
                host.write(_WITHOUT_NETWORK, release)
            finally:
                host.run("systemctl", "reboot", "--check-inhibitors=no")
            return
        time.sleep(5)
    tried = "".join(re.findall(r"^muster_tried=(.*)", host.read("/boot/grub/grubenv"), re.M))
    if release == tried or release != host.read(GOOD):
        remember(release)
        update_grub()
    if release == tried:
        host.run("grub-editenv", "-", "unset", "muster_tried", check=True)
    elif tried and host.path(f"/boot/vmlinuz-{tried}").exists():
        cause = "network" if tried == host.read(_WITHOUT_NETWORK) else "boot"
        line = host.metric("muster_failed_kernel", release=tried, cause=cause)
        host.write(f"{host.RUNTIME}/kernel.prom", line)


if __name__ == "__main__":
    main(os.uname().release)
