"""Measure a nightly backup of 100 simulated machines beside bare restic on the same bytes.

Muster's time is that of the flow's one step. Both repositories are local, and have an earlier
backup. The home has all three databases on SQLite, with 30 days of simulated history: health,
a daily run of 20 log lines for each machine, and 100 chat messages a day.
"""

import asyncio
import os
import shutil
import sqlite3
import subprocess
import tempfile
import time
import uuid
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from unittest.mock import patch

from agent_app.storage.store import Store
from bench.figures import Figure
from bench.health import fill
from clients.prefect.environment import prefect_environment
from fleet.backups.schedule import retention
from fleet.home.settings import Settings, load_settings
from fleet.machines.registry.database import open_registry
from runtime.prefect.database import prepare
from tasks.backups.save import save

MACHINES = 100
RUNS = 3
DAYS = 30
_METRICS = "node_load1 0.42\nnode_memory_MemTotal_bytes 8e9\nnode_memory_MemAvailable_bytes 5e9\n"


def measure() -> list[Figure]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as name:
        home, site, ours, bare = (Path(name, each) for each in ("home", "site", "ours", "bare"))
        site.mkdir()
        settings = load_settings(
            home=home, site=site, backup_repository=str(ours), backup_password="bench"
        )
        with closing(open_registry(settings.registry_url)) as registry:
            fill(settings, registry, MACHINES, _METRICS)
        _fill_prefect(settings)
        _fill_agent(settings)
        size = save(settings).size
        shutil.copytree(ours, bare)  # the same key, so that opening it costs the same

        def restic(*arguments: str) -> None:
            command = ["restic", "--quiet", "--no-cache", f"--repo={bare}", *arguments]
            environment = os.environ | {"RESTIC_PASSWORD": "bench"}
            subprocess.run(command, env=environment, cwd=home, check=True, capture_output=True)

        def bare_backup() -> None:
            restic("backup", "--force", ".")  # the registry changes every day, so it is read again
            restic("forget", "--prune", *retention(settings))

        bare_backup()
        runs = [(_timed(lambda: save(settings)), _timed(bare_backup)) for _ in range(RUNS)]
    figures = []
    for part, kind in enumerate(("time", "CPU")):
        muster, peer = (tuple(run[who][part] for run in runs) for who in (0, 1))
        ratios = tuple(a / b for a, b in zip(muster, peer, strict=True))
        note = f"{size / 1e6:.0f} MB; load {os.getloadavg()[0]:.0f}"
        figures += [
            Figure(f"backup of {MACHINES} machines, {kind}", muster, "s", "–", note=note),
            Figure(f"`restic backup` and `forget --prune`, {kind}", peer, "s", "–"),
            Figure(f"Muster / restic, {kind}", ratios, "×", "≤ 2 ×"),
        ]
    return figures


def _fill_prefect(settings: Settings) -> None:
    folder = settings.home / "prefect"
    with patch.dict(os.environ, prefect_environment(settings)):
        prepare(folder / "prefect.db.version", settings.cache_dir)
    flow, runs = str(uuid.uuid4()), [str(uuid.uuid4()) for _ in range(MACHINES * DAYS)]
    with closing(sqlite3.connect(folder / "prefect.db")) as database, database:
        database.execute("INSERT INTO flow (id, name) VALUES (?, 'update-machines')", (flow,))
        database.executemany(
            "INSERT INTO flow_run (id, flow_id, name) VALUES (?, ?, 'nightly')",
            ((run, flow) for run in runs),
        )
        database.executemany(
            "INSERT INTO log (flow_run_id, name, level, message, timestamp) "
            "VALUES (?, 'prefect.flow_runs', 20, ?, datetime())",
            ((run, f"ok: pc: common : task {n} (0.4 s)") for run in runs for n in range(20)),
        )


def _fill_agent(settings: Settings) -> None:
    insert = (
        "INSERT INTO messages (conversation, turn, role, text, at) "
        "VALUES ('bench', ?, 'user', ?, datetime())"
    )
    rows = [(str(n), f"how full is the disk of pc-{n % MACHINES}?") for n in range(100 * DAYS)]
    with closing(Store(settings.agent_dir / "agent.db")) as store:
        asyncio.run(store.run(lambda database: database.executemany(insert, rows)))


def _timed(work: Callable[[], object]) -> tuple[float, float]:
    """Seconds on the clock, and of CPU with child processes."""
    began, used = time.perf_counter(), sum(os.times()[:4])
    work()
    return time.perf_counter() - began, sum(os.times()[:4]) - used
