"""Remember which notification targets have accepted a message, in the registry's events."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import UTC, datetime

from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.orm import Session

from fleet.home.settings import Settings
from fleet.machines.readings.records import Delivery
from fleet.machines.registry import events
from fleet.machines.registry.database import Registry
from monitor.delivery import Target, targets

_KIND = "notification-delivered"


def record(registry: Registry, reached: Iterable[Target]) -> None:
    """Add these targets. A registry that cannot be written must not fail a delivery."""
    with suppress(SQLAlchemyError), registry.write() as session:
        known = _known(session)
        if new := {each.id for each in reached} - known:
            message, data = "a notification target works", {"targets": sorted(known | new)}
            events.record(session, at=datetime.now(UTC), kind=_KIND, message=message, data=data)


def record_test(registry: Registry, settings: Settings, results: Sequence[Delivery]) -> None:
    numbers = {each.number for each in results if each.delivered}
    record(registry, [each for each in targets(settings) if each.number in numbers])


def has_working_target(session: Session, settings: Settings) -> bool:
    """Whether one of the present targets has ever accepted a message."""
    known = _known(session)
    return bool(known) and any(each.id in known for each in targets(settings))


def _known(session: Session) -> set[str]:
    latest = events.latest(session, _KIND)
    return set(latest.data["targets"]) if latest and latest.data else set()
