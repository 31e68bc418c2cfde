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
from fleet.home.audit import AuditReport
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
            elif (run.has_ended or run.run_count > 1) and (end := _end(prefect, each, run)):
                self.record(end)

    def add_run(self, prefect: Prefect, run: FlowRun) -> None:
        """Record what a schedule or Prefect's page has asked of a run. `follow_runs` ends it."""
        from catalogue import run_audit

        with self.registry.read() as session:
            known = audit.of_run(session, run.id)
        missing = run_audit.missing(run, prefect.history(run.id), known, self.settings.site)
        for report, at in missing:
            with self.registry.write() as session:
                audit.record(session, report.cleaned(redactor(self.settings)), at)


def defer(settings: Settings, report: AuditReport) -> None:
    """Keep a report for the log without opening the registry. Raises OSError."""
    if settings.home.stat().st_uid != os.geteuid():  # its owner could not read the file
        raise PermissionError("Muster's home belongs to another user")
    _spool(settings).add(report.cleaned(redactor(settings)))


def _spool(settings: Settings) -> AuditSpool:
    return AuditSpool(settings.home / DEFERRED)


def _end(prefect: Prefect, entry: AuditEntry, run: FlowRun) -> AuditEntry | None:
    from catalogue import run_audit

    def results() -> list[MachineResult]:
        return read_results(prefect.artifacts(run.id))

    return run_audit.ended(entry, run, prefect.history(run.id), results)
