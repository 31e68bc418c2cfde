"""One part of a standby's copy: files as blocks in SQLite, named by their digests.

Only new blocks are written, and one transaction switches from one set of files to the next.
"""

from __future__ import annotations

import hashlib
import json
import os
import sqlite3
import stat
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path, PurePath
from typing import Any, NamedTuple

BLOCK_BYTES = 32 * 1024
_SCHEMA = """
PRAGMA journal_mode = WAL;
PRAGMA synchronous = NORMAL;
PRAGMA secure_delete = ON;
CREATE TABLE IF NOT EXISTS blocks (digest TEXT PRIMARY KEY, data BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS entries (name TEXT PRIMARY KEY, entry TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS label (id INTEGER PRIMARY KEY, label TEXT NOT NULL);
"""


class Entry(NamedTuple):
    """A file, a folder or a link. `mode` includes its type."""

    mode: int
    mtime: int = 0
    blocks: list[str] = []  # noqa: RUF012 - never changed
    link: str = ""


def digest_of(block: bytes) -> str:
    return hashlib.sha256(block).hexdigest()[:32]


@dataclass(frozen=True)
class CopyStore:
    """Stores the blocks and file entries of one part. Methods raise sqlite3.Error or OSError.

    Names are stored as JSON, since they may not be UTF-8.
    """

    _connection: sqlite3.Connection

    def label(self) -> dict[str, Any] | None:
        """The sender's metadata for the current files; None before the first transfer."""
        row = self._connection.execute("SELECT label FROM label").fetchone()
        return json.loads(row[0]) if row else None

    def missing(self, entries: Mapping[str, Entry]) -> list[str]:
        return sorted(_blocks_of(entries) - self._digests())

    def add(self, block: bytes) -> None:
        with self._connection as connection:
            connection.execute("REPLACE INTO blocks VALUES (?, ?)", (digest_of(block), block))

    def switch(self, entries: Mapping[str, Entry], label: Mapping[str, Any]) -> None:
        """Replace the stored files with `entries`, atomically and durably.

        Raises ValueError for an unsafe name or a missing block; the old files then stay.
        """
        if any(PurePath(name).is_absolute() or ".." in PurePath(name).parts for name in entries):
            raise ValueError("A name leads out of the copy.")
        rows = {(json.dumps(name), json.dumps(entry)) for name, entry in entries.items()}
        with self._connection as connection:
            connection.execute("BEGIN IMMEDIATE")
            if self.missing(entries):
                raise ValueError("A file has changed while it was sent.")
            before = set(connection.execute("SELECT name, entry FROM entries"))
            connection.executemany(
                "DELETE FROM entries WHERE (name, entry) = (?, ?)", before - rows
            )
            connection.executemany("INSERT INTO entries VALUES (?, ?)", rows - before)
            unused = [(each,) for each in self._digests() - _blocks_of(entries)]
            connection.executemany("DELETE FROM blocks WHERE digest = ?", unused)
            connection.execute("REPLACE INTO label VALUES (1, ?)", (json.dumps(label),))
        self._connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")

    def write_out(self, folder: Path) -> dict[str, Any] | None:
        """Create the files below a folder; return their label. Raises ValueError for damage."""
        with self._connection as connection:
            connection.execute("BEGIN")
            rows = connection.execute("SELECT name, entry FROM entries").fetchall()
            for name, entry in sorted((json.loads(n), Entry(*json.loads(e))) for n, e in rows):
                self._write(folder / name, entry)
            return self.label()

    def _write(self, path: Path, entry: Entry) -> None:
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        if stat.S_ISLNK(entry.mode):
            path.symlink_to(entry.link)
        elif stat.S_ISDIR(entry.mode):
            path.mkdir(exist_ok=True)
            path.chmod(entry.mode & 0o777 | 0o700)
        else:
            with path.open("xb") as file:
                file.writelines(map(self._block, entry.blocks))
            path.chmod(entry.mode & 0o777)
            os.utime(path, (entry.mtime, entry.mtime))

    def _block(self, digest: str) -> bytes:
        query = "SELECT data FROM blocks WHERE digest = ?"
        row = self._connection.execute(query, (digest,)).fetchone()
        if row is None or digest_of(row[0]) != digest:
            raise ValueError("The standby's copy is damaged.")
        return row[0]

    def _digests(self) -> set[str]:
        return {digest for (digest,) in self._connection.execute("SELECT digest FROM blocks")}


@contextmanager
def opened(file: Path) -> Iterator[CopyStore]:
    with closing(sqlite3.connect(file, timeout=60)) as connection:
        connection.executescript(_SCHEMA)
        yield CopyStore(connection)


def _blocks_of(entries: Mapping[str, Entry]) -> set[str]:
    return {digest for entry in entries.values() for digest in entry.blocks}
