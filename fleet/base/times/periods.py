"""The days and the stretches of time that words name. Pure."""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from functools import partial
from itertools import groupby, islice
from typing import NamedTuple

from dateutil.easter import easter
from dateutil.relativedelta import MO, relativedelta

from fleet.base.times.reading import read
from fleet.base.times.rules import DAY, HOUR, WEEK
from fleet.base.times.said import Said

WEEKEND = (5, 6)
_ONE_DAY = timedelta(days=1)
_DAYS_SEARCHED = 8 * 366  # two leap days can be eight years apart
_HOLIDAYS: dict[str, Callable[[int], date]] = {
    "christmas": partial(date, month=12, day=25),
    "christmas-eve": partial(date, month=12, day=24),
    "boxing-day": partial(date, month=12, day=26),
    "new-year": partial(date, month=1, day=1),
    "new-years-eve": partial(date, month=12, day=31),
    "valentine": partial(date, month=2, day=14),
    "halloween": partial(date, month=10, day=31),
    "easter": easter,
    "good-friday": lambda year: easter(year) - 2 * _ONE_DAY,
    "easter-monday": lambda year: easter(year) + _ONE_DAY,
}
_HOURS = {
    "morning": (0, 12),
    "midday": (11, 14),
    "afternoon": (12, 18),
    "evening": (17, 24),
    "night": (17, 30),
    "overnight": (17, 30),
}
_NOT_A_PERIOD = {"every", "step", "count", "exceptions", "zone", "is_added"}
_NOT_A_DAY = _NOT_A_PERIOD | {"repeats", "clocks", "start", "until", "lasting", "is_bare"}


class Period(NamedTuple):
    """From `start` until just before `end`."""

    start: datetime
    end: datetime


class Days(NamedTuple):
    first: date
    last: date


def read_day(text: str, today: date, *, past: bool = False) -> date:
    """The day that a text names, at any distance. Raises ValueError.

    Without a year, it is the next one from today on, or with `past` the latest.
    """
    said = said_day(text)
    return _shifted(said, first_days(said, today, past=past)).first


def said_day(text: str) -> Said:
    """The parts of a text that names one day. Raises ValueError."""
    # A slot loses the last point of "24.12." and "der 24.", without which they are times of day.
    said = read(re.sub(r"(?<![\d.])\d\d?\.\d\d?$", r"\g<0>.", text))
    said = read(f"{text}.") if said and said.is_bare and said.clocks else said
    if said is None or said.given & _NOT_A_DAY:
        raise ValueError(text)
    if not (said.names_a_day or said.is_length):
        raise ValueError(text)
    return said


def read_period(text: str, now: datetime) -> Period | None:
    """The time that "today", "Monday morning" or "the next 3 days" covers."""
    with suppress(ValueError, OverflowError):
        if (said := read(text)) and not said.clocks:
            return _period(said, now)
    return None


def fits(text: str, ring: datetime, now: datetime) -> bool:
    """Whether words such as "Thursday at 4pm", "at five" or "tomorrow" describe a ring."""
    if (said := read(text)) is None or said.is_length or said.step:
        return False
    local = ring.astimezone(now.tzinfo)
    if not _is_at(said, local):
        return False
    if not (said.is_relative or said.year):
        return bool(said.has_day or said.clocks or said.periods) and _is_named(said, local.date())
    with suppress(ValueError, OverflowError):
        start, end = _period(replace(said, clocks=()), now)
        is_midnight = said.clocks[:1] == ((DAY, True),)
        return ring == end if is_midnight and not said.periods else start <= ring < end
    return False


