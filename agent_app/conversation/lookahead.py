"""Read-only lookups for a turn, started while the user's message is being committed."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass

from agent_app.conversation.history import History
from agent_app.conversation.sentence import Sentence
from agent_app.conversation.turns import Turn
from agent_app.memory.facts import Memory
from agent_app.memory.windows import Past
from agent_app.records import Recalled
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

_MAX_MEMORIES = 4
_RECALL_SECONDS = 2.0


@dataclass(frozen=True)
class Lookups:
    """The results: earlier messages, the parsed sentence, and relevant memories.

    `recalled` is None for a command, which needs no memories.
    """

    past: Past
    sentence: Sentence
    recalled: Sequence[Recalled] | None


@dataclass(frozen=True)
class LookAhead:
    """Runs the lookups once per turn."""

    history: History
    parse: Callable[[Turn], Awaitable[Sentence]]
    memory: Memory

    def begin(self, turn: Turn) -> asyncio.Task[Lookups]:
        """Start the lookups, if they have not started."""
        if turn.lookups is None:
            turn.lookups = asyncio.create_task(self._look(turn))
            # asyncio warns of an exception that nobody retrieves.
            turn.lookups.add_done_callback(lambda task: task.cancelled() or task.exception())
        return turn.lookups

    async def results(self, turn: Turn) -> Lookups:
        """Wait for the results. Raises what the lookups raise."""
        return await asyncio.shield(self.begin(turn))

    async def memories(self, turn: Turn) -> Sequence[Recalled]:
        """Return the relevant memories, even for a command that falls back to the model."""
        recalled = (await self.results(turn)).recalled
        return await self._recall(turn) if recalled is None else recalled

    async def _recall(self, turn: Turn) -> Sequence[Recalled]:
        """Search the memory; empty if the search is slow or fails."""
        if not turn.by_operator:
            return ()
        try:
            async with asyncio.timeout(_RECALL_SECONDS):
                return await self.memory.notes(turn.text, limit=_MAX_MEMORIES)
        except TimeoutError, MusterError:
            return ()
        except Exception:
            log.exception("the memory search failed")
            return ()

    async def _look(self, turn: Turn) -> Lookups:
        past = asyncio.ensure_future(self.history.past(turn))
        try:
            sentence = await self.parse(turn)
            recalled = None if sentence.is_command else await self._recall(turn)
            return Lookups(await past, sentence, recalled)
        finally:
            past.cancel()
