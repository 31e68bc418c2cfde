"""The SQL of long-term memory. Every function works inside a transaction of the store."""

import json
import sqlite3
from collections import Counter
from collections.abc import Collection, Iterator
from datetime import datetime
from typing import Any, NamedTuple

import numpy as np

from agent_app.errors import UnknownMemory
from agent_app.memory import text as texts
from agent_app.memory.frequencies import Frequencies
from agent_app.memory.index import Label
from agent_app.memory.vectors import Vectors
from fleet.base.frozen import Frozen
from standalone.base.errors import InvalidRequest

_CHUNK = 4_096


class Remembered(Frozen):
    """One memory, valid from `valid_from` until `valid_to` (None while it is current)."""

    id: int
    kind: str
    text: str
    source: str
    machine: str | None
    valid_from: datetime
    valid_to: datetime | None = None
    superseded_by: int | None = None


class NewMemory(NamedTuple):
    """A memory to store, with its vector if there is one."""

    kind: str
    text: str
    source: str
    machine: str | None
    vector: Vectors | None


def insert(connection: sqlite3.Connection, new: NewMemory, model: str | None, at: datetime) -> int:
    """Insert and index a memory; return its id."""
    cursor = connection.execute(
        "INSERT INTO memories (kind, text, source, machine, valid_from)"
        " VALUES (?, ?, ?, ?, ?) RETURNING id",
        (new.kind, new.text, new.source, new.machine, at.isoformat()),
    )
    number: int = cursor.fetchone()["id"]
    connection.execute("INSERT INTO memory_text (rowid, text) VALUES (?, ?)", (number, new.text))
    if new.vector is not None and model is not None:
        insert_vector(connection, number, model, new.vector)
    return number


def insert_vector(connection: sqlite3.Connection, number: int, model: str, vector: Vectors) -> bool:
    """Store a memory's vector; False if the memory is no longer valid or already has one."""
    done = connection.execute(
        "INSERT INTO embeddings (memory, model, dimension, vector)"
        " SELECT id, ?, ?, ? FROM memories WHERE id = ? AND valid_to IS NULL"
        " ON CONFLICT DO NOTHING",
        (model, len(vector), vector.astype("<f4").tobytes(), number),
    )
    return done.rowcount == 1


def get(connection: sqlite3.Connection, number: int) -> Remembered:
    """Return a memory by id. Raises UnknownMemory."""
    row = connection.execute("SELECT * FROM memories WHERE id = ?", (number,)).fetchone()
    if row is None:
        raise UnknownMemory(
            f"There is no memory {number}.", remedy="It may have been forgotten: list them again."
        )
    return _remembered(row)


def supersede(connection: sqlite3.Connection, old: int, new: int, at: datetime) -> None:
    """Replace `old` with `new`. The old memory stays as history and is no longer recalled."""
    connection.execute(
        "UPDATE memories SET valid_to = ?, superseded_by = ? WHERE id = ?",
        (at.isoformat(), new, old),
    )
    connection.execute("DELETE FROM embeddings WHERE memory = ?", (old,))
    connection.execute("DELETE FROM memory_text WHERE rowid = ?", (old,))


def require_valid(memory: Remembered) -> None:
    """Raises InvalidRequest if this memory has been replaced."""
    if memory.valid_to is not None:
        raise InvalidRequest(
            f"Memory {memory.id} was replaced by memory {memory.superseded_by}.",
            remedy="Change the newer memory instead.",
        )


def erase(connection: sqlite3.Connection, numbers: Collection[int]) -> list[Remembered]:
    """Delete memories and their earlier versions, with their index entries; return them.

    Deleted content is overwritten in the database file, and the text index is rewritten without
    it. Raises UnknownMemory.
    """
    for number in numbers:
        get(connection, number)
    connection.execute("PRAGMA secure_delete = ON")
    gone = [
        _remembered(row)
        for row in connection.execute(
            "WITH RECURSIVE gone (id) AS ("
            " SELECT value FROM json_each(?)"
            " UNION SELECT m.id FROM memories m JOIN gone ON m.superseded_by = gone.id"
            ") SELECT m.* FROM memories m JOIN gone ON m.id = gone.id",
            (json.dumps([*numbers]),),
        )
    ]
    for memory in gone:
        connection.execute("DELETE FROM embeddings WHERE memory = ?", (memory.id,))
        connection.execute("DELETE FROM memory_text WHERE rowid = ?", (memory.id,))
        connection.execute("DELETE FROM memories WHERE id = ?", (memory.id,))
    # The text index only marks rows as deleted until its segments are merged.
    connection.execute("INSERT INTO memory_text (memory_text) VALUES ('optimize')")
    return gone


