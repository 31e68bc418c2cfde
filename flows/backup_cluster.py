"""Back up the cluster's state to Muster's home every day."""

import asyncio
from datetime import UTC, datetime

from prefect.logging import get_run_logger

from clients.cluster.backups import save
from fleet.cluster import credentials, servers
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step

_KEPT = 14


@lifecycle_flow(name="backup-cluster")
def backup_cluster() -> str:
    """Write an encrypted backup of the cluster's jobs, variables, settings and tokens.

    The backup is stored in `backups/` in Muster's home, which keeps the newest fourteen. Restore
    one with `muster cluster restore`.
    """
    run, log = current_run(), get_run_logger()
    if not credentials.is_formed(run.settings):
        return "There is no cluster."
    folder = run.settings.home / "backups"
    folder.mkdir(mode=0o700, exist_ok=True)
    file = folder / f"cluster-{datetime.now(UTC):%Y-%m-%d}.backup"
    members = servers.members(run.records.fleet())
    run_step("save snapshots", lambda: asyncio.run(save(run.settings, members, file)))
    for old in sorted(folder.glob("cluster-*.backup"))[:-_KEPT]:
        old.unlink()
    log.info("written: %s", file)
    return str(file)