def _is_at(said: Said, local: datetime) -> bool:
    """Whether a time of day fits the first clock and the parts of the day, if any."""
    minutes = local.hour * HOUR + local.minute
    if any((minutes - c.minutes) % (DAY if c.is_exact else DAY // 2) for c in said.clocks[:1]):
        return False
    hours = [_HOURS[each] for each in said.periods]
    return not hours or any((local.hour - a) % (DAY // HOUR) < b - a for a, b in hours)


def first_days(said: Said, today: date, *, past: bool = False) -> Days:
    """The first of `stretches`. Raises ValueError if there is none."""
    if (days := next(stretches(said, today, past=past), None)) is None:
        raise ValueError("no such day")
    return days


def stretches(said: Said, today: date, *, past: bool = False) -> Iterator[Days]:
    """The runs of days that fit all that was said, the nearest first."""
    if window := _window(said, today):
        days = (window.first + _ONE_DAY * n for n in range((window.last - window.first).days + 1))
    else:
        step = -_ONE_DAY if said.turn < 0 or (past and not said.turn) else _ONE_DAY
        days = (today + step * number for number in range(_DAYS_SEARCHED))
    runs = ([*run] for is_named, run in groupby(days, partial(_is_meant, said)) if is_named)
    found = (Days(min(run), max(run)) for run in runs)
    if not said.turn:
        return found
    others = (each for each in found if not each.first <= today <= each.last)
    return islice(others, abs(said.turn) - 1, None)


def _window(said: Said, today: date) -> Days | None:
    """The range of days that a year, "tomorrow" or "next week" limits a time to, if any."""
    if said.year:
        return Days(date(said.year, 1, 1), date(said.year, 12, 31))
    if said.around:
        return _around(today, *said.around)
    if said.ahead is None and said.delay is None:
        return None
    day = today + timedelta(days=said.ahead or 0)
    if said.delay is None:
        return Days(day, day)
    if said.delay.seconds:
        raise ValueError("no whole days")
    day += said.delay.on_calendar
    if said.days or said.places:  # "in 2 months on the 5th"
        return _around(day, "months", 0)
    return _around(day, "weeks", 0) if said.weekdays or said.is_weekend else Days(day, day)


def _around(day: date, unit: str, number: int) -> Days:
    beginning, size = {
        "weeks": (relativedelta(weekday=MO(-1)), relativedelta(weeks=1)),
        "months": (relativedelta(day=1), relativedelta(months=1)),
        "years": (relativedelta(month=1, day=1), relativedelta(years=1)),
    }[unit]
    first = day + beginning + size * number
    return Days(first, first + size - _ONE_DAY)


def _is_meant(said: Said, day: date) -> bool:
    """Whether a day fits what was said.

    Raises ValueError for "Monday the 5th" if the 5th is another day of the week.
    """
    is_named = _is_named(said, day)
    is_dated = said.weekdays and (said.days or said.holiday)
    if is_dated and not is_named and _is_named(replace(said, weekdays=()), day):
        raise ValueError("another day of the week")
    return is_named


def _is_named(said: Said, day: date) -> bool:
    if (said.months and day.month not in said.months) or (
        said.weekdays and day.weekday() not in said.weekdays
    ):
        return False
    left = (day + relativedelta(day=31)).day - day.day if said.days or said.places else 0
    places = {((day.day - 1) // WEEK + 1, day.weekday()), (-1 - left // WEEK, day.weekday())}
    # A month without a 31st has its last day instead, unless a month or a weekday was named too.
    stands_in = left == 0 and max(said.days, default=0) > day.day
    stands_in &= not (said.months or said.weekdays)
    return (
        (not said.is_weekend or day.weekday() in WEEKEND)
        and (not said.days or day.day in said.days or -1 - left in said.days or stands_in)
        and (not said.places or not places.isdisjoint(said.places))
        and (not said.holiday or _HOLIDAYS[said.holiday](day.year) == day)
    )


def _shifted(said: Said, days: Days) -> Days:
    if said.shift is None:
        return days
    if said.shift.seconds:
        raise ValueError("no whole days")
    return Days(*(each + said.shift.on_calendar for each in days))


def _period(said: Said, now: datetime) -> Period:
    if said.given & _NOT_A_PERIOD:
        raise ValueError("no period")
    if said.delay and said.is_length and (said.is_bare or said.delay.seconds):  # "the next 3 days"
        return Period(now, said.delay.after(now))
    if said.start or said.until:
        if said.until is None or said.given - {"start", "until"}:
            raise ValueError("no end")
        start = _period(said.start, now).start if said.start else now
        return Period(start, _period(said.until, max(start, now)).end)
    if said.clocks or said.lasting or not (said.has_day or said.periods or said.delay):
        raise ValueError("no day")
    today = now.date()
    if len({*said.weekdays}) == WEEK and not said.is_relative:  # "Monday to Sunday"
        said = replace(said, around=("weeks", int(today.weekday() > 0)))
    is_today = not (said.has_day or said.delay)
    days = _shifted(said, Days(today, today) if is_today else first_days(said, today))
    hours = [hour for each in said.periods for hour in _HOURS[each]] or [0, DAY // HOUR]
    first, last = (datetime.combine(day, time(), now.tzinfo) for day in days)
    return Period(first + timedelta(hours=min(hours)), last + timedelta(hours=max(hours)))
