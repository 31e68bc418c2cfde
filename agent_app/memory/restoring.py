"""Replace the database's memory with an archive's rows, in one transaction."""

import json
import sqlite3
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC
from typing import Any, Literal

import numpy as np
from pydantic import AwareDatetime, Field

from agent_app.errors import BadSnapshot
from agent_app.events import storable_value
from agent_app.memory import archive as archives
from agent_app.records import Role
from fleet.base.frozen import Frozen
from fleet.base.plain_text import storable

_LARGEST_ID = 1 << 53
_MOST_DIMENSIONS = 16_384
_LENGTH_TOLERANCE = 1e-3


class MessageRow(Frozen):
    id: int = Field(ge=1, le=_LARGEST_ID)
    conversation: str
    turn: str
    role: Role
    text: str
    meta: dict[str, Any]
    at: AwareDatetime


class SummaryRow(Frozen):
    conversation: str
    upto: int = Field(ge=0, le=_LARGEST_ID)
    text: str
    at: AwareDatetime


class MemoryRow(Frozen):
    id: int = Field(ge=1, le=_LARGEST_ID)
    kind: Literal["fact", "episode"]
    text: str = Field(min_length=1)
    source: str
    machine: str | None
    valid_from: AwareDatetime
    valid_to: AwareDatetime | None
    superseded_by: int | None


class EmbeddingRow(Frozen):
    memory: int
    model: str
    dimension: int = Field(ge=1, le=_MOST_DIMENSIONS)


@dataclass(frozen=True)
class Content:
    """An archive's rows, validated and ready to insert."""

    messages: list[tuple[Any, ...]]
    summaries: list[tuple[Any, ...]]
    memories: list[tuple[Any, ...]]
    embeddings: list[tuple[Any, ...]]


def read(archive: zipfile.ZipFile) -> Content:
    """Read all rows of an archive; blocking. Raises BadSnapshot at the first invalid row."""
    return Content(
        messages=[
            (
                row.id,
                storable(row.conversation),
                storable(row.turn),
                row.role.value,
                storable(row.text),
                json.dumps(storable_value(row.meta)),
                row.at.astimezone(UTC).isoformat(),
            )
            for row in archives.read_rows(archive, archives.MESSAGES, MessageRow)
        ],
        summaries=[
            (
                storable(row.conversation),
                row.upto,
                storable(row.text),
                row.at.astimezone(UTC).isoformat(),
            )
            for row in archives.read_rows(archive, archives.SUMMARIES, SummaryRow)
        ],
        memories=[
            (
                row.id,
                row.kind,
                storable(row.text),
                storable(row.source),
                None if row.machine is None else storable(row.machine),
                row.valid_from.astimezone(UTC).isoformat(),
                row.valid_to and row.valid_to.astimezone(UTC).isoformat(),
                row.superseded_by,
            )
            for row in archives.read_rows(archive, archives.MEMORIES, MemoryRow)
        ],
        embeddings=list(_embeddings(archive)),
    )


def restore(connection: sqlite3.Connection, content: Content) -> None:
    """Replace all conversations and memories. Raises BadSnapshot, which rolls back the enclosing
    transaction.
    """
    for table in ("messages", "summaries", "threads", "embeddings", "memory_text", "memories"):
        connection.execute(f"DELETE FROM {table}")  # noqa: S608 - ours
    try:
        _insert(connection, content)
    except sqlite3.IntegrityError as error:
        raise BadSnapshot(f"The archive's rows contradict each other: {error}") from error
    if connection.execute("PRAGMA foreign_key_check (memories)").fetchone() is not None:
        raise BadSnapshot(
            "A memory in the archive is superseded by a memory that the archive lacks."
        )
    vectors_of_history = connection.execute(
        "SELECT 1 FROM embeddings e JOIN memories m ON m.id = e.memory"
        " WHERE m.valid_to IS NOT NULL LIMIT 1"
    )
    if vectors_of_history.fetchone() is not None:
        raise BadSnapshot("The archive has a vector for a superseded memory.")


def _insert(connection: sqlite3.Connection, content: Content) -> None:
    connection.executemany(
        "INSERT INTO messages (id, conversation, turn, role, text, meta, at)"
        " VALUES (?, ?, ?, ?, ?, ?, ?)",
        content.messages,
    )
    connection.executemany(
        "INSERT INTO summaries (conversation, upto, text, at) VALUES (?, ?, ?, ?)",
        content.summaries,
    )
    connection.executemany(
        "INSERT INTO memories"
        " (id, kind, text, source, machine, valid_from, valid_to, superseded_by)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        content.memories,
    )
    connection.execute(
        "INSERT INTO memory_text (rowid, text) SELECT id, text FROM memories WHERE valid_to IS NULL"
    )
    connection.executemany(
        "INSERT INTO embeddings (memory, model, dimension, vector) VALUES (?, ?, ?, ?)",
        content.embeddings,
    )


def _embeddings(archive: zipfile.ZipFile) -> Iterator[tuple[Any, ...]]:
    with archive.open(archives.VECTORS) as vectors:
        for row in archives.read_rows(archive, archives.EMBEDDINGS, EmbeddingRow):
            vector = archives.read_vector(vectors, row.dimension)
            length = float(np.linalg.norm(np.frombuffer(vector, dtype="<f4")))
            if not abs(length - 1) < _LENGTH_TOLERANCE:
                raise BadSnapshot(f"The vector of memory {row.memory} is not of length 1.")
            yield row.memory, row.model, row.dimension, vector
        if vectors.read(1):
            raise BadSnapshot(f"{archives.VECTORS} has extra data after the last vector.")
