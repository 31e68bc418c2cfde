"""Configure a machine that has called home, verify it, and mark it as ready."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from fleet.machines.records import Machine
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.steps.cluster.join import join_if_there_is_one
from flows.steps.machines.configure import configure
from flows.steps.models.better_model import offer_better_model
from flows.steps.models.repair import restore_model
from standalone.base.errors import PlaybookFailed

MOST_FAILED_BOOTS = 3


@lifecycle_flow(name="handle-call-home")
def handle_call_home(
    machine_id: Annotated[str, Field(min_length=1)],
    job_id: Annotated[str, Field(min_length=1)],
) -> str:
    """Run the configured playbook on a machine that has called home.

    Args:
        machine_id: Id of the machine in the registry.
        job_id: Id of the provisioning that this run works on.
    """
    run = current_run()
    log = get_run_logger()
    machine = begin(run, machine_id, job_id)
    with machines_held(run, [machine], log):
        if run.records.provisioning_is_done(job_id):
            log.info("%s is already ready from an earlier run; nothing to do", machine.name)
            return machine.name
        give_up_on_reboots(machine, run.records.failed_boots(job_id))
        machine = configure(run, machine_id)
        join_if_there_is_one(run, machine_id, log)
        run.records.provisioning_succeeded(job_id)
        restore_model(run, machine_id, log)
    log.info("%s is ready", machine.name)
    offer_better_model(run, log)
    return machine.name


def give_up_on_reboots(machine: Machine, failed: int) -> None:
    """Raise PlaybookFailed on a reboot loop, where each run causes a reboot and a new run.

    One or two reboots may be power cuts.
    """
    if failed >= MOST_FAILED_BOOTS:
        raise PlaybookFailed(
            f"{machine.name} rebooted during each of the last {failed} runs, and each run failed.",
            remedy="Look for a reboot in the playbook and remove it, then retry this run.",
        )


def begin(run: Run, machine_id: str, provisioning_id: str) -> Machine:
    """Record that this run handles the provisioning, and tag the run with its machine."""
    machine = run.records.machine(machine_id)
    run.records.provisioning_started(provisioning_id, run.id)
    label_run([machine.name])
    return machine
