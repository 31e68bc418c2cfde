"""Measure recall among 100,000 memories, without the embedding of the question."""

import asyncio
import itertools
import random
import tempfile
import time
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

import numpy as np

from agent_app.memory.facts import Memory
from agent_app.memory.vectors import Vectors
from agent_app.storage.store import Store
from bench.figures import Figure, percentile

MEMORIES = 100_000
PIECE = 2_000
MACHINES = 40
QUESTIONS = 200
WARM_UP = 10
DIMENSION = 384

_KINDS = ("fact", "episode")
_SYLLABLES = ("ba", "ko", "ri", "ten", "mu", "sal", "vo", "gi", "ler", "no", "fa", "du", "pe")
_GOAL = "≤ 10 ms"


class RandomVectors:
    """Replaces the embedder, whose time is not measured here."""

    name = "random"
    dimension = DIMENSION
    is_ready = True

    def __init__(self) -> None:
        self._random = np.random.default_rng(1)

    async def embed(self, texts: Sequence[str]) -> Vectors:
        made = self._random.standard_normal((len(texts), DIMENSION), dtype=np.float32)
        return made / np.linalg.norm(made, axis=1, keepdims=True)

    def status(self) -> dict[str, Any]:
        return {"state": "ready"}


def measure() -> list[Figure]:
    """Ask questions of eight words; the memories have twelve, with natural word frequencies."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        return asyncio.run(_measure(Path(folder)))


async def _measure(folder: Path) -> list[Figure]:
    embedder = RandomVectors()
    store = Store(folder / "agent.db")
    memory = Memory(store, embedder, folder / "memory")
    sentences = _Sentences()
    await memory.start()
    await _fill(memory, sentences)
    backend = memory.status()["index"]["backend"]
    cases: list[tuple[str, Collection[str] | None, str | None]] = [
        ("no filter", None, None),
        ("one kind", ["fact"], None),
        ("one machine", None, "node-1"),
        ("kind and machine", ["episode"], "node-2"),
    ]
    figures = [
        await _recall(memory, embedder, sentences, name, kinds, machine, str(backend))
        for name, kinds, machine in cases
    ]
    await memory.close()
    figures.append(await _start(store, embedder, folder / "memory"))
    store.close()
    return figures


async def _recall(
    memory: Memory,
    embedder: RandomVectors,
    sentences: _Sentences,
    name: str,
    kinds: Collection[str] | None,
    machine: str | None,
    backend: str,
) -> Figure:
    samples: list[float] = []
    for _ in range(WARM_UP + QUESTIONS):
        question = sentences.sentence(8)
        vectors = await embedder.embed([question])
        began = time.perf_counter()
        await memory.recall_near(vectors, question, kinds=kinds, machine=machine)
        samples.append((time.perf_counter() - began) * 1e3)
    kept = tuple(samples[WARM_UP:])
    note = f"{backend}, 95 % within {percentile(kept, 0.95):.1f} ms"
    return Figure(f"recall of {MEMORIES:,}, {name}", kept, "ms", _GOAL, 1, note)


async def _fill(memory: Memory, sentences: _Sentences) -> None:
    kinds = itertools.cycle(_KINDS)
    for start in range(0, MEMORIES, PIECE):
        await memory.add_many(
            [
                (next(kinds), sentences.sentence(12), "bench", f"node-{number % MACHINES}")
                for number in range(start, start + PIECE)
            ]
        )


async def _start(store: Store, embedder: RandomVectors, folder: Path) -> Figure:
    memory = Memory(store, embedder, folder)
    began = time.perf_counter()
    await memory.start()
    seconds = time.perf_counter() - began
    await memory.close()
    note = "builds the index from the database"
    return Figure("memory's start", (seconds,), "s", "", 1, note)


class _Sentences:
    """Random sentences whose words have natural frequencies (Zipf's law)."""

    def __init__(self) -> None:
        words = ["".join(parts) for parts in itertools.product(_SYLLABLES, repeat=4)]
        self._random = random.Random(1)
        self._random.shuffle(words)
        self._words = words[:20_000]
        self._weights = list(itertools.accumulate(1 / (at + 2) for at in range(len(self._words))))

    def sentence(self, length: int) -> str:
        return " ".join(self._random.choices(self._words, cum_weights=self._weights, k=length))
