"""Reads and writes the rows of the table `reminders`, inside the caller's transaction."""

import json
import sqlite3
from collections.abc import Mapping
from datetime import UTC, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from agent_app.reminders.reminder import Reminder, Ring, as_local
from fleet.base.times.rules import Rule

_AS_THEY_ARE = {
    *("kind", "text", "owner", "conversation", "language"),
    *("is_alarm", "seconds", "seconds_left", "rule"),
    *("is_message", "sender", "recipient"),
}


def reminder_in(row: sqlite3.Row | Mapping[str, Any]) -> Reminder:
    due_at, rang_for, rang_at = (moment(row[name]) for name in ("due_at", "rang_for", "rang_at"))
    ring = Ring.of(rang_for, rang_at) if rang_for and rang_at else None
    fields = {**row, "due_at": due_at, "ring": ring, "moved_to": json.loads(row["moved_to"])}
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


def update(connection: sqlite3.Connection, reminder: Reminder, now: datetime, **more: Any) -> None:
    """Store a changed reminder with `more` columns, or delete it if it is over."""
    if reminder.is_over:
        connection.execute("DELETE FROM reminders WHERE id = ?", (reminder.id,))
        return
    values = _columns(reminder, now) | more
    columns = ", ".join(f"{name} = ?" for name in values)
    query = f"UPDATE reminders SET {columns} WHERE id = ?"  # noqa: S608 - ours
    connection.execute(query, [*values.values(), reminder.id])


def _columns(reminder: Reminder, now: datetime) -> dict[str, Any]:
    values = reminder.model_dump(include=_AS_THEY_ARE) | {
        "due_at": reminder.due_at and reminder.due_at.timestamp(),
        "moved_to": json.dumps([at.isoformat() for at in reminder.moved_to]),
        "zone": str(now.tzinfo),
        "cron": None,
    }
    if ring := reminder.ring:
        return values | {"rang_for": ring.due_at.timestamp(), "rang_at": ring.at.timestamp()}
    return values | {"rang_for": None, "rang_at": None, "owes_notice": 0, "owes_notification": 0}


def _from_cron(cron: str, due_at: datetime) -> dict[str, Any]:
    """The series of a row from 0.7.0. If its next ring is none of the rule's, it was moved."""
    rule = Rule.from_cron(cron, due_at)
    if rule.between(due_at, due_at.astimezone(UTC) + timedelta(microseconds=1)):
        return {"rule": str(rule)}
    for earlier in rule.between(datetime.combine(due_at, time(), due_at.tzinfo), due_at):
        rule = rule.without(earlier.astimezone(due_at.tzinfo))
    return {"rule": str(rule), "moved_to": [as_local(due_at, due_at)]}
