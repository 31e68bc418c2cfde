"""Install all updates on machines, one machine at a time."""

from fleet.operations.models import MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps import rolling
from flows.steps.maintenance import out_of_service
from flows.steps.operation import PREFECT_USER, Machines, Requester, operation_on
from flows.steps.target import Target
from tasks.machines import packages


@lifecycle_flow(name=Operation.UPDATE.value)
def update_machines(
    machines: Machines,
    reboot: bool = False,
    force: bool = False,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Drain, upgrade, reboot if asked to, verify and undrain each machine; stop at a failure.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        reboot: Reboot a machine if its updates require it.
        force: Go on even if the cluster loses its quorum or jobs cannot move.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    with operation_on(Operation.UPDATE, machines, machine_ids, requested_by) as batch:
        rolling.roll(batch, lambda target: _update(target, reboot=reboot, force=force))
    return batch.summary


def _update(target: Target, *, reboot: bool, force: bool) -> MachineResult:
    shell = target.shell

    def must_reboot() -> bool:
        return reboot and not target.is_control_node and packages.is_reboot_required(shell)

    rolling.connect(target)
    count = target.step("look for updates", lambda: packages.refresh(shell), retry=True)
    if count or must_reboot() or rolling.was_interrupted(target):
        with out_of_service(target, force=force):
            count = target.step("upgrade", lambda: packages.upgrade(shell), retry=True)
            if must_reboot():
                rolling.reboot_and_wait(target)
    if not packages.is_reboot_required(shell):
        outcome = "updated-rebooted" if "boot_id" in target.saved else "updated"
        return target.result(outcome, count=count)
    if reboot and target.is_control_node:
        return rolling.reboot_control_node(target, force=force)
    return target.result("updated-reboot-required", count=count)
