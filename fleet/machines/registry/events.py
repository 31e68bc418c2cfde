"""Record and list the events in a machine's timeline."""

from datetime import datetime
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Event
from fleet.machines.registry.tables import EventRow

LONGEST_LIST = 1000
LARGEST_ID = 2**31 - 1  # PostgreSQL refuses to compare with more


def record(
    session: Session,
    *,
    at: datetime,
    kind: str,
    message: str,
    machine_id: str | None = None,
    provisioning_id: str | None = None,
    data: dict[str, Any] | None = None,
) -> None:
    """Add an event. `kind` is a short machine-readable tag; `message` is human-readable."""
    session.add(
        EventRow(
            at=at,
            kind=kind,
            message=message,
            machine_id=machine_id,
            job_id=provisioning_id,
            data=data,
        )
    )


def timeline(
    session: Session, machine_id: str, *, limit: int = LONGEST_LIST, before: int | None = None
) -> list[Event]:
    """Return a machine's last `limit` events before event id `before`, oldest first."""
    query = select(EventRow).where(EventRow.machine_id == machine_id)
    if before is not None:
        query = query.where(EventRow.id < before)
    rows = session.scalars(query.order_by(EventRow.id.desc()).limit(limit))
    return [Event.model_validate(row) for row in reversed(rows.all())]


def latest(session: Session, kind: str, machine_id: str | None = None) -> Event | None:
    """Return the newest event of this kind, of one machine or of any."""
    query = select(EventRow).where(EventRow.kind == kind).order_by(EventRow.id.desc())
    if machine_id is not None:
        query = query.where(EventRow.machine_id == machine_id)
    row = session.scalar(query.limit(1))
    return Event.model_validate(row) if row else None
