"""Measure the time from a call home until its flow run is Running."""

import asyncio
import time

from bench.callers import call_home, enrol
from bench.figures import Figure
from bench.plane import Plane, wait_for
from clients.prefect.client import Prefect
from clients.prefect.responses import FINAL_STATES, RunState
from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings

RUNS = 15
# Runs that are not counted; they fill the caches of server, worker and disk.
WARM_UP = 2
RUN_SECONDS = 60
# These machines do not exist, so each run fails, and some seconds later record-failure runs for it.
# The next call waits until that has ended.
QUIET_SECONDS = 6.0


def measure(plane: Plane) -> list[Figure]:
    """Call home again and again, each time after the last run has ended."""
    orchestrator = Prefect(plane.settings)
    seconds = [_one(plane, orchestrator, caller_number) for caller_number in range(WARM_UP + RUNS)][
        WARM_UP:
    ]
    orchestrator.close()
    return [Figure("call home → run Running", tuple(seconds), "s", "median ≤ 1.5 s")]


def _one(plane: Plane, orchestrator: Prefect, number: int) -> float:
    (caller,) = enrol(plane, f"latency-{number}", 1)
    sent = time.time()
    answer = asyncio.run(call_home(caller, plane.settings.api_port))
    assert answer.status == 202, f"call home was answered {answer.status}"
    run_id = _flow_run(plane, caller.name)
    wait_for("the run's end", lambda: _ended(orchestrator, run_id), RUN_SECONDS)
    _wait_for_quiet(orchestrator)
    running = next(s for s in orchestrator.history(run_id) if s.type == "RUNNING")
    return running.timestamp.timestamp() - sent


def _wait_for_quiet(orchestrator: Prefect) -> None:
    busy = time.monotonic()

    def quiet() -> bool:
        nonlocal busy
        if orchestrator.live_runs():
            busy = time.monotonic()
        return time.monotonic() - busy > QUIET_SECONDS

    wait_for("no run under way", quiet, RUN_SECONDS)


def _flow_run(plane: Plane, machine: str) -> str:
    found: list[Provisioning] = []

    def handed_over() -> bool:
        with plane.registry.read() as session:
            found[:] = provisionings.listing(session, machine=machine)
        return found[0].flow_run_id is not None

    wait_for("the job's flow run", handed_over, RUN_SECONDS)
    assert found[0].flow_run_id is not None
    return found[0].flow_run_id


def _ended(orchestrator: Prefect, run_id: str) -> bool:
    history: tuple[RunState, ...] = orchestrator.history(run_id)
    return bool(history) and history[-1].type in FINAL_STATES
