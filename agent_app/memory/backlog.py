"""Embeds memories, and backfills those saved while no embedder was available."""

import asyncio
import logging
import sqlite3
from collections.abc import Sequence

from agent_app.errors import NoEmbedder
from agent_app.memory import rows
from agent_app.memory.embedder import Embedder
from agent_app.memory.live_index import LiveIndex
from agent_app.memory.rows import NewMemory, Remembered
from agent_app.memory.vectors import Vectors
from agent_app.storage.store import Store
from fleet.base.processes.async_tasks import cancel_all

_log = logging.getLogger(__name__)

_BATCH = 16


class Backlog:
    """Embeds texts, and in the background all valid memories that have no vector yet."""

    def __init__(self, store: Store, embedder: Embedder, index: LiveIndex) -> None:
        self._store = store
        self._embedder = embedder
        self._index = index
        self._task: asyncio.Task[None] | None = None

    async def embed(self, texts: Sequence[str]) -> Vectors | None:
        """Return the texts' vectors, or None on failure; the embedder's status has the reason."""
        was_ready = self._embedder.is_ready
        try:
            vectors = await self._embedder.embed(texts)
        except NoEmbedder:
            return None
        if not was_ready:
            self.work_soon()
        return vectors

    def work_soon(self) -> None:
        """Start loading the embedder and embedding the backlog, unless already running."""
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._work())

    async def close(self) -> None:
        """Stop embedding; the backlog resumes at the next start."""
        await cancel_all(self._task)

    async def _work(self) -> None:
        """Embed all memories that have no vector, in batches, newest first."""
        try:
            # Load the model before the first question.
            await self._embedder.embed([])
            while missing := await self._store.run(self._without_vector):
                vectors = await self._embedder.embed([memory.text for memory in missing])
                await self._index.alone(lambda m=missing, v=vectors: self._keep(m, v))
        except NoEmbedder as error:
            _log.info("memories wait for embeddings: %s", error)

    def _without_vector(self, connection: sqlite3.Connection) -> list[Remembered]:
        return rows.without_vector(connection, self._embedder.name, _BATCH)

    async def _keep(self, memories: Sequence[Remembered], vectors: Vectors) -> None:
        pairs = list(zip(memories, vectors, strict=True))

        def work(connection: sqlite3.Connection) -> list[tuple[Remembered, Vectors]]:
            return [
                (memory, vector)
                for memory, vector in pairs
                if rows.insert_vector(connection, memory.id, self._embedder.name, vector)
            ]

        kept = await self._index.commit(work)
        new = [NewMemory(m.kind, m.text, m.source, m.machine, vector) for m, vector in kept]
        await self._index.added([memory.id for memory, _ in kept], new)
