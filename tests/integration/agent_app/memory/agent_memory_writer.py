"""A program whose children write to the agent's memory and are killed at given instants.

`python agent_memory_writer.py FOLDER`: for each line `SEED SECONDS` on standard input it forks a
writer, kills it (SIGKILL) after that time, and answers `killed` or `ended`. The writer notes in
FOLDER/journal what it begins and what has been acknowledged. Forking saves each writer the
seconds that the imports take; the parent starts no thread.
"""

import asyncio
import json
import os
import random
import signal
import sys
import time
from pathlib import Path
from typing import Any

from agent_app.memory.conversation import ConversationLog
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.memory.vectors import NumpyEngine
from agent_app.records import Role
from agent_app.storage.store import Store
from tests.support.agent_memory import WordVectors

NAMES = ("one", "two")


class Writer:
    """Does random things to a memory for as long as it lives."""

    def __init__(self, folder: Path, seed: int) -> None:
        self._random = random.Random(seed)
        self._seed = seed
        self._store = Store(folder / "agent.db")
        self._memory = Memory(
            self._store,
            WordVectors(),
            folder / "memory",
            engine=lambda dimension: (NumpyEngine(dimension), "quick to fork"),
        )
        self._log = ConversationLog(self._store)
        self._snapshots = Snapshots(
            self._store,
            folder / "snapshots",
            open_approvals=_none_open,
            loaded=self._memory.reload,
        )
        self._journal = os.open(folder / "journal", os.O_WRONLY | os.O_CREAT | os.O_APPEND)

    async def work(self) -> None:
        """Until the process is killed."""
        await self._memory.start()
        count = 0
        while True:
            count += 1
            await self._one(f"{self._seed}-{count}")

    async def _one(self, mark: str) -> None:
        valid = [memory.id for memory in await self._memory.listing(limit=50)]
        what = self._random.choices(
            ("add", "say", "update", "forget", "save", "load"), (8, 4, 3, 2, 1, 1)
        )[0]
        if what in {"update", "forget"} and not valid:
            what = "add"
        match what:
            case "add":
                text = f"memory {mark}"
                self._note("begin", what, text)
                self._note("end", what, await self._memory.add("fact", text, "chaos"))
            case "say":
                self._note("begin", what, f"words {mark}")
                await self._log.append("c", mark, Role.USER, f"words {mark}")
                self._note("end", what, None)
            case "update":
                number = self._random.choice(valid)
                self._note("begin", what, [number, f"changed {mark}"])
                self._note("end", what, await self._memory.update(number, f"changed {mark}"))
            case "forget":
                number = self._random.choice(valid)
                self._note("begin", what, number)
                await self._memory.forget(number)
                self._note("end", what, None)
            case _:
                await self._snapshot(what, self._random.choice(NAMES))

    async def _snapshot(self, what: str, name: str) -> None:
        if what == "load" and name not in {s.name for s in await self._snapshots.list()}:
            return
        self._note("begin", what, name)
        await (self._snapshots.save(name) if what == "save" else self._snapshots.load(name))
        self._note("end", what, None)

    def _note(self, when: str, what: str, value: Any) -> None:
        os.write(self._journal, json.dumps([when, what, value]).encode() + b"\n")


async def _none_open() -> list[Any]:
    return []


def _say(word: str) -> None:
    sys.stdout.write(f"{word}\n")
    sys.stdout.flush()


def main() -> None:
    folder = Path(sys.argv[1])
    _say("ready")
    for line in sys.stdin:
        seed, seconds = line.split()
        child = os.fork()
        if child == 0:
            try:
                asyncio.run(Writer(folder, int(seed)).work())
            finally:
                os._exit(1)
        time.sleep(float(seconds))
        os.kill(child, signal.SIGKILL)
        _, status = os.waitpid(child, 0)
        _say("killed" if os.WIFSIGNALED(status) else "ended")


if __name__ == "__main__":
    main()
