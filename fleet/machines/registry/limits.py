"""The owner's limits. A machine's are stored under its id, so that they follow a new name."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.base.messages import localized
from fleet.machines.limits import Limit, reading_named
from fleet.machines.registry import machines
from fleet.machines.registry.tables import LimitRow, MachineRow
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest


def listing(session: Session) -> list[Limit]:
    """All limits, except those of retired machines."""
    return list(_rows(session).values())


def put(session: Session, limit: Limit) -> None:
    """Add a limit, or change its value. Raises UnknownMachine."""
    key = machines.get(session, limit.target).id if limit.scope == "machine" else limit.target
    session.merge(LimitRow(**limit.model_dump() | {"target": key}))


def remove(session: Session, reading: str, target: str) -> Limit:
    """Remove a limit, and return it. Raises InvalidRequest if there is none."""
    name = reading_named(reading).name
    for row, limit in _rows(session).items():
        if (limit.reading, limit.target) == (name, target):
            session.delete(row)
            return limit
    raise localized(InvalidRequest, "limit-not-set", reading=name, target=repr(target[:80]))


def _rows(session: Session) -> dict[LimitRow, Limit]:
    is_its_machine = (MachineRow.id == LimitRow.target) & (MachineRow.state != MachineState.RETIRED)
    query = select(LimitRow, MachineRow.name).outerjoin(MachineRow, is_its_machine)
    order = LimitRow.reading, LimitRow.scope, MachineRow.name, LimitRow.target
    return {
        row: Limit.model_validate(row).model_copy(update={"target": name or row.target})
        for row, name in session.execute(query.order_by(*order))
        if name or row.scope != "machine"
    }
