"""Reads requests about events: to add one, or to be reminded of one. Pure."""

import re
from functools import cache

from agent_app.tools.agenda.search import has_word
from fleet.base.messages import word_list
from fleet.base.times.finding import find


def event_to_add(text: str, language: str) -> str | None:
    """The event and its time in "add lunch to my calendar on Friday"; None for other sentences."""
    polite, closing = rf"^(?:{_any('polite')}\W+)*", rf"(?:\W+{_any('closing')})*\W*$"
    into = rf"\b{_any('into')} (?:{_any('whose')} (?:\w+[ -])?)?\w*{_any('calendars')}"
    new = rf"\b{_any('new')} (?=(?:\w+ )?\w*{_any('events')})"
    order = re.match(rf"(?i){polite}{_any('adding')}", text)
    if not order and re.search(rf"(?i)\b{_any('adding-last')}\W*$", text):
        order = re.match(rf"(?i){polite}", text)
    if not order:
        return None
    event = " ".join(re.sub(rf"(?i){into}|{new}|{closing}", " ", text[order.end() :]).split())
    # With a time, a verb such as "pencil in" needs no word for the calendar.
    is_entered = has_word(text, "entering") and parted(event, language)
    return event if is_entered or re.search(rf"(?i){into}|{new}", text) else None


def before_the_errand(text: str) -> str:
    """The event in a reminder's text: "the flight" in "the flight to pack" or "… to Rome"."""
    return re.split(rf"(?i),| {_any('errand')}", text)[0]


def parted(event: str, language: str) -> tuple[str, str] | None:
    """An event's name and its time; None unless both are clear."""
    # A reminder's text keeps "for Friday", but here it is the time.
    spans = (each.span() for each in re.finditer(rf"(?i)\b{_any('for')} ", event))
    without_for = (event[:start] + event[end:] for start, end in spans)
    for found in (find(each, language) for each in (event, *without_for)):
        if found.said and not found.unused and (name := _trimmed(found.rest)):
            return name, found.when
    return None


def _trimmed(words: str) -> str:
    """The words without the prepositions that removing a time has left at either end."""
    loose = _any("loose-ends")
    return re.sub(rf"(?i)^(?:{loose}\W*)+|(?:\W+{loose})+$", "", words).strip(" ,:")


@cache
def _any(kind: str) -> str:
    words = sorted(word_list(f"calendar-words-{kind}"), key=len, reverse=True)
    return rf"(?:{'|'.join(map(re.escape, words))})\b"
