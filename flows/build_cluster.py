"""Form a cluster from all ready machines."""

import asyncio
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from clients.cluster.connection import present
from fleet.cluster import credentials
from fleet.cluster import servers as cluster
from fleet.machines.cluster_label import CLIENT
from fleet.machines.own_computer import own_member
from flows.bootstrap_agent import run_agent
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.join import form_cluster, verify_consul, wait_for_leader
from flows.steps.models.better_model import offer_better_model
from flows.steps.models.bootstrap_model import serve_model
from standalone.base.errors import MusterError


@lifecycle_flow(name="build-cluster")
def build_cluster(
    servers: Annotated[int | None, Field(ge=1, le=5, examples=[3])] = None,
) -> str:
    """Join all machines that are ready to one cluster, and choose its servers.

    Run it again to replace a server that is lost or whose disk fails, or after machines were added.
    Machines that become ready later join by themselves. A server that is off on purpose stays one.

    Args:
        servers: How many servers, 1, 3 or 5; as many as fit the number of machines if left out.
    """
    run, log = current_run(), get_run_logger()
    wait_for_leader(run)
    known = cluster.candidates(run.records.fleet())
    ready = run_step("find reachable machines", lambda: asyncio.run(present(run.settings, known)))
    chosen = run_step(
        "choose servers", lambda: cluster.choose_while_away(known, ready, wanted=servers)
    )
    choices = [choice for choice in chosen if choice.machine in ready]
    staying = {choice.machine.id for choice in chosen if choice.is_server}
    credentials.want_servers(run.settings, servers)
    label_run([machine.name for machine in ready])
    with machines_held(run, ready, log):
        away = [machine for machine in known if machine not in ready]
        for machine in away:
            log.warning("%s does not answer, and joins when it starts next", machine.name)
        replaced = [m for m in away if cluster.is_server(m) and m.id not in staying]
        run.records.label({machine.id: CLIENT for machine in replaced})
        told = form_cluster(run, choices, log)
        if here := own_member([choice.machine for choice in choices]):
            try:
                run_agent(run, here, log)
            except MusterError as error:
                log.warning("systemd goes on to run the agent: %s", error)
        verify_consul(run, [choice.machine for choice in choices], log)
    if here:
        serve_model(run, here, log)
    offer_better_model(run, log)
    return told
