"""The household's reader: looks up what exists, and reads a turn against it."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from agent_app.household.grounding import with_its_verb
from agent_app.household.interpreter import Interpreter
from agent_app.household.objections import objection
from agent_app.household.reading import CHANGES, Before, Reading, Situation, Waiting
from agent_app.household.scores import Scores
from agent_app.household.sentence import Sentence
from agent_app.intents.results import Match, edited
from agent_app.lists.store import Lists
from agent_app.memory.embedder import Embedder
from agent_app.reminders.book import Reminders
from fleet.base.messages import translate

LONGEST_SENTENCE = 20_000
_ENDS = 200


class Household:
    """Reads turns, and changes nothing. It also works without an embedding model."""

    def __init__(self, embedder: Embedder, cache: Path, lists: Lists, reminders: Reminders) -> None:
        self._scores = Scores(embedder, cache)
        self._lists, self.reminders = lists, reminders

    async def read(
        self,
        text: str,
        language: str,
        before: Before,
        *,
        requester: str,
        machines: Sequence[str] = (),
    ) -> Reading | None:
        """The calls that a turn asks for, or a question; None if it is not the household's."""
        is_too_long = len(text) > LONGEST_SENTENCE
        said = f"{text[:_ENDS]} {text[-_ENDS:]}" if is_too_long else text
        sentence = await asyncio.to_thread(Sentence.of, said, language)
        own, lists = await self.reminders.managed(requester), await self._lists.all()
        situation = Situation(self.reminders.now(), own, lists, machines, before)
        reading = await (await self._ready()).read(sentence, situation)
        if is_too_long and reading and any(call.tool in CHANGES for call in reading.calls):
            limit = translate("household-too-long", language, most=LONGEST_SENTENCE)
            return reading.asking(Waiting.NOTHING, limit)
        return _for_the_same_person(reading, sentence, before) if reading else None

    async def objection(
        self,
        text: str,
        language: str,
        calls: Sequence[Match],
        *,
        machines: Sequence[str] = (),
        is_whole: bool = True,
    ) -> str:
        """Why a model's or template's calls for a turn must not run; "" if they may.

        Unless `is_whole`, further calls may follow for the turn's other requests.
        """
        if not any(call.tool in CHANGES for call in calls):
            return ""
        sentence = await asyncio.to_thread(Sentence.of, text[:LONGEST_SENTENCE], language)
        situation = Situation(self.reminders.now(), (), await self._lists.all(), machines)
        return await objection(await self._ready(), sentence, situation, calls, is_whole=is_whole)

    async def prepare(self) -> None:
        """Train ahead of the first turn."""
        await self._ready()
        await self._scores.prepare()

    async def warm_up(self) -> None:
        """Load what a first turn waits for. The embedding model stays unloaded."""
        await self._ready()
        await self._scores.prepare_ngrams()

    def close(self) -> None:
        self._scores.close()

    async def _ready(self) -> Interpreter:
        if "_interpreter" not in vars(self):
            await asyncio.to_thread(lambda: self._interpreter)
        return self._interpreter

    @cached_property
    def _interpreter(self) -> Interpreter:
        return Interpreter(self._scores)


def _for_the_same_person(reading: Reading, sentence: Sentence, before: Before) -> Reading:
    """Keep the last reminder's recipient in a follow-up such as "and at 3 to ring Jo"."""
    person = before.calls[-1].arguments.get("person") if before.calls else None
    if not (person and sentence.pieces and with_its_verb(sentence, before)):
        return reading
    calls = (edited(c, person=person) if c.tool == "set_reminder" else c for c in reading.calls)
    return replace(reading, calls=tuple(calls))
