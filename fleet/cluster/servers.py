"""Which machines are the cluster's servers, and why. Pure.

Every change needs a quorum of servers: three tolerate one failure, five tolerate two. An even count
adds no fault tolerance, so a new cluster has 1, 3 or 5.

A member has the label `cluster=server` or `cluster=client`, which puts it in the group
`cluster_server` or `cluster_client` of Ansible's inventory.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime

from fleet.base.frozen import Frozen
from fleet.base.messages import Text, localized, translate
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.groups import NO_CLUSTER
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest

LEAST_MEMORY = 900 * 1024**2
"""Preferred minimum server memory in bytes; under 1 GB because the kernel reserves some."""
_GB = 1024**3
# From how many machines on there are so many servers.
_NUMBERS = ((7, 5), (3, 3), (1, 1))
ALLOWED = tuple(sorted(number for _, number in _NUMBERS))


class Choice(Frozen):
    """A machine's role as server or client; `why` is a phrase with the reason."""

    machine: Machine
    is_server: bool
    why: Text

    def sentence(self, language: str = "en") -> str:
        key = "cluster-choice-server" if self.is_server else "cluster-choice-client"
        return translate(key, language, machine=self.machine.name, why=self.why)


class Rest(Frozen):
    """The surviving and lost members after an outage. `servers` still have the cluster's data."""

    servers: tuple[Machine, ...]
    clients: tuple[Machine, ...]
    lost: tuple[Machine, ...]
    given_up_before: frozenset[str] = frozenset()
    is_needed: bool = True
    """False if the cluster has a leader, so that there is nothing to recover."""

    @property
    def here(self) -> tuple[Machine, ...]:
        return (*self.servers, *self.clients)

    @property
    def has_quorum(self) -> bool:
        return len(self.servers) > sum(map(is_server, self.lost))

    @property
    def given_up(self) -> list[Machine]:
        """The lost servers that must stay off, because several could form a second cluster."""
        gone = {machine.name for machine in self.lost if self.is_needed and is_server(machine)}
        names = self.given_up_before | (gone if len(gone) > 1 else set())
        return [machine for machine in self.lost if machine.name in names]

    def sentences(self, language: str = "en") -> list[str]:
        """Describe what a recovery will do."""
        given_up = self.given_up
        key = "cluster-recovery" if self.is_needed else "cluster-recovery-not-needed"
        said = [Text(key, names=_names(self.servers))]
        if given_up:
            said.append(advice("cluster-stay-off", [machine.name for machine in given_up]))
        if missing := [machine.name for machine in self.lost if machine not in given_up]:
            said.append(advice("cluster-missing", missing))
        return [text.to(language) for text in said]


def advice(key: str, names: Sequence[str]) -> Text:
    """A message about members that do not answer."""
    return Text(key, count=len(names), names=", ".join(names), first=names[0])


def candidates(machines: Sequence[Machine]) -> list[Machine]:
    """Return the machines that are currently eligible for cluster membership."""
    ready = (m for m in machines if m.state is MachineState.READY and m.can_be_managed)
    return [machine for machine in ready if not is_excluded(machine)]


def is_excluded(machine: Machine) -> bool:
    """Whether the machine is no member, and is labelled not to become one."""
    return NO_CLUSTER in machine.labels and LABEL not in machine.labels


def is_server(machine: Machine) -> bool:
    return machine.labels.get(LABEL) == SERVER


def members(machines: Sequence[Machine]) -> list[Machine]:
    """The machines that belong to the cluster."""
    return [machine for machine in machines if LABEL in machine.labels]


def is_shut_down(machines: Sequence[Machine]) -> bool:
    """Whether the cluster lacks its quorum because servers are off on purpose."""
    off = [machine.health.status == "off" for machine in machines if is_server(machine)]
    return sum(off) > failure_tolerance(len(off))


def number_of_servers(machines: int) -> int:
    """The default number of servers for a new cluster of this size."""
    return next((servers for least, servers in _NUMBERS if machines >= least), 0)


