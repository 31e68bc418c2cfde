"""Delivers each ring to its conversation and to the notifications, once.

A ring is committed first, and owed until it is delivered. Both receivers know a repetition by its
key, so a crash between the two steps neither loses nor doubles it.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from agent_app.records import Caller, room_conversation
from agent_app.reminders.book import Reminders, is_person, owner_of
from agent_app.reminders.reminder import Reminder, Ring, announcement, for_chat, is_untrusted, title
from fleet.base.messages import join_and, translate
from fleet.home.settings import Settings
from fleet.home.state.reading import DamagedFile
from fleet.rooms import records as rooms

RING = "reminder"
"""In the meta of a ring's notice: the reminder's id."""
# Later on, a bare "stop" is about something else.
_JUST_RUNG = timedelta(minutes=10)
_FIRST_PAUSE, _LONGEST_PAUSE = timedelta(seconds=2), timedelta(minutes=5)
_GIVES_UP = timedelta(days=1)
RINGS_FOR = timedelta(minutes=2)
"""How long a room repeats a ring that nobody stops."""


def rings_aloud(reminder: Reminder, room: str, now: datetime) -> bool:
    """Whether it was set in this room, and is to be heard there now. Pure."""
    is_fresh = reminder.ring is not None and now - reminder.ring.at < RINGS_FOR
    return is_fresh and reminder.conversation == room_conversation(room)


def expected_rooms(settings: Settings, now: datetime) -> dict[str, datetime]:
    """The rooms that connect after a start of the agent, and until when to wait for them."""
    with suppress(DamagedFile):  # then none connects
        return {name: now + RINGS_FOR for name, x in rooms.read(settings).items() if not x.muted}
    return {}


@dataclass(frozen=True)
class Ringer:
    """`tell` posts a notice in a conversation, and `notify` queues a notification by its key.

    `rooms` is a live view of those that can ring. Their notifications wait until the ring is over,
    and so are never sent for one that was stopped. Rooms that are `expected` count as well, each
    until its time: what was missed while Muster was off rings before they have connected.
    """

    reminders: Reminders
    tell: Callable[[str, str, dict[str, Any]], Awaitable[None]]
    notify: Callable[[str, str], Awaitable[None]]
    rooms: Collection[str] = ()
    expected: Mapping[str, datetime] = field(default_factory=dict)
    _retries: dict[str, datetime] = field(default_factory=dict)

    async def ring(self) -> None:
        await self.reminders.ring_due()
        for each, ring in await self.reminders.owing("owes_notice"):
            meta = {"key": _key(each, ring), RING: each.id}
            meta |= {"untrusted": True} if is_untrusted(each) else {}
            await self.tell(each.conversation, self._text(for_chat(each), ring), meta)
            await self.reminders.delivered(each, ring, "owes_notice")

    async def send_notifications(self) -> None:
        """A job of its own, so that an unreachable API delays no ring. Raises MusterError."""
        for each, ring in await self.reminders.owing("owes_notification"):
            now = self.reminders.now()
            coming = [room for room, until in self.expected.items() if now < until]
            is_aloud = any(rings_aloud(each, room, now) for room in (*self.rooms, *coming))
            if not (is_aloud or is_person(each.owner)):
                await self.notify(_key(each, ring), self._notification(each, ring))
                await self.reminders.delivered(each, ring, "owes_notification")

    async def notify_people(self) -> None:
        """Send to the household keys' own addresses. Another job, because those may hang."""
        owed = [e for e in await self.reminders.owing("owes_notification") if is_person(e[0].owner)]
        owners = {each.owner for each, _ in owed}
        await asyncio.gather(*(self._notify_person(owner, owed) for owner in owners))

    async def _notify_person(self, owner: str, owed: Sequence[tuple[Reminder, Ring]]) -> None:
        """In order, up to a failure. The pause after it grows with the age of the ring."""
        people, now = self.reminders.people, self.reminders.now()
        if people is None or self._retries.get(owner, now) > now:
            return
        person = people.owning(owner)
        for each, ring in (pair for pair in owed if pair[0].owner == owner):
            is_wanted = person and now - ring.at < _GIVES_UP and await people.has_address(person)
            text = self._notification(each, ring)
            if person and is_wanted and not await people.notify(person, text):
                self._retries[owner] = now + min(_FIRST_PAUSE + (now - ring.at), _LONGEST_PAUSE)
                return
            await self.reminders.delivered(each, ring, "owes_notification")

    def _notification(self, reminder: Reminder, ring: Ring) -> str:
        """The service may be slow as well, so the time is always given."""
        due_at = ring.due_at.astimezone(self.reminders.now().tzinfo)
        return f"{due_at:%H:%M} {self._text(reminder, ring)}"

    async def dismiss(self, caller: Caller) -> str | None:
        """Answer a bare "stop"; None unless one of the speaker's has just rung."""
        own = await self.reminders.listing(owner_of(caller.role, caller.requester))
        since = self.reminders.now() - _JUST_RUNG
        ringing = [e for e in own if e.ring and e.ring.at > since and not caller.tainted]
        for each in ringing:
            await self.reminders.dismiss(each)
        what = join_and([title(for_chat(e), caller.language) for e in ringing], caller.language)
        return translate("reminder-dismissed", caller.language, what=what) if ringing else None

    def _text(self, reminder: Reminder, ring: Ring) -> str:
        """It is late by the time of its delivery."""
        now = self.reminders.now()
        delivered = reminder.model_copy(update={"ring": Ring.of(ring.due_at, now)})
        return announcement(delivered, now, reminder.language)


def _key(reminder: Reminder, ring: Ring) -> str:
    return f"reminder-{reminder.id}-{ring.due_at.timestamp():.0f}"
