"""One look at the whole cluster, in a bounded time and with a fixed number of requests."""

import asyncio
from collections.abc import Awaitable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

import httpx
from pydantic import SecretStr

from clients.cluster.agents import Agents
from clients.cluster.consul import Consul, HealthCheck
from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import Observed, Raw
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import name_of
from fleet.cluster import credentials
from fleet.health.cluster_view import CONSUL, NOMAD, Answer
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

_TIMEOUT_SECONDS = 12.0


@dataclass
class Survey:
    """`answers` are the agents' own, by machine and program. `heard` and `voters` are machines.

    A program that could not be read is missing from `heard`.
    """

    answers: dict[tuple[str, str], Answer | None] = field(default_factory=dict)
    leaders: dict[str, bool | None] = field(default_factory=dict)
    errors: dict[str, str] = field(default_factory=dict)
    heard: dict[str, set[str]] = field(default_factory=dict)
    voters: dict[str, set[str]] = field(default_factory=dict)
    checks: Sequence[HealthCheck] | None = None
    nodes: Mapping[str, Raw] = field(default_factory=dict)
    jobs: Sequence[Observed] | None = None
    purged: Collection[str] = ()
    nomad: Nomad | None = None


class Surveyor:
    """Remembers the jobs' specifications, and which members are meant to run Nomad."""

    def __init__(self, settings: Settings, http: httpx.AsyncClient) -> None:
        self._settings, self._http = settings, http
        self._specs: dict[str, Raw] = {}
        self._names: set[str] = set()
        self._turn: dict[str, int] = {CONSUL: 0, NOMAD: 0}
        self.runs_nomad: dict[str, bool] = {}

    async def look(
        self, servers: Sequence[Agents], others: Sequence[Agents], programs: Sequence[str]
    ) -> Survey:
        """Ask every agent given, and read the cluster from a server that knows the leader."""
        found = Survey()
        await asyncio.gather(*(self._look(found, each, servers, others) for each in programs))
        return found

    async def _look(
        self, found: Survey, program: str, servers: Sequence[Agents], others: Sequence[Agents]
    ) -> None:
        asked = [*servers, *others]
        answers = await asyncio.gather(
            *(each.ask(self._http, program, is_server=each in servers) for each in asked)
        )
        own = dict(zip(asked, answers, strict=True))
        found.answers |= {(each.name, program): answer for each, answer in own.items()}
        led = [each for each in servers if own[each] == "has_leader" and program in each.urls]
        found.leaders[program] = bool(led) if any(own[each] for each in servers) else None
        if found.leaders[program] is None:
            errors = (each.error for each in servers)
            found.errors[program] = next(filter(None, errors), "No server answers over SSH.")
        elif led:
            server = led[self._turn[program] % len(led)]
            read = self._read_consul if program == CONSUL else self._read_nomad
            if error := await _error_of(read(found, server), f"{program.title()} on {server.name}"):
                found.errors[program] = error
                self._turn[program] += 1

    async def _read_consul(self, found: Survey, server: Agents) -> None:
        address = {"consul_url": server.urls[CONSUL], "consul_token": self._token(CONSUL)}
        consul = Consul(self._settings.model_copy(update=address), machine=server.name)
        # This comes first: a token without rights is refused here, but gets empty lists below.
        voters = await consul.voters() if self._is_own else set[str]()
        nodes, checks = await consul.nodes(), await consul.checks()
        self.runs_nomad |= {n.name: n.meta[NOMAD] == "yes" for n in nodes if NOMAD in n.meta}
        found.checks, found.voters[CONSUL] = checks, voters
        found.heard[CONSUL] = {each.node for each in checks if each.is_alive}

    async def _read_nomad(self, found: Survey, server: Agents) -> None:
        token = secret.get_secret_value() if (secret := self._token(NOMAD)) else None
        nomad = Nomad(server.urls[NOMAD], token, machine=server.name)
        voters, nodes, jobs, purged = await asyncio.to_thread(self._from_nomad, nomad)
        # A reinstalled machine has a second node, which is down.
        newest = sorted(nodes, key=lambda each: (each["Status"] == "ready", each["CreateIndex"]))
        found.nodes, found.voters[NOMAD] = {each["Name"]: each for each in newest}, voters
        found.heard[NOMAD] = {each["Name"] for each in nodes if each["Status"] == "ready"}
        found.jobs, found.purged, found.nomad = jobs, purged, nomad
        self._names = {name_of(each.listed) for each in jobs}

    def _from_nomad(self, nomad: Nomad) -> tuple[set[str], list[Raw], list[Observed], set[str]]:
        voters, queries = nomad.voters() if self._is_own else set[str](), JobQueries(nomad)
        jobs = list(queries.observe_all(self._specs))
        gone = self._names - {name_of(each.listed) for each in jobs}
        # Nodes last: a machine that a job has lost must not look ready.
        return voters, queries.nodes(), jobs, gone and gone & queries.deregistered()

    @property
    def _is_own(self) -> bool:
        return not self._settings.nomad_url

    def _token(self, program: str) -> SecretStr | None:
        if self._is_own:
            return SecretStr(credentials.token_of(self._settings, program))
        return self._settings.consul_token if program == CONSUL else self._settings.nomad_token


async def _error_of(reading: Awaitable[None], who: str) -> str:
    try:
        await asyncio.wait_for(reading, _TIMEOUT_SECONDS)
    except TimeoutError:
        return f"{who} did not answer within {_TIMEOUT_SECONDS:.0f} s."
    except MusterError as error:
        return error.detail
    return ""
