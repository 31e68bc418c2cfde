"""Take the cluster back to one of its backups in Muster's home."""

import asyncio
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from catalogue import restores
from clients.cluster import backups
from fleet.backups.overview import cluster_folder
from fleet.cluster import servers
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, machines_held
from flows.runtime.step import run_step
from flows.steps.guarding import check
from standalone.base.errors import InvalidRequest


@lifecycle_flow(name="restore-cluster")
def restore_cluster(
    backup: Annotated[str, Field(pattern=r"^\w[\w.:+-]*\.backup$", max_length=200)],
    accept: list[str] | None = None,
) -> str:
    """Back up the cluster, then replace its jobs, variables, settings and tokens with a backup.

    Args:
        backup: The name of a file in `backups/` of Muster's home.
        accept: The kinds of loss to accept, such as `job`.
    """
    run, log = current_run(), get_run_logger()
    settings, fleet, folder = run.settings, run.records.fleet(), cluster_folder(run.settings)
    if not (folder / backup).is_file():
        raise InvalidRequest(f"There is no backup {backup} in {folder}.")
    members = servers.members(fleet)
    with machines_held(run, members, log):
        run_step("guard", lambda: check(run, restores.of_cluster(settings, fleet), accept or ()))
        before = run_step(
            "save the present state",
            lambda: asyncio.run(backups.save_for_rollback(settings, members)),
        )
        log.info("To undo this, restore %s.", before.name)
        run_step(
            "restore", lambda: asyncio.run(backups.restore(settings, members, folder / backup))
        )
    backups.prune_rollbacks(settings)
    return f"The cluster is restored from {backup}."
