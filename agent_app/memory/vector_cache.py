"""Embeddings of texts that ship with Muster, cached on disk for each model."""

import asyncio
import hashlib
import io
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

import numpy as np

from agent_app.memory.embedder import Embedder
from agent_app.memory.vectors import Vectors
from standalone.base.atomic_files import atomic_write

_SAVE_SECONDS = 5.0


class VectorCache:
    """The embeddings of `texts`. Several processes may fill the same cache.

    Other users of the embedder wait for at most one batch.
    """

    def __init__(
        self, embedder: Embedder, folder: Path, texts: Sequence[str], *, batch: int
    ) -> None:
        self._embedder, self._texts, self._batch = embedder, texts, batch
        self._path = folder / f"{hashlib.sha256(embedder.name.encode()).hexdigest()[:16]}.npy"
        self._known: dict[str, Vectors] = {}

    async def whole(self) -> Vectors:
        """A row for each text. Raises NoEmbedder."""
        known = await self.including(self._texts)
        return np.stack([known[text] for text in self._texts])

    async def including(self, needed: Sequence[str]) -> Mapping[str, Vectors]:
        """All embeddings so far, after computing those of `needed`. Raises NoEmbedder."""
        if self._missing(self._texts):
            await self._load()
        due = time.monotonic() + _SAVE_SECONDS
        while part := self._missing(needed)[: self._batch]:
            vectors = await self._embedder.embed(part)
            self._known.update(zip(part, vectors, strict=True))
            if time.monotonic() >= due or not self._missing(needed):
                await self._save()
                due = time.monotonic() + _SAVE_SECONDS
        return self._known

    def _missing(self, texts: Sequence[str]) -> list[str]:
        return [text for text in texts if text not in self._known]

    async def _load(self) -> None:
        stored = await asyncio.to_thread(_read, self._path)
        self._known.update({text: stored[text] for text in self._texts if text in stored})

    async def _save(self) -> None:
        await self._load()
        with suppress(OSError):  # a read-only cache only costs time
            await asyncio.to_thread(_write, self._path, dict(self._known))


def _read(path: Path) -> dict[str, Vectors]:
    try:
        with path.open("rb") as file:
            return dict(zip(np.load(file).tolist(), np.load(file), strict=True))
    except OSError, ValueError, EOFError:
        return {}


def _write(path: Path, vectors: Mapping[str, Vectors]) -> None:
    buffer = io.BytesIO()
    np.save(buffer, np.array([*vectors]))
    np.save(buffer, np.stack([*vectors.values()]))
    path.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(path, buffer.getvalue(), mode=0o600)
