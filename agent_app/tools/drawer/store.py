"""The drawer: keeps letters' files and text, and searches them."""

import asyncio
import hashlib
import sqlite3
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import NamedTuple

from agent_app.documents.reading import read_file
from agent_app.errors import ToolFailed, ToolRefused, UnknownLetter
from agent_app.memory.embedder import Embedder
from agent_app.sandbox.workspaces import check_name
from agent_app.storage.store import Store
from agent_app.tools.drawer import rows
from agent_app.tools.drawer.letters import Letter, Passage, date_of, passages_of
from agent_app.tools.drawer.meaning import Meaning
from agent_app.tools.drawer.ranking import Hit, Weights, hit_in, likeliest, weights_of
from agent_app.tools.drawer.words import read_question
from fleet.base.messages import localized
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write

MOST_LETTERS = 5_000
# So many letters are read closely, whatever the drawer's size.
_BY_WORDS, _BY_MEANING = 8, 3
# MiniLM knows only English: it finds any two German sentences similar.
_FOREIGN_TRUST = 0.5


class Kept(NamedTuple):
    letter: Letter
    is_new: bool


class Drawer:
    """Used on the agent's loop. Methods that take an id raise UnknownLetter."""

    def __init__(self, store: Store, embedder: Embedder, settings: Settings) -> None:
        self._store, self.settings = store, settings
        self._folder = settings.agent_dir / "drawer"
        self.meaning = Meaning(store, embedder, settings.agent_dir / "memory")
        # One file is read at a time, and none is removed while it is kept again.
        self._writing = asyncio.Lock()

    async def keep(self, name: str, data: bytes) -> Kept:
        """Read a file and keep it, once. Raises ToolRefused if it has no text, or no room."""
        name = check_name(name)
        digest = await asyncio.to_thread(_digest_of, data)
        async with self._writing:
            if known := await self._store.run(partial(rows.with_digest, digest=digest)):
                await asyncio.to_thread(self._write, digest, data)  # it may have been lost
                return Kept(known, is_new=False)
            if await self.count() >= MOST_LETTERS:
                raise localized(ToolRefused, "drawer-full", count=MOST_LETTERS)
            document = await read_file(name, data, self.settings.sandbox_socket)
            passages = await asyncio.to_thread(passages_of, document)
            dated = date_of(passages, datetime.now(self.settings.zone).date())
            await asyncio.to_thread(self._write, digest, data)
            file = (digest, len(data), len(document.pages))
            letter = await self._store.run(lambda c: rows.insert(c, name, file, dated, passages))
        self.meaning.catch_up()
        return Kept(letter, is_new=True)

    async def remove(self, number: int) -> Letter:
        async with self._writing:
            letter, digest = await self.get(number), await self._digest(number)
            # The file goes first: after a crash, the letter is still listed, and can be removed.
            await asyncio.to_thread((self._folder / digest).unlink, missing_ok=True)
            await self._store.run(partial(rows.delete, letter=number))
        self.meaning.remove(number)
        return letter

    async def count(self) -> int:
        return await self._store.run(rows.total)

    async def letters(self) -> list[Letter]:
        """All letters, the last kept first."""
        return await self._store.run(rows.letters)

    async def get(self, number: int) -> Letter:
        if found := await self._store.run(partial(rows.letters, ids=[number])):
            return found[0]
        raise localized(UnknownLetter, "drawer-unknown")

    async def passages(self, number: int) -> list[Passage]:
        return await self._store.run(partial(rows.passages, letter=number))

    async def file(self, number: int) -> bytes:
        """The file as it was kept. Raises ToolFailed if it is lost or damaged."""
        letter, digest = await self.get(number), await self._digest(number)
        with suppress(FileNotFoundError):
            data = await asyncio.to_thread((self._folder / digest).read_bytes)
            if digest == await asyncio.to_thread(_digest_of, data):
                return data
        raise localized(ToolFailed, "drawer-lost", name=letter.name)

    async def search(
        self, question: str, language: str = "en", among: Sequence[int] = (), most: int = _BY_WORDS
    ) -> list[Hit]:
        """The best matching letters, best first; only those in `among`, if that is given.

        Not every hit answers the question.
        """
        asked = await asyncio.to_thread(read_question, question)
        vector = await self.meaning.of(question)
        near = self.meaning.nearest(vector, _BY_MEANING)
        if vector is not None and language != "en":
            vector = vector * _FOREIGN_TRUST

        def read(opened: sqlite3.Connection) -> tuple[Weights, list[tuple[Letter, list[Passage]]]]:
            having = {term: rows.having(opened, term.query) for term in asked.terms}
            newest = rows.newest(opened)
            weights = weights_of(asked, having, len(newest))
            ids = [*among] or [*likeliest(weights, having, newest, most), *near]
            found = rows.letters(opened, ids)
            return weights, [(e, rows.passages(opened, e.id, self.meaning.model)) for e in found]

        weights, letters = await self._store.run(read)
        hits = await asyncio.to_thread(
            lambda: [hit_in(*each, asked, weights, vector) for each in letters if each[1]]
        )
        return sorted(hits, key=lambda each: -each.score)

    async def _digest(self, number: int) -> str:
        if digest := await self._store.run(partial(rows.digest_of, letter=number)):
            return digest
        raise localized(UnknownLetter, "drawer-unknown")

    def _write(self, digest: str, data: bytes) -> None:
        self._folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        atomic_write(self._folder / digest, data, 0o600)


def _digest_of(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()
