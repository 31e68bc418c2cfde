"""Record how the previous boot ended, what fsck repaired, and what the hardware clock said."""

import re
import time
from collections.abc import Iterator

from . import host

RUNNING = f"{host.STATE}/running"
"""Has the boot's id. A shutdown removes it."""
FSCK_REPORTED = f"{host.RUNTIME}/fsck-reported"
# WDIOF_CARDRESET. Many drivers never set it, among them Intel's iTCO_wdt.
_RESET_BY_WATCHDOG = 0x20


def journal(*options: str) -> str:
    return host.run("journalctl", "--quiet", "--all", "--output=cat", *options)


def cause_of(pstore: str, boot_status: int, last_error: str) -> tuple[str, str]:
    """The cause of an unplanned restart, and the evidence. Pure."""
    if panic := re.search(r"Kernel panic.*", pstore) or re.search(r"Panic#\d+", pstore):
        return "panic", panic[0]
    return "watchdog" if boot_status & _RESET_BY_WATCHDOG else "unknown", last_error.strip()


def repairs(log: str) -> Iterator[tuple[str, str]]:
    """Each device that e2fsck repaired, with its first finding. A journal replay is no repair."""
    parts = re.split(r"(\S+): \*+ FILE SYSTEM WAS MODIFIED", log)
    for said, device in zip(parts[::2], parts[1::2], strict=False):
        if fixed := re.search(r"([ -~]+\n?[ -~]*)(?<!Optimize)\? yes", said):
            yield device, fixed[1]


def main() -> None:
    before = host.read(RUNNING)
    this = host.read("/proc/sys/kernel/random/boot_id").strip().replace("-", "")
    if before and before != this:
        host.run("udevadm", "settle")
        cause, evidence = cause_of(
            journal("--boot", "--identifier=systemd-pstore", "--output-fields=FILE"),
            int(host.read("/sys/class/watchdog/watchdog0/bootstatus") or 0),
            journal(f"--boot={before}", "--dmesg", "--priority=crit", "--lines=1"),
        )
        host.report("unplanned_restart", cause, evidence=evidence)
    host.write(RUNNING, this)
    if clock := re.search(r"setting system clock to .*\((\d+)\)", journal("--dmesg")):
        host.write(f"{host.RUNTIME}/clock.prom", f"muster_boot_clock_seconds {clock[1]}\n")
    # The boot does not wait for the check of a data disk.
    while "systemd-fsck" in host.run("systemctl", "list-jobs", "--full"):
        time.sleep(5)
    if not host.read(FSCK_REPORTED):
        others = journal("--boot", "--identifier=systemd-fsck")
        for device, finding in repairs(host.read("/run/initramfs/fsck.log") + others):
            host.report("filesystem_repaired", detail=device, evidence=finding)
        host.write(FSCK_REPORTED, this)


if __name__ == "__main__":
    main()
