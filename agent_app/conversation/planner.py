"""Knows the models of each lane, and asks a small one for the call that it has handed over."""

import asyncio
import logging
import math
from collections.abc import Sequence

from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.sentence import Sentence
from agent_app.conversation.small_calls import PREFIX, SmallCall
from agent_app.conversation.talk import TALK_PREFIX
from agent_app.conversation.turns import Turn
from agent_app.llm.experts import Expert
from agent_app.records import HOME_ONLY, Reach
from agent_app.routing.completion import Completion
from agent_app.routing.router import Router
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

# A call has about ten tokens, besides the words that it copies.
_CALL_TOKENS = 200
_MODEL_SECONDS = 300.0
_LEAST_PROBABILITY = 0.1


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
        """None while a guest may answer: the lanes' notes quote other turns."""
        if self._router.guest(reach):
            return []
        return [each.expert for each in self._router.experts_within(reach) if each.usable]

    async def read_ahead(self) -> None:
        """Have new servers read the fixed prompts before the first turn needs them."""
        anywhere = Reach(outside=True)  # the prompts hold nothing of the owner
        talkers = self.talkers(anywhere)
        for expert in talkers:
            self._router.prefixes.read_ahead(expert, TALK_PREFIX)
        # Beside a large model, a small one takes speech, and stands in when that fails.
        for expert in self.experts(anywhere) or [each for each in talkers if each.plans]:
            self._router.prefixes.read_ahead(expert, PREFIX)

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

    async def read(self, sentence: Sentence, keyword: str) -> Candidate | None:
        """The call that a model writes for a turn, after it has handed that over by `keyword`."""
        turn, asked = sentence.turn, SmallCall(sentence, keyword)
        able = [each for each in self.experts(turn.reach) if each.decides]
        made = await self._ask(turn, asked, able) if able and asked.is_possible else None
        if not (made and made.record and (call := asked.meant_by(made.text.strip()))):
            return None
        name = made.record.expert
        model = next((each.model for each in able if each.name == name), None) or name
        meta = {"expert": name, "why": made.record.why, "model": model}
        # How likely the model was to begin this call without the grammar, if its server tells.
        probability = math.exp(made.logprobs[0]) if made.logprobs else None
        is_improbable = probability is not None and probability < _LEAST_PROBABILITY
        doubt = "improbable" if is_improbable else ""
        return Candidate(Source.MODEL, call, doubt, probability, meta=meta)

    async def _ask(self, turn: Turn, asked: SmallCall, able: Sequence[Expert]) -> Completion | None:
        request = {
            "messages": [*PREFIX, {"role": "user", "content": asked.message}],
            "grammar": asked.grammar,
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
                    excluded=self.all_but(able),
                    reach=turn.reach,
                    prefix=PREFIX,
                )
        except (MusterError, TimeoutError) as error:
            log.warning("The small model gave no answer (%s).", type(error).__name__)
            return None
