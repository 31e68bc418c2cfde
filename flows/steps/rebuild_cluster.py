"""Rebuild a cluster whose only server was a control node that has been restored onto a new disk."""

import asyncio

from clients.cluster import backups
from clients.cluster import connection as asked
from fleet.backup import recovery
from fleet.cluster import credentials, servers
from fleet.models import Machine
from flows.runtime.runs import Run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.join_cluster import join_cluster
from tasks.retry import Log


def rebuild_cluster(run: Run, server: Machine, log: Log) -> str:
    """Start an empty server, and load the newest snapshot into it.

    The clients are left alone until then: one that restarts would stop the jobs that the empty
    server does not know.
    """
    members = servers.members(run.records.fleet())
    here = run_step("find the members", lambda: asyncio.run(asked.present(run.settings, members)))
    label_run([machine.name for machine in here])
    with machines_held(run, here, log):
        credentials.mark_as_forming(run.settings)
        join_cluster(run, [server.name], log)
        if file := recovery.newest_cluster_backup(run.settings):
            run_step(
                f"restore {file.name}",
                lambda: asyncio.run(backups.restore(run.settings, members, file)),
            )
        recovery.close(run.settings, "cluster")
        status = asyncio.run(asked.read_status(run.settings, members))
        joined = {member.name for member in status.members if member.is_in}
        if away := [machine.name for machine in here if machine.name not in joined]:
            return join_cluster(run, away, log, restart=True)
    return " ".join(status.sentences())
