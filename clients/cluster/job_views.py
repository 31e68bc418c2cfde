"""Judge a job for the cluster's watch: by its instances, their checks, and the nodes. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from http import HTTPStatus

from clients.cluster.consul import HealthCheck
from clients.cluster.job_status import FINITE, ON_EVERY_MACHINE, Observed, Raw
from clients.cluster.nomad_responses import ALIVE, accepts_jobs
from clients.cluster.pinned_jobs import all_machines, lacking, machines_of
from clients.cluster.task_failures import failures_of, time_of
from fleet.cluster.jobs.deployments import CONTAINERS_CHECK, JobState
from fleet.cluster.jobs.model_names import is_split
from fleet.health.cluster_view import Job, Why
from standalone.base.remote_text import sanitize

EXPERT = "expert"
_FIRST_START = timedelta(minutes=10)
_RESTART = timedelta(seconds=40)
# An application that hangs looks like one that migrates, so its owner must hear of it some time.
_LONG_START = timedelta(hours=1)
_MODEL_RESTART = timedelta(minutes=15)
# For this long after a start, a passing check may still be that of the process before.
_STALE_CHECK = timedelta(seconds=10)
_RECOVERED = timedelta(minutes=1)
_CRASH_WINDOW = timedelta(minutes=30)
_BATCH_QUEUE = timedelta(minutes=30)
_TROUBLES: tuple[Why, ...] = ("failing", "unhealthy", "stuck", "slow")

Start = tuple[str, datetime]
"""An allocation's id, and the time of its last start."""


@dataclass(frozen=True)
class Context:
    """`checks` are Consul's, by allocation; None if they are unknown, or there is no Consul.

    Consul cannot see the `unseen` machines. `proven` starts have passed their checks before.
    `back_at` is when each machine last booted or came online.
    """

    nodes: Mapping[str, Raw]
    checks: Mapping[str, Sequence[HealthCheck]] | None = None
    unseen: Collection[str] = ()
    proven: Collection[Start] = ()
    expects_checks: bool = False
    back_at: Mapping[str, datetime | None] = field(default_factory=dict)


def view_of(job: Observed, state: JobState, context: Context) -> Job:
    """The job as the rules see it."""
    job = replace(job, allocations=[_if_lost(job, each, context) for each in job.allocations])
    has_ended = job.listed["Status"] == "dead"
    if state.type in FINITE:
        found = Job(state.name, "batch", _of_batch(job, state), machines=state.failed_on)
    else:
        found = _of_service(job, state, context)
    if found.why == "unplaced":
        found = _with_awaited(found, job, context)
    if found.why and is_split(state.name):
        found = _of_pool(found, job, context)
    return replace(found, has_ended=has_ended)


def passing_starts(job: Observed, context: Context) -> set[Start]:
    """The starts of running allocations that pass their checks now, or have done so before."""
    return {
        start
        for each in job.allocations
        if each["ClientStatus"] == "running"
        for start, checks in [(_start_of(each), (context.checks or {}).get(each["ID"]))]
        if start in context.proven
        or (checks and not _critical(checks) and abs(job.now - start[1]) > _STALE_CHECK)
    }


def failing_checks(job: Observed, context: Context) -> list[HealthCheck]:
    running = (each["ID"] for each in job.allocations if each["ClientStatus"] == "running")
    return [check for each in running for check in _critical((context.checks or {}).get(each, ()))]


def _if_lost(job: Observed, allocation: Raw, context: Context) -> Raw:
    """An instance that cannot move is lost as soon as its machine is, even before Nomad says so."""
    is_down = context.nodes.get(allocation["NodeName"], {}).get("Status") == "down"
    if not is_down or allocation["ClientStatus"] not in ALIVE or job.spec["Type"] != "service":
        return allocation
    group = _group_of(job, allocation)
    is_bound = group.get("Volumes") or any(machines_of(group)) or any(machines_of(job.spec))
    return {**allocation, "ClientStatus": "complete"} if is_bound else allocation


def _group_of(job: Observed, allocation: Raw) -> Raw:
    return next((g for g in job.spec["TaskGroups"] if g["Name"] == allocation["TaskGroup"]), {})


