"""Keeps the vector index up to date with the database, and searches it in a thread."""

import asyncio
import sqlite3
from collections.abc import Awaitable, Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import numpy as np

from agent_app.memory import rows
from agent_app.memory.index import Index, Label
from agent_app.memory.probe import Probe
from agent_app.memory.rows import NewMemory
from agent_app.memory.vectors import Engine, Vectors, choose_engine
from agent_app.storage.store import Store
from standalone.base.atomic_files import remove_leftovers

_SCRUB_SECONDS = 10.0


class LiveIndex:
    """An embedding model's index. Wrap `commit` and the index update in `alone` to serialise them.

    `engine` returns the search engine for a dimension, and the reason for choosing it.
    """

    def __init__(
        self,
        store: Store,
        model: str,
        dimension: int,
        directory: Path,
        *,
        engine: Callable[[int], tuple[Engine, str]] | None = None,
    ) -> None:
        self._store = store
        self._model = model
        self._dimension = dimension
        self._directory = directory
        probe = Probe(directory)
        self._make_engine = engine or (lambda size: choose_engine(size, probe))
        # All work on the index is done in this thread, in order.
        self._thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="memory-index")
        self._writing = asyncio.Lock()
        self._index: Index | None = None
        self._why = "not opened yet"
        # The database's change counter that the index reflects.
        self._changes = -1

    async def close(self) -> None:
        """Wait for changes in progress, and end the index's thread."""
        async with self._writing:
            self._thread.shutdown()

    def status(self) -> dict[str, Any]:
        """The search engine, the reason for its choice, and the number of vectors."""
        return {
            "backend": self._index.backend if self._index else None,
            "why": self._why,
            "vectors": len(self._index) if self._index else 0,
        }

    async def alone[T](self, work: Callable[[], Awaitable[T]]) -> T:
        """Run a change exclusively and to completion, even if the caller is cancelled."""

        async def locked() -> T:
            async with self._writing:
                return await work()

        return await asyncio.shield(asyncio.ensure_future(locked()))

    async def commit[T](self, work: Callable[[sqlite3.Connection], T]) -> T:
        """Run `work` in one transaction. The caller must then call `added` or `removed`.

        If another writer changed embeddings meanwhile, the index is reopened on next use.
        """

        def counted(connection: sqlite3.Connection) -> tuple[int, T, int]:
            before = rows.changes(connection)
            return before, work(connection), rows.changes(connection)

        before, result, after = await self._store.run(counted)
        if before != self._changes:
            self._index = None
        self._changes = after
        return result

    async def added(self, numbers: Sequence[int], memories: Sequence[NewMemory]) -> None:
        """Index committed memories, skipping those without a vector."""
        pairs = [(n, m, m.vector) for n, m in zip(numbers, memories, strict=True)]
        new = [(n, Label(kind=m.kind, machine=m.machine), v) for n, m, v in pairs if v is not None]
        if new:
            ids, labels, vectors = zip(*new, strict=True)
            await self._change(lambda index: index.add(ids, labels, np.stack(vectors)))

    async def removed(self, numbers: Sequence[int]) -> None:
        """Remove memories that are no longer valid."""
        await self._change(lambda index: index.remove(numbers))

    async def search(
        self, vector: Vectors, limit: int, kinds: Collection[str] | None, machine: str | None
    ) -> list[tuple[int, float]]:
        """Return the nearest memories as (id, cosine), best first; open the index if needed."""
        if self._index is None:
            await self.alone(self.open)
        index = self._index
        if index is None:
            return []
        return await self._in_thread(
            lambda: index.search(vector, limit, kinds=kinds, machine=machine)
        )

    async def open(self) -> None:
        """Build the index from the database."""
        await self._in_thread(lambda: _remove_old_file(self._directory))
        engine, self._why = await self._in_thread(lambda: self._make_engine(self._dimension))
        index = Index(engine)

        def fill(connection: sqlite3.Connection) -> int:
            for numbers, labels, vectors in rows.vectors(connection, self._model, self._dimension):
                index.add(numbers, labels, vectors)
            return rows.changes(connection)

        self._changes = await self._store.run(fill)
        self._index = index

    async def scrub(self) -> None:
        """Purge erased data from the write-ahead log."""
        await self._in_thread(lambda: _empty_log(self._store.path))

    async def _change(self, work: Callable[[Index], None]) -> None:
        index = self._index
        if index is None:
            return
        try:
            await self._in_thread(lambda: work(index))
        except BaseException:
            # The database has the change, but the index may have only a part of it.
            self._index = None
            raise

    async def _in_thread[T](self, work: Callable[[], T]) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._thread, work)


def _empty_log(database: Path) -> None:
    with closing(sqlite3.connect(database, timeout=_SCRUB_SECONDS)) as connection:
        connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()


def _remove_old_file(directory: Path) -> None:
    """Delete the index that older versions saved: it would keep vectors of forgotten memories."""
    with suppress(OSError):
        remove_leftovers(directory)
        (directory / "index").unlink()
