"""Change the cluster's Nomad jobs. Policies use the `*-expert` names, which fit any job."""

from pathlib import Path
from typing import Annotated

from catalogue.applications.lifecycle import going_back
from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Cluster, ClusterSteps, Risk, operation, refusal
from catalogue.parameters import Arg, Pinned
from fleet.base.messages import Text, paragraphs
from standalone.base.errors import InvalidRequest

_NAME = r"[^\x00-\x1f\x7f]{1,200}"
JobName = Annotated[str, Arg("The job.", example="web", pattern=_NAME)]
Count = Annotated[int, Arg("How many instances.", example="2")]
Group = Annotated[
    str | None, Arg("The task group, if the job has several.", example="main", pattern=_NAME)
]
Meta = Annotated[dict[str, str], Arg("The meta values of a parameterized job.")]
_PAYLOAD = "A text for a parameterized job. On the command line, the file that holds it."


def _text_of(path: str) -> str:
    try:
        with Path(path).open(encoding="utf-8", newline="") as file:
            return file.read(1 << 20)  # more than a payload may have
    except (OSError, ValueError) as error:
        raise InvalidRequest(f"The payload cannot be read: {error}") from None


Payload = Annotated[str, Arg(_PAYLOAD, pattern=r"(?s).{0,16384}", read=_text_of)]


@operation(
    "job stop", name="stop-expert", tool="flow_stop_expert", button="on", inverse="start_job"
)
def stop_job(cluster: Cluster, name: JobName) -> ClusterSteps:
    """Stop an application or another job, and its runs. It can be started again."""
    job = cluster.job(name)
    if job.is_stopped and not job.allocations:
        actor = yield Change(Text("job-stays-stopped", job=job.name))
        return actor.result(job.name, "job-already-stopped")
    machines = ", ".join(sorted({each.machine for each in job.allocations}))
    key = "application-will-be-stopped" if job.is_application else "job-will-stop"
    preview = Text(key, job=job.name, count=len(job.allocations), machines=machines)
    actor = yield Change(preview, Disturbance(jobs=(job.name,)))
    actor.step(
        "stop job", lambda: cluster.jobs(lambda jobs: jobs.stop(name, keep=True)), retry=True
    )
    actor.wait_for_stop(job.name, lambda now: not now.allocations)
    kind = "application" if job.is_application else ""
    undo = None if job.is_stopped else {}
    return actor.result(job.name, "job-stopped", detail=kind, undo=undo)


@operation("job start", button="off", inverse="flow_stop_expert")
def start_job(cluster: Cluster, name: JobName) -> ClusterSteps:
    """Start a stopped job again, as it was."""
    state = cluster.job(name)
    name, deployment = state.name, None
    if state.is_stopped:
        job = cluster.jobs(lambda jobs: jobs.unstopped(name))
        plan = cluster.jobs(lambda jobs: jobs.plan(job))
        said = Text("job-will-start", job=name)
        if displaced := _displaced(cluster, name) if plan.obstacles else []:
            actor = yield Change(paragraphs([said, *displaced]))
            actor.application(name).make_room()
        else:
            _require_room(cluster, name, plan.obstacles)
            actor = yield Change(said)
        deployment = actor.change_job(name, "start job", lambda jobs: jobs.register(job, plan))
    elif state.health == "dead":
        raise refusal("job-is-scaled-to-zero", job=name)
    elif state.is_down:
        actor = yield Change(Text("adoption-will-reschedule", job=name))
        deployment = actor.change_job(name, "reschedule job", lambda jobs: jobs.start_again(name))
    else:
        actor = yield Change(Text("job-stays-started", job=name))
        actor.follow_job(name)
    if deployment and deployment.waits_for_person:
        return actor.result(name, "job-awaits-promotion", detail=deployment.id)
    outcome = "job-started" if state.is_stopped or state.is_down else "job-was-started"
    undo = {} if state.is_stopped else None
    count = 0 if state.is_application else cluster.job(name).running
    return actor.result(name, outcome, count=count, undo=undo)


