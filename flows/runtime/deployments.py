"""The work pool, the deployments and the automation on the Prefect server."""

import shlex
import sys
from collections.abc import Collection, Sequence
from contextlib import closing
from typing import Any
from uuid import UUID

import yaml
from prefect.client.orchestration import get_client
from prefect.client.schemas.actions import WorkPoolCreate, WorkPoolUpdate
from prefect.events.actions import RunDeployment
from prefect.events.schemas.automations import AutomationCore, EventTrigger, Posture
from prefect.events.schemas.events import ResourceSpecification
from prefect.exceptions import ObjectNotFound
from prefect.flows import load_flow_from_entrypoint
from prefect.utilities.callables import parameter_schema
from prefect.workers.process import ProcessWorker

from catalogue.deployments import deployment_of
from catalogue.entries import deployed
from clients.errors import Conflict
from clients.prefect.client import RetryingPrefect
from clients.prefect.environment import engine_socket
from fleet.backups.schedule import cron_of
from fleet.backups.standing_schedules import have_work
from fleet.home.settings import Settings
from flows.runtime import prefect_deploy, standing_schedules
from flows.runtime.former_defaults import keep_former_defaults
from standalone.base.product import PRODUCT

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
    client = [sys.executable, "-I", "-S", str(PRODUCT / "flows" / "runtime" / "fork_client.py")]
    return shlex.join([*client, str(engine_socket(settings)), sys.executable, "-c", _ENGINE])


def deploy(settings: Settings) -> None:
    """Deploy what has changed in prefect.yaml and the catalogue, and the site's own entries.

    The owner's pauses, limits, parameters and schedules stay. `prefect deploy` would reset them.
    """
    with get_client(sync_client=True) as client:
        before = client.read_deployments()
        for known in before:
            keep_former_defaults(client, known)
    with_parameters = {each.name for each in before if each.parameters}
    own, standing = prefect_deploy.project_of(settings.site), have_work(settings)
    replaced = prefect_deploy.names_in(own)
    listed = [each for each in _listed() if each["name"] not in replaced]
    wanted = [*map(fields_of, listed), *map(deployment_of, deployed(settings.site).values())]
    with closing(RetryingPrefect(settings)) as prefect:
        for fields in wanted:
            name = fields["name"]
            # The server does the work, so only this output shows `up` that there is progress.
            print(f"deploying {name}")  # noqa: T201
            try:
                prefect.declare(fields, paused=name in standing)
            except Conflict as error:
                if name not in with_parameters:
                    raise
                prefect.declare(fields | {"parameters": {}})
                print(f"{name}: its parameters are no longer valid: {error}", file=sys.stderr)  # noqa: T201
        for name, cron in (_crons(listed) | {"backup-home": cron_of(settings)}).items():
            prefect.set_standing_schedule(name, *cron, create=True)
    standing_schedules.update(settings)
    if replaced:
        prefect_deploy.run(settings, own)


def fields_of(entry: dict[str, Any]) -> dict[str, Any]:
    """An entry of prefect.yaml as Prefect's API takes it, without its pool and schedule."""
    flow = load_flow_from_entrypoint(entry["entrypoint"], use_placeholder_flow=False)
    return {
        "description": flow.description,
        "version": flow.version,
        "parameter_openapi_schema": parameter_schema(flow).model_dump(
            mode="json", exclude_unset=True
        ),
        **{key: value for key, value in entry.items() if key not in {"work_pool", "schedules"}},
    }


def _crons(listed: Sequence[dict[str, Any]]) -> dict[str, tuple[str, str]]:
    return {
        entry["name"]: (schedule["cron"], schedule["timezone"])
        for entry in listed
        for schedule in entry.get("schedules", ())
    }


def _listed() -> list[dict[str, Any]]:
    return yaml.safe_load((PRODUCT / "prefect.yaml").read_bytes())["deployments"]


def ensure_automation(settings: Settings) -> None:
    """Create or update the automation that starts record-failure for each failed run."""
    with get_client(sync_client=True) as client:
        own = prefect_deploy.names_in(prefect_deploy.project_of(settings.site))
        wanted = automation(client.read_deployment_by_name(RECORDER).id, own)
        known = client.read_automations_by_name(AUTOMATION)
        if not known:
            client.create_automation(wanted)
        elif _told(known[0]) != _told(wanted):
            client.update_automation(known[0].id, wanted)


def automation(recorder_id: UUID, own: Collection[str] = ()) -> AutomationCore:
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
                    "prefect.resource.name": sorted({*recorded(), *own}),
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
    listed = (each["name"] for each in _listed())
    return sorted({*listed, *deployed()} - {"record-failure"})


def _told(automation: AutomationCore) -> dict[str, object]:
    """The fields of an automation that we set, without the ids that the server adds."""
    shown = automation.model_dump(mode="json", include={"description", "trigger", "actions"})
    shown["trigger"].pop("id", None)
    return shown
