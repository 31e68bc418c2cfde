"""The work pool, the deployments and the automation on the Prefect server."""

import io
import os
import shlex
import sys
from collections.abc import Sequence
from contextlib import chdir, closing, redirect_stderr, redirect_stdout
from uuid import UUID

import httpx
import yaml
from prefect.cli import app
from prefect.client.orchestration import get_client
from prefect.client.schemas.actions import DeploymentUpdate, WorkPoolCreate, WorkPoolUpdate
from prefect.client.schemas.responses import DeploymentResponse
from prefect.events.actions import RunDeployment
from prefect.events.schemas.automations import AutomationCore, EventTrigger, Posture
from prefect.events.schemas.events import ResourceSpecification
from prefect.exceptions import ObjectNotFound
from prefect.workers.process import ProcessWorker

from catalogue.deployments import deployment_of
from catalogue.entries import deployed
from clients.prefect.client import RetryingPrefect
from clients.prefect.environment import engine_socket
from fleet.backup.schedule import cron_of
from fleet.errors import SetupFailed
from fleet.settings import CHECKOUT, Settings
from flows.runtime.former_defaults import keep_former_defaults
from flows.steps import standing_schedules

POOL_TYPE = "process"
AUTOMATION = "record failures"
RECORDER = "record-failure/record-failure"
# `python -m prefect.engine` without garbage collection during its imports, which is a fifth faster.
_ENGINE = (
    "import gc, runpy; gc.disable(); import prefect.flow_engine; gc.freeze(); gc.enable(); "
    "runpy.run_module('prefect.engine', run_name='__main__')"
)


def ensure_work_pool(settings: Settings) -> None:
    """Create the pool of process workers, or update its limit and command."""
    template = ProcessWorker.get_default_base_job_template()
    # With a fixed command, Prefect does not look for packages to install before each run.
    template["variables"]["properties"]["command"]["default"] = engine_command(settings)
    # A run may outlive its worker. With a pipe to it, the run would then die at its next line of
    # output, which Prefect has in the run's log anyway.
    template["variables"]["properties"]["stream_output"]["default"] = False
    with get_client(sync_client=True) as client:
        try:
            pool = client.read_work_pool(settings.work_pool)
        except ObjectNotFound:
            wanted = WorkPoolCreate(
                name=settings.work_pool,
                type=POOL_TYPE,
                base_job_template=template,
                concurrency_limit=settings.max_runs,
            )
            client.create_work_pool(wanted)
            return
        if (pool.base_job_template, pool.concurrency_limit) != (template, settings.max_runs):
            update = WorkPoolUpdate(base_job_template=template, concurrency_limit=settings.max_runs)
            client.update_work_pool(settings.work_pool, update)


def engine_command(settings: Settings) -> str:
    """The command that starts a run: through the fork server, or directly if that is down."""
    client = [sys.executable, "-I", "-S", str(CHECKOUT / "flows" / "runtime" / "fork_client.py")]
    return shlex.join([*client, str(engine_socket(settings)), sys.executable, "-c", _ENGINE])


def deploy(settings: Settings) -> None:
    """Deploy prefect.yaml and the catalogue; keep the user's pauses, limits and parameters.

    Raises SetupFailed with Prefect's output.
    """
    with get_client(sync_client=True) as client:
        before = client.read_deployments()
        for known in before:
            keep_former_defaults(client, known)
    try:
        _deploy_all(settings)
        with closing(RetryingPrefect(settings)) as prefect:
            for operation in deployed(settings.site).values():
                prefect.declare(deployment_of(operation))
            prefect.set_standing_schedule("backup-home", *cron_of(settings))
    finally:
        _restore(before)
    standing_schedules.update(settings, known={each.id for each in before})


def _restore(before: Sequence[DeploymentResponse]) -> None:
    """Restore the values that Prefect's `deploy` resets.

    Pauses first: if a schedule started before, the next `deploy` would not see it as paused.
    """
    with get_client(sync_client=True) as client:
        for known in before:
            kept = DeploymentUpdate(paused=known.paused)
            if known.global_concurrency_limit:
                kept.concurrency_limit = known.global_concurrency_limit.limit
            client.update_deployment(known.id, kept)
        for known in before:
            if not known.parameters:
                continue
            try:
                kept = DeploymentUpdate(parameters=known.parameters)
                client.update_deployment(known.id, kept)
            except httpx.HTTPStatusError as error:
                print(f"{known.name}: its parameters are no longer valid: {error}", file=sys.stderr)  # noqa: T201


def _deploy_all(settings: Settings) -> None:
    os.environ["MUSTER_WORK_POOL"] = settings.work_pool
    said = io.StringIO()
    # Prefect's own command, called in this process, because its imports take a second.
    arguments, sys.argv = sys.argv, ["prefect", "--no-prompt", "deploy", "--all"]
    try:
        with chdir(CHECKOUT), redirect_stdout(said), redirect_stderr(said):
            app()
        status: object = 0
    except SystemExit as end:
        status = end.code
    finally:
        sys.argv = arguments
    if status:
        raise SetupFailed(
            f"`prefect deploy --all` failed: {said.getvalue()[-2000:]}",
            remedy="Check that the Prefect server is running and prefect.yaml is valid.",
        )


def ensure_automation() -> None:
    """Create or update the automation that starts record-failure for each failed run."""
    with get_client(sync_client=True) as client:
        wanted = automation(client.read_deployment_by_name(RECORDER).id)
        known = client.read_automations_by_name(AUTOMATION)
        if not known:
            client.create_automation(wanted)
        elif _told(known[0]) != _told(wanted):
            client.update_automation(known[0].id, wanted)


def automation(recorder_id: UUID) -> AutomationCore:
    """The automation that starts record-failure for each deployed run that fails or crashes.

    The trigger matches the state type, because event names contain the state name, which can vary.
    Only deployed runs have a related deployment, and record-failure itself is excluded.
    """
    return AutomationCore(
        name=AUTOMATION,
        description="Writes to TODO.md the failures that no hook could.",
        trigger=EventTrigger(
            expect={"prefect.flow-run.*"},
            match=ResourceSpecification(
                {
                    "prefect.resource.id": "prefect.flow-run.*",
                    "prefect.state-type": ["FAILED", "CRASHED"],
                }
            ),
            match_related=ResourceSpecification(
                {
                    "prefect.resource.role": "deployment",
                    "prefect.resource.name": recorded(),
                }
            ),
            posture=Posture.Reactive,
            threshold=1,
        ),
        actions=[
            RunDeployment(
                source="selected",
                deployment_id=recorder_id,
                # A plain "{{ … }}" would be rendered as JSON, which an id is not.
                parameters={
                    "flow_run_id": {
                        "__prefect_kind": "jinja",
                        "template": "{{ flow_run.id }}",
                    }
                },
                job_variables=None,
            )
        ],
    )


def recorded() -> list[str]:
    """The names of the deployments whose failures are recorded: all except the recorder."""
    written = yaml.safe_load((CHECKOUT / "prefect.yaml").read_bytes())["deployments"]
    return sorted({*(each["name"] for each in written), *deployed()} - {"record-failure"})


def _told(automation: AutomationCore) -> dict[str, object]:
    """The fields of an automation that we set, without the ids that the server adds."""
    shown = automation.model_dump(mode="json", include={"description", "trigger", "actions"})
    shown["trigger"].pop("id", None)
    return shown
