"""Assess the impact of machine downtime, and choose the least disruptive order. Pure."""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence

from fleet.cluster.servers import is_server
from fleet.cluster.status import ClusterStatus
from fleet.messages import translate
from fleet.models import Frozen, Machine
from fleet.operations.models import Operation
from fleet.remote_text import sanitize

DISRUPTIVE = frozenset({Operation.UPDATE, Operation.REBOOT, Operation.POWER_OFF})


class Allocation(Frozen):
    """A live allocation of a Nomad job. `kind` is the job's type."""

    job: str
    machine: str
    group: str = ""
    kind: str = "service"
    is_healthy: bool = True
    id: str = ""


class Impact(Frozen):
    """The disruption an operation causes. `unknown` means the cluster could not be queried."""

    quorum: bool = False
    jobs: tuple[str, ...] = ()
    control_node: str | None = None
    unknown: bool = False

    @property
    def needs_force(self) -> bool:
        """Whether the approved flow needs `force`: quorum is lost or the impact is unknown."""
        return self.quorum or self.unknown

    def sentences(self, language: str = "en") -> list[str]:
        """Describe each disruption in one sentence."""
        losses = {
            "impact-quorum": self.quorum,
            "impact-unknown": self.unknown,
            "impact-jobs": self.jobs,
            "impact-control-node": self.control_node,
        }
        jobs, machine = sanitize(", ".join(self.jobs)), self.control_node or ""
        return [
            translate(key, language, jobs=jobs, count=len(self.jobs), machine=machine)
            for key, is_lost in losses.items()
            if is_lost
        ]


def impact_of(
    operation: Operation,
    names: Collection[str],
    status: ClusterStatus,
    allocations: Sequence[Allocation],
    control_node: str | None = None,
) -> Impact:
    """Assess an operation's impact. Power-off hits all machines at once; others are rolling."""
    if operation not in DISRUPTIVE:
        return Impact()
    control_node = control_node if control_node in set(names) else None
    if status.leader is None:
        unknown = any(member.name in names for member in status.members)
        return Impact(control_node=control_node, unknown=unknown)
    outages = [set(names)] if operation is Operation.POWER_OFF else [{name} for name in names]
    return Impact(
        quorum=any(_costs_quorum(down, status) for down in outages),
        jobs=tuple(sorted({job for down in outages for job in _interrupted(down, allocations)})),
        control_node=control_node,
    )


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
    """The number of healthy instances of each service job."""
    return Counter(each.job for each in allocations if each.kind == "service" and each.is_healthy)


def busy_machines(allocations: Sequence[Allocation]) -> set[str]:
    """The machines that run a Nomad job, not counting system jobs, which run everywhere."""
    return {each.machine for each in allocations if each.kind != "system"}


def _costs_quorum(down: set[str], status: ClusterStatus) -> bool:
    left = sum(server.is_in and server.name not in down for server in status.servers)
    takes_one = any(server.is_alive and server.name in down for server in status.servers)
    return takes_one and 2 * left <= len(status.servers)


def _interrupted(down: set[str], allocations: Sequence[Allocation]) -> set[str]:
    groups = defaultdict[tuple[str, str], list[Allocation]](list)
    for each in allocations:
        groups[each.job, each.group].append(each)
    return {
        job
        for (job, _), instances in groups.items()
        if any(each.machine in down for each in instances)
        and not any(each.is_healthy and each.machine not in down for each in instances)
    }
