"""The experts and their health, shared by all event loops of the agent."""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable, Iterable
from weakref import WeakSet

from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import GENERAL, Expert
from agent_app.llm.relay import Upstream
from agent_app.routing.choose import Candidate
from agent_app.routing.circuit_breaker import Breaker, Health, Seen
from fleet.models import Frozen

CONVERSATIONS = 1_000
_SHORTEST_PATIENCE = 0.5
_UNWELL_PATIENCE = 0.25
# Ollama unloads a model five minutes after its last answer.
_COLD_AFTER = 240.0
# The cluster's experts leave when a machine dies, and come back on another one.
_AWAY_SECONDS = 900.0


class ExpertStatus(Frozen):
    """An expert's health. `ttft` is its usual time to first token in seconds, `usable` whether it
    gets requests now, and `error` its last failure.
    """

    expert: Expert
    seen: Seen
    breaker: Breaker
    usable: bool
    ttft: float | None
    error: str | None
    answers: int
    failures: int
    active: int = 0
    """This agent's requests that the expert is answering or has queued."""


class Learned(Frozen):
    """The capabilities that a server reports; unreported fields are None."""

    model: str | None = None
    context: int | None = None
    vision: bool | None = None
    tools: bool | None = None
    llama_cpp: bool = False


class _Member:
    def __init__(self, expert: Expert, clock: Callable[[], float]) -> None:
        self.expert = expert
        self.health = Health(clock)
        self.learned = Learned()
        self.answers = 0
        self.requests = WeakSet[Upstream]()
        self.answered_at: float | None = None
        self.is_loading = False
        self.is_outdated = True
        self.failures = 0
        self._described: tuple[Expert, Learned, Expert] | None = None

    def described(self) -> Expert:
        """Return the expert with the capabilities reported by its server filled in."""
        made = self._described
        if made is None or made[0] is not self.expert or made[1] is not self.learned:
            made = self._described = (self.expert, self.learned, self._with_learned())
        return made[2]

    def _with_learned(self) -> Expert:
        expert, learned = self.expert, self.learned
        return expert.model_copy(
            update={
                "model": expert.model or learned.model,
                "context": expert.context or learned.context,
                "vision": expert.vision or bool(learned.vision),
                "tools": expert.tools and learned.tools is not False,
                "llama_cpp": expert.llama_cpp or learned.llama_cpp,
            }
        )

    def usable(self) -> bool:
        return self.health.usable() and not self.is_loading

    def status(self) -> ExpertStatus:
        health = self.health
        return ExpertStatus(
            expert=self.described(),
            seen=Seen.LOADING if self.is_loading else health.seen,
            breaker=health.breaker,
            usable=self.usable(),
            ttft=health.ttft.mean,
            error=health.last_error,
            answers=self.answers,
            failures=self.failures,
            active=sum(request.is_active for request in self.requests),
        )


