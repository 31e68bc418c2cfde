"""Fake disks for the real collector: a folder like /sys/block, and a stand-in for smartctl.

On a laboratory machine, where `inside` runs a command as root:

    disks = FakeDisks.on_machine(inside)
    disks.attach("sdb", "WD-1", ata())
    disks.report("sdb", ata(passed=False))
    disks.detach("sdb")
"""

import json
import shlex
import subprocess
from collections.abc import Callable
from itertools import count
from pathlib import Path

from standalone.base.product import PRODUCT

FILES = PRODUCT / "roles" / "common" / "files"
HANGS = "exec sleep 60"
# The exit status is the one that `--nocheck=standby,STATUS` asks for.
SLEEPS = 'for each; do case $each in --nocheck=standby,*) exit "${each#*,}" ;; esac; done; exit 64'
_SMARTCTL = """#!/bin/sh
for device; do :; done
echo "$*" >> {root}/calls
. "{root}/answers/${{device##*/}}"
"""
_MOUNT = """[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=mount --bind {root}/block /sys/block
[Install]
WantedBy=sysinit.target
"""
_ATTRIBUTES = {
    "reallocated": (5, "Reallocated_Sector_Ct"),
    "errors": (187, "Reported_Uncorrect"),
    "pending": (197, "Current_Pending_Sector"),
    "uncorrectable": (198, "Offline_Uncorrectable"),
}


def attribute(number: int, name: str, raw: object, when_failed: str = "") -> dict:
    return {
        "id": number,
        "name": name,
        "when_failed": when_failed,
        "flags": {"prefailure": True},
        "raw": {"string": str(raw)},
    }


def ata(*extra: dict, passed: bool = True, celsius: int = 35, **counts: int) -> dict:
    """A hard disk's report. `counts` are reallocated, errors, pending and uncorrectable."""
    table = {n: attribute(n, name, counts.get(key, 0)) for key, (n, name) in _ATTRIBUTES.items()}
    return {
        "rotation_rate": 7200,
        "smart_status": {"passed": passed},
        "temperature": {"current": celsius},
        "ata_smart_attributes": {"table": [*(table | {e["id"]: e for e in extra}).values()]},
    }


def nvme(celsius: int = 40, **log: int) -> dict:
    """An NVMe disk's report. `log` has fields such as critical_warning and percentage_used."""
    healthy = {"available_spare": 100, "available_spare_threshold": 10, "media_errors": 0}
    return {
        "smart_status": {"passed": not log.get("critical_warning")},
        "temperature": {"current": celsius},
        "nvme_smart_health_information_log": healthy | log,
    }


class FakeDisks:
    """Disks under `root`, which stands in for /sys. `run` runs a shell script where they are."""

    def __init__(self, root: Path, run: Callable[[str], object] | None = None) -> None:
        self.root = root
        self._run = run or (lambda script: subprocess.run(["sh", "-ec", script], check=True))
        self._attachments = count(1)
        smartctl = self._write(root / "bin/smartctl", _SMARTCTL.format(root=root))
        self._run(f"mkdir -p {root}/block; {smartctl}; chmod +x {root}/bin/smartctl")

    @classmethod
    def on_machine(cls, inside: Callable[..., object]) -> FakeDisks:
        """Install the real collector, which the role skips in containers. It survives a reboot."""
        root, units = Path("/var/lib/fake-disks"), Path("/etc/systemd/system")
        disks = cls(root, lambda script: inside("sh", "-ec", script))
        files = {
            Path("/usr/local/sbin/muster-disks"): (FILES / "muster_disks.py").read_text(),
            units / "fake-disks.service": _MOUNT.format(root=root),
            # The stand-in logs its calls.
            units / "muster-disks.service.d/fake.conf": f"[Service]\nReadWritePaths={root}\n",
            **{units / each.name: each.read_text() for each in FILES.glob("muster-disks.*")},
        }
        script = [
            *(cls._write(*each) for each in files.items()),
            "chmod +x /usr/local/sbin/muster-disks",
            f"ln -sf {root}/bin/smartctl /usr/local/sbin/smartctl",
            "systemctl enable --now fake-disks.service",
        ]
        # Under another name, because the role stops muster-disks.timer in containers.
        script += [
            f"mv {units}/muster-disks.timer {units}/fake-disks.timer",
            f"sed -i '/^.Timer.$/a Unit=muster-disks.service' {units}/fake-disks.timer",
            "systemctl enable --now fake-disks.timer",
        ]
        disks._run("\n".join(script))
        return disks

    def attach(
        self, name: str, serial: str, report: dict | str, *, port: int = 0, usb: bool = False
    ) -> None:
        """Plug a disk in. Its port follows from its name, unless you give one."""
        port, number = port or sum(name.encode()), next(self._attachments)
        bus = f"usb1/1-{port}" if usb else f"ata{port}"
        device = self.root / f"devices/pci0/{bus}/host{number}/disk"
        block = self.root / "block" / name
        script = [
            self._answer(name, report),
            self._write(device / "vendor", "USB" if usb else "ATA"),
            self._write(device / "model", "Fake"),
            self._write(device / "vpd_pg80", f"....  {serial}"),  # after a header of four bytes
            self._write(block / "diskseq", str(number)),
            f"ln -sfn {device} {block}/device",
            self._write(block / "size", "1000000"),
        ]
        self._run("\n".join(script))

    def report(self, name: str, report: dict | str) -> None:
        """What smartctl answers from now on: its JSON, or a script such as HANGS or SLEEPS."""
        self._run(self._answer(name, report))

    def detach(self, name: str) -> None:
        self._run(f"rm -r {self.root}/block/{name}")

    def _answer(self, name: str, report: dict | str) -> str:
        if isinstance(report, dict):
            status = 0 if report.get("smart_status", {}).get("passed") else 8
            report = f"printf %s {shlex.quote(json.dumps(report))}; exit {status}"
        return self._write(self.root / "answers" / name, report)

    @staticmethod
    def _write(path: Path, text: str) -> str:
        return f"mkdir -p {path.parent}; printf %s {shlex.quote(text)} > {path}"
