"""How the cluster is, in plain words. Pure."""

from collections.abc import Sequence

from fleet.cluster.servers import failure_tolerance
from fleet.models import Frozen


class Member(Frozen):
    """One machine of the cluster, as the others see it. `runs_jobs` is None without Nomad.

    One that `is_drained` gets no jobs, because somebody wanted it so. `votes` is whether the others
    treat it as a server: it has what the cluster knows, and elects the leader.
    """

    name: str
    is_server: bool
    is_alive: bool
    votes: bool
    leads: bool = False
    runs_jobs: bool | None = None
    is_drained: bool = False
    is_draining: bool = False

    @property
    def is_in(self) -> bool:
        """Whether it does its part."""
        return self.is_alive and self.runs_jobs is not False and self.votes == self.is_server

    @property
    def part(self) -> str:
        return "leading server" if self.leads else "server" if self.is_server else "client"

    @property
    def state(self) -> str:
        if not self.is_alive:
            return "does not answer"
        if self.votes != self.is_server:
            return "is not a server yet" if self.is_server else "is still a server"
        if self.is_draining:
            return "draining (jobs are moving away)"
        if self.is_drained:
            return "gets no jobs (drained)"
        return {None: "there", True: "runs jobs", False: "runs no jobs"}[self.runs_jobs]


class Finding(Frozen):
    """Something that needs a person: what kind of thing, where, and a sentence about it."""

    topic: str
    where: str
    text: str


class ClusterStatus(Frozen):
    """All members by name. Without a leader nothing can change, but what runs goes on."""

    members: tuple[Member, ...] = ()

    @property
    def servers(self) -> list[Member]:
        return [member for member in self.members if member.is_server]

    @property
    def leader(self) -> Member | None:
        return next((member for member in self.members if member.leads), None)

    @property
    def missing(self) -> list[Member]:
        return [member for member in self.members if not member.is_alive]

    @property
    def may_fail(self) -> int:
        """How many more servers may fail."""
        missing = sum(not server.is_alive or not server.votes for server in self.servers)
        return max(0, failure_tolerance(len(self.servers)) - missing)

    @property
    def lacks_nomad(self) -> bool:
        """Whether the cluster should have Nomad, but no member runs it."""
        return all(member.runs_jobs is False for member in self.members)

    @property
    def is_healthy(self) -> bool:
        return self.leader is not None and not self.missing and not self.lacks_nomad

    @property
    def findings(self) -> list[Finding]:
        """What is wrong, and what to do about it."""
        if self.leader is None:
            return [Finding(topic="leader", where="cluster", text=_NO_LEADER)]
        return [
            Finding(
                topic="member",
                where=member.name,
                text=f"{member.name} {member.state}. {_REMEDIES[member.is_alive]}".format(
                    name=member.name
                ),
            )
            for member in self.members
            if not member.is_in
        ]

    def sentences(self, language: str = "en") -> list[str]:
        """The state, what is wrong, and what to do about it."""
        return _german(self) if language == "de" else _english(self)


_NO_LEADER = (
    "The cluster has no leader, because too few of its servers are there. What runs goes on, but "
    "nothing can be changed. Switch them on. If they are on, this says why: muster cluster check. "
    "If they are lost, or have new addresses: muster cluster recover"
)
# By whether the machine answers.
_REMEDIES = {
    False: "Switch it on, or retire it: muster machine retire {name}",
    True: "Its log says why: journalctl -u consul -u nomad",
}


def _english(status: ClusterStatus) -> list[str]:
    count, clients = len(status.servers), len(status.members) - len(status.servers)
    if not status.members:
        return ["There is no cluster yet.", "Make one: muster cluster create"]
    said = []
    if status.leader is None:
        said.append(_NO_LEADER)
    elif status.lacks_nomad:
        said.append("Consul works, but Nomad runs on no machine. Repair it: muster cluster create")
    else:
        also = f", and {clients} other machine{'s' * (clients != 1)}" if clients else ""
        servers = f"{count} server{'s' * (count != 1)} ({_names(status.servers)})"
        said.append(f"The cluster works: {servers}{also}. {status.leader.name} leads.")
        left = status.may_fail
        said.append(
            f"{'One' if left == 1 else left} of them may fail without harm."
            if left
            else "No server may fail now. More machines make it safer."
            if count < 3  # noqa: PLR2004 - one of three may fail
            else "No other server may fail now."
        )
    if status.missing:
        one = len(status.missing) == 1
        said.append(
            f"{_names(status.missing)} {'does' if one else 'do'} not answer. Switch "
            f"{'it' if one else 'them'} on, or retire {'it' if one else 'them'}: "
            f"muster machine retire {status.missing[0].name}"
        )
    return said


def _german(status: ClusterStatus) -> list[str]:
    count, clients = len(status.servers), len(status.members) - len(status.servers)
    if not status.members:
        return ["Es gibt noch keinen Cluster.", "Sag „mach einen Cluster daraus“."]
    said = []
    if status.leader is None:
        said.append(
            "Der Cluster hat keinen Anführer, weil zu wenige seiner Server da sind. Was läuft, "
            "läuft weiter, aber nichts lässt sich ändern."
        )
        said.append(
            "Schalte sie ein. Sind sie an, sagt das den Grund: muster cluster check. Sind sie "
            "verloren oder haben neue Adressen: muster cluster recover"
        )
    elif status.lacks_nomad:
        said.append("Consul läuft, aber Nomad nirgends. Das behebt: muster cluster create")
    else:
        also = f" und {clients} weitere{'' if clients != 1 else 'r'} Computer" if clients else ""
        said.append(
            f"Der Cluster arbeitet: {count} Server ({_names(status.servers)}){also}. "
            f"{status.leader.name} führt."
        )
        left = status.may_fail
        said.append(
            f"{'Einer' if left == 1 else left} davon {'darf' if left == 1 else 'dürfen'} ausfallen."
            if left
            else "Im Moment darf kein Server ausfallen."
        )
    if status.missing:
        one = len(status.missing) == 1
        said.append(
            f"{_names(status.missing)} antwort{'et' if one else 'en'} nicht. Schalte "
            f"{'ihn' if one else 'sie'} ein oder entferne {'ihn' if one else 'sie'}."
        )
    return said


def _names(members: Sequence[Member]) -> str:
    return ", ".join(member.name for member in members)
