"""Parse Nomad's job API responses into Muster's values. Pure."""

import difflib
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from fleet.cluster.jobs import placement_failures
from fleet.cluster.jobs.deployments import HEALTH_PORT, Allocation, Capacity, Deployment
from fleet.cluster.jobs.placement_failures import Cause, Holder, Host, Needs
from fleet.cluster.jobs.variables import is_secret_name
from standalone.base.redaction import MASK
from standalone.base.remote_text import sanitize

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
KILLED = "137"
"""The exit code after SIGKILL, which usually means out of memory."""
ON_PURPOSE = {"Killing", "Restart Signaled", "Signaling"}
"""After these events, Nomad itself ends the task."""
# Colour codes, and control characters other than tab and newline.
_CONTROL = re.compile(r"\x1b\[[0-9;]*[A-Za-z]|[\x00-\x08\x0b-\x1f\x7f-\x9f]")
_LONGEST_TROUBLE = 1000
_TIMES = ("Deadline", "Time", "Timeout", "Interval", "Delay", "Splay", "Stagger")
# Nomad 1.6 also omits `Migrate`.
_UNLISTED = ("Spreads", "Lifecycle", "CSIPluginConfig", "Migrate")
_SIGNS = {"Added": "+", "Deleted": "-", "Edited": "~"}
_WAITS_FOR_PERSON = "requires manual promotion"


def name_of(found: Mapping[str, Any], key: str = "ID") -> str:
    """A job's name in Muster: its ID, with `@NAMESPACE` outside of the default namespace."""
    namespace = found.get("Namespace") or "default"
    return found.get(key, "") if namespace == "default" else f"{found.get(key, '')}@{namespace}"


def printable(data: bytes) -> str:
    """Convert a job's output to text without terminal control characters."""
    return _CONTROL.sub("", data.decode("utf-8", "replace"))


def warnings_of(text: str | None) -> tuple[str, ...]:
    """Split one of Nomad's lists of warnings or errors: "2 warnings:\\n\\n* …"."""
    first, *listed = re.split(r"\n\s*\* ", text or "")
    return tuple(" ".join(each.split()) for each in listed or [first] if each.strip())


def allocation_of(found: Mapping[str, Any]) -> Allocation:
    """Parse an entry of Nomad's allocation list, requested with resources included."""
    resources = found.get("AllocatedResources") or {}
    ports = (resources.get("Shared") or {}).get("Ports") or ()
    ports = [each for each in ports if each["Label"] != HEALTH_PORT]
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


def volumes_of(job: Mapping[str, Any]) -> tuple[str, ...]:
    """The names of the host volumes that a job asks for."""
    asked = (v for g in job.get("TaskGroups") or () for v in (g.get("Volumes") or {}).values())
    return tuple(sorted({each.get("Source") or "" for each in asked if each.get("Type") != "csi"}))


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
        progress_seconds=max((g.get("ProgressDeadline") or 0 for g in groups), default=0) / 1e9,
    )


def causes_in(
    job: Mapping[str, Any], failed: Mapping[str, Any], nodes: Sequence[Mapping[str, Any]]
) -> list[Cause]:
    """Explain a job's `FailedTGAllocs`, given all nodes.

    Nomad reports no failure for a system job whose datacenter or node pool is empty.
    """
    hosts, causes = [_host_of(node) for node in nodes if accepts_jobs(node)], list[Cause]()
    for group in job.get("TaskGroups") or ():
        needs, metric = _needs_of(job, group, nodes), failed.get(group["Name"])
        if metric is None and not job["Type"].startswith("sys"):
            continue
        if cause := placement_failures.out_of_scope(needs, hosts):
            causes.append(cause)
        elif metric is not None:
            keys = ("DimensionExhausted", "ConstraintFiltered")
            reasons = {why: n for key in keys for why, n in (metric.get(key) or {}).items()}
            causes += placement_failures.causes_of(needs, hosts, reasons or {"in use": len(hosts)})
    return causes


def accepts_jobs(node: Mapping[str, Any]) -> bool:
    return (node["Status"], node["SchedulingEligibility"]) == ("ready", "eligible")


def _host_of(node: Mapping[str, Any]) -> Host:
    drivers = (node.get("Drivers") or {}).items()
    return Host(
        datacenter=sanitize(node["Datacenter"]),
        pool=node.get("NodePool") or "default",
        drivers=frozenset(name for name, each in drivers if each["Detected"] and each["Healthy"]),
    )


def _needs_of(
    job: Mapping[str, Any], group: Mapping[str, Any], nodes: Sequence[Mapping[str, Any]]
) -> Needs:
    asked = (group.get("Volumes") or {}).values()
    volumes = tuple(each.get("Source", "") for each in asked if each.get("Type") != "csi")
    # A reinstalled machine has a second node, which is down.
    newest = {node["Name"]: node for node in sorted(nodes, key=lambda n: n["Status"] == "ready")}
    away = (
        Holder(volume=name, machine=sanitize(node["Name"]), is_drained=node["Status"] == "ready")
        for name in volumes
        for holders in [[n for n in newest.values() if name in (n.get("HostVolumes") or ())]]
        for node in holders
        if not any(map(accepts_jobs, holders))
    )
    return Needs(
        group=group["Name"],
        datacenters=job.get("Datacenters") or ("*",),
        pool=job.get("NodePool") or "default",
        drivers=frozenset(task["Driver"] for task in group.get("Tasks") or ()),
        volumes=volumes,
        away=tuple(away),
    )


