"""Rank the experts for a question. Pure.

By priority: a leading mention (`@coder …`), a keyword rule, clear similarity to a domain's
examples, the best model, the conversation's current expert. Unless a mention names another, healthy
experts that can do the work within the limit for waiting come first, and then the quickest.
A server outside the house is a candidate only because the owner wants it, so it precedes equals.
"""

import math
from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple

from agent_app.llm.experts import GENERAL, PICTURES, Expert, answers_to, split_mark
from agent_app.routing.pace import Lane, is_able, measured_wait, size_of
from agent_app.routing.rules import Rule, by_rule, by_similarity
from fleet.base.frozen import Frozen

NOBODY_SEES = "no expert here understands pictures"
# The longest usual wait for a first token at which a model is asked before the rules.
_QUICK_SECONDS = 5.0
SPEECH_SECONDS = 5.0
"""The limit for waiting in a spoken turn."""

Speed = Literal["quick", "slow"]


class Candidate(Frozen):
    """An expert with its current health. `ttft` is its usual time to first token in seconds, and
    `active` counts the requests that it is answering or has queued. It `is_cold` if it has not
    answered lately.
    """

    expert: Expert
    usable: bool = True
    ttft: float | None = None
    active: int = 0
    is_cold: bool = False

    def wait(self, lane: Lane) -> float:
        """The expected seconds. An old `ttft` does not count, or one slow answer would be final."""
        return measured_wait(self.expert, lane) or (0 if self.is_cold else self.ttft or 0)

    @property
    def is_full(self) -> bool:
        """Whether a further request would have to wait for a slot."""
        return self.expert.slots is not None and self.active >= self.expert.slots

    @property
    def is_quick(self) -> bool:
        """Until it has answered, a model that Muster serves counts as slow, and others as quick."""
        if self.ttft is None:
            return not self.expert.is_own
        return self.ttft <= _QUICK_SECONDS


class Need(NamedTuple):
    """A request's lane, its `limit` for waiting in seconds, and whether it offers `tools`."""

    lane: Lane = Lane.TALK
    limit: float = math.inf
    tools: bool = False

    def overdue(self, one: Candidate) -> float:
        """The seconds by which an expert is expected to exceed the limit."""
        return max(0, one.wait(self.lane) - self.limit)


class Choice(Frozen):
    """The names of the experts to try, in order, and the reason for the first choice.

    `text` is the question without its @mention; `named` means that the mention, `mark`, selected
    the first expert. Unhealthy experts come last, as a last resort. The `slow` ones exceed the
    `limit` for waiting.
    """

    experts: tuple[str, ...]
    why: str
    text: str
    domain: str | None = None
    named: bool = False
    mark: str | None = None
    limit: float = math.inf
    slow: frozenset[str] = frozenset()


def choose(
    text: str,
    candidates: Sequence[Candidate],
    *,
    rules: Sequence[Rule] = (),
    nearness: Mapping[str, float] | None = None,
    sticky: str | None = None,
    wanted: str | None = None,
    vision: bool = False,
    shown: bool = False,
    tools: bool = False,
    lane: Lane = Lane.TALK,
    limit: float = math.inf,
) -> Choice:
    """Rank the candidates for a question.

    `nearness` maps domains to cosine similarity, if there is an embedder. `sticky` is the
    conversation's current expert. `wanted` is a requested name, domain or model, treated like an
    @mention. `vision` requires vision models; `shown` (an earlier message had an image) ranks them
    first. With `tools`, the lane is that of actions. `limit` is the longest wait in seconds.
    """
    need = Need(Lane.ACTION if tools else lane, limit, tools)
    if vision:
        candidates = [one for one in candidates if one.expert.vision]
        if not candidates:
            return Choice(experts=(), why=NOBODY_SEES, text=text)
    mark, rest = split_mark(text, [one.expert for one in candidates])
    mark = wanted or mark
    if mark is not None:
        order = _ranked(candidates, mark, sticky, need, forced=True)
        why = f"asked for as @{mark}"
        return Choice(experts=_names(order), why=why, text=rest, named=True, mark=mark, limit=limit)
    if not (vision or shown):
        candidates = [c for c in candidates if not only_sees(c.expert)]
    domain, reason = _domain(text, candidates, rules, nearness)
    order = _ranked(candidates, domain, sticky, need)
    if shown and any(one.usable and one.expert.vision for one in order):
        order.sort(key=lambda one: _after_picture(one, tools))
        if order[0].expert.vision:
            domain, reason = None, ""
    why = f"{reason if domain else _plain_reason(order, sticky)}{_aside(order, need)}"
    slow = frozenset(one.expert.name for one in order if need.overdue(one))
    return Choice(experts=_names(order), why=why, text=text, domain=domain, limit=limit, slow=slow)


def actor(candidates: Sequence[Candidate], limit: float) -> Expert | None:
    """The healthy model that should take an action, under a grammar or with free calls."""
    need = Need(Lane.ACTION, limit)
    able = [one for one in candidates if one.usable and is_able(one.expert, need.lane)]
    return next((one.expert for one in _ranked(able, None, None, need)), None)


def only_sees(expert: Expert) -> bool:
    """Whether an expert only describes pictures, and is never asked anything else."""
    return not expert.tools and expert.domains == (PICTURES,)


