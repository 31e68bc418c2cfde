"""Retire a machine: out of the cluster, then out of the registry."""

from prefect.logging import get_run_logger

from fleet.cluster import servers
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.expert_moves import drop_from_placement
from flows.steps.leave_cluster import leave_cluster


@lifecycle_flow(name="retire-machine", flow_run_name="{machine}")
def retire_machine(machine: MachineName) -> str:
    """Take a machine out of the cluster and of the registry. Its jobs move to others first.

    Its disk is not touched. A machine that does not answer can be retired as well.

    Args:
        machine: The machine's name.
    """
    run, log = current_run(), get_run_logger()
    chosen = run.records.machine(machine)
    label_run([chosen.name])
    with machines_held(run, [chosen], log):
        if servers.LABEL in chosen.labels:
            drop_from_placement(run, servers.members(run.records.fleet()), chosen, log)
            leave_cluster(run, chosen, log)
        run_step("retire in registry", lambda: run.records.retire(chosen.id))
    log.info("%s is retired", chosen.name)
    return chosen.name
