"""Delivers each ring to its conversation, and to a phone or Muster's notifications.

A ring is stored first, and owed until it is delivered. The conversation and the API know a
repetition by its key, so a crash neither loses nor doubles it there. A phone's service cannot: if
the agent dies between sending and recording, it sends the text again rather than risk losing it.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from agent_app.markdown_text import literal
from agent_app.records import Caller, room_conversation
from agent_app.reminders.book import Reminders
from agent_app.reminders.people import ONLY_FOR, People, Person, is_named
from agent_app.reminders.reminder import (
    Reminder,
    Ring,
    announcement,
    called,
    for_chat,
    is_untrusted,
    title,
)
from fleet.base.messages import join_and, translate
from fleet.home.keys import OWNER
from fleet.home.settings import Settings
from fleet.home.state.reading import DamagedFile
from fleet.rooms import records as rooms
from standalone.base.errors import MusterError

RING = "reminder"
"""In the meta of a ring's notice: the reminder's id."""
# Later on, a bare "stop" is about something else.
_JUST_RUNG = timedelta(minutes=10)
_LONGEST_PAUSE_SECONDS = 300
_REPORTED_FAILURE = 5  # half a minute after the first
_GIVES_UP = timedelta(days=1)
RINGS_FOR = timedelta(minutes=2)
"""How long a room repeats a ring that nobody stops."""

log = logging.getLogger(__name__)


def rings_aloud(reminder: Reminder, room: str, now: datetime) -> bool:
    """Whether it was set in this room, and is to be heard there now. Pure."""
    is_fresh = reminder.ring is not None and abs(now - reminder.ring.at) < RINGS_FOR
    return is_fresh and reminder.conversation == room_conversation(room)


def expected_rooms(settings: Settings, now: datetime) -> dict[str, datetime]:
    """The rooms that connect after a start of the agent, and until when to wait for them."""
    with suppress(DamagedFile):  # then none connects
        return {name: now + RINGS_FOR for name, x in rooms.read(settings).items() if not x.muted}
    return {}


class _Failures(NamedTuple):
    """How often a phone's service has not accepted one ring, and when it last did not."""

    number: int = 0
    at: datetime | None = None

    def allow_another(self, now: datetime) -> bool:
        pause = timedelta(seconds=min(2**self.number, _LONGEST_PAUSE_SECONDS))
        return self.at is None or abs(now - self.at) >= pause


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
    _failures: dict[str, _Failures] = field(default_factory=dict)
    """By the key of the ring."""

    async def ring(self) -> None:
        await self.reminders.ring_due()
        for each, ring in await self.reminders.owing("owes_notice"):
            meta = {"key": _key(each, ring), RING: each.id, ONLY_FOR: self.reminders.holder(each)}
            meta |= {"untrusted": True} if is_untrusted(each) else {}
            await self.tell(each.conversation, self._text(for_chat(each), ring), meta)
            await self.reminders.delivered(each, ring, "owes_notice")

    async def send_notifications(self) -> None:
        """A job of its own, so that an unreachable API delays no ring. Raises MusterError."""
        for each, ring in await self._unheard():
            if not is_named(each.owner):
                await self.notify(_key(each, ring), self._notification(each, ring))
                await self.reminders.delivered(each, ring, "owes_notification")

    async def notify_people(self) -> None:
        """Send the named keys' rings to their own phones. Another job, because those may hang."""
        if (people := self.reminders.people) is None:
            return
        owed = await self._unheard()
        for key in self._failures.keys() - {_key(*each) for each in owed}:
            del self._failures[key]
        async with asyncio.TaskGroup() as group:
            for owner in {each.owner for each, _ in owed if is_named(each.owner)}:
                own = [(each, ring) for each, ring in owed if each.owner == owner]
                group.create_task(self._notify_person(people, owner, own))

    async def _unheard(self) -> list[tuple[Reminder, Ring]]:
        """The rings that owe a notification, and that no room is repeating."""
        owed, now = await self.reminders.owing("owes_notification"), self.reminders.now()
        awake = [*self.rooms, *(room for room, until in self.expected.items() if now < until)]
        return [pair for pair in owed if not any(rings_aloud(pair[0], x, now) for x in awake)]

    async def _notify_person(
        self, people: People, owner: str, owed: Sequence[tuple[Reminder, Ring]]
    ) -> None:
        """Each ring has its own retries. New ones go first, and a round retries only one."""
        now = self.reminders.now()
        new = [each for each in owed if _key(*each) not in self._failures]
        failed = (each for each in owed if each not in new)
        again = [each for each in failed if self._failures[_key(*each)].allow_another(now)]
        for each, ring in [*new, *again[:1]]:
            with suppress(MusterError):  # the next round tries again
                person = people.owning(owner)
                if person is None or await self._is_settled(people, person, each, ring):
                    await self.reminders.delivered(each, ring, "owes_notification")

    async def _is_settled(
        self, people: People, person: Person, reminder: Reminder, ring: Ring
    ) -> bool:
        """Try to reach a person's phone; return whether no further attempt is to follow."""
        key = _key(reminder, ring)
        if not await people.has_address(person):
            if person.is_operator:  # others read Muster's notifications, so the text stays out
                await self.notify(key, _about(person, "people-rings-for", reminder.language))
            return True
        if await people.notify(person, self._notification(reminder, ring)):
            return True
        now, failures = self.reminders.now(), self._failures.get(key, _Failures()).number + 1
        self._failures[key] = _Failures(failures, now)
        if failures == _REPORTED_FAILURE:
            await self._report_failure(people, person, reminder, key)
        return failures >= _REPORTED_FAILURE and now - ring.at >= _GIVES_UP

    async def _report_failure(
        self, people: People, person: Person, reminder: Reminder, key: str
    ) -> None:
        """Tell whoever has set it, and once a day the owner, who can repair the address."""
        log.warning("the notification service of the key %s did not accept a message", person.name)
        owner, language = Person(OWNER), reminder.language
        setter = people.owning(reminder.sender) if reminder.sender else person
        if setter and setter != owner and setter.key_id in {reminder.sender_key, person.key_id}:
            text = literal(_about(person, "people-phone-failed", language))
            meta = {"key": f"{key}-failed", ONLY_FOR: setter.owner}
            await self.tell(setter.conversation, text, meta)
        text = _about(person, "people-phone-failed-owner", language)
        daily = f"phone-{person.key_id}-{self.reminders.now():%F}"
        await self.tell(owner.conversation, literal(text), {"key": daily})
        await self.notify(daily, text)

    def _notification(self, reminder: Reminder, ring: Ring) -> str:
        """The service may be slow as well, so the time is always given."""
        due_at = ring.due_at.astimezone(self.reminders.now().tzinfo)
        return f"{due_at:%H:%M} {self._text(reminder, ring)}"

    async def dismiss(self, caller: Caller) -> str | None:
        """Answer a bare "stop"; None unless one of the speaker's has just rung."""
        own = await self.reminders.listing(caller.requester)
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


def _about(person: Person, key: str, language: str) -> str:
    return translate(key, language, name=called(person.name, language, "for"))


def _key(reminder: Reminder, ring: Ring) -> str:
    """By its start, because a time that rang under a wrong clock rings again."""
    return f"reminder-{reminder.id}-{ring.at.timestamp() * 1000:.0f}"
