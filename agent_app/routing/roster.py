"""The experts and their health, shared by all event loops of the agent."""

import math
import threading
import time
from collections import Counter, OrderedDict
from collections.abc import Callable, Iterable
from weakref import WeakSet

from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import GENERAL, Expert
from agent_app.llm.relay import Upstream
from agent_app.routing.capabilities import Learned, is_same_server
from agent_app.routing.choose import Candidate
from agent_app.routing.circuit_breaker import Breaker, Health, Seen
from agent_app.routing.pace import longest_pause
from agent_app.routing.slots import Slots
from fleet.base.frozen import Frozen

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


class _Member:
    """One model on one server, with all that is known about it. A new model gets a new member."""

    def __init__(self, expert: Expert, clock: Callable[[], float], generation: int) -> None:
        self.expert = expert
        self.generation = generation
        self.health = Health(clock)
        self.learned = Learned()
        self.learned_at: float | None = None
        self.refuses_tools = False
        self.answers = 0
        self.requests = WeakSet[Upstream]()
        self.slots = Slots()
        self.answered_at: float | None = None
        self.is_loading = self.is_stalled = False
        self.failures = 0
        self.describe()

    def describe(self) -> None:
        """Update `described`: the expert with its server's reported capabilities filled in."""
        expert = self.learned.applied_to(self.expert)
        tools = expert.tools and not self.refuses_tools
        self.described = expert.model_copy(update={"tools": tools, "generation": self.generation})

    def redefine(self, expert: Expert) -> None:
        """Take a new definition of the same model. Its server may have new options."""
        if expert == self.expert:
            return
        if expert != self.expert.model_copy(update={"chosen": expert.chosen}):
            self.learned, self.learned_at, self.refuses_tools = Learned(), None, False
            self.slots.forget()
        self.expert = expert
        self.describe()

    def usable(self) -> bool:
        # Until its server is known, it would get no saved prefix and report no progress, and so
        # miss the deadlines that follow from its measured speed.
        is_unknown = self.expert.measured_at is not None and self.learned.model is None
        return self.health.usable() and not (self.is_loading or self.is_stalled or is_unknown)

    def is_cold(self, now: float) -> bool:
        return self.answered_at is None or now - self.answered_at > _COLD_AFTER

    def active(self) -> int:
        return sum(request.is_active for request in self.requests)

    def status(self) -> ExpertStatus:
        health = self.health
        return ExpertStatus(
            expert=self.described,
            seen=Seen.LOADING if self.is_loading else health.seen,
            breaker=health.breaker,
            usable=self.usable(),
            ttft=health.ttft.mean,
            error=health.last_error,
            answers=self.answers,
            failures=self.failures,
            active=self.active(),
        )


