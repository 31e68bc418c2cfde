"""The vector index: a copy, in memory and on disk, of the embeddings in SQLite.

The index is only a cache. Its file records the model and the database state that it was built from,
and is rebuilt if it is missing, stale or damaged.
"""

import logging
import struct
import zlib
from collections.abc import Collection, Iterable, Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from agent_app.memory.vectors import Allowed, Engine, Vectors
from fleet.host.atomic_files import atomic_write
from fleet.models import Frozen

_log = logging.getLogger(__name__)

_MAGIC = b"muster-index-1\n"
_LENGTH = struct.Struct("<I")
_CRC = struct.Struct("<I")
_LONGEST_HEADER = 16 << 20


class Label(Frozen):
    """The attributes that a search can filter by."""

    kind: str
    machine: str | None


class State(Frozen):
    """Identifies the model and the database state that an index was built from.

    `changes` is the database's change counter. `count` and `total` (the number and the sum of the
    ids) distinguish two databases whose counters are equal.
    """

    model: str
    dimension: int
    changes: int
    count: int
    total: int


class _Header(Frozen):
    state: State
    labels: list[Label]


class Index:
    """Vectors with their memories' ids and labels. Not thread-safe."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._ids = np.empty(0, dtype=np.int64)
        self._codes = np.empty(0, dtype=np.int32)
        self._labels: dict[Label, int] = {}
        self._pending: list[tuple[NDArray[np.int64], NDArray[np.int32]]] = []

    @property
    def backend(self) -> str:
        return self._engine.backend

    def __len__(self) -> int:
        return len(self._ids) + sum(len(ids) for ids, _ in self._pending)

    def add(self, ids: Sequence[int], labels: Sequence[Label], vectors: Vectors) -> None:
        """Append memories that the index does not hold yet."""
        codes = [self._labels.setdefault(label, len(self._labels)) for label in labels]
        self._engine.add(vectors)
        self._pending.append((np.asarray(ids, np.int64), np.asarray(codes, np.int32)))

    def remove(self, ids: Iterable[int]) -> None:
        """Remove memories; unknown ids are ignored."""
        self._settle()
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
        self._settle()
        found = self._engine.search(vector, limit, self._allowed(kinds, machine))
        return [(int(self._ids[row]), score) for row, score in found]

    def save(self, path: Path, state: State) -> None:
        """Write the index file atomically. Raises OSError."""
        self._settle()
        header = _Header(state=state, labels=list(self._labels)).model_dump_json().encode()
        arrays = (self._ids, self._codes, np.ascontiguousarray(self._engine.all()))
        parts = [
            _MAGIC + _LENGTH.pack(len(header)) + header,
            *(array.data.cast("B") for array in arrays if array.size),
        ]
        crc = 0
        for part in parts:
            crc = zlib.crc32(part, crc)
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        atomic_write(path, [*parts, _CRC.pack(crc)], 0o600)

    def load(self, path: Path, state: State) -> bool:
        """Fill an empty index from its file; False if the file is missing, stale or damaged."""
        try:
            data = path.read_bytes()
        except OSError:
            return False
        try:
            header, ids, codes, vectors = _parse(data)
        except ValueError as error:
            _log.warning("the index file %s is damaged (%s) and will be made anew", path, error)
            return False
        if header.state != state:
            return False
        self._labels = {label: code for code, label in enumerate(header.labels)}
        self._engine.add(vectors)
        self._ids, self._codes = ids.copy(), codes.copy()
        return True

    def _settle(self) -> None:
        """Merge pending additions, once before a search instead of at each addition."""
        if self._pending:
            self._ids = np.concatenate([self._ids, *(ids for ids, _ in self._pending)])
            self._codes = np.concatenate([self._codes, *(codes for _, codes in self._pending)])
            self._pending.clear()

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


def remove_file(path: Path) -> None:
    """Delete an index file, so that erased memories do not remain on disk."""
    path.unlink(missing_ok=True)


def _parse(
    data: bytes,
) -> tuple[_Header, NDArray[np.int64], NDArray[np.int32], Vectors]:
    """Return the file's content. Raises ValueError if it is corrupt."""
    start = len(_MAGIC) + _LENGTH.size
    if len(data) < start + _CRC.size or not data.startswith(_MAGIC):
        raise ValueError("invalid file signature")
    view = memoryview(data)
    if zlib.crc32(view[: -_CRC.size]) != _CRC.unpack(view[-_CRC.size :])[0]:
        raise ValueError("checksum mismatch")
    (length,) = _LENGTH.unpack_from(data, len(_MAGIC))
    if length > _LONGEST_HEADER:
        raise ValueError("its header is too long")
    header = _Header.model_validate_json(data[start : start + length])
    count, dimension = header.state.count, header.state.dimension
    body = view[start + length : -_CRC.size]
    if len(body) != count * (8 + 4 + 4 * dimension):
        raise ValueError("the file's length does not match its header")
    ids = np.frombuffer(body[: 8 * count], dtype=np.int64)
    codes = np.frombuffer(body[8 * count : 12 * count], dtype=np.int32)
    vectors = np.frombuffer(body[12 * count :], dtype=np.float32).reshape(count, dimension)
    if len(codes) and not 0 <= codes.min() <= codes.max() < len(header.labels):
        raise ValueError("reference to an unknown label")
    return header, ids, codes, vectors
