"""The stored timers and reminders. Every change is committed, and then published on the hub."""

import sqlite3
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from agent_app.errors import UnknownReminder
from agent_app.events import Hub
from agent_app.reminders import changes, rows
from agent_app.reminders.people import People, Person
from agent_app.reminders.reminder import OPERATORS, Kind, Reminder, Ring
from agent_app.storage.store import Store
from agent_app.undo.recording import deleting, undoable
from fleet.base.messages import localized
from fleet.base.plain_text import one_line
from fleet.home.keys import KeyRole, room_in
from standalone.base.errors import InvalidRequest

MOST = 100
"""The limit for each owner."""
LONGEST_TEXT = 200
LONGEST_MESSAGE = 400
"""With its sender and its time, it must fit into a notification."""
Debt = Literal["owes_notice", "owes_notification"]
Change = Callable[[Reminder, datetime], Reminder]
"""One of `changes`: it gets the stored reminder and the time."""


def owner_of(role: KeyRole, requester: str) -> str:
    """Operators and rooms share their reminders. Any other key has its own."""
    return OPERATORS if role is KeyRole.OPERATOR or room_in(requester) else requester


def is_person(owner: str) -> bool:
    """Whether this owner, or requester, is a household key."""
    return owner.startswith(f"{KeyRole.HOUSEHOLD}:")


def sent_by(sender: str, person: Person) -> dict[str, str]:
    """The fields of a reminder that a requester sets for a person."""
    place = {"owner": person.owner, "conversation": person.conversation}
    return place | {"sender": sender, "recipient": person.name}


@dataclass(frozen=True)
class Reminders:
    """Used on the agent's event loop. `now` is the time in the site's zone.

    Setting and changing raise InvalidRequest for a time or a text that cannot be stored.
    """

    store: Store
    hub: Hub
    now: Callable[[], datetime]
    people: People | None = None

    async def listing(self, owner: str | None) -> list[Reminder]:
        """An owner's reminders: ringing ones first, paused ones last, the others by time.

        With None, those of all owners except household keys.
        """
        found = await self.store.execute(
            "SELECT * FROM reminders WHERE coalesce(owner = ?, owner NOT GLOB 'household:*') "
            "ORDER BY rang_at IS NULL, seconds_left, due_at, id",
            (owner,),
        )
        return [*map(rows.reminder_in, found)]

    async def managed(self, owner: str | None) -> list[Reminder]:
        """The `listing`, followed by the pending reminders that this owner has set for others."""
        own = await self.listing(owner)
        found = await self.store.execute(
            "SELECT * FROM reminders WHERE sender != '' AND NOT is_message AND due_at IS NOT NULL "
            "ORDER BY due_at, id"
        )
        sent = [
            each.but(ring=None)  # it rings for its recipient
            for each in map(rows.reminder_in, found)
            if (each.sender if is_person(each.sender) else OPERATORS) == (owner or OPERATORS)
        ]
        known = {each.id for each in own}
        return [*own, *(each for each in sent if each.id not in known)]

    async def get(self, number: int, owner: str | None) -> Reminder:
        """Raises UnknownReminder, also for one of another owner."""
        for each in await self.managed(owner):
            if each.id == number:
                return each
        raise localized(UnknownReminder, "reminder-unknown")

    async def add(self, kind: Kind, when: str, text: str, **fields: str | bool) -> Reminder:
        """Store a new timer or reminder.

        `fields` are its `owner`, `conversation` and `language`, and perhaps `is_alarm`.
        """
        now, given = self.now(), {"id": 0, "kind": kind, "text": self._checked(text)} | fields
        return await self._insert(changes.timed(Reminder.model_validate(given), when, now), now)

    async def send(self, person: Person, text: str, sender: str, language: str) -> Reminder:
        """Store a message, which rings at once. The caller keeps it within LONGEST_MESSAGE."""
        now, text = self.now(), one_line(text)
        given = {"id": 0, "kind": "reminder", "text": text, "language": language, "due_at": now}
        new = Reminder.model_validate(given | sent_by(sender, person) | {"is_message": True})
        return await self._insert(new, now)

    async def _insert(self, new: Reminder, now: datetime) -> Reminder:
        def insert(connection: sqlite3.Connection) -> Reminder:
            _make_room(connection, new.owner)
            return rows.insert(connection, new, now)

        return self._published("set", await self.store.run(undoable(insert)))

    async def change(
        self,
        old: Reminder,
        when: str = "",
        text: str | None = None,
        *,
        ring: datetime | None = None,
        is_snooze: bool = False,
    ) -> Reminder:
        """Change a reminder's text, or its time as `changes.timed` or `changes.snoozed` do."""
        renamed = {} if text is None else {"text": self._checked(text)}

        def change(stored: Reminder, now: datetime) -> Reminder:
            if when and is_snooze:
                stored = changes.snoozed(stored, when, now)
            elif when:
                stored = changes.timed(stored, when, now, ring)
            return stored.but(**renamed)

        return (await self.apply({old.id: change}))[0]

    async def cancel(self, reminder: Reminder) -> None:
        await self.apply({reminder.id: changes.cancelled})

    async def dismiss(self, reminder: Reminder) -> None:
        """End its ring, if any. One that does not repeat is then deleted."""
        if reminder.ring:
            with suppress(UnknownReminder):
                await self.apply({reminder.id: changes.silenced}, "dismissed")

    async def apply(self, wanted: Mapping[int, Change], signal: str = "") -> list[Reminder]:
        """Make these changes by id, all or none, as one step to undo. What is over is deleted.

        Raises UnknownReminder, and NeedsConfirmation if that would delete several.
        """

        def write(connection: sqlite3.Connection) -> list[Reminder]:
            now = self.now()
            changed = [change(_stored(connection, key, now), now) for key, change in wanted.items()]
            for each in changed:
                rows.update(connection, each, now)
            return changed

        return [
            self._published(signal or ("cancelled" if each.is_over else "changed"), each)
            for each in await self.store.run(deleting(write))
        ]

    async def ring_due(self) -> None:
        """Start ringing each due reminder, and move each series to the site's time zone."""
        now = self.now()

        def advance(connection: sqlite3.Connection) -> list[tuple[str, Reminder]]:
            found = connection.execute(
                "SELECT * FROM reminders WHERE due_at <= ? OR cron IS NOT NULL "
                "OR (rule IS NOT NULL AND zone != ?) ORDER BY due_at",
                (now.timestamp(), str(now.tzinfo)),
            )
            return [_advanced(connection, row, now) for row in found.fetchall()]

        for signal, each in await self.store.run(advance):
            self._published(signal, each)

    async def owing(self, debt: Debt) -> list[tuple[Reminder, Ring]]:
        """The rings that have not been delivered in this way."""
        query = f"SELECT * FROM reminders WHERE {debt} ORDER BY rang_for"  # noqa: S608 - ours
        found = map(rows.reminder_in, await self.store.execute(query))
        return [(each, each.ring) for each in found if each.ring]

    async def delivered(self, reminder: Reminder, ring: Ring, debt: Debt) -> None:
        """Note that this ring was delivered, unless a later one has begun."""
        query = f"UPDATE reminders SET {debt} = 0 WHERE id = ? AND rang_at < ? + 1"  # noqa: S608
        await self.store.execute(query, (reminder.id, ring.at.timestamp()))

    def _checked(self, text: str) -> str:
        if len(text) > LONGEST_TEXT:
            raise localized(InvalidRequest, "reminder-too-long", most=LONGEST_TEXT)
        return one_line(text)

    def _published(self, change: str, reminder: Reminder) -> Reminder:
        self.hub.publish("reminder", reminder.conversation, id=reminder.id, change=change)
        return reminder