def balanced(choice: Choice, candidates: Sequence[Candidate], sticky: str | None) -> Choice:
    """Put a less busy equal of the first expert before it. `candidates` are those to consider.

    A conversation leaves the server that has its history cached only for want of a slot. Only
    then does a smaller model take over, and one that is too slow never does.
    """
    order = [one for name in choice.experts for one in candidates if one.expert.name == name]
    if not order or not (first := order[0]).active:
        return choice
    if first.expert.name == sticky and not first.is_full:
        return choice
    equals = [
        one
        for one in order
        if one.usable
        and _is_equal(one.expert, first.expert, choice.mark)
        and (first.is_full or size_of(one.expert) >= size_of(first.expert))
        and (one.expert.name not in choice.slow or first.expert.name in choice.slow)
    ]
    best = min([first, *equals], key=lambda one: _load(one, first))
    if best is first:
        return choice
    names = tuple(dict.fromkeys([best.expert.name, *choice.experts]))
    return choice.model_copy(update={"experts": names, "why": f"{first.expert.name} is busy"})


def _is_equal(other: Expert, first: Expert, mark: str | None) -> bool:
    """Whether `other` may take over some of `first`'s load. Load sends nothing out of the house."""
    if mark and (first.name.lower() == mark.lower() or not answers_to(other, mark)):
        return False
    abilities = ("vision", "tools", "calls_tools", "answers_questions", "decides")
    return (
        not (other.outside or first.outside)
        and set(other.domains) >= set(first.domains)
        and all(getattr(other, each) >= getattr(first, each) for each in abilities)
    )


def _load(one: Candidate, first: Candidate) -> tuple[bool, bool, float]:
    is_slower = first.is_quick and not one.is_quick and one.ttft is not None
    return one.is_full, is_slower and not one.is_full, one.active / (one.expert.slots or 1)


def agent_speed(candidates: Sequence[Candidate]) -> Speed | None:
    """The speed of the quickest healthy model that calls tools freely; None if there is none."""
    quick = [one.is_quick for one in candidates if one.usable and one.expert.calls_tools]
    return "quick" if any(quick) else "slow" if quick else None


def uninformed(experts: Sequence[Expert], choice: Choice, *, pictures: bool) -> frozenset[str]:
    """Return the experts barred from answering as the agent, even on failover: without tools they
    invent facts. Those picked by name, speciality or for an image are exempt.
    """
    return frozenset(
        expert.name
        for expert in experts
        if not (expert.tools or choice.named or (pictures and expert.vision))
        and choice.domain not in set(expert.domains) - {GENERAL}
    )


def _domain(
    text: str,
    candidates: Sequence[Candidate],
    rules: Sequence[Rule],
    nearness: Mapping[str, float] | None,
) -> tuple[str | None, str]:
    served = {domain for one in candidates if one.usable for domain in one.expert.domains}
    ruled = by_rule(text, rules, served)
    if ruled is not None:
        return ruled[0], f"“{ruled[1]}” is of the domain {ruled[0]}"
    near = by_similarity(nearness) if nearness else None
    if near is not None and near[0] in served:
        return near[0], f"nearest to the examples of {near[0]} ({near[1]})"
    return None, ""


def _ranked(
    candidates: Sequence[Candidate],
    mark: str | None,
    sticky: str | None,
    need: Need,
    *,
    forced: bool = False,
) -> list[Candidate]:
    return sorted(candidates, key=lambda one: _order(one, mark, sticky, need, forced=forced))


def _order(
    one: Candidate, mark: str | None, sticky: str | None, need: Need, *, forced: bool = False
) -> tuple[object, ...]:
    expert = one.expert
    strange = mark is not None and not answers_to(expert, mark)
    # A name means one expert, also where another has a domain of that name.
    asked = (strange, expert.name.lower() != mark) if forced else ()
    has_domain = mark not in {None, GENERAL} and not strange
    is_unfit = need.tools and not (expert.calls_tools or has_domain)
    return (
        *asked,
        not one.usable,
        not is_able(expert, Lane.TALK if has_domain else need.lane),
        is_unfit,
        need.overdue(one),
        strange,
        need.lane is Lane.ACTION and not expert.calls_tools,
        not expert.outside,
        # A specialist knows its own domain better than an expert for everything.
        (GENERAL in expert.domains) == has_domain and expert.name != sticky,
        -size_of(expert),
        # A server that the owner connects takes over from a slow one at once.
        need.tools and not one.is_quick,
        -(expert.quality or 0),
        expert.name != sticky,
        measured_wait(expert, need.lane) or (math.inf if one.ttft is None else one.ttft),
        expert.name,
    )


def _after_picture(one: Candidate, tools: bool) -> tuple[bool, bool, bool]:
    return not one.usable, tools and not one.expert.tools, not one.expert.vision


def _names(order: Sequence[Candidate]) -> tuple[str, ...]:
    return tuple(one.expert.name for one in order)


def _plain_reason(order: Sequence[Candidate], sticky: str | None) -> str:
    if not order:
        return "there is no expert that fits"
    first = order[0].expert
    if len(order) == 1:
        return "the only expert"
    if first.outside and first.chosen:
        return "the model that you chose"
    if size_of(first) > max(size_of(one.expert) for one in order[1:]):
        return "the best model"
    if first.name == sticky:
        return "this conversation is with it"
    return "the general expert" if GENERAL in first.domains else "the first that is well"


def _aside(order: Sequence[Candidate], need: Need) -> str:
    passed_over = {
        "too slow": [one for one in order[1:] if one.usable and need.overdue(one)],
        "not well": [one for one in order if not one.usable],
    }
    return "".join(
        f"; {why}: {', '.join(_names(some))}" for why, some in passed_over.items() if some
    )
