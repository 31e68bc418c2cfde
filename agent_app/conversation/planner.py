"""Asks a small language model for the call that a sentence means, or for a general answer."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from agent_app.conversation.grammar import Grammar
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.situation import Situation
from agent_app.conversation.thread import Choice, Thread
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.interpreter import Interpretation
from agent_app.intents.meaning.sentence import Site
from agent_app.intents.results import Match
from agent_app.llm.experts import Expert
from agent_app.routing.router import Router
from fleet.conditions.model import Condition, Status
from fleet.errors import MusterError
from fleet.messages import translate

log = logging.getLogger(__name__)

_CALL_TOKENS, _ANSWER_TOKENS = 40, 120
_STATUS_SECONDS, _MODEL_SECONDS = 2.0, 300.0


class Planner:
    """Asks the small models among the router's experts. A model's failure counts as no answer."""

    def __init__(
        self, router: Router, model: MeaningModel, status: Callable[[], Awaitable[Status]] | None
    ) -> None:
        self._router = router
        self._model = model
        self._status = status
        self._grammar: Grammar | None = None

    def experts(self) -> list[Expert]:
        """The usable small models; none while a model that calls tools freely is usable."""
        usable = [status.expert for status in self._router.experts() if status.usable]
        return [] if any(e.calls_tools for e in usable) else [e for e in usable if e.plans]

    async def grammar(self) -> Grammar:
        self._grammar = self._grammar or Grammar(
            (await self._model.interpreter()).catalogue.intents
        )
        return self._grammar

    async def read_ahead(self) -> None:
        """Have new servers read the fixed prompt before the first turn needs it."""
        for expert in self.experts():
            self._router.prefixes.read_ahead(expert, (await self.grammar()).prefix)

    async def read(
        self, turn: Turn, meaning: Interpretation | None, thread: Thread, site: Site
    ) -> Match | Choice | str | None:
        """Return a call to run, a doubted call to offer, or the answer to a general question."""
        if not self.experts() or len(turn.text) > LONGEST_TEXT:
            return None
        grammar, words = await self.grammar(), await self._model.interpreter()
        now = Situation(turn, meaning, thread, site, await self._conditions(), words)
        limits = {"grammar": grammar.gbnf(now.names), "max_tokens": _CALL_TOKENS}
        text, routed = await self._ask(turn, now.message(grammar), self.experts(), limits)
        if (call := grammar.parse(text, now.names)) is None:
            return None
        if call.intent == "answer":
            return await self._answer(turn) if now.is_general else None
        if found := now.judge(call):
            turn.meta |= routed
        return found

    async def _answer(self, turn: Turn) -> str | None:
        able = {each.name: each for each in self.experts() if each.answers_questions}
        question = translate("planner-question", turn.language, text=turn.text)
        limits = {"max_tokens": _ANSWER_TOKENS, "stop": ["\n\n"]}
        text, routed = await self._ask(turn, question, [*able.values()], limits)
        if not text:
            return None
        turn.meta |= routed
        model = able[routed["expert"]].model or routed["expert"]
        return translate("planner-answer", turn.language, model=model, text=text)

    async def _conditions(self) -> tuple[Condition, ...]:
        with suppress(MusterError, TimeoutError):
            async with asyncio.timeout(_STATUS_SECONDS):
                return (await self._status()).attention if self._status else ()
        return ()

    async def _ask(
        self, turn: Turn, message: str, able: list[Expert], limits: dict[str, Any]
    ) -> tuple[str, dict[str, str]]:
        """A model's reply, and which expert gave it and why."""
        router, prefix = self._router, (await self.grammar()).prefix
        request = {"messages": [*prefix, {"role": "user", "content": message}], "temperature": 0}
        others = frozenset(e.expert.name for e in router.experts()) - {e.name for e in able}
        try:
            async with asyncio.timeout(_MODEL_SECONDS):
                order = (await router.choose(message, turn.conversation)).experts
                for first in [e for name in order for e in able if e.name == name][:1]:
                    await router.prefixes.restore(first, prefix)
                made = await router.complete(
                    request | limits, conversation=turn.conversation, excluded=others
                )
        except (MusterError, TimeoutError) as error:
            log.warning("The small model gave no answer (%s).", type(error).__name__)
            return "", {}
        if made.record is None or not made.record.expert:
            return "", {}
        return made.text.strip(), {"expert": made.record.expert, "why": made.record.why}