def listing(
    connection: sqlite3.Connection,
    query: str | None,
    *,
    kind: str | None = None,
    machine: str | None = None,
    history: bool = False,
    limit: int = 50,
    offset: int = 0,
) -> list[Remembered]:
    """List memories, newest first. All words of `query` must match, as prefixes. Without a query,
    `history` includes replaced memories.
    """
    wanted, values = _narrowed([kind] if kind else None, machine)
    if not history:
        wanted.append("valid_to IS NULL")
    if found := texts.words(query or ""):
        wanted.append("id IN (SELECT rowid FROM memory_text WHERE memory_text MATCH ?)")
        values.append(texts.all_of(found))
    where = f"WHERE {' AND '.join(wanted)}" if wanted else ""
    rows = connection.execute(
        f"SELECT * FROM memories {where} ORDER BY id DESC LIMIT ? OFFSET ?",  # noqa: S608 - ours
        (*values, limit, offset),
    )
    return [_remembered(row) for row in rows]


def matches(
    connection: sqlite3.Connection,
    text: str,
    limit: int,
    kinds: Collection[str] | None,
    machine: str | None,
    frequencies: Frequencies,
) -> list[int]:
    """The ids of valid memories that share distinctive words with a text, best first."""
    found = texts.words(text)
    if not found:
        return []
    known, total = frequencies.of(connection, found)
    expression = texts.any_of(texts.significant_words(found, known, total))
    if not expression:
        return []
    wanted, values = _narrowed(kinds, machine)
    narrowed = "".join(f" AND {condition}" for condition in wanted)
    rows = connection.execute(
        "SELECT memory_text.rowid FROM memory_text"  # noqa: S608 - ours
        f" {'JOIN memories ON memories.id = memory_text.rowid' if wanted else ''}"
        f" WHERE memory_text MATCH ?{narrowed} ORDER BY rank LIMIT ?",
        (expression, *values, limit),
    )
    return [row[0] for row in rows]


def newest_facts(connection: sqlite3.Connection, limit: int, machine: str | None) -> dict[int, str]:
    """The texts of the newest valid facts that are filed under this machine, or none, by id."""
    rows = connection.execute(
        "SELECT id, text FROM memories WHERE valid_to IS NULL AND machine IS ? AND kind = 'fact'"
        " ORDER BY id DESC LIMIT ?",
        (machine, limit),
    )
    return dict(map(tuple, rows))


def valid(connection: sqlite3.Connection, numbers: Collection[int]) -> dict[int, Remembered]:
    """Fetch the given memories, keyed by id, omitting those that are no longer valid."""
    marks = ", ".join("?" * len(numbers))
    rows = connection.execute(
        f"SELECT * FROM memories WHERE id IN ({marks}) AND valid_to IS NULL",  # noqa: S608 - marks
        tuple(numbers),
    )
    return {row["id"]: _remembered(row) for row in rows}


def without_vector(connection: sqlite3.Connection, model: str, limit: int) -> list[Remembered]:
    """Valid memories that the model has not embedded yet, newest first."""
    rows = connection.execute(
        "SELECT * FROM memories m WHERE valid_to IS NULL AND NOT EXISTS"
        " (SELECT 1 FROM embeddings e WHERE e.memory = m.id AND e.model = ?)"
        " ORDER BY id DESC LIMIT ?",
        (model, limit),
    )
    return [_remembered(row) for row in rows]


def counts(connection: sqlite3.Connection) -> Counter[str]:
    """How many valid memories there are of each kind."""
    rows = connection.execute(
        "SELECT kind, count(*) AS count FROM memories WHERE valid_to IS NULL GROUP BY kind"
    )
    return Counter({row["kind"]: row["count"] for row in rows})


def changes(connection: sqlite3.Connection) -> int:
    """Return the number of embedding changes since the database was created."""
    return connection.execute("SELECT counter FROM memory_changes").fetchone()[0]


def vectors(
    connection: sqlite3.Connection, model: str, dimension: int
) -> Iterator[tuple[list[int], list[Label], Vectors]]:
    """All embeddings of the model, in batches."""
    cursor = connection.execute(
        "SELECT e.memory, m.kind, m.machine, e.vector FROM embeddings e"
        " JOIN memories m ON m.id = e.memory WHERE e.model = ? AND e.dimension = ?"
        " ORDER BY e.memory",
        (model, dimension),
    )
    labels: dict[tuple[str, str | None], Label] = {}
    while piece := cursor.fetchmany(_CHUNK):
        keys = [(row["kind"], row["machine"]) for row in piece]
        for kind, machine in set(keys) - labels.keys():
            labels[kind, machine] = Label(kind=kind, machine=machine)
        joined = b"".join(row["vector"] for row in piece)
        matrix = np.frombuffer(joined, dtype="<f4").reshape(len(piece), dimension)
        yield [row["memory"] for row in piece], [labels[key] for key in keys], matrix


def _narrowed(kinds: Collection[str] | None, machine: str | None) -> tuple[list[str], list[Any]]:
    """Build the SQL conditions and parameters that filter by kind and machine."""
    wanted: list[str] = []
    values: list[Any] = []
    if kinds is not None:
        wanted.append(f"kind IN ({', '.join('?' * len(kinds))})")
        values.extend(kinds)
    if machine is not None:
        wanted.append("machine = ?")
        values.append(machine)
    return wanted, values


def _remembered(row: sqlite3.Row) -> Remembered:
    return Remembered.model_validate(dict(row))
