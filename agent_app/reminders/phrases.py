"""Reads the words of a time into their parts, without a calendar. Pure.

It extends the vocabulary of `fleet.base.schedules` by `locales/<language>/reminder_times.yaml`. As
there, every word must be understood.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import cache, lru_cache

from babel.dates import get_month_names
from hassil.numbers import get_rbnf_engine
from unicode_rbnf import FormatPurpose

from agent_app.intents.normalize import number_words, phrase
from fleet.base.messages import LANGUAGES, fold
from fleet.base.schedules import DAYS_AHEAD, WEEKDAYS, read_vocabulary, tokens_of

LONGEST = 100
PERIODS = {"am": 0, "midday": 6, "pm": 12, "evening": 15, "night": 18, "overnight": 18}
"""The hour at which the twelve hours of each part of the day begin."""

_WORD = re.compile(
    r"\d{4}-\d\d-\d\d|\d\d?\.\d\d?\.(?:\d{4})?|\d+(?:[:.,]\d+)?(?:\.(?= \w))?|[^\W\d]+"
    r"|[^\s,.:;!?'’-]|(?<!\w)-(?=\d)"
)
_NUMBER = r"\d{1,6}(?:[.,]\d{1,2})?"
_UNIT = "seconds|minutes|hours|days|weeks"
_AMOUNT = re.compile(rf"({_NUMBER})( andhalf)? ({_UNIT})( andhalf)?")
_LENGTH = re.compile(rf"(?:(?:in|past|at|1) )?((?:{_AMOUNT.pattern} ?)+)(?:fromnow)?")
_HOURLY = re.compile(r"every (?:(1|2|3|4|6|8|12) )?hours")
_MONTH = r"month(?P<month>\d+)(?: (?P<year>\d{4}))?"
_DATES = (
    r"(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d)",
    r"(?<!at )(?P<day>\d\d?)\.(?P<month>\d\d?)\.(?P<year>\d{4})?",
    rf"(?<!at )(?P<day>\d\d?)(?: th|\.)? {_MONTH}",
    r"month(?P<month>\d+) (?P<day>\d\d?)(?: th|\.)?(?: (?P<year>\d{4}))?",
    r"(?<!at )(?P<day>\d\d?)(?: th|\.)",
)
_OFFSET = re.compile(r"(\d\d?)(?: minutes)? (past|to) ")
_CLOCK = re.compile(
    rf"(?P<offsets>(?:{_OFFSET.pattern}){{0,2}})(?P<hour>\d\d?)"
    r"(?:(?:[:.]| oclock | )(?P<minute>\d\d)| (?:0|oclock) (?P<single>\d))?\.?(?: oclock)?"
)
_AHEAD = DAYS_AHEAD | {"yesterday": -1}
_HOURS, _DIAL = 24, 12


@dataclass(frozen=True)
class Clock:
    """A time of day. Unless it `is_exact`, it may also mean twelve hours earlier or later."""

    minutes: int
    is_exact: bool


@dataclass(frozen=True)
class Said:
    """The parts of a time. `length` is a duration, counted from the old time if it `is_added`.

    `every` is the unit of a repetition: hours (each `hours`), days, weeks, months, years
    or "other".
    `ahead` counts days from today. A `bare` number, as in "room 12", is a time only on its own.
    """

    length: timedelta | None = None
    is_added: bool = False
    every: str = ""
    hours: int = 1
    weekdays: tuple[int, ...] = ()
    next: str = ""
    ahead: int | None = None
    day: int | None = None
    month: int | None = None
    year: int | None = None
    period: str = ""
    clock: Clock | None = None
    is_bare: bool = False

    @property
    def has_day(self) -> bool:
        return bool(self.every or self.weekdays or self.day or self.next) or self.ahead is not None

    @property
    def is_complete(self) -> bool:
        return self.length is not None or self.clock is not None or self.every in {"hours", "other"}


@lru_cache(maxsize=1024)
def read(text: str) -> Said | None:
    """The parts of a time in any language; None unless all of its words belong to it."""
    words = _WORD.findall(fold(text)) if len(text) <= LONGEST else []
    for language in LANGUAGES if words else ():
        with suppress(ValueError, OverflowError):
            return _said(" ".join(tokens_of(words, vocabulary(language))))
    return None


@cache
def vocabulary(language: str) -> dict[str, str]:
    """A language's phrases, folded, with their tokens."""
    engine, known = get_rbnf_engine(language), dict[str, str]()
    for day in range(1, 32):
        for word in engine.format_number(day, FormatPurpose.ORDINAL).text_by_ruleset.values():
            known[" ".join(phrase(word))] = f"{day} th"
    for width in ("abbreviated", "wide"):
        names = get_month_names(width, locale=language)
        known |= {" ".join(phrase(name)): f"month{number}" for number, name in names.items()}
    known |= {" ".join(words): digits for words, digits in number_words(language).items()}
    written = read_vocabulary(language) | read_vocabulary(language, "reminder_times.yaml")
    known |= {fold(words): tokens for words, tokens in written.items()}
    # German writes "zweieinhalb" and "Freitagabend" as one word.
    firsts = [word for word, token in known.items() if token.isdigit() or token in WEEKDAYS]
    lasts = [word for word, token in known.items() if token in {"andhalf", *PERIODS}]
    joined = {
        first + last: f"{known[first]} {known[last]}"
        for first in firsts
        for last in lasts
        if known[first].isdigit() == (known[last] == "andhalf")
    }
    return joined | known


