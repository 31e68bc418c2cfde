"""The QEMU command line of a PC: firmware, disks, network card, clock. Pure.

Every part is named explicitly, so that neither QEMU's defaults nor its configuration files add
anything. The serial port goes to a log; a BIOS copies its screen there.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Literal

from fleet.machines.qmp import QMP_SOCKET
from standalone.base.errors import SetupFailed

PROGRAM = "qemu-system-x86_64"
OLD_CPU = "core2duo"
"""A 2006 CPU model: 64-bit, without later instruction set extensions."""

CLEARED_MIB = 64
"""How much of UEFI's memory an emulated PC clears at each reset."""
# From this much memory on, q35 maps only 2 GiB of it below 4 GiB.
_SPLIT_MIB, _LOW_MIB = 2816, 2048

Accelerator = Literal["kvm", "tcg"]
Bus = Literal["virtio", "sata"]
Card = Literal["virtio-net-pci", "e1000e"]
Firmware = Literal["bios", "uefi"]

# Switched off, because UEFI would spend time on each before it boots the disk.
_NOT_OFFERED = ("opt/org.tianocore/IPv6Support", "opt/org.tianocore/IPv6PXESupport")

_OVMF = (
    (Path("/usr/share/OVMF/OVMF_CODE_4M.fd"), Path("/usr/share/OVMF/OVMF_VARS_4M.fd")),
    (Path("/usr/share/OVMF/OVMF_CODE.fd"), Path("/usr/share/OVMF/OVMF_VARS.fd")),
)
# With Microsoft's keys enrolled, as on a PC from a shop.
SECURE_OVMF = (
    (Path("/usr/share/OVMF/OVMF_CODE_4M.secboot.fd"), Path("/usr/share/OVMF/OVMF_VARS_4M.ms.fd")),
)


@dataclass(frozen=True)
class DiskSpec:
    """A disk: its qcow2 file, its serial number, and its connector."""

    path: Path
    serial: str
    bus: Bus


@dataclass(frozen=True)
class PcSpec:
    """The parameters of a PC's QEMU command line. `folder` holds its logs and sockets.

    `firmware_code` is UEFI's file; None for BIOS, which QEMU contains. `clock` is the time of the
    battery-backed clock when the PC is switched on, in UTC; None is the host's time. A PC
    boots from its USB `stick` first, and then not from the network. `card_slot` is the network
    card's PCI slot; None is the first free one.
    """

    title: str
    folder: Path
    firmware: Firmware
    accelerator: Accelerator
    cpu: str
    memory_mib: int
    mac: str
    smbios_uuid: str
    serial_number: str
    tap: str
    disks: tuple[DiskSpec, ...]
    firmware_code: Path | None = None
    clock: datetime | None = None
    secure_boot: bool = False
    stick: Path | None = None
    card: Card = "virtio-net-pci"
    card_slot: int | None = None

    @property
    def firmware_variables(self) -> Path:
        return self.folder / "firmware-vars.fd"

    @property
    def zeros(self) -> Path:
        """A sparse file of `CLEARED_MIB`."""
        return self.folder / "zeros"


def qemu_command(spec: PcSpec) -> list[str]:
    """The command that runs this PC in the background. Pure.

    Run it in the PC's folder, because a socket's absolute path might be too long.
    """
    return [
        PROGRAM,
        "-name",
        spec.title,
        "-nodefaults",
        "-no-user-config",
        "-machine",
        f"q35,accel={spec.accelerator},graphics={_graphics(spec)}"
        + (",smm=on" if spec.secure_boot else ""),
        "-cpu",
        spec.cpu,
        "-smp",
        "1",
        "-m",
        f"{spec.memory_mib}M",
        "-uuid",
        spec.smbios_uuid,
        "-smbios",
        f"type=1,manufacturer=Muster,product=Laboratory PC,serial={spec.serial_number}",
        "-rtc",
        f"base={_clock(spec.clock)}",
        "-global",
        "ICH9-LPC.noreboot=off",  # lets the chipset's watchdog reset the PC
        "-vga",
        "std",
        "-display",
        "none",
        *_firmware(spec),
        *_network(spec),
        *_stick(spec.stick),
        *(word for number, disk in enumerate(spec.disks) for word in _disk(number, disk)),
        "-device",
        "virtio-rng-pci",
        *(word for name in _NOT_OFFERED for word in ("-fw_cfg", f"name={name},string=n")),
        "-chardev",
        f"file,id=serial0,append=on,path={_value(spec.folder / 'serial.log')}",
        "-serial",
        "chardev:serial0",
        "-qmp",
        f"unix:{QMP_SOCKET},server=on,wait=off",
        "-pidfile",
        str(spec.folder / "qemu.pid"),
        "-daemonize",
    ]


