"""Long-term memory on a real database and a real index."""

import asyncio
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from agent_app.errors import UnknownMemory
from agent_app.memory.facts import LONGEST
from agent_app.records import Recalled
from standalone.base.errors import InvalidRequest
from tests.support.agent_memory import WordVectors, memory_in, until


def texts(found: list[Recalled]) -> list[str]:
    return [memory.text for memory in found]


def test_what_was_added_is_recalled_after_a_restart(tmp_path: Path) -> None:
    """A memory is found again by another process of the agent, with source and machine."""

    async def scenario() -> list[Recalled]:
        async with memory_in(tmp_path) as memory:
            await memory.add("fact", "the fan of node-3 howls", "anna", "node-3")
            await memory.add("episode", "we replaced a disk", "anna", "lab-1")
        async with memory_in(tmp_path) as memory:
            return await memory.recall("fan of node-3")

    (first, *_) = asyncio.run(scenario())
    assert ("fact", "the fan of node-3 howls", "anna", "node-3") == (
        first.kind,
        first.text,
        first.source,
        first.machine,
    )


@pytest.mark.parametrize("numpy", [False, True])
def test_recall_is_narrowed_by_kind_and_machine(tmp_path: Path, numpy: bool) -> None:
    """Filters let through exactly what they name, by FAISS and by NumPy."""

    async def scenario() -> None:
        async with memory_in(tmp_path, numpy=numpy) as memory:
            for kind in ("fact", "episode"):
                for machine in ("lab-1", "lab-2", None):
                    await memory.add(kind, f"new disk {kind} {machine}", "anna", machine)
            everything = await memory.recall("new disk", limit=10)
            assert 6 == len(everything)
            found = await memory.recall("new disk", kinds=["fact"], limit=10)
            assert {"fact"} == {one.kind for one in found}
            assert 3 == len(found)
            found = await memory.recall("new disk", machine="lab-1", limit=10)
            assert ["lab-1"] * 2 == [one.machine for one in found]
            found = await memory.recall("new disk", kinds=["episode"], machine="lab-2")
            assert ["new disk episode lab-2"] == texts(found)
            assert [] == await memory.recall("new disk", machine="lab-9")
            assert [] == await memory.recall("new disk", kinds=[])

    asyncio.run(scenario())


def test_an_update_supersedes_and_keeps_history(tmp_path: Path) -> None:
    """The new text is recalled, the old one is history that names its successor."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            old = await memory.add("fact", "node-3 boots by BIOS", "anna", "node-3")
            new = await memory.update(old, "node-3 boots by UEFI", source="ben")
            assert ["node-3 boots by UEFI"] == texts(await memory.recall("node-3 boots by BIOS"))
            past = await memory.get(old)
            assert new == past.superseded_by
            present = await memory.get(new)
            assert past.valid_to == present.valid_from
            assert ("fact", "ben", "node-3") == (present.kind, present.source, present.machine)
            assert [new] == [one.id for one in await memory.listing()]
            assert [new, old] == [one.id for one in await memory.listing(history=True)]
            with pytest.raises(InvalidRequest, match=f"replaced by memory {new}"):
                await memory.update(old, "again")
            assert 1 == memory.status()["facts"]

    asyncio.run(scenario())


def test_what_is_forgotten_is_in_no_byte(tmp_path: Path) -> None:
    """Text, words, history and vectors are gone from database, log and index."""

    async def scenario() -> bytes:
        async with memory_in(tmp_path) as memory:
            for number in range(50):
                await memory.add("fact", f"ordinary memory {number}", "anna")
            first = await memory.add("fact", "xylophonecanary stands in the cellar", "anna")
            vector = _vector(tmp_path, first)
            second = await memory.update(first, "xylophonecanary stands in the attic")
        async with memory_in(tmp_path) as memory:
            vectors = [vector, _vector(tmp_path, second)]
            assert any(vectors[1] in content for content in _contents(tmp_path))
            assert 2 == await memory.forget(second)
            for content in _contents(tmp_path):
                assert b"xylophonecanary" not in content.lower()
                assert not any(vector in content for vector in vectors)
            with pytest.raises(UnknownMemory):
                await memory.get(first)
            with pytest.raises(UnknownMemory):
                await memory.forget(second)
            assert [] == await memory.listing("xylophonecanary")
            assert 50 == memory.status()["facts"]
            assert 50 == memory.status()["index"]["vectors"]
        return b""

    asyncio.run(scenario())


def _vector(folder: Path, number: int) -> bytes:
    with closing(sqlite3.connect(folder / "agent.db")) as connection:
        found = connection.execute("SELECT vector FROM embeddings WHERE memory = ?", (number,))
        return found.fetchone()[0]


def _contents(folder: Path) -> list[bytes]:
    return [path.read_bytes() for path in folder.rglob("*") if path.is_file()]


def test_a_listing_is_searched_and_paged(tmp_path: Path) -> None:
    """Newest first, by words' beginnings, kind and machine, in pages."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            for number in range(6):
                machine = f"lab-{number % 2}"
                await memory.add("fact", f"Gerät {number} läuft", "anna", machine)
            assert [6, 5] == [one.id for one in await memory.listing(limit=2)]
            assert [4, 3] == [one.id for one in await memory.listing(limit=2, offset=2)]
            assert [6, 4, 2] == [one.id for one in await memory.listing(machine="lab-1")]
            assert [4] == [one.id for one in await memory.listing("gerat 3 lau")]
            assert [] == await memory.listing(kind="episode")

    asyncio.run(scenario())


