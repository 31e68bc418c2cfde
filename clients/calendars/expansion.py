"""Lists the occurrences in an iCalendar text. Each series is read alone, and so fails alone.

It limits CPU time with a signal, so it needs the main thread.
"""

import hashlib
import json
import re
import signal
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import date, datetime, time
from itertools import islice
from zoneinfo import ZoneInfo

import icalendar
import recurring_ical_events

from clients.calendars.records import (
    FUTURE,
    MOST_EVENTS,
    MOST_IN_A_SERIES,
    PAST,
    Contents,
    Event,
    Fault,
    Unreadable,
)

_SECONDS_FOR_A_SERIES, _LONGEST_TEXT = 2.0, 200
_FLAGS = re.IGNORECASE | re.MULTILINE
_FOLD = re.compile(r"\r?\n[ \t]")
_EVENT = re.compile(r"^BEGIN:VEVENT\s*$", _FLAGS)
_EVENT_END = re.compile(r"^END:VEVENT\s*$", _FLAGS)
_ZONE = re.compile(r"^BEGIN:VTIMEZONE\s*$.*?^END:VTIMEZONE\s*$", _FLAGS | re.DOTALL)
_ALARM = re.compile(r"^BEGIN:VALARM\s*$.*?^END:VALARM\s*$", _FLAGS | re.DOTALL)
# The rest is never shown, so a fault in it must not cost the event.
_NEEDED = re.compile(
    r"^(?:UID|SUMMARY|LOCATION|STATUS|CLASS|SEQUENCE|DTSTART|DTEND|DURATION|RRULE|RDATE|EXDATE"
    r"|RECURRENCE-ID)[:;].*",
    _FLAGS,
)
_REPEATS = re.compile(r"^(?:RRULE|RDATE|RECURRENCE-ID)[:;]", _FLAGS)
_WITHIN_A_DAY = re.compile(r"P1D|PT(?:1?\dH)?(?:\d?\dM)?(?:\d?\dS)?")
_TIMES = ("DTSTART", "DTEND", "RECURRENCE-ID")


class _TooSlow(BaseException):
    """The CPU time limit was hit. A BaseException, so that no library swallows it."""


def expand(text: str, now: datetime, known: str = "") -> Contents:
    """The events from `PAST` before now to `FUTURE` after it. Raises Unreadable.

    Parsing takes a millisecond an event, so it is left out if the digest is the `known` one.
    """
    text = _FOLD.sub("", text).replace("\r\n", "\n")
    if text.strip() and not re.search(r"^END:VCALENDAR\s*\Z", text.rstrip("\0\x1a"), _FLAGS):
        raise Unreadable(Fault.CUT)
    zones, home, found = [*dict.fromkeys(_ZONE.findall(text))], _home_zone(text), _series(text, now)
    # Not of the whole text, in which many servers stamp each event with the time of the download.
    digest = hashlib.sha256(
        json.dumps([f"{now:%F}", zones, home, sorted(found)]).encode()
    ).hexdigest()
    if digest == known:
        return Contents(digest=digest)
    for zone in zones:
        with suppress(Exception, _TooSlow), _limited():
            icalendar.Calendar.from_ical(_calendar([zone]))  # the library remembers its zones
    events, skipped = list[Event](), list[str]()
    for series in found:
        try:
            with _limited():
                events += _occurrences(series, home, now)
        except Exception, _TooSlow:  # the libraries raise many kinds
            skipped.append(_line(_value("SUMMARY", series[0])) or "?")
        if len(events) > MOST_EVENTS:
            raise Unreadable(Fault.TOO_LARGE)
    return Contents(events=tuple(events), skipped=tuple(skipped), digest=digest)


def _home_zone(text: str) -> str:
    """The zone in Google's X-WR-TIMEZONE, in which UTC series repeat; "" if it is unknown."""
    with suppress(LookupError, ValueError, OSError):
        return ZoneInfo(_value("X-WR-TIMEZONE", text)).key
    return ""


def _series(text: str, now: datetime) -> list[list[str]]:
    """The events' texts by UID, without single ones that are long over."""
    found, oldest = defaultdict[object, list[str]](list), f"{now - PAST:%Y%m%d}"
    for number, rest in enumerate(_EVENT.split(text)[1:]):
        event = "\n".join(_NEEDED.findall(_ALARM.sub("", _EVENT_END.split(rest)[0])))
        last_day = (_value("DTEND", event) or _value("DTSTART", event))[:8]
        # Careless feeds give all their events one UID.
        if _REPEATS.search(event):
            key = _value("UID", event) or number
        elif last_day.isdecimal() and last_day < oldest and _is_short(event):
            continue
        else:
            key = number
        found[key].append(f"BEGIN:VEVENT\n{event}\nEND:VEVENT")
    return [*found.values()]


def _is_short(event: str) -> bool:
    """Whether an event has no duration, or one of at most 24 hours."""
    length = _value("DURATION", event)
    return not length or bool(_WITHIN_A_DAY.fullmatch(length))


def _occurrences(series: Sequence[str], zone: str, now: datetime) -> list[Event]:
    calendar = icalendar.Calendar.from_ical(_calendar(series))
    for each in calendar.walk("VEVENT"):
        times = [each.get(name) for name in _TIMES if name in each]
        # The library reads a time in an unknown zone as floating, which would be a wrong hour.
        if any("TZID" in at.params and _is_floating(at.dt) for at in times) or each.errors:
            raise ValueError("unknown zone or unreadable value")
    if zone:
        calendar.add("X-WR-TIMEZONE", zone)
    found = recurring_ical_events.of(calendar).between(now - PAST, now + FUTURE)
    if len(found) > MOST_IN_A_SERIES:
        raise ValueError("too many occurrences")
    return [_event(each) for each in found if str(each.get("STATUS")).upper() != "CANCELLED"]


def _event(found: icalendar.Component) -> Event:
    start, end = (found.get(name).dt for name in ("DTSTART", "DTEND"))
    return Event(
        title=_line(found.get("SUMMARY", "")),
        place=_line(found.get("LOCATION", "")),
        start=_moment(start),
        end=_moment(end),
        is_all_day=not isinstance(start, datetime),
        is_private=str(found.get("CLASS", "PUBLIC")).upper() != "PUBLIC",
    )


def _is_floating(at: object) -> bool:
    return isinstance(at, datetime) and at.tzinfo is None


def _moment(at: date) -> datetime:
    return at if isinstance(at, datetime) else datetime.combine(at, time.min)


def _calendar(parts: Sequence[str]) -> str:
    return "\n".join(["BEGIN:VCALENDAR", "VERSION:2.0", *parts, "END:VCALENDAR", ""])


def _value(name: str, text: str) -> str:
    found = re.search(rf'^{name}(?:;(?:"[^"\n]*"|[^:"\n])*)?:(.*)', text, _FLAGS)
    return found[1].strip() if found else ""


def _line(value: object) -> str:
    """A stranger's text as one short line, without control characters."""
    text = " ".join(str(value[0] if isinstance(value, list) else value).split())
    shown = (c for c in text if c == "\u200d" or unicodedata.category(c) not in {"Cc", "Cf", "Cs"})
    return "".join(islice(shown, _LONGEST_TEXT))


@contextmanager
def _limited() -> Iterator[None]:
    def stop(*_: object) -> None:
        raise _TooSlow

    before = signal.signal(signal.SIGVTALRM, stop)
    signal.setitimer(signal.ITIMER_VIRTUAL, _SECONDS_FOR_A_SERIES)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)
