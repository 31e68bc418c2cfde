"""Exact nearest-neighbour search with FAISS, or with NumPy if FAISS cannot load."""

import importlib
from collections.abc import Sequence
from typing import Any, Literal, Protocol

import numpy as np
from numpy.typing import NDArray

from agent_app.memory.probe import Package, Probe

Vectors = NDArray[np.float32]
Allowed = NDArray[np.bool_]
Hits = list[tuple[int, float]]
"""Rows and their inner products, best first."""
Backend = Literal["faiss", "numpy"]

FAISS = Package(
    distribution="faiss-cpu",
    code=(
        "import numpy, faiss\n"
        "index = faiss.IndexFlatIP(8)\n"
        "index.add(numpy.ones((64, 8), 'float32'))\n"
        "index.search(numpy.ones((1, 8), 'float32'), 3)"
    ),
)
_FIRST_ROWS = 1024


class Engine(Protocol):
    """Stores unit vectors in rows 0 to n - 1; removal compacts the rows in order."""

    backend: Backend

    def add(self, vectors: Vectors) -> None: ...

    def remove(self, rows: Sequence[int]) -> None: ...

    def search(self, vector: Vectors, limit: int, allowed: Allowed | None) -> Hits:
        """Return the rows nearest to a unit vector, restricted to `allowed` if given."""
        ...


class NumpyEngine:
    """The same results as FAISS from one matrix product, on any CPU."""

    backend: Backend = "numpy"

    def __init__(self, dimension: int) -> None:
        self._room = np.empty((_FIRST_ROWS, dimension), dtype=np.float32)
        self._count = 0

    def add(self, vectors: Vectors) -> None:
        needed = self._count + len(vectors)
        if needed > len(self._room):
            grown = np.empty((max(needed, 2 * len(self._room)), self._room.shape[1]), np.float32)
            grown[: self._count] = self._room[: self._count]
            self._room = grown
        self._room[self._count : needed] = vectors
        self._count = needed

    def remove(self, rows: Sequence[int]) -> None:
        kept = np.delete(self._room[: self._count], rows, axis=0)
        self._room = kept if len(kept) else np.empty_like(self._room[:_FIRST_ROWS])
        self._count = len(kept)

    def search(self, vector: Vectors, limit: int, allowed: Allowed | None) -> Hits:
        vectors = self._room[: self._count]
        rows = np.arange(self._count) if allowed is None else np.flatnonzero(allowed)
        # For fewer than half of the rows, selecting them first is cheaper.
        few = 2 * len(rows) < self._count
        scores = vectors[rows] @ vector if few else (vectors @ vector)[rows]
        limit = min(limit, len(rows))
        if not limit:
            return []
        best = np.argpartition(-scores, limit - 1)[:limit]
        best = best[np.lexsort((rows[best], -scores[best]))]
        return [(int(rows[at]), float(scores[at])) for at in best]


class FaissEngine:
    """FAISS's flat index. Filters are bitmaps over its rows, so results stay exact."""

    backend: Backend = "faiss"

    def __init__(self, dimension: int) -> None:
        # Imported late: it crashes the interpreter on CPUs that lack its instructions.
        self._faiss: Any = importlib.import_module("faiss")
        # Use one thread: on busy cores, FAISS's threads spend five times as long waiting for each
        # other as searching.
        self._faiss.omp_set_num_threads(1)
        self._index: Any = self._faiss.IndexFlatIP(dimension)

    def add(self, vectors: Vectors) -> None:
        self._index.add(np.ascontiguousarray(vectors))

    def remove(self, rows: Sequence[int]) -> None:
        self._index.remove_ids(np.asarray(rows, dtype=np.int64))

    def search(self, vector: Vectors, limit: int, allowed: Allowed | None) -> Hits:
        if not self._index.ntotal or limit < 1:
            return []
        parameters = None
        if allowed is not None:
            selector = self._faiss.IDSelectorBitmap(np.packbits(allowed, bitorder="little"))
            parameters = self._faiss.SearchParameters(sel=selector)
        limit = min(limit, self._index.ntotal)
        [scores], [rows] = self._index.search(vector.reshape(1, -1), limit, params=parameters)
        # FAISS pads a short result with row -1.
        return [hit for hit in zip(rows.tolist(), scores.tolist(), strict=True) if hit[0] >= 0]


def choose_engine(dimension: int, probe: Probe) -> tuple[Engine, str]:
    """Choose FAISS or NumPy, with the reason. The first call blocks for about a second."""
    verdict = probe.try_package(FAISS)
    if not verdict.ok:
        return NumpyEngine(dimension), verdict.why
    return FaissEngine(dimension), verdict.why