def _of_batch(job: Observed, state: JobState) -> Why:
    if state.is_stopped:
        return ""
    if state.is_failing:
        return "failing"
    waiting = [run for run in job.runs if run["Status"] == "pending"] or [job.listed]
    is_nowhere = state.health == "pending" and not state.wanted
    has_waited = job.now - time_of(waiting[0]["SubmitTime"]) > _BATCH_QUEUE
    if (state.waiting or is_nowhere) and has_waited and not state.allocations:
        return "unplaced"
    return "starting" if state.health in {"pending", "running"} else ""


def _of_service(job: Observed, state: JobState, context: Context) -> Job:
    is_model = any(EXPERT in _consul_services(group) for group in job.spec["TaskGroups"])
    found = Job(state.name, "model" if is_model else "service", wanted=state.wanted)
    if state.health == "dead":
        return found
    failing = job.failing()
    live = [
        (each, _of_instance(job, each, failing, context, is_model=is_model))
        for each in filter(_is_live, job.allocations)
    ]
    ended = [(each, "failing") for each in failing if each["ClientStatus"] not in ALIVE]
    up = {job.instance(each) for each, why in live if not why}
    starting = {job.instance(each) for each, why in live if why == "starting"} - up
    found = replace(found, up=min(len(up), state.wanted))
    if len(up) >= max(state.wanted, 1):
        return found
    for trouble in _TROUBLES:
        own = (each for each, why in (*live, *ended) if why == trouble)
        if machines := {sanitize(e["NodeName"]) for e in own if job.instance(e) not in up}:
            return replace(found, why=trouble, machines=tuple(sorted(machines)))
    if len(up | starting) >= max(state.wanted, 1):
        return replace(found, why="starting")
    is_lost = any(not accepts_jobs(node) for node in _former_nodes(job, context))
    is_unplaced = state.waiting or not state.wanted or is_lost
    return replace(found, why="unplaced" if is_unplaced else "missing")


def _of_pool(found: Job, job: Observed, context: Context) -> Job:
    """A pool answers only as a whole, and its first machine fails whenever a part is missing."""
    found, machines = replace(found, up=0), all_machines(job.spec)
    able = {name for name, node in context.nodes.items() if accepts_jobs(node)}
    if missing := lacking(job.spec, able):
        return replace(found, why="unplaced", machines=tuple(sorted(missing)), is_bound=True)
    arrivals = [time_of(each["CreateTime"]) for each in job.allocations if _is_live(each)]
    arrivals += filter(None, (context.back_at.get(name) for name in machines))
    is_loading = any(abs(job.now - at) < _MODEL_RESTART for at in arrivals)
    return replace(found, why="starting") if is_loading and found.why != "unplaced" else found


def _of_instance(
    job: Observed, allocation: Raw, failing: Sequence[Raw], context: Context, *, is_model: bool
) -> Why:
    group = _group_of(job, allocation)
    start, verdict = _start_of(allocation), allocation.get("DeploymentStatus") or {}
    age = abs(job.now - time_of(allocation["CreateTime"]))
    is_proven = start in context.proven or bool(
        verdict.get("Healthy") and datetime.fromisoformat(verdict["Timestamp"]) > start[1]
    )
    # Nomad judges a new instance of a service by its `healthy_deadline`.
    deadline = timedelta(seconds=(group.get("Update") or {}).get("HealthyDeadline", 0) / 1e9)
    is_new = verdict.get("Healthy") is None and age < max(deadline, _FIRST_START)
    is_restarting = abs(job.now - start[1]) < (_MODEL_RESTART if is_model else _RESTART)
    retries = _failed_before(job, allocation) if age < _RECOVERED else 0
    same = (job.instance(allocation), allocation["JobVersion"])
    is_crashing = retries > 1 or any((job.instance(e), e["JobVersion"]) == same for e in failing)
    # The parts of a split model exit until all of them are there.
    if is_crashing and not (is_model and is_new and not retries):
        return "failing" if retries or not _was_rebooted(allocation, context) else "starting"
    why = _symptom(allocation, group, context)
    if why == "unhealthy" and allocation["NodeName"] in context.unseen:
        return why
    answers = set(map(_answer_of, (context.checks or {}).get(allocation["ID"], ())))
    if why == "unhealthy" and HTTPStatus.TOO_EARLY in answers:
        return "slow" if abs(job.now - start[1]) > _LONG_START else "starting"
    has_failed = HTTPStatus.INTERNAL_SERVER_ERROR in answers
    is_early = not (is_proven or has_failed) and (is_new or is_restarting)
    return "starting" if (why and is_early) or (not why and retries) else why


