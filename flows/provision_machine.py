"""Configure a machine on request, verify it, and mark it as ready."""

from prefect.logging import get_run_logger

from flows.run_playbook import EVERY_MACHINE, MachineName, resolve_limit
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run, machines_held
from flows.steps.cluster.join import join_if_there_is_one
from flows.steps.machines.configure import configure
from flows.steps.models.better_model import offer_better_model
from flows.steps.models.repair import restore_model
from standalone.base.errors import InvalidRequest


@lifecycle_flow(name="provision-machine", flow_run_name="{machine}")
def provision_machine(
    machine: MachineName,
) -> str:
    """Run the configured playbook on a machine that has called home, and verify the machine.

    Args:
        machine: The machine's name.
    """
    run, log = current_run(), get_run_logger()
    if machine == EVERY_MACHINE:
        raise InvalidRequest(
            "provision-machine needs a single machine.",
            remedy="For all machines, start run-playbook with the limit `machines`.",
        )
    (chosen,) = resolve_limit(machine, run.records.fleet())
    label_run([chosen.name])
    with machines_held(run, [chosen], log):
        run.records.manual_provisioning_started(chosen.id, run.id)
        configure(run, chosen.id)
        join_if_there_is_one(run, chosen.id, log)
        run.records.manual_provisioning_succeeded(chosen.id)
        restore_model(run, chosen.id, log)
    log.info("%s is ready", chosen.name)
    offer_better_model(run, log)
    return chosen.name
