"""The cluster's status and its description. Pure."""

from collections.abc import Iterator, Sequence

from fleet.base.frozen import Frozen
from fleet.base.messages import Text, translate
from fleet.cluster.aftermath import Aftermath
from fleet.cluster.servers import advice, failure_tolerance


class Member(Frozen):
    """One machine of the cluster, as the others see it. `runs_jobs` is None without Nomad.

    `is_drained` means that it is ineligible for jobs, and `votes` that it is a Raft voter.
    """

    name: str
    is_server: bool
    is_alive: bool
    votes: bool
    leads: bool = False
    runs_jobs: bool | None = None
    is_drained: bool = False
    is_draining: bool = False
    is_off: bool = False
    """Whether the member was switched off on purpose, and so needs no attention."""
    is_given_up: bool = False
    """Whether a recovery went on without this former server."""
    has_leader: bool = True

    @property
    def is_in(self) -> bool:
        """Whether the member is alive and working."""
        return self.is_alive and self.runs_jobs is not False and self.votes == self.is_server

    @property
    def part(self) -> str:
        return "leading server" if self.leads else "server" if self.is_server else "client"

    @property
    def state(self) -> str:
        if not self.is_alive:
            silent = "off on purpose" if self.is_off else "does not answer"
            is_kept_out = self.is_given_up and not self.votes
            return "given up (has no vote)" if is_kept_out else silent
        if not self.has_leader:
            return "waits for a leader"
        if self.votes != self.is_server:
            return "is not a server yet" if self.is_server else "is still a server"
        if self.is_draining:
            return "draining (jobs are moving away)"
        if self.is_drained:
            return "gets no jobs (drained)"
        return {None: "there", True: "runs jobs", False: "runs no jobs"}[self.runs_jobs]


class Finding(Frozen):
    """A problem that needs the owner's attention: its topic, location and description."""

    topic: str
    where: str
    text: str


class ClusterStatus(Frozen):
    """The status of all members, by name. Without a leader, jobs run on but cannot change."""

    members: tuple[Member, ...] = ()
    strays: tuple[str, ...] = ()
    """The voters that are no members."""
    aftermath: Aftermath | None = None

    @property
    def servers(self) -> list[Member]:
        return [member for member in self.members if member.is_server]

    @property
    def leader(self) -> Member | None:
        return next((member for member in self.members if member.leads), None)

    @property
    def missing(self) -> list[Member]:
        return [member for member in self.members if not member.is_alive and not member.is_off]

    @property
    def without_vote(self) -> list[Member]:
        """The servers that are alive, but lack their vote in Consul or Nomad."""
        return [server for server in self.servers if server.is_alive and not server.votes]

    @property
    def voting_clients(self) -> list[Member]:
        """The former servers that still have a vote, so that the quorum may depend on them."""
        return [each for each in self.members if each.votes and not each.is_server]

    @property
    def has_own_quorum(self) -> bool:
        """Whether the members' votes would be enough without those of the strays."""
        return 2 * sum(each.is_alive and each.votes for each in self.servers) > len(self.servers)

    @property
    def stuck_leader(self) -> Member | None:
        """The leader, if another server lacks its vote although both of its agents work."""
        waiting = [s for s in self.without_vote if s.runs_jobs is not False and not s.leads]
        return self.leader if waiting else None

    @property
    def may_fail(self) -> int:
        """How many more server failures the cluster can tolerate."""
        missing = sum(not server.is_alive or not server.votes for server in self.servers)
        return max(0, failure_tolerance(len(self.servers)) - missing)

    @property
    def lacks_nomad(self) -> bool:
        """Whether the cluster should have Nomad, but no member runs it."""
        return all(member.runs_jobs is False for member in self.members)

    @property
    def is_healthy(self) -> bool:
        problems = self.missing or self.lacks_nomad or self.strays or self.voting_clients
        return self.leader is not None and not problems

    @property
    def findings(self) -> list[Finding]:
        """Return the cluster's problems, each with a remedy."""
        if self.leader is None:
            text = translate("cluster-no-leader", "en")
            return [Finding(topic="leader", where="cluster", text=text)]
        return [
            Finding(topic="member", where=member.name, text=_problem(member, self.aftermath))
            for member in self.members
            if not member.is_in and not member.is_off
        ]

    def sentences(self, language: str = "en") -> list[str]:
        """Describe the cluster's state, its problems and their remedies."""
        return [text.to(language) for text in _summary(self)]


def _problem(member: Member, aftermath: Aftermath | None) -> str:
    if member.is_alive:
        return f"{member.name} {member.state}. Its log says why: journalctl -u consul -u nomad"
    if aftermath and member.name in aftermath.machines:
        return " ".join(each.to("en") for each in aftermath.texts)
    key = "cluster-given-up" if member.is_given_up else "cluster-missing"
    return advice(key, [member.name]).to("en")


def _summary(status: ClusterStatus) -> Iterator[Text]:
    if not status.members:
        yield from (Text("cluster-none"), Text("cluster-none-remedy"))
    elif status.leader is None:
        yield Text("cluster-no-leader")
    elif status.lacks_nomad:
        yield Text("cluster-no-nomad")
    else:
        alive = [each for each in status.members if each.is_alive or each.leads]
        servers = [each for each in alive if each.is_server]
        counts = {"servers": len(servers), "clients": len(alive) - len(servers)}
        yield Text("cluster-works", names=_names(servers), leader=status.leader.name, **counts)
        key = "cluster-tolerance" if failure_tolerance(len(status.servers)) else "cluster-too-small"
        yield Text(key, count=status.may_fail)
    yield from (Text("cluster-stray", name=name) for name in status.strays)
    yield from (Text("cluster-voting-client", name=x.name) for x in status.voting_clients)
    if off := [member for member in status.members if member.is_off]:
        yield Text("cluster-off-on-purpose", names=_names(off))
    covered = status.aftermath.machines if status.aftermath else ()
    missing = [member for member in status.missing if member.name not in covered]
    if down := [member.name for member in missing if not member.is_given_up]:
        # Without a leader, no member can be retired.
        yield advice("cluster-missing" if status.leader else "cluster-silent", down)
    if given_up := [member.name for member in missing if member.is_given_up]:
        yield advice("cluster-given-up", given_up)
    if status.aftermath:
        yield from status.aftermath.texts


def _names(members: Sequence[Member]) -> str:
    return ", ".join(member.name for member in members)
