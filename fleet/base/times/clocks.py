"""Decides whether an hour without "am" or "pm" is before or after noon. Pure."""

from datetime import date, datetime, time, timedelta, tzinfo
from enum import Enum, auto

from fleet.base.times.rules import DAY, HOUR
from fleet.base.times.said import PERIODS, Clock, Said

DIAL = DAY // 2
WAKING = range(5 * HOUR, 23 * HOUR)
"""The minutes of the day that an hour without "am" or "pm" may mean on a named day."""
# "Friday night at 1" is on Saturday, unlike "Friday at 1 at night".
_PAST_MIDNIGHT = frozenset({"evening", "overnight"})


class Hours(Enum):
    """How to read an hour without "am" or "pm" if no part of the day is named."""

    DAYTIME = auto()
    """The next one that the clock shows; on a named day, the one within `WAKING`."""
    MORNING = auto()
    """From 01:00 to 12:59, for waking up."""
    AS_WRITTEN = auto()
    """The hour of a 24-hour clock."""

    @property
    def earliest(self) -> int | None:
        """The minute of the day at which this reading's twelve hours begin."""
        return {Hours.DAYTIME: WAKING.start, Hours.MORNING: HOUR}.get(self)


def minutes_of(said: Said, earliest: int | None) -> list[int]:
    """The times of day, in minutes after the day's midnight. Raises ValueError.

    An open hour lies in the twelve hours from `earliest`, or after the one before: "at 8 and 6".
    """
    periods = [*said.periods]
    if len(said.clocks) == 1 and periods:
        periods = [_one_period(periods)]
    if len(periods) not in {0, 1, len(said.clocks)}:
        raise ValueError("more parts of the day than times")
    is_shared = len(periods) < len(said.clocks)
    found: list[int] = []
    for number, clock in enumerate(said.clocks):
        if periods and not (is_shared and clock.is_exact):
            found.append(_in_period(clock, periods[0 if is_shared else number]))
        elif clock.is_exact or earliest is None:
            found.append(clock.minutes)
        else:
            first = found[-1] + 1 if found else earliest
            found.append((first + (clock.minutes - first) % DIAL) % DAY)
    if len({*found}) < len(found) or (periods and is_shared and found != sorted(found)):
        raise ValueError("it is unclear which time is in that part of the day")
    return found


def at(day: date, minutes: int, zone: tzinfo | None = None) -> datetime:
    """What the clock shows that many minutes after a day's midnight."""
    return datetime.combine(day, time(), zone) + timedelta(minutes=minutes)


def _in_period(clock: Clock, period: str) -> int:
    """A clock time in minutes, placed in a part of the day.

    Raises ValueError for a contradiction such as "15:00 in the morning".
    """
    first = PERIODS[period] * HOUR
    minutes = first + (clock.minutes - first) % DIAL
    if clock.is_exact and (minutes - clock.minutes) % DAY:
        raise ValueError(period)
    return minutes if period in _PAST_MIDNIGHT or clock.minutes == DAY else minutes % DAY


def _one_period(periods: list[str]) -> str:
    """Merge several parts of the day into one. Raises ValueError if they conflict.

    In "tonight at 1 in the morning", "tonight" says which day is meant.
    """
    if "overnight" in periods:
        return "overnight"
    if len({*periods} - {"night"}) > 1:
        raise ValueError("two parts of the day")
    return min(periods, key=[*PERIODS].index)
