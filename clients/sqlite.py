"""Copy, verify and change SQLite databases. Each function raises BackupFailed."""

import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

from standalone.base.errors import BackupFailed

_BUSY_SECONDS = 60


def files_of(database: Path) -> list[Path]:
    """The journals of a database, then its file. They belong together."""
    return [Path(f"{database}{end}") for end in ("-wal", "-shm", "-journal", "")]


def dump(database: Path, copy: Path, *, without: Sequence[str] = ()) -> None:
    """Write a consistent copy as one file, while others go on writing to the database.

    The copy has no trace of the rows of the tables `without`.
    """
    copy.touch(mode=0o600)
    with _opened(database) as source, closing(sqlite3.connect(copy)) as target:
        target.execute("PRAGMA synchronous = OFF")  # the copy is temporary
        source.backup(target)
        target.execute("PRAGMA journal_mode = DELETE")
        target.execute("PRAGMA secure_delete = ON")
        tables = {name for (name,) in target.execute("SELECT name FROM sqlite_schema")}
        with target:
            for table in tables.intersection(without):
                target.execute(f"DELETE FROM {table}")  # noqa: S608 - ours


def verify(copy: Path) -> None:
    """Read every page of a database."""
    with _opened(copy) as connection:
        (result,) = connection.execute("PRAGMA quick_check(1)").fetchone()
        if result != "ok":
            raise sqlite3.DatabaseError(result)


def execute(copy: Path, statements: Sequence[str]) -> None:
    """Run statements in one transaction."""
    with _opened(copy) as connection:
        connection.execute("PRAGMA foreign_keys = ON")
        with connection:
            for statement in statements:
                connection.execute(statement)


def tables(database: Path) -> set[str]:
    with _opened(database) as connection:
        return {name for (name,) in connection.execute("SELECT name FROM sqlite_schema")}


def values(database: Path, table: str) -> set[str]:
    """The contents of a table that has one column."""
    with _opened(database) as connection:
        return {row[0] for row in connection.execute(f"SELECT * FROM {table}")}  # noqa: S608 - ours


def rows(database: Path, table: str, columns: Sequence[str]) -> list[tuple[str | None, ...]]:
    """Some columns of a table, as text."""
    listed = ", ".join(f"CAST({each} AS TEXT)" for each in columns)
    with _opened(database) as connection:
        return connection.execute(f"SELECT {listed} FROM {table}").fetchall()  # noqa: S608 - ours


@contextmanager
def _opened(database: Path) -> Iterator[sqlite3.Connection]:
    try:
        uri = f"{database.as_uri()}?mode=rw"
        with closing(sqlite3.connect(uri, uri=True, timeout=_BUSY_SECONDS)) as connection:
            yield connection
    except sqlite3.Error as error:
        raise BackupFailed(
            f"The database {database} cannot be read or copied: {error}.",
            remedy="Check that the home's disk has room. If the database is damaged, restore an "
            "earlier backup: muster backup list",
        ) from error
