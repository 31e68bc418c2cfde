"""Snapshots: what is saved comes back whole, and nothing else is let in."""

import asyncio
import hashlib
import io
import json
import random
import sqlite3
import zipfile
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.errors import ApprovalsOpen, BadSnapshot, UnknownSnapshot
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import AUTOMATIC_KEPT, Snapshots
from agent_app.records import Role
from agent_app.storage.store import Store
from standalone.base.errors import InvalidRequest
from tests.support.agent_memory import WordVectors


@dataclass
class Agent:
    """What a snapshot is made of."""

    store: Store
    memory: Memory
    log: ConversationLog
    snapshots: Snapshots
    approvals: list[Any]


@asynccontextmanager
async def agent_in(folder: Path) -> AsyncIterator[Agent]:
    store = Store(folder / "agent.db")
    memory = Memory(store, WordVectors(), folder / "memory")
    approvals: list[Any] = []

    async def open_approvals() -> list[Any]:
        return approvals

    snapshots = Snapshots(
        store,
        folder / "snapshots",
        open_approvals=open_approvals,
        loaded=memory.reload,
    )
    await memory.start()
    try:
        yield Agent(store, memory, ConversationLog(store), snapshots, approvals)
    finally:
        await memory.close()
        store.close()


def dump(folder: Path) -> dict[str, list[Any]]:
    """The database's memory, row by row."""
    tables = ("messages", "summaries", "memories", "embeddings")
    with closing(sqlite3.connect(folder / "agent.db")) as connection:
        found = {table: connection.execute(f"SELECT * FROM {table}").fetchall() for table in tables}
        found["words"] = connection.execute("SELECT rowid, text FROM memory_text").fetchall()
    return found


async def fill(agent: Agent) -> None:
    await agent.log.append("c", "t1", Role.USER, "hello", {"deep": {"link": "/runs/1"}})
    await agent.log.append("c", "t1", Role.ASSISTANT, "hi")
    await agent.log.save_summary("c", 1, "They met.")
    old = await agent.memory.add("fact", "node-3 boots by BIOS", "anna", "node-3")
    await agent.memory.update(old, "node-3 boots by UEFI")
    await agent.memory.add("episode", "we replaced a disk", "anna", None)


async def change(agent: Agent) -> None:
    await agent.log.append("d", "t2", Role.USER, "something else")
    await agent.memory.add("fact", "a later memory", "ben")
    await agent.memory.forget(3)


def test_a_snapshot_brings_everything_back(tmp_path: Path) -> None:
    """After a load every row is as it was saved, recall too, and the state before is kept."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await fill(agent)
            saved = dump(tmp_path)
            made = await agent.snapshots.save("first")
            assert (2, 3, ["words"]) == (made.messages, made.memories, made.models)
            await change(agent)
            changed = dump(tmp_path)
            before = await agent.snapshots.load("first")
            assert saved == dump(tmp_path)
            (best, *_) = await agent.memory.recall("we replaced a disk")
            assert "we replaced a disk" == best.text
            later = await agent.memory.recall("a later memory")
            assert "a later memory" not in [each.text for each in later]
            assert {"first", before.name} == {s.name for s in await agent.snapshots.list()}
            await agent.snapshots.load(before.name)
            assert changed == dump(tmp_path)
            number = await agent.memory.add("fact", "after it all", "ben")
            assert number > max(row[0] for row in changed["memories"])

    asyncio.run(scenario())


def test_what_is_said_during_a_load_is_not_lost(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Words that come when the present state has just been saved are there after the load."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await fill(agent)
            await agent.snapshots.save("first")
            loop, write = asyncio.get_running_loop(), agent.snapshots._write
            said: list[Any] = []

            def write_and_say(path: Path, name: str) -> Any:
                made = write(path, name)
                late = agent.log.append("c", "t2", Role.USER, "just now")
                said.append(asyncio.run_coroutine_threadsafe(late, loop))
                return made

            monkeypatch.setattr(agent.snapshots, "_write", write_and_say)
            await agent.snapshots.load("first")
            await asyncio.wrap_future(said[0])
            assert "just now" == (await agent.log.messages("c"))[-1].text

    asyncio.run(scenario())


def test_nothing_is_loaded_over_an_open_approval(tmp_path: Path) -> None:
    """While an approval is open a load is refused and changes nothing."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await fill(agent)
            await agent.snapshots.save("first")
            await change(agent)
            changed = dump(tmp_path)
            agent.approvals.append("an approval")
            with pytest.raises(ApprovalsOpen, match=r"1 approval\(s\) are open"):
                await agent.snapshots.load("first")
            assert changed == dump(tmp_path)
            assert ["first"] == [snapshot.name for snapshot in await agent.snapshots.list()]

    asyncio.run(scenario())