def troubles_of(events: Iterable[Mapping[str, Any]]) -> Iterator[tuple[str, bool]]:
    """Yield (message, exited) for each task failure; stderr is relevant only after an exit."""
    for event in events:
        told = str(event.get("DisplayMessage") or event["Type"]).rstrip(".")
        if event["Type"] in _TROUBLES or (event["Type"] == _KILLED and _MISTAKE in told):
            yield told, event["Type"] == _ENDED


def task_troubles(allocation: Mapping[str, Any]) -> Iterator[tuple[str, str, bool]]:
    """Yield (task, message, exited) for whatever fails or blocks an allocation's tasks."""
    states = allocation.get("TaskStates") or {}
    has_failed = any(
        state.get("Failed") and event["Type"] == _ENDED
        for state in states.values()
        for event in state.get("Events") or ()
    )
    for task, state in states.items():
        events = state.get("Events") or []
        if all(event["Type"] != "Started" for event in events):
            blocked = (event["DisplayMessage"] for event in events if event["Type"] == "Template")
            for message in [each for each in blocked if each.startswith("Missing")][-1:]:
                yield task, f"Its template waits. {sanitize(message)}", False
        if has_failed:  # Nomad then calls every task unhealthy, also one that was not due yet
            events = [each for each in events if each["Type"] != "Alloc Unhealthy"]
        has_finished = state["State"] == "dead" and not state["Failed"]
        for before, event in zip([{}, *events], events, strict=False):
            details = event.get("Details") or {}
            if has_finished and details.get("exit_code") == "0":
                continue
            is_killed = details.get("exit_code") == KILLED and before.get("Type") not in ON_PURPOSE
            is_oom = details.get("oom_killed") == "true"
            for message, has_exited in troubles_of([event]):
                hint = ""
                if is_oom or is_killed:
                    limit = _memory(allocation["AllocatedResources"]["Tasks"][task]) >> 20
                    hint = f". It {'' if is_oom else 'probably '}used more than its {limit} MB"
                    hint += "; raise `memory` in its `resources`"
                yield task, sanitize(message, _LONGEST_TROUBLE) + hint, has_exited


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
            old, new = (_readable(field["Name"], text) for text in _edited(field))
            yield f"{_SIGNS[field['Type']]} {place}: {old} → {new}"
    for inner in ("Objects", "TaskGroups", "Tasks"):
        for each in part.get(inner) or ():
            yield from changes(each, here)


def unlisted_changes(new: Mapping[str, Any], old: Mapping[str, Any], path: str) -> Iterator[str]:
    """Compare the blocks that Nomad's diff omits, in a job and its groups and tasks.

    The plan's counts of updates cannot tell: with ACLs they include every allocation.
    """
    for key in _UNLISTED:
        is_removed = old.get(key) and not new.get(key) and key != "Migrate"  # that has defaults
        if is_removed or _differs(new.get(key), old.get(key)):
            yield f"~ {path} › {key}"
    for key in ("TaskGroups", "Tasks"):
        before = {each["Name"]: each for each in old.get(key) or ()}
        for each in new.get(key) or ():
            yield from unlisted_changes(
                each, before.get(each["Name"], {}), f"{path} › {each['Name']}"
            )


def _differs(given: Any, stored: Any) -> bool:
    """Whether a value that the job sets is not the stored one, which has defaults for the rest."""
    if isinstance(given, dict):
        return any(_differs(value, (stored or {}).get(key)) for key, value in given.items())
    if isinstance(given, list):
        return len(given) != len(stored or ()) or any(
            map(_differs, given, stored or (), strict=False)
        )
    return bool(given) and given != stored


def _edited(field: Mapping[str, Any]) -> tuple[str, str]:
    """A field's old and new value; of a text with several lines, only the lines that differ."""
    old, new = field["Old"].splitlines(), field["New"].splitlines()
    if len(old) < 2 and len(new) < 2:  # noqa: PLR2004
        return field["Old"], field["New"]
    lines = list(difflib.unified_diff(old, new, n=0))[2:]
    removed, added = ([line[1:].strip() for line in lines if line[0] == sign] for sign in "-+")
    return " ⏎ ".join(removed), " ⏎ ".join(added)


def _readable(name: str, value: str) -> str:
    """Format a value for display. Nomad reports durations in nanoseconds."""
    if value and name.endswith("]") and is_secret_name(name[:-1]):
        return MASK
    if name.endswith(_TIMES) and value.isdigit():
        return f"{int(value) / 1e9:g} s"
    return value or "–"