class Roster:
    """The thread-safe, non-blocking list of experts. `clock` is monotonic."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = threading.Lock()
        self._members: dict[str, _Member] = {}
        self._generations = Counter[str]()
        self._sticky: OrderedDict[str, str] = OrderedDict()
        self._left: dict[str, tuple[float, Expert]] = {}

    def replace(self, source: str, experts: Iterable[Expert]) -> list[str]:
        """Replace the experts from `source`; return the added and removed names.

        An expert keeps its health and capabilities only while its model and server stay the same.
        Names that another source uses are skipped.
        """
        with self._lock:
            before = {n: m for n, m in self._members.items() if m.expert.source == source}
            others = {n: m for n, m in self._members.items() if n not in before}
            now: dict[str, _Member] = {}
            for expert in experts:
                if expert.name in others:
                    continue
                member = before.get(expert.name)
                if member is None or not is_same_server(member.expert, expert):
                    member = self._successor(expert)
                member.redefine(expert)
                now[expert.name] = member
            self._members = others | now
            gone = before.keys() - now.keys()
            self._left |= {name: (self._clock(), before[name].described) for name in gone}
            return sorted(set(before) ^ set(now))

    def _successor(self, expert: Expert) -> _Member:
        """Create a member that inherits nothing from earlier experts of this name."""
        generation = self._generations[expert.name]
        self._generations[expert.name] += 1
        return _Member(expert, self._clock, generation)

    def _current(self, expert: Expert) -> _Member | None:
        """The expert's member; None if another model replaced it, so late results are dropped."""
        member = self._members.get(expert.name)
        return member if member is not None and member.generation == expert.generation else None

    def track(self, requests: list[Upstream]) -> list[Upstream]:
        """Count these requests towards their experts' load while active; return the requests."""
        with self._lock:
            for request in requests:
                if member := self._members.get(request.expert.name):
                    member.requests.add(request)
        return requests

    def slots(self, expert: Expert) -> Slots:
        with self._lock:
            member = self._members.get(expert.name)
            return Slots() if member is None else member.slots

    def known(self) -> list[Expert]:
        """Return current and recently removed experts. Requests for removed experts fail over."""
        with self._lock:
            here = [member.described for member in self._members.values()]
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
            return [member.described for member in self._members.values()]

    def statuses(self) -> list[ExpertStatus]:
        with self._lock:
            return [member.status() for member in self._members.values()]

    def candidates(self) -> list[Candidate]:
        with self._lock:
            return [
                Candidate(
                    expert=member.described,
                    usable=member.usable(),
                    ttft=member.health.ttft.mean,
                    active=member.active(),
                    is_cold=member.is_cold(self._clock()),
                )
                for member in self._members.values()
            ]

    def is_full(self, name: str) -> bool:
        return any(one.is_full for one in self.candidates() if one.expert.name == name)

    def named(self, names: Iterable[str]) -> list[Expert]:
        """Return the named experts in the given order, skipping those not in the roster."""
        with self._lock:
            found = [self._members.get(name) for name in names]
            return [member.described for member in found if member is not None]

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
            if member is None or not member.health.usable() or member.is_stalled:
                return _UNWELL_PATIENCE
            late = member.health.ttft.late()
        if late is None:
            return first_token_timeout / 4
        return min(max(late, _SHORTEST_PATIENCE), first_token_timeout / 2)

    def is_cold(self, name: str) -> bool:
        """Whether an expert has not answered lately, so that it may have to load its model."""
        with self._lock:
            member = self._members.get(name)
            return member is not None and member.is_cold(self._clock())

    def stalled(self) -> list[Expert]:
        """The measured experts that have gone silent. A pool that has lost a part may still pass
        its health checks, so they get no requests until they have `resumed`.
        """
        with self._lock:
            return [member.described for member in self._members.values() if member.is_stalled]

    def resumed(self, expert: Expert) -> None:
        """Record that a stalled expert has answered a probe, which took one of its slots."""
        with self._lock:
            if member := self._current(expert):
                member.is_stalled = False
                member.health.answered()
                member.slots.forget()

    def unhealthy_for(self, name: str) -> float:
        """The seconds since an expert was last healthy: 0 if it is now, infinite if never."""
        with self._lock:
            member = self._members.get(name)
            return math.inf if member is None else member.health.unhealthy_for()

    def loads(self, name: str, is_loading: bool) -> None:
        """Record that an expert started or finished loading its model."""
        with self._lock:
            if member := self._members.get(name):
                member.is_loading = is_loading
                member.learned_at = None

    def begins(self, name: str) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.health.begins()

    def released(self, name: str) -> None:
        with self._lock:
            if member := self._members.get(name):
                member.health.released()

    def answered(self, expert: Expert, ttft: float, *, knows_tools: bool = True) -> None:
        with self._lock:
            if member := self._current(expert):
                if member.answered_at is None:
                    member.learned_at = None  # Ollama reports the context size once it has loaded
                member.answers += 1
                member.answered_at, member.is_stalled = self._clock(), False
                member.health.answered(ttft)
                if not knows_tools:
                    member.refuses_tools = True
                    member.describe()

    def failed(
        self, expert: Expert, failure: ExpertFailed, conversation: str | None = None
    ) -> None:
        """Record an expert's failure in a conversation, unless the request itself was at fault."""
        with self._lock:
            member = self._current(expert)
            if member is None:
                return
            member.learned_at = None  # its model may be gone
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
            elif failure.fault is Fault.SILENT and longest_pause(expert):
                member.is_stalled = True

    def looked(self, expert: Expert, seen: Seen) -> bool:
        """Record a health check result; return whether the expert's state changed."""
        with self._lock:
            member = self._current(expert)
            if member is None or not member.health.looked(seen):
                return False
            member.learned_at, member.refuses_tools = None, False  # it may have been restarted
            member.slots.forget()
            member.describe()
            return True

    def outdated(self, expert: Expert, max_age: float) -> tuple[Expert, Learned] | None:
        """Return an expert's definition and its server's last report, if it is time to ask again.

        A server can change its model without failing a health check, so every report expires.
        """
        with self._lock:
            member = self._current(expert)
            if member is None:
                return None
            at = member.learned_at
            is_fresh = at is not None and self._clock() - at < max_age
            return None if is_fresh else (member.expert, member.learned)

    def is_known(self, expert: Expert) -> bool:
        """Whether its server has reported what it serves."""
        with self._lock:
            member = self._current(expert)
            return member is not None and member.learned != Learned()

    def learn(self, expert: Expert, learned: Learned) -> bool:
        """Record a healthy server's report; return whether it now serves another model."""
        with self._lock:
            member = self._current(expert)
            if member is None:
                return False
            if is_other := learned.is_other_model(member.learned):
                member = self._members[expert.name] = self._successor(member.expert)
                member.health.looked(Seen.READY)
            member.learned = learned.completed_by(member.learned)
            member.learned_at = self._clock() if learned.model else None
            member.describe()
            return is_other

    def alive_within(self, names: Iterable[str], seconds: float) -> bool:
        """Whether one of these experts worked within the last `seconds`."""
        with self._lock:
            found = [self._members.get(name) for name in names]
            return any(m is not None and m.health.alive_within(seconds) for m in found)
