"""What the words of a time say, before it is put on a calendar. Pure."""

from dataclasses import dataclass, fields, replace
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from dateutil.relativedelta import relativedelta

PERIODS = {"morning": 0, "midday": 6, "afternoon": 12, "evening": 15, "night": 18, "overnight": 18}
"""The hour at which the twelve hours of each part of the day begin."""


@dataclass(frozen=True)
class Length:
    """Months and days follow the calendar and keep the time of day. Seconds are real time."""

    months: int = 0
    days: int = 0
    seconds: int = 0

    def __neg__(self) -> Length:
        return Length(-self.months, -self.days, -self.seconds)

    @property
    def fixed(self) -> timedelta | None:
        """The length as a timedelta; None if it includes months, whose lengths vary."""
        return None if self.months else timedelta(days=self.days, seconds=self.seconds)

    @property
    def on_calendar(self) -> relativedelta:
        return relativedelta(months=self.months, days=self.days)

    def after(self, moment: datetime) -> datetime:
        day = moment + self.on_calendar if self.months or self.days else moment
        return (day.astimezone(UTC) + timedelta(seconds=self.seconds)).astimezone(moment.tzinfo)


class Clock(NamedTuple):
    """Minutes after midnight. Unless it `is_exact`, it may be twelve hours earlier or later."""

    minutes: int
    is_exact: bool


@dataclass(frozen=True)
class Said:
    """The parts of a time. A part that was not said has its default."""

    # A length
    delay: Length | None = None
    """From now, or if it `is_added` from the old time. Negative for "ago" and "earlier"."""
    is_added: bool = False
    shift: Length | None = None
    """From the time that the other parts name. Negative for "30 minutes before"."""
    is_bare: bool = False
    """Just a number or a length, as in "room 12"."""

    # The days
    ahead: int | None = None
    """Days from today."""
    around: tuple[str, int] | None = None
    """A week, month or year, counted from this one: ("weeks", 1) is next week."""
    turn: int = 0
    """1 for "next Monday", 2 for the one after, and -1 for "last Monday"."""
    weekdays: tuple[int, ...] = ()
    is_weekend: bool = False
    places: tuple[tuple[int, int], ...] = ()
    """Weekdays of a month: (-1, 4) is the last Friday."""
    is_of_month: bool = False
    days: tuple[int, ...] = ()
    months: tuple[int, ...] = ()
    year: int = 0
    holiday: str = ""

    # The times of day
    clocks: tuple[Clock, ...] = ()
    periods: tuple[str, ...] = ()
    zone: str = ""

    # A repetition
    repeats: bool = False
    every: tuple[int, str] | None = None
    """An interval of days, weeks, months or years."""
    step: int = 0
    """An interval in minutes."""
    window: tuple[Said, Said] | None = None
    """The first and the last time of day of that interval."""
    frequency: int = 0
    """The number in "twice a day"."""
    start: Said | None = None
    until: Said | None = None
    lasting: Length | None = None
    count: int = 0
    exceptions: tuple[Said, ...] = ()

    def __or__(self, other: Said) -> Said:
        """Both together. Raises ValueError if they contradict each other."""
        both = {}
        for name in other.given:
            mine, theirs = getattr(self, name), getattr(other, name)
            if name in {"weekdays", "places", "months", "clocks", "periods", "exceptions"}:
                theirs = mine + theirs
            elif name in self.given and (mine != theirs or isinstance(mine, Length)):
                raise ValueError(name)
            both[name] = theirs
        return replace(self, **both)

    @property
    def given(self) -> set[str]:
        """The names of the parts that were said."""
        return {each.name for each in fields(self) if getattr(self, each.name) != each.default}

    @property
    def is_length(self) -> bool:
        return self.delay is not None and self.given <= {"delay", "is_added", "is_bare"}

    @property
    def length(self) -> timedelta | None:
        """The length, if nothing else was said and it has no months."""
        return self.delay.fixed if self.delay and self.is_length else None

    @property
    def lead(self) -> timedelta | None:
        return (-self.shift).fixed if self.shift else None

    @property
    def has_clock(self) -> bool:
        return bool(self.clocks)

    @property
    def picks_days(self) -> bool:
        """Whether it names days within a week, a month or a year."""
        return bool(self.weekdays or self.places or self.days or self.holiday)

    @property
    def names_a_day(self) -> bool:
        """Whether it names days, and not just a week or a month."""
        is_counted = self.ahead is not None or (self.delay is not None and not self.is_length)
        return self.picks_days or is_counted

    @property
    def is_relative(self) -> bool:
        """Whether its days are counted from today, as in "tomorrow" and "next week"."""
        return not self.given.isdisjoint({"ahead", "around", "delay", "turn"})

    @property
    def has_day(self) -> bool:
        is_wide = self.around or self.is_weekend or self.months or self.year
        return bool(self.names_a_day or self.repeats or is_wide)

    @property
    def lacks_day(self) -> bool:
        """Whether the day is left open, as in "next week at 9" and "every month at 9"."""
        if not self.repeats:
            return self.has_day and not self.names_a_day
        if not self.every or self.every[1] == "days":
            return False
        named = len(self.weekdays + self.places + self.days) + 2 * self.is_weekend
        has_day = named or self.holiday or (self.start and self.start.names_a_day)
        return not has_day or (self.frequency > 1 and self.frequency > named)

    @property
    def lacks_clock(self) -> bool:
        if self.is_length or self.step:
            return False
        is_daily = self.every == (1, "days")
        needed = max(1, self.frequency if is_daily else 0, len(self.periods) if self.repeats else 0)
        return len(self.clocks or (self.start.clocks if self.start else ())) < needed

    @property
    def is_complete(self) -> bool:
        return not (self.lacks_clock or self.lacks_day)
