"""Record and find a single PC in the registry."""

from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Machine
from fleet.machines.registry.discovery import BootFacts, seen_together
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState


def find_pc(session: Session, mac: str, smbios_uuid: str) -> Machine | None:
    """The machine with this identity, unless it is retired."""
    row = session.scalar(
        select(MachineRow).where(
            MachineRow.mac == mac,
            MachineRow.smbios_uuid == smbios_uuid,
            MachineRow.state != MachineState.RETIRED,
        )
    )
    return None if row is None else Machine.model_validate(row)


def see_pc(session: Session, facts: BootFacts, *, now: datetime) -> Machine | None:
    """Record one PC's request for a boot script; see `seen_together`."""
    return seen_together(session, [facts], now=now)[0]
