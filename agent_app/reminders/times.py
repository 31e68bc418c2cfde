"""Puts a time that was said on the calendar. Pure.

An hour without "am" or "pm" is the next one that the clock shows. On a named day it lies between
06:00 and 17:59. A day without a time of day is asked about, never completed.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from itertools import count

from cronsim import CronSim, CronSimError

from agent_app.reminders.phrases import PERIODS, Clock, Said, read
from fleet.base.messages import localized
from fleet.base.schedules import FURTHEST, When, is_formal, parse_when
from standalone.base.errors import InvalidRequest

_DAY, _DIAL = 24 * 60, 12 * 60
_DAYTIME = 6
_LEAP_CYCLE = 4 * 366
# "Friday night at 1" is on Saturday, unlike "Friday at 1 at night".
_PAST_MIDNIGHT = frozenset({"evening", "overnight"})
_DAILY = re.compile(r"(\d+) (\d+) (.*)")


class TimeMissing(InvalidRequest):
    slug = "time-missing"
    title = "The time of day is missing"


def read_time(text: str, now: datetime, old: When | None = None) -> When:
    """The time or the cron expression that a text means. `now` carries the site's time zone.

    What the text leaves open is taken from the `old` time. Raises InvalidRequest for a time that is
    unclear, past or over a year away, and TimeMissing for a day without a time of day.
    """
    if is_formal(text := text.strip()):
        return parse_when(text, now)
    unclear = localized(InvalidRequest, "reminder-time-unclear", text=text[:80])
    if (said := read(text)) is None:
        raise unclear
    try:
        when = _changed(said, now, old) if old else _resolved(said, now)
        first = next_ring(when, now)
    except ValueError, OverflowError, CronSimError, StopIteration:
        raise unclear from None
    if not now.astimezone(UTC) < first <= now + FURTHEST:
        key = "when-past" if first <= now else "when-too-far"
        raise localized(InvalidRequest, key, time=f"{first.astimezone(now.tzinfo):%F %H:%M}")
    return when if isinstance(when, str) else first.astimezone(now.tzinfo)


def read_day(text: str, today: date, *, past: bool = False) -> date:
    """The day that a text names, at any distance. Raises ValueError.

    Without a year, it is the next one from today on, or with `past` the latest.
    """
    if (said := read(text)) is None or not said.has_day or said.every or said.is_complete:
        raise ValueError(text)
    if past and not (said.year or said.next) and said.ahead is None:
        before = (today - timedelta(days=number) for number in range(_LEAP_CYCLE))
        days = (day for day in before if _fits(said, day))
    else:
        days = _days(said, today)
    if (found := next(days, None)) is None:
        raise ValueError(text)
    return found


def next_ring(when: When, now: datetime) -> datetime:
    """The next time in UTC. A cron expression is read in local time, in the zone of `now`.

    A time that daylight saving skips comes an hour later, and one that it repeats comes once.
    """
    if not isinstance(when, str):
        return when.astimezone(UTC)
    # From earlier on, because at 03:10 the skipped 02:30 is still to come.
    local = CronSim(when, now.replace(tzinfo=None) - timedelta(hours=2))
    return _first((each.replace(tzinfo=now.tzinfo, fold=0) for each in local), now)


def _first(times: Iterator[datetime], now: datetime) -> datetime:
    """Compares in UTC: within one zone, Python compares what the clock shows."""
    return next(at for each in times if (at := each.astimezone(UTC)) > now)


def _changed(said: Said, now: datetime, old: When) -> When:
    """With "at 6" the days stay, and with "on Friday" the time of day."""
    before = next_ring(old, now).astimezone(now.tzinfo)
    if said.length is not None:
        return _resolved(said, before if said.is_added else now)
    if not (said.is_complete or said.period):
        return _resolved(replace(said, clock=Clock(before.hour * 60 + before.minute, True)), now)
    if said.has_day or said.clock is None:
        return _resolved(said, now)
    # Of the two readings of "at 6", the one nearer to the old time.
    nearest = min(max(before.hour - 6, 0), 12)
    minutes = _minutes(said.clock, said.period, nearest) % _DAY
    if not isinstance(old, str):
        moved = _at(before.date(), minutes, now)
        return moved if moved.astimezone(UTC) > now else _resolved(said, now)
    daily = _DAILY.fullmatch(old)
    return f"{minutes % 60} {minutes // 60} {daily[3] if daily else '* * *'}"


def _resolved(said: Said, now: datetime) -> When:
    if said.length is not None:
        # Whole days keep the time of day across a change of daylight saving time.
        is_days = said.length.days and not said.length.seconds
        return (now if is_days else now.astimezone(UTC)) + said.length
    if said.every == "hours":
        hours = ",".join(map(str, range(now.hour % said.hours, 24, said.hours)))
        return f"{now.minute} {hours if said.hours > 1 else '*'} * * *"
    if said.every == "other":
        raise ValueError("no cron expression says that")
    if said.clock is None:
        raise localized(TimeMissing, "reminder-which-time")
    minutes = _minutes(said.clock, said.period)
    if said.every:
        return _cron(said, minutes)
    if said.ahead or (said.day and said.year):
        return _at(next(_days(said, now.date())), minutes, now)
    if said.ahead is None and said.has_day:
        return _first((_at(day, minutes, now) for day in _days(said, now.date())), now)
    step = _DAY if said.period or said.clock.is_exact else _DIAL
    coming = _first((_at(now.date(), each, now) for each in count(minutes % step, step)), now)
    is_today = coming.astimezone(now.tzinfo).date() == now.date() or minutes >= _DAY
    return coming if said.ahead is None or is_today else _at(now.date(), minutes, now)


def _minutes(clock: Clock, period: str, start: int = _DAYTIME) -> int:
    """The minutes after the day's midnight. Raises ValueError for "15:00 in the morning"."""
    given, first = clock.minutes, PERIODS.get(period, start) * 60
    if clock.is_exact and not period:
        return given
    minutes = first + (given - first) % _DIAL
    if clock.is_exact and given > _DIAL and minutes % _DAY != given:
        raise ValueError(period)
    return minutes if period in _PAST_MIDNIGHT else minutes % _DAY


