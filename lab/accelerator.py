"""Probe whether KVM works on this host.

The device file proves nothing: it may exist, open, and still fail in use.
"""

import subprocess
import tempfile
from functools import lru_cache
from pathlib import Path

from fleet.home.settings import Settings
from lab.qemu import OLD_CPU, PROGRAM, Accelerator
from standalone.base.programs import captured

_DEVICE = Path("/dev/kvm")
_TIMEOUT = 2.0  # more than emulation takes
# On some hosts KVM works only now and then.
_TRIES = 5
_PROBE_PORT = 0xF4
_PROBE_VALUE = 0x2A
_PROBE_DISK = 1024**2
_PROBE_STATUS = (_PROBE_VALUE << 1) | 1  # QEMU's exit code for a value written to its exit device
# mov cx, 0xffff; in al, 0x80; loop to in: many exits from the guest. mov al, value; out port, al;
# hlt; jmp to hlt.
_PROBE_CODE = bytes.fromhex("b9ffff e480 e2fc") + bytes(
    (0xB0, _PROBE_VALUE, 0xE6, _PROBE_PORT, 0xF4, 0xEB, 0xFD)
)


def cpu_for(accelerator: Accelerator) -> str:
    """Choose QEMU's CPU model: the host's under KVM, or an old model under emulation."""
    return "host" if accelerator == "kvm" else OLD_CPU


def find_accelerator(settings: Settings) -> Accelerator:
    """Return the configured accelerator; `auto` picks `kvm` if it works, else `tcg`."""
    if settings.lab_accelerator != "auto":
        return settings.lab_accelerator
    return "kvm" if _kvm_works() else "tcg"


@lru_cache(maxsize=1)
def _kvm_works() -> bool:
    """Whether test code runs under KVM several times in a row. Cached, as it takes seconds."""
    return _DEVICE.exists() and all(runs_code("kvm") for _ in range(_TRIES))


def runs_code(accelerator: Accelerator) -> bool:
    """Whether QEMU runs our boot sector with this accelerator."""
    with tempfile.NamedTemporaryFile(prefix="muster-probe-", suffix=".img") as image:
        image.write(_PROBE_CODE.ljust(510, b"\0") + b"\x55\xaa")
        image.truncate(_PROBE_DISK)  # firmware refuses a disk with a single sector
        image.flush()
        try:
            done = captured(_probe_command(accelerator, image.name), timeout=_TIMEOUT)
        except subprocess.TimeoutExpired, FileNotFoundError:
            return False
    return done.returncode == _PROBE_STATUS


def _probe_command(accelerator: Accelerator, image: str) -> list[str]:
    return [
        PROGRAM,
        "-nodefaults",
        "-no-user-config",
        "-machine",
        f"q35,accel={accelerator}",
        "-m",
        "32M",
        "-display",
        "none",
        "-device",
        f"isa-debug-exit,iobase={_PROBE_PORT:#x},iosize=1",
        "-drive",
        f"if=none,id=probe,format=raw,file={image}",
        "-device",
        "ide-hd,drive=probe",
    ]
