"""The SQL of the table `journal`. Every function works inside a transaction of the store."""

import json
import sqlite3
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import NamedTuple

from agent_app.undo.changes import Change, merged


class Step(NamedTuple):
    """All changes of one request. `asker` is the requester of its key."""

    asker: str
    request: str


class Recorded(NamedTuple):
    """A step, or the part of it that somebody may undo. `number` is that of its first entry."""

    step: Step
    number: int
    at: datetime
    changes: list[Change]


def add(db: sqlite3.Connection, step: Step, at: datetime, changes: Sequence[Change]) -> None:
    db.executemany(
        "INSERT INTO journal (asker, request, at, subject, row, before, after) "
        "VALUES (?, ?, ?, ?, ?, nullif(?, 'null'), nullif(?, 'null'))",
        [
            (*step, at.timestamp(), *c.key, json.dumps(c.before), json.dumps(c.after))
            for c in changes
        ],
    )


def changes_of(db: sqlite3.Connection, step: Step) -> list[Change]:
    rows = db.execute(
        "SELECT subject, row, coalesce(before, 'null'), coalesce(after, 'null') FROM journal "
        "WHERE asker = ? AND request = ? ORDER BY id",
        step,
    )
    return merged(Change(table, n, json.loads(old), json.loads(new)) for table, n, old, new in rows)


def recent(db: sqlite3.Connection, since: datetime) -> Iterator[Recorded]:
    """The steps that began after a time and changed something, newest first."""
    steps = db.execute(
        "SELECT asker, request, min(id), max(at) FROM journal GROUP BY asker, request "
        "HAVING min(at) > ? ORDER BY max(id) DESC",
        [since.timestamp()],
    )
    for asker, request, number, at in steps.fetchall():
        if changes := changes_of(db, step := Step(asker, request)):
            yield Recorded(step, number, datetime.fromtimestamp(at, UTC), changes)


def touched_later(db: sqlite3.Connection, step: Step) -> set[tuple[str, int]]:
    """The rows of a step that another one has changed since."""
    rows = db.execute(
        "SELECT subject, row FROM journal own JOIN journal later USING (subject, row) "
        "WHERE own.asker = ? AND own.request = ? AND later.id > own.id "
        "AND (later.asker, later.request) != (own.asker, own.request)",
        step,
    )
    return {(table, number) for table, number in rows}


def move(db: sqlite3.Connection, old: Step, new: Step) -> None:
    query = "UPDATE journal SET asker = ?, request = ? WHERE asker = ? AND request = ?"
    db.execute(query, [*new, *old])


def remove(db: sqlite3.Connection, undone: Recorded) -> None:
    db.executemany(
        "DELETE FROM journal WHERE asker = ? AND request = ? AND subject = ? AND row = ?",
        [(*undone.step, *each.key) for each in undone.changes],
    )


def expire(db: sqlite3.Connection, until: datetime) -> bool:
    """Delete the steps that began by a time; return whether there were any."""
    old = "SELECT asker, request FROM journal WHERE at <= ?"
    query = f"DELETE FROM journal WHERE (asker, request) IN ({old})"  # noqa: S608 - ours
    return db.execute(query, [until.timestamp()]).rowcount > 0
