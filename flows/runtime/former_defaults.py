"""Keep the meaning of owners' schedules when a flow's parameter gets another default."""

from typing import Any

from prefect.client.orchestration import SyncPrefectClient
from prefect.client.schemas.filters import FlowRunFilter
from prefect.client.schemas.responses import DeploymentResponse

from fleet.operations.models import Operation

_FORMER_DEFAULTS: dict[str, dict[str, Any]] = {Operation.UPDATE.value: {"reboot": True}}


def keep_former_defaults(client: SyncPrefectClient, deployment: DeploymentResponse) -> None:
    """Write former defaults into the schedules and scheduled runs that rely on them.

    Call it before deploying: only the stored schema shows that the deployment is an old one.
    """
    stored = (deployment.parameter_openapi_schema or {}).get("properties", {})
    former = {
        name: value
        for name, value in _FORMER_DEFAULTS.get(deployment.name, {}).items()
        if stored.get(name, {}).get("default") == value and name not in deployment.parameters
    }
    if not former:
        return
    for schedule in deployment.schedules:
        if (kept := former | schedule.parameters) != schedule.parameters:
            client.update_deployment_schedule(deployment.id, schedule.id, parameters=kept)
    waiting = FlowRunFilter.model_validate(
        {"deployment_id": {"any_": [deployment.id]}, "state": {"type": {"any_": ["SCHEDULED"]}}}
    )
    for run in client.read_flow_runs(flow_run_filter=waiting):
        if (kept := former | run.parameters) != run.parameters:
            client.update_flow_run(run.id, parameters=kept)
