"""Bring the cluster back after most of its servers were lost, or all addresses changed."""

import asyncio

from prefect.logging import get_run_logger

from clients.cluster import connection as asked
from fleet.cluster import credentials, servers
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.join_cluster import RECOVERY, join_cluster, play


@lifecycle_flow(name="recover-cluster")
def recover_cluster() -> str:
    """Let the servers that answer go on without those that are lost, at their present addresses.

    For a cluster without a leader. Lost machines are no servers any more. Afterwards build the
    cluster again, and there are as many servers as before.
    """
    run, log = current_run(), get_run_logger()
    members = servers.members(run.records.fleet())
    rest = run_step(
        "find surviving servers",
        lambda: servers.rest_of(members, asyncio.run(asked.answering(run.settings, members))),
    )
    label_run([machine.name for machine in rest.here])
    with machines_held(run, rest.here, log):
        for sentence in rest.sentences():
            log.info(sentence)
        run.records.label({machine.id: servers.CLIENT for machine in rest.lost})
        credentials.mark_as_forming(run.settings)
        play(RECOVERY, rest.servers)
        return join_cluster(run, [machine.name for machine in rest.here], log)
