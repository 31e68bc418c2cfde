"""The stored timers and reminders. Every change is committed, and then published on the hub."""

import sqlite3
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any, Literal

from agent_app.errors import UnknownReminder
from agent_app.events import Hub
from agent_app.reminders.phrases import read
from agent_app.reminders.reminder import OPERATORS, Kind, Reminder, Ring
from agent_app.reminders.times import TimeMissing, next_ring, read_time
from agent_app.storage.store import Store
from fleet.base.messages import localized
from fleet.base.plain_text import one_line
from fleet.home.keys import KeyRole, room_in
from standalone.base.errors import InvalidRequest

MOST = 100
"""The limit for each owner."""
LONGEST_TEXT = 200
LONGEST_TIMER = timedelta(hours=24)
Debt = Literal["owes_notice", "owes_notification"]
_SILENT = {"rang_for": None, "rang_at": None, "owes_notice": 0, "owes_notification": 0}


def owner_of(role: KeyRole, requester: str) -> str:
    """Operators and rooms share their reminders. Any other key has its own."""
    return OPERATORS if role is KeyRole.OPERATOR or room_in(requester) else requester


@dataclass(frozen=True)
class Reminders:
    """Used on the agent's event loop. `now` is the time in the site's zone.

    Setting and changing raise InvalidRequest for a time or a text that cannot be stored.
    """

    store: Store
    hub: Hub
    now: Callable[[], datetime]
    redact: Callable[[str], str] = str

    async def listing(self, owner: str | None) -> list[Reminder]:
        """An owner's, or with None everybody's: the ringing ones first, then by their time."""
        rows = await self.store.execute(
            "SELECT * FROM reminders WHERE owner = coalesce(?, owner) "
            "ORDER BY rang_at IS NULL, due_at, id",
            (owner,),
        )
        return [*map(_reminder, rows)]

    async def get(self, number: int, owner: str | None) -> Reminder:
        """Raises UnknownReminder, also for one of another owner."""
        return _one([each for each in await self.listing(owner) if each.id == number])

    async def add(
        self, kind: Kind, when: str, text: str, *, owner: str, conversation: str, language: str
    ) -> Reminder:
        values = self._timed(kind, when) | {
            "kind": kind,
            "text": self._checked(text),
            "owner": owner,
            "conversation": conversation,
            "language": language,
        }

        def insert(connection: sqlite3.Connection) -> list[sqlite3.Row]:
            counting = "SELECT count(*) FROM reminders WHERE owner = ? AND due_at IS NOT NULL"
            if connection.execute(counting, (owner,)).fetchone()[0] >= MOST:
                raise localized(InvalidRequest, "reminder-too-many", most=MOST)
            # Rings that nobody dismisses must neither pile up nor block new ones.
            connection.execute(
                "DELETE FROM reminders WHERE id IN (SELECT id FROM reminders WHERE owner = ? "
                "AND due_at IS NULL ORDER BY rang_at DESC LIMIT -1 OFFSET ?)",
                (owner, MOST),
            )
            names, places = ", ".join(values), ", ".join("?" * len(values))
            query = f"INSERT INTO reminders ({names}) VALUES ({places}) RETURNING *"  # noqa: S608
            return connection.execute(query, [*values.values()]).fetchall()

        return self._published("set", await self.store.run(insert))

    async def change(self, old: Reminder, when: str = "", text: str | None = None) -> Reminder:
        """A new time ends the ring. A single time for one that repeats moves only its next ring."""
        values: dict[str, Any] = {"text": old.text if text is None else self._checked(text)}
        values |= self._timed(old.kind, when, old) | _SILENT if when else {}
        rows = await self.store.run(lambda connection: _update(connection, old.id, values))
        return self._published("changed", rows)

    async def cancel(self, reminder: Reminder) -> None:
        query = "DELETE FROM reminders WHERE id = ? RETURNING *"
        self._published("cancelled", await self.store.execute(query, (reminder.id,)))

    async def dismiss(self, reminder: Reminder) -> None:
        """End its ring, if any. One that does not repeat is then deleted."""

        def silence(connection: sqlite3.Connection) -> list[sqlite3.Row]:
            rows = _update(connection, reminder.id, _SILENT)
            done = "DELETE FROM reminders WHERE id = ? AND due_at IS NULL"
            connection.execute(done, (reminder.id,))
            return rows

        if reminder.ring and (rows := await self.store.run(silence)):
            self._published("dismissed", rows)

    async def ring_due(self) -> None:
        """Begin the ring of each that is due. Several missed times of one reminder ring once."""
        now = self.now()

        def begin(connection: sqlite3.Connection) -> list[sqlite3.Row]:
            rung, stamp, zone = list[sqlite3.Row](), now.timestamp(), str(now.tzinfo)
            query = "SELECT * FROM reminders WHERE due_at <= ? OR (cron IS NOT NULL AND zone != ?)"
            for row in connection.execute(f"{query} ORDER BY due_at", (stamp, zone)).fetchall():
                following = next_ring(row["cron"], now).timestamp() if row["cron"] else None
                _update(connection, row["id"], {"due_at": following, "zone": zone})
                if row["due_at"] <= stamp:
                    # A viewer's key must not put text on the owner's phone.
                    debts = {"owes_notice": 1, "owes_notification": row["owner"] == OPERATORS}
                    ring = {"rang_for": _last_due(row, now), "rang_at": stamp} | debts
                    rung += _update(connection, row["id"], ring)
            return rung

        for row in await self.store.run(begin):
            self._published("rang", [row])

    async def owing(self, debt: Debt) -> list[tuple[Reminder, Ring]]:
        """The rings that have not been delivered in this way."""
        query = f"SELECT * FROM reminders WHERE {debt} ORDER BY rang_for"  # noqa: S608 - ours
        found = map(_reminder, await self.store.execute(query))
        return [(each, each.ring) for each in found if each.ring]

    async def delivered(self, reminder: Reminder, ring: Ring, debt: Debt) -> None:
        """Note that this ring was delivered, unless a later one has begun."""
        query = f"UPDATE reminders SET {debt} = 0 WHERE id = ? AND rang_at < ? + 1"  # noqa: S608
        await self.store.execute(query, (reminder.id, ring.at.timestamp()))

    def _timed(self, kind: Kind, text: str, old: Reminder | None = None) -> dict[str, Any]:
        """The columns for a time."""
        now, said = self.now(), read(text)
        is_added = bool(old and not old.ring and said and said.is_added)
        before = (old.due_at if is_added else old.schedule) if old else None
        # "Five more minutes" for one that rings count from now.
        when = read_time(text, now, None if said and said.length and not is_added else before)
        due_at = next_ring(when, now)
        cron = when if isinstance(when, str) else old and old.cron
        values = {"due_at": due_at.timestamp(), "cron": cron, "zone": str(now.tzinfo)}
        if kind == "reminder":
            return values
        if said and said.is_bare and not said.length:  # "5" is no time of day here
            raise localized(TimeMissing, "timer-when")
        if cron or due_at - now > LONGEST_TIMER:
            raise localized(InvalidRequest, "timer-too-long")
        if is_added and old and old.due_at:
            return values | {"seconds": (old.seconds or 0) + (due_at - old.due_at).seconds}
        return values | {"seconds": round((due_at - now).total_seconds())}

    def _checked(self, text: str) -> str:
        if len(text) > LONGEST_TEXT:
            raise localized(InvalidRequest, "reminder-too-long", most=LONGEST_TEXT)
        return one_line(self.redact(text))

    def _published(self, change: str, rows: list[sqlite3.Row]) -> Reminder:
        reminder = _one([*map(_reminder, rows)])
        self.hub.publish("reminder", reminder.conversation, id=reminder.id, change=change)
        return reminder


