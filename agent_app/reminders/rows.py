"""Reads and writes the rows of the table `reminders`, inside the caller's transaction."""

import json
import sqlite3
from collections.abc import Callable, Mapping
from datetime import UTC, datetime, time, timedelta
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from agent_app.reminders.planning import planned
from agent_app.reminders.reminder import Reminder, Ring, as_local
from fleet.base.times.rules import Rule

IS_NOTED = "id IN (SELECT value FROM json_each(:noted))"
"""For a `where` of `Table`: the rows that are behind what it has in memory."""
DEBTS = ("owes_notice", "owes_notification")
_AS_THEY_ARE = {
    *("kind", "text", "owner", "conversation", "language"),
    *("is_alarm", "seconds", "seconds_left", "rule"),
    *("is_message", "sender", "recipient", "is_local", "owner_key", "sender_key"),
}


class _Noted(NamedTuple):
    """A reminder as it became `at` a time, while its `row` was stored."""

    row: dict[str, Any]
    reminder: Reminder
    at: datetime


class Table:
    """The rows, and in memory what has rung since they could last be written.

    A noted change holds until its row changes, which saving it does. Used in the store's thread.
    A `where` is SQL, which can use `:now`, `:zone` and the `values`.
    """

    def __init__(self) -> None:
        self._noted: dict[int, _Noted] = {}

    def read(
        self, connection: sqlite3.Connection, now: datetime, where: str, **values: object
    ) -> list[Reminder]:
        """The reminders as they are now: ringing ones first, paused ones last, others by time."""
        found = (each for _, _, each in self._found(connection, now, where, values))
        return sorted((each for each in found if not each.is_over), key=_place)

    def note(
        self,
        connection: sqlite3.Connection,
        now: datetime,
        change: Callable[[Reminder, datetime], Reminder],
        where: str,
        **values: object,
    ) -> list[tuple[Reminder, Reminder]]:
        """Change reminders in memory. Returns those that changed, before and after."""
        changed = []
        for row, before, present in self._found(connection, now, where, values):
            after = change(present, now)
            is_outdated = row["cron"] or row["zone"] != str(now.tzinfo)
            if after != before or (is_outdated and after.id not in self._noted):
                self._noted[after.id] = _Noted(row, after, now)
                changed.append((before, after))
        return changed

    def save(self, connection: sqlite3.Connection) -> None:
        for noted in self._noted.values():
            update(connection, noted.reminder, noted.at)

    def forget_saved(self, connection: sqlite3.Connection) -> None:
        """Drop from memory each change whose row has been written since."""
        for number, noted in [*self._noted.items()]:
            row = connection.execute("SELECT * FROM reminders WHERE id = ?", (number,)).fetchone()
            if row is None or dict(row) != noted.row:
                del self._noted[number]

    def _found(
        self,
        connection: sqlite3.Connection,
        now: datetime,
        where: str,
        values: Mapping[str, object],
    ) -> list[tuple[dict[str, Any], Reminder, Reminder]]:
        """Each matching row, with its reminder as last known, and as planned for now."""
        self.forget_saved(connection)
        found = []
        query = f"SELECT * FROM reminders WHERE {where}"  # noqa: S608 - ours
        values = {"now": now.timestamp(), "zone": str(now.tzinfo), **values}
        values["noted"] = json.dumps([*self._noted])
        for row in map(dict, connection.execute(query, values).fetchall()):
            noted = self._noted.get(row["id"])
            known = noted.reminder if noted else reminder_in(row)
            zone = noted.at.tzinfo if noted else None
            found.append((row, known, planned(known, zone or ZoneInfo(row["zone"]), now)))
        return found


def _place(reminder: Reminder) -> tuple[bool, int, float, int]:
    due = reminder.due_at.timestamp() if reminder.due_at else 0
    return reminder.ring is None, reminder.seconds_left or 0, due, reminder.id


def reminder_in(row: sqlite3.Row | Mapping[str, Any]) -> Reminder:
    due_at, rang_for, rang_at = (moment(row[name]) for name in ("due_at", "rang_for", "rang_at"))
    ring = Ring.of(rang_for, rang_at) if rang_for and rang_at else None
    fields = {**row, "due_at": due_at, "ring": ring, "moved_to": json.loads(row["moved_to"])}
    fields["rung_until"] = moment(row["rung_until"])
    if row["cron"] and due_at:
        fields |= _from_cron(row["cron"], due_at.astimezone(ZoneInfo(row["zone"])))
    return Reminder.model_validate(fields)


def moment(stamp: float | None) -> datetime | None:
    return None if stamp is None else datetime.fromtimestamp(stamp, UTC)


def insert(connection: sqlite3.Connection, reminder: Reminder, now: datetime) -> Reminder:
    """Store a new reminder, and return it with its id."""
    values = _columns(reminder, now)
    names, places = ", ".join(values), ", ".join("?" * len(values))
    query = f"INSERT INTO reminders ({names}) VALUES ({places}) RETURNING *"  # noqa: S608 - ours
    return reminder_in(connection.execute(query, [*values.values()]).fetchall()[0])


def update(connection: sqlite3.Connection, reminder: Reminder, now: datetime) -> None:
    """Store a changed reminder, or delete it if it is over."""
    if reminder.is_over:
        connection.execute("DELETE FROM reminders WHERE id = ?", (reminder.id,))
        return
    values = _columns(reminder, now)
    columns = ", ".join(f"{name} = ?" for name in values)
    query = f"UPDATE reminders SET {columns} WHERE id = ?"  # noqa: S608 - ours
    connection.execute(query, [*values.values(), reminder.id])


def _columns(reminder: Reminder, now: datetime) -> dict[str, Any]:
    values = {name: getattr(reminder, name) for name in _AS_THEY_ARE} | {
        "due_at": reminder.due_at and reminder.due_at.timestamp(),
        "moved_to": json.dumps([at.isoformat() for at in reminder.moved_to]),
        "rung_until": reminder.rung_until and reminder.rung_until.timestamp(),
        "zone": str(now.tzinfo),
        "cron": None,
    }
    if ring := reminder.ring:
        values |= {"rang_for": ring.due_at.timestamp(), "rang_at": ring.at.timestamp()}
        return values | {debt: getattr(reminder, debt) for debt in DEBTS}
    return values | {"rang_for": None, "rang_at": None} | dict.fromkeys(DEBTS, 0)


def _from_cron(cron: str, due_at: datetime) -> dict[str, Any]:
    """The series of a row from 0.7.0. If its next ring is none of the rule's, it was moved."""
    rule = Rule.from_cron(cron, due_at)
    if rule.between(due_at, due_at.astimezone(UTC) + timedelta(microseconds=1)):
        return {"rule": str(rule)}
    for earlier in rule.between(datetime.combine(due_at, time(), due_at.tzinfo), due_at):
        rule = rule.without(earlier.astimezone(due_at.tzinfo))
    return {"rule": str(rule), "moved_to": [as_local(due_at, due_at)]}