def _answer_of(check: HealthCheck) -> int:
    """An application's task answers 425 while its start is only slow, 503 while it may still
    succeed, and then 500.
    """
    found = re.search(r": (\d{3}) ", check.output.partition(" Output: ")[0])
    return int(found[1]) if found and check.name == CONTAINERS_CHECK else 0


def _was_rebooted(allocation: Raw, context: Context) -> bool:
    """Whether it has failed only once since its machine's boot, which ends every task."""
    back_at, times = (
        context.back_at.get(allocation["NodeName"]),
        [e.at for e in failures_of(allocation)],
    )
    return back_at is not None and sum(at > back_at for at in times) <= 1 < len(times)


def _symptom(allocation: Raw, group: Raw, context: Context) -> Why:
    if allocation["ClientStatus"] != "running":
        return "stuck"
    if not (services := _consul_services(group)):
        return ""
    is_model = EXPERT in services
    if allocation["NodeName"] in context.unseen:  # callers find a model only through Consul
        return "unhealthy" if is_model else "starting"
    if context.checks is None:
        return "starting" if context.expects_checks else ""
    checks = context.checks.get(allocation["ID"], ())
    return "unhealthy" if _critical(checks) or (is_model and not checks) else ""


def _failed_before(job: Observed, allocation: Raw) -> int:
    """How many of this instance's allocations have failed lately, in the same version."""
    same = (job.instance(allocation), allocation["JobVersion"], "failed")
    return sum(
        (job.instance(each), each["JobVersion"], each["ClientStatus"]) == same
        and job.now - time_of(each["ModifyTime"]) < _CRASH_WINDOW
        for each in job.allocations
    )


def _with_awaited(found: Job, job: Observed, context: Context) -> Job:
    """Add the machines that an unplaced job is bound to, or else those where it ran."""
    placed = Counter(e["TaskGroup"] for e in job.allocations if _is_live(e))
    groups = [g for g in job.spec["TaskGroups"] if placed[g["Name"]] < g["Count"]]
    volumes = [
        {name for name, node in context.nodes.items() if source in (node.get("HostVolumes") or ())}
        for group in groups
        for source in (each["Source"] for each in (group.get("Volumes") or {}).values())
    ]
    pinned = {name for part in (job.spec, *groups) for name in machines_of(part)}
    bound = pinned or {name for holders in volumes for name in holders}
    everywhere = context.nodes.values() if job.spec["Type"] in ON_EVERY_MACHINE else ()
    former = {node["Name"] for node in (*_former_nodes(job, context), *everywhere)}
    has_data = any(
        holders and not any(accepts_jobs(context.nodes[name]) for name in holders)
        for holders in volumes
    )
    return replace(
        found,
        machines=tuple(sorted(bound or former)),
        is_bound=bool(pinned or volumes),
        has_data=has_data and found.kind != "model",
        is_overlooked=bool(bound)
        and all(n in context.nodes and accepts_jobs(context.nodes[n]) for n in bound),
    )


def _former_nodes(job: Observed, context: Context) -> list[Raw]:
    """The nodes where the instances that do not run now ran last."""
    ended = (each for each in job.current() if not _is_live(each))
    return [context.nodes[each["NodeName"]] for each in ended if each["NodeName"] in context.nodes]


def _is_live(allocation: Raw) -> bool:
    is_alive = allocation["ClientStatus"] in {"pending", "running"}
    return is_alive and allocation["DesiredStatus"] == "run"


def _start_of(allocation: Raw) -> Start:
    tasks = (allocation.get("TaskStates") or {}).values()
    times = (task.get(key) for task in tasks for key in ("StartedAt", "LastRestart"))
    started = map(datetime.fromisoformat, filter(None, times))
    return allocation["ID"], max([time_of(allocation["CreateTime"]), *started])


def _consul_services(group: Raw) -> set[str]:
    parts = (group, *(group.get("Tasks") or ()))
    services = (each for part in parts for each in part.get("Services") or ())
    return {each["Name"] for each in services if each.get("Provider") != "nomad"}


def _critical(checks: Sequence[HealthCheck]) -> list[HealthCheck]:
    return [each for each in checks if each.status == "critical"]
