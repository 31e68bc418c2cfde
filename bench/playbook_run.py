"""Compare `run_playbook` with plain `ansible-playbook`, for the same play on the same machine."""

import os
import statistics
import subprocess
import time
import uuid
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import psutil
from tenacity import retry, retry_if_exception_type, stop_after_delay, wait_fixed

from bench.figures import Figure
from bench.plane import Plane, wait_for
from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from clients.prefect.responses import FINAL_STATES, FlowRun
from fleet.base.processes import marked
from fleet.machines.registry import machines
from fleet.machines.states import MachineState
from standalone.base.product import PRODUCT

PLAY = PRODUCT / "bench" / "play.yaml"
EMPTY_PLAY = PRODUCT / "bench" / "empty.yaml"
MACHINE = "lab-1"
TASKS = 30
RUNS = 9
LOOK_SECONDS = 2.0
RUN_SECONDS = 300
READY_SECONDS = 300
_VENV = PRODUCT / ".venv" / "bin"


@dataclass(frozen=True)
class Duration:
    """The duration of one execution of a play, and the CPU time of all processes meanwhile."""

    seconds: float
    processor: float


@dataclass(frozen=True)
class Pair:
    bare: Duration
    flow: Duration


def measure(plane: Plane) -> list[Figure]:
    """Run the play in pairs, plain and as a flow, in alternating order.

    The fixed cost of a run is measured with a play without tasks.
    """
    wait_for(f"{MACHINE} to be ready", lambda: _is_ready(plane), READY_SECONDS)
    orchestrator = Prefect(plane.settings)
    empty = _pairs(plane, orchestrator, EMPTY_PLAY)
    pairs = _pairs(plane, orchestrator, PLAY)
    orchestrator.close()
    return figures_of(empty, pairs)


def figures_of(empty: Sequence[Pair], pairs: Sequence[Pair]) -> list[Figure]:
    """The table's rows. Pure."""
    start = tuple(pair.flow.seconds - pair.bare.seconds for pair in empty)
    typical_start = statistics.median(start)
    bare = tuple(pair.bare.seconds for pair in pairs)
    flow = tuple(pair.flow.seconds for pair in pairs)
    ratios = tuple((f - typical_start) / b for b, f in zip(bare, flow, strict=True))
    whole = (statistics.median(flow) - typical_start) / statistics.median(bare)
    work = tuple(pair.flow.processor - pair.bare.processor for pair in pairs)
    empty_work = statistics.median(pair.flow.processor - pair.bare.processor for pair in empty)
    added = tuple((seconds - empty_work) / TASKS * 1000 for seconds in work)
    tasks = f"{TASKS} tasks, one machine, over SSH"
    return [
        Figure("bare ansible-playbook", bare, "s", "", 2, tasks),
        Figure("run_playbook, Running → Completed", flow, "s", "", 2, "the same play"),
        Figure("start and end of a run", start, "s", "", 2, "a play without tasks, flow − bare"),
        Figure("ratio without start and end", ratios, "×", "≤ 1.05", 3, "pair by pair"),
        Figure("the same of the medians", (whole,), "×", "≤ 1.05", 3, ""),
        Figure("processor time added per task", added, "ms", "", 1, "all processes together"),
    ]


def _pairs(plane: Plane, orchestrator: Prefect, play: Path) -> list[Pair]:
    """The measured pairs, without the first, which is a warm-up."""
    return [_pair(plane, orchestrator, play, number) for number in range(RUNS + 1)][1:]


def _pair(plane: Plane, orchestrator: Prefect, play: Path, number: int) -> Pair:
    if number % 2:
        flow = _as_flow(plane, orchestrator, play)
        return Pair(_bare(plane, play), flow)
    bare = _bare(plane, play)
    return Pair(bare, _as_flow(plane, orchestrator, play))


def _processor(plane: Plane) -> float:
    """CPU seconds of this process, the control plane, and their ended children."""
    home = str(plane.settings.home)
    counted = [psutil.Process(), *marked.marked(marked.HOME_MARK, home)]
    return sum(sum(process.cpu_times()[:4]) for process in counted)


def _is_ready(plane: Plane) -> bool:
    with plane.registry.read() as session:
        found = {machine.name: machine.state for machine in machines.listing(session)}
    return found.get(MACHINE) is MachineState.READY


def _bare(plane: Plane, play: Path) -> Duration:
    sources = ["-i", str(PRODUCT / "inventory")]
    command = [str(_VENV / "ansible-playbook"), *sources, "--limit", MACHINE, str(play)]
    environment = os.environ | {
        "ANSIBLE_CONFIG": str(PRODUCT / "ansible.cfg"),
        "MUSTER_HOME": str(plane.settings.home),
        # As in the flow, or its cache would hide what the flow adds.
        "MUSTER_MODULE_CACHE": str(plane.settings.cache_dir / "ansible-modules"),
    }
    processor, began = _processor(plane), time.perf_counter()
    subprocess.run(
        command, check=True, env=environment, stdout=subprocess.DEVNULL, stdin=subprocess.DEVNULL
    )
    seconds = time.perf_counter() - began
    return Duration(seconds, _processor(plane) - processor)


def _as_flow(plane: Plane, orchestrator: Prefect, play: Path) -> Duration:
    processor = _processor(plane)
    run = _create_run(orchestrator, play, str(uuid.uuid4()))

    def ended() -> bool:
        # Seldom, because each question is work for Prefect and would affect the measurement.
        time.sleep(LOOK_SECONDS)
        try:
            return orchestrator.history(run.id)[-1].type in FINAL_STATES
        except ServiceUnreachable:
            return False

    wait_for("the run of the play", ended, RUN_SECONDS)
    wait_for("the end of its process", lambda: not _processes_of(run), RUN_SECONDS)
    states = {state.type: state.timestamp for state in orchestrator.history(run.id)}
    assert "COMPLETED" in states, f"the run of the play ended {sorted(states)}"
    seconds = (states["COMPLETED"] - states["RUNNING"]).total_seconds()
    return Duration(seconds, _processor(plane) - processor)


def _processes_of(run: FlowRun) -> list[psutil.Process]:
    return marked.marked(marked.PREFECT_RUN_MARK, run.id)


# With SQLite, Prefect sometimes reports a locked database. The key prevents a second run.
@retry(
    retry=retry_if_exception_type(ServiceUnreachable),
    wait=wait_fixed(1),
    stop=stop_after_delay(RUN_SECONDS),
)
def _create_run(orchestrator: Prefect, play: Path, key: str) -> FlowRun:
    return orchestrator.create_run(
        "run-playbook/run-playbook",
        {"limit": MACHINE, "playbook": str(play)},
        idempotency_key=key,
        name="bench",
        tags=[],
    )
