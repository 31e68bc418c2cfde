"""Deploy a job file."""

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

from catalogue.disturbance import Disturbance
from catalogue.flow_entries import FromCommand, PinnedFlag, flow_entry
from catalogue.operation import Change, Cluster, Risk, Values, refusal
from catalogue.parameters import FILLED_IN, Arg, Pinned
from fleet.base.messages import Text, Worded, paragraphs
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from fleet.applications.job_files import JobFile
    from fleet.cluster.jobs.deployments import Plan
    from fleet.home.settings import Settings
    from fleet.machines.records import Machine

_NAME = Arg(
    "A job file in the site's folder `nomad`, without its ending, or one of Muster's own.",
    pattern=r"[^\x00-\x1f\x7f]{1,200}",
)
_VARIABLES = Arg(
    "Values for the job's HCL variables, and for a template's `[[ ]]` variables.",
    schema={"type": "object", "additionalProperties": {"type": ["string", "number", "boolean"]}},
)


def _stage(settings: Settings, values: Values) -> None:
    """The flow reads a job of the site folder itself."""
    from fleet.applications import job_files  # noqa: PLC0415 - slow

    if values.get("planned"):
        job_files.stage(settings.home, values["planned"]()[0])
    elif values.get("draft"):
        job_files.stage(settings.home, job_files.draft(settings.home, values["draft"]))


@flow_entry(
    "job deploy",
    *("name", "variables", "digest", "detach", "accept"),
    *("create_cluster", "backup_on", "copy_on", "basis", "keeps_nomad"),
    asks=True,
    stage=_stage,
    needs=("restic",),
    risk_for=lambda exact: Risk.DESTRUCTIVE if exact.get("as_root") else Risk.WRITE,
    challenge=lambda exact: exact.get("name"),
)
def deploy_expert(
    cluster: Cluster,
    name: Annotated[str, _NAME],
    *,
    variables: Annotated[dict[str, Any] | None, _VARIABLES] = None,
    detach: Annotated[bool, Arg("Only register the job, also if it cannot be placed yet.")] = False,
    draft: Annotated[str, Arg(FILLED_IN, pattern="[0-9a-f]{32}")] = "",
    create_cluster: Annotated[bool | None, Arg(FILLED_IN)] = None,
    backup_on: Annotated[str, Arg(FILLED_IN)] = "",
    copy_on: Annotated[str, Arg(FILLED_IN)] = "",
    no_backup: Annotated[bool, Arg("Only if the user declines to set up backups.")] = False,
    digest: Pinned = "",
    keeps_nomad: PinnedFlag = False,
    as_root: PinnedFlag = False,
    planned: FromCommand = None,
) -> Change:
    """Run a draft or a job of the site folder on the cluster, or its new version."""
    from catalogue.applications.previews import first_application  # noqa: PLC0415 - slow
    from catalogue.applications.previews.deploying import job_file, review  # noqa: PLC0415
    from fleet.cluster.jobs.deployments import SetUp  # noqa: PLC0415

    del detach, as_root, keeps_nomad
    del digest  # a caller's digest could select a job that was approved earlier
    set_up = SetUp(create_cluster=bool(create_cluster), backup_on=backup_on, copy_on=copy_on)
    if not (planned or create_cluster or cluster.settings.nomad_url):
        cluster.require_members()
    pins: dict[str, Any] = {}
    try:
        file = planned()[0] if planned else job_file(cluster, name, variables or {}, draft)
        pins["digest"] = file.digest
        wanted = set_up
        if file.application and not (planned or no_backup or backup_on or copy_on):
            wanted = first_application.offer(cluster, create_cluster=set_up.create_cluster)
        file, plan = (
            planned() if planned else review(cluster.settings, cluster.fleet, file, set_up=wanted)
        )
    except MusterError as error:
        if planned or draft or set_up.arguments:
            raise
        # An agent on the cluster has no site folder. The flow asks the guard again.
        return Change(Text("approval-preview-failed", reason=error), pins=pins, job="")
    if planned or draft:  # the title and the policy go by the name
        pins |= {"name": plan.job} | ({} if variables is None else {"variables": {}})
    if set_up.arguments.keys() - plan.set_up.arguments.keys():  # the preview would not show it
        raise refusal("application-set-up-outdated")
    pins |= plan.set_up.arguments
    if file.application and file.application.is_root:
        pins["as_root"] = True
    preview = Worded(partial(_preview, cluster, file, plan))
    loses_data = plan.unmounted or plan.discards
    machine = file.application.machine if file.application and loses_data else ""
    disturbs = Disturbance(
        interrupts=plan.ends, abandons=plan.unmounted, discards=plan.discards, machine=machine
    )
    change = Change(preview, disturbs, pins=pins, job=plan.job, may_create=bool(planned or draft))
    if file.application and not (plan.index or plan.obstacles):
        host = cluster.machine(file.application.machine)
        return _with_new_volume(cluster, change, plan.job, host)
    return change


def _with_new_volume(cluster: Cluster, change: Change, job: str, machine: Machine) -> Change:
    """Pin that Nomad keeps running, or else declare its restart so that the guard checks it."""
    from catalogue.applications.previews.placing import restarts_nomad  # noqa: PLC0415 - slow
    from fleet.cluster import servers  # noqa: PLC0415

    if not restarts_nomad(cluster, job, machine):
        return replace(change, pins={**change.pins, "keeps_nomad": True})
    count = sum(map(servers.is_server, cluster.fleet))
    if servers.is_server(machine) and servers.failure_tolerance(count):
        return replace(change, others={machine.name: Disturbance(restarts=("nomad",))})
    return change


def _preview(cluster: Cluster, file: JobFile, plan: Plan, language: str) -> str:
    """A long diff is cut off, so the warnings come first."""
    from catalogue.applications.previews.placing import summary  # noqa: PLC0415 - slow

    key, notes = "job-will-deploy", plan.sentences[len(plan.changes) :]
    if file.application:
        key, plan = "compose-will-deploy", plan.translations.get(language, plan)
        warnings = (Text("compose-warning", text=each) for each in (*file.warnings, *plan.warnings))
        shown = summary(cluster.settings, file.application).text(language)
        notes = [shown, *warnings, *plan.obstacles]
    return paragraphs([Text(key, job=plan.job, index=plan.index), *notes, *plan.diff]).to(language)
