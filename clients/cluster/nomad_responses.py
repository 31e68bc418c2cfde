"""Parse Nomad's job API responses into Muster's models. Pure."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from fleet.cluster.deployments import Allocation, Capacity, Deployment, JobState, Placement
from fleet.remote_text import sanitize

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


def job_of(found: Mapping[str, Any], allocations: Iterable[Mapping[str, Any]] = ()) -> JobState:
    """Parse an entry of Nomad's job list."""
    groups = ((found.get("JobSummary") or {}).get("Summary") or {}).values()
    return JobState(
        name=found["ID"],
        status="scheduled" if found.get("Periodic") else found["Status"],
        running=sum(group["Running"] for group in groups),
        waiting=sum(group["Queued"] for group in groups),
        allocations=tuple(
            allocation_of(each)
            for each in allocations
            if each["JobID"] == found["ID"] and each["ClientStatus"] in ALIVE
        ),
    )


def allocation_of(found: Mapping[str, Any]) -> Allocation:
    """Parse an entry of Nomad's allocation list, requested with resources included."""
    resources = found.get("AllocatedResources") or {}
    ports = (resources.get("Shared") or {}).get("Ports") or ()
    return Allocation(
        id=found["ID"],
        machine=sanitize(found["NodeName"]),
        group=found["TaskGroup"],
        status=found["ClientStatus"],
        tasks=tuple(resources.get("Tasks") or ()),
        addresses={port["Label"]: _address(port["HostIP"], port["Value"]) for port in ports},
    )


def _address(host: str, port: int) -> str:
    return sanitize(f"[{host}]:{port}" if ":" in host else f"{host}:{port}")


def capacity_of(node: Mapping[str, Any], allocations: Iterable[Mapping[str, Any]]) -> Capacity:
    """Return a node's allocatable CPU and memory, and how much its live allocations use."""
    total, reserved = node["NodeResources"], node.get("ReservedResources") or {}
    tasks = [
        task
        for each in allocations
        if each["NodeID"] == node["ID"] and each["ClientStatus"] in ALIVE
        for task in each["AllocatedResources"]["Tasks"].values()
    ]
    return Capacity(
        machine=sanitize(node["Name"]),
        cpu_mhz=_cpu(total) - _cpu(reserved),
        cpu_used_mhz=sum(map(_cpu, tasks)),
        memory_bytes=_memory(total) - _memory(reserved),
        memory_used_bytes=sum(map(_memory, tasks)),
    )


def _cpu(resources: Mapping[str, Any]) -> int:
    return resources.get("Cpu", {}).get("CpuShares", 0)


def _memory(resources: Mapping[str, Any]) -> int:
    return resources.get("Memory", {}).get("MemoryMB", 0) << 20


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
            taken[each["NodeName"]] += sum(map(_memory, tasks))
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
    """Yield (message, exited) for each task failure; stderr is relevant only after an exit."""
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
    """Format a value for display. Nomad reports durations in nanoseconds."""
    if name.endswith(_TIMES) and value.isdigit():
        return f"{int(value) / 1e9:g} s"
    return value or "–"
