"""Ask a machine for its parts of the bundle, and choose the lines to keep."""

import re
from pathlib import Path

from clients.ssh.shell import Shell
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import SetupFailed

_SMART = re.compile(
    r"(Device|Device Model|Model \w+|Vendor|Product|Revision|Firmware Version|.* Capacity|Missing"
    r"|Rotation Rate|S?ATA Version is|SMART [\w -]+|Critical Warning|Temperature|Available Spare"
    r"|Percentage Used|Power [\w ]+|Unsafe Shutdowns|Media and .*|Elements in .*|/dev/\w+):"
    r"|ID# | *\d+ [\w-]+ +0x|Device is in |Smartctl open"
)
# What follows the device path is the entry's own data, such as a serial number in UTF-16.
_BOOT_ENTRY = re.compile(r"(?im)^(?:Boot\w{4}\b.*?(?:\.efi\)?|\)(?![/ ,]))|\S.*)")
# Audits, packets, network shares, process lists and command lines tell what the owner does.
_ACTIVITY = re.compile(
    r"audit[:(]|\bIN=\S* OUT=|ll header|CIFS|nfs: server|overlayfs: |oom-kill:|cgroup stats for"
    r"|\[ *\d+\]( +-?\d+){6}|systemd(-[\w-]+)?\[\d+\]:"
)


def ask(settings: Settings, machine: Machine) -> dict[str, str]:
    """The output of probe.sh by its titles. Raises the errors of `Shell.run`."""
    if not machine.can_be_managed:
        raise SetupFailed(f"Muster has no login on this PC, which is {machine.state}.")
    script = Path(__file__).with_suffix(".sh").read_text(encoding="utf-8")
    done = Shell(settings, machine).run(["sh", "-c", script], seconds=120, limit=2**22)
    found = re.split(r"(?m)^@@ (.+)$", done.stdout)[1:]
    if not found:
        raise SetupFailed(done.failure)
    return dict(zip(found[::2], found[1::2], strict=True))


def kept(title: str, text: str) -> str:
    """The lines of a part that may be shown. Pure."""
    if title == "SMART":
        return "\n".join(filter(_SMART.match, text.splitlines()))
    if title == "Boot entries":
        return "\n".join(_BOOT_ENTRY.findall(text))
    return "\n".join(line for line in text.splitlines() if not _ACTIVITY.search(line))
