"""Scores a question's similarity to each domain, using embeddings of example sentences."""

import asyncio
import logging
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

from agent_app.routing.rules import Places, Rule, Vector, places, scores
from standalone.base.errors import MusterError

# Enough for an old PC to load the model again after a pause.
_EMBED_TIMEOUT = 3.0
# An embedder that does not work now is tried again after so many seconds.
_LEARN_EVERY = 60.0
_READ = 2_000

Embed = Callable[[Sequence[str]], Sequence[Vector]]

log = logging.getLogger(__name__)


class Similarity:
    """The embeddings of the domains' examples, computed once the embedder works.

    `embed` blocks and runs in a thread. A failure is retried after a minute, or as soon as
    `is_ready` is true.
    """

    def __init__(
        self,
        rules: Sequence[Rule],
        embed: Embed | None,
        is_ready: Callable[[], bool] = lambda: False,
    ) -> None:
        self._rules = rules
        self._embed = embed
        self._is_ready = is_ready
        self._places: dict[str, Places] = {}
        self._guard = threading.Lock()
        self._learning: asyncio.Task[None] | None = None
        self._learn_at = 0.0
        self._was_ready = False

    async def of(self, text: str) -> dict[str, float] | None:
        """Return the text's cosine similarity to each domain; None if no embedder is ready."""
        if self._embed is None or not text.strip():
            return None
        if not self._places:
            self.learn_soon()
            return None
        with suppress(Exception):
            async with asyncio.timeout(_EMBED_TIMEOUT):
                vectors = await asyncio.to_thread(self._embed, [text[:_READ]])
            return scores(vectors[0], self._places)
        return None

    def learn_soon(self) -> None:
        """Start embedding the examples, unless that is done or has just failed."""
        if self._embed is None or self._places:
            return
        ready, now = self._is_ready(), time.monotonic()
        with self._guard:
            came_up, self._was_ready = ready and not self._was_ready, ready
            if now < self._learn_at and not came_up:
                return
            if self._learning is not None and not self._learning.done():
                return
            self._learn_at = now + _LEARN_EVERY
            self._learning = asyncio.create_task(self._learn(), name="learn domains")

    async def stop(self) -> None:
        """Cancel the background work on the running loop."""
        learning = self._learning
        if learning is not None and learning.get_loop() is asyncio.get_running_loop():
            learning.cancel()
            await asyncio.gather(learning, return_exceptions=True)

    async def _learn(self) -> None:
        if self._embed is None:
            return
        found: dict[str, Places] = {}
        try:
            for rule in self._rules:
                if rule.examples:
                    vectors = await asyncio.to_thread(self._embed, rule.examples)
                    found[rule.domain] = places(vectors)
        except MusterError as error:
            log.info("rules alone choose among experts: %s", error)
        except Exception:
            log.exception("the domains have no place among the embeddings; rules alone decide")
        else:
            self._places = found