def find_ovmf(candidates: Sequence[tuple[Path, Path]] = _OVMF) -> tuple[Path, Path]:
    """Return the OVMF firmware and variable template files. Raises SetupFailed if missing."""
    for code, variables in candidates:
        if code.exists() and variables.exists():
            return code, variables
    raise SetupFailed(
        "This host has no UEFI firmware for virtual PCs.",
        remedy="Run: apt-get install ovmf",
    )


def _graphics(spec: PcSpec) -> str:
    # "off" makes SeaBIOS copy the screen to the serial port; UEFI does so by itself.
    return "off" if spec.firmware == "bios" else "on"


def _clock(moment: datetime | None) -> str:
    return "utc" if moment is None else moment.strftime("%Y-%m-%dT%H:%M:%S")


def _firmware(spec: PcSpec) -> list[str]:
    if spec.firmware_code is None:
        return []
    return [
        *(("-global", "driver=cfi.pflash01,property=secure,value=on") if spec.secure_boot else ()),
        "-drive",
        f"if=pflash,format=raw,unit=0,readonly=on,file={_value(spec.firmware_code)}",
        "-drive",
        f"if=pflash,format=raw,unit=1,file={_value(spec.firmware_variables)}",
        *(_clear_at_reset(spec) if spec.accelerator == "tcg" else ()),
    ]


def _clear_at_reset(spec: PcSpec) -> list[str]:
    """Overwrite the top of the low memory, where OVMF has its stack.

    QEMU keeps translated code across a reset, and writes to a page with such code are slow. With
    its stack there, OVMF on a busy host never gets out of its timer interrupt.
    """
    top = spec.memory_mib if spec.memory_mib < _SPLIT_MIB else _LOW_MIB
    start = (top - CLEARED_MIB) * 1024**2
    return ["-device", f"loader,force-raw=on,addr={start:#x},file={_value(spec.zeros)}"]


def _network(spec: PcSpec) -> list[str]:
    # Without a ROM, UEFI uses its own PXE, with TFTP, like a real PC. It cannot boot from e1000e.
    rom = ",romfile=" if spec.firmware == "uefi" else ""
    order = "" if spec.stick else ",bootindex=1"
    slot = "" if spec.card_slot is None else f",addr={spec.card_slot:#x}"
    return [
        "-netdev",
        f"tap,id=net0,ifname={spec.tap},script=no,downscript=no",
        "-device",
        f"{spec.card},netdev=net0,mac={spec.mac}{order}{rom}{slot}",
    ]


def _stick(image: Path | None) -> list[str]:
    if image is None:
        return []
    return [
        *("-device", "qemu-xhci"),
        *("-drive", f"if=none,id=stick,format=raw,readonly=on,file={_value(image)}"),
        *("-device", "usb-storage,drive=stick,removable=on,bootindex=1"),
    ]


def _disk(number: int, disk: DiskSpec) -> list[str]:
    driver = "virtio-blk-pci" if disk.bus == "virtio" else f"ide-hd,bus=ide.{number}"
    drive = f"if=none,id=disk{number},format=qcow2,discard=unmap,file={_value(disk.path)}"
    device = f"{driver},drive=disk{number},serial={_value(disk.serial)},bootindex={number + 2}"
    return ["-drive", drive, "-device", device]


def _value(value: Path | str) -> str:
    """Escape a value for QEMU's option lists: commas are doubled."""
    return str(value).replace(",", ",,")
