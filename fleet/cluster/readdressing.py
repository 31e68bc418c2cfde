"""Decide what must change on each machine after addresses have changed. Pure.

Raft stores the servers' addresses. While a quorum has kept them, its leader takes the others back
at their new ones. Otherwise all servers get the same new list of peers. That loses nothing only if
every server takes part, because any of them may be needed for the newest entries.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Literal
from urllib.parse import urlsplit

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.cluster import servers
from fleet.cluster.status import ClusterStatus
from fleet.machines.records import Machine

Program = Literal["consul", "nomad"]
_PROGRAMS: tuple[Program, ...] = ("consul", "nomad")
_IPV4 = re.compile(r"[0-9.]{7,15}")


class Agent(Frozen):
    """Consul or Nomad on one machine. It joins `servers`; `peers` are its Raft's, if it runs."""

    address: str
    servers: tuple[str, ...]
    is_server: bool
    has_data: bool = False
    peers: tuple[str, ...] = ()
    has_leader: bool = False
    is_unfinished: bool = False
    """An interrupted run has stopped it."""


class Seen(Frozen):
    """The addresses that a machine has, and those that it is configured with."""

    addresses: tuple[str, ...] = ()
    agents: dict[Program, Agent] = Field(default_factory=dict)
    urls: dict[str, str] = Field(default_factory=dict)

    def after(self, edit: Edit) -> Seen:
        """What the machine is configured with once the edit is applied."""
        agents = dict(self.agents)
        for program, each in edit.agents.items():
            fresh = {"peers": (), "has_leader": False, "is_unfinished": False}
            written = {"address": each.address, "servers": each.servers}
            update = written | fresh if each.restarts else written
            agents[program] = agents[program].model_copy(update=update)
        return Seen(addresses=self.addresses, agents=agents, urls=self.urls | edit.urls)


class AgentEdit(Frozen):
    address: str
    servers: tuple[str, ...]
    restarts: bool


class Edit(Frozen):
    """What to write on one machine."""

    agents: dict[Program, AgentEdit]
    urls: dict[str, str]

    @property
    def restarts(self) -> bool:
        return any(each.restarts for each in self.agents.values())

    def sentence(self) -> str:
        parts = [
            f"{program.title()} restarted at {each.address}"
            if each.restarts
            else f"{program.title()} has the servers' new addresses"
            for program, each in self.agents.items()
        ]
        parts += [f"Muster's {name} URL is {url}" for name, url in self.urls.items()]
        return f"{'; '.join(parts)}."


class Plan(Frozen):
    """The edits by machine name. While servers are `missing`, the cluster is left as it is."""

    edits: dict[str, Edit]
    voters: dict[Program, dict[str, str]]
    """For each Raft that needs a new list of peers, its servers' addresses by name."""
    missing: tuple[str, ...]
    demoted: tuple[str, ...]
    """Clients that moved and are still configured as servers. They need the cluster's roles."""

    @property
    def restarting(self) -> set[str]:
        return {name for name, edit in self.edits.items() if edit.restarts}


def plan(members: Sequence[Machine], seen: Mapping[str, Seen], urls: Mapping[str, str]) -> Plan:
    """Compare what the machines that answer have with the registry, and with Muster's `urls`."""
    pools = [_Pool(program, members, seen) for program in _PROGRAMS]
    missing = {name for pool in pools for name in pool.missing()}
    edits = {
        name: Edit(
            agents={} if missing else {p.program: e for p in pools if (e := p.edit(name))},
            urls={
                key: url for key, url in urls.items() if _is_outdated(own.urls.get(key, url), url)
            },
        )
        for name, own in seen.items()
    }
    return Plan(
        edits={name: edit for name, edit in edits.items() if edit.agents or edit.urls},
        voters={p.program: p.voters() for p in pools if p.needs_peers and not missing},
        missing=tuple(sorted(missing)),
        demoted=tuple(sorted({name for pool in pools for name in pool.demoted & pool.moved})),
    )


