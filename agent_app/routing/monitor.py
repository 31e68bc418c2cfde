"""Discover experts and check their health in the background."""

import asyncio
import logging
import math
import time
from collections.abc import Callable, MutableMapping
from contextlib import suppress

import httpx

from agent_app.llm.experts import Expert, local_expert, local_vision
from agent_app.routing import cluster_experts
from agent_app.routing.adoption import adopted
from agent_app.routing.circuit_breaker import Seen
from agent_app.routing.cluster_experts import Machines
from agent_app.routing.discovery import SOURCE, check, follow
from agent_app.routing.health_check import (
    check_health,
    is_due,
    max_report_age,
    read_capabilities,
    writes_a_token,
)
from agent_app.routing.roster import Roster
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.models import listing
from fleet.models import trials as model_trials
from fleet.models.local_expert import LocalExpertStatus, read_status
from standalone.base.errors import MusterError

LOOK_EVERY = 1.0

log = logging.getLogger(__name__)


class ExpertMonitor:
    """Adds discovered experts to the roster, and this host's API key to `keys`.

    `news` receives a message per change. `domains_differ` is called while the experts' domains
    differ. `machines` returns the registered machines; if given, experts on Muster's own cluster
    are discovered too. Raises SetupFailed for invalid Consul settings.
    """

    def __init__(
        self,
        settings: Settings,
        roster: Roster,
        keys: MutableMapping[str, str],
        *,
        client: Callable[[], httpx.AsyncClient],
        news: Callable[[str], None],
        domains_differ: Callable[[], None],
        machines: Machines | None = None,
    ) -> None:
        check(settings)
        self._machines = machines
        self._settings = settings
        self._roster = roster
        self._keys = keys
        self._client = client
        self._news = news
        self._domains_differ = domains_differ
        self._tasks: list[asyncio.Task[None]] = []
        self._lates: set[str] = set()
        self._looked: dict[str, float] = {}
        self._slept: dict[str, bool] = {}
        self._discovered: tuple[Expert, ...] = ()
        self._ranks: dict[str, int] = {}
        self.local: LocalExpertStatus | None = None
        self._place_local()

    async def start(self) -> None:
        """Check all experts once, then start the periodic checks and the Consul watch."""
        await self._look_at_all()
        self._tasks = [
            asyncio.create_task(self._keep_looking(), name="look at the experts"),
            asyncio.create_task(self._keep_probing(), name="probe the stalled experts"),
        ]
        if self._settings.consul_url:
            following = follow(self._settings, self._found)
            self._tasks.append(asyncio.create_task(following, name="follow Consul"))
        elif self._machines:
            following = cluster_experts.follow(self._settings, self._machines, self._found_own)
            self._tasks.append(asyncio.create_task(following, name="follow the cluster"))

    async def stop(self) -> None:
        """Stop the background tasks."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks = []

    def _found(self, experts: tuple[Expert, ...]) -> None:
        if experts and experts != self._discovered:
            with suppress(MusterError):  # `model list` and `doctor` report the owner's invalid file
                models = listing.listed_models(self._settings.home)
                self._ranks = listing.quality_ranks(models)
        self._discovered = experts
        self._adopt()

    def _adopt(self) -> None:
        """Update the roster. A trial ends without any change in Consul, so this is repeated."""
        trials = model_trials.read(self._settings) if self._discovered else []
        experts = adopted(self._discovered, trials, self._ranks)
        for name in self._roster.replace(SOURCE, experts):
            here = any(expert.name == name for expert in experts)
            self._news(f"expert {name} {'is new' if here else 'is gone'} (Consul)")

    def _found_own(self, experts: tuple[Expert, ...]) -> None:
        """Register the experts of Muster's own cluster, which share one API key."""
        key = credentials.expert_key(self._settings).read_text(encoding="ascii").strip()
        taken = {each.name for each in self._roster.experts() if each.source != SOURCE}
        self._keys.update({each.name: key for each in experts if each.name not in taken})
        self._found(tuple(each.model_copy(update={"outside": False}) for each in experts))

    def _place_local(self) -> None:
        self.local = status = read_status(self._settings.home)
        vision = read_status(self._settings.home, "vision")
        servers = ((local_expert(self._settings, status), status), (local_vision(vision), vision))
        taken = {each.name for each in self._roster.experts() if each.source != "local"}
        for expert, state in servers:
            if expert is not None and expert.name not in taken:
                self._keys[expert.name] = (state and state.key) or ""
        self._roster.replace("local", [expert for expert, _ in servers if expert])
        for expert, state in servers:
            if expert and state and state.sleeping and not self._slept.get(expert.name):
                self._roster.slots(expert).forget()
        self._slept = {expert.name: state.sleeping for expert, state in servers if expert and state}

    async def _keep_looking(self) -> None:
        while True:
            await asyncio.sleep(LOOK_EVERY)
            try:
                await asyncio.to_thread(self._place_local)
                if self._discovered:
                    self._adopt()
                await self._look_at_all()
                if self._roster.domains_differ():
                    self._domains_differ()
            except Exception:
                log.exception("looking at the experts failed")

    async def _keep_probing(self) -> None:
        while True:
            await asyncio.sleep(LOOK_EVERY)
            await asyncio.gather(*map(self._probe, self._roster.stalled()))

    async def _probe(self, expert: Expert) -> None:
        if await writes_a_token(self._client(), expert, self._keys.get(expert.name)):
            self._roster.resumed(expert)
            self._news(f"expert {expert.name} answers again")

    async def _look_at_all(self) -> None:
        now, due, looked = time.monotonic(), [], {}
        for each in self._roster.statuses():
            name = each.expert.name
            last = self._looked.get(name, -math.inf)
            if is_due(each.expert, each.seen, now - last):
                due.append(each.expert)
                last = now
            looked[name] = last
        self._looked = looked
        await asyncio.gather(*(self._look_at(expert) for expert in due))

    async def _look_at(self, expert: Expert) -> None:
        name, key = expert.name, self._keys.get(expert.name)
        seen = await check_health(self._client(), expert, key)
        # A busy machine may miss one look; two in a row are no accident.
        first_miss = seen.late and name not in self._lates
        (self._lates.add if seen.late else self._lates.discard)(name)
        if first_miss:
            return
        if self._roster.looked(expert, seen.seen):
            self._news(f"expert {name}: {seen.seen}")
        if seen.seen is Seen.READY:
            await self._learn(expert, key)

    async def _learn(self, expert: Expert, key: str | None) -> None:
        if outdated := self._roster.outdated(expert, max_report_age(expert)):
            defined, before = outdated
            learned = await read_capabilities(self._client(), defined, before, key)
            if self._roster.learn(expert, learned):
                self._news(f"expert {expert.name} now serves {learned.model}")
