"""PCs in the waiting system: they have reported their hardware, and ask again until approved.

Like a request for a boot script, a report carries no token. So it never replaces what is known
about a machine that is enrolled or approved, unless an operator has asked for an inspection.
"""

from datetime import datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.hardware import Hardware
from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import discovery, events, grants, machines
from fleet.machines.registry.discovery import BootFacts
from fleet.machines.registry.identity import NO_UUID
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState

ASK_EVERY = timedelta(seconds=5)
_NOTE_EVERY = timedelta(seconds=15)
_GONE_AFTER = timedelta(seconds=45)
# The kernel reports no UUID for these two, while boot loaders pass them on.
_NO_UUIDS = frozenset({NO_UUID, NO_UUID.replace("0", "f")})
# Old firmware and the kernel differ in the byte order of a UUID's first half.
_SAME_END = slice(-17, None)


def is_waiting(machine: Machine | MachineRow, now: datetime) -> bool:
    """Whether the PC is in the waiting system now, so that an approval needs no restart. Pure."""
    return machine.waiting_at is not None and abs(now - machine.waiting_at) < _GONE_AFTER


def asked(
    session: Session, facts: BootFacts, found: Hardware, *, now: datetime
) -> tuple[Machine, Grant | None] | None:
    """Record a waiting PC's question; return the machine and the boot grant that it may claim.

    A new PC becomes `discovered`; None if too many others already wait for approval.
    """
    row = _known(session, facts)
    is_new = row is None or not is_waiting(row, now)
    if row is None or is_new or grants.live(session, row.id, now=now):
        # This also revokes a grant that was meant for another PC with the same identity.
        same = facts if row is None else facts.model_copy(update={"smbios_uuid": row.smbios_uuid})
        (seen,) = discovery.seen_together(session, [same], now=now)
        if seen is None:
            return None
        row = machines.locked(session, seen.id)
        session.flush()
    grant = grants.live(session, row.id, now=now)
    if row.inspection != found and _takes_report(row, grant):
        row.inspection, row.inspected_at, row.updated_at = found, now, now
    if row.waiting_at is None or abs(now - row.waiting_at) >= _NOTE_EVERY:
        row.waiting_at = row.booted_at = now
    if is_new and grant is None:
        message = f"{row.name} has reported its hardware and waits for an approval"
        events.record(session, at=now, kind="waiting", machine_id=row.id, message=message)
    session.flush()
    return Machine.model_validate(row), grant


def leave(session: Session, machine_id: str) -> None:
    """Record that the PC has left the waiting system, to install or to restart."""
    machines.locked(session, machine_id).waiting_at = None
    session.flush()


def _takes_report(row: MachineRow, grant: Grant | None) -> bool:
    if grant is not None and grant.kind is GrantKind.INSTALL:
        return row.inspection is None
    return not row.ssh_host_keys


def _known(session: Session, facts: BootFacts) -> MachineRow | None:
    """The PC's record, also if a boot loader has spelt its UUID differently."""
    rows = session.scalars(
        select(MachineRow)
        .where(MachineRow.mac == facts.mac, MachineRow.state != MachineState.RETIRED)
        .order_by(MachineRow.smbios_uuid != facts.smbios_uuid)
    )
    return next((row for row in rows if _is_same(row.smbios_uuid, facts.smbios_uuid)), None)


def _is_same(known: str | None, said: str) -> bool:
    if known is None:
        return False
    return {known, said} <= _NO_UUIDS or known[_SAME_END] == said[_SAME_END]
