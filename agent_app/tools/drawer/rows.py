"""The drawer's tables. Each function runs in the store's transaction."""

import json
import sqlite3
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime
from itertools import count, groupby
from pathlib import PurePath

import numpy as np

from agent_app.memory.vectors import Vectors
from agent_app.tools.drawer.letters import Letter, Passage
from agent_app.tools.drawer.words import searchable

_HALF = "<f2"


def letters(connection: sqlite3.Connection, ids: Sequence[int] | None = None) -> list[Letter]:
    """These letters, or all; the last kept first."""
    chosen = "" if ids is None else "WHERE id IN (SELECT value FROM json_each(?))"
    query = f"SELECT id, name, bytes, pages, dated, kept_at FROM letters {chosen} ORDER BY id DESC"  # noqa: S608 - ours
    return [Letter(**row) for row in connection.execute(query, [json.dumps(ids)] if chosen else [])]


def total(connection: sqlite3.Connection) -> int:
    return connection.execute("SELECT count(*) FROM letters").fetchone()[0]


def newest(connection: sqlite3.Connection) -> list[int]:
    """All letters' ids, newest first by the date in the letter."""
    query = "SELECT json_group_array(id) FROM (SELECT id FROM letters ORDER BY dated DESC, id DESC)"
    return json.loads(connection.execute(query).fetchone()[0])


def with_digest(connection: sqlite3.Connection, digest: str) -> Letter | None:
    ids = [row[0] for row in connection.execute("SELECT id FROM letters WHERE sha256=?", [digest])]
    return next(iter(letters(connection, ids)), None)


def digest_of(connection: sqlite3.Connection, letter: int) -> str | None:
    row = connection.execute("SELECT sha256 FROM letters WHERE id = ?", [letter]).fetchone()
    return row and row[0]


def insert(
    connection: sqlite3.Connection,
    name: str,
    file: tuple[str, int, int],
    dated: date | None,
    passages: Sequence[Passage],
) -> Letter:
    """Store a letter with its passages. `file` is its digest, size in bytes and page count.

    A name that is taken gets a number: "scan (2).pdf".
    """
    path, taken = PurePath(name), "SELECT 1 FROM letters WHERE name = ? COLLATE NOCASE"
    names = (f"{path.stem} ({n}){path.suffix}" if n > 1 else name for n in count(1))
    free = next(each for each in names if not connection.execute(taken, [each]).fetchone())
    [letter] = connection.execute(
        "INSERT INTO letters (name, sha256, bytes, pages, dated, kept_at)"
        " VALUES (?, ?, ?, ?, ?, ?) RETURNING id",
        (free, *file, dated and dated.isoformat(), datetime.now(UTC).isoformat()),
    ).fetchone()
    connection.executemany(
        "INSERT INTO letter_passages VALUES (?, ?, ?, ?, ?, ?, NULL)",
        [(letter, p.number, p.page, p.is_recognised, p.text, p.words) for p in passages],
    )
    words = dict.fromkeys("".join([searchable(free), *(p.words for p in passages)]).split())
    connection.execute(
        "INSERT INTO letter_words (rowid, words) VALUES (?, ?)", (letter, f" {' '.join(words)} ")
    )
    return letters(connection, [letter])[0]


def delete(connection: sqlite3.Connection, letter: int) -> None:
    connection.execute("PRAGMA secure_delete = ON")
    connection.execute("DELETE FROM letters WHERE id = ?", [letter])
    connection.execute("DELETE FROM letter_words WHERE rowid = ?", [letter])
    # Until its segments are merged, the index keeps a deleted letter's trigrams.
    connection.execute("INSERT INTO letter_words (letter_words) VALUES ('optimize')")


def having(connection: sqlite3.Connection, match: str) -> list[int]:
    query = "SELECT json_group_array(rowid) FROM letter_words WHERE letter_words MATCH ?"
    return json.loads(connection.execute(query, [match]).fetchone()[0])


def passages(connection: sqlite3.Connection, letter: int, model: str = "") -> list[Passage]:
    """A letter's passages, with their vectors if the embedding `model` made them."""
    found = connection.execute(
        "SELECT number, page, is_recognised, text, words, iif(embedded_by = ?, vector, NULL)"
        " FROM letter_passages JOIN letters ON id = letter WHERE letter = ? ORDER BY number",
        (model, letter),
    )
    return [
        Passage(number, page, bool(is_recognised), text, words, vector and _vector(vector))
        for number, page, is_recognised, text, words, vector in found
    ]


def not_embedded(connection: sqlite3.Connection, model: str) -> int | None:
    query = "SELECT max(id) FROM letters WHERE embedded_by IS NOT ?"
    return connection.execute(query, [model]).fetchone()[0]


def set_vectors(connection: sqlite3.Connection, letter: int, model: str, vectors: Vectors) -> None:
    connection.executemany(
        "UPDATE letter_passages SET vector = ? WHERE letter = ? AND number = ?",
        [(each.astype(_HALF).tobytes(), letter, at) for at, each in enumerate(vectors)],
    )
    connection.execute("UPDATE letters SET embedded_by = ? WHERE id = ?", (model, letter))


def page_vectors(
    connection: sqlite3.Connection, model: str, letter: int | None = None
) -> Iterator[tuple[int, Vectors]]:
    """Yield each page's letter id and the normalised sum of its passages' vectors."""
    found = connection.execute(
        "SELECT letter, page, vector FROM letters JOIN letter_passages ON id = letter"
        " WHERE embedded_by = ? AND id BETWEEN ? AND ? ORDER BY letter, number",
        (model, letter or 0, letter or 2**62),
    )
    for (number, _), page in groupby(found, key=lambda row: (row[0], row[1])):
        summed = np.sum([_vector(row[2]) for row in page], axis=0)
        yield number, summed / np.linalg.norm(summed)


def _vector(stored: bytes) -> Vectors:
    return np.frombuffer(stored, _HALF).astype(np.float32)
