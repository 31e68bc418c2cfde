"""Keeps the vector index up to date with the database, and searches it in a thread."""

import asyncio
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import Any, TypeVar

import numpy as np

from agent_app.memory import rows
from agent_app.memory.index import Index, Label, State, remove_file
from agent_app.memory.probe import Probe
from agent_app.memory.rows import NewMemory
from agent_app.memory.vectors import Engine, Vectors, choose_engine
from agent_app.storage.store import Store
from fleet.host.atomic_files import remove_leftovers

T = TypeVar("T")

_log = logging.getLogger(__name__)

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
        self._file = directory / "index"
        probe = Probe(directory)
        self._make_engine = engine or (lambda size: choose_engine(size, probe))
        # All work on the index is done in this thread, in order.
        self._thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="memory-index")
        self._writing = asyncio.Lock()
        self._index: Index | None = None
        self._why = "not opened yet"
        # The database's change counters that the index and its file reflect.
        self._changes = -1
        self._saved = -1

    async def close(self) -> None:
        """Save the index and end its thread."""
        await self.alone(self.save)
        self._thread.shutdown()

    def status(self) -> dict[str, Any]:
        """The search engine, the reason for its choice, and the number of vectors."""
        return {
            "backend": self._index.backend if self._index else None,
            "why": self._why,
            "vectors": len(self._index) if self._index else 0,
        }

    async def alone(self, work: Callable[[], Awaitable[T]]) -> T:
        """Run a change exclusively and to completion, even if the caller is cancelled."""

        async def locked() -> T:
            async with self._writing:
                return await work()

        return await asyncio.shield(asyncio.ensure_future(locked()))

    async def commit(self, work: Callable[[sqlite3.Connection], T]) -> T:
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
        """Load the index from its file, or from the database if the file is stale."""
        model, dimension = self._model, self._dimension
        await self._in_thread(lambda: remove_leftovers(self._file.parent))
        engine, self._why = await self._in_thread(lambda: self._make_engine(dimension))
        index = Index(engine)
        state = await self._store.run(lambda connection: rows.state(connection, model, dimension))
        if await self._in_thread(lambda: index.load(self._file, state)):
            self._saved = state.changes
        else:
            state = await self._store.run(
                lambda connection: _fill(index, connection, model, dimension)
            )
        self._index, self._changes = index, state.changes

    async def save(self) -> None:
        """Write the file if it is out of date."""
        index, model, dimension = self._index, self._model, self._dimension
        if index is None or self._saved == self._changes:
            return
        state = await self._store.run(lambda connection: rows.state(connection, model, dimension))
        if state.changes != self._changes or state.count != len(index):
            return
        try:
            await self._in_thread(lambda: index.save(self._file, state))
            self._saved = state.changes
        except OSError as error:  # it is a cache: the next start makes it anew
            _log.warning("the index could not be saved: %s", error)

    async def discard(self) -> None:
        """Delete the index file, so that the next `open` rebuilds it from the database."""
        await self._in_thread(lambda: remove_file(self._file))
        self._saved = -1

    async def scrub(self) -> None:
        """Purge erased data from the saved index and the write-ahead log."""
        await self.discard()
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

    async def _in_thread(self, work: Callable[[], T]) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._thread, work)


def _empty_log(database: Path) -> None:
    with closing(sqlite3.connect(database, timeout=_SCRUB_SECONDS)) as connection:
        connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()


def _fill(index: Index, connection: sqlite3.Connection, model: str, dimension: int) -> State:
    for numbers, labels, vectors in rows.vectors(connection, model, dimension):
        index.add(numbers, labels, vectors)
    return rows.state(connection, model, dimension)
