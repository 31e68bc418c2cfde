"""Keeps messages in memory while the disk is full, so that the agent still answers and rings.

They are stored with the first message for which there is room again, and lost if the agent stops
before that. The view `all_messages` has both kinds.
"""

import sqlite3
from collections.abc import Sequence

from agent_app.storage.store import Store, Values, unless_the_disk_is_full

_COLUMNS = "conversation, turn, role, text, meta, at"
_INSERT = f"INSERT INTO messages ({_COLUMNS}) VALUES (?, ?, ?, ?, ?, ?) RETURNING id"  # noqa: S608
_LAST_ID = """
    SELECT coalesce(max(id), 0) FROM (
        SELECT id FROM unsaved
        UNION ALL SELECT seq FROM main.sqlite_sequence WHERE name = 'messages'
    )
"""
_KEEP = f"""
    INSERT INTO unsaved (id, {_COLUMNS}) VALUES (({_LAST_ID}) + 1, ?, ?, ?, ?, ?, ?) RETURNING id
"""  # noqa: S608 - ours


async def insert(store: Store, row: Sequence[str]) -> int:
    """Add a message, and return its id."""

    def write(connection: sqlite3.Connection) -> int:
        select(connection, "INSERT OR IGNORE INTO messages SELECT * FROM unsaved ORDER BY id")
        connection.execute("DELETE FROM unsaved")
        return select(connection, _INSERT, row)[0]["id"]

    with unless_the_disk_is_full():
        return await store.run(write, shares=True)
    return await store.run(lambda connection: select(connection, _KEEP, row)[0]["id"])


def select(connection: sqlite3.Connection, query: str, values: Values = ()) -> list[sqlite3.Row]:
    """Run a statement that may use `unsaved` and `all_messages`."""
    connection.execute("CREATE TEMP TABLE IF NOT EXISTS unsaved AS SELECT * FROM messages LIMIT 0")
    connection.execute(
        "CREATE TEMP VIEW IF NOT EXISTS all_messages AS "
        "SELECT * FROM messages UNION ALL SELECT * FROM unsaved"
    )
    return connection.execute(query, values).fetchall()
