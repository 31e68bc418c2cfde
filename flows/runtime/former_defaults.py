"""Keep the meaning of owners' schedules when a flow's parameter gets another default."""

from typing import Any

from prefect.client.orchestration import SyncPrefectClient
from prefect.client.schemas.filters import FlowRunFilter
from prefect.client.schemas.responses import DeploymentResponse

from catalogue.guard import UNATTENDED

# Before `accept`, these losses were named in a schedule's preview, and needed no permission.
_ACCEPTED = {"accept": list(UNATTENDED)}
_FORMER_DEFAULTS: dict[str, dict[str, Any]] = {
    "update-machines": {"reboot": True, **_ACCEPTED},
    **dict.fromkeys(("reboot-machines", "power-off-machines", "restart-service"), _ACCEPTED),
}


def keep_former_defaults(client: SyncPrefectClient, deployment: DeploymentResponse) -> None:
    """Write former defaults into the schedules and scheduled runs that rely on them.

    Call it before deploying: only the stored schema shows that the deployment is an old one.
    """
    stored = (deployment.parameter_openapi_schema or {}).get("properties", {})
    former = {
        name: value
        for name, value in _FORMER_DEFAULTS.get(deployment.name, {}).items()
        if stored.get(name, {"default": value}).get("default") == value
        if name not in deployment.parameters
    }
    if not former:
        return
    for schedule in deployment.schedules:
        if (kept := _with(former, schedule.parameters)) != schedule.parameters:
            client.update_deployment_schedule(deployment.id, schedule.id, parameters=kept)
    waiting = FlowRunFilter.model_validate(
        {"deployment_id": {"any_": [deployment.id]}, "state": {"type": {"any_": ["SCHEDULED"]}}}
    )
    for run in client.read_flow_runs(flow_run_filter=waiting):
        if (kept := _with(former, run.parameters)) != run.parameters:
            client.update_flow_run(run.id, parameters=kept)


def _with(former: dict[str, Any], parameters: dict[str, Any]) -> dict[str, Any]:
    """`force` alone accepts every loss, so it is not narrowed."""
    is_forced = parameters.get("force")
    return {k: v for k, v in former.items() if not (is_forced and k == "accept")} | parameters
