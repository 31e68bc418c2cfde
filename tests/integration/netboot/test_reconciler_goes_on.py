"""The reconciler does all of its work: also beside a fault, also for machines that are gone."""

import os
from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta
from typing import cast

import pytest

from clients.errors import Refused
from clients.prefect.client import Prefect
from clients.prefect.environment import results_dir
from clients.prefect.responses import FlowRun, LogLine, RunState
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import ProvisioningRow
from fleet.machines.states import MachineState, ProvisioningState
from netboot.dispatch.reconciler import Reconciler

FAILED = RunState(
    id="s1",
    type="FAILED",
    name="Failed",
    message="no",
    timestamp=datetime(2026, 11, 24, tzinfo=UTC),
)
RUN = FlowRun(id="r1", name="lab-1", flow="run-playbook", tags=("machine:lab-1",), state=FAILED)


class Refusing:
    """A Prefect that has one failed run, and refuses to tell of those that live."""

    ended: tuple[FlowRun, ...] = (RUN,)

    def live_runs(self) -> tuple[FlowRun, ...]:
        raise Refused("No.")

    def ended_runs(self) -> tuple[FlowRun, ...]:
        return self.ended

    def history(self, run_id: str) -> tuple[RunState, ...]:
        return (FAILED,)

    def unfinished_step(self, run_id: str, *, of_children: bool) -> str:
        return "verify-1a"

    def log_tail(self, run_id: str, *, lines: int) -> tuple[LogLine, ...]:
        return (LogLine(timestamp=FAILED.timestamp, level=40, message="password=hunter2"),)


def reconciler_of(settings: Settings, registry: Registry, prefect: Refusing) -> Reconciler:
    return Reconciler(settings, registry, cast("Prefect", prefect))


def test_a_failure_is_told_though_lost_runs_cannot_be_seen(
    make_registry: Callable[[str], Registry],
    migrated_sqlite_url: str,
    settings: Settings,
    caplog: pytest.LogCaptureFixture,
) -> None:
    """What went wrong stands in the log, and the entry in TODO.md."""
    orchestrator = Refusing()
    reconciler_of(settings, make_registry(migrated_sqlite_url), orchestrator).reconcile()
    assert ["r1"] == [entry.flow_run_id for entry in todo.read(settings.todo_file)]
    written = settings.todo_file.read_text()
    assert "lab-1 · verify: no" in written
    assert "password=[redacted]" in written
    assert "settle_lost_runs failed and will be retried" in caplog.text


class Busy(Refusing):
    """A Prefect in which every run that is asked for waits; notes which are cancelled."""

    def __init__(self) -> None:
        self.cancelled: list[str] = []

    def runs(self, ids: Iterable[str]) -> dict[str, FlowRun]:
        waits = FAILED.model_copy(update={"type": "RUNNING"})
        return {each: RUN.model_copy(update={"id": each, "state": waits}) for each in ids}

    def cancel(self, run_id: str) -> None:
        self.cancelled.append(run_id)