def failure_tolerance(servers: int) -> int:
    """How many servers may fail at once while the cluster still works."""
    return max(0, (servers - 1) // 2)


def rest_of(machines: Sequence[Machine], answering: Collection[str]) -> Rest:
    """Split the members into survivors (named in `answering`) and lost members.

    Raises InvalidRequest if no server survives.
    """
    known = members(machines)
    here = [machine for machine in known if machine.name in answering]
    rest = Rest(
        servers=tuple(machine for machine in here if is_server(machine)),
        clients=tuple(machine for machine in here if not is_server(machine)),
        lost=tuple(machine for machine in known if machine.name not in answering),
    )
    if not rest.servers:
        raise InvalidRequest(
            "None of the cluster's servers answers, and they alone have its data."
            if known
            else "There is no cluster.",
            remedy=translate("cluster-no-server-remedy" if known else "cluster-none-remedy", "en"),
        )
    return rest


def _names(machines: Sequence[Machine]) -> str:
    return ", ".join(machine.name for machine in machines)


def choose(machines: Sequence[Machine], *, wanted: int | None = None) -> list[Choice]:
    """Assign each machine a server or client role, sorted by name.

    Healthy servers keep their role. `wanted` sets the server count; the default depends on cluster
    size and is never below the current count, to keep fault tolerance. Raises InvalidRequest if
    `wanted` is even or too large for these machines.
    """
    if not machines:
        raise localized(InvalidRequest, "cluster-no-candidates")
    number = max(number_of_servers(len(machines)), sum(map(is_server, machines)))
    if wanted is not None:
        if wanted not in ALLOWED or wanted > len(machines):
            raise InvalidRequest(
                f"A cluster of {len(machines)} machines cannot have {wanted} servers.",
                remedy="Choose 1, 3 or 5 servers, and no more than there are machines.",
            )
        number = wanted
    ranked = sorted(machines, key=_rank)
    enough = Text("cluster-why-enough")
    servers = {machine.id for machine in ranked[:number]}
    return [
        Choice(
            machine=machine,
            is_server=machine.id in servers,
            why=_strength(machine) if machine.id in servers else _weakness(machine) or enough,
        )
        for machine in sorted(machines, key=lambda machine: machine.name)
    ]


def choose_while_away(
    known: Sequence[Machine], answering: Sequence[Machine], *, wanted: int | None = None
) -> list[Choice]:
    """Like `choose`, among the machines that answer and the servers that are off on purpose.

    If fewer servers are wanted than there are, those that are off are the first to go.
    """
    off = [m for m in known if m not in answering and is_server(m) and m.health.status == "off"]
    shrinks = wanted is not None and wanted < sum(map(is_server, known))
    return choose([*answering, *(() if shrinks else off)], wanted=wanted)


def turns(choices: Sequence[Choice], voters: Collection[str]) -> list[Sequence[Choice]]:
    """Order role changes in a running cluster into batches.

    New servers without a peer would bootstrap an empty cluster. So if none of the `voters` remains
    a server, the new ones join before the old ones leave.
    """
    chosen = [choice for choice in choices if choice.is_server]
    if any(choice.machine.name in voters for choice in chosen):
        return [choices]
    rest = [choice for choice in choices if not choice.is_server]
    return [chosen, rest] if rest else [chosen]


def _rank(machine: Machine) -> tuple[object, ...]:
    """Sort key for servers: prefer healthy, already a server, fast disk, more memory, older."""
    hardware = machine.hardware
    memory = (hardware.memory_bytes if hardware else None) or 0
    slow = all(disk.rotational is not False for disk in hardware.disks) if hardware else True
    since = machine.ready_at or datetime.max.replace(tzinfo=UTC)
    return (
        _weakness(machine) is not None,
        not is_server(machine),
        slow,
        -(memory // (2 * _GB)),
        since,
        machine.name,
    )


def _weakness(machine: Machine) -> Text | None:
    """Return the reason why a machine is a poor choice for a server."""
    hardware = machine.hardware
    if machine.has_failing_disk:
        return Text("cluster-why-disk")
    if hardware is None:
        return None
    if hardware.memory_bytes is not None and hardware.memory_bytes < LEAST_MEMORY:
        return Text("cluster-why-low-memory", size=hardware.memory_bytes // 1024**2)
    return None


def _strength(machine: Machine) -> Text:
    if weakness := _weakness(machine):
        return Text("cluster-why-despite", weakness=weakness)
    if is_server(machine):
        return Text("cluster-why-already")
    memory = machine.hardware.memory_bytes if machine.hardware else None
    if memory is None:
        return Text("cluster-why-healthy")
    return Text("cluster-why-memory", size=round(memory / _GB))


def strays(voters: Collection[str], is_server_by_name: Mapping[str, bool]) -> set[str]:
    """The Raft voters that are not among these members.

    Raft lists a server as "(unknown)" once it has left the gossip pool, but also just after a move.
    """
    all_vote = all(name in voters for name, is_one in is_server_by_name.items() if is_one)
    return {*voters} - {*is_server_by_name} - (set() if all_vote else {"(unknown)"})


def leading(machines: Sequence[Machine], peers: Mapping[str, bool], address: str) -> set[str]:
    """The leader's name, if it is one of `machines`. `address` is its `host:port`.

    The name decides, since an owner may bind a server to another card. But Raft lists a server
    that has just moved as "(unknown)".
    """
    named = {each.name for each in machines if peers.get(each.name)}
    return named or {each.name for each in machines if each.address == address.rpartition(":")[0]}
