"""Measure CPU, memory and writes of an idle `./muster up`, by process, beside stock Prefect."""

import os
import sqlite3
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from uuid import uuid4

import psutil

from bench.figures import Figure
from bench.plane import START_SECONDS, free_port, running_plane, running_up, settings_in, wait_for
from bench.usage import Tree, total, watch
from clients.http_check import answers
from clients.prefect.client import Prefect
from clients.prefect.responses import FINAL_STATES
from fleet.base.telemetry import TELEMETRY_OFF
from fleet.models.local_expert import read_status
from tasks.models.model_files import read_catalogue

PAUSE_SECONDS = 16
"""Longer than Prefect's server counts as busy after a run."""
WINDOWS = 3
PICKUPS = 3
_REST_SECONDS = 1800
_NAMES = {
    "-m cli up": "up",
    "supervisord": "supervisord",
    "prefect server": "prefect",
    "netboot.serve": "api",
    "agent_app.app": "agent",
    "conversation.preparation": "preparation",
    "fork_server": "engine",
    "worker start": "worker",
    "local_model.serve": "expert",
    "llama": "llama.cpp",
}


def measure() -> list[Figure]:
    """With the agent, the embedding model and the stand-in language model; without machines."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        home, stand_in = Path(folder), read_catalogue().stand_in
        changes = {"agent": True, "agent_port": free_port(), "local_expert_model": stand_in}
        settings = settings_in(home).model_copy(update=changes)
        with running_plane(settings, home / "up.out") as up:
            wait_for("the idle model", lambda: _is_unloaded(home), START_SECONDS)
            ours = Tree([up.pid], _name)
            wait_for("the agent's rest", lambda: _rests(ours), _REST_SECONDS)
            with _stock_prefect(home) as stock:
                used, peer = zip(*(watch([ours, stock]) for _ in range(WINDOWS)), strict=True)
                stock_memory = stock.mebibytes()
            # Only now, because PSS divides libraries among all processes that use them.
            memory, anonymous = ours.mebibytes(), ours.mebibytes("Pss_Anon")
            with closing(Prefect(settings)) as prefect:
                pickups = tuple(_pickup_seconds(prefect) for _ in range(PICKUPS))
    return [
        total("idle `up`: CPU", [x.cpu_percent for x in used], "% of a core", "≤ 3 %", 1),
        total("idle `up`: memory (PSS)", [memory], "MiB", "≤ 550 MiB"),
        total("idle `up`: of it, not backed by files", [anonymous], "MiB"),
        total("idle `up`: written", [x.megabytes_a_day for x in used], "MB a day"),
        Figure("idle `up`: run Scheduled → Pending", pickups, "s", ""),
        total("idle stock Prefect: CPU", [x.cpu_percent for x in peer], "% of a core", digits=1),
        total("idle stock Prefect: memory (PSS)", [stock_memory], "MiB"),
        total("idle stock Prefect: written", [x.megabytes_a_day for x in peer], "MB a day"),
    ]


def memory_without_model() -> Figure:
    """Only the memory, once the agent has prepared its caches. It needs no idle host."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        changes = {"agent": True, "agent_port": free_port(), "local_expert": False}
        settings = settings_in(Path(folder)).model_copy(update=changes)
        with running_plane(settings, Path(folder, "up.out")) as up:
            ours, health = Tree([up.pid], _name), f"{settings.agent_url}/healthz"
            wait_for("the agent's rest", lambda: answers(health) and _rests(ours), _REST_SECONDS)
            memory = ours.mebibytes()
    return total("idle `up` without a language model: memory (PSS)", [memory], "MiB", "≤ 550 MiB")


def _rests(ours: Tree) -> bool:
    used = watch([ours], PAUSE_SECONDS)[0].cpu_percent
    return used["agent"] < 1 and "preparation" not in used


def _is_unloaded(home: Path) -> bool:
    status = read_status(home)
    return status is not None and status.sleeping


def _name(process: psutil.Process) -> str:
    command = " ".join(process.cmdline())
    return next((name for words, name in _NAMES.items() if words in command), process.name())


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
def _stock_prefect(home: Path) -> Iterator[Tree]:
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
            yield Tree([server.pid, worker.pid], _name)