@pytest.mark.parametrize(
    ("kind", "text"), [("wish", "hello"), ("fact", "  \0 "), ("fact", "x" * (LONGEST + 1))]
)
def test_what_cannot_be_remembered_is_refused(tmp_path: Path, kind: str, text: str) -> None:
    """An unknown kind, nothing, and too much are refused with words."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            with pytest.raises(InvalidRequest):
                await memory.add(kind, text, "anna")
            assert [] == await memory.listing()

    asyncio.run(scenario())


def test_words_stand_in_where_no_embedder_works(tmp_path: Path) -> None:
    """Without embeddings memories are kept and found by words; once they work, by meaning too."""

    async def scenario() -> None:
        embedder = WordVectors(works=False)
        async with memory_in(tmp_path, embedder) as memory:
            for number in range(40):
                await memory.add("fact", f"node-{number} has a fan", "anna")
            assert ["node-7 has a fan"] == texts(await memory.recall("node-7", limit=1))
            assert 0 == memory.status()["index"]["vectors"]
            embedder.works = True
            await memory.recall("anything")
            await until("vectors", lambda: memory.status()["index"]["vectors"] == 40)
            assert "node-7 has a fan" in texts(await memory.recall("node-7 has a fan"))

    asyncio.run(scenario())


def test_a_cancelled_caller_loses_nothing(tmp_path: Path) -> None:
    """An addition that has begun is finished in database and index alike."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            adding = [
                asyncio.create_task(memory.add("fact", f"fact number {number}", "anna"))
                for number in range(30)
            ]
            await asyncio.sleep(0.005)
            for task in adding:
                task.cancel()
            await asyncio.gather(*adding, return_exceptions=True)
            await memory.add("fact", "the last", "anna")
            status = memory.status()
            assert status["facts"] == status["index"]["vectors"] == len(await memory.listing())

    asyncio.run(scenario())


def test_additions_at_once_are_all_there(tmp_path: Path) -> None:
    """Many callers at once get numbers of their own, and all is found."""

    async def scenario() -> None:
        async with memory_in(tmp_path) as memory:
            numbers = await asyncio.gather(
                *(memory.add("fact", f"word{n} alone", "anna") for n in range(100))
            )
            assert 100 == len(set(numbers))
            for n in (0, 50, 99):
                found = await memory.recall(f"word{n} alone", limit=1)
                assert [f"word{n} alone"] == texts(found)

    asyncio.run(scenario())


@pytest.mark.parametrize("has_worked", [False, True])
def test_recall_waits_longer_for_a_model_that_was_only_unloaded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_worked: bool
) -> None:
    async def scenario() -> list[Recalled]:
        async with memory_in(tmp_path) as memory:
            await memory.add("fact", "the fan howls", "anna", None)
            vectors = await memory.embedder.embed(["the fan howls"])
            monkeypatch.setattr(WordVectors, "embed", lambda *_: asyncio.sleep(0, vectors))
            monkeypatch.setattr(WordVectors, "is_ready", property(lambda _: has_worked))
            monkeypatch.setattr("agent_app.memory.facts._PATIENCE_SECONDS", 0)
            return await memory.recall("noise")

    assert ["the fan howls"] * has_worked == texts(asyncio.run(scenario()))
