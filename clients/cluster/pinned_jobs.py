"""Where Nomad jobs that name their machines, as language models' jobs do, really run."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from clients.cluster.nomad import Nomad
from fleet.base.frozen import Frozen
from fleet.cluster.jobs.model_names import is_split

_NAME = "${node.unique.name}"


class Coverage(Frozen):
    """The machines on which a job is up, and those on which it should be but is not."""

    job: str
    up: frozenset[str]
    down: frozenset[str]


def coverage(nomad: Nomad, jobs: Collection[str]) -> list[Coverage]:
    """Compare these jobs with what runs now. Stopped jobs and drained machines are left out."""
    able = {n.name for n in nomad.nodes() if (n.status, n.eligibility) == ("ready", "eligible")}
    found = list[Coverage]()
    for name in sorted(jobs):
        with nomad.errors():
            job, allocations = nomad.api.job.get_job(name), nomad.api.job.get_allocations(name)
        if not job["Stop"]:
            found.append(coverage_of(job, allocations, able))
    return found


def reschedule(nomad: Nomad, job: str) -> None:
    """Replace a job's failed allocations now; Nomad's own delay grows up to an hour."""
    order = {"JobID": job, "EvalOptions": {"ForceReschedule": True}}
    with nomad.errors():
        nomad.api.job.request(job, "evaluate", method="post", json=order)


def coverage_of(
    job: Mapping[str, Any], allocations: Collection[Mapping[str, Any]], able: set[str]
) -> Coverage:
    up, down = set[str](), set[str]()
    if lacking(job, able):  # its other parts can only wait, so none of them is to blame
        return Coverage(job=job["ID"], up=frozenset(), down=frozenset())
    for group in job["TaskGroups"]:
        own = {a["NodeName"] for a in allocations if a["TaskGroup"] == group["Name"] and _is_up(a)}
        up |= own
        if len(own) < group["Count"]:
            down |= able.intersection(machines_of(group)) - own
    return Coverage(job=job["ID"], up=frozenset(up - down), down=frozenset(down))


def lacking(job: Mapping[str, Any], able: Collection[str]) -> frozenset[str]:
    """The machines that are not `able`, and without which no part of a pooled model works."""
    return all_machines(job).difference(able) if is_split(job["ID"]) else frozenset()


def all_machines(job: Mapping[str, Any]) -> frozenset[str]:
    """The machines that a job's groups name."""
    return frozenset(name for group in job["TaskGroups"] for name in machines_of(group))


def machines_of(group: Mapping[str, Any]) -> Iterator[str]:
    """The machines that the constraints of a job or group name."""
    for each in group.get("Constraints") or ():
        if each["LTarget"] == _NAME and each["Operand"] in {"=", "set_contains_any"}:
            yield from each["RTarget"].split(",")


def _is_up(allocation: Mapping[str, Any]) -> bool:
    """Whether it runs and is past its start: Nomad has no verdict while a model loads."""
    is_judged = (allocation.get("DeploymentStatus") or {}).get("Healthy") is not None
    return is_judged and (allocation["ClientStatus"], allocation["DesiredStatus"]) == (
        "running",
        "run",
    )