@operation(
    "job scale",
    name="scale-expert",
    tool="flow_scale_expert",
    button="on",
    inverse="flow_scale_expert",
)
def scale_job(cluster: Cluster, name: JobName, count: Count, group: Group = None) -> ClusterSteps:
    """Set the number of instances of a job, until its next deployment."""
    job = cluster.job(name)
    group = job.group_to_scale(count, group)
    before, latest = job.groups[group], cluster.jobs(lambda jobs: jobs.latest(job.name))
    deploying = latest.id if latest and latest.is_active else None
    if deploying and count != before:
        raise refusal("job-is-deploying", job=job.name)
    if count > before:
        plan = cluster.jobs(lambda jobs: jobs.plan(jobs.scaled(name, count, group)))
        _require_room(cluster, job.name, plan.obstacles)
    preview = Text("job-will-scale", job=job.name, group=group, before=before, count=count)
    actor = yield Change(preview, Disturbance(jobs=() if count else (job.name,)))
    actor.change_job(
        job.name, "scale job", lambda jobs: deploying or jobs.scale(name, count, group)
    )
    is_per_machine = job.type == "system" and count > 0
    job = actor.wait_for_stop(job.name, lambda now: is_per_machine or now.instances(group) <= count)
    undo = None if count == before else {"count": before, "group": group}
    return actor.result(job.name, "job-scaled", detail=group, count=job.instances(group), undo=undo)


@operation(
    "job rollback",
    name="roll-back-expert",
    tool="flow_roll_back_expert",
    needs=("restic",),
    button="on",
    risk_for=lambda exact: Risk.DESTRUCTIVE if exact.get("backup") else Risk.WRITE,
    asks=lambda exact: bool(exact.get("backup")),
    challenge=lambda exact: exact.get("name"),
)
def roll_back_job(cluster: Cluster, name: JobName, backup: Pinned = "") -> ClusterSteps:
    """Roll a job back to its previous stable version.

    A Compose application also gets back the data that it had then.
    """
    name = (job := cluster.job(name)).name
    if job.is_application:
        return (yield from going_back(cluster, name, backup))
    present, earlier = cluster.jobs(lambda jobs: jobs.rollback_versions(name))
    preview = Text("job-will-roll-back", job=name, present=present, earlier=earlier)
    actor = yield Change(preview, pins={"name": name})
    deployment = actor.change_job(name, "roll back job", lambda jobs: jobs.roll_back(name))
    if deployment and deployment.waits_for_person:
        return actor.result(name, "job-awaits-promotion", detail=deployment.id)
    running = cluster.job(name).running
    return actor.result(name, "job-rolled-back", detail=str(earlier), count=running)


@operation("job restart", tool="flow_restart_job", rolling=True, button="on")
def restart_job(cluster: Cluster, name: JobName) -> ClusterSteps:
    """Restart a job's instances, one at a time."""
    job = cluster.job(name)
    if job.type not in {"service", "system"} or job.is_stopped or not job.allocations:
        raise refusal("job-nothing-to-restart", job=job.name)
    key = "application-will-be-restarted" if job.is_application else "job-will-restart"
    actor = yield Change(Text(key, job=job.name, count=len(job.allocations)))
    count = actor.replace_instances(job.name)
    return actor.result(job.name, "job-restarted", count=0 if job.is_application else count)


@operation("job dispatch", tool="flow_dispatch_job")
def dispatch_job(
    cluster: Cluster,
    name: JobName,
    meta: Meta = {},  # noqa: B006 - never written
    payload: Payload = "",
) -> ClusterSteps:
    """Dispatch a parameterized job, or run a periodic or batch job now."""
    job = cluster.jobs(lambda jobs: jobs.find(name))
    job.check_dispatch(meta, payload)
    name = job.state().name
    actor = yield Change(Text("job-will-dispatch", job=name))
    run = actor.step(
        "dispatch job", lambda: cluster.jobs(lambda j: j.dispatch(name, meta, payload))
    )
    actor.follow_job(run)
    is_complete = cluster.job(run).health == "complete"
    return actor.result(name, "job-run-complete" if is_complete else "job-run-started", detail=run)


def _displaced(cluster: Cluster, name: str) -> list[Text]:
    """What an application's start does to a pooled model that has taken its memory meanwhile."""
    from catalogue.applications.previews.placing import volume_of  # noqa: PLC0415
    from catalogue.models.previews import pool_room  # noqa: PLC0415 - slow

    volume = volume_of(cluster, name)
    return list(pool_room.notes(cluster, [name], volume.machine)) if volume else []


def _require_room(cluster: Cluster, name: str, obstacles: tuple[str, ...]) -> None:
    from fleet.cluster import drains  # noqa: PLC0415 - slow
    from fleet.machines.operations.power import sleepers  # noqa: PLC0415 - slow

    fleet = cluster.fleet
    # A job that waits wakes the sleeping machines.
    if obstacles and not (sleepers(fleet) or drains.in_progress(cluster.settings, fleet)):
        raise refusal("job-cannot-be-placed", job=name, why=" ".join(obstacles))
