"""Restart a systemd service on machines."""

import re
from typing import Annotated

from pydantic import Field

from fleet.operations.models import SERVICE, MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps.maintenance import is_member, wait_until_rejoined
from flows.steps.operation import PREFECT_USER, Machines, Requester, operation_on
from flows.steps.rolling import roll
from flows.steps.target import Target
from tasks.machines import systemd


@lifecycle_flow(name=Operation.RESTART_SERVICE.value)
def restart_service(
    machines: Machines,
    service: Annotated[str, Field(pattern=re.compile(SERVICE), examples=["cron"])],
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Restart a service. Consul and Nomad restart on one machine at a time, the leader last.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        service: The name of a systemd service.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    is_cluster_agent = service.removesuffix(".service") in {"consul", "nomad"}

    def action(target: Target) -> MachineResult:
        target.step("restart", lambda: systemd.restart(target.shell, service))
        if is_cluster_agent and is_member(target):
            wait_until_rejoined(target)
        return target.result("restarted", detail=service)

    with operation_on(
        Operation.RESTART_SERVICE, machines, machine_ids, requested_by, service
    ) as batch:
        if is_cluster_agent:
            roll(batch, action)
        else:
            batch.in_parallel(action)
    return batch.summary
