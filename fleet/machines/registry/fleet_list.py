"""The rows of Mission Control's list of machines.

The page polls them, so this reads a few columns instead of whole machines.
"""

import json
from datetime import datetime
from functools import lru_cache

from sqlalchemy import Text, cast, select
from sqlalchemy.orm import Session

from fleet.machines.groups import groups_of
from fleet.machines.hardware import read_hardware
from fleet.machines.readings.records import FleetRow, FleetSparklines, Health
from fleet.machines.registry import health_history
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState


def rows(session: Session, now: datetime) -> list[FleetRow]:
    """The machines that are not retired, by name."""
    lines = health_history.last_hour(session, now, list(FleetSparklines.model_fields))
    row = MachineRow
    query = select(
        row.id,
        row.name,
        row.state,
        row.address,
        row.labels,
        cast(row.hardware, Text),
        row.stored_health,
    ).where(row.state != MachineState.RETIRED)
    found = []
    for key, name, state, address, labels, hardware, stored in session.execute(
        query.order_by(row.name, row.id)
    ):
        health = (stored or Health()).as_of(now)
        own = {
            "id": key,
            "name": name,
            "state": state,
            "address": address,
            "groups": sorted({*groups_of(labels, None), *_hardware_groups(hardware)}),
            "readings_at": health.readings.at,
            "sparklines": lines.get(key),
        }
        found.append(FleetRow.model_validate(vars(health.readings) | vars(health) | own))
    return found


# Hardware seldom changes, and parsing it takes longer than the rest of a row.
@lru_cache(maxsize=4096)
def _hardware_groups(stored: str | None) -> tuple[str, ...]:
    return groups_of({}, read_hardware(json.loads(stored))) if stored else ()
