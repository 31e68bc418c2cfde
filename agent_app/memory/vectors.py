"""Exact nearest-neighbour search with FAISS, or with NumPy if FAISS cannot load."""

import importlib
import platform
from collections.abc import Sequence
from pathlib import Path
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
# Extra candidates, so that rounding rarely forces a full search.
_SPARE = 32
# A filter that lets more than this share through is applied after the search.
_BROAD = 0.2
# Half precision keeps 11 bits: the greatest error of an inner product of vectors of length 1.
_ROUNDING = 6e-4


class Engine(Protocol):
    """Stores unit vectors in rows 0 to n - 1; removal compacts the rows in order."""

    backend: Backend

    def add(self, vectors: Vectors) -> None: ...

    def remove(self, rows: Sequence[int]) -> None: ...

    def all(self) -> Vectors: ...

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

    def all(self) -> Vectors:
        return self._room[: self._count]

    def search(self, vector: Vectors, limit: int, allowed: Allowed | None) -> Hits:
        if allowed is None:
            rows = np.arange(self._count)
            scores = self._room[: self._count] @ vector
        else:
            rows = np.flatnonzero(allowed)
            # For fewer than half of the rows, selecting them first is cheaper.
            few = 2 * len(rows) < self._count
            scores = self._room[rows] @ vector if few else (self.all() @ vector)[rows]
        limit = min(limit, len(rows))
        if not limit:
            return []
        best = np.argpartition(-scores, limit - 1)[:limit]
        best = best[np.lexsort((rows[best], -scores[best]))]
        return [(int(rows[at]), float(scores[at])) for at in best]


class FaissEngine:
    """FAISS's flat index. Filters are bitmaps over its rows, so results stay exact.

    With `halved`, a half-precision copy is searched first, which halves the memory read, and its
    best rows are reranked exactly. If rounding could have hidden a better row, the full-precision
    index is searched.
    """

    backend: Backend = "faiss"

    def __init__(self, dimension: int, *, halved: bool) -> None:
        # Imported late: it crashes the interpreter on CPUs that lack its instructions.
        self._faiss: Any = importlib.import_module("faiss")
        # Use one thread: on busy cores, FAISS's threads spend five times as long waiting for each
        # other as searching.
        self._faiss.omp_set_num_threads(1)
        self._index: Any = self._faiss.IndexFlatIP(dimension)
        self._dimension = dimension
        self._half: Any = self._make_half() if halved else None

    def add(self, vectors: Vectors) -> None:
        contiguous = np.ascontiguousarray(vectors)
        self._index.add(contiguous)
        if self._half is not None:
            self._half.add(contiguous)

    def remove(self, rows: Sequence[int]) -> None:
        gone = np.asarray(rows, dtype=np.int64)
        self._index.remove_ids(gone)
        if self._half is not None:
            self._half.remove_ids(gone)

    def all(self) -> Vectors:
        count = self._index.ntotal
        if not count:
            return np.empty((0, self._dimension), np.float32)
        flat = self._faiss.rev_swig_ptr(self._index.get_xb(), count * self._dimension)
        return flat.reshape(count, self._dimension)

    def search(self, vector: Vectors, limit: int, allowed: Allowed | None) -> Hits:
        if not self._index.ntotal or limit < 1:
            return []
        if allowed is None:
            return self._search(vector, limit, limit, None, None)
        allowed_count = int(np.count_nonzero(allowed))
        if allowed_count > _BROAD * self._index.ntotal:
            # Filtering after the search is faster, if enough results remain.
            deeper = limit * self._index.ntotal // allowed_count * 2
            found = self._search(vector, limit, deeper, allowed, None)
            if len(found) == min(limit, allowed_count):
                return found
        selector = self._faiss.IDSelectorBitmap(np.packbits(allowed, bitorder="little"))
        parameters = self._faiss.SearchParameters(sel=selector)
        return self._search(vector, limit, limit, None, parameters)

    def _search(
        self,
        vector: Vectors,
        limit: int,
        deeper: int,
        allowed: Allowed | None,
        parameters: Any,
    ) -> Hits:
        """Fetch `deeper` hits, filter via `parameters` or afterwards, and keep the top `limit`."""
        query = vector.reshape(1, -1)
        if self._half is not None:
            wanted = min(2 * deeper + _SPARE, self._index.ntotal)
            rough = _hits(self._half.search(query, wanted, params=parameters))
            all_seen = len(rough) < wanted or wanted == self._index.ntotal
            least = -np.inf if all_seen or not rough else rough[-1][1] + _ROUNDING
            exact = self._ranked(vector, limit, _filtered(rough, allowed))
            if not exact or exact[-1][1] >= least:
                return exact
        wanted = min(deeper, self._index.ntotal)
        found = _hits(self._index.search(query, wanted, params=parameters)) if wanted else []
        return _filtered(found, allowed)[:limit]

    def _make_half(self) -> Any:
        half = self._faiss.ScalarQuantizer.QT_fp16
        made = self._faiss.IndexScalarQuantizer(
            self._dimension, half, self._faiss.METRIC_INNER_PRODUCT
        )
        made.train(np.zeros((1, self._dimension), np.float32))
        return made

    def _ranked(self, vector: Vectors, limit: int, rough: Hits) -> Hits:
        """Rerank the approximate hits by their exact inner products."""
        rows = np.array([row for row, _ in rough], dtype=np.int64)
        scores = self.all()[rows] @ vector
        best = np.lexsort((rows, -scores))[:limit]
        return [(int(rows[at]), float(scores[at])) for at in best]


def _hits(found: tuple[Any, Any]) -> Hits:
    """Convert a FAISS result to hits, dropping the -1 rows that pad a short result."""
    scores, rows = found
    pairs = zip(rows[0].tolist(), scores[0].tolist(), strict=True)
    return [(row, score) for row, score in pairs if row >= 0]


def _filtered(hits: Hits, allowed: Allowed | None) -> Hits:
    return hits if allowed is None else [hit for hit in hits if allowed[hit[0]]]


def converts_halves() -> bool:
    """Whether this CPU supports half precision natively (F16C, or any 64-bit ARM)."""
    if platform.machine() == "aarch64":
        return True
    try:
        return " f16c " in Path("/proc/cpuinfo").read_text(encoding="utf-8", errors="replace")
    except OSError:
        return False


def choose_engine(dimension: int, probe: Probe) -> tuple[Engine, str]:
    """Choose FAISS or NumPy, with the reason. The first call blocks for about a second."""
    verdict = probe.try_package(FAISS)
    if not verdict.ok:
        return NumpyEngine(dimension), verdict.why
    return FaissEngine(dimension, halved=converts_halves()), verdict.why
