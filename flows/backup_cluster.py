"""Back up the cluster's state to Muster's home every day."""

import asyncio
from collections.abc import Sequence
from datetime import UTC, date, datetime
from pathlib import Path

from prefect.logging import get_run_logger

from clients.cluster.backups import save
from fleet.backups.overview import cluster_folder
from fleet.cluster import credentials, servers
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step

_KEPT = 14


@lifecycle_flow(name="backup-cluster")
def backup_cluster() -> str:
    """Write an encrypted backup of the cluster's jobs, variables, settings and tokens.

    The backup is stored in `backups/` in Muster's home, which keeps those of fourteen days.
    Restore one with `muster cluster restore`.
    """
    run, log = current_run(), get_run_logger()
    if not credentials.is_formed(run.settings):
        return "There is no cluster."
    folder = cluster_folder(run.settings)
    folder.mkdir(mode=0o700, exist_ok=True)
    now = datetime.now(UTC)
    file = folder / f"cluster-{now:%F}.backup"
    if file.exists():  # it may be the last one from before an accident
        file = folder / f"cluster-{now:%F-%H%M%S}.backup"
    members = servers.members(run.records.fleet())
    run_step("save snapshots", lambda: asyncio.run(save(run.settings, members, file)))
    for old in outdated(list(folder.glob("cluster-*.backup")), now.date()):
        old.unlink(missing_ok=True)
    log.info("written: %s", file)
    return str(file)


def outdated(files: Sequence[Path], today: date = date.max) -> list[Path]:
    """The backups from before the newest fourteen days that have one, up to today. Pure."""
    days = {file: file.name[: len("cluster-YYYY-MM-DD")] for file in files}
    days = {file: day for file, day in days.items() if day <= f"cluster-{today}"}
    kept = sorted(set(days.values()))[-_KEPT:]
    return [file for file, day in days.items() if day not in kept]
