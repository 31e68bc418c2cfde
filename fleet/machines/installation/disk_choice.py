"""Which disks of a PC can be offered for an installation. Pure."""

import hashlib
from contextlib import suppress

from pydantic import ValidationError

from fleet.base.frozen import Frozen
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.records import SMALLEST_DISK, DiskSelector, InstallStatus, Machine


class DiskChoice(Frozen):
    """A disk that may be erased, and the selector that matches only this disk."""

    disk: Disk
    selector: DiskSelector


class NewPc(Frozen):
    """A PC that has booted from the stick or the network, and has never been ready.

    `kept` are its built-in disks that cannot be chosen. `disks_seen` is the fingerprint that an
    approval must carry; it is None until the PC has reported its disks.
    """

    machine: Machine
    status: InstallStatus
    choices: tuple[DiskChoice, ...]
    kept: tuple[Disk, ...]
    disks_seen: str | None


class InstallRequest(Frozen, extra="forbid"):
    """One PC (id or name), the disk to erase, the fingerprint that was shown, and a new name."""

    machine: str
    disk: DiskSelector
    disks_seen: str
    name: str | None = None


def new_pc(machine: Machine, status: InstallStatus, facts: Hardware | None) -> NewPc:
    """Combine a PC with the disks that it offers."""
    offered = choices(facts) if facts else ()
    built_in = [disk for disk in facts.disks if not _is_removable(disk)] if facts else []
    return NewPc(
        machine=machine,
        status=status,
        choices=offered,
        kept=tuple(disk for disk in built_in if all(disk is not each.disk for each in offered)),
        disks_seen=fingerprint(facts) if facts else None,
    )


def choices(facts: Hardware) -> tuple[DiskChoice, ...]:
    """The fit disks that have a serial number or an id of their own."""
    named = [(disk, _selector(disk, facts)) for disk in facts.disks if _is_fit(disk)]
    return tuple(DiskChoice(disk=disk, selector=found) for disk, found in named if found)


def fingerprint(facts: Hardware) -> str:
    """A digest of the fit disks and their contents.

    Device names change between boots and a stick may be pulled, so neither counts.
    """
    disks = [
        disk.model_copy(update={"by_id": tuple(sorted(disk.by_id))})
        for disk in facts.disks
        if _is_fit(disk)
    ]
    lines = sorted(disk.model_dump_json(exclude={"name", "health"}) for disk in disks)
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:16]


def _is_removable(disk: Disk) -> bool:
    # USB disks and card readers report that they are not removable.
    return bool(disk.removable) or disk.transport in {"usb", "firewire", "sd"}


def _is_fit(disk: Disk) -> bool:
    is_too_small = disk.size_bytes is not None and disk.size_bytes < SMALLEST_DISK
    return not (disk.unfit or is_too_small or _is_removable(disk))


def _selector(disk: Disk, facts: Hardware) -> DiskSelector | None:
    names = [("serial", (disk.serial or "").strip()), *(("id", each) for each in disk.by_id)]
    for by, value in names:
        with suppress(ValidationError):
            selector = DiskSelector.model_validate({"by": by, "value": value})
            if sum(map(selector.names, facts.disks)) == 1:
                return selector
    return None
