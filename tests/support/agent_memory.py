"""What the tests of the agent's memory stand on."""

import asyncio
import hashlib
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import numpy as np

from agent_app.errors import NoEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.vectors import NumpyEngine, Vectors
from agent_app.storage.store import Store

DIMENSION = 64


class WordVectors:
    """A small stand-in for the language model: texts with the same words have near vectors."""

    name = "words"
    dimension = DIMENSION

    def __init__(self, *, works: bool = True) -> None:
        self.works = works
        self._loaded = False

    @property
    def is_ready(self) -> bool:
        return self.works and self._loaded

    async def embed(self, texts: Sequence[str]) -> Vectors:
        if not self.works:
            raise NoEmbedder("no model here")
        self._loaded = True
        return vectors(texts)

    def status(self) -> dict[str, Any]:
        return {"state": "ready" if self.works else "unavailable"}


def vectors(texts: Sequence[str]) -> Vectors:
    """The stand-in's vectors."""
    made = np.zeros((len(texts), DIMENSION), dtype=np.float32)
    for row, text in enumerate(texts):
        for word in text.lower().split():
            seed = int.from_bytes(hashlib.sha256(word.encode()).digest()[:8])
            made[row] += np.random.default_rng(seed).standard_normal(DIMENSION, np.float32)
    return made / np.maximum(np.linalg.norm(made, axis=1, keepdims=True), 1e-9)


@asynccontextmanager
async def memory_in(
    folder: Path, embedder: Any = None, *, numpy: bool = False
) -> AsyncIterator[Memory]:
    """A started memory on a store in `folder`, closed at the end."""
    store = Store(folder / "agent.db")
    engine = (lambda dimension: (NumpyEngine(dimension), "the test's wish")) if numpy else None
    memory = Memory(store, embedder or WordVectors(), folder / "memory", engine=engine)
    try:
        await memory.start()
        yield memory
    finally:
        await memory.close()
        store.close()


async def until(what: str, condition: Any, seconds: float = 20.0) -> None:
    """Wait until `condition()` holds."""
    deadline = asyncio.get_running_loop().time() + seconds
    while not condition():
        assert asyncio.get_running_loop().time() < deadline, f"no {what} within {seconds} s"
        await asyncio.sleep(0.02)


async def conversations_in(store: Store) -> list[str]:
    """The conversations' names, most recently active first."""
    query = "SELECT conversation FROM messages GROUP BY conversation ORDER BY max(id) DESC"
    return await store.run(lambda connection: [row[0] for row in connection.execute(query)])
