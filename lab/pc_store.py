"""The laboratory's PCs on disk: `<home>/lab/<name>/`.

pc.json             the PC's parts
disk0.qcow2 …       its disks
firmware-vars.fd    UEFI's variables, if it has UEFI
serial.log          the output of its serial port since it was made
qemu.pid, qmp.sock  its process and its control socket, while it runs
"""

import hashlib
import uuid
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import read_existing, read_json
from lab.addresses import allocate_number, lab_names, lab_subnet
from lab.qemu import Bus, Card, Firmware
from lab.store import find_record, lab_folder, machine_folder, taken_numbers
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, UnknownMachine
from standalone.base.programs import run_checked

GIB = 1024**3


class NewDisk(Frozen):
    """A disk to be made: empty, with `size` bytes, or a copy of a raw image.

    QEMU's disks report at most 20 characters of a serial number.
    """

    serial: Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,20}$")]
    size: Annotated[int, Field(ge=512)] = 16 * GIB
    image: Path | None = None
    bus: Bus = "virtio"


class DiskRecord(Frozen):
    """A PC's disk; `file` is its name in the PC's folder, `size` is in bytes."""

    file: str
    serial: str
    size: int
    bus: Bus


class PcRecord(Frozen):
    """A PC's permanent data. `address` comes from DHCP, `number` is its host number."""

    name: str
    number: int
    address: str
    firmware: Firmware
    memory_mib: int
    mac: str
    smbios_uuid: str
    serial_number: str
    disks: tuple[DiskRecord, ...]
    secure_boot: bool = False
    stick: Path | None = None
    card: Card = "virtio-net-pci"
    card_slot: int | None = None


def list_pcs(settings: Settings) -> tuple[PcRecord, ...]:
    """List the lab PC records of this Muster home, sorted by name."""
    files = sorted(lab_folder(settings).glob("*/pc.json"))
    return tuple(read_existing(settings.home, file, PcRecord) for file in files)


def find_pc(settings: Settings, name: str) -> PcRecord | None:
    file = machine_folder(settings, name) / "pc.json"
    return read_json(settings.home, file, PcRecord)


def load_pc(settings: Settings, name: str) -> PcRecord:
    """The record of a PC that must exist. Raises UnknownMachine."""
    record = find_pc(settings, name)
    if record is None:
        raise UnknownMachine(
            f"The laboratory has no PC {name}.",
            remedy="`./muster lab list` shows the existing machines.",
        )
    return record


def create_pc(
    settings: Settings,
    name: str,
    *,
    firmware: Firmware,
    disks: Sequence[NewDisk],
    memory_mib: int,
    secure_boot: bool = False,
    stick: Path | None = None,
) -> PcRecord:
    """Make a PC with its disks; the caller must hold the laboratory's lock.

    Raises InvalidRequest if the name is taken, SetupFailed if a disk cannot be made.
    """
    if find_record(settings, name) or find_pc(settings, name):
        raise InvalidRequest(
            f"The laboratory already has a machine {name}.",
            remedy=f"Use another name, or: ./muster lab destroy {name}",
        )
    subnet = lab_subnet(settings)
    number = allocate_number(name, taken_numbers(settings), subnet)
    folder = machine_folder(settings, name)
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o700)
    digest = hashlib.sha256(f"{lab_names(settings.home).netns}/{name}".encode()).digest()
    record = PcRecord(
        name=name,
        number=number,
        address=subnet.address(number),
        firmware=firmware,
        memory_mib=memory_mib,
        mac="52:54:00:" + digest[:3].hex(":"),
        smbios_uuid=str(uuid.UUID(bytes=digest[8:24], version=4)),
        serial_number=f"LAB{digest[24:28].hex().upper()}",
        disks=tuple(_make_disk(folder, n, disk) for n, disk in enumerate(disks)),
        secure_boot=secure_boot,
        stick=stick,
    )
    save_pc(settings, record)
    return record


def save_pc(settings: Settings, record: PcRecord) -> None:
    """Save a PC's hardware configuration, which takes effect at the next power-on."""
    folder = machine_folder(settings, record.name)
    atomic_write(folder / "pc.json", record.model_dump_json())


def _make_disk(folder: Path, number: int, disk: NewDisk) -> DiskRecord:
    file = folder / f"disk{number}.qcow2"
    if disk.image is None:
        command = ["qemu-img", "create", "-q", "-f", "qcow2", str(file), str(disk.size)]
    else:
        command = ["qemu-img", "convert", "-f", "raw", "-O", "qcow2", str(disk.image), str(file)]
    run_checked(
        command,
        f"The disk {file} could not be made",
        remedy="Check that the disk of MUSTER_HOME has free space.",
    )
    size = disk.image.stat().st_size if disk.image else disk.size
    return DiskRecord(file=file.name, serial=disk.serial, size=size, bus=disk.bus)
