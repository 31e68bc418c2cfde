"""Nomad's answers about jobs, read into our models. Pure."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from fleet.cluster.deployments import Deployment, JobState, Placement

ALIVE = ("pending", "running", "unknown")
"""The client statuses of an allocation that has not ended."""
# What goes wrong before or while a task runs, in Nomad's names.
_TROUBLES = (
    "Driver Failure",
    "Failed Artifact Download",
    "Setup Failure",
    "Failed Validation",
    "Terminated",
    "Alloc Unhealthy",
)
_ENDED = "Terminated"
# Nomad kills a task for many reasons. This one is a mistake in the job.
_KILLED, _MISTAKE = "Killing", "Template failed"
_TIMES = ("Deadline", "Time", "Timeout", "Interval", "Delay")
_SIGNS = {"Added": "+", "Deleted": "-", "Edited": "~"}
_WAITS_FOR_PERSON = "requires manual promotion"


def job_of(found: Mapping[str, Any]) -> JobState:
    """A job from Nomad's list."""
    groups = ((found.get("JobSummary") or {}).get("Summary") or {}).values()
    return JobState(
        name=found["ID"],
        status="scheduled" if found.get("Periodic") else found["Status"],
        running=sum(group["Running"] for group in groups),
        waiting=sum(group["Queued"] for group in groups),
    )


def models_of(job: Mapping[str, Any]) -> set[str]:
    """The language models named in the service metadata of a job's groups."""
    services = (service for group in job["TaskGroups"] for service in group["Services"] or ())
    return {model for each in services if (model := (each["Meta"] or {}).get("model"))}


def memory_of(allocations: Iterable[Mapping[str, Any]], besides: Collection[str]) -> Counter[str]:
    """The bytes of memory allocated on each machine, excluding the named jobs."""
    taken = Counter[str]()
    for each in allocations:
        if each["ClientStatus"] in ALIVE and each["JobID"] not in besides:
            tasks = each["AllocatedResources"]["Tasks"].values()
            taken[each["NodeName"]] += sum(task["Memory"]["MemoryMB"] for task in tasks) << 20
    return taken


def deployment_of(found: Mapping[str, Any]) -> Deployment:
    groups = (found.get("TaskGroups") or {}).values()
    tried = all(group["HealthyAllocs"] >= group["DesiredCanaries"] for group in groups)
    return Deployment(
        id=found["ID"],
        version=found["JobVersion"],
        status=found["Status"],
        note=found["StatusDescription"],
        healthy=sum(group["HealthyAllocs"] for group in groups),
        wanted=sum(group["DesiredTotal"] for group in groups),
        waits_for_person=tried and _WAITS_FOR_PERSON in found["StatusDescription"],
    )


def obstacles_of(failed: Mapping[str, Any] | None) -> tuple[str, ...]:
    """Describe each task group's placement failure in a sentence."""
    return tuple(
        Placement(
            evaluated=metric.get("NodesEvaluated") or 0,
            unfit=metric.get("ConstraintFiltered") or {},
            full=metric.get("DimensionExhausted") or {},
        ).sentence(group)
        for group, metric in (failed or {}).items()
    )


def troubles_of(events: Iterable[Mapping[str, Any]]) -> Iterator[tuple[str, bool]]:
    """Describe a task's failures, and whether it has exited so that its stderr is relevant."""
    for event in events:
        told = str(event.get("DisplayMessage") or event["Type"]).rstrip(".")
        if event["Type"] in _TROUBLES or (event["Type"] == _KILLED and _MISTAKE in told):
            yield told, event["Type"] == _ENDED


def changes(part: Mapping[str, Any], path: Sequence[str] = ()) -> Iterator[str]:
    """Format a job diff, one line per change. An added or deleted block is one line."""
    sign = _SIGNS.get(part.get("Type", ""))
    if sign is None:
        return
    here = (*path, name) if (name := part.get("Name") or part.get("ID")) else tuple(path)
    if sign != "~":
        yield f"{sign} {' › '.join(here)}"
        return
    for field in part.get("Fields") or ():
        if field["Type"] in _SIGNS:
            place = " › ".join((*here, field["Name"]))
            old, new = (_readable(field["Name"], field[when]) for when in ("Old", "New"))
            yield f"{_SIGNS[field['Type']]} {place}: {old} → {new}"
    for inner in ("Objects", "TaskGroups", "Tasks"):
        for each in part.get(inner) or ():
            yield from changes(each, here)


def _readable(name: str, value: str) -> str:
    """A value as people write it. Nomad counts times in nanoseconds."""
    if name.endswith(_TIMES) and value.isdigit():
        return f"{int(value) / 1e9:g} s"
    return value or "–"
