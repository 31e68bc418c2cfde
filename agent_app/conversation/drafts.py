"""Lets the talk lane read a message while it is typed, so that little is left after Enter.

A draft is never stored, logged or published, and goes only to Muster's own servers.
"""

import asyncio
import logging
import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.sentences import SentenceReader
from agent_app.conversation.dialogue.steps import Abilities
from agent_app.conversation.talk import TALK_PREFIX
from agent_app.conversation.turns import Turn
from agent_app.conversation.understanding import Understanding
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.tokens import clean
from agent_app.llm.experts import Expert
from agent_app.routing.router import Router
from fleet.base.processes.async_tasks import cancel_all

log = logging.getLogger(__name__)

# Shorter texts are mostly commands, and cost little to read.
_LEAST_WORDS = 3
_CLAUSE_ENDS = tuple(",.;!?")


def finished_words(draft: str) -> str:
    """A draft without an unfinished word, which may still change, or be half a secret. Pure."""
    words = re.match(r".*(?:\s|\?$)", draft, re.DOTALL)
    return words[0].strip() if words and len(words[0].split()) >= _LEAST_WORDS else ""


@dataclass(eq=False)
class Drafts:
    """Reads one draft at a time, and next the newest one. Used on the agent's loop."""

    understanding: Understanding
    router: Router

    def __post_init__(self) -> None:
        self._newest: Turn | None = None
        self._reading: asyncio.Task[None] | None = None

    def read(self, draft: Turn) -> None:
        """Start to read a turn that has not been sent."""
        draft.text = finished_words(draft.text)
        known, self._newest = self._newest, draft
        if known and (known.conversation, known.text) == (draft.conversation, draft.text):
            self._newest = known
        elif self._reading is None or self._reading.done():
            self._reading = asyncio.create_task(self._read_newest())

    async def drop(self) -> None:
        """Stop reading, and forget the draft."""
        self._newest = None
        await cancel_all(self._reading)

    async def _read_newest(self) -> None:
        done = None
        while (draft := self._newest) is not done and draft and draft.text:
            try:
                await self._read(done := draft)
            except Exception as error:
                log.warning("A draft was not read (%s).", type(error).__name__)

    async def _read(self, draft: Turn) -> None:
        planner, matcher = self.understanding.planner, self.understanding.sources.matcher
        if draft.reach.model or not (talkers := planner.talkers(draft.reach)):
            return
        before = self.understanding.threads[draft.conversation].language
        draft.language = matcher.language_of(draft.text, before)
        async with asyncio.TaskGroup() as both:
            both.create_task(self._read_words(draft, talkers))
            both.create_task(self._read_clauses(draft))

    async def _read_words(self, draft: Turn, talkers: Sequence[Expert]) -> None:
        planner = self.understanding.planner
        await self.router.read_draft(
            await self.understanding.lanes.unfinished(draft),
            draft.text,
            conversation=draft.conversation,
            reach=draft.reach,
            excluded=planner.all_but(talkers),
            prefix=TALK_PREFIX,
        )

    async def _read_clauses(self, draft: Turn) -> None:
        """Fill the matcher's and the classifier's caches. This calls no tool."""
        if not draft.text.endswith(_CLAUSE_ENDS) or len(draft.text) > LONGEST_TEXT:
            return
        sources = self.understanding.sources
        reader = SentenceReader(
            sources.matcher,
            sources.model,
            await sources.model.interpreter(),
            Abilities(sources.matcher.actions),
            partial(is_change, sources.gate),
            await sources.site(),
            draft.language,
        )
        await reader.sentence(clean(draft.text), ())
