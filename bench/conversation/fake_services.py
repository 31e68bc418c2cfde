"""Fakes of Prefect and Nomad: each run succeeds at once, and the jobs are the simulated fleet's."""

import uuid
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack
from datetime import UTC, datetime
from itertools import groupby
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock, Mock, patch

from bench.conversation.simulated_fleet import SimulatedFleet
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.cluster.workload import Snapshot
from clients.errors import NotFound
from clients.prefect.client import AsyncPrefect
from clients.prefect.responses import Artifact, FlowRun, RunState, Schedule
from fleet.cluster.jobs.deployments import Allocation, Capacity, JobReport, JobState, Plan
from fleet.cluster.status import ClusterStatus, Member
from fleet.machines.operations.results import RESULTS, MachineResult


class FakePrefect:
    """The next run reports `results`."""

    def __init__(self) -> None:
        self.results: Sequence[MachineResult] = ()
        self._runs: dict[str, tuple[FlowRun, Sequence[MachineResult]]] = {}
        self._schedules: list[Schedule] = []

    def patched(self) -> AbstractContextManager[Any]:
        empty = ("deployments", "declare", "live_runs", "history", "logs", "log_tail")
        own = ("create_run", "run", "runs", "runs_of_keys", "recent_runs", "artifacts")
        methods = {name: AsyncMock(return_value=()) for name in empty}
        methods |= dict.fromkeys(("unfinished_step", "deployment_of"), AsyncMock(return_value=None))
        methods |= {name: getattr(self, name) for name in (*own, "create_schedule", "schedules")}
        return patch.multiple(AsyncPrefect, **methods)

    def reset(self) -> None:
        self._runs.clear()
        self._schedules.clear()

    async def create_run(
        self, deployment: str, parameters: Mapping[str, Any], *, name: str, **more: Any
    ) -> FlowRun:
        now, (flow, _, own) = datetime.now(UTC), deployment.partition("/")
        run = FlowRun(
            id=str(uuid.uuid4()),
            name=name,
            flow=flow,
            deployment=own,
            parameters=dict(parameters),
            tags=("operation", *more.get("tags", ())),
            idempotency_key=more.get("idempotency_key"),
            created=now,
            state=RunState(type="COMPLETED", name="Completed", timestamp=now),
        )
        self._runs[run.id], self.results = (run, self.results), ()
        return run

    async def run(self, run_id: str) -> FlowRun:
        return self._runs[run_id][0]

    async def runs(self, ids: Iterable[str]) -> dict[str, FlowRun]:
        return {each: self._runs[each][0] for each in ids if each in self._runs}

    async def runs_of_keys(self, keys: Sequence[str]) -> dict[str, FlowRun]:
        return {key: r for key in keys for r, _ in self._runs.values() if r.idempotency_key == key}

    async def recent_runs(self, *, offset: int = 0, **_: Any) -> tuple[FlowRun, ...]:
        return tuple(run for run, _ in reversed(self._runs.values()))[offset:]

    async def artifacts(self, run_id: str) -> tuple[Artifact, ...]:
        return tuple(
            Artifact(
                flow_run_id=run_id,
                key=RESULTS,
                data=[each.model_dump() for each in results],
                updated=datetime.now(UTC),
            )
            for _, results in groupby(self._runs[run_id][1], lambda each: each.step)
        )

    async def create_schedule(
        self, deployment: str, parameters: Mapping[str, Any], when: datetime | str, *, key: str
    ) -> Schedule:
        schedule = Schedule(
            id=key,
            deployment=deployment.partition("/")[2],
            deployment_id=deployment,
            parameters=dict(parameters),
            cron=when if isinstance(when, str) else None,
            timezone="UTC",
            next_run=None if isinstance(when, str) else when,
        )
        self._schedules.append(schedule)
        return schedule

    async def schedules(self) -> tuple[Schedule, ...]:
        return tuple(self._schedules)


def fake_nomad(fleet: SimulatedFleet) -> AbstractContextManager[Any]:
    """Replace the questions to Nomad and Consul."""

    def state(name: str) -> JobState:
        if (hosts := fleet.jobs.get(name)) is None:
            raise NotFound(f"There is no job {name!r}.")
        return JobState(
            name=name,
            status="running" if hosts else "dead",
            health="running" if hosts else "dead",
            running=len(hosts),
            wanted=len(hosts),
            waiting=0,
            is_stopped=not hosts,
            groups={"main": len(hosts)},
            allocations=tuple(
                Allocation(id=host, machine=host, group="main", status="running") for host in hosts
            ),
        )

    def find(_: Jobs, name: str) -> SimpleNamespace:
        found = state(name)
        return SimpleNamespace(state=lambda: found, allocations=(), check_dispatch=Mock())

    members = (
        Member(
            name=pc.name,
            is_server=pc.is_server,
            is_alive=pc.is_online,
            votes=pc.is_server,
            leads=pc.name == "node-4",
            runs_jobs=pc.is_online,
        )
        for pc in fleet.pcs.values()
    )
    status = ClusterStatus(members=tuple(members))
    capacity = [
        Capacity(
            machine=pc.name,
            cpu_mhz=3000 * pc.cores,
            cpu_used_mhz=0,
            memory_bytes=pc.memory << 30,
            memory_used_bytes=0,
        )
        for pc in fleet.pcs.values()
        if pc.is_online
    ]
    snapshot = Snapshot(status=status, leaders=frozenset({"node-4"}), has_nomad=True)
    stack = ExitStack()
    for each in (
        patch.multiple(
            Jobs,
            find=find,
            observe=find,
            listing=lambda *_, **__: [state(name) for name, hosts in fleet.jobs.items() if hosts],
            report=lambda _, name: JobReport(state=state(name)),
            capacity=Mock(return_value=capacity),
            models=Mock(return_value={}),
            latest=Mock(return_value=None),
            unstopped=Mock(),
            scaled=Mock(),
            plan=Mock(return_value=Plan(index=1)),
            rollback_versions=Mock(return_value=(2, 1)),
        ),
        patch.object(LogReader, "read", return_value=[]),
        patch("agent_app.tools.cluster.status.read_status", AsyncMock(return_value=status)),
        patch("clients.cluster.workload.snapshot", AsyncMock(return_value=snapshot)),
        patch("fleet.cluster.jobs.templates.names", return_value=tuple(fleet.jobs)),
    ):
        stack.enter_context(each)
    return stack
