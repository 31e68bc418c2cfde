"""The vector index: a copy in memory of the embeddings in SQLite, built at each start."""

from collections.abc import Collection, Iterable, Sequence

import numpy as np

from agent_app.memory.vectors import Allowed, Engine, Vectors
from fleet.base.frozen import Frozen


class Label(Frozen):
    """The attributes that a search can filter by."""

    kind: str
    machine: str | None


class Index:
    """Vectors with their memories' ids and labels. Not thread-safe."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._ids = np.empty(0, dtype=np.int64)
        self._codes = np.empty(0, dtype=np.int32)
        self._labels: dict[Label, int] = {}

    @property
    def backend(self) -> str:
        return self._engine.backend

    def __len__(self) -> int:
        return len(self._ids)

    def add(self, ids: Sequence[int], labels: Sequence[Label], vectors: Vectors) -> None:
        """Append memories that the index does not hold yet."""
        codes = [self._labels.setdefault(label, len(self._labels)) for label in labels]
        self._engine.add(vectors)
        self._ids = np.concatenate([self._ids, np.asarray(ids, np.int64)])
        self._codes = np.concatenate([self._codes, np.asarray(codes, np.int32)])

    def remove(self, ids: Iterable[int]) -> None:
        """Remove memories; unknown ids are ignored."""
        rows = np.flatnonzero(np.isin(self._ids, list(ids)))
        if len(rows):
            self._engine.remove(rows.tolist())
            self._ids = np.delete(self._ids, rows)
            self._codes = np.delete(self._codes, rows)

    def search(
        self,
        vector: Vectors,
        limit: int,
        *,
        kinds: Collection[str] | None = None,
        machine: str | None = None,
    ) -> list[tuple[int, float]]:
        """Return the memories with the highest inner product as (id, product), best first.

        The search is exact, even when filtered by kind or machine.
        """
        found = self._engine.search(vector, limit, self._allowed(kinds, machine))
        return [(int(self._ids[row]), score) for row, score in found]

    def _allowed(self, kinds: Collection[str] | None, machine: str | None) -> Allowed | None:
        if kinds is None and machine is None:
            return None
        codes = [
            code
            for label, code in self._labels.items()
            if (kinds is None or label.kind in kinds)
            and (machine is None or label.machine == machine)
        ]
        wanted = np.zeros(len(self._labels), dtype=np.bool_)
        wanted[codes] = True
        return wanted[self._codes]
