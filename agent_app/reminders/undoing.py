"""Timers and reminders as a subject of the journal."""

import sqlite3
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import override

from agent_app.records import Caller
from agent_app.reminders.book import Reminders
from agent_app.reminders.reminder import Reminder, due, title
from agent_app.reminders.rows import DEBTS, reminder_in
from agent_app.undo.changes import Change, Row, Subject
from fleet.base.messages import Text, translate

_SCHEDULE = ("due_at", "rule", "moved_to")
_DELIVERED = dict.fromkeys(DEBTS, 0)


@dataclass(frozen=True)
class StoredReminders(Subject):
    reminders: Reminders
    table = "reminders"
    drifting = frozenset(
        {"due_at", "moved_to", "zone", "rang_for", "rang_at", "rung_until", *_DELIVERED}
    )

    @override
    def kind(self, row: Row) -> str:
        return row["kind"]

    @override
    def may_change(self, row: Row, caller: Caller) -> bool:
        return self.reminders.may_change(reminder_in(row), caller.requester)

    @override
    def is_loss(self, row: Row) -> bool:
        """Whether the row would still ring. Only silencing several rings needs no confirmation."""
        return row["due_at"] is not None or row["seconds_left"] is not None

    @override
    def describe(self, rows: Sequence[Row], language: str) -> str:
        return "; ".join(self._named(reminder_in(row), language) for row in rows)

    @override
    def revised(self, db: sqlite3.Connection, change: Change) -> Change | Text:
        if change.after is None:
            return change
        row = as_of_now(change.after, change.before or {}, self.reminders.now())
        return replace(change, after=row) if row else Text("undo-ran-out")

    @override
    async def announce(self, changes: Sequence[Change]) -> None:
        for each in changes:
            signal = "changed" if each.after else "cancelled"
            self.reminders.hub.publish(
                "reminder", each.row["conversation"], id=each.id, change=signal
            )

    def _named(self, reminder: Reminder, language: str) -> str:
        what, when = title(reminder, language), due(reminder, self.reminders.now(), language)
        return translate("undo-reminder", language, what=what, when=when) if when else what


def as_of_now(old: Row, present: Row, now: datetime) -> Row | None:
    """An earlier row as it can come back now; None if its time has run out. Pure.

    A series goes on with its next ring. A single reminder that is overdue rings late, unlike a
    timer. A ring that comes back is shown, but is not announced a second time.
    """
    row = {**old} if old["rang_at"] == present.get("rang_at") else {**old, **_DELIVERED}
    if present and all(old[name] == present[name] for name in _SCHEDULE):
        return row
    reminder = reminder_in(old)
    if reminder.series:
        following = reminder.ring_after(now)
        is_over = following is None and reminder.ring is None
        return None if is_over else row | {"due_at": following and following.timestamp()}
    is_overdue = reminder.due_at is not None and reminder.due_at <= now
    return None if is_overdue and reminder.kind == "timer" else row
