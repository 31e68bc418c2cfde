"""Reboot machines, one at a time."""

from fleet.operations.models import MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps import rolling
from flows.steps.maintenance import out_of_service
from flows.steps.operation import PREFECT_USER, Machines, Requester, operation_on
from flows.steps.target import Target
from tasks.machines.packages import is_reboot_required


@lifecycle_flow(name=Operation.REBOOT.value)
def reboot_machines(
    machines: Machines,
    only_if_required: bool = False,
    force: bool = False,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Drain, reboot, verify and undrain each machine, the leader last; stop at a failure.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        only_if_required: Leave out machines whose updates need no reboot.
        force: Go on even if the cluster loses its quorum or jobs cannot move.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """

    def action(target: Target) -> MachineResult:
        rolling.connect(target)
        is_optional = only_if_required and not rolling.was_interrupted(target)
        if is_optional and not is_reboot_required(target.shell):
            return target.result("reboot-not-required")
        if target.is_control_node:
            return rolling.reboot_control_node(target, force=force)
        with out_of_service(target, force=force):
            rolling.reboot_and_wait(target)
        return target.result("rebooted")

    with operation_on(Operation.REBOOT, machines, machine_ids, requested_by) as batch:
        rolling.roll(batch, action)
    return batch.summary
