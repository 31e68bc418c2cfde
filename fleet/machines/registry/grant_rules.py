"""The rules for boot grants: what each allows, and when. Pure."""

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from fleet.machines import data_disk
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.records import SMALLEST_DISK, TOO_SMALL, DiskSelector, Grant, GrantKind
from fleet.machines.states import MachineState, check_machine_transition
from standalone.base.errors import IllegalTransition, InvalidRequest

if TYPE_CHECKING:  # the agent uses these rules, and needs no SQLAlchemy
    from fleet.machines.registry.tables import MachineRow

# Between the script and the seed lies the download of a kernel and an initrd.
FETCH_LIFE = timedelta(minutes=15)
_NO_INSPECTION = frozenset(
    {MachineState.INSTALLING, MachineState.CONFIGURING, MachineState.RETIRED}
)


def is_live(found: Grant, now: datetime) -> bool:
    """Whether a boot grant can still be claimed.

    False if the clock was set back to before the grant's creation, which would extend its life.
    """
    waits = found.claimed_at is None and found.revoked_at is None
    return waits and found.created_at <= now < found.expires_at


def state_allows(kind: GrantKind, state: MachineState) -> bool:
    """Whether a machine in this state may still claim a boot grant of this kind."""
    if kind is GrantKind.INSTALL:
        return state is MachineState.APPROVED
    return state not in _NO_INSPECTION


def why_no_seed(found: Grant, now: datetime, peer: str) -> str:
    """Return the reason to deny `peer` the boot grant's preseed; empty if allowed."""
    if found.revoked_at is not None:
        return "the grant was revoked"
    if found.fetched_at is not None:
        return "it was fetched before"
    if found.finished_at is not None:
        return "the machine has gone on without it"
    if found.claimed_at is None or not found.claimed_at <= now < found.claimed_at + FETCH_LIFE:
        return "it was not fetched in time"
    if found.claimed_from != peer:
        return "another address asks than the one that claimed the grant"
    return ""


def last_heard(found: Grant) -> datetime:
    """Return when the installer last reported, fetched its preseed, or claimed the grant."""
    said = (found.created_at, found.claimed_at, found.fetched_at, found.last_report_at)
    return max(moment for moment in said if moment is not None)


def is_stale(found: Grant, *, now: datetime, after: float) -> bool:
    """Whether a claimed, unfinished boot grant's installer was silent for `after` seconds."""
    at_work = found.claimed_at and not found.finished_at and not found.revoked_at
    return bool(at_work) and (now - last_heard(found)).total_seconds() > after


def stale_line(found: Grant | None, after: float, *, now: datetime) -> str | None:
    """The last log line of a stale installer ("" if it sent none); None if it is not stale."""
    if found is None or not is_stale(found, now=now, after=after):
        return None
    return found.last_line or ""


def check_request(row: MachineRow, kind: GrantKind, selector: DiskSelector | None) -> None:
    """Raise InvalidRequest or IllegalTransition unless the machine may get this boot grant."""
    if row.smbios_uuid is None or row.mac is None:
        raise InvalidRequest(
            f"{row.name} has never booted from the network, so its boots cannot be recognised.",
            remedy="Start the PC with network boot first in its boot order. It then appears in "
            "`muster machine list` as discovered; approve it under the name shown there.",
        )
    if row.architecture != "x86_64":
        raise InvalidRequest(
            f"{row.name} is {row.architecture}, but Muster installs Debian 13 for x86_64.",
            remedy="Debian 13 needs a 64-bit CPU; this PC can only boot its own disk.",
        )
    state = MachineState(row.state)
    if kind is GrantKind.INSPECT:
        if selector is not None:
            raise InvalidRequest("An inspection writes to no disk, so do not specify one.")
        if state in _NO_INSPECTION:
            raise IllegalTransition(
                f"Machine {row.name} is {state} and cannot be inspected now.",
                remedy=f"See its state: muster machine show {row.name}",
            )
        return
    if selector is None:
        raise InvalidRequest(
            "An installation wipes a disk, so the disk must be named.",
            remedy=f"muster machine approve {row.name} --disk SERIAL --wipe",
        )
    if state is not MachineState.APPROVED:
        check_machine_transition(row.name, state, MachineState.APPROVED)
    _spare_data_disk(row, selector)
    _check_disk(row.name, selector, data_disk.protected(row.inspection, row.variables))


def _spare_data_disk(row: MachineRow, selector: DiskSelector) -> None:
    """The smallest disk is the data disk once the system disk has died."""
    if row.data_disk and selector.value in {"", *data_disk.names(row.variables)}:
        raise InvalidRequest(
            f"Installing {row.name} on {selector.words} could erase its data disk {row.data_disk}.",
            remedy=f"Name another disk by its serial number: muster machine disks {row.name}. To "
            f"give the data disk up: muster disk release {row.name}",
        )


def _check_disk(name: str, selector: DiskSelector, inspection: Hardware | None) -> None:
    """Raise InvalidRequest unless the last inspection, if any, listed this disk as usable."""
    disks = inspection.disks if inspection else ()
    if not disks or selector.by == "smallest":
        return
    found = [disk for disk in disks if selector.names(disk)]
    unfit = [why for disk in found if (why := disk.unfit or _too_small(disk))]
    if len(found) == 1 and not unfit:
        return
    why = "saw no such disk" if not found else f"says of it: {' '.join(unfit)}"
    why = "saw several such disks" if len(found) > 1 else why
    raise InvalidRequest(
        f"The inspection of {name} {why}: {selector.value}.",
        remedy=f"List the machine's disks: muster machine disks {name}. If they have changed: "
        f"muster machine inspect {name}",
    )


def health_warning(selector: DiskSelector, inspection: Hardware | None) -> str:
    """Return a warning if SMART predicts that the chosen disk will fail; else empty."""
    disk = resolve_disk(selector, inspection)
    if disk is None or disk.health != "failing":
        return ""
    return f"{selector.words} expects to fail soon, by its own word (SMART): better take another"


def resolve_disk(selector: DiskSelector, inspection: Hardware | None) -> Disk | None:
    """Predict from an inspection which disk the installer will choose."""
    disks = inspection.disks if inspection else ()
    if selector.by == "smallest":
        fit = [disk for disk in disks if not disk.unfit and not _too_small(disk)]
        return min(fit, key=lambda disk: disk.size_bytes or 0, default=None)
    return next((disk for disk in disks if selector.names(disk)), None)


def _too_small(disk: Disk) -> str:
    size = disk.size_bytes
    return TOO_SMALL if size is not None and size < SMALLEST_DISK else ""
