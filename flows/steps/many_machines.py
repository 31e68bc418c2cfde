"""Run one operation on many machines: locks, timeline, a result for each, TODO.md and Retry.

Each result is stored in its machine's timeline as soon as it is known. A retry reads the timeline
and skips machines that succeeded, even after the run was killed.
"""

import time
from collections.abc import Callable, Iterable, Sequence
from contextlib import closing
from contextvars import copy_context
from datetime import timedelta
from logging import INFO, WARNING
from multiprocessing.pool import ThreadPool

from prefect.artifacts import create_table_artifact
from prefect.logging import get_run_logger
from prefect.runtime import flow_run

from catalogue.deployments import PREFECT_USER
from clients.cluster.workload import control_node
from clients.prefect.client import RetryingPrefect
from clients.prefect.failures import WATCHED, attempts
from fleet.home import todo
from fleet.machines.groups import without_groups
from fleet.machines.operations.results import RESULTS, MachineResult
from flows.runtime import finishing
from flows.runtime.masking import masked
from flows.runtime.runs import current_run, label_run, machines_held, now
from flows.steps.target import Target
from standalone.base.errors import (
    ConfigurationFailed,
    DeadlineExceeded,
    MusterError,
    UnknownMachine,
)
from standalone.base.remote_text import sanitize
from tasks.machines.ssh import pin_host_keys

Action = Callable[[Target], MachineResult]

_MAX_PARALLEL = 16
# A Prefect task costs flow and server about 0.1 s of CPU, more than most steps on a machine.
_MAX_WITH_TASKS = 8
_MAX_LATENESS = timedelta(hours=2)
_ONLY_LOOKING = {"connect", "look", "guard"}


class Batch:
    """The machines of one run. `pending` holds those where the operation has yet to succeed."""

    def __init__(self, operation: str, subject: str = "", sets: str = "") -> None:
        self.run, self.log = current_run(), get_run_logger()
        self.operation, self._sets = operation, sets
        self.pending: list[Target] = []
        self.results: dict[str, MachineResult] = {}
        self._title = sanitize(masked(f"{operation} {subject}"), 200)
        # Only a success with the same packages, service or command resolves a TODO.md entry.
        self._work = self._title.replace(" ", ":")

    @property
    def summary(self) -> str:
        return " ".join(result.sentence() for _, result in sorted(self.results.items()))

    def select(self, selection: Sequence[str], ids: Sequence[str], requested_by: str) -> None:
        """Look up the machines. A machine removed since the approval fails; the rest continue."""
        fleet = self.run.records.fleet()
        known = {machine.name: machine for machine in fleet if machine.can_be_managed}
        names = without_groups(",".join(selection), fleet).split(",")
        names = sorted({*names, *known} - {"machines"} if "machines" in names and known else names)
        label_run(names)
        own, requester = control_node(fleet), sanitize(requested_by) or PREFECT_USER
        for name in names:
            machine = known.get(name)
            if machine is None or (ids and machine.id not in ids):
                self.results[name] = _failure(name, _gone(name), "gone")
                continue
            saved = self.run.records.saved_by_run(machine.id, self.run.id, self.run.step)
            if saved.get("result", {}).get("status") == "ok":
                self.results[name] = MachineResult.model_validate(saved["result"])
            else:
                pin_host_keys(self.run.settings, machine)
                target = Target(self.run, machine, requester, name == own, saved)
                target.has_tasks = len(names) <= _MAX_WITH_TASKS
                self.pending.append(target)

    def skip_if_missed(self) -> None:
        """Like the function of this name, with a result for each machine."""
        if when := _missed_time():
            for target in self.pending:
                self.record(target, target.result("missed", "skipped", detail=when))
            skip_if_missed(self._title)

    def in_parallel(self, action: Action, targets: Sequence[Target] | None = None) -> None:
        """Apply the action to these machines, or to all pending ones, several at a time."""
        work = [(copy_context(), each) for each in (self.pending if targets is None else targets)]
        # Unlike an executor's threads, a pool's do not keep a cancelled run alive.
        with ThreadPool(min(len(work), _MAX_PARALLEL) or 1) as pool:
            pool.starmap(lambda context, each: context.run(self.apply, action, each), work, 1)

    def apply(self, action: Action, target: Target) -> MachineResult:
        """Apply the action to one machine under its lock, and record the result."""
        began = time.monotonic()
        try:
            result = self._attempt(action, target)
            notes = result.notes
            if finishing.has_outlasted_request(self.run, target.machine):
                notes = notes | {"not-cancelled": ""}
            seconds = round(time.monotonic() - began, 1)
            self.record(target, result.model_copy(update={"seconds": seconds, "notes": notes}))
        finally:
            finishing.end(self.run, target.machine)
        finishing.stop_if_requested(self.run, lambda: bool(self._without_result()))
        return result

    def record_interruption(self) -> None:
        """The run is being stopped: record how far it has come on the remaining machines."""
        for target in self._without_result():
            if changes := [step for step in target.steps if step not in _ONLY_LOOKING]:
                self.record(target, target.result("interrupted", "failed", detail=changes[-1]))
            else:
                self.record(target, target.result("not-begun", "skipped"))

    def _without_result(self) -> list[Target]:
        return [target for target in self.pending if target.name not in self.results]

    def _attempt(self, action: Action, target: Target) -> MachineResult:
        try:
            with machines_held(self.run, [target.machine], self.log):
                self._begin(target)
                is_late = self._is_superseded(target)
                return target.result("superseded", "skipped") if is_late else action(target)
        except MusterError as error:
            return _failure(target.name, error)

    def record(self, target: Target, result: MachineResult) -> None:
        """Store a result without secrets. A success resolves the machine's TODO.md entries."""
        result = self.results[target.name] = _cleaned(result)
        data: dict[str, object] = {"result": result.model_dump()}
        if self._sets and result.ok:
            data |= {"sets": self._sets, "due": flow_run.scheduled_start_time.timestamp()}
        self._note(target, "operation-finished", result.sentence(), **data)
        log_result(result)
        if result.ok:
            success = todo.machine_succeeded(
                flow_run_id=self.run.id, flow=self._work, machine=target.name, now=now()
            )
            todo.update(self.run.settings.todo_file, resolves=success)

    def raise_for_failures(self) -> None:
        """Write a TODO.md entry for each machine that failed, and fail the run."""
        failed = [each for _, each in sorted(self.results.items()) if each.status == "failed"]
        if not failed:
            return
        # A plan gets one entry, from the failure hook.
        if not self.run.step and WATCHED not in flow_run.tags:
            self._write_entries(failed)
        names = sanitize(", ".join(each.machine for each in failed), 200)
        raise ConfigurationFailed(f"Failed on {names}: {failed[0].detail}")

    def _write_entries(self, failed: Sequence[MachineResult]) -> None:
        settings = self.run.settings
        # The failure hook finds this attempt's number in the file, and adds no entry of its own.
        with closing(RetryingPrefect(settings)) as prefect:
            attempt = len(attempts(prefect.history(self.run.id))) + 1
        steps = {target.name: target.steps[-1] for target in self.pending if target.steps}
        entries = [
            todo.Entry(
                at=now(),
                flow=self._work,
                machine=each.machine,
                step=f"{self._title} ({steps.get(each.machine) or 'start'})",
                reason=each.detail,
                flow_run_id=self.run.id,
                attempt=attempt,
                run_url=settings.flow_run_url(self.run.id),
                excerpt=each.stderr,
            )
            for each in failed
        ]
        todo.update(settings.todo_file, entries)

    def _begin(self, target: Target) -> None:
        # The machine may have changed while the run waited for its lock.
        machine = self.run.records.machine(target.machine.id)
        if not machine.can_be_managed or machine.name != target.name:
            raise _gone(target.name)
        target.machine = machine
        self._note(target, "operation-started", f"{self._title}, asked by {target.requested_by}")

    def _is_superseded(self, target: Target) -> bool:
        """Whether a run that was due later has set the same thing. Missed runs start together."""
        if not self._sets or flow_run.run_count > 1:
            return False
        latest = self.run.records.last_due(target.machine.id, self._sets)
        return latest > flow_run.scheduled_start_time.timestamp()

    def _note(self, target: Target, kind: str, message: str, **data: object) -> None:
        data |= {"operation": self.operation, "requested_by": target.requested_by}
        target.save(kind, message, **data)


