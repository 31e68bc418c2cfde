"""Switch machines on."""

from fleet.operations.models import Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps.operation import PREFECT_USER, Machines, Requester, operation_on
from flows.steps.wake import wake_machine


@lifecycle_flow(name=Operation.WAKE.value)
def wake_machines(
    machines: Machines,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Wake machines by Wake-on-LAN or a configured wake command, and record the outcome.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    with operation_on(Operation.WAKE, machines, machine_ids, requested_by) as batch:
        batch.in_parallel(wake_machine)
    return batch.summary
