"""Converts the agent's database for an older version, and restores the omitted rows later.

Each script `schema/NAME.sql` is undone by `schema/down/NAME.sql`. That lists the rows which it
deletes or simplifies in the table `aside`: their table, their rowid, and the kind under which the
rollback's preview counts them (a message `self-rollback-aside-…`), or NULL. Those rows go into a
database of their own, in the folder `set-aside`. AUTOINCREMENT keeps their ids free meanwhile.

Such a file's name begins with the `user_version` of the database that it came from, so that its
rows never overwrite those of a database that was started anew.
"""

import json
import logging
import secrets
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from agent_app.storage.migrations import SCHEMA_DIR, applied, upgrade
from fleet.base.times.rules import Rule
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

ASIDE = "set-aside"
"""A folder beside the database."""
_BUSY_SECONDS = 60
_ASIDE_TABLE = "CREATE TEMP TABLE aside (subject TEXT NOT NULL, row INTEGER NOT NULL, kind TEXT)"
# Calls and their arguments differ between versions, so nothing that is under way is handed over.
_END_OPEN_WORK = """
    UPDATE approvals SET state = 'void', told = 1 WHERE state IN ('open', 'approved');
    DELETE FROM sign_in_links;
    DELETE FROM tasks;
    DELETE FROM threads;
"""

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class Downgraded:
    """Temporary copies: `present` as the database is, and `older` for the older version."""

    present: sqlite3.Connection
    older: sqlite3.Connection

    @property
    def set_aside(self) -> dict[str, int]:
        """How many things of each kind the older version cannot hold."""
        query = "SELECT kind, count(*) FROM aside WHERE kind NOT NULL GROUP BY kind ORDER BY kind"
        return dict(self.older.execute(query))

    def write(self, database: Path, folder: Path, name: str) -> None:
        """Replace `database` with the older copy, and save the omitted rows in `folder`.

        Idempotent.
        """
        identity = _identity(self.older) or 1 + secrets.randbelow(2**31 - 1)
        self.older.execute(f"PRAGMA user_version = {identity}")
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        for earlier in folder.glob(f"*-{name}.db"):
            earlier.unlink()
        if self.set_aside:
            atomic_write(folder / f"{identity}-{name}.db", self._rest(), 0o600)
        self.older.execute("VACUUM")  # leaves no trace of deleted rows
        atomic_write(database, self.older.serialize(), 0o600)

    def _rest(self) -> bytes:
        query = "SELECT subject, json_group_array(row) FROM aside GROUP BY subject"
        with closing(sqlite3.connect(":memory:", isolation_level=None)) as rest:
            upgrade(rest, Path(ASIDE), SCHEMA_DIR)
            rest.execute("CREATE TABLE aside_tables (name TEXT PRIMARY KEY) STRICT")
            for table, rows in self.older.execute(query):
                rest.execute("INSERT INTO aside_tables VALUES (?)", (table,))
                _copy_rows(self.present, rest, table, rows)
            return rest.serialize()


@contextmanager
def downgraded(database: Path, earlier: Path) -> Iterator[Downgraded]:
    """The database in the schema of its `earlier` copy. Neither changes, and the agent may run.

    Raises sqlite3.Error if one is damaged, and OSError if a script has no way back.
    """
    with closing(_read_only(earlier)) as connection:
        wanted = applied(connection)
    with closing(_temporary()) as present, closing(_temporary()) as older:
        with closing(_read_only(database)) as live:
            live.backup(present)
        if present.execute("PRAGMA quick_check(1)").fetchone() != ("ok",):
            raise sqlite3.DatabaseError("the file is damaged")
        if not wanted <= applied(present):
            raise sqlite3.DatabaseError("it is older than its copy")
        present.backup(older)
        older.create_function("cron_of", 4, _cron_of)
        older.execute(_ASIDE_TABLE)
        older.executescript(_END_OPEN_WORK)
        for name in sorted(applied(older) - wanted, reverse=True):
            older.executescript((SCHEMA_DIR / "down" / name).read_text(encoding="utf-8"))
            older.execute("DELETE FROM schema_scripts WHERE name = ?", (name,))
        yield Downgraded(present, older)


def take_back(connection: sqlite3.Connection, folder: Path, scripts: Path) -> None:
    """Import the rows that rollbacks set aside. A file that this version cannot read is kept."""
    for file in sorted(folder.glob(f"{_identity(connection)}-*.db")):
        try:
            with closing(_temporary()) as rest:
                with closing(_read_only(file)) as stored:
                    stored.backup(rest)
                upgrade(rest, file, scripts)
                with connection:
                    connection.execute("BEGIN IMMEDIATE")
                    connection.execute("PRAGMA defer_foreign_keys = ON")
                    for (table,) in rest.execute("SELECT name FROM aside_tables"):
                        _copy_rows(rest, connection, table)
        except (sqlite3.Error, SetupFailed) as error:
            log.warning("%s stays set aside: %s", file, error)
        else:
            file.unlink()


def _copy_rows(
    source: sqlite3.Connection, target: sqlite3.Connection, table: str, rowids: str | None = None
) -> None:
    """Copy a table's rows, or only `rowids` (a JSON array). Rows with the same key are replaced."""
    names = [name for (name,) in source.execute("SELECT name FROM pragma_table_info(?)", (table,))]
    (kind,) = source.execute("SELECT type FROM pragma_table_list(?)", (table,)).fetchone()
    if kind == "virtual":  # a search index has no other key
        names.append("rowid")
    columns, places = ", ".join(names), ", ".join("?" * len(names))
    chosen = ":rows IS NULL OR rowid IN (SELECT value FROM json_each(:rows))"
    rows = source.execute(f"SELECT {columns} FROM {table} WHERE {chosen}", {"rows": rowids})  # noqa: S608 - ours
    target.executemany(f"REPLACE INTO {table} ({columns}) VALUES ({places})", rows)  # noqa: S608 - ours


def _cron_of(rule: str, moved_to: str, due_at: float | None, zone: str) -> str | None:
    """The cron expression that matches a series after its next ring; None if none does. Pure."""
    if due_at is None:
        return None
    series, due = Rule.parse(rule), datetime.fromtimestamp(due_at, ZoneInfo(zone))
    moved = map(datetime.fromisoformat, json.loads(moved_to))
    if any(at.replace(tzinfo=at.tzinfo or due.tzinfo) > due for at in moved):
        return None
    local = due.replace(tzinfo=None)
    if (following := replace(series, start=min(series.start, local)).after(due)) is None:
        return None
    if following != series.after(due):  # it begins later, and one ring was moved before that
        return None
    return replace(series, skipped=tuple(at for at in series.skipped if at > local)).cron


def _identity(connection: sqlite3.Connection) -> int:
    return connection.execute("PRAGMA user_version").fetchone()[0]


def _read_only(path: Path) -> sqlite3.Connection:
    return sqlite3.connect(f"{path.absolute().as_uri()}?mode=ro", uri=True, timeout=_BUSY_SECONDS)


def _temporary() -> sqlite3.Connection:
    """Open a temporary database, which SQLite keeps in memory until it grows large."""
    return sqlite3.connect("", isolation_level=None)