def joining(seen: Seen, addresses: tuple[str, ...]) -> Edit:
    """The edit after which a machine's agents join these servers at their next start."""
    agents: dict[Program, AgentEdit] = {
        program: AgentEdit(address=agent.address, servers=addresses, restarts=False)
        for program, agent in seen.agents.items()
        if agent.servers != addresses
    }
    return Edit(agents=agents, urls={})


def restart(seen: Seen) -> Edit:
    """The edit that restarts a machine's agents with their present files."""
    agents: dict[Program, AgentEdit] = {
        program: AgentEdit(address=agent.address, servers=agent.servers, restarts=True)
        for program, agent in seen.agents.items()
    }
    return Edit(agents=agents, urls={})


def lagging(
    status: ClusterStatus, seen: Mapping[str, Seen], restarted: Collection[str]
) -> set[str]:
    """The members that answer over SSH, but have not taken their place in the cluster.

    Their files prove nothing: an earlier run may have written them and then failed.
    """
    here = [each for each in status.members if seen.get(each.name, Seen()).agents]
    if not all(each.has_leader for each in here):
        return {each.name for each in here if each.is_server}
    return {
        each.name
        for each in here
        if not each.is_in
        if each.name in restarted or not each.is_alive or each in status.without_vote
    }


def address_for(machine: Machine, seen: Seen | None, program: Program) -> str:
    """An agent keeps an address that its machine still has: the owner may have chosen it."""
    if seen and (agent := seen.agents.get(program)):
        is_gone = _IPV4.fullmatch(agent.address) and agent.address not in seen.addresses
        if not (is_gone and machine.address in seen.addresses):
            return agent.address
    return machine.address or ""


def _is_outdated(stored: str, url: str) -> bool:
    """A machine that calls over HTTP has no CA for HTTPS, and one on HTTPS must stay there."""
    return stored != url and stored.startswith(f"{urlsplit(url).scheme}://")


class _Pool:
    """The agents of one program, by machine name."""

    def __init__(
        self, program: Program, members: Sequence[Machine], seen: Mapping[str, Seen]
    ) -> None:
        self.program: Program = program
        self.wanted = {m.name: address_for(m, seen.get(m.name), program) for m in members}
        self.servers = [each.name for each in members if servers.is_server(each)]
        self.agents = {
            name: own.agents[program]
            for name, own in seen.items()
            if name in self.wanted and program in own.agents
        }
        agents = self.agents.items()
        self.demoted = {name for name, a in agents if a.is_server and name not in self.servers}
        self.moved = {
            name for name, a in agents if a.is_unfinished or a.address != self.wanted[name]
        }
        # A playbook gives a server its new address, but cannot change Raft's.
        displaced = self.moved | {n for n, a in agents if a.peers and self.wanted[n] not in a.peers}
        led = {name for name, agent in agents if agent.has_leader and name in self.servers}
        has_quorum = 2 * len(led - displaced) > len(self.servers)
        self.needs_peers = not has_quorum and not displaced.isdisjoint(self.servers)

    def missing(self) -> set[str]:
        """Those that may have Raft entries which a new list of peers would lose."""
        ready = {name for name, agent in self.agents.items() if agent.is_server and agent.has_data}
        return ({*self.servers} - ready) | self.demoted if self.needs_peers else set()

    def voters(self) -> dict[str, str]:
        """Ansible would evaluate other text from a machine; "" means the registry's address."""
        return {n: self.wanted[n] if _IPV4.fullmatch(self.wanted[n]) else "" for n in self.servers}

    def edit(self, name: str) -> AgentEdit | None:
        agent = self.agents.get(name)
        if agent is None or name in self.demoted:
            return None
        joins = tuple(sorted(self.wanted[each] for each in self.servers))
        is_outdated = not set(joins) <= set(agent.servers)
        is_lost = set(joins).isdisjoint(agent.servers) and not agent.has_leader
        restarts = self.needs_peers or name in self.moved or (is_outdated and is_lost)
        if not (restarts or is_outdated):
            return None
        return AgentEdit(address=self.wanted[name], servers=joins, restarts=restarts)
