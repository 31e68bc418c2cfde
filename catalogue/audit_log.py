"""Write and read the audit log, and complete it with the ends of flow runs.

Writing must be quick, so the catalogue and Prefect's client are imported only for flow runs.
"""

# ruff: noqa: PLC0415
from __future__ import annotations

import logging
import os
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy.exc import SQLAlchemyError

from fleet.applications.known_secrets import redactor
from fleet.home.audit import AuditReport, Outcome, Requester
from fleet.home.audit_spool import DEFERRED, AuditSpool
from fleet.home.settings import Settings
from fleet.machines.operations.results import AuditEntry, MachineResult, read_results
from fleet.machines.registry import audit
from fleet.machines.registry.database import Registry
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from clients.prefect.client import Prefect
    from clients.prefect.responses import FlowRun

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class AuditLog:
    settings: Settings
    registry: Registry

    def store(self, report: AuditReport, results: Sequence[MachineResult] = ()) -> None:
        """Store a report without its secrets. Raises the database's errors."""
        redact = redactor(self.settings)
        results = [each.model_copy(update={"detail": redact(each.detail)}) for each in results]
        with self.registry.write() as session:
            audit.record(session, report.cleaned(redact), datetime.now(UTC), results)

    def record(self, report: AuditReport, results: Sequence[MachineResult] = ()) -> None:
        """Like `store`, but it only warns: a full disk must not stop the change that frees it."""
        try:
            self.store(report, results)
        except SQLAlchemyError as error:
            log.warning("The audit log misses %s: %s", report.action, type(error).__name__)

    def read(self, prefect: Prefect, **which: Any) -> list[AuditEntry]:
        """The newest entries, also while Prefect is down. `which` is as for `audit.listing`."""
        with suppress(MusterError):
            self.follow_runs(prefect)
        with self.registry.read() as session:
            return audit.listing(session, **which)

    def follow_runs(self, prefect: Prefect) -> None:
        """Record what was deferred, and the ends of flow runs. Raises ServiceUnreachable."""
        with suppress(OSError, SQLAlchemyError), _spool(self.settings).taken() as deferred:
            for each in deferred:
                with self.registry.write() as session:
                    audit.record(session, each.report, each.at)
        with self.registry.read() as session:
            waiting = audit.running(session)
        runs = prefect.runs(each.run for each in waiting)
        for each in waiting:
            if (run := runs.get(each.run)) is None:
                self.record(each.ended("failed", "Prefect no longer has its run."))
            elif run.has_ended:
                outcome, detail = _end_of(run)
                self.record(each.ended(outcome, _before_cancellation(prefect, run) or detail))

    def add_runs(self, ended: Sequence[FlowRun]) -> None:
        """Record the runs that a schedule or Prefect's own page has started, or retried."""
        from catalogue.deployments import PREFECT_USER
        from catalogue.entries import all_operations
        from catalogue.requests import arguments_of, titles

        with self.registry.read() as session:
            known = audit.outcomes(session, [run.id for run in ended])
        for run in filter(_is_requested_change, ended):
            outcome, detail = _end_of(run)
            if known & {(run.id, outcome), (run.id, "started")}:
                continue
            who = str(run.parameters.get("requested_by", PREFECT_USER))
            by = Requester(who=who, entrance="prefect", change=f"{run.id}-{outcome}")
            report = by.asks(run.deployment.replace("-", "_"), f"{run.deployment} ({run.name})")
            if entry := all_operations(self.settings.site).get(run.deployment):
                report = by.asks(entry.tool, titles(entry, arguments_of(entry, run.parameters)))
            self.record(report.ended(outcome, detail, run=run.id))


def defer(settings: Settings, report: AuditReport) -> None:
    """Keep a report for the log without opening the registry. Raises OSError."""
    if settings.home.stat().st_uid != os.geteuid():  # its owner could not read the file
        raise PermissionError("Muster's home belongs to another user")
    _spool(settings).add(report.cleaned(redactor(settings)))


def _spool(settings: Settings) -> AuditSpool:
    return AuditSpool(settings.home / DEFERRED)


def _is_requested_change(run: FlowRun) -> bool:
    """Previews, and Muster's own hourly and nightly runs, are not."""
    from catalogue.entries import all_operations
    from clients.prefect.failures import PREVIEW

    is_routine = PREVIEW in run.tags or "auto-scheduled" in run.tags
    return run.is_operation or (run.deployment in all_operations() and not is_routine)


def _before_cancellation(prefect: Prefect, run: FlowRun) -> str:
    """What a cancelled run has done. A retry's results may be those of an earlier attempt."""
    if run.state_type != "CANCELLED" or run.run_count != 1 or not run.is_operation:
        return ""
    results = sorted(read_results(prefect.artifacts(run.id)), key=lambda x: x.status == "skipped")
    return " ".join(each.sentence() for each in results)


def _end_of(run: FlowRun) -> tuple[Outcome, str]:
    from clients.prefect.failures import reason_of

    if run.state_type == "COMPLETED":
        return "ok", ""
    reason = reason_of(run.state.message if run.state else None, "")
    return "cancelled" if run.state_type == "CANCELLED" else "failed", reason
