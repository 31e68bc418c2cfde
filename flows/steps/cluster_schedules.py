"""The cluster's scheduled Prefect deployments, which are paused until a cluster exists."""

from collections.abc import Collection
from uuid import UUID

from prefect.client.orchestration import get_client
from prefect.client.schemas.actions import DeploymentUpdate

_DEPLOYMENTS = frozenset({"backup-cluster", "check-cluster"})


def set_paused(paused: bool, *, leave: Collection[UUID] = ()) -> None:
    """Pause or resume the scheduled Prefect deployments, except those in `leave`."""
    with get_client(sync_client=True) as client:
        for each in client.read_deployments():
            if each.name in _DEPLOYMENTS and each.id not in leave:
                client.update_deployment(each.id, DeploymentUpdate(paused=paused))