def test_a_machine_that_boots_again_and_again_takes_two_workers_at_most(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """One run may be at work, and the newest waits; another machine's are left alone."""
    registry, prefect = make_registry(migrated_sqlite_url), Busy()
    now = datetime.now(UTC)
    with registry.write() as session:
        for name, boots in (("lab-1", 4), ("lab-2", 2)):
            machine = machines.add(session, name, now=now)
            for boot in range(boots):
                session.add(
                    ProvisioningRow(
                        machine_id=machine.id,
                        kind="handle-call-home",
                        boot_id=f"boot-{boot}",
                        state=ProvisioningState.RUNNING,
                        flow_run_id=f"{name}-run-{boot}",
                        created_at=now + timedelta(seconds=boot),
                    )
                )
    reconciler_of(settings, registry, prefect).reconcile()
    assert ["lab-1-run-1", "lab-1-run-2"] == prefect.cancelled


class Overwhelmed(Refusing):
    """A Prefect whose worker could not start a run; notes which are tried again."""

    def __init__(self, age: timedelta) -> None:
        self.retried: list[str] = []
        at = datetime.now(UTC) - age
        self.states = tuple(
            FAILED.model_copy(update={"type": kind, "timestamp": at})
            for kind in ("SCHEDULED", "PENDING", "CRASHED")
        )
        self.ended = (RUN.model_copy(update={"state": self.states[-1]}),)

    def history(self, run_id: str) -> tuple[RunState, ...]:
        return self.states

    def retry(self, run_id: str) -> None:
        self.retried.append(run_id)


@pytest.mark.parametrize(("age", "expected"), [(timedelta(), ["r1"]), (timedelta(hours=1), [])])
def test_a_run_that_no_worker_could_start_begins_again(
    make_registry: Callable[[str], Registry],
    migrated_sqlite_url: str,
    settings: Settings,
    age: timedelta,
    expected: list[str],
) -> None:
    """An old one stays as it is, for whoever looks at it by now."""
    prefect = Overwhelmed(age)
    reconciler_of(settings, make_registry(migrated_sqlite_url), prefect).reconcile()
    assert expected == prefect.retried


class Forgetful(Busy):
    """A Prefect whose database lacks every run that is asked for."""

    def runs(self, ids: Iterable[str]) -> dict[str, FlowRun]:
        return {}


@pytest.mark.parametrize(("boot_age", "expected"), [(60, "queued"), (7200, "failed")])
def test_work_that_a_power_cut_cost_prefect_is_done_again(
    make_registry: Callable[[str], Registry],
    migrated_sqlite_url: str,
    settings: Settings,
    monkeypatch: pytest.MonkeyPatch,
    boot_age: int,
    expected: str,
) -> None:
    """The run began an hour ago. If this host has not booted since, somebody deleted it."""
    now = datetime.now(UTC)
    monkeypatch.setattr("psutil.boot_time", lambda: now.timestamp() - boot_age)
    registry = make_registry(migrated_sqlite_url)
    with registry.write() as session:
        machine = machines.add(session, "lab-1", now=now)
        row = ProvisioningRow(
            machine_id=machine.id,
            kind="handle-call-home",
            boot_id="boot",
            state=ProvisioningState.RUNNING,
            flow_run_id="lost",
            attempts=1,
            created_at=now - timedelta(hours=1),
            started_at=now - timedelta(hours=1),
        )
        session.add(row)
    reconciler_of(settings, registry, Forgetful()).reconcile()
    with registry.read() as session:
        assert [expected] == [each.state for each in provisionings.listing(session)]


def test_what_failed_on_a_retired_machine_is_ticked(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """No run will heal it, so no person is asked to."""
    registry, orchestrator = make_registry(migrated_sqlite_url), Refusing()
    now = datetime.now(UTC)
    with registry.write() as session:
        machines.add(session, "lab-1", now=now)
    reconciler = reconciler_of(settings, registry, orchestrator)
    reconciler.reconcile()
    assert [True] == [entry.open for entry in todo.read(settings.todo_file)]
    with registry.write() as session:
        machines.retire(session, "lab-1", now=now)
    reconciler.reconcile()
    assert [False] == [entry.open for entry in todo.read(settings.todo_file)]


def test_what_failed_under_a_former_name_is_ticked(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """Once the machine is ready under its new name; a new machine with the old one has its own."""
    registry, orchestrator = make_registry(migrated_sqlite_url), Refusing()
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.add(session, "lab-1", now=now)
        machines.rename(session, machine.id, "lab-9", now=now)
        machines.add(session, "lab-1", now=now)
    for run_id, at in (("r1", now - timedelta(hours=1)), ("r2", now + timedelta(hours=1))):
        parts = dict.fromkeys(("flow", "step", "reason", "run_url", "excerpt"), "x")
        entry = todo.Entry(at=at, machine="lab-1", flow_run_id=run_id, attempt=1, **parts)
        todo.update(settings.todo_file, [entry])
    orchestrator.ended = ()
    reconciler = reconciler_of(settings, registry, orchestrator)
    reconciler.reconcile()
    assert [True, True] == [entry.open for entry in todo.read(settings.todo_file)]
    with registry.write() as session:
        machines.locked(session, machine.id).state = MachineState.READY
    reconciler.reconcile()
    listed = {entry.flow_run_id: entry.open for entry in todo.read(settings.todo_file)}
    assert {"r1": False, "r2": True} == listed


def test_what_a_person_took_out_of_the_list_stays_out(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """Also after a restart; a failure that has come since is told."""
    registry, orchestrator = make_registry(migrated_sqlite_url), Refusing()
    reconciler_of(settings, registry, orchestrator).reconcile()
    assert ["r1"] == [entry.flow_run_id for entry in todo.read(settings.todo_file)]
    recently = datetime.now(UTC) - timedelta(minutes=1)
    later = FAILED.model_copy(update={"id": "s2", "timestamp": recently})
    newer = RUN.model_copy(update={"id": "r2", "state": later})
    orchestrator.ended = (newer, RUN)
    settings.todo_file.write_text("# Mine\n", encoding="utf-8")
    for _ in range(2):
        reconciler_of(settings, registry, orchestrator).reconcile()
    assert ["r2"] == [entry.flow_run_id for entry in todo.read(settings.todo_file)]


def test_a_hook_is_quicker_than_the_reconciler(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """A run that has just failed is recorded by its hook, or else by a later pass."""
    orchestrator = Refusing()
    reconciler = reconciler_of(settings, make_registry(migrated_sqlite_url), orchestrator)
    ended = FAILED.model_copy(update={"timestamp": datetime.now(UTC)})
    orchestrator.ended = (RUN.model_copy(update={"state": ended}),)
    reconciler.reconcile()
    assert [] == todo.read(settings.todo_file)
    before = ended.model_copy(update={"timestamp": datetime.now(UTC) - timedelta(minutes=1)})
    orchestrator.ended = (RUN.model_copy(update={"state": before}),)
    reconciler.reconcile()
    assert ["r1"] == [entry.flow_run_id for entry in todo.read(settings.todo_file)]


def test_what_steps_kept_goes_with_their_runs(
    make_registry: Callable[[str], Registry], migrated_sqlite_url: str, settings: Settings
) -> None:
    """As old as a run may be, and a little older."""
    orchestrator, kept = Refusing(), results_dir(settings)
    kept.mkdir(parents=True)
    now = datetime.now(UTC).timestamp()
    for name, age in (("young", settings.run_life - 60), ("old", settings.run_life + 60)):
        (kept / name).touch()
        os.utime(kept / name, (now - age, now - age))
    reconciler_of(settings, make_registry(migrated_sqlite_url), orchestrator).reconcile()
    assert ["young"] == [path.name for path in kept.iterdir()]