class Roster:
    """The thread-safe, non-blocking list of experts. `clock` is monotonic."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = threading.Lock()
        self._members: dict[str, _Member] = {}
        self._sticky: OrderedDict[str, str] = OrderedDict()
        self._left: dict[str, tuple[float, Expert]] = {}

    def replace(self, source: str, experts: Iterable[Expert]) -> list[str]:
        """Replace the experts from `source`; return the added and removed names.

        Unchanged experts keep their health, as does the local one, whose port changes at each
        start. Names that another source uses are skipped.
        """
        with self._lock:
            before = {n: m for n, m in self._members.items() if m.expert.source == source}
            others = {n: m for n, m in self._members.items() if n not in before}
            now: dict[str, _Member] = {}
            for expert in experts:
                known = before.get(expert.name)
                same_place = known is not None and (
                    source == "local" or known.expert.base_url == expert.base_url
                )
                member = known if known and same_place else _Member(expert, self._clock)
                member.expert = expert
                if expert.name not in others:
                    now[expert.name] = member
            self._members = others | now
            gone = before.keys() - now.keys()
            self._left |= {name: (self._clock(), before[name].described()) for name in gone}
            return sorted(set(before) ^ set(now))

    def track(self, requests: list[Upstream]) -> list[Upstream]:
        """Count these requests towards their experts' load while active; return the requests."""
        with self._lock:
            for request in requests:
                if member := self._members.get(request.expert.name):
                    member.requests.add(request)
        return requests

    def known(self) -> list[Expert]:
        """Return current and recently removed experts. Requests for removed experts fail over."""
        with self._lock:
            here = [member.described() for member in self._members.values()]
            left = [
                expert
                for name, (at, expert) in self._left.items()
                if name not in self._members and self._clock() - at < _AWAY_SECONDS
            ]
            return here + left

    def domains_differ(self) -> bool:
        """Whether the experts specialise in different domains."""
        domains = {domain for expert in self.experts() for domain in expert.domains}
        return not domains <= {GENERAL}

    def experts(self) -> list[Expert]:
        with self._lock:
            return [member.described() for member in self._members.values()]

    def statuses(self) -> list[ExpertStatus]:
        with self._lock:
            return [member.status() for member in self._members.values()]

    def candidates(self) -> list[Candidate]:
        with self._lock:
            return [
                Candidate(
                    expert=member.described(),
                    usable=member.usable(),
                    ttft=member.health.ttft.mean,
                )
                for member in self._members.values()
            ]

    def named(self, names: Iterable[str]) -> list[Expert]:
        """Return the named experts in the given order, skipping those not in the roster."""
        with self._lock:
            found = [self._members.get(name) for name in names]
            return [member.described() for member in found if member is not None]

    def sticky(self, conversation: str) -> str | None:
        """The name of the conversation's current expert."""
        with self._lock:
            return self._sticky.get(conversation)

    def stick(self, conversation: str, name: str) -> None:
        with self._lock:
            self._sticky[conversation] = name
            self._sticky.move_to_end(conversation)
            while len(self._sticky) > CONVERSATIONS:
                self._sticky.popitem(last=False)

    def hedge_delay(self, name: str, first_token_timeout: float) -> float:
        """Return the seconds to wait for a token before also querying the next expert.

        The expert's usual time with a margin, or a quarter of the timeout if that is unknown.
        """
        with self._lock:
            member = self._members.get(name)
            if member is None or not member.health.usable():
                return _UNWELL_PATIENCE
            late = member.health.ttft.late()
        if late is None:
            return first_token_timeout / 4
        return min(max(late, _SHORTEST_PATIENCE), first_token_timeout / 2)

    def is_cold(self, name: str) -> bool:
        """Whether an expert has not answered lately, so that it may have to load its model."""
        with self._lock:
            member = self._members.get(name)
            at = member.answered_at if member is not None else None
            return member is not None and (at is None or self._clock() - at > _COLD_AFTER)

    def seems_to_load(self, name: str) -> bool:
        """Whether an expert is probably loading its model: healthy, but with no recent answer."""
        with self._lock:
            member = self._members.get(name)
            is_well = member is not None and member.health.seen in {Seen.READY, Seen.LOADING}
        return is_well and self.is_cold(name)

    def loads(self, name: str, is_loading: bool) -> None:
        """Record that an expert started or finished loading its model."""
        with self._lock:
            if member := self._members.get(name):
                member.is_loading = is_loading
                member.is_outdated = True

    def begins(self, name: str) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.health.begins()

    def released(self, name: str) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.health.released()

    def answered(self, name: str, ttft: float, *, knows_tools: bool = True) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.is_outdated = member.is_outdated or member.answered_at is None
                member.answers += 1
                member.answered_at = self._clock()
                member.health.answered(ttft)
                if not knows_tools:
                    member.learned = member.learned.model_copy(update={"tools": False})

    def failed(self, name: str, failure: ExpertFailed, conversation: str | None = None) -> None:
        """Record an expert's failure in a conversation, unless the request itself was at fault."""
        with self._lock:
            member = self._members.get(name)
            if member is None:
                return
            if failure.blames_request:
                member.health.released()
                return
            member.failures += 1
            member.health.failed(
                failure.words, about=conversation if failure.may_blame_request else None
            )
            if failure.fault is Fault.REFUSED:
                member.health.seen = Seen.DOWN
            elif failure.fault is Fault.LOADING:
                member.health.seen = Seen.LOADING

    def looked(self, name: str, seen: Seen) -> bool:
        """Record a health check result; return whether the expert's state changed."""
        with self._lock:
            member = self._members.get(name)
            return member is not None and member.health.looked(seen)

    def learn(self, name: str, learned: Learned) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.learned = learned
                member.is_outdated = learned.model is None

    def unlearned(self, name: str) -> bool:
        """Whether to query an expert's capabilities: they are unknown, or its model has loaded
        since.

        Ollama reports the context size only of loaded models.
        """
        with self._lock:
            member = self._members.get(name)
            return member is not None and member.is_outdated

    def alive_within(self, names: Iterable[str], seconds: float) -> bool:
        """Whether one of these experts worked within the last `seconds`."""
        with self._lock:
            found = [self._members.get(name) for name in names]
            return any(m is not None and m.health.alive_within(seconds) for m in found)
