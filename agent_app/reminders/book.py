"""The stored timers and reminders. Every change is committed, and then published on the hub.

Only ringing goes on while the disk is full: see `rows.Table`.
"""

import sqlite3
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from agent_app.errors import UnknownReminder
from agent_app.events import Hub
from agent_app.records import room_conversation
from agent_app.reminders import changes, planning, rows
from agent_app.reminders.people import THE_OWNER, People, Person, is_named, owner_of, room_owning
from agent_app.reminders.reminder import Kind, Reminder, Ring
from agent_app.storage.store import Store, unless_the_disk_is_full
from agent_app.undo.recording import deleting, undoable
from fleet.base.messages import localized
from fleet.base.plain_text import one_line
from standalone.base.errors import InvalidRequest, MusterError

MOST = 100
"""The limit for each owner."""
LONGEST_TEXT = 200
LONGEST_MESSAGE = 400
"""With its sender and its time, it must fit into a notification."""
Debt = Literal["owes_notice", "owes_notification"]
Change = Callable[[Reminder, datetime], Reminder]
"""One of `changes`: it gets the stored reminder and the time."""

_REVOKED = "revoked"
_MAY_BE_DUE = f"""
    due_at <= :now OR rung_until > :now OR zone != :zone OR {rows.IS_NOTED}
    OR cron IS NOT NULL OR owner_key IS NULL
"""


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
    _table: rows.Table = field(default_factory=rows.Table)

    def holder(self, reminder: Reminder) -> str | None:
        """The owner for whom a reminder rings; None once their key is revoked.

        Nobody could stop those of a muted or removed room, so Muster's owner has them.
        """
        with suppress(MusterError):  # a damaged file must not silence anything
            if self.people and (room := room_owning(reminder.owner)):
                return reminder.owner if self.people.listens(room) else THE_OWNER
            if reminder.owner_key not in {None, self._key_id(reminder.owner)}:
                return None
        return reminder.owner

    def is_for(self, reminder: Reminder, requester: str) -> bool:
        """Whether it rings for a key or room. An operator can set one in a room's conversation."""
        if (holder := self.holder(reminder)) is None:
            return False
        room = room_owning(asker := owner_of(requester))
        return asker == holder or bool(room and reminder.conversation == room_conversation(room))

    def may_change(self, reminder: Reminder, requester: str) -> bool:
        """Whether a key or room may see and change it: it is for them, or from them and pending."""
        if self.is_for(reminder, requester):
            return True
        is_coming = reminder.due_at and not reminder.is_message and reminder.sender
        if not is_coming or self.holder(reminder) is None:
            return False
        is_same_key = reminder.sender_key in {None, self._key_id(requester)}
        return is_same_key and owner_of(reminder.sender) == owner_of(requester)

    async def listing(self, requester: str) -> list[Reminder]:
        """A key's or room's reminders: ringing ones first, paused ones last, the others by time."""
        return [each for each in await self._read() if self.is_for(each, requester)]

    async def managed(self, requester: str) -> list[Reminder]:
        """The `listing`, followed by the pending ones that the requester has set for others."""
        found = [each for each in await self._read() if self.may_change(each, requester)]
        own = [each for each in found if self.is_for(each, requester)]
        # The others ring for their recipients.
        return [*own, *(each.but(ring=None) for each in found if each not in own)]

    async def get(self, number: int, requester: str) -> Reminder:
        """Raises UnknownReminder, also for somebody else's."""
        for each in await self.managed(requester):
            if each.id == number:
                return each
        raise localized(UnknownReminder, "reminder-unknown")

    async def add(self, kind: Kind, when: str, text: str, **fields: str | bool) -> Reminder:
        """Store a new timer or reminder.

        `fields` are its `owner`, `conversation` and `language`, and perhaps `is_alarm`.
        """
        now, given = self.now(), {"id": 0, "kind": kind, "text": _checked(text)} | fields
        return await self._insert(changes.timed(Reminder.model_validate(given), when, now), now)

    async def send(self, person: Person, text: str, sender: str, language: str) -> Reminder:
        """Store a message, which rings at once. The caller keeps it within LONGEST_MESSAGE."""
        now, text = self.now(), one_line(text)
        given = {"id": 0, "kind": "reminder", "text": text, "language": language, "due_at": now}
        new = Reminder.model_validate(given | sent_by(sender, person) | {"is_message": True})
        return await self._insert(new, now)

    async def _insert(self, new: Reminder, now: datetime) -> Reminder:
        new = self._with_keys(new)

        def insert(connection: sqlite3.Connection) -> Reminder:
            _make_room(connection, new)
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
        renamed = {} if text is None else {"text": _checked(text)}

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
        if not reminder.ring:
            return
        with suppress(UnknownReminder), unless_the_disk_is_full():
            await self.apply({reminder.id: changes.silenced}, "dismissed")
            return
        if await self._note(changes.silenced, "id = :id", id=reminder.id):
            self._published("dismissed", reminder)

    async def apply(self, wanted: Mapping[int, Change], signal: str = "") -> list[Reminder]:
        """Make these changes by id, all or none, as one step to undo. What is over is deleted.

        Raises UnknownReminder, and NeedsConfirmation if that would delete several.
        """

        def write(connection: sqlite3.Connection) -> list[Reminder]:
            now, changed = self.now(), []
            for number, change in wanted.items():
                if not (found := self._table.read(connection, now, "id = :id", id=number)):
                    raise localized(UnknownReminder, "reminder-unknown")
                changed.append(change(found[0], now))
                rows.update(connection, changed[-1], now)
            return changed

        return [
            self._published(signal or ("cancelled" if each.is_over else "changed"), each)
            for each in await self.store.run(deleting(write))
        ]

    async def ring_due(self) -> None:
        """Start ringing each due reminder, and store each plan that the clock has changed."""

        def advanced(reminder: Reminder, now: datetime) -> Reminder:
            with suppress(MusterError):
                reminder = self._with_keys(reminder)
            return reminder if self.holder(reminder) is None else planning.rung(reminder, now)

        for before, after in await self._note(advanced, _MAY_BE_DUE):
            self._published("changed" if after.ring == before.ring else "rang", after)

    async def owing(self, debt: Debt) -> list[tuple[Reminder, Ring]]:
        """The rings that have not been delivered in this way, oldest first."""
        found = await self._read(f"{debt} OR {rows.IS_NOTED}")
        owed = (each for each in found if getattr(each, debt) and self.holder(each) is not None)
        rings = ((each, each.ring) for each in owed if each.ring)
        return sorted(rings, key=lambda pair: pair[1].due_at)

    async def delivered(self, reminder: Reminder, ring: Ring, debt: Debt) -> None:
        """Note that this ring was delivered, unless a later one has begun."""

        def paid(stored: Reminder, _now: datetime) -> Reminder:
            return stored.but(**{debt: False}) if stored.ring == ring else stored

        await self._note(paid, "id = :id", id=reminder.id)

    async def _read(self, where: str = "TRUE") -> list[Reminder]:
        return await self.store.run(lambda db: self._table.read(db, self.now(), where))

    async def _note(
        self, change: Change, where: str, **values: object
    ) -> list[tuple[Reminder, Reminder]]:
        """Make a change that holds even on a full disk. Returns each reminder before and after."""
        changed: list[tuple[Reminder, Reminder]] = []

        def work(connection: sqlite3.Connection) -> None:
            changed.extend(self._table.note(connection, self.now(), change, where, **values))
            self._table.save(connection)

        with unless_the_disk_is_full():
            await self.store.run(work)
            if changed:
                await self.store.run(self._table.forget_saved)
        return changed

    def _key_id(self, requester: str) -> str:
        return self.people.key_ids().get(requester, "") if self.people and requester else ""

    def _with_keys(self, reminder: Reminder) -> Reminder:
        """Bind a new reminder, or an earlier version's, to the keys that have its names now."""
        if reminder.owner_key is not None:
            return reminder
        owner_key, sender_key = self._key_id(reminder.owner), self._key_id(reminder.sender)
        is_stored = reminder.id != 0
        if is_stored and self.people and is_named(reminder.owner):
            owner_key = owner_key or _REVOKED
        return reminder.but(owner_key=owner_key, sender_key=sender_key)

    def _published(self, change: str, reminder: Reminder) -> Reminder:
        self.hub.publish("reminder", reminder.conversation, id=reminder.id, change=change)
        return reminder


def _checked(text: str) -> str:
    if len(text) > LONGEST_TEXT:
        raise localized(InvalidRequest, "reminder-too-long", most=LONGEST_TEXT)
    return one_line(text)


def _make_room(connection: sqlite3.Connection, new: Reminder) -> None:
    """Enforce the limit on pending reminders, and delete the oldest undismissed rings beyond it.

    Undismissed rings are counted separately, so that they never block a new reminder.
    """
    own = "FROM reminders WHERE owner = :owner AND owner_key = :key"
    waiting = "(due_at IS NOT NULL OR seconds_left IS NOT NULL)"
    values = {"owner": new.owner, "key": new.owner_key, "most": MOST}
    if connection.execute(f"SELECT count(*) {own} AND {waiting}", values).fetchone()[0] >= MOST:
        raise localized(InvalidRequest, "reminder-too-many", most=MOST)
    connection.execute(
        f"DELETE FROM reminders WHERE id IN (SELECT id {own} "  # noqa: S608 - ours
        f"AND NOT {waiting} ORDER BY rang_at DESC LIMIT -1 OFFSET :most)",
        values,
    )
