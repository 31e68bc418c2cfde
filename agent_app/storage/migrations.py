"""Brings the agent's database to this version's schema, by the scripts in `agent_app/schema/`."""

import sqlite3
from pathlib import Path

from standalone.base.errors import SetupFailed

SCHEMA_DIR = Path(__file__).parents[1] / "schema"


def applied(connection: sqlite3.Connection) -> set[str]:
    """The names of the scripts that have made this database."""
    return {name for (name,) in connection.execute("SELECT name FROM schema_scripts")}


def upgrade(connection: sqlite3.Connection, path: Path, scripts: Path) -> None:
    """Apply the missing scripts. Raises SetupFailed if the database is newer than this code."""
    connection.execute("CREATE TABLE IF NOT EXISTS schema_scripts (name TEXT PRIMARY KEY) STRICT")
    done = applied(connection)
    known = sorted(scripts.glob("[0-9]*.sql"))
    unknown = done - {script.name for script in known}
    if unknown:
        raise SetupFailed(
            f"The agent's database {path} is newer than this Muster ({', '.join(unknown)}).",
            remedy="Use the version of Muster that created the database, or another MUSTER_HOME.",
        )
    for script in known:
        if script.name in done:
            continue
        text = script.read_text(encoding="utf-8")
        noted = f"INSERT INTO schema_scripts VALUES ('{script.name}')"  # noqa: S608 - ours
        connection.executescript(f"BEGIN IMMEDIATE; {text}; {noted}; COMMIT;")