def _make_room(connection: sqlite3.Connection, owner: str) -> None:
    """Enforce the limit on pending reminders, and delete the oldest undismissed rings beyond it.

    Undismissed rings are counted separately, so that they never block a new reminder.
    """
    waiting = "(due_at IS NOT NULL OR seconds_left IS NOT NULL)"
    counting = f"SELECT count(*) FROM reminders WHERE owner = ? AND {waiting}"  # noqa: S608 - ours
    if connection.execute(counting, (owner,)).fetchone()[0] >= MOST:
        raise localized(InvalidRequest, "reminder-too-many", most=MOST)
    connection.execute(
        "DELETE FROM reminders WHERE id IN (SELECT id FROM reminders WHERE owner = ? "  # noqa: S608
        f"AND NOT {waiting} ORDER BY rang_at DESC LIMIT -1 OFFSET ?)",
        (owner, MOST),
    )


def _stored(connection: sqlite3.Connection, number: int, now: datetime) -> Reminder:
    row = connection.execute("SELECT * FROM reminders WHERE id = ?", (number,)).fetchone()
    if row is None:
        raise localized(UnknownReminder, "reminder-unknown")
    return _in_the_sites_zone(row, now)


def _in_the_sites_zone(row: sqlite3.Row, now: datetime) -> Reminder:
    """A row's reminder, rescheduled if the site's zone has changed.

    A series keeps its times of day, and a ring that is due stays due.
    """
    reminder = rows.reminder_in(row)
    is_due = reminder.due_at is not None and reminder.due_at <= now
    return reminder if is_due or row["zone"] == str(now.tzinfo) else changes.planned(reminder, now)


def _advanced(
    connection: sqlite3.Connection, row: sqlite3.Row, now: datetime
) -> tuple[str, Reminder]:
    """Bring a row up to `now` and store it; return the signal to publish and the reminder."""
    before = after = _in_the_sites_zone(row, now)
    if before.due_at and before.due_at <= now:
        after = changes.rung(before, now, rows.moment(row["rung_until"]))
    if after.ring == before.ring:
        rows.update(connection, after, now)
        return "changed", after
    # A viewer's key must not put text on the owner's phone.
    has_phone = after.owner == OPERATORS or is_person(after.owner)
    debts = {"owes_notice": True, "owes_notification": has_phone}
    rows.update(connection, after, now, rung_until=now.timestamp(), **debts)
    return "rang", after
