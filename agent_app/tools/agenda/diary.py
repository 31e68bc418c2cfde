"""The events that one caller may read, from the local copies."""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from agent_app.markdown_text import literal
from agent_app.records import Caller
from clients.calendars.copies import OLD, Calendars, Copy
from clients.calendars.records import FUTURE, PAST, Event
from fleet.base.durations import ago
from fleet.base.messages import translate
from fleet.base.times.periods import Period
from fleet.home.state.reading import DamagedFile

_SLACK = timedelta(days=2)


@dataclass(frozen=True)
class Diary:
    """The calendars as one caller sees them. `copies` are keyed by the calendar's name.

    `is_connected` also counts the calendars that are hidden from the caller.
    """

    copies: dict[str, Copy]
    now: datetime
    language: str
    is_owner: bool
    is_connected: bool = True
    is_damaged: bool = False

    def events(self) -> Iterator[Event]:
        """All events. The title and place of private ones are hidden from all but the owner."""
        hidden = {"title": translate("calendar-private", self.language), "place": ""}
        for copy in self.copies.values():
            for event in copy.events:
                is_hidden = event.is_private and not self.is_owner
                yield event.model_copy(update=hidden) if is_hidden else event

    def within(self, period: Period) -> list[Event]:
        """The events that touch a period, in order. One that is in two calendars counts once."""
        # Placing an event is slow, and moves it by less than two days.
        first, last = period.start.date() - _SLACK, period.end.date() + _SLACK
        near = (e for e in self.events() if e.start.date() <= last and e.end.date() >= first)
        placed = (each.placed(self.now.tzinfo) for each in near)
        found = {
            each
            for each in placed
            if each.start < period.end and (each.end > period.start or each.start >= period.start)
        }
        return sorted(found, key=lambda each: (each.start, each.end, each.title))

    def notes(self, period: Period | None = None) -> list[str]:
        """Why an answer may be wrong or incomplete, as plain text."""
        found = ["calendar-damaged"] if self.is_damaged else []
        if self.is_connected and not (self.copies or self.is_damaged):
            found.append("calendar-none-shared")
        known = Period(self.now - PAST, self.now + FUTURE)
        if self.copies and period and (period.start < known.start or period.end > known.end):
            found.append("calendar-out-of-reach")
        notes = [translate(key, self.language) for key in found]
        for name, copy in self.copies.items():
            if copy.read_at is None:
                notes.append(translate("calendar-unread", self.language, name=name))
            elif (age := self.now - copy.read_at) > OLD or copy.fault:
                since = ago(age.total_seconds(), self.language)
                notes.append(translate("calendar-old", self.language, name=name, ago=since))
            if count := len(copy.skipped):
                notes.append(translate("calendar-skipped", self.language, name=name, count=count))
        return notes

    def noted(self, answer: str, period: Period | None = None) -> str:
        """A Markdown answer with its notes."""
        return f"{answer}\n\n{literal(' '.join(self.notes(period)))}".strip()


async def diary_of(calendars: Calendars, caller: Caller, now: datetime) -> Diary:
    """Owners get all calendars, rooms and household keys the shared ones, and viewers none."""
    language, is_owner = caller.language, caller.is_owner

    def read() -> Diary:
        try:
            known = calendars.connections() if caller.is_of_the_house else []
        except DamagedFile:
            return Diary({}, now, language, is_owner, is_damaged=True)
        copies = {each.name: calendars.copy_of(each) for each in known if is_owner or each.shared}
        return Diary(copies, now, language, is_owner, is_connected=bool(known))

    return await asyncio.to_thread(read)
