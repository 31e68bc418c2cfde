"""Prefect's own `deploy` command, for the owner's entries in the site's prefect.yaml."""

import os
import sys
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Any

import httpx
import yaml
from prefect.client.orchestration import get_client
from prefect.client.schemas.actions import DeploymentUpdate
from prefect.client.schemas.responses import DeploymentResponse

from fleet.base.written import read_yaml
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.programs import captured


def project_of(site: Path) -> dict[str, Any]:
    """Empty if the site has no such file. Raises SetupFailed."""
    file = site / "prefect.yaml"
    # While 0.7.0's updater checks this version's health, the clone is still the site.
    return (read_yaml(file) or {}) if site != PRODUCT and file.exists() else {}


def names_in(project: dict[str, Any]) -> set[str]:
    return {entry.get("name", "") for entry in project.get("deployments") or ()}


def run(settings: Settings, project: dict[str, Any]) -> None:
    """Deploy a project's entries, and keep the owner's choices. Raises SetupFailed."""
    names = names_in(project)
    with get_client(sync_client=True) as client:
        before = [each for each in client.read_deployments() if each.name in names]
    with NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        yaml.safe_dump(project, file, sort_keys=False)
        file.flush()
        deploy = ["--no-prompt", "deploy", "--all", "--prefect-file", file.name]
        try:
            done = captured(
                [sys.executable, "-m", "prefect", *deploy],
                cwd=PRODUCT,
                env=os.environ | {"MUSTER_WORK_POOL": settings.work_pool},
            )
        finally:
            for known in before:
                _restore(known)
    if done.returncode:
        raise SetupFailed(
            f"`prefect deploy` failed: {(done.stdout + done.stderr)[-2000:]}",
            remedy=f"Correct {settings.site / 'prefect.yaml'}.",
        )


def _restore(known: DeploymentResponse) -> None:
    """Restore the pause, limit and parameters, which the command resets."""
    kept = DeploymentUpdate(paused=known.paused)
    if known.global_concurrency_limit:
        kept.concurrency_limit = known.global_concurrency_limit.limit
    with get_client(sync_client=True) as client:
        client.update_deployment(known.id, kept)
        try:
            if known.parameters:
                client.update_deployment(known.id, DeploymentUpdate(parameters=known.parameters))
        except httpx.HTTPStatusError as error:
            print(f"{known.name}: its parameters are no longer valid: {error}", file=sys.stderr)  # noqa: T201
