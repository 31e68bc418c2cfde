"""Values and a fake machine for the tests of seeds: a /sys tree in a folder, busybox's shell."""

import contextlib
import os
import signal
import subprocess
import threading
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from netboot.seed.cpio import CpioFile
from netboot.seed.values import DiskSelector, InspectionValues, ReportValues, SeedValues

OPERATOR_KEY = (
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIH3f8b4qkq1o2Q3rJc0R8bqVZ1n0mX5l7b9m2 operator@desk"
)
ARMOUR = (
    b"-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmDMEAAAAABYJ\n-----END PGP PUBLIC KEY BLOCK-----\n"
)
CERTIFICATE = "-----BEGIN CERTIFICATE-----\nMIIBszCCAVmgAwIBAgIU\n-----END CERTIFICATE-----\n"
SECTORS_OF_8_GB = 15_625_000
REPORT = ReportValues("http://192.0.2.1:8100/api/v1/installs/report", "report-token-0123456789")
INSPECTION = InspectionValues(REPORT, "http://192.0.2.1:8100/api/v1/installs/inspection")


def seed_values(**changes: Any) -> SeedValues:
    """The values of a plain BIOS install, with `changes`."""
    values = SeedValues(
        hostname="pc-1a2b3c",
        pxe_host="192.0.2.1",
        pxe_port=8100,
        mirror_path="/assets/20261124-1/debian",
        api_url="http://192.0.2.1:8100",
        report=REPORT,
        call_home_token="call-home-token-0123456789",
        authorized_keys=(OPERATOR_KEY,),
        disk=DiskSelector("serial", "S3Z9NB0K"),
        firmware="bios",
        archive_key=b"\x98\x33\x04binary key",
        archive_key_armoured=ARMOUR,
        archive_url="http://192.0.2.1:8100/debian",
        made_at=datetime(2026, 11, 24, 12, tzinfo=UTC),
    )
    return replace(values, **changes)


def _impatient(script: bytes) -> bytes:
    """Look twenty times as often whether a disk is hidden, for as long: real ones go at once."""
    return script.replace(b"left=10\n", b"left=200\n").replace(b" sleep 1\n", b" sleep 0.05\n")


@dataclass
class FakeMachine:
    """A machine made of files below `root`; its programs note how they were called."""

    root: Path
    unbindable: bool = True
    _minor: int = field(default=0)

    def __post_init__(self) -> None:
        for folder in (
            "sys/block",
            "dev/disk/by-id",
            "run/udev/data",
            "proc",
            "muster",
            "bin",
            "sbin",
            "usr/bin",
            "var/log",
            "var/lib/partman/devices",
            "target",
            "usr/lib/pre-pkgsel.d",
            "sys/class/net",
            "usr/sbin",
        ):
            (self.root / folder).mkdir(parents=True)
        (self.root / "proc/mounts").write_text("rootfs / rootfs rw 0 0\n")
        (self.root / "proc/uptime").write_text("100.00 90.00\n")
        for program in (
            "sbin/reboot",
            "bin/debconf-set-selections",
            "bin/udevadm",
            "usr/bin/wget",
            "bin/in-target",
            "sbin/ip",
            "sbin/blkid",
            "usr/sbin/hwclock",
            "usr/bin/apt-install",
            "usr/bin/sleep",
        ):
            self.program(program)
        (self.root / "usr/lib/chroot-setup.sh").touch()
        self.program("usr/bin/date", "echo 1800000000")

    def program(self, path: str, body: str = "exit 0") -> None:
        """Put a program at `path` that notes its arguments and then does `body`."""
        file = self.root / path
        note = f'echo "{Path(path).name} $*" >> "{self.root}/calls"'
        file.write_text(f"#!/bin/sh\n{note}\n{body}\n")
        file.chmod(0o755)

    def keep_reports(self) -> None:
        """Let wget append each body that it posts to the file `told`."""
        keep = f'--post-file=*) cat "${{word#*=}}" >> "{self.root}/told" ;;'
        self.program("usr/bin/wget", f'for word in "$@"; do case $word in {keep} esac; done')

    def disk(
        self,
        name: str,
        *,
        serial: str | None = None,
        sectors: int = 2 * SECTORS_OF_8_GB,
        way: str = "pci0000:00/0000:00:1f.2/ata1/host0/target0:0:0",
        **attributes: str,
    ) -> Path:
        """Add a disk below the devices' tree, with its driver, and return its folder."""
        self._minor += 16
        device = self.root / "sys/devices" / way / f"{self._minor}:0:0:0"
        folder = device / "block" / name
        folder.mkdir(parents=True)
        (device / "driver").mkdir()
        if self.unbindable:
            self._let_go(device / "driver/unbind", self.root / "sys/block" / name)
        (folder / "device").symlink_to(device)
        (self.root / "sys/block" / name).symlink_to(folder)
        (self.root / "dev" / name.replace("!", "/")).parent.mkdir(exist_ok=True)
        (self.root / "dev" / name.replace("!", "/")).touch()
        values = {"size": str(sectors), "removable": "0", "ro": "0", "dev": f"8:{self._minor}"}
        if serial is not None:
            values["serial"] = serial
        for attribute, text in {**values, **attributes}.items():
            file = folder / attribute.replace("__", "/")
            file.parent.mkdir(exist_ok=True)
            file.write_text(f"{text}\n")
        (device / "model").write_text(f"MODEL OF {name}   \n")
        return folder

    def _let_go(self, unbind: Path, block: Path) -> None:
        """Do as the kernel does: when something is written to `unbind`, the disk is gone."""
        os.mkfifo(unbind)

        def wait() -> None:
            with unbind.open(encoding="utf-8") as pipe:
                if pipe.read().strip():
                    block.unlink()

        threading.Thread(target=wait, daemon=True).start()

    def install(self, files: list[CpioFile]) -> None:
        """Unpack a seed's files."""
        for file in files:
            path = self.root / file.path[1:]
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(_impatient(file.content))
            path.chmod(file.mode)

    def run(self, script: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run a script of the seed with busybox's shell, which is the installer's.

        What it left running in the background ends with it.
        """
        command = ["busybox", "sh", str(self.root / script), *arguments]
        process = subprocess.Popen(
            command,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            env={"PATH": os.environ["PATH"], "LC_ALL": "C"},
            start_new_session=True,
        )
        try:
            output, errors = process.communicate(timeout=60)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        return subprocess.CompletedProcess(command, process.returncode, output, errors)

    def shell(self, text: str) -> str:
        """What `text` prints after disks.sh was sourced."""
        (self.root / "muster/try.sh").write_text(f'. "{self.root}/muster/disks.sh"\n{text}\n')
        return self.run("muster/try.sh").stdout

    @property
    def calls(self) -> list[str]:
        """The programs called so far, with their arguments."""
        file = self.root / "calls"
        return file.read_text().splitlines() if file.exists() else []

    def read(self, path: str) -> str:
        """A file's text, empty where there is none."""
        file = self.root / path
        return file.read_text() if file.exists() else ""
