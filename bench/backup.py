"""Measure a nightly backup of 100 simulated machines beside bare restic on the same bytes.

Muster's time is that of the flow's one step. Both repositories are local, and have an earlier
backup. The home has a registry with 30 days of history, and no database of Prefect or the agent.
"""

import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from bench.figures import Figure
from bench.health import fill
from fleet.registry.database import open_registry
from fleet.settings import load_settings
from tasks.backup.restic import RETENTION
from tasks.backup.save import save

MACHINES = 100
RUNS = 3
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
        size = save(settings).size
        shutil.copytree(ours, bare)  # the same key, so that opening it costs the same

        def restic(*arguments: str) -> None:
            command = ["restic", "--quiet", "--no-cache", f"--repo={bare}", *arguments]
            environment = os.environ | {"RESTIC_PASSWORD": "bench"}
            subprocess.run(command, env=environment, cwd=home, check=True, capture_output=True)

        def bare_backup() -> None:
            restic("backup", "--force", ".")  # the registry changes every day, so it is read again
            restic("forget", "--prune", *RETENTION)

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


def _timed(work: Callable[[], object]) -> tuple[float, float]:
    """Seconds on the clock, and of CPU with child processes."""
    began, used = time.perf_counter(), sum(os.times()[:4])
    work()
    return time.perf_counter() - began, sum(os.times()[:4]) - used
