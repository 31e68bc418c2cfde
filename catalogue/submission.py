"""The path of one change: examine, confirm, submit. Each of its ends is in the audit log.

The command line and the API use it directly. The agent, which may have no registry, uses it through
the API for Muster's own state; it starts flows with the same `launch`, performs the entries on the
`Host` itself, and reports both.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from catalogue import in_process
from catalogue.audit_log import AuditLog
from catalogue.confirmation import Need, Source, consents, harm_of, name_to_type, needed
from catalogue.deployments import deployment_of
from catalogue.operation import Operation, Risk, refusal
from catalogue.requests import (
    Arguments,
    Request,
    examine,
    flow_parameters,
    launch,
    selected,
    titles,
)
from catalogue.state import State, StateActor
from clients.prefect.client import Prefect
from clients.prefect.responses import FlowRun, Schedule
from fleet.home.audit import AuditReport, Requester, audited, english
from fleet.home.settings import Settings
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.operations.results import MachineResult
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from standalone.base.errors import MusterError


@dataclass(frozen=True)
class Submitted:
    """A run, a schedule, or the results of a change that is already made."""

    run: FlowRun | None = None
    schedule: Schedule | None = None
    results: Sequence[MachineResult] = ()
    value: Any = field(default=None, repr=False)
    """See `StateActor.value`."""


@dataclass(frozen=True)
class Submission:
    """One requester's change. Call it from a thread."""

    settings: Settings
    registry: Registry
    prefect: Prefect
    requester: Requester
    operation: Operation

    @property
    def log(self) -> AuditLog:
        return AuditLog(self.settings, self.registry)

    def examine(self, given: Arguments, *, only_preview: bool = False) -> Request:
        """Raises MusterError for a request that cannot work."""
        try:
            fleet = self._state().fleet
            return examine(self.settings, fleet, self.operation, given, registry=self.registry)
        except MusterError as error:
            if not only_preview:
                self.refuse(given, error)
            raise

    def need(
        self, request: Request, source: Source, *, yes: bool = False, force: bool = False
    ) -> Need:
        """What to ask the requester. Raises InvalidRequest if only `force` would do."""
        losses = request.to_accept
        need = needed(harm_of(self.operation, request.exact, losses), source, yes=yes, force=force)
        if need is Need.FORCE:
            worst = max(losses, key=lambda loss: (loss.kind == "data", loss.needs_force))
            error = refusal("change-needs-force", loss=worst.text, source=source.name.lower())
            raise self.refuse(request.exact, error)
        return need

    def check_name(self, request: Request, typed: str) -> None:
        """Raise InvalidRequest unless this is the name that confirms the request."""
        if typed.strip() != (name := name_to_type(self.operation, request.exact)):
            raise self.refuse(request.exact, refusal("change-wrong-name", name=name))

    def refuse(self, given: Arguments, error: MusterError) -> MusterError:
        self.log.record(self._report(given).ended("refused", english(error)))
        return error

    def deny(self, request: Request) -> None:
        self.log.record(self._report(request.exact).ended("denied"))

    def submit(self, request: Request, *, force: bool = False) -> Submitted:
        """Make, start or schedule a confirmed change. Raises MusterError."""
        report = self._report(request.exact)
        self.log.record(report)
        try:
            is_now = self.operation.in_process and "when" not in request.exact
            done = self._make(request) if is_now else self._launch(request, force=force)
        except BaseException as error:
            self.log.record(report.ended_by(error))
            raise
        if done.run:
            report = report.ended("started", run=done.run.id)
        elif failed := [each.sentence() for each in done.results if each.status == "failed"]:
            report = report.ended("failed", " ".join(failed))
        else:
            report = report.ended("scheduled" if done.schedule else "ok")
        self.log.record(report, done.results)
        return done

    def perform(self, request: Request, work: Callable[[], Any]) -> Submitted:
        """Do a confirmed flow's work in this process, for a command that cannot rely on Prefect."""
        report = self._report(request.exact)
        # Otherwise only its end is recorded, so that a backup does not hold itself as unfinished.
        if self.operation.risk is Risk.DESTRUCTIVE:
            self.log.record(report)
        with audited(self.log.record, report):
            return Submitted(value=work())

    def _make(self, request: Request) -> Submitted:
        state, actor = self._state(), StateActor(self.registry, str(self.requester))
        work = (self.operation, request.values, consents(request.exact), state, actor)
        if self.operation.selects:
            chosen = selected(request.exact, state.fleet)
            results = [in_process.change_record(*work, each) for each in chosen]
        else:
            results = [in_process.change(*work)]
        if self.operation.needs_fleet:
            in_process.refresh_inventory(state)
        # A retry or a cancellation has no outcome before its run has ended.
        run = actor.value if isinstance(actor.value, FlowRun) else None
        return Submitted(run=run, results=results, value=actor.value)

    def _launch(self, request: Request, *, force: bool) -> Submitted:
        operation, exact = self.operation, request.exact
        parameters = flow_parameters(operation, exact, str(self.requester))
        if force and operation.flow is None and not parameters["accept"]:
            # It overrules a lock on the shutdown, but accepts no new loss.
            parameters |= {"force": True, "accept": []}
        if operation.is_own:
            self.prefect.declare(deployment_of(operation))
        operation.stage(self.settings, request.values)
        made = launch(self.prefect, operation.deployment, parameters, exact, self.requester.change)
        return Submitted(schedule=made) if "when" in exact else Submitted(run=made)

    def _state(self) -> State:
        if not self.operation.needs_fleet:
            return State(self.settings, [], self.registry)
        with self.registry.read() as session:
            fleet = machines.listing(session)
        return State(self.settings, with_inventory_groups(self.settings, fleet), self.registry)

    def _report(self, given: Arguments) -> AuditReport:
        return self.requester.asks(self.operation.tool, titles(self.operation, given))
