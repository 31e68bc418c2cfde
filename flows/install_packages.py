"""Install Debian packages on machines."""

from fleet.operations.models import MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps.operation import PREFECT_USER, Machines, Packages, Requester, operation_on
from flows.steps.target import Target
from tasks.machines.packages import install


@lifecycle_flow(name=Operation.INSTALL.value)
def install_packages(
    machines: Machines,
    packages: Packages,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Install packages, and remember them so that a reinstalled machine gets them back.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        packages: Names of Debian packages.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    names = ", ".join(packages)

    def action(target: Target) -> MachineResult:
        changed = target.step(
            "install", lambda: install(target.shell, packages), retry=target.is_expected_up
        )
        target.run.records.remember_packages(target.machine.id, packages)
        outcome = "installed" if changed else "already-installed"
        return target.result(outcome, detail=names, count=len(packages))

    with operation_on(Operation.INSTALL, machines, machine_ids, requested_by, names) as batch:
        batch.in_parallel(action)
    return batch.summary
