"""Asks a small language model for the call that a sentence means."""

import asyncio
import logging
import math
from collections.abc import Sequence
from dataclasses import dataclass, replace

from agent_app.conversation.guesses import Guesser
from agent_app.conversation.situation import (
    CHAT,
    Situation,
    count_numbers,
    expression_of,
    grammar,
    prompt,
)
from agent_app.conversation.talk import TALK_PREFIX, Pair, Talk
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.interpreter import Verdict
from agent_app.intents.results import Match
from agent_app.llm.experts import Expert
from agent_app.models import HOME_ONLY, Reach
from agent_app.plain_text import one_line
from agent_app.routing.completion import Completion
from agent_app.routing.router import Router
from fleet.errors import MusterError

log = logging.getLogger(__name__)

_CALL_TOKENS, _LONGEST_NOTE = 40, 200
_LEAST_FOR_CALCULATION = 0.3
_MODEL_SECONDS = 300.0
# One call cannot express these.
_FOR_THE_OWNER = frozenset({Verdict.SEVERAL, Verdict.PARTIAL, Verdict.NO_REQUEST})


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

    def experts(self, reach: Reach = HOME_ONLY) -> list[Expert]:
        """The usable small models; none while a model that calls tools freely is usable."""
        usable = [each.expert for each in self._router.experts_within(reach) if each.usable]
        return [] if any(e.calls_tools for e in usable) else [e for e in usable if e.plans]

    async def read_ahead(self) -> None:
        """Have new servers read the fixed prompts before the first turn needs them."""
        for expert in self.experts(Reach(outside=True)):  # the prompt holds nothing of the owner
            self._router.prefixes.read_ahead(expert, prompt().prefix)
            if expert.answers_questions:
                self._router.prefixes.read_ahead(expert, TALK_PREFIX)

    def talkers(self, reach: Reach) -> list[Expert]:
        """The usable models that converse without tools."""
        usable = [each.expert for each in self._router.experts_within(reach) if each.usable]
        return [each for each in usable if each.answers_questions and not each.calls_tools]

    def can_talk(self, reach: Reach) -> bool:
        return bool(self.talkers(reach))

    def all_but(self, able: Sequence[Expert]) -> frozenset[str]:
        return frozenset(e.expert.name for e in self._router.experts()) - {e.name for e in able}

    async def read(self, guess: Guesser) -> Suggestion | None:
        """What a model takes the turn to mean."""
        turn, now = guess.turn, Situation(guess)
        if len(turn.text) > LONGEST_TEXT or guess.meaning.verdict in _FOR_THE_OWNER:
            return None
        made = await self._ask(turn, now.message, now.grammar)
        # Only llama.cpp applies the grammar.
        if not (made and made.record and (found := now.meant_by(made.text.strip()))):
            return None
        expert = next((e for e in self.experts(turn.reach) if e.name == made.record.expert), None)
        if expert is None or (isinstance(found, Talk) and not self.can_talk(turn.reach)):
            return None
        if not (expert.decides or isinstance(found, Talk)):
            found = next((each for each in guess.choices() if found in (each, each.match)), None)
        meta = {"expert": expert.name, "why": made.record.why, "model": expert.model or expert.name}
        # If the classifier has the same first reading, only the kind of call is in doubt.
        is_shared = found in [each.match for each in guess.choices()[:1]]
        logprobs = made.logprobs[:1] if is_shared and not guess.thread.is_talking else made.logprobs
        probability = math.exp(sum(logprobs)) if logprobs else None
        return Suggestion(found, probability, meta) if found else None

    async def with_calculation(self, turn: Turn, talk: Talk, earlier: Sequence[Pair]) -> Talk:
        """Add the expression for a turn with numbers, if it asks for a calculation."""
        if talk.is_planned or talk.from_manual or len(turn.text) > LONGEST_TEXT:
            return talk
        message, count = turn.text, count_numbers(turn.text)
        last = earlier[-1] if earlier and count <= 1 else None
        if last and (expression := last.answer.meta.get("expression")):
            asked = one_line(last.question.text, _LONGEST_NOTE)
            message = f"[before: {asked}: math({expression})]\n{message}"
        elif not count:
            return talk
        made = await self._ask(turn, message, grammar([CHAT], calculates=True))
        # Only the choice counts, since an expression can be written in many ways.
        if made is None or math.exp(sum(made.logprobs[:1])) < _LEAST_FOR_CALCULATION:
            return talk
        return replace(talk, expression=expression_of(made.text.strip()))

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
