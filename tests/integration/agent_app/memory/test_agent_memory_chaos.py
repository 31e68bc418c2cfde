"""A writer killed at random instants: what was acknowledged is there, and nothing is half."""

import asyncio
import json
import os
import random
import sqlite3
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import pytest

from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.storage.store import Store
from standalone.base.product import PRODUCT
from tests.support.agent_memory import DIMENSION, WordVectors, vectors

# CHAOS_KILLS=200 is the full run.
KILLS = int(os.environ.get("CHAOS_KILLS", "60"))
LONGEST = 0.25


@dataclass(frozen=True)
class State:
    """Valid memories by id, and the conversation's lines."""

    memories: frozenset[tuple[int, str]] = frozenset()
    lines: tuple[str, ...] = ()

    def with_memory(self, number: int, text: str) -> State:
        return State(self.memories | {(number, text)}, self.lines)

    def without(self, number: int) -> State:
        return State(frozenset(m for m in self.memories if m[0] != number), self.lines)


@dataclass
class Truth:
    """What must be there, by what was acknowledged; `begun` is what was not, at the kill."""

    state: State = field(default_factory=State)
    saved: dict[str, State] = field(default_factory=dict)
    begun: tuple[str, Any] | None = None

    def take(self, when: str, what: str, value: Any) -> None:
        """Take in a line of the journal."""
        if when == "begin":
            self.begun = (what, value)
            return
        assert self.begun is not None
        asked = self.begun[1]
        self.begun = None
        match what:
            case "add":
                self.state = self.state.with_memory(value, asked)
            case "say":
                self.state = State(self.state.memories, (*self.state.lines, asked))
            case "update":
                self.state = self.state.without(asked[0]).with_memory(value, asked[1])
            case "forget":
                self.state = self.state.without(asked)
            case "save":
                self.saved[asked] = self.state
            case "load":
                self.state = self.saved[asked]

    def allows(self, found: State) -> bool:
        """Whether that is the acknowledged state, or it with the begun change as a whole."""
        return found == self.state or (self.begun is not None and found == self._begun(found))

    def _begun(self, found: State) -> State:
        """The state with the begun change; new numbers are as they were found."""
        assert self.begun is not None
        what, asked = self.begun
        new = {text: number for number, text in found.memories - self.state.memories}
        match what:
            case "add":
                return self.state.with_memory(new.get(asked, -1), asked)
            case "say":
                return State(self.state.memories, (*self.state.lines, asked))
            case "update":
                gone, text = asked
                return self.state.without(gone).with_memory(new.get(text, -1), text)
            case "forget":
                return self.state.without(asked)
            case "load":
                return self.saved[asked]
        return self.state


@contextmanager
def nursery(folder: Path) -> Iterator[subprocess.Popen[str]]:
    """The program that forks writers and kills them."""
    program = Path(__file__).with_name("agent_memory_writer.py")
    alone = {"OPENBLAS_NUM_THREADS": "1", "OMP_NUM_THREADS": "1", "PYTHONPATH": str(PRODUCT)}
    with subprocess.Popen(
        [sys.executable, str(program), str(folder)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        env=os.environ | alone,
    ) as process:
        assert process.stdin is not None
        assert process.stdout is not None
        assert "ready\n" == process.stdout.readline()
        try:
            yield process
        finally:
            process.stdin.close()
            process.wait(timeout=10)


def read_state(path: Path) -> State:
    with closing(sqlite3.connect(path)) as connection:
        memories = connection.execute("SELECT id, text FROM memories WHERE valid_to IS NULL")
        lines = connection.execute("SELECT text FROM messages ORDER BY id")
        return State(frozenset(memories.fetchall()), tuple(row[0] for row in lines))


def archived_state(path: Path) -> State:
    with zipfile.ZipFile(path) as archive:
        rows = [json.loads(line) for line in archive.read("memories.jsonl").splitlines()]
        messages = [json.loads(line) for line in archive.read("messages.jsonl").splitlines()]
    valid = frozenset((row["id"], row["text"]) for row in rows if row["valid_to"] is None)
    return State(valid, tuple(row["text"] for row in messages))


async def check_after_restart(folder: Path, truth: Truth) -> None:
    """Open everything as the agent's start does, and compare."""
    store = Store(folder / "agent.db")
    memory = Memory(store, WordVectors(), folder / "memory")
    snapshots = Snapshots(
        store, folder / "snapshots", open_approvals=_none_open, loaded=memory.reload
    )
    try:
        await memory.start()
        found = read_state(folder / "agent.db")
        assert truth.allows(found), f"{truth.begun} was begun"
        await check_index(folder, memory, found)
        for snapshot in await snapshots.list():
            kept = archived_state(await snapshots.export(snapshot.name))
            if snapshot.name in truth.saved or truth.begun == ("save", snapshot.name):
                allowed = [truth.saved.get(snapshot.name)]
                allowed += [truth.state] if truth.begun == ("save", snapshot.name) else []
                assert kept in allowed
                truth.saved[snapshot.name] = kept
        assert set(truth.saved) <= {snapshot.name for snapshot in await snapshots.list()}
        assert [] == [*folder.rglob(".*.tmp")]
        truth.state, truth.begun = found, None
    finally:
        await memory.close()
        store.close()


async def check_index(folder: Path, memory: Memory, state: State) -> None:
    """The index holds the valid memories' vectors, and searching it equals brute force."""
    assert len(state.memories) == memory.status()["index"]["vectors"]
    with closing(sqlite3.connect(folder / "agent.db")) as connection:
        rows = connection.execute("SELECT memory, vector FROM embeddings").fetchall()
        words = connection.execute("SELECT rowid, text FROM memory_text").fetchall()
    assert frozenset(words) == state.memories
    numbers = [row[0] for row in rows]
    matrix = np.frombuffer(b"".join(row[1] for row in rows), "<f4").reshape(-1, DIMENSION)
    assert {number for number, _ in state.memories} == set(numbers)
    query = vectors(["memory changed 7-3"])[0]
    expected = np.sort(matrix @ query)[::-1][:10]
    nearest = await memory._index.search(query, 10, None, None)
    np.testing.assert_allclose(
        np.array([score for _, score in nearest], np.float32), expected, atol=2e-6
    )


async def _none_open() -> list[Any]:
    return []


@pytest.mark.timeout(600)
def test_no_instant_loses_what_was_acknowledged(tmp_path: Path) -> None:
    """Killed at any instant, additions, updates, erasures, saves and loads are there whole if
    they were acknowledged, and whole or not at all if they were not; the index equals brute
    force, and every listed snapshot is whole.
    """
    chance = random.Random(20261124)
    truth, read, acknowledged = Truth(), 0, 0
    with nursery(tmp_path) as process:
        assert process.stdin is not None
        assert process.stdout is not None
        kill = 0
        # Where a busy host lets writers do next to nothing, more come, and they live longer.
        while kill < KILLS or acknowledged <= KILLS:
            longest = LONGEST * (1 + kill // KILLS)
            process.stdin.write(f"{kill} {chance.uniform(0, longest):.4f}\n")
            process.stdin.flush()
            assert "killed\n" == process.stdout.readline()
            journal = tmp_path / "journal"
            content = journal.read_bytes() if journal.exists() else b""
            for line in content[read:].splitlines():
                when, what, value = json.loads(line)
                truth.take(when, what, value)
                acknowledged += when == "end"
            read = len(content)
            asyncio.run(check_after_restart(tmp_path, truth))
            kill += 1
