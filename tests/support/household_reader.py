"""The household's reader as plain functions, without stores and without an embedding model."""

import asyncio
from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache

from agent_app.household.interpreter import Interpreter
from agent_app.household.objections import objection
from agent_app.household.reading import Reading, Situation
from agent_app.household.scores import by_ngrams, of_ngrams
from agent_app.household.sentence import Sentence
from agent_app.intents.results import Match
from tests.support.agent_matcher import MATCHER

NOW = datetime(2027, 1, 8, 12, tzinfo=UTC)
EMPTY = Situation(NOW, machines=("lab-1", "lab-2", "nas"))


def reading_of(text: str, situation: Situation = EMPTY) -> Reading | None:
    return asyncio.run(_interpreter().read(_sentence(text), situation))


def call_in(text: str) -> Match | None:
    """The one call that a turn makes without a question."""
    reading = reading_of(text)
    return reading.calls[0] if reading and not (reading.question or reading.calls[1:]) else None


def objection_to(text: str, call: Match, situation: Situation, *, is_whole: bool = True) -> str:
    found = objection(_interpreter(), _sentence(text), situation, [call], is_whole=is_whole)
    return asyncio.run(found)


def _sentence(text: str) -> Sentence:
    return Sentence.of(text, MATCHER.language_of(text))


@cache
def _interpreter() -> Interpreter:
    classifier = of_ngrams(None)

    async def scores(sentence: Sentence) -> Mapping[str, float]:
        return by_ngrams(classifier, sentence)

    return Interpreter(scores)