def skip_if_missed(what: str) -> None:
    """Raise DeadlineExceeded if the run's first attempt starts hours after it was due."""
    if when := _missed_time():
        raise DeadlineExceeded(
            f"Skipped {what}: it was due at {when}, while Muster was off or busy.",
            remedy="Retry the run to perform the operation now.",
        )


def _missed_time() -> str:
    run, due = current_run(), flow_run.scheduled_start_time
    # A plan that began in time goes on, however long its steps take.
    if run.step or flow_run.run_count > 1 or now() - due <= _MAX_LATENESS:
        return ""
    return f"{due.astimezone(run.settings.zone):%F %H:%M}"


def log_result(result: MachineResult) -> None:
    """Log it under a name of its own, by which the command line leaves it out of the progress."""
    log = get_run_logger().getChild(RESULTS)  # pyrefly: ignore[missing-attribute]
    log.log(INFO if result.ok else WARNING, "%s", result.sentence())


def publish(results: Iterable[MachineResult]) -> None:
    step = {"step": current_run().step}
    rows = [
        _cleaned(each).model_dump() | step
        for each in sorted(results, key=lambda each: each.machine)
    ]
    create_table_artifact(rows, key=RESULTS, description="The result for each machine")


def _cleaned(result: MachineResult) -> MachineResult:
    clean = {
        "detail": sanitize(masked(result.detail), 800),
        "stdout": masked(result.stdout),
        "stderr": masked(result.stderr),
        "notes": {key: sanitize(masked(note), 800) for key, note in result.notes.items()},
    }
    return result.model_copy(update=clean)


def _failure(name: str, error: MusterError, outcome: str = "failed") -> MachineResult:
    return MachineResult(machine=name, status="failed", outcome=outcome, detail=str(error))


def _gone(name: str) -> UnknownMachine:
    return UnknownMachine(
        f"{name} has not joined, or was retired, renamed or replaced since the request.",
        remedy="See: muster machine list",
    )
