"""Connect to Consul and Nomad through an SSH tunnel to a server; their APIs are local only."""

import asyncio
import time
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple
from urllib.parse import urlsplit

from clients.cluster import agent_tokens
from clients.cluster.consul import Consul
from clients.cluster.nomad import Node, Nomad
from clients.errors import Refused, ServiceUnreachable
from clients.ssh.client import run
from clients.ssh.tunnel import keep_open, kept_open, tunnel
from fleet.applications import runners
from fleet.backups import replacement
from fleet.base.error_details import quoting, split_details, without_details
from fleet.base.messages import Worded, localized
from fleet.base.processes.async_tasks import cancel_all
from fleet.cluster import credentials, volumes
from fleet.cluster import servers as cluster
from fleet.cluster.status import ClusterStatus, Member
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, MusterError

_CONSUL_PORT, _NOMAD_PORT = 8500, 4646
# How long to wait for a server's Nomad, and then for a better server: the others may be dead.
_FAILOVER_SECONDS = 3.0


@dataclass(frozen=True)
class Neighbours:
    """One server's Consul and Nomad clients, and the Consul leader's address (or empty)."""

    server: Machine
    consul: Consul
    nomad: Nomad
    leader: str


Connect = Callable[[Settings, Sequence[Machine]], AbstractAsyncContextManager[Neighbours]]


class _Tokens(NamedTuple):
    consul: str
    nomad: str


class _Answer(NamedTuple):
    neighbours: Neighbours
    has_both_leaders: bool


@asynccontextmanager
async def reached(settings: Settings, machines: Sequence[Machine]) -> AsyncIterator[Neighbours]:
    """Connect to the first server that responds, preferring one that knows both leaders.

    Servers are tried in parallel, because a dead one takes long to time out. Raises
    ServiceUnreachable with each one's cause, and SetupFailed if the cluster's tokens are lost.
    """
    servers = [machine for machine in machines if cluster.is_server(machine)]
    tokens = _Tokens(*(credentials.token_of(settings, each) for each in ("consul", "nomad")))
    answers: asyncio.Queue[_Answer | Exception] = asyncio.Queue()
    attempt = partial(_try, settings, tokens=tokens, answers=answers, probes_nomad=len(servers) > 1)
    tries = [asyncio.create_task(attempt(server)) for server in servers]
    try:
        yield await _best(answers, len(servers))
    finally:
        await cancel_all(*tries)


async def answering(settings: Settings, machines: Sequence[Machine]) -> set[str]:
    """The names of the machines that accept an SSH login."""

    async def answers(machine: Machine) -> bool:
        try:
            async with tunnel(settings, machine):
                return True
        except MusterError:
            return False

    told = await asyncio.gather(*map(answers, machines))
    return {machine.name for machine, there in zip(machines, told, strict=True) if there}


async def present(settings: Settings, machines: Sequence[Machine]) -> list[Machine]:
    """The machines that are reachable over SSH."""
    names = await answering(settings, machines)
    return [machine for machine in machines if machine.name in names]


async def clocks(settings: Settings, machines: Sequence[Machine]) -> dict[str, float]:
    """The clock offset of each reachable machine from this host, in seconds."""

    async def ahead(machine: Machine) -> float | None:
        asked_at = time.time()
        try:
            told = await run(settings, machine, "date +%s")
        except MusterError:
            return None
        return float(told) - (asked_at + time.time()) / 2

    told = await asyncio.gather(*map(ahead, machines))
    return {
        machine.name: seconds
        for machine, seconds in zip(machines, told, strict=True)
        if seconds is not None
    }


async def read_status(
    settings: Settings, machines: Sequence[Machine], connect: Connect = reached
) -> ClusterStatus:
    """Read the cluster's status. Raises ServiceUnreachable or Refused."""
    known = cluster.members(machines)
    if not known:
        return ClusterStatus()
    async with connect(settings, known) as neighbours:
        if not neighbours.leader:
            here = await answering(settings, known)
            return _status(settings, known, [_leaderless(settings, m, here) for m in known])
        alive = await neighbours.consul.alive()
        peers = await neighbours.consul.peers()
        voters, nodes = [set(peers)], None
        if await neighbours.consul.has_nomad():
            nodes, also = await asyncio.to_thread(_on_nomads_side, neighbours.nomad)
            voters += also
    running = {node.name: node.eligibility for node in nodes or () if node.status == "ready"}
    leaders = cluster.leading(known, peers, neighbours.leader)

    def member(machine: Machine) -> Member:
        told = [machine.name in each for each in voters]
        is_server = cluster.is_server(machine)
        return Member(
            name=machine.name,
            is_server=is_server,
            is_alive=machine.name in alive,
            is_off=machine.health.status == "off",
            is_given_up=credentials.is_given_up(settings, machine),
            # A server is one for both programs, and a client is none for either.
            votes=all(told) if is_server else any(told),
            leads=machine.name in leaders,
            runs_jobs=None if nodes is None else machine.name in running,
            is_drained=running.get(machine.name) == "ineligible",
            is_draining=any(node.is_drained and node.name == machine.name for node in nodes or ()),
        )

    return _status(settings, known, list(map(member, known)), voters)


