"""Store and list the audit log."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete, select
from sqlalchemy.orm import Session

from fleet.home.audit import AuditReport
from fleet.machines.operations.results import AuditEntry, MachineResult
from fleet.machines.registry.tables import AuditRow

MOST_KEPT = 50_000
PRUNE_EVERY = 100
LONGEST_LIST = 1000


def record(
    session: Session, report: AuditReport, now: datetime, results: Sequence[MachineResult] = ()
) -> None:
    """Add a change, or bring its outcome up to date. Who asked for what is never rewritten."""
    stored = [each.model_dump(mode="json", exclude_defaults=True) for each in results]
    row = session.scalar(select(AuditRow).where(AuditRow.change == report.change))
    if row is None:
        fields = report.model_dump(include=set(AuditReport.model_fields))
        session.add(row := AuditRow(**fields, at=now, results=stored))
        session.flush()
        if row.id % PRUNE_EVERY == 0:
            _prune(session)
        return
    row.approved_by = row.approved_by or report.approved_by
    # A start that failed is tried again, and the agent's reports may arrive after the result.
    is_open = row.outcome == "started" or (row.outcome == "failed" and not (row.results or row.run))
    if is_open and (report.outcome != "started" or report.run):
        row.outcome, row.detail, row.results = report.outcome, report.detail, stored
        row.run = report.run or row.run


def listing(
    session: Session, *, limit: int = 100, before: int | None = None, change: str | None = None
) -> list[AuditEntry]:
    """The newest entries with an id below `before`, newest first."""
    query = select(AuditRow).order_by(AuditRow.id.desc()).limit(limit)
    if before is not None:
        query = query.where(AuditRow.id < before)
    if change is not None:
        query = query.where(AuditRow.change == change)
    return [AuditEntry.model_validate(row) for row in session.scalars(query)]


def running(session: Session) -> list[AuditEntry]:
    """The entries that wait for the end of their flow run."""
    query = select(AuditRow).where(AuditRow.outcome == "started", AuditRow.run != "")
    return [AuditEntry.model_validate(row) for row in session.scalars(query)]


def of_run(session: Session, run: str) -> list[AuditEntry]:
    """The entries about a flow run: its start, its retries and its cancellations."""
    query = select(AuditRow).where(AuditRow.run == run)
    return [AuditEntry.model_validate(row) for row in session.scalars(query)]


def _prune(session: Session) -> None:
    # Counted apart, so that a viewer's refused requests cannot push the changes out.
    for kind in (AuditRow.outcome == "refused", AuditRow.outcome != "refused"):
        newest = select(AuditRow.id).where(kind).order_by(AuditRow.id.desc())
        if last := session.scalar(newest.offset(MOST_KEPT).limit(1)):
            session.execute(delete(AuditRow).where(kind, AuditRow.id <= last))
