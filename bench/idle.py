"""Measure CPU and memory of an idle `./muster up`, by process, beside stock Prefect."""

import os
import sqlite3
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from pathlib import Path
from uuid import uuid4

import psutil

from bench.figures import Figure
from bench.plane import START_SECONDS, free_port, running_plane, running_up, settings_in, wait_for
from clients.http_check import answers
from clients.prefect.client import Prefect
from clients.prefect.models import FINAL_STATES
from fleet.host import processes
from fleet.local_expert import read_status
from fleet.telemetry import TELEMETRY_OFF
from tasks.models.model_files import read_catalogue

PAUSE_SECONDS = 16
"""Longer than Prefect's server counts as busy after a run."""
WINDOW_SECONDS = 60
"""A multiple of the intervals of Prefect's frequent background services."""
WINDOWS = 3
PICKUPS = 3
_NAMES = {
    "supervisord": "supervisord",
    "prefect_server": "prefect",
    "netboot.serve": "api",
    "agent_app.app": "agent",
    "fork_server": "engine",
    "worker start": "worker",
    "local_expert.serve": "expert",
    "llama": "llama.cpp",
}
Named = Mapping[str, psutil.Process]


def measure() -> list[Figure]:
    """With the agent, the embedding model and the stand-in language model; without machines."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        home, stand_in = Path(folder), read_catalogue().stand_in
        changes = {"agent": True, "agent_port": free_port(), "local_expert_model": stand_in}
        settings = settings_in(home).model_copy(update=changes)
        with running_plane(settings, home / "up.out") as up:
            wait_for("the idle model", lambda: _is_unloaded(home), START_SECONDS)
            marked = processes.marked(processes.HOME_MARK, folder)
            ours = {"up": psutil.Process(up.pid)} | {_name(each): each for each in marked}
            with _stock_prefect(home) as stock:
                cpu = [_cpu(ours, stock) for _ in range(WINDOWS)]
                stock_memory = _memory(stock, "Pss")
            # Only now, because PSS divides libraries among all processes that use them.
            memory, anonymous = _memory(ours, "Pss"), _memory(ours, "Pss_Anon")
            with closing(Prefect(settings)) as prefect:
                pickups = tuple(_pickup_seconds(prefect) for _ in range(PICKUPS))
    return [
        _total("idle `up`: CPU", [each[0] for each in cpu], "% of a core", "≤ 2 %", 1),
        _total("idle `up`: memory (PSS)", [memory], "MiB", "≤ 550 MiB", 0),
        _total("idle `up`: of it, not backed by files", [anonymous], "MiB", "", 0),
        Figure("idle `up`: run Scheduled → Pending", pickups, "s", ""),
        _total("idle stock Prefect: CPU", [each[1] for each in cpu], "% of a core", "", 1),
        _total("idle stock Prefect: memory (PSS)", [stock_memory], "MiB", "", 0),
    ]


def _is_unloaded(home: Path) -> bool:
    status = read_status(home)
    return status is not None and status.sleeping


def _name(process: psutil.Process) -> str:
    command = " ".join(process.cmdline())
    return next((name for words, name in _NAMES.items() if words in command), str(process.pid))


def _pickup_seconds(prefect: Prefect) -> float:
    """How long an idle worker takes to claim a new run."""
    run = prefect.create_run(
        "check-cluster/check-cluster", {}, idempotency_key=uuid4().hex, name="idle"
    )
    time.sleep(PAUSE_SECONDS)  # polling now would slow the server down
    wait_for("the run's end", lambda: prefect.history(run.id)[-1].type in FINAL_STATES, 300)
    scheduled, pending, *_ = prefect.history(run.id)
    return (pending.timestamp - scheduled.timestamp).total_seconds()


@contextmanager
def _stock_prefect(home: Path) -> Iterator[Named]:
    """Prefect's own commands on a copy of the database. Its worker polls every 10 s."""
    (home / "stock").mkdir()
    with closing(sqlite3.connect(home / "prefect/prefect.db")) as database:
        database.execute("VACUUM INTO ?", [str(home / "stock/prefect.db")])
    port = free_port()
    url = f"http://127.0.0.1:{port}/api"
    environment = os.environ | {
        "PREFECT_HOME": str(home / "stock"),
        "PREFECT_API_URL": url,
        "PREFECT_SERVER_UI_STATIC_DIRECTORY": str(home / "ui"),
        **TELEMETRY_OFF,
    }
    serve = [sys.executable, "-m", "prefect", "server", "start", "--port", str(port)]
    work = [sys.executable, "-m", "prefect", "worker", "start", "--pool=idle", "--type=process"]
    with running_up(serve, environment, home / "server.out") as server:
        wait_for("Prefect", lambda: answers(f"{url}/health", 5), START_SECONDS)
        with running_up(work, environment, home / "worker.out") as worker:
            time.sleep(PAUSE_SECONDS)
            yield {"server": psutil.Process(server.pid), "worker": psutil.Process(worker.pid)}


def _cpu(*groups: Named) -> list[dict[str, float]]:
    """Each process's share of a core, all in the same window."""

    def since_last_call() -> list[dict[str, float]]:
        return [{name: each.cpu_percent() for name, each in named.items()} for named in groups]

    since_last_call()
    time.sleep(WINDOW_SECONDS)
    return since_last_call()


def _memory(named: Named, field: str) -> dict[str, float]:
    def mebibytes(process: psutil.Process) -> float:
        words = Path(f"/proc/{process.pid}/smaps_rollup").read_text().split()
        return int(words[words.index(f"{field}:") + 1]) / 1024

    return {name: mebibytes(each) for name, each in named.items()}


def _total(what: str, runs: list[dict[str, float]], unit: str, goal: str, digits: int) -> Figure:
    """The sum over all processes, with each one's share of the median run as the note."""
    runs = sorted(runs, key=lambda run: sum(run.values()))
    note = ", ".join(f"{name} {value:.{digits}f}" for name, value in runs[len(runs) // 2].items())
    return Figure(what, tuple(sum(run.values()) for run in runs), unit, goal, digits, note)
