"""Embeds the letters in the background, and finds the pages that are nearest to a question."""

import asyncio
import logging
import sqlite3
from functools import partial
from itertools import batched
from pathlib import Path

import numpy as np

from agent_app.errors import NoEmbedder
from agent_app.memory.embedder import Embedder
from agent_app.memory.index import Index, Label
from agent_app.memory.probe import Probe
from agent_app.memory.vectors import Vectors, choose_engine
from agent_app.storage.store import Store
from agent_app.tools.drawer import rows
from fleet.base.processes.async_tasks import cancel_all

log = logging.getLogger(__name__)

# A turn's own embedding waits for at most one batch.
_BATCH = 16
_LABEL = Label(kind="letter", machine=None)


class Meaning:
    """Semantic search over the letters. Used on the agent's loop.

    Until a letter is embedded, only the word search finds it.
    """

    def __init__(self, store: Store, embedder: Embedder, directory: Path) -> None:
        self._store, self._embedder, self._probe = store, embedder, Probe(directory)
        self.model = embedder.name
        self._index: Index | None = None
        self._task: asyncio.Task[None] | None = None
        self._is_behind = True

    async def of(self, question: str) -> Vectors | None:
        """A question's vector; None without an embedding model."""
        try:
            [vector] = await self._embedder.embed([question])
        except NoEmbedder:
            return None
        if self._is_behind:
            self.catch_up()
        return vector

    def nearest(self, vector: Vectors | None, most: int) -> list[int]:
        """The ids of the letters whose pages are nearest to the vector."""
        if self._index is None or vector is None:
            return []
        return [letter for letter, _ in self._index.search(vector, most)]

    def catch_up(self) -> asyncio.Task[None]:
        """Start to embed the letters that have no vectors, unless that is under way."""
        self._is_behind = True
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._work())
        return self._task

    def remove(self, letter: int) -> None:
        if self._index is not None:
            self._index.remove([letter])

    async def close(self) -> None:
        await cancel_all(self._task)

    async def _work(self) -> None:
        try:
            if self._index is None:
                await self._embedder.embed([])
                size = self._embedder.dimension
                engine, _ = await asyncio.to_thread(choose_engine, size, self._probe)
                self._index = Index(engine)
                await self._add(self._index)
            while self._is_behind:
                self._is_behind = False
                while letter := await self._store.run(partial(rows.not_embedded, model=self.model)):
                    await self._embed(letter)
                    await self._add(self._index, letter)
        except NoEmbedder as error:
            self._is_behind = True
            log.info("letters wait for embeddings: %s", error)

    async def _embed(self, letter: int) -> None:
        passages = await self._store.run(partial(rows.passages, letter=letter))
        parts = batched((each.text for each in passages), _BATCH, strict=False)
        made = np.array([v for part in parts for v in await self._embedder.embed(part)])
        await self._store.run(lambda opened: rows.set_vectors(opened, letter, self.model, made))

    async def _add(self, index: Index, letter: int | None = None) -> None:
        def read(connection: sqlite3.Connection) -> list[tuple[int, Vectors]]:
            return [*rows.page_vectors(connection, self.model, letter)]

        if pages := await self._store.run(read):
            ids, vectors = zip(*pages, strict=True)
            index.add(ids, [_LABEL] * len(ids), np.stack(vectors))
