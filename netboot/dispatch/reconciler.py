"""The reconciler corrects the registry, TODO.md and Prefect when they disagree with reality.

Prefect's hooks and automations miss some failures: when a run's process and its worker both died,
when somebody set a state by hand, or while Prefect was down. So this thread compares processes and
flow runs at start and at intervals. It reads each run's whole state history, because the current
state does not show a failure that was retried. Decisions are pure functions; actions are
idempotent.
"""

import logging
import time
from collections.abc import Sequence
from datetime import UTC, datetime

import psutil

from catalogue.audit_log import AuditLog
from clients.errors import ServiceUnreachable
from clients.prefect import failures
from clients.prefect.client import Prefect
from clients.prefect.environment import results_dir
from clients.prefect.failures import can_begin_again, never_began
from clients.prefect.responses import FAILED_STATES, FINAL_STATES, FlowRun, RunState
from fleet.base.processes import marked
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.home.state.reading import warn_once
from fleet.machines.records import Provisioning
from fleet.machines.registry import machines, manual_provisioning, provisionings, reboots
from fleet.machines.registry.database import Registry
from fleet.machines.states import MachineState, ProvisioningState
from netboot.dispatch import cancelled_provisioning, provisioning_control, unsubmitted
from standalone.base import locks
from standalone.base.atomic_files import atomic_write

logger = logging.getLogger(__name__)

LOST = "its process is gone: killed, or the control node went down"
_ENDING_SECONDS = 10.0
# A hook records a failure within this time, and knows the failed step. The reconciler may not.
_HOOK_SECONDS = 20.0
_STARTING = 4
_DAY = 86_400.0
_MOST_ATTEMPTS = 3


def lost_state(run: FlowRun, *, held: bool, now: datetime, grace: float) -> str | None:
    """The final state for a run whose process is gone although Prefect lists it as live, else None.

    `held` is whether a process holds the run's lock. A run that entered its state less than `grace`
    seconds ago may still be starting, and a PENDING run gets longer, to allow for slow hosts.
    """
    if run.state_type == "PENDING":
        grace *= _STARTING
    if held or run.state is None or (now - run.state.timestamp).total_seconds() < grace:
        return None
    return "CANCELLED" if run.state_type == "CANCELLING" else "CRASHED"


def is_stray(run: FlowRun, *, now: datetime, grace: float) -> bool:
    """Whether a run's process is still alive `grace` seconds after the run ended or was cancelled.

    Normally the worker stops a cancelled run, but a restarted worker does not track earlier runs.
    """
    if run.state is None or run.state_type not in FINAL_STATES | {"CANCELLING"}:
        return False
    return (now - run.state.timestamp).total_seconds() >= grace


def is_for_its_hook(run: FlowRun, now: datetime) -> bool:
    """Whether a flow run ended so recently that its hook may still be recording the failure."""
    age = (now - run.state.timestamp).total_seconds() if run.state else 0.0
    return 0 <= age < _HOOK_SECONDS  # negative if the clock was set back


def provisioning_end(run: FlowRun | None) -> tuple[ProvisioningState, str] | None:
    """How and why a provisioning ended, according to its flow run; None while that goes on.

    `run` is None if Prefect does not have the run.
    """
    if run is None:
        return (
            ProvisioningState.FAILED,
            "Prefect lost its flow run; `muster runs retry MACHINE` creates a new one",
        )
    if run.state_type in FAILED_STATES:
        return ProvisioningState.FAILED, _reason(run.state)
    if run.state_type == "CANCELLED":
        return ProvisioningState.CANCELLED, "cancelled"
    if run.state_type == "COMPLETED":
        return (
            ProvisioningState.FAILED,
            "its flow run was set to Completed before the machine was ready",
        )
    return None