@pytest.mark.parametrize(
    "name",
    ["", ".", "..", "../x", "a/b", "-x", ".x", "a" * 65, "a\nb", "a\0", "/etc/x"],
)
def test_names_are_checked(tmp_path: Path, name: str) -> None:
    """What is no plain name reaches no path."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            for work in (
                agent.snapshots.save,
                agent.snapshots.load,
                agent.snapshots.delete,
                agent.snapshots.export,
            ):
                with pytest.raises(InvalidRequest):
                    await work(name)
        assert [] == list((tmp_path / "snapshots").iterdir())

    asyncio.run(scenario())


def test_a_name_keeps_its_spelling_and_is_found_in_any_case(tmp_path: Path) -> None:
    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await agent.snapshots.save(" Before Käthe's visit, no. 2 ")
            await agent.snapshots.save("before käthe's visit, no. 2")
            names = [each.name for each in await agent.snapshots.list()]
            assert ["Before Käthe's visit, no. 2"] == names
            await agent.snapshots.delete(names[0].upper())

    asyncio.run(scenario())


def test_snapshots_are_listed_and_deleted(tmp_path: Path) -> None:
    """The newest is listed first; a deleted one is unknown; what is none is passed over."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await agent.snapshots.save("a")
            await agent.snapshots.save("b.2")
            await agent.snapshots.save("a")
            (tmp_path / "snapshots" / "broken.zip").write_bytes(b"PK\5\6" + b"\0" * 18)
            (tmp_path / "snapshots" / "Other.zip").touch()
            assert ["a", "b.2"] == [snapshot.name for snapshot in await agent.snapshots.list()]
            await agent.snapshots.delete("a")
            assert ["b.2"] == [snapshot.name for snapshot in await agent.snapshots.list()]
            for work in (agent.snapshots.load, agent.snapshots.delete, agent.snapshots.export):
                with pytest.raises(UnknownSnapshot):
                    await work("a")

    asyncio.run(scenario())


def test_automatic_snapshots_do_not_pile_up(tmp_path: Path) -> None:
    """Of those that loading takes by itself only the newest are kept."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await agent.snapshots.save("mine")
            for _ in range(AUTOMATIC_KEPT + 3):
                await agent.snapshots.load("mine")
            names = [snapshot.name for snapshot in await agent.snapshots.list()]
            assert AUTOMATIC_KEPT + 1 == len(names)
            assert "mine" in names

    asyncio.run(scenario())


def test_a_snapshot_travels(tmp_path: Path) -> None:
    """What one agent exports another takes in, under a name of its own, and loads."""

    async def scenario() -> None:
        async with agent_in(tmp_path / "here") as agent:
            await fill(agent)
            await agent.snapshots.save("first")
            path = await agent.snapshots.export("first")
            with pytest.raises(InvalidRequest, match="exists"):
                await agent.snapshots.import_(path)
        async with agent_in(tmp_path / "there") as other:
            await other.memory.add("fact", "of its own", "ben")
            assert "first" == (await other.snapshots.import_(path)).name
            assert "second" == (await other.snapshots.import_(path.read_bytes(), "second")).name
            await other.snapshots.load("second")
        assert dump(tmp_path / "here") == dump(tmp_path / "there")

    asyncio.run(scenario())


def whole_archive(folder: Path) -> bytes:
    async def scenario() -> bytes:
        async with agent_in(folder) as agent:
            await fill(agent)
            await agent.snapshots.save("first")
            return (await agent.snapshots.export("first")).read_bytes()

    return asyncio.run(scenario())


@pytest.fixture(scope="module")
def origin(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of the agent that saved `archive`."""
    return tmp_path_factory.mktemp("archive")


