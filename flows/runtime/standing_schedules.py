"""Pause Muster's scheduled Prefect deployments until they have work, and resume them then.

Prefect does not record who paused a deployment. So Muster notes its own pauses in a file, and never
ends a pause of the owner's.
"""

import json

from prefect.client.orchestration import SyncPrefectClient, get_client
from prefect.client.schemas.actions import DeploymentUpdate
from prefect.client.schemas.filters import FlowRunFilter
from prefect.client.schemas.responses import DeploymentResponse

from fleet.backups.standing_schedules import have_work
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write

_FILE = "prefect/paused.json"


def noted_pauses(settings: Settings) -> dict[str, bool]:
    """By deployment id. `update` rebuilds a damaged file from Prefect's history."""
    return read_or_warn(settings.home, settings.home / _FILE, dict[str, bool]) or {}


def update(settings: Settings) -> None:
    """End Muster's own pauses of deployments that now have work."""
    has_work, file = have_work(settings), settings.home / _FILE
    noted = noted_pauses(settings)
    with get_client(sync_client=True) as client:

        def is_ours(deployment: DeploymentResponse) -> bool:
            if str(deployment.id) in noted:
                return deployment.paused and noted[str(deployment.id)]
            # Muster creates it paused, and never pauses it after its first run.
            return deployment.paused and not _ever_ran(client, deployment)

        scheduled = [each for each in client.read_deployments() if each.name in has_work]
        paused = {each.id: not has_work[each.name] for each in scheduled if is_ours(each)}
        for each in scheduled:
            if paused.get(each.id, each.paused) != each.paused:
                client.update_deployment(each.id, DeploymentUpdate(paused=paused[each.id]))
    file.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(file, json.dumps({str(each.id): paused.get(each.id, False) for each in scheduled}))


def _ever_ran(client: SyncPrefectClient, deployment: DeploymentResponse) -> bool:
    """Whether the deployment's schedule has started a run."""
    started = FlowRunFilter.model_validate(
        {
            "deployment_id": {"any_": [deployment.id]},
            "tags": {"all_": ["auto-scheduled"]},
            "start_time": {"is_null_": False},
        }
    )
    return bool(client.read_flow_runs(flow_run_filter=started, limit=1))
