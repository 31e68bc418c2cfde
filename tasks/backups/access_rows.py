"""Carry the columns that grant access from a later state into a backup's copies of the databases.

A SQLite copy is changed at once. A PostgreSQL dump cannot be, so its statements wait beside it.
"""

import json
import os
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

from clients import sqlite
from fleet.home.settings import Settings
from fleet.home.state.tables import TABLES, Access, access_tables
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed
from tasks.backups import postgresql
from tasks.backups.databases import copy_path, databases_of

Row = tuple[str | None, ...]
Reader = Callable[[str, Sequence[str]], list[Row]]
"""Returns some columns of a table. Raises BackupFailed if they are missing or unreadable."""
_KEYED = [name for name in TABLES if any(each.key for each in access_tables(name).values())]
DUMPS = [f"/databases/{name}.*" for name in _KEYED]
"""What `take_from_backup` reads of a backup."""


def take_from_home(folder: Path, settings: Settings) -> None:
    for each in databases_of(settings):
        if each.files:
            _take(folder, each.name, partial(sqlite.rows, each.files[-1]))
        else:
            _take(folder, each.name, partial(postgresql.rows, each.url))


def take_from_backup(folder: Path, later: Path) -> bool:
    """Take the rows of the unpacked backup `later`. Returns whether it had them all."""
    taken = [_take(folder, name, _reader_of(later, name)) for name in _KEYED]
    return all(taken)


def end_sessions(folder: Path) -> None:
    """Empty the tables whose rows are sessions."""
    for name in TABLES:
        _take(folder, name, lambda _table, _columns: [])


def pending(folder: Path, name: str) -> list[str]:
    """The statements to run after loading a backup's dump of this database."""
    path = _pending_path(folder, name)
    return json.loads(path.read_bytes()) if path.exists() else []


def statements(table: str, access: Access, later: Sequence[Row]) -> list[str]:
    """The SQL that gives a table these rows, which begin with the key if there is one. Pure."""
    quoted = [[_literal(value) for value in row] for row in later]
    if access.key is None:
        insert = f"INSERT INTO {table} ({', '.join(access.columns)}) VALUES"
        return [f"DELETE FROM {table}", *(f"{insert} ({', '.join(row)})" for row in quoted)]  # noqa: S608 - ours
    return [
        f"UPDATE {table} SET {column} = {value} WHERE {access.key} = {key}"  # noqa: S608 - quoted
        for key, *values in quoted
        for column, value in zip(access.columns, values, strict=True)
    ]


def _literal(value: str | None) -> str:
    return "NULL" if value is None else "'" + value.replace("'", "''") + "'"


def _take(folder: Path, name: str, later: Reader) -> bool:
    """Returns whether `later` was readable. An old backup may lack a table, and then needs none."""
    found, is_whole = list[str](), True
    for table, access in access_tables(name).items():
        columns = (access.key, *access.columns) if access.key else access.columns
        try:
            rows = later(table, columns)
        except BackupFailed:
            is_whole = False
            continue
        with suppress(BackupFailed):
            keys = {row[0] for row in _reader_of(folder, name)(table, columns)}
            found += statements(table, access, [x for x in rows if x[0] in keys or not access.key])
    if found and (copy := copy_path(folder, name, "sqlite")).exists():
        before = copy.stat()
        sqlite.execute(copy, found)
        os.utime(copy, ns=(before.st_atime_ns, before.st_mtime_ns))  # a rollback dates it by this
    elif found:
        atomic_write(_pending_path(folder, name), json.dumps(pending(folder, name) + found), 0o600)
    return is_whole


def _reader_of(backup: Path, name: str) -> Reader:
    if (dump := copy_path(backup, name, "postgresql")).exists():
        return partial(postgresql.dumped_rows, dump)
    return partial(sqlite.rows, copy_path(backup, name, "sqlite"))


def _pending_path(folder: Path, name: str) -> Path:
    return folder / "databases" / f"{name}-access.json"
