"""Long-term memory: facts and episodes that are added, replaced, forgotten and recalled."""

import asyncio
import sqlite3
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from agent_app.memory import remarks, rows
from agent_app.memory.backlog import Backlog
from agent_app.memory.embedder import Embedder
from agent_app.memory.frequencies import Frequencies
from agent_app.memory.live_index import LiveIndex
from agent_app.memory.recall import fuse
from agent_app.memory.relevance import Question
from agent_app.memory.remarks import Remark, Remarks
from agent_app.memory.rows import NewMemory, Remembered
from agent_app.memory.vectors import Engine, Vectors
from agent_app.memory.wording import question_in
from agent_app.records import Recalled
from agent_app.storage.store import Store
from agent_app.undo.recording import deleting, undoable
from fleet.base.plain_text import storable
from standalone.base.errors import InvalidRequest

KINDS = ("fact", "episode")
LONGEST = 4_000
# Candidates that each search passes to rank fusion, as a multiple of the limit.
_DEEPER = 4
_LEAST_CANDIDATES = 20
# How many of the newest facts are compared with a question in another language.
_TRANSLATED = 500
# Below this cosine similarity, MiniLM's sentences are unrelated.
_LEAST_LIKENESS = 0.25
# A loaded model answers within milliseconds; do not wait for one that is still loading.
_PATIENCE_SECONDS = 0.5
# For a model that was unloaded after a pause. A turn gives the whole search two seconds.
_RELOAD_SECONDS = 1.5


