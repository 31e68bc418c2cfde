"""The cluster's allocations, and the least disruptive order for machines' downtime. Pure."""

from collections import Counter
from collections.abc import Collection, Sequence

from fleet.base.frozen import Frozen
from fleet.cluster.jobs.model_names import is_split
from fleet.cluster.servers import is_server
from fleet.machines.records import Machine


class Allocation(Frozen):
    """A live allocation of a Nomad job. `kind` is the job's type."""

    job: str
    machine: str
    group: str = ""
    kind: str = "service"
    is_healthy: bool = True
    id: str = ""


def next_to_roll(
    waiting: Sequence[Machine],
    *,
    interrupted: Collection[str],
    leaders: Collection[str],
    control_node: str | None,
) -> Machine:
    """Pick the next machine: interrupted ones first, then clients, followers, leaders, and the
    control node last.
    """
    return min(
        waiting,
        key=lambda machine: (
            machine.name == control_node,
            machine.name not in interrupted,
            machine.name in leaders,
            is_server(machine),
            machine.name,
        ),
    )


def healthy_instances(allocations: Sequence[Allocation]) -> Counter[str]:
    """The number of healthy instances of each service job that maintenance waits for.

    A pooled model is left out: its start is long, and another of its machines may be away.
    """
    services = (each for each in allocations if each.kind == "service" and not is_split(each.job))
    return Counter(each.job for each in services if each.is_healthy)


def busy_machines(allocations: Sequence[Allocation]) -> set[str]:
    """The machines that run a Nomad job, not counting system jobs, which run everywhere."""
    return {each.machine for each in allocations if each.kind != "system"}
