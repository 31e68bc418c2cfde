"""Which boot loader a UEFI PC gets from the network.

Only shim and GRUB start under Secure Boot, and only GRUB can look at the disks. But only iPXE can
return to the firmware's boot order: it exits with an error, or Secure Boot refuses it.
"""

from datetime import datetime
from typing import Literal

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Grant
from fleet.machines.registry import events, grant_rules, machines
from fleet.machines.registry.tables import GrantRow, MachineRow
from fleet.machines.states import MachineState

Loader = Literal["ipxe", "shim"]
_WITHOUT_SYSTEM = frozenset({MachineState.DISCOVERED, MachineState.APPROVED, MachineState.FAILED})


def is_member(state: str, *, has_called_home: bool) -> bool:
    """Whether a machine has a system that Muster knows of, or is getting one. Pure."""
    return has_called_home or state not in _WITHOUT_SYSTEM


def choose(*, has_system: bool, is_granted: bool, secure_boot: bool | None) -> Loader:
    """The loader for one PC. `secure_boot` is None if that is unknown. Pure."""
    if is_granted:
        return "ipxe" if secure_boot is False else "shim"
    return "ipxe" if has_system else "shim"


def macs_for_ipxe(session: Session, *, now: datetime) -> set[str]:
    """The MAC addresses that get iPXE. If machines share one, a boot grant decides, or a system."""
    unused = select(GrantRow).where(GrantRow.claimed_at.is_(None), GrantRow.revoked_at.is_(None))
    grants = [Grant.model_validate(row) for row in session.scalars(unused)]
    granted = {each.machine_id for each in grants if grant_rules.is_live(each, now)}
    rows = session.execute(
        select(
            MachineRow.id,
            MachineRow.mac,
            MachineRow.state,
            MachineRow.address,
            MachineRow.has_own_system,
            MachineRow.secure_boot,
        ).where(MachineRow.mac.is_not(None), MachineRow.state != MachineState.RETIRED)
    )
    for_ipxe: set[str] = set()
    need_shim: set[str] = set()
    for row in rows:
        has_system = row.has_own_system or is_member(row.state, has_called_home=bool(row.address))
        is_granted = row.id in granted
        loader = choose(has_system=has_system, is_granted=is_granted, secure_boot=row.secure_boot)
        if loader == "ipxe":
            for_ipxe.add(row.mac)
        elif is_granted:
            need_shim.add(row.mac)
    return for_ipxe - need_shim


def note_grub(
    session: Session, machine_id: str, *, secure_boot: bool, has_system: bool, now: datetime
) -> bool:
    """Store what GRUB has reported; return whether the PC's system was unknown before."""
    row = machines.locked(session, machine_id)
    is_new = has_system and not row.has_own_system
    row.secure_boot, row.has_own_system = secure_boot, has_system
    # Only once for each PC, because anybody can send such reports.
    if is_new and all(each.kind != "own-system" for each in events.timeline(session, row.id)):
        message = f"{row.name} may have a system of its own, and starts that until it is approved"
        events.record(session, at=now, kind="own-system", machine_id=row.id, message=message)
    session.flush()
    return is_new
