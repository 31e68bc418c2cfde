"""Embeddings of texts that ship with Muster, cached on disk for each model."""

import asyncio
import hashlib
import io
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import numpy as np

from agent_app.memory.embedder import Embedder
from agent_app.memory.vectors import Vectors
from standalone.base.atomic_files import atomic_write


async def cached_vectors(
    embedder: Embedder, folder: Path, texts: Sequence[str], *, batch: int
) -> Vectors:
    """The texts' embeddings. Only those that the cache lacks are computed. Raises NoEmbedder.

    Other users of the embedder wait for at most one batch.
    """
    path = folder / f"{hashlib.sha256(embedder.name.encode()).hexdigest()[:16]}.npy"
    known = await asyncio.to_thread(_read, path)
    missing = [text for text in texts if text not in known]
    for start in range(0, len(missing), batch):
        part = missing[start : start + batch]
        known.update(zip(part, await embedder.embed(part), strict=True))
    vectors = np.stack([known[text] for text in texts])
    if missing:
        with suppress(OSError):  # a read-only cache only costs time
            await asyncio.to_thread(_write, path, texts, vectors)
    return vectors


def _read(path: Path) -> dict[str, Vectors]:
    try:
        with path.open("rb") as file:
            return dict(zip(np.load(file).tolist(), np.load(file), strict=True))
    except OSError, ValueError, EOFError:
        return {}


def _write(path: Path, texts: Sequence[str], vectors: Vectors) -> None:
    buffer = io.BytesIO()
    np.save(buffer, np.array(texts))
    np.save(buffer, vectors)
    path.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(path, buffer.getvalue(), mode=0o600)