def _said(text: str) -> Said:
    text = re.sub(
        r"(?:(\d) )?100 times(?: (?:and )?(\d\d?)\b)?",
        lambda found: str(int(found[1] or 1) * 100 + int(found[2] or 0)),
        text,
    )
    if length := _LENGTH.fullmatch(" ".join(t for t in text.split() if t not in {"later", "and"})):
        is_added = "later" in text and not text.startswith("in")
        return Said(_length(length[1]), is_added, is_bare=text.replace("and ", "") == length[1])
    if hourly := _HOURLY.fullmatch(text):
        return Said(every="hours", hours=int(hourly[1] or 1))
    if re.fullmatch(f"every (?:{_AMOUNT.pattern}|minutes)", text):
        return Said(every="other")
    return _on_the_calendar(_Tokens(text))


def _length(text: str) -> timedelta:
    amounts = _AMOUNT.findall(text)
    if len({unit for _, _, unit, _ in amounts}) < len(amounts):
        raise ValueError("a unit twice")
    parts = {
        unit: float(number.replace(",", ".")) + (0.5 if before or after else 0)
        for number, before, unit, after in amounts
    }
    return timedelta(seconds=round(timedelta(**parts).total_seconds()))


@dataclass
class _Tokens:
    """Tokens with spaces between them, from which the parts are taken one by one."""

    rest: str

    def take(self, pattern: str) -> re.Match[str] | None:
        if found := re.search(rf"(?<!\S)(?:{pattern})(?!\S)", self.rest):
            self.rest = " ".join(f"{self.rest[: found.start()]} {self.rest[found.end() :]}".split())
        return found

    def take_all(self, *names: str) -> list[str]:
        return [found[0] for found in iter(lambda: self.take("|".join(names)), None)]


def _on_the_calendar(tokens: _Tokens) -> Said:
    whole = tokens.rest
    unit = tokens.take("every (weeks|months|years)")
    repeats = tokens.take_all("every")
    every = unit[1] if unit else ("days" if repeats else "")
    following = "week" if tokens.take("next weeks") else ("day" if tokens.take("next") else "")
    ahead = [_AHEAD[name] for name in tokens.take_all(*_AHEAD)]
    if delay := tokens.take(r"in (\d{1,3}) (days|weeks)"):
        ahead.append(timedelta(**{delay[2]: int(delay[1])}).days)
    weekdays = tuple(sorted({WEEKDAYS.index(name) for name in tokens.take_all(*WEEKDAYS)}))
    dated = next(filter(None, map(tokens.take, _DATES)), None)
    parts = {
        key: int(value) for key, value in (dated.groupdict() if dated else {}).items() if value
    }
    period = _period(tokens.take_all(*PERIODS))
    if re.search(r"\d(?: oclock)?(?: and| at)+ \d", tokens.rest):
        raise ValueError("two times of day")
    tokens.take_all("at", "and")
    is_contradictory = (
        len(ahead) + bool(parts) + bool(following) > 1
        or (every and (ahead or following or "year" in parts))
        or (not every and len(weekdays) > 1)
        or (following == "day" and not weekdays)
        or 0 in parts.values()
    )
    if is_contradictory or not (tokens.rest or every or ahead or weekdays or parts or period):
        raise ValueError(whole)
    return Said(
        every=every,
        weekdays=weekdays,
        next=following,
        ahead=ahead[0] if ahead else None,
        day=parts.get("day"),
        month=parts.get("month"),
        year=parts.get("year"),
        period=period,
        clock=_clock(tokens.rest) if tokens.rest else None,
        is_bare=whole == tokens.rest and not re.search(":|oclock", whole),
    )


def _period(said: list[str]) -> str:
    """The one part of the day. In "tonight at 1 am", the night says which day is meant."""
    periods = {*said}
    if periods & {"evening", "night", "overnight"}:
        return max(periods, key=[*PERIODS].index)
    if len(periods - {"midday"}) > 1:
        raise ValueError("am and pm")
    return min(periods, key=[*PERIODS].index, default="")


def _clock(text: str) -> Clock:
    if not (found := _CLOCK.fullmatch(text)):
        raise ValueError(text)
    hour, minute = int(found["hour"]), int(found["minute"] or found["single"] or 0)
    offsets = [int(n) * (1 if way == "past" else -1) for n, way in _OFFSET.findall(text)]
    if hour > _HOURS or max(map(abs, [minute, *offsets])) >= 60 or (offsets and minute):  # noqa: PLR2004
        raise ValueError(text)
    is_exact = hour > _DIAL or found["hour"].startswith("0")
    return Clock((hour * 60 + minute + sum(offsets)) % (_HOURS * 60), is_exact)