def is_forgotten(provisioning: Provisioning, run: FlowRun | None, *, booted: datetime) -> bool:
    """Whether Prefect lost the provisioning's run in a power cut, so that it can be requeued.

    A power cut can drop the newest runs from Prefect's database. `booted` is this host's last boot
    time; a missing run that started later may have been deleted on purpose.
    """
    if run is not None or provisioning.attempts >= _MOST_ATTEMPTS:
        return False
    if provisioning.state is ProvisioningState.SUBMITTED:
        return provisioning.attempts == 0
    return (
        provisioning.state is ProvisioningState.RUNNING
        and provisioning.started_at is not None
        and provisioning.started_at < booted
    )


class Reconciler(WorkerThread):
    """A thread that reconciles at start and every `settings.reconcile_every` seconds."""

    def __init__(self, settings: Settings, registry: Registry, orchestrator: Prefect) -> None:
        super().__init__("reconciler")
        self._settings = settings
        self._registry = registry
        self._orchestrator = orchestrator
        self._seen: dict[str, str] = {}
        self._audited: set[str] = set()
        self._ended: Sequence[FlowRun] | None = None
        self._next_day = 0.0
        self._told_file = settings.home / "todo-told-until"
        self._told_before = self._read_told()

    def _run(self) -> None:
        while not self._stopping.is_set():
            try:
                self.reconcile()
            except ServiceUnreachable as error:
                logger.info("not reconciled: %s", error.detail)
            except Exception:
                logger.exception("the reconciler failed and will retry")
            self._stopping.wait(self._settings.reconcile_every)

    def reconcile(self) -> None:
        """Run each reconciliation step once. Raises ServiceUnreachable at once if Prefect is down.

        Any other failure is logged, and the remaining steps still run.
        """
        self._ended = None
        for part in (
            self._forget_locks,
            self._forget_results,
            self._settle_lost_runs,
            self._begin_again,
            self._end_stray_processes,
            self._cancel_needless,
            self._end_provisionings,
            self._end_provisioning,
            self._record_failures,
            self._tick_gone,
            self._complete_audit,
        ):
            try:
                part()
            except ServiceUnreachable:
                raise
            except Exception:
                logger.exception("%s failed and will be retried", part.__name__.strip("_"))

    def _ended_runs(self) -> Sequence[FlowRun]:
        """Read once in a pass: it is the costliest question that an idle Prefect gets."""
        if self._ended is None:
            self._ended = self._orchestrator.ended_runs()
        return self._ended

    def _complete_audit(self) -> None:
        log, now = AuditLog(self._settings, self._registry), datetime.now(UTC)
        ended = [(run, run.state) for run in reversed(self._ended or ()) if run.state]
        self._audited &= {state.id for _, state in ended}
        for run, state in ended:
            is_new = state.id not in self._audited and state.timestamp > self._told_before
            # The agent's report of a very short run may still be on its way.
            if is_new and not is_for_its_hook(run, now):
                log.add_run(self._orchestrator, run)
                self._audited.add(state.id)
        log.follow_runs(self._orchestrator)

    def _forget_locks(self) -> None:
        locks.forget_ended_runs(self._settings.locks_dir)

    def _forget_results(self) -> None:
        """Once a day, delete the stored step results of runs that Prefect has deleted."""
        if time.monotonic() < self._next_day:
            return
        self._next_day = time.monotonic() + _DAY
        oldest = time.time() - self._settings.run_life
        for kept in results_dir(self._settings).glob("*"):
            if kept.is_file() and kept.stat().st_mtime < oldest:
                kept.unlink()

    def _settle_lost_runs(self) -> None:
        now = datetime.now(UTC)
        for run in self._orchestrator.live_runs():
            held = locks.is_held(locks.run_lock_path(self._settings.locks_dir, run.id))
            state = lost_state(run, held=held, now=now, grace=self._settings.lost_run_grace)
            # Check the state again: a run reports its end to Prefect before it releases its lock.
            if state is None or not self._is_still(run):
                continue
            left = marked.marked(marked.RUN_MARK, run.id)
            ended = marked.end(left, grace=_ENDING_SECONDS)
            logger.warning("run %s is lost (%d processes ended): %s", run.name, ended, state)
            # Its flows lived in the same process, and no other pass would look at them.
            self._orchestrator.settle_children(run.id, state, LOST)
            self._orchestrator.settle(run.id, state, LOST)

    def _begin_again(self) -> None:
        now = datetime.now(UTC)
        for run in self._ended_runs():
            if never_began(run, now=now) and can_begin_again(self._orchestrator.history(run.id)):
                self._orchestrator.retry(run.id)
                logger.warning("run %s had not begun and is tried again", run.name)
                self._ended = None

    def _is_still(self, run: FlowRun) -> bool:
        """Whether the flow run's state has not changed since `run` was read."""
        now = self._orchestrator.runs([run.id]).get(run.id)
        return now is not None and now.state == run.state

    def _end_stray_processes(self) -> None:
        """Stop processes that Prefect leaves running: those of runs whose state was set by hand, or
        that were cancelled while their worker was down.
        """
        held = locks.held_runs(self._settings.locks_dir)
        now = datetime.now(UTC)
        for run in self._orchestrator.runs(held).values():
            if is_stray(run, now=now, grace=self._settings.lost_run_grace):
                # Stop the flow before its Ansible process, whose end it would report as a failure.
                # Kill a cancelled flow at once, or it would report itself as crashed; the next pass
                # finds it lost and marks it cancelled.
                silenced = run.state_type == "CANCELLING"
                left = marked.marked(marked.PREFECT_RUN_MARK, run.id)
                ended = marked.end(left, grace=_ENDING_SECONDS, at_once=silenced)
                left = marked.marked(marked.RUN_MARK, run.id)
                ended += marked.end(left, grace=_ENDING_SECONDS)
                logger.warning("run %s is %s: %d processes ended", run.name, run.state_type, ended)

    def _cancel_needless(self) -> None:
        """Cancel flow runs whose machine is retired, whose provisioning was cancelled during
        submission, or that a later boot has superseded.
        """
        provisioning_control.cancel_late_runs(self._registry, self._orchestrator)
        with self._registry.read() as session:
            found = [
                *provisionings.of_retired(session),
                *reboots.superseded(provisionings.unfinished(session)),
            ]
        runs = self._orchestrator.runs(each.flow_run_id for each in found if each.flow_run_id)
        for run in runs.values():
            if not run.has_ended and run.state_type != "CANCELLING":
                self._orchestrator.cancel(run.id)
                logger.info("run %s cancelled: its machine was retired or has rebooted", run.name)

    def _end_provisionings(self) -> None:
        with self._registry.read() as session:
            unfinished = provisionings.unfinished(session)
        runs = self._orchestrator.runs(each.flow_run_id for each in unfinished if each.flow_run_id)
        booted = datetime.fromtimestamp(psutil.boot_time(), UTC)
        for provisioning in unfinished:
            if provisioning.flow_run_id is None:
                continue
            if is_forgotten(provisioning, runs.get(provisioning.flow_run_id), booted=booted):
                self._queue_again(provisioning)
                logger.warning(
                    "provisioning %s of %s: Prefect lost its run",
                    provisioning.id,
                    provisioning.machine_name,
                )
                continue
            end = provisioning_end(runs.get(provisioning.flow_run_id))
            if end is not None:
                outcome, reason = end
                now = datetime.now(UTC)
                if provisioning.flow_run_id not in runs:
                    unsubmitted.record(self._settings, provisioning, reason, now=now)
                with self._registry.write() as session:
                    provisionings.ended(
                        session,
                        provisioning.id,
                        outcome,
                        now=now,
                        reason=reason,
                        attempt=provisioning.attempts,
                    )
                logger.info(
                    "provisioning %s of %s: %s", provisioning.id, provisioning.machine_name, outcome
                )

    def _queue_again(self, provisioning: Provisioning) -> None:
        now, lost = datetime.now(UTC), "Prefect lost its flow run in a power cut"
        with self._registry.write() as session:
            if provisioning.state is ProvisioningState.RUNNING:
                provisionings.ended(
                    session,
                    provisioning.id,
                    ProvisioningState.FAILED,
                    now=now,
                    reason=lost,
                    attempt=provisioning.attempts,
                )
            provisionings.requeued(session, provisioning.id, now=now)

    def _end_provisioning(self) -> None:
        """Settle the machines whose manual flow run ended without making them ready."""
        with self._registry.read() as session:
            unfinished = manual_provisioning.unfinished(session)
        runs = self._orchestrator.runs(run_id for _, run_id in unfinished)
        for machine, run_id in unfinished:
            run = runs.get(run_id)
            if run and run.state_type == "CANCELLED":
                cancelled_provisioning.settle(self._settings, self._registry, machine, run)
                continue
            end = provisioning_end(run)
            if end is None:
                continue
            reason = end[1] if run else "Prefect lost its flow run"
            with self._registry.write() as session:
                manual_provisioning.ended(
                    session, machine.id, run_id, now=datetime.now(UTC), reason=reason
                )

    def _record_failures(self) -> None:
        runs = self._ended_runs()
        self._seen = {run.id: self._seen[run.id] for run in runs if run.id in self._seen}
        for run in reversed(runs):
            if run.state is None or self._seen.get(run.id) == run.state.id:
                continue
            if is_for_its_hook(run, datetime.now(UTC)):
                continue
            if run.flow not in failures.NOT_RECORDED and run.state.timestamp > self._told_before:
                failed = failures.attempts(self._orchestrator.history(run.id))
                failures.record(self._orchestrator, run, failed, self._settings)
            self._seen[run.id] = run.state.id
        self._tick_healed(runs)
        self._write_told()

    def _read_told(self) -> datetime:
        """Read the time up to which all failures are recorded in TODO.md.

        The time is persisted so that deleted entries do not reappear after a restart.
        """
        try:
            told = datetime.fromisoformat(self._told_file.read_text(encoding="ascii"))
            return min(told, datetime.now(UTC))  # the clock may have been set back
        except OSError, ValueError, TypeError:  # a time that is cut short has no zone
            if self._told_file.exists():
                warn_once(f"{self._told_file} cannot be read. Deleted TODO entries may return.")
            return datetime.min.replace(tzinfo=UTC)

    def _write_told(self) -> None:
        told = datetime.now(UTC) - failures.LATE
        if told - failures.LATE > self._read_told():
            atomic_write(self._told_file, told.isoformat())

    def _tick_healed(self, runs: Sequence[FlowRun]) -> None:
        """Close TODO.md entries resolved by a later success, even one that was recorded first."""
        path = self._settings.todo_file
        unhealed = [entry for entry in todo.read(path) if entry.open]
        for run in reversed(runs):
            if run.state is None or run.state_type != "COMPLETED":
                continue
            done = failures.work_name(run.flow, run.parameters)
            about = failures.subject_of(run.flow, run.parameters, run.machine)
            subject = {"flow_run_id": run.id, "flow": done, "machine": about}
            if any(todo.heals(**subject, failed=entry) for entry in unhealed):
                todo.update(path, resolves=todo.run_succeeded(**subject, now=run.state.timestamp))

    def _tick_gone(self) -> None:
        """Close TODO.md entries for machine names that no longer exist: the machine was retired, or
        renamed and then made ready.
        """
        path = self._settings.todo_file
        names = {entry.machine for entry in todo.read(path) if entry.open}
        if not names:
            return
        with self._registry.read() as session:
            known = machines.listing(session, retired=True)
            renames = machines.renames(session)
        for machine in known:
            if machine.name in names and machine.state is MachineState.RETIRED:
                todo.tick_retired(path, machine=machine.name, at=machine.updated_at)
        for machine, old, at in renames:
            if old in names and machine.state is MachineState.READY:
                todo.update(path, resolves=todo.renamed(machine=old, name=machine.name, at=at))


def _reason(state: RunState | None) -> str:
    return "no reason was given" if state is None else failures.reason_of(state.message, state.name)
