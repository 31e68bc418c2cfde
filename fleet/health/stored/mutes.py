"""What the owner has muted."""

from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from fleet.health.conditions import Mute
from fleet.machines.registry.tables import MuteRow


def listing(session: Session, now: datetime) -> list[Mute]:
    """The mutes that are in force, those that end first at the start."""
    query = select(MuteRow).where(MuteRow.until > now).order_by(MuteRow.until)
    return [Mute.model_validate(row) for row in session.scalars(query)]


def put(session: Session, mute: Mute, now: datetime) -> None:
    """Add a mute, or change its end."""
    session.execute(delete(MuteRow).where(MuteRow.until <= now))
    session.merge(MuteRow(**mute.model_dump()))


def remove(session: Session, target: str) -> bool:
    """End a mute; return whether there was one."""
    if row := session.get(MuteRow, target):
        session.delete(row)
    return row is not None