def _status(
    settings: Settings,
    known: Sequence[Machine],
    members: Sequence[Member],
    voters: Sequence[set[str]] = (),
) -> ClusterStatus:
    roles = {each.name: each.is_server for each in members}
    strays = {name for each in voters for name in cluster.strays(each, roles)}
    missing = {each.name for each in ClusterStatus(members=tuple(members)).missing}
    aftermath = replacement.aftermath(settings, [each for each in known if each.name in missing])
    return ClusterStatus(members=tuple(members), strays=tuple(sorted(strays)), aftermath=aftermath)


async def ensure_agent_tokens(settings: Settings, machines: Sequence[Machine]) -> int:
    """Create the members' missing Consul tokens, and publish moved volumes; count the tokens.

    Raises ServiceUnreachable without a leader.
    """
    members = cluster.members(machines)
    async with reached(settings, members) as neighbours:
        if (placement := volumes.read(settings)).moves or placement.applications:
            await _publish_blocked(settings, neighbours.consul, members)
        return await agent_tokens.ensure(settings, neighbours.consul, members)


async def publish_blocked_volumes(
    settings: Settings, machines: Sequence[Machine], deleted: str = ""
) -> None:
    """Publish the volumes with which Nomad must not start. Raises ServiceUnreachable."""
    async with led(settings, machines) as neighbours:
        await _publish_blocked(settings, neighbours.consul, machines, deleted)


async def _publish_blocked(
    settings: Settings, consul: Consul, machines: Sequence[Machine], deleted: str = ""
) -> None:
    before = await consul.read(volumes.MOVED_KEY)
    if before != (text := runners.blocked_volumes(settings, machines, before, deleted)):
        await consul.write(volumes.MOVED_KEY, text)


async def drain(settings: Settings, machines: Sequence[Machine], name: str, seconds: float) -> None:
    """Drain a machine's Nomad node. Does nothing without Nomad."""
    async with led(settings, machines) as neighbours:
        if await neighbours.consul.has_nomad():
            await asyncio.to_thread(neighbours.nomad.drain, name, seconds)


async def remove_member(settings: Settings, machines: Sequence[Machine], leaving: Machine) -> None:
    """Revoke a departed member's tokens and remove it. `machines` are the remaining members."""
    tokens = agent_tokens.tokens_of(leaving.name, credentials.node_token(settings, leaving))
    async with led(settings, machines) as neighbours:
        await neighbours.consul.remove_member(leaving.name, tokens)
        if await neighbours.consul.has_nomad():
            await asyncio.to_thread(neighbours.nomad.forget, leaving.name)


async def bootstrap_nomad(settings: Settings, machines: Sequence[Machine]) -> None:
    """Bootstrap Nomad's management token if necessary. Raises ServiceUnreachable without a
    leader."""
    token = credentials.token_of(settings, "nomad")
    async with reached(settings, cluster.members(machines)) as neighbours:
        if await neighbours.consul.has_nomad():
            await asyncio.to_thread(neighbours.nomad.bootstrap, token)


async def on_nomad[T](
    settings: Settings,
    machines: Sequence[Machine],
    work: Callable[[Nomad], T],
    connect: Connect = reached,
) -> T:
    """Call `work` with a Nomad client in a thread. Raises its errors, ServiceUnreachable, or
    InvalidRequest if the cluster has no Nomad.
    """
    if url := settings.nomad_url:
        token = settings.nomad_token.get_secret_value() if settings.nomad_token else None
        return await asyncio.to_thread(work, Nomad(url, token, machine=str(urlsplit(url).hostname)))
    if not cluster.members(machines):
        raise localized(InvalidRequest, "cluster-absent")
    async with connect(settings, machines) as neighbours:
        if neighbours.leader and not await neighbours.consul.has_nomad():
            raise InvalidRequest(
                "The cluster runs no jobs, because it has no Nomad.",
                remedy="See: docs/reference/cluster-rules.md, `cluster_nomad`",
            )
        try:
            return await asyncio.to_thread(work, neighbours.nomad)
        except ServiceUnreachable as error:
            is_led = await asyncio.to_thread(has_leader, neighbours.nomad)
            if is_led is False or not (is_led or neighbours.leader):
                raise no_leader() from error
            raise


def has_leader(nomad: Nomad) -> bool | None:
    """Whether this Nomad server knows a leader; None if it does not answer."""
    try:
        with nomad.errors():
            return bool(nomad.api.status.leader.request(method="get", params={"stale": ""}).json())
    except ServiceUnreachable:
        return None


def no_leader() -> MusterError:
    """The error for any request that needs a leader, with the same advice as the status."""
    return localized(ServiceUnreachable, "cluster-no-leader")


