"""Knows the models of each lane, and asks a small one for the call that a sentence means."""

import asyncio
import logging
import math
from collections.abc import Sequence
from dataclasses import dataclass

from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.guesses import Guesser
from agent_app.conversation.household import is_household
from agent_app.conversation.situation import Situation, prompt
from agent_app.conversation.talk import TALK_PREFIX, Talk
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.results import Match
from agent_app.llm.experts import Expert
from agent_app.records import HOME_ONLY, Reach
from agent_app.routing.completion import Completion
from agent_app.routing.router import Router
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

# A call has about ten tokens, besides the words that it copies.
_CALL_TOKENS = 200
_MODEL_SECONDS = 300.0


@dataclass(frozen=True)
class Suggestion:
    """A call to make, a doubted call to offer, or talk. `meta` says which model suggests it.

    `probability` is how likely the model was to write it without the grammar, if its server tells.
    """

    found: Match | Choice | Talk
    probability: float | None
    meta: dict[str, str]


class Planner:
    """Asks the small models among the router's experts. A model's failure counts as no answer."""

    def __init__(self, router: Router) -> None:
        self._router = router
        self._were_slow: set[tuple[str, int]] = set()

    def experts(self, reach: Reach = HOME_ONLY) -> list[Expert]:
        """The usable small models; none while the actions go to one that calls tools freely."""
        actor = self._router.actor(reach)
        return [e for e in self._usable(reach) if e.plans] if actor and actor.plans else []

    def _usable(self, reach: Reach) -> list[Expert]:
        return [each.expert for each in self._router.experts_within(reach) if each.usable]

    async def read_ahead(self) -> None:
        """Have new servers read the fixed prompts before the first turn needs them."""
        anywhere = Reach(outside=True)  # the prompts hold nothing of the owner
        talkers = self.talkers(anywhere)
        for expert in talkers:
            self._router.prefixes.read_ahead(expert, TALK_PREFIX)
        # Beside a large model, a small one takes speech, and stands in when that fails.
        for expert in self.experts(anywhere) or [each for each in talkers if each.plans]:
            self._router.prefixes.read_ahead(expert, prompt().prefix)

    def talkers(self, reach: Reach) -> list[Expert]:
        """The models of the talk lane; none while actions go to a model that needs no lanes."""
        usable, actor = self._usable(reach), self._router.actor(reach)
        if self._router.agent_speed(reach) == "slow":
            callers = (each for each in usable if each.calls_tools and each.llama_cpp)
            self._were_slow |= {(each.name, each.generation) for each in callers}
        if actor and actor.calls_tools and not self._has_lanes(actor):
            return []
        return [e for e in usable if (self._has_lanes(e) if e.calls_tools else e.answers_questions)]

    def _has_lanes(self, caller: Expert) -> bool:
        """Its present speed must not decide, since the lanes themselves make it quick."""
        is_compact = caller.gets_outline and (caller.llama_cpp or caller.is_own or caller.is_small)
        was_slow = (caller.name, caller.generation) in self._were_slow
        return caller.answers_questions and (is_compact or was_slow)

    def can_talk(self, reach: Reach) -> bool:
        return bool(self.talkers(reach))

    def all_but(self, able: Sequence[Expert]) -> frozenset[str]:
        return frozenset(e.expert.name for e in self._router.experts()) - {e.name for e in able}

    async def read(self, guess: Guesser, keyword: str = "") -> Suggestion | None:
        """What a model takes the turn to mean, after the `keyword` of a hand-over."""
        turn, now = guess.turn, Situation(guess, keyword)
        if len(turn.text) > LONGEST_TEXT or (guess.exceeds_one_call and not keyword):
            return None
        made = await self._ask(turn, now.message, now.grammar)
        # Only llama.cpp applies the grammar.
        if not (made and made.record and (found := now.meant_by(made.text.strip()))):
            return None
        expert = next((e for e in self.experts(turn.reach) if e.name == made.record.expert), None)
        if expert is None or (isinstance(found, Talk) and not self.can_talk(turn.reach)):
            return None
        is_copied = isinstance(found, Match) and is_household(found.tool)
        if not (expert.decides or isinstance(found, Talk)):
            own = guess.titled([found]) if is_copied and isinstance(found, Match) else ()
            found = next((c for c in (*guess.choices(), *own) if found in (c, c.match)), None)
        meta = {"expert": expert.name, "why": made.record.why, "model": expert.model or expert.name}
        # If the classifier has the same first reading, or the arguments can be written in many
        # ways, only the kind of call is in doubt.
        is_shared = found in [c.match for c in guess.choices()[:1]] and not guess.thread.is_talking
        logprobs = made.logprobs[:1] if is_shared or is_copied else made.logprobs
        probability = math.exp(sum(logprobs)) if logprobs else None
        return Suggestion(found, probability, meta) if found else None

    async def _ask(self, turn: Turn, message: str, admitted: str) -> Completion | None:
        request = {
            "messages": [*prompt().prefix, {"role": "user", "content": message}],
            "grammar": admitted,
            "max_tokens": _CALL_TOKENS,
            "temperature": 0,
            "logprobs": True,
            "top_logprobs": 1,
        }
        try:
            async with asyncio.timeout(_MODEL_SECONDS):
                return await self._router.complete(
                    request,
                    conversation=turn.conversation,
                    excluded=self.all_but(self.experts(turn.reach)),
                    reach=turn.reach,
                    prefix=prompt().prefix,
                )
        except (MusterError, TimeoutError) as error:
            log.warning("The small model gave no answer (%s).", type(error).__name__)
            return None
