"""Rebuild a cluster whose only server is lost: on a restored control node, or another member."""

import asyncio
from collections.abc import Sequence
from pathlib import Path

from clients.cluster import backups
from clients.cluster import connection as asked
from fleet.backups import recovery
from fleet.cluster import credentials, readdressing, servers
from fleet.machines.records import Machine
from flows.runtime.runs import Run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.join import join_cluster
from tasks.base.retry import Log
from tasks.machines import addresses as remote


def rebuild_cluster(run: Run, server: Machine, file: Path | None, log: Log) -> str:
    """Start an empty server, and load the snapshot in `file` into it.

    The clients are left alone until then: one that restarts would stop the jobs that the empty
    server does not know.
    """
    members = servers.members(run.records.fleet())
    here = run_step("find the members", lambda: asyncio.run(asked.present(run.settings, members)))
    label_run([machine.name for machine in here])
    with machines_held(run, here, log):
        credentials.mark_as_forming(run.settings)
        join_cluster(run, [server.name], log)
        run_step("give the clients its address", lambda: _point_at_server(run, server, here, log))
        if file:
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


def _point_at_server(run: Run, server: Machine, members: Sequence[Machine], log: Log) -> None:
    """Another PC has another address. The clients read it when the restore restarts them."""
    seen = remote.look(run.settings, members, log)
    joins = (readdressing.address_for(server, seen.pop(server.name, None), "consul"),)
    edits = {name: readdressing.joining(each, joins) for name, each in seen.items()}
    with remote.rewritten(run.settings, [each for each in members if each.name in edits], edits):
        log.info("The clients will join %s.", *joins)