@asynccontextmanager
async def led(settings: Settings, machines: Sequence[Machine]) -> AsyncIterator[Neighbours]:
    """Like `reached`, but raises ServiceUnreachable if Consul has no leader."""
    async with reached(settings, machines) as neighbours:
        if not neighbours.leader:
            raise no_leader()
        yield neighbours


async def ports(settings: Settings, machines: Sequence[Machine]) -> tuple[int, int]:
    """Return the local Consul and Nomad ports of a tunnel that outlives this process.

    Raises ServiceUnreachable, or InvalidRequest (no cluster).
    """
    if not cluster.members(machines):
        raise localized(InvalidRequest, "cluster-absent")
    opened = kept_open(settings)
    if not opened:
        async with reached(settings, machines) as neighbours:
            server = neighbours.server
        opened = await keep_open(settings, server, _CONSUL_PORT, _NOMAD_PORT)
    consul, nomad = opened
    return consul, nomad


async def _try(
    settings: Settings,
    server: Machine,
    *,
    tokens: _Tokens,
    answers: asyncio.Queue[_Answer | Exception],
    probes_nomad: bool,
) -> None:
    """Connect to one server, queue the result, and keep the tunnel open until cancelled."""
    try:
        async with tunnel(settings, server, _CONSUL_PORT, _NOMAD_PORT) as (consul_port, nomad_port):
            consul = await _authenticated(
                settings,
                "consul",
                tokens.consul,
                partial(Consul.on_port, settings, server.name, consul_port),
            )
            url = f"http://127.0.0.1:{nomad_port}"
            nomad = await _authenticated(
                settings, "nomad", tokens.nomad, partial(Nomad, url, machine=server.name)
            )
            leader, is_led = await consul.leader(), None
            if leader and probes_nomad:
                with suppress(Refused, TimeoutError):
                    async with asyncio.timeout(_FAILOVER_SECONDS):
                        is_led = await asyncio.to_thread(has_leader, nomad)
            answers.put_nowait(_Answer(Neighbours(server, consul, nomad, leader), bool(is_led)))
            await asyncio.Event().wait()
    except Exception as error:  # `_best` waits for an answer of each server
        answers.put_nowait(error)


async def _authenticated[Client: (Consul, Nomad)](
    settings: Settings, program: str, token: str, connect: Callable[[str], Client]
) -> Client:
    """Return a client that uses `token`, or the backup's token if a restore activated it.

    Every command checks both: a restore may be killed between its upload and the token switch.
    """
    for pending in credentials.pending_tokens(settings, program):
        client = connect(pending)
        with suppress(ServiceUnreachable):
            if pending != token and await accepts_token(client):
                credentials.adopt_token(settings, program, pending)
                return client
    return connect(token)


async def accepts_token(client: Consul | Nomad) -> bool:
    """Whether the cluster accepts the client's management token. Raises ServiceUnreachable."""
    if isinstance(client, Consul):
        return await client.accepts_token()
    return await asyncio.to_thread(client.accepts_token)


async def _best(answers: asyncio.Queue[_Answer | Exception], servers: int) -> Neighbours:
    """Choose the first server that knows both leaders, else Consul's, else any that responded.

    A Nomad that has just restarted may be without a leader for minutes, while the others have one.
    """
    best: Neighbours | None = None
    errors, deadline = list[MusterError](), None
    for _ in range(servers):
        try:
            async with asyncio.timeout_at(deadline):
                answer = await answers.get()
        except TimeoutError:
            break
        if isinstance(answer, MusterError):
            errors.append(answer)
        elif isinstance(answer, Exception):
            raise answer
        elif answer.has_both_leaders:
            return answer.neighbours
        elif not (best and best.leader):
            best = answer.neighbours
            if best.leader:
                deadline = asyncio.get_running_loop().time() + _FAILOVER_SECONDS
    if best:
        return best
    raise _no_server(sorted(errors, key=str))


def _no_server(errors: Sequence[MusterError]) -> MusterError:
    """The error for servers of which none answers. It begins with the cause for each."""

    def causes(language: str) -> str:
        details = (each.translations.get(language, (each.detail,))[0] for each in errors)
        return " ".join(map(without_details, details))

    error = localized(
        ServiceUnreachable, "cluster-no-server", causes=Worded(causes), count=len(errors)
    )
    return quoting(error, split_details(" ".join(each.detail for each in errors))[1])


def _on_nomads_side(nomad: Nomad) -> tuple[Sequence[Node], list[set[str]]]:
    """Return Nomad's client nodes and Raft voters; empty while Nomad has no leader."""
    try:
        return nomad.nodes(), [nomad.voters()]
    except ServiceUnreachable:
        return (), []


def _leaderless(settings: Settings, machine: Machine, here: set[str]) -> Member:
    """A member of a cluster without a leader, which cannot report on its members."""
    return Member(
        name=machine.name,
        is_server=cluster.is_server(machine),
        is_alive=machine.name in here,
        votes=cluster.is_server(machine),
        is_off=machine.name not in here and machine.health.status == "off",
        is_given_up=credentials.is_given_up(settings, machine),
        has_leader=False,
    )
