"""Watches, reads and writes the rows of any table. Used inside the store's transactions."""
# ruff: noqa: S608 - the names of tables and columns come from the schema

import sqlite3
from collections.abc import Iterable
from typing import Any

from agent_app.undo.changes import Change, Row, merged
from agent_app.undo.recording import Work


class Tripwire:
    """Sees which rows a piece of work changes, through triggers that only this connection has."""

    def __init__(self) -> None:
        self._columns: dict[str, list[str]] = {}
        self._before: dict[tuple[str, int], Row | None] | None = None

    def install(self, db: sqlite3.Connection, tables: Iterable[str]) -> None:
        db.create_function("row_touched", -1, self._touched)
        for table in tables:
            self._columns[table] = columns_of(db, table)
            old = ", ".join(f"OLD.{column}" for column in self._columns[table])
            values = {"INSERT": "NEW.id", "UPDATE": f"OLD.id, {old}", "DELETE": f"OLD.id, {old}"}
            for event, known in values.items():
                db.execute(
                    f"CREATE TEMP TRIGGER IF NOT EXISTS {table}_{event} AFTER {event} ON {table} "
                    f"BEGIN SELECT row_touched('{table}', {known}); END"
                )

    def watch[T](self, db: sqlite3.Connection, work: Work[T]) -> tuple[T, list[Change]]:
        """The result of the work, and its changes."""
        touched: dict[tuple[str, int], Row | None] = {}
        self._before = touched
        try:
            result = work(db)
        finally:
            self._before = None
        return result, merged(
            Change(table, number, old, read(db, table, number))
            for (table, number), old in touched.items()
        )

    def _touched(self, table: str, number: int, *values: Any) -> None:
        if self._before is not None:
            old = dict(zip(self._columns[table], values, strict=True)) if values else None
            self._before.setdefault((table, number), old)


def columns_of(db: sqlite3.Connection, table: str) -> list[str]:
    return [row["name"] for row in db.execute("SELECT name FROM pragma_table_info(?)", [table])]


def read(db: sqlite3.Connection, table: str, number: int) -> Row | None:
    row = db.execute(f"SELECT * FROM {table} WHERE id = ?", [number]).fetchone()
    return row and dict(row)


def write(db: sqlite3.Connection, change: Change) -> None:
    """Give a row the state `after`."""
    if change.after is None:
        db.execute(f"DELETE FROM {change.table} WHERE id = ?", [change.id])
        return
    # An update of Muster may have dropped a column since.
    columns = [name for name in columns_of(db, change.table) if name in change.after]
    names, places = ", ".join(columns), ", ".join(f":{name}" for name in columns)
    db.execute(
        f"INSERT INTO {change.table} ({names}) VALUES ({places}) "
        f"ON CONFLICT (id) DO UPDATE SET ({names}) = ({places})",
        dict(change.after),
    )


def has_links(db: sqlite3.Connection, table: str) -> bool:
    """Whether a table's rows refer to other rows."""
    return bool(db.execute("SELECT 1 FROM pragma_foreign_key_list(?)", [table]).fetchall())


def has_broken_links(db: sqlite3.Connection, table: str) -> bool:
    return bool(db.execute("SELECT 1 FROM pragma_foreign_key_check(?)", [table]).fetchall())
