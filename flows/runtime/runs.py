"""The current flow run: its settings, its registry, its locks."""

import time
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from prefect.client.orchestration import get_client
from prefect.context import FlowRunContext
from prefect.logging import get_run_logger

from clients.cluster import runner_updates
from clients.prefect.responses import MACHINE_TAG
from clients.ssh import fencing
from fleet.base.processes import marked
from fleet.home.settings import Settings, load_settings
from fleet.home.todo import Entry
from fleet.machines.records import Machine
from flows.runtime.masking import mask_process
from flows.runtime.watchdog import watched
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded
from tasks.base.retry import Log

if TYPE_CHECKING:
    from flows.runtime.records import Records

_LEFTOVER_SECONDS = 5.0
_MOST_TAGS = 8
_current: ContextVar[Run] = ContextVar("current_run")
# Never released by us: Prefect records a run's end after the flow's body has returned, and without
# its lock such a run would look dead. The kernel releases the lock with the process.
_held_for_life = ExitStack()


@dataclass(frozen=True)
class Run:
    """A top-level flow run with the objects that its steps share. Subflows belong to it."""

    id: str
    settings: Settings
    records: Records
    step: int = 0
    """In a plan, the number of the step under way."""

    def todo_entry(
        self, flow: str, machine: str, step: str, reason: str, excerpt: str = ""
    ) -> Entry:
        """An entry for TODO.md about a problem that this run found, without failing."""
        return Entry(
            at=now(),
            flow=flow,
            machine=machine,
            step=step,
            reason=reason,
            flow_run_id=self.id,
            attempt=0,
            run_url=self.settings.flow_run_url(self.id),
            excerpt=excerpt,
        )


def current_run() -> Run:
    """The run of this process. Raises LookupError outside of a lifecycle flow."""
    return _current.get()


def flow_run_id() -> str:
    """The id of the current flow run or subflow. Raises LookupError outside of a flow."""
    context = FlowRunContext.get()
    if context is None or context.flow_run is None:
        raise LookupError("not within a flow run")
    return str(context.flow_run.id)


def now() -> datetime:
    return datetime.now(UTC)


@contextmanager
def entered(flow_run_id: str, *, is_fenced: bool = True) -> Iterator[Run]:
    """Make `flow_run_id` the current run, unless one is already active.

    The process then holds the run's lock until it exits. With `is_fenced`, raises NotActive if
    another Muster has taken over.
    """
    run = _current.get(None)
    if run is not None:
        yield run
        return
    settings = load_settings()
    mask_process(settings)
    lock = locks.run_lock_path(settings.locks_dir, flow_run_id)
    _held_for_life.enter_context(
        locks.hold(lock, what=f"flow run {flow_run_id}", timeout=settings.lost_run_grace)
    )
    with ExitStack() as stack:
        # A slow import; Prefect already shows the run as running.
        from flows.runtime.records import opened  # noqa: PLC0415

        run = Run(flow_run_id, settings, stack.enter_context(opened(settings)))
        token = _current.set(run)
        stack.callback(_current.reset, token)
        if (context := FlowRunContext.get()) and context.flow:
            stack.enter_context(watched(settings, run.id, context.flow.name, get_run_logger()))
        if is_fenced:
            fencing.confirm(settings, fencing.witnesses(run.records.fleet()))
        yield run


@contextmanager
def in_step(number: int) -> Iterator[None]:
    """Keep what the current run records apart from its other steps."""
    token = _current.set(replace(current_run(), step=number))
    try:
        yield
    finally:
        _current.reset(token)


@contextmanager
def machines_held(run: Run, machines: Sequence[Machine], log: Log) -> Iterator[None]:
    """Hold the locks of all machines, and end processes that a dead run left working on them.

    For the first half of `settings.lock_timeout`, take all locks at once or none, so that other
    runs can use free machines meanwhile. After that, take and keep them one by one. Raises
    DeadlineExceeded, or NotActive if another Muster has taken over.
    """
    began, patience = time.monotonic(), run.settings.lock_timeout

    def held(machine: Machine, until: float) -> AbstractContextManager[None]:
        path = locks.machine_lock_path(run.settings.locks_dir, machine.id)
        left = max(0.0, until - time.monotonic())
        return locks.hold(path, what=machine.name, timeout=left, waiting=log.info)

    with ExitStack() as stack:
        while (busy := _hold_all(run, machines, stack)) is not None:
            if time.monotonic() >= began + patience / 2:
                # All runs use the same order here, and hold nothing while they try the other way,
                # so they cannot deadlock.
                for machine in sorted(machines, key=lambda machine: machine.id):
                    try:
                        stack.enter_context(held(machine, began + patience))
                    except DeadlineExceeded as error:
                        raise DeadlineExceeded(
                            f"{machine.name} was in use by another run for {patience:.0f} s.",
                            remedy=error.remedy,
                        ) from None
                break
            with suppress(DeadlineExceeded), held(busy, began + patience / 2):
                pass
        end_leftovers(machines, log)
        fencing.confirm(run.settings, machines)
        runner_updates.catch_up(run.settings, machines, log.warning)
        yield


def _hold_all(run: Run, machines: Sequence[Machine], stack: ExitStack) -> Machine | None:
    """Lock all machines or none. On failure, return a machine that another run has locked."""
    with ExitStack() as taken:
        for machine in machines:
            path = locks.machine_lock_path(run.settings.locks_dir, machine.id)
            try:
                taken.enter_context(locks.hold(path, what=machine.name, timeout=0))
            except DeadlineExceeded:
                return machine
        stack.push(taken.pop_all())
    return None


def end_leftovers(machines: Sequence[Machine], log: Log) -> None:
    """Kill the processes that dead runs left for these machines. The caller holds the locks."""
    left = marked.marked_with_machine(*(machine.id for machine in machines))
    if left:
        count = marked.end(left, grace=_LEFTOVER_SECONDS)
        log.warning("%d processes of a dead run ended", count)


def label_run(names: Sequence[str]) -> None:
    """Tag the top-level run with its machines; a run on many machines gets no tags."""
    run = _current.get(None)
    if len(names) > _MOST_TAGS or (run and run.step):  # a plan has the tags of all its steps
        return
    context = FlowRunContext.get()
    if context is None or context.flow_run is None or context.flow_run.parent_task_run_id:
        return
    wanted = {f"{MACHINE_TAG}{name}" for name in names}
    if wanted <= set(context.flow_run.tags):
        return
    tags = sorted({*context.flow_run.tags, *wanted})
    with get_client(sync_client=True) as client:
        client.update_flow_run(context.flow_run.id, tags=tags)
