"""Asks a small language model for the call that a sentence means, or for a general answer."""

import asyncio
import logging
from typing import Any

from agent_app.conversation.guesses import Guesser
from agent_app.conversation.situation import EXPLAIN, Situation, prompt
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.interpreter import Verdict
from agent_app.intents.results import Match
from agent_app.llm.experts import Expert
from agent_app.models import HOME_ONLY, Reach
from agent_app.routing.prefix_cache import Messages
from agent_app.routing.router import Router
from fleet.errors import MusterError

log = logging.getLogger(__name__)

_CALL_TOKENS, _ANSWER_TOKENS = 40, 120
_MODEL_SECONDS = 300.0
# One call cannot express these.
_FOR_THE_OWNER = frozenset({Verdict.SEVERAL, Verdict.PARTIAL, Verdict.NO_REQUEST})


class Planner:
    """Asks the small models among the router's experts. A model's failure counts as no answer."""

    def __init__(self, router: Router) -> None:
        self._router = router

    def experts(self, reach: Reach = HOME_ONLY) -> list[Expert]:
        """The usable small models; none while a model that calls tools freely is usable."""
        usable = [each.expert for each in self._router.experts_within(reach) if each.usable]
        return [] if any(e.calls_tools for e in usable) else [e for e in usable if e.plans]

    async def read_ahead(self) -> None:
        """Have new servers read the fixed prompt before the first turn needs it."""
        for expert in self.experts(Reach(outside=True)):  # the prompt holds nothing of the owner
            self._router.prefixes.read_ahead(expert, prompt().prefix)

    async def read(self, guess: Guesser) -> Match | Choice | str | None:
        """Return a call to run, a doubted call to offer, or the answer to a general question."""
        turn, now = guess.turn, Situation(guess)
        if len(turn.text) > LONGEST_TEXT or guess.meaning.verdict in _FOR_THE_OWNER:
            return None
        limits = {"grammar": now.grammar, "max_tokens": _CALL_TOKENS}
        text, routed = await self._ask(
            turn, now.message, self.experts(turn.reach), limits, prompt().prefix
        )
        if text not in now.calls:  # only llama.cpp applies the grammar
            return None
        found = now.calls[text]
        if not any(
            each.decides for each in self.experts(turn.reach) if each.name == routed["expert"]
        ):
            found = next((each for each in guess.choices() if found in (each, each.match)), None)
        if found:
            turn.meta |= routed
        return await self._answer(turn) if text == EXPLAIN else found

    async def _answer(self, turn: Turn) -> str | None:
        able = {each.name: each for each in self.experts(turn.reach) if each.answers_questions}
        question = turn.translate("planner-question", text=turn.text)
        limits = {"max_tokens": _ANSWER_TOKENS, "stop": ["\n\n"]}
        text, routed = await self._ask(turn, question, [*able.values()], limits, [])
        if not text:
            return None
        turn.meta |= routed
        model = able[routed["expert"]].model or routed["expert"]
        return turn.translate("planner-answer", model=model, text=text)

    async def _ask(
        self, turn: Turn, message: str, able: list[Expert], limits: dict[str, Any], prefix: Messages
    ) -> tuple[str, dict[str, str]]:
        """A model's reply, and which expert gave it and why."""
        router = self._router
        request = {"messages": [*prefix, {"role": "user", "content": message}], "temperature": 0}
        others = frozenset(e.expert.name for e in router.experts()) - {e.name for e in able}
        try:
            async with asyncio.timeout(_MODEL_SECONDS):
                order = (await router.choose(message, turn.conversation, reach=turn.reach)).experts
                for first in [e for name in order for e in able if prefix and e.name == name][:1]:
                    await router.prefixes.restore(first, prefix)
                made = await router.complete(
                    request | limits,
                    conversation=turn.conversation,
                    excluded=others,
                    reach=turn.reach,
                )
        except (MusterError, TimeoutError) as error:
            log.warning("The small model gave no answer (%s).", type(error).__name__)
            return "", {}
        if made.record is None or not made.record.expert:
            return "", {}
        return made.text.strip(), {"expert": made.record.expert, "why": made.record.why}
