"""Recover the cluster after it lost its quorum, or all addresses changed."""

import asyncio

from prefect.logging import get_run_logger

from clients.cluster.recovery import survivors
from fleet.backups import recovery
from fleet.cluster import credentials, servers, stale_addresses
from fleet.machines.cluster_label import CLIENT
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.join import RECOVERY, join_cluster, play
from flows.steps.cluster.rebuild import rebuild_cluster


@lifecycle_flow(name="recover-cluster")
def recover_cluster() -> str:
    """Re-form the cluster from the reachable servers, at their current addresses.

    A cluster that has a leader is left alone. Lost servers are demoted, and refused until Muster
    takes them back. Build the cluster again afterwards to restore the number of servers.
    """
    run, log = current_run(), get_run_logger()
    if server := recovery.lost_server(run.settings, run.records.fleet()):
        return rebuild_cluster(run, server, recovery.newest_cluster_backup(run.settings), log)
    rest = run_step(
        "find surviving servers", lambda: asyncio.run(survivors(run.settings, run.records.fleet()))
    )
    told = " ".join(rest.sentences())
    log.info(told)
    if not rest.is_needed:
        return told
    label_run([machine.name for machine in rest.here])
    with machines_held(run, rest.here, log):
        for machine in rest.given_up:
            credentials.mark_as_given_up(run.settings, machine)
        # Their disks still say that they are servers. Taking one back gives it a new certificate.
        for machine in filter(servers.is_server, rest.lost):
            credentials.revoke(run.settings, machine)
        run.records.label({machine.id: CLIENT for machine in rest.lost})
        credentials.mark_as_forming(run.settings)
        play(RECOVERY, rest.servers)
        told = join_cluster(run, [machine.name for machine in rest.here], log)
    stale_addresses.mark(run.settings, rest.here)  # their jobs may still have old addresses
    return told
