"""Remove Debian packages from machines."""

from fleet.operations.models import MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps.operation import PREFECT_USER, Machines, Packages, Requester, operation_on
from flows.steps.target import Target
from tasks.machines.packages import remove


@lifecycle_flow(name=Operation.REMOVE.value)
def remove_packages(
    machines: Machines,
    packages: Packages,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Remove packages and their dependents, unless Muster needs one of those packages.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        packages: Names of Debian packages.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    names = ", ".join(packages)

    def action(target: Target) -> MachineResult:
        removed = target.step(
            "remove", lambda: remove(target.shell, packages), retry=target.is_expected_up
        )
        target.run.records.forget_packages(target.machine.id, [*packages, *removed])
        if not removed:
            return target.result("not-installed", detail=names)
        return target.result("removed", detail=", ".join(removed), count=len(removed))

    with operation_on(Operation.REMOVE, machines, machine_ids, requested_by, names) as batch:
        batch.in_parallel(action)
    return batch.summary
