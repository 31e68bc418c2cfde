"""The findings of each watch: a part of the monitor with rules of its own, such as the cluster."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.conditions.finding import Finding
from fleet.conditions.rule import Rule, View, apply
from fleet.models import Frozen
from fleet.registry.tables import WatchRow


class Watch(Frozen):
    """A watch that has not looked again by `valid_until` is a condition itself."""

    name: str
    valid_until: datetime
    findings: tuple[Finding, ...]


def listing(session: Session) -> list[Watch]:
    return [Watch.model_validate(row) for row in session.scalars(select(WatchRow))]


def record(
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
    stored = [each.model_dump(mode="json") for each in findings]
    until = now + timedelta(seconds=valid_for)
    session.merge(WatchRow(name=name, valid_until=until, findings=stored))
    return findings
