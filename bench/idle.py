"""Measure CPU and memory of an idle `./muster up`, by process, beside stock Prefect."""

import os
import sys
import tempfile
import time
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from uuid import uuid4

import psutil

from bench.figures import Figure
from bench.plane import START_SECONDS, free_port, running_plane, running_up, settings_in, wait_for
from cli.http_check import answers
from clients.prefect.client import Prefect
from clients.prefect.models import FINAL_STATES
from fleet.host import processes
from fleet.local_expert import read_status
from tasks.models.model_files import read_catalogue

SETTLE_SECONDS = 30
WINDOW_SECONDS = 60
"""A multiple of the intervals of Prefect's frequent background services."""
RUNS = 3
PICKUPS = 7


def measure() -> list[Figure]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        return _muster(Path(folder)) + _stock_prefect(Path(folder))


def _muster(home: Path) -> list[Figure]:
    """With the agent, the embedding model and the stand-in language model; without machines."""
    stand_in = read_catalogue().stand_in
    changes = {"agent": True, "agent_port": free_port(), "local_expert_model": stand_in}
    settings = settings_in(home).model_copy(update=changes)
    with running_plane(settings, home / "up.out") as up:
        wait_for("the idle model", lambda: _is_unloaded(home), START_SECONDS)
        time.sleep(SETTLE_SECONDS)
        named = {_name(each): each for each in processes.marked(processes.HOME_MARK, str(home))}
        usage = _sample("idle `up`", {"up": psutil.Process(up.pid), **named}, "≤ 3 %", "≤ 550 MiB")
        with closing(Prefect(settings)) as prefect:
            pickups = tuple(_pickup_seconds(prefect) for _ in range(PICKUPS))
        return [*usage, Figure("idle `up`: run Scheduled → Pending", pickups, "s", "")]


def _is_unloaded(home: Path) -> bool:
    status = read_status(home)
    return status is not None and status.sleeping


def _name(process: psutil.Process) -> str:
    if process.name() == "llama-server":
        return "llama.cpp"
    return process.environ().get("SUPERVISOR_PROCESS_NAME", "supervisord")


def _pickup_seconds(prefect: Prefect) -> float:
    """How long an idle worker takes to claim a new run."""
    time.sleep(SETTLE_SECONDS)
    run = prefect.create_run(
        "check-cluster/check-cluster", {}, idempotency_key=uuid4().hex, name="idle"
    )
    time.sleep(SETTLE_SECONDS / 3)  # polling now would slow the server down
    wait_for("the run's end", lambda: prefect.history(run.id)[-1].type in FINAL_STATES, 300)
    scheduled, pending, *_ = prefect.history(run.id)
    return (pending.timestamp - scheduled.timestamp).total_seconds()


def _stock_prefect(home: Path) -> list[Figure]:
    """Prefect's own commands on the same database. By default the worker polls every 10 s."""
    port = free_port()
    url = f"http://127.0.0.1:{port}/api"
    environment = os.environ | {
        "PREFECT_HOME": str(home / "prefect"),
        "PREFECT_API_URL": url,
        "PREFECT_SERVER_UI_STATIC_DIRECTORY": str(home / "ui"),
        "PREFECT_SERVER_ANALYTICS_ENABLED": "false",
        "DO_NOT_TRACK": "1",
    }
    serve = [sys.executable, "-m", "prefect", "server", "start", "--port", str(port)]
    work = [sys.executable, "-m", "prefect", "worker", "start", "--pool=idle", "--type=process"]
    with running_up(serve, environment, home / "server.out") as server:
        wait_for("Prefect", lambda: answers(f"{url}/health", 5), START_SECONDS)
        with running_up(work, environment, home / "worker.out") as worker:
            time.sleep(SETTLE_SECONDS)
            named = {"server": psutil.Process(server.pid), "worker": psutil.Process(worker.pid)}
            return _sample("idle stock Prefect", named, "", "")


def _sample(
    what: str, named: Mapping[str, psutil.Process], cpu_goal: str, memory_goal: str
) -> list[Figure]:
    cpu, memory = [], []
    for process in named.values():
        process.cpu_percent()  # starts the first window
    for _ in range(RUNS):
        time.sleep(WINDOW_SECONDS)
        cpu.append({name: each.cpu_percent() for name, each in named.items()})
        memory.append({name: each.memory_full_info().pss / 2**20 for name, each in named.items()})
    return [
        _total(f"{what}: CPU", cpu, "% of a core", cpu_goal, 1),
        _total(f"{what}: memory (PSS)", memory, "MiB", memory_goal, 0),
    ]


def _total(what: str, runs: list[dict[str, float]], unit: str, goal: str, digits: int) -> Figure:
    """The sum over all processes, with each one's share of the median run as the note."""
    runs = sorted(runs, key=lambda run: sum(run.values()))
    note = ", ".join(f"{name} {value:.{digits}f}" for name, value in runs[len(runs) // 2].items())
    return Figure(what, tuple(sum(run.values()) for run in runs), unit, goal, digits, note)