def _last_due(row: sqlite3.Row, now: datetime) -> float:
    """The latest time that has come. Today's ring is not late because yesterday's was missed."""
    last = max(datetime.fromtimestamp(row["due_at"], UTC), now - timedelta(days=7))
    missed = row["due_at"]
    while row["cron"] and (last := next_ring(row["cron"], last.astimezone(now.tzinfo))) <= now:
        missed = last.timestamp()
    return missed


def _update(
    connection: sqlite3.Connection, number: int, values: dict[str, Any]
) -> list[sqlite3.Row]:
    columns = ", ".join(f"{name} = ?" for name in values)
    query = f"UPDATE reminders SET {columns} WHERE id = ? RETURNING *"  # noqa: S608 - ours
    return connection.execute(query, [*values.values(), number]).fetchall()


def _one(found: list[Reminder]) -> Reminder:
    if not found:
        raise localized(UnknownReminder, "reminder-unknown")
    return found[0]


def _reminder(row: sqlite3.Row) -> Reminder:
    due_at, rang_for, rang_at = (
        row[name] and datetime.fromtimestamp(row[name], UTC)
        for name in ("due_at", "rang_for", "rang_at")
    )
    ring = Ring.of(rang_for, rang_at) if rang_at else None
    return Reminder.model_validate({**row, "due_at": due_at, "ring": ring})
