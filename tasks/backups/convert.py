"""Load a SQLite database into PostgreSQL, as when a laptop's backup moves to a control node.

Both are first migrated to this Muster's schema, so that only rows need to be copied. SQLite's
values go through COPY as text, which PostgreSQL parses by the column's type.
"""

import os
import sqlite3
import sys
import tempfile
from collections.abc import Sequence
from contextlib import closing
from datetime import datetime
from pathlib import Path
from typing import Any

import psycopg
from psycopg.sql import SQL, Identifier, Literal
from sqlalchemy import URL

from clients import sqlite
from fleet.machines.registry.database import open_registry
from standalone.base.errors import BackupFailed
from standalone.base.failure_output import cause_in
from standalone.base.programs import captured
from standalone.base.redaction import Redactor
from tasks.backups import postgresql
from tasks.backups.databases import Database

_SECONDS = 3600
_COLUMNS = (
    "SELECT table_name, column_name, data_type, "
    "pg_get_serial_sequence(quote_ident(table_name), column_name) FROM information_schema.columns "
    "WHERE table_schema = 'public' AND table_name <> 'alembic_version'"
)
_FOREIGN_KEYS = (
    "SELECT relname, conname, pg_get_constraintdef(pg_constraint.oid) FROM pg_constraint "
    "JOIN pg_class ON pg_class.oid = conrelid "
    "WHERE contype = 'f' AND connamespace = 'public'::regnamespace"
)
_EPOCH = datetime.fromisoformat("1970-01-01")


def migrate(database: Database, copy: Path) -> None:
    """Give the live database and the SQLite copy the same schema. Raises MusterError."""
    driver = "sqlite" if database.name == "registry" else "sqlite+aiosqlite"
    for url in (database.url, URL.create(driver, database=str(copy))):
        if database.name == "registry":
            open_registry(url.render_as_string(hide_password=False)).close()
        else:
            _migrate_prefect(url)
    sqlite.verify(copy)


def load(url: URL, copy: Path, afterwards: Sequence[str], *, commit: bool) -> None:
    """Like `postgresql.load`, from a SQLite copy that `migrate` has prepared."""
    try:
        with (
            closing(sqlite3.connect(copy)) as source,
            closing(psycopg.connect(**postgresql.connection_of(url))) as target,
        ):
            _replace_rows(source, target)
            for statement in afterwards:
                target.execute(statement.encode())
            if commit:
                target.commit()
    except (psycopg.Error, sqlite3.Error) as error:
        # Only the first line: the others quote the row.
        raise BackupFailed(
            f"The backup's {copy.stem} database cannot be converted to PostgreSQL: "
            f"{str(error).partition(chr(10))[0]}",
            remedy="Check that PostgreSQL runs and has room, and that Muster's user owns the "
            "database.",
        ) from None


def _replace_rows(source: sqlite3.Connection, target: psycopg.Connection[Any]) -> None:
    target.execute("SET LOCAL TIME ZONE 'UTC'")  # SQLite's times are UTC, and have no zone
    columns = target.execute(_COLUMNS).fetchall()
    tables = sorted({table for table, *_ in columns})
    # Prefect's tables refer to each other in cycles, so no order of inserts would satisfy them.
    keys = target.execute(_FOREIGN_KEYS).fetchall()
    for table, name, _ in keys:
        drop = SQL("ALTER TABLE {} DROP CONSTRAINT {}")
        target.execute(drop.format(Identifier(table), Identifier(name)))
    target.execute(SQL("TRUNCATE {}").format(SQL(", ").join(map(Identifier, tables))))
    for table in tables:
        types = {column: kind for name, column, kind, _ in columns if name == table}
        _copy_table(source, target, table, types)
    for table, name, definition in keys:
        add = SQL("ALTER TABLE {} ADD CONSTRAINT {} {}")
        target.execute(add.format(Identifier(table), Identifier(name), SQL(definition)))
    for table, column, _, sequence in columns:
        if sequence:
            highest = SQL("SELECT max({}) FROM {}").format(Identifier(column), Identifier(table))
            ((last,),) = target.execute(highest).fetchall()
            # Unlike setval, this is rolled back with the transaction.
            restart = SQL("ALTER SEQUENCE {} RESTART WITH {}")
            target.execute(restart.format(SQL(sequence), Literal((last or 0) + 1)))


def _copy_table(
    source: sqlite3.Connection, target: psycopg.Connection[Any], table: str, types: dict[str, str]
) -> None:
    found = source.execute("SELECT name FROM pragma_table_info(?)", (table,))
    names = [name for (name,) in found if name in types]
    if not names:
        return
    parts = SQL(", ").join(map(Identifier, names)), Identifier(table)
    with target.cursor().copy(SQL("COPY {1} ({0}) FROM STDIN").format(*parts)) as writer:
        for row in source.execute(SQL("SELECT {} FROM {}").format(*parts).as_string()):
            writer.write_row([converted(v, types[n]) for n, v in zip(names, row, strict=True)])


def converted(value: object, kind: str) -> object:
    """A SQLite value for a PostgreSQL column of this type. Pure."""
    if not isinstance(value, str):
        return value
    if kind == "interval":  # SQLAlchemy stores it as a time after the epoch
        return datetime.fromisoformat(value) - _EPOCH
    # PostgreSQL stores no NUL, which a command's output may have.
    if kind == "jsonb":
        return "\\\\".join(part.replace("\\u0000", "\\ufffd") for part in value.split("\\\\"))
    return value.replace("\0", "\ufffd")


def _migrate_prefect(url: URL) -> None:
    inherited = {k: v for k, v in os.environ.items() if not k.startswith("PREFECT_")}
    with tempfile.TemporaryDirectory(prefix="muster-prefect-") as home:
        variables = {
            "PREFECT_HOME": home,
            "PREFECT_SERVER_DATABASE_CONNECTION_URL": url.render_as_string(hide_password=False),
        }
        done = captured(
            [sys.executable, "-P", "-m", "prefect", "server", "database", "upgrade", "--yes"],
            env=inherited | variables,
            cwd=home,
            timeout=_SECONDS,
        )
    if done.returncode:
        cause = cause_in(Redactor([str(url.password or "")])(done.stderr))
        raise BackupFailed(
            f"Prefect cannot migrate its database {url.database}: {cause}",
            remedy="Check that PostgreSQL runs. If the backup is from a newer Muster, update.",
        )
