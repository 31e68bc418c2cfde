"""The findings of each watch: a part of the monitor with rules of its own, such as the cluster."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from weakref import WeakKeyDictionary

from sqlalchemy import Engine, select
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.orm import Session

from fleet.base.finding import Finding
from fleet.base.frozen import Frozen
from fleet.health.rule import Rule, apply
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import WatchRow


class Watch(Frozen):
    """A watch that has not looked again by `valid_until` is a condition itself."""

    name: str
    valid_until: datetime
    findings: tuple[Finding, ...]


_RENEW_EVERY = timedelta(seconds=30)
# A full disk must be reported although it cannot be recorded.
_UNSAVED = WeakKeyDictionary[Engine, dict[str, Watch]]()


def deadline(now: datetime, seconds: float) -> datetime:
    """Rounded up, so that most looks with the same findings write nothing to the disk."""
    earliest = now + timedelta(seconds=seconds)
    return earliest + (datetime.min.replace(tzinfo=UTC) - earliest) % _RENEW_EVERY


def listing(session: Session) -> list[Watch]:
    saved = map(Watch.model_validate, session.scalars(select(WatchRow)))
    newest = {each.name: each for each in (*saved, *unsaved(session.get_bind().engine))}
    return list(newest.values())


def unsaved(engine: Engine) -> list[Watch]:
    """The watches that this process could not save."""
    return list(_UNSAVED.get(engine, {}).values())


def save(registry: Registry, watch: Watch) -> None:
    """Store a watch. Raises SQLAlchemyError; `listing` in this process has it even then."""
    pending = _UNSAVED.setdefault(registry.engine, {})
    try:
        with registry.write() as session:
            _put(session, watch)
    except SQLAlchemyError:
        pending[watch.name] = watch
        raise
    pending.pop(watch.name, None)


def record[View](
    session: Session,
    name: str,
    rules: Iterable[Rule[View]],
    view: View,
    *,
    now: datetime,
    valid_for: float,
) -> list[Finding]:
    """Apply a watch's rules to what it has seen; store and return the findings."""
    row = session.get(WatchRow, name)
    findings = apply(rules, view, Watch.model_validate(row).findings if row else (), now)
    until = deadline(now, valid_for)
    _put(session, Watch(name=name, valid_until=until, findings=tuple(findings)))
    return findings


def _put(session: Session, watch: Watch) -> None:
    findings = [each.model_dump(mode="json") for each in watch.findings]
    session.merge(WatchRow(name=watch.name, valid_until=watch.valid_until, findings=findings))