class Memory:
    """Stored facts and episodes, with semantic and full-text search.

    `start` builds the index. SQLite is the source of truth: `add`, `update` and `forget` commit
    before they return. Without an embedder only full-text search is used, and new memories
    are embedded once one is available.
    """

    def __init__(
        self,
        store: Store,
        embedder: Embedder,
        directory: Path,
        *,
        engine: Callable[[int], tuple[Engine, str]] | None = None,
    ) -> None:
        self._store = store
        self.embedder = embedder
        self.remarks = Remarks(store)
        self._index = LiveIndex(store, embedder.name, embedder.dimension, directory, engine=engine)
        self._counts: Counter[str] = Counter()
        self._frequencies = Frequencies()
        self._backlog = Backlog(store, embedder, self._index)

    async def start(self) -> None:
        """Build the index, and start embedding the backlog."""
        await asyncio.to_thread(lambda: (Question(""), question_in("")))  # they load word lists
        await self._index.alone(self._open)
        self._backlog.work_soon()

    async def close(self) -> None:
        """Stop the background work; the store stays open."""
        await self._backlog.close()
        await self._index.close()

    async def add(self, kind: str, text: str, source: str, machine: str | None = None) -> int:
        """Store a memory and return its id. Raises InvalidRequest for invalid input."""
        (number,) = await self.add_many([(kind, text, source, machine)])
        return number

    async def add_many(self, new: Sequence[tuple[str, str, str, str | None]]) -> list[int]:
        """Add several (kind, text, source, machine) tuples atomically."""
        cleaned = [
            (_kind(kind), self._clean(text), storable(source), machine)
            for kind, text, source, machine in new
        ]
        vectors = await self._backlog.embed([text for _, text, _, _ in cleaned])
        memories = [
            NewMemory(*item, None if vectors is None else vectors[at])
            for at, item in enumerate(cleaned)
        ]
        at = datetime.now(UTC)

        def work(connection: sqlite3.Connection) -> list[int]:
            return [rows.insert(connection, m, self.embedder.name, at) for m in memories]

        async def write() -> list[int]:
            numbers = await self._index.commit(undoable(work))
            self._counts.update(memory.kind for memory in memories)
            await self._index.added(numbers, memories)
            return numbers

        return await self._index.alone(write)

    async def update(self, number: int, text: str, *, source: str | None = None) -> int:
        """Replace a memory's text and return the new id. The old version stays as history.

        Raises UnknownMemory, and InvalidRequest if the memory was already replaced.
        """
        clean = self._clean(text)
        vectors = await self._backlog.embed([clean])
        at = datetime.now(UTC)

        def work(connection: sqlite3.Connection) -> tuple[int, NewMemory]:
            old = rows.get(connection, number)
            rows.require_valid(old)
            origin = old.source if source is None else storable(source)
            vector = None if vectors is None else vectors[0]
            new = NewMemory(old.kind, clean, origin, old.machine, vector)
            new_number = rows.insert(connection, new, self.embedder.name, at)
            rows.supersede(connection, number, new_number, at)
            return new_number, new

        async def write() -> int:
            new_number, new = await self._index.commit(undoable(work))
            await self._index.removed([number])
            await self._index.added([new_number], [new])
            return new_number

        return await self._index.alone(write)

    async def forget(self, number: int) -> int:
        """Like `forget_all`, for one memory."""
        return await self.forget_all([number])

    async def forget_all(self, numbers: Collection[int], said: Collection[Remark] = ()) -> int:
        """Erase memories with their earlier versions, and remarks; return how many memories.

        Their words are blanked in the conversations too. The journal keeps them for a day, and
        earlier snapshots are unchanged. Raises UnknownMemory and NeedsConfirmation.
        """

        def work(connection: sqlite3.Connection) -> list[Remembered]:
            gone = rows.erase(connection, numbers)
            remarks.erase(connection, said, [memory.text for memory in gone])
            return gone

        async def write() -> int:
            gone = await self._index.commit(deleting(work))
            self._counts.subtract(memory.kind for memory in gone if memory.valid_to is None)
            await self._index.removed([memory.id for memory in gone])
            await self._index.scrub()
            return len(gone)

        return await self._index.alone(write)

    async def get(self, number: int) -> Remembered:
        """Return a memory by id. Raises UnknownMemory."""
        return await self._store.run(lambda connection: rows.get(connection, number))

    async def listing(self, query: str | None = None, **filters: Any) -> list[Remembered]:
        """List memories, newest first; `rows.listing` describes the arguments."""
        return await self._store.run(lambda c: rows.listing(c, query, **filters))

    async def recall(
        self,
        text: str,
        *,
        limit: int = 5,
        kinds: Collection[str] | None = None,
        machine: str | None = None,
    ) -> list[Recalled]:
        """Return the memories that answer a question, best first; usually there are none.

        `kinds` and `machine` filter the results. While the model is loading, only full-text search
        is used.
        """
        vectors = await self._embed(text)
        return await self.recall_near(vectors, text, limit=limit, kinds=kinds, machine=machine)

    async def notes(self, text: str, *, limit: int = 5) -> list[Recalled]:
        """For a model, which can judge them: the answers, or else a fact that may help."""
        if found := await self.recall(text, limit=limit):
            return found
        question, near = Question(text), await self.search(text, kinds=["fact"])
        return [m for m in near if question.may_be_helped_by(m.text)][:1]

    async def about(self, topic: str, *, limit: int = 5) -> list[Recalled]:
        """Search on request: the answers, or else the memories that share a word."""
        if found := await self.recall(topic, limit=limit):
            return found
        question = Question(topic)
        return [m for m in await self.search(topic, limit=limit) if question.touches(m.text)]

    async def search(
        self,
        text: str,
        *,
        limit: int = 5,
        kinds: Collection[str] | None = None,
        machine: str | None = None,
    ) -> list[Recalled]:
        """Like `recall`, but return the nearest memories even if they are no answer."""
        vectors = await self._embed(text)
        return await self._best(vectors, text, limit, kinds, machine, keep=lambda *_: True)

    async def recall_near(
        self,
        vectors: Vectors | None,
        text: str,
        *,
        limit: int = 5,
        kinds: Collection[str] | None = None,
        machine: str | None = None,
    ) -> list[Recalled]:
        """Like `recall`, given the text's vector of shape (1, dim); None means full-text only."""
        keep = Question(text).is_answered_by
        return await self._best(vectors, text, limit, kinds, machine, keep=keep)

    async def _embed(self, text: str) -> Vectors | None:
        patience = _RELOAD_SECONDS if self.embedder.is_ready else _PATIENCE_SECONDS
        try:
            async with asyncio.timeout(patience):
                return await self._backlog.embed([text])
        except TimeoutError:
            self._backlog.work_soon()
            return None

    async def _best(
        self,
        vectors: Vectors | None,
        text: str,
        limit: int,
        kinds: Collection[str] | None,
        machine: str | None,
        *,
        keep: Callable[[str, float], bool],
    ) -> list[Recalled]:
        """Fuse the searches. `keep` gets a candidate's text and cosine."""
        deep, frequencies = max(limit * _DEEPER, _LEAST_CANDIDATES), self._frequencies

        def by_words(connection: sqlite3.Connection) -> list[int]:
            return rows.matches(connection, text, deep, kinds, machine, frequencies)

        def translated(connection: sqlite3.Connection) -> list[int]:
            is_wanted = kinds is None or "fact" in kinds
            facts = rows.newest_facts(connection, _TRANSLATED, machine) if is_wanted else {}
            fits = Question(text).is_answered_in_translation
            return [number for number, fact in facts.items() if fits(fact)]

        def best(
            connection: sqlite3.Connection, cosines: dict[int, float], matches: list[int]
        ) -> list[Recalled]:
            # A translation stands for both searches, since neither can find it.
            ranked = fuse([[*cosines], matches, *[translated(connection)] * 2], deep)
            found = rows.valid(connection, [number for number, _ in ranked])
            fused = [(found[number], score) for number, score in ranked if number in found]
            kept = [(m, score) for m, score in fused if keep(m.text, cosines.get(m.id, 0))]
            return [_recalled(memory, score) for memory, score in kept[:limit]]

        if vectors is None:
            return await self._store.run(lambda c: best(c, {}, by_words(c)))
        by_meaning = self._near(vectors, deep, kinds, machine)
        rankings = await asyncio.gather(by_meaning, self._store.run(by_words))
        return await self._store.run(lambda c: best(c, *rankings))

    async def reload(self) -> None:
        """Rebuild the index after an external change to the database."""
        await self.start()

    def status(self) -> dict[str, Any]:
        """Return the number of memories and the status of the embedder and the index."""
        return {
            "facts": self._counts["fact"],
            "episodes": self._counts["episode"],
            "embedder": self.embedder.status(),
            "index": self._index.status(),
        }

    async def _open(self) -> None:
        await self._index.open()
        self._counts = await self._store.run(rows.counts)

    async def _near(
        self,
        vectors: Vectors,
        limit: int,
        kinds: Collection[str] | None,
        machine: str | None,
    ) -> dict[int, float]:
        found = await self._index.search(vectors[0], limit, kinds, machine)
        return {number: likeness for number, likeness in found if likeness >= _LEAST_LIKENESS}

    def _clean(self, text: str) -> str:
        clean = storable(text).strip()
        if not clean:
            raise InvalidRequest("There is nothing to remember.", remedy="Enter some text.")
        if len(clean) > LONGEST:
            raise InvalidRequest(
                f"A memory may have {LONGEST} characters at most; this one has {len(clean)}.",
                remedy="Shorten it, or split it into several memories.",
            )
        return clean


def _kind(kind: str) -> str:
    if kind not in KINDS:
        raise InvalidRequest(
            f"There is no kind of memory {kind!r}.", remedy=f"One of: {', '.join(KINDS)}."
        )
    return kind


def _recalled(memory: Remembered, score: float) -> Recalled:
    return Recalled(
        id=memory.id,
        kind=memory.kind,
        text=memory.text,
        source=memory.source,
        machine=memory.machine,
        at=memory.valid_from,
        score=score,
    )