def _at(day: date, minutes: int, now: datetime) -> datetime:
    return datetime.combine(day, time(), now.tzinfo) + timedelta(minutes=minutes)


def _days(said: Said, today: date) -> Iterator[date]:
    """The days that fit all that was said, in order."""
    if said.year:
        first, length = date(said.year, 1, 1), 366
    elif said.ahead is not None:
        first, length = today + timedelta(days=said.ahead), 1
    elif said.next == "week" and not said.weekdays:
        raise ValueError("a week without its day")
    else:
        skipped = {"day": 1, "week": 7 - today.weekday()}.get(said.next, 0)
        first, length = today + timedelta(days=skipped), _LEAP_CYCLE
    days = (first + timedelta(days=number) for number in range(length))
    return (day for day in days if _fits(said, day))


def _fits(said: Said, day: date) -> bool:
    """Raises ValueError for "Monday the 5th" if the 5th is another day of the week."""
    if said.day not in {None, day.day} or said.month not in {None, day.month}:
        return False
    if (is_other := said.weekdays not in {(), (day.weekday(),)}) and said.day:
        raise ValueError("another day of the week")
    return not is_other


def _cron(said: Said, minutes: int) -> str:
    later, minutes = divmod(minutes, _DAY)
    given = (bool(said.weekdays), bool(said.day), bool(said.month))
    allowed = {
        "days": {(False, False, False), (True, False, False), (False, True, True)},
        "weeks": {(True, False, False)},
        "months": {(False, True, False)},
        "years": {(False, True, True)},
    }
    if given not in allowed[said.every] or (later and said.day):
        raise ValueError("no cron expression says that")
    weekdays = ",".join(map(str, sorted((day + 1 + later) % 7 for day in said.weekdays)))
    return f"{minutes % 60} {minutes // 60} {said.day or '*'} {said.month or '*'} {weekdays or '*'}"