@pytest.fixture(scope="module")
def archive(origin: Path) -> bytes:
    return whole_archive(origin)


def rewritten(archive: bytes, change: Callable[[dict[str, bytes]], object]) -> bytes:
    """The archive with changed members and a manifest that fits them."""
    with zipfile.ZipFile(io.BytesIO(archive)) as source:
        members = {name: source.read(name) for name in source.namelist()}
    manifest = json.loads(members.pop("manifest.json"))
    change(members)
    for name, content in members.items():
        digest = hashlib.sha256(content).hexdigest()
        manifest["members"].setdefault(name, {"rows": 0})
        manifest["members"][name] |= {"sha256": digest, "bytes": len(content)}
    members.setdefault("manifest.json", json.dumps(manifest).encode())
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as target:
        for name, content in members.items():
            target.writestr(name, content)
    return made.getvalue()


def lines(name: str, change: Callable[[list[dict[str, Any]]], object]) -> Callable[..., None]:
    """A change to the rows of a member."""

    def apply(members: dict[str, bytes]) -> None:
        rows = [json.loads(line) for line in members[name].splitlines()]
        change(rows)
        members[name] = b"".join(json.dumps(row).encode() + b"\n" for row in rows)

    return apply


REFUSED_AT_IMPORT: dict[str, Callable[[dict[str, bytes]], object]] = {
    "a path out of the folder": lambda m: m.update({"../../evil": b"x"}),
    "an absolute path": lambda m: m.update({"/etc/evil": b"x"}),
    "a member too many": lambda m: m.update({"code.pickle": b"cos\nsystem\n"}),
    "a member too few": lambda m: m.pop("messages.jsonl"),
    "a bomb": lambda m: m.update({"messages.jsonl": b"\n" * (64 << 20)}),
    "a manifest that is none": lambda m: m.update({"manifest.json": b"[]"}),
    "a long manifest": lambda m: m.update({"manifest.json": b" " * (1 << 20)}),
    "another format": lambda m: m.update(
        {
            "manifest.json": json.dumps(
                {"format": 2, "name": "x", "created": "2026-11-24T00:00:00Z", "members": {}}
            ).encode()
        }
    ),
}

REFUSED_AT_LOAD: dict[str, Callable[[dict[str, bytes]], object]] = {
    "a line that is no JSON": lambda m: m.update({"messages.jsonl": b"{\n"}),
    "a line without end": lambda m: m.update(
        {
            "memories.jsonl": b'{"id": 1, "text": "'
            + random.Random(1).randbytes(900_000).hex().encode()
        }
    ),
    "a role of its own": lines("messages.jsonl", lambda rows: rows[0].update(role="system")),
    "a kind of its own": lines("memories.jsonl", lambda rows: rows[0].update(kind="wish")),
    "an id twice": lines("memories.jsonl", lambda rows: rows.append(rows[0])),
    "an id that is none": lines("messages.jsonl", lambda rows: rows[0].update(id=-1)),
    "a huge id": lines("messages.jsonl", lambda rows: rows[0].update(id=1 << 60)),
    "a time without zone": lines("messages.jsonl", lambda rows: rows[0].update(at="2026-01-01")),
    "a lost successor": lines("memories.jsonl", lambda rows: rows[0].update(superseded_by=99)),
    "a vector too many": lines("embeddings.jsonl", lambda rows: rows.append(rows[0])),
    "a vector of history": lines("embeddings.jsonl", lambda rows: rows[0].update(memory=1)),
    "a vector of nothing": lines("embeddings.jsonl", lambda rows: rows[0].update(memory=50)),
    "a vector too few": lines("embeddings.jsonl", lambda rows: rows.pop()),
    "a huge vector": lines("embeddings.jsonl", lambda rows: rows[0].update(dimension=1 << 40)),
    "vectors of no length": lambda m: m.update({"embeddings.f32": bytes(len(m["embeddings.f32"]))}),
    "vectors of no number": lambda m: m.update(
        {"embeddings.f32": b"\xff" * len(m["embeddings.f32"])}
    ),
}


