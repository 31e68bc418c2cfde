"""Store alerts and outboxes, so a restart neither repeats nor loses a notification."""

from collections.abc import Iterable
from dataclasses import asdict
from datetime import datetime, timedelta

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from fleet.health.alerts import APPROVAL, Alert, Key
from fleet.health.outbox import Outbox
from fleet.home import todo
from fleet.machines.registry.tables import AlertRow, OutboxRow


def listing(session: Session) -> list[Alert]:
    """All alerts, by machine."""
    query = select(AlertRow.__table__).order_by(AlertRow.machine, AlertRow.topic)
    return [Alert(**row._asdict()) for row in session.execute(query)]


def approvals(session: Session, now: datetime) -> list[Alert]:
    """The approvals that are waiting."""
    query = select(AlertRow.__table__).where(AlertRow.expires_at > now)
    return [Alert(**row._asdict()) for row in session.execute(query)]


def forget(session: Session, keys: Iterable[Key]) -> None:
    """Delete alerts, so that no recovery message follows."""
    for topic, machine in keys:
        session.execute(delete(AlertRow).filter_by(topic=topic, machine=machine))


def store(session: Session, before: Iterable[Alert], after: Iterable[Alert]) -> None:
    """Write the difference between two lists of alerts. One that was deleted meanwhile stays so."""
    old, new = set(before), set(after)
    old_keys = {alert.key for alert in old}
    forget(session, old_keys - {alert.key for alert in new})
    for alert in new - old:
        if alert.key in old_keys:
            row = update(AlertRow).filter_by(topic=alert.topic, machine=alert.machine)
            session.execute(row.values(**asdict(alert)))
        else:
            session.add(AlertRow(**asdict(alert)))


def outboxes(session: Session) -> dict[str, Outbox]:
    """The outboxes, by their targets' ids."""
    rows = session.scalars(select(OutboxRow))
    return {row.target: Outbox.model_validate(row.content) for row in rows}


def put_outbox(session: Session, target: str, outbox: Outbox) -> None:
    session.merge(OutboxRow(target=target, content=outbox.model_dump(mode="json")))


def forget_outboxes(session: Session, targets: Iterable[str]) -> None:
    for target in targets:
        session.execute(delete(OutboxRow).filter_by(target=target))


def open_approval(
    session: Session, approval_id: str, title: str, *, now: datetime, seconds: float
) -> None:
    """Record a pending approval that expires in `seconds`. Idempotent."""
    alert = Alert(
        topic=APPROVAL + approval_id,
        machine=todo.SEVERAL,
        text=f"Approval waiting: {title}",
        opened_at=now,
        expires_at=now + timedelta(seconds=seconds),
    )
    if session.get(AlertRow, alert.key) is None:
        store(session, (), [alert])


def close_approval(session: Session, approval_id: str) -> None:
    """Delete the alert for an approval that has been decided."""
    forget(session, [(APPROVAL + approval_id, todo.SEVERAL)])
