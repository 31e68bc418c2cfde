"""Reads a request to be reminded of a letter's deadline, and finds that date. Pure."""

import re
from collections.abc import Sequence
from datetime import date, datetime, time
from typing import NamedTuple

from agent_app.tools.attachments.values import days_in
from agent_app.tools.drawer.letters import Passage
from agent_app.tools.drawer.ranking import Hit
from agent_app.tools.drawer.words import has, pattern, read_question, searchable
from fleet.base.times.finding import find
from fleet.base.times.reading import read
from fleet.base.times.said import Length, Said

_MORNING = time(9)
_LONGEST_LEAD = 3


class Wish(NamedTuple):
    """A request to be reminded of a letter's deadline.

    `subject` names the letter, or is empty for the last one. `clock` is a time in words.
    """

    subject: str
    lead: Length
    clock: str

    def when(self, deadline: date, now: datetime) -> str:
        """The reminder's time in words. An hour stays as it was said, since it may be in doubt."""
        at = (-self.lead).after(datetime.combine(deadline, _MORNING, now.tzinfo))
        if not self.clock:
            return f"{at:%F %H:%M}"
        when = f"{deadline - self.lead.on_calendar} {self.clock}"
        return f"{self.lead.seconds} seconds before {when}" if self.lead.seconds else when


def wish_in(text: str, language: str) -> Wish | None:
    """Read a request for a reminder whose day must come from a letter; None for other texts."""
    if not has("reminding", text):
        return None
    lead, rest = _without_lead(text)
    found = find(rest, language)
    is_clock = found.said and found.said.clocks and found.said == Said(clocks=found.said.clocks)
    if found.unused or (found.when and not is_clock):
        return None
    is_due = has("due", found.rest)
    if not (is_due or lead or (has("pointing", found.rest) and not found.when)):
        return None
    words = searchable(found.rest)
    for name in ("reminding", "due", "around_reminding"):
        words = pattern(name).sub(" ", words)
    is_named = any(not term.is_weak for term in read_question(words).terms)
    if is_named and not (is_due or has("letter", words)):
        return None
    return Wish(words if is_named else "", lead or Length(), found.when)


def deadlines_in(hit: Hit, today: date, *, was_quoted: bool) -> dict[date, Passage]:
    """The coming dates of the passage that was quoted, or else those that are called deadlines."""
    due = [each for each in hit.passages if pattern("deadline").search(each.words)]
    quoted = [hit.ranked[:1], [p for p in hit.quoted if p in due]] if was_quoted else []
    for passages in (*quoted, due, hit.passages):
        if found := _dates(passages, hit.letter.day, today):
            return found
    return {}


def _dates(passages: Sequence[Passage], written: date, today: date) -> dict[date, Passage]:
    days = ((d, p) for p in passages for day in days_in(p.text) for d in day.readings(written))
    return {day: passage for day, passage in days if day >= today and day != written}


def _without_lead(text: str) -> tuple[Length | None, str]:
    """The "two days" of "two days before", and the text without those three words."""
    words = text.split()
    before = pattern("earlier").search(
        searchable(" ".join(re.sub(r"\W", "", w) or "0" for w in words))
    )
    if before is None:
        return None, text
    at = before.string.count(" ", 0, before.start()) - 1
    after = words[at + len(before[0].split()) :]
    for start in range(max(0, at - _LONGEST_LEAD), at):
        length = pattern("the").sub("1", searchable(" ".join(words[start:at])))
        if (said := read(length)) and said.is_length and said.delay:
            return said.delay, " ".join([*words[:start], *after])
    return None, text