@pytest.mark.parametrize("what", REFUSED_AT_IMPORT)
def test_a_hostile_archive_is_not_taken_in(tmp_path: Path, archive: bytes, what: str) -> None:
    """An archive made to harm is refused and leaves no file anywhere."""
    content = rewritten(archive, REFUSED_AT_IMPORT[what])

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            with pytest.raises(BadSnapshot):
                await agent.snapshots.import_(content, "evil")
        assert [] == list((tmp_path / "snapshots").iterdir())

    asyncio.run(scenario())
    assert [] == list(tmp_path.parent.rglob("evil*"))


def test_members_before_the_beginning_are_refused(tmp_path: Path, archive: bytes) -> None:
    """A harmed directory may place members before the file's first byte."""
    harmed = bytearray(archive)
    harmed[-3] ^= 1  # of the directory's offset, in the last record

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            with pytest.raises(BadSnapshot):
                await agent.snapshots.import_(bytes(harmed), "harmed")

    asyncio.run(scenario())


@pytest.mark.parametrize("what", REFUSED_AT_LOAD)
def test_hostile_rows_are_not_loaded(tmp_path: Path, archive: bytes, what: str) -> None:
    """Rows that do not fit are refused although their hashes do, and change nothing."""
    content = rewritten(archive, REFUSED_AT_LOAD[what])

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await fill(agent)
            before = dump(tmp_path)
            await agent.snapshots.import_(content, "evil")
            with pytest.raises(BadSnapshot):
                await agent.snapshots.load("evil")
            assert before == dump(tmp_path)
            await agent.memory.add("fact", "all still works", "anna")
            await agent.memory.recall("all still works")

    asyncio.run(scenario())


def test_an_unchanged_rewrite_is_taken(tmp_path: Path, origin: Path, archive: bytes) -> None:
    """What the refusals are made of is itself a good archive."""

    async def scenario() -> None:
        async with agent_in(tmp_path) as agent:
            await agent.snapshots.import_(rewritten(archive, lambda members: None), "good")
            await agent.snapshots.load("good")

    asyncio.run(scenario())
    loaded = dump(tmp_path)
    assert (2, 3) == (len(loaded["messages"]), len(loaded["memories"]))
    assert dump(origin) == loaded


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("stage")


async def no_approvals() -> list[Any]:
    return []


async def no_one() -> None:
    return None


@settings(max_examples=150, deadline=None)
@given(position=st.floats(0, 1, exclude_max=True), bit=st.integers(0, 7), cut=st.booleans())
def test_a_damaged_archive_is_refused(
    archive: bytes, stage: Path, position: float, bit: int, cut: bool
) -> None:
    """With any bit flipped, or cut anywhere, an archive is refused or it is the same content."""
    at = int(position * len(archive))
    harmed = bytearray(archive)
    harmed[at] ^= 1 << bit
    content = archive[:at] if cut else bytes(harmed)

    async def scenario() -> None:
        store = Store(stage / "agent.db")
        try:
            snapshots = Snapshots(
                store, stage / "snapshots", open_approvals=no_approvals, loaded=no_one
            )
            try:
                await snapshots.import_(content, "harmed")
            except BadSnapshot:
                return
            path = await snapshots.export("harmed")
            with zipfile.ZipFile(path) as found, zipfile.ZipFile(io.BytesIO(archive)) as whole:
                for name in whole.namelist():
                    assert whole.read(name) == found.read(name)
            await snapshots.delete("harmed")
        finally:
            store.close()

    asyncio.run(scenario())


def test_vectors_are_kept_to_the_bit(archive: bytes) -> None:
    """Vectors are stored raw, one after another, as the rows beside them say."""
    with zipfile.ZipFile(io.BytesIO(archive)) as opened:
        rows = [json.loads(line) for line in opened.read("embeddings.jsonl").splitlines()]
        vectors = opened.read("embeddings.f32")
    assert 2 == len(rows)
    assert sum(4 * row["dimension"] for row in rows) == len(vectors)
