"""A repetition, its RFC 5545 text, and when it rings. Pure.

A time that daylight saving skips rings an hour later, and one that it repeats rings once.
A day that a month lacks, such as the 31st, is that month's last.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta, tzinfo
from itertools import count, groupby, islice, pairwise, takewhile
from typing import Self, cast
from zoneinfo import ZoneInfo

from cronsim import CronSim
from dateutil.rrule import rrulestr

WEEK, DAY, HOUR = 7, 24 * 60, 60
"""A week in days, and the others in minutes."""
MONTHS = tuple(range(1, 13))
LAST = -1
_FREQUENCIES = {
    "minutes": "MINUTELY",
    "days": "DAILY",
    "weeks": "WEEKLY",
    "months": "MONTHLY",
    "years": "YEARLY",
}
_WEEKDAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
_STAMP = "%Y%m%dT%H%M%S"
_LINE = re.compile(r"(DTSTART|RRULE|EXDATE|TRIGGER)(?:;TZID=([\w/+-]+))?:(\S+)")
_LONGEST_MONTHS = (31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)
_SHORTEST_MONTH = 28
_MOST_WEEKS, _LONGEST_INTERVAL = 5, 100_000


@dataclass(frozen=True)
class Rule:
    """A repetition every `interval` units. Raises ValueError for one that could never ring.

    Its times have no zone: they are in `zone`, or else in the zone of the moment that asks. With
    the unit "minutes" it counts real time from `start`; otherwise it rings at `times`.
    `weekdays` count from Monday, and `places` are weekdays of a month: (-1, 4) is the last Friday.
    With `is_either`, as in cron, a day needs to fit only `days` or `weekdays`.
    It rings `lead` days before each of its times, of which `until` is the last possible one.
    """

    unit: str
    start: datetime
    interval: int = 1
    times: tuple[time, ...] = ()
    weekdays: tuple[int, ...] = ()
    places: tuple[tuple[int, int], ...] = ()
    days: tuple[int, ...] = ()
    months: tuple[int, ...] = ()
    is_either: bool = False
    until: datetime | None = None
    skipped: tuple[datetime, ...] = ()
    lead: int = 0
    zone: str = ""

    def __post_init__(self) -> None:
        # dateutil would search for such a rule's first day until the year 9999.
        longest = max(_LONGEST_MONTHS[month - 1] for month in self.months or MONTHS)
        picks_days = bool(self.weekdays or self.places or self.days)
        is_impossible = (
            not 0 < self.interval <= _LONGEST_INTERVAL
            or (min(self.days, default=1) > longest and not self.is_either)
            or any(day != LAST and day < 1 for day in self.days)
            or any(nth != LAST and nth not in range(-2, _MOST_WEEKS + 1) for nth, _ in self.places)
            or (self.places and (self.weekdays or self.days or self.unit in {"days", "weeks"}))
            or (self.unit == "days" and self.interval % WEEK == 0 and self.weekdays)
            or (self.unit == "minutes" and (picks_days or self.times or self.months or self.lead))
            or (self.unit != "minutes" and not self.times)
            or (self.unit not in {"minutes", "days"} and not picks_days)
        )
        if is_impossible:
            raise ValueError("this rule cannot ring")

    def after(self, moment: datetime) -> datetime | None:
        """The next ring in UTC, or None if the rule has ended."""
        return next((ring for _, ring in self.rings(moment) if ring > moment), None)

    def between(self, start: datetime, end: datetime) -> list[datetime]:
        """The rings from `start` until just before `end`, in UTC."""
        rings = (ring for _, ring in self.rings(start))
        return sorted({*takewhile(lambda ring: ring < end, rings)})

    def without(self, ring: datetime) -> Self:
        """The same rule with one ring skipped."""
        found = takewhile(lambda each: each[1] <= ring.astimezone(UTC), self.rings(ring))
        return self.skipping(local for local, _ in found)

    def skipping(self, times: Iterable[datetime]) -> Self:
        return replace(self, skipped=tuple(sorted({*self.skipped, *times})))

    def rings(self, since: datetime) -> Iterator[tuple[datetime, datetime]]:
        """Each local time from `since` on, with its ring in UTC, in the order of the rings."""
        zone = self.zone_at(since)
        found = self._counted(since, zone) if self.unit == "minutes" else self._dated(since, zone)
        for local, ring in found:
            if self.until and local.date() > self.until.date():
                return
            is_over = self.until and local > self.until
            if ring >= since and not is_over and local not in self.skipped:
                yield local, ring

    def times_on(self, day: date, now: datetime) -> list[datetime]:
        """The local times of one day, including those that are skipped or after the end."""
        whole = replace(self, until=None, skipped=(), lead=0)
        midnight = datetime.combine(day, time(), self.zone_at(now))
        times = (local for local, _ in whole.rings(midnight))
        return [*takewhile(lambda local: local.date() == day, times)]

    def zone_at(self, now: datetime) -> tzinfo | None:
        return ZoneInfo(self.zone) if self.zone else now.tzinfo

    def is_waiting(self, now: datetime) -> bool:
        """Whether the rule's start delays its next ring."""
        today = now.astimezone(self.zone_at(now)).date()
        whole = replace(self, until=None, skipped=())
        early = datetime.combine(today - timedelta(days=abs(self.lead)), time())
        return whole.after(now) != replace(whole, start=early).after(now)

    @property
    def shortest_gap(self) -> timedelta:
        """The least time between two rings, or a day if that is less."""
        if self.unit == "minutes":
            return timedelta(minutes=min(self.interval, DAY))
        minutes = [each.hour * HOUR + each.minute for each in self.times]
        return timedelta(minutes=min(b - a for a, b in pairwise([*minutes, minutes[0] + DAY])))

    def _counted(self, since: datetime, zone: tzinfo | None) -> Iterator[tuple[datetime, datetime]]:
        first = self.start.replace(tzinfo=zone).astimezone(UTC)
        step = timedelta(minutes=self.interval)
        for number in count(max(0, (since - first) // step)):
            ring = first + number * step
            yield ring.astimezone(zone).replace(tzinfo=None), ring

    def _dated(self, since: datetime, zone: tzinfo | None) -> Iterator[tuple[datetime, datetime]]:
        lead = timedelta(days=self.lead)
        recent = datetime.combine(since.astimezone(zone).date() - timedelta(days=1), time()) + lead
        # dateutil goes through every time since the start, which only an interval depends on.
        start = self.start if self.interval > 1 else max(self.start, recent)
        times = (each for each in self._local_times(start) if each >= recent)
        for _, day in groupby(times, key=datetime.date):
            rings = ((each, (each - lead).replace(tzinfo=zone).astimezone(UTC)) for each in day)
            yield from sorted(rings, key=lambda each: each[1])

    def _local_times(self, start: datetime) -> Iterable[datetime]:
        latest = max(self.days, default=0)
        may_be_missing = latest > _SHORTEST_MONTH and LAST not in self.days and not self.weekdays
        rule = replace(self, days=(*self.days, LAST)) if may_be_missing else self
        times = rrulestr("\n".join(rule._patterns()), dtstart=start, forceset=True)
        return (each for each in times if each.day <= latest) if may_be_missing else times

    def _patterns(self) -> list[str]:
        """The RRULE lines. One line rings at each of its minutes in each of its hours."""
        if self.unit == "minutes":
            hours, rest = divmod(self.interval, HOUR)
            frequency, interval = ("MINUTELY", self.interval) if rest else ("HOURLY", hours)
            return [f"RRULE:FREQ={frequency};INTERVAL={interval}"]
        named = [_WEEKDAYS[day] for day in self.weekdays]
        named += [f"{nth}{_WEEKDAYS[day]}" for nth, day in self.places]
        picks = [(self.days, ()), ((), named)] if self.is_either else [(self.days, named)]
        lines = []
        for days, weekdays in picks:
            for hours, minutes in _grids(self.times).items():
                fields = {
                    "FREQ": [_FREQUENCIES[self.unit]],
                    "INTERVAL": [self.interval] if self.interval > 1 else [],
                    "BYMONTH": self.months,
                    "BYMONTHDAY": days,
                    "BYDAY": weekdays,
                    "BYHOUR": hours,
                    "BYMINUTE": minutes,
                }
                given = (f"{name}={_listed(values)}" for name, values in fields.items() if values)
                lines.append(f"RRULE:{';'.join(given)}")
        return lines

    def __str__(self) -> str:
        zone, end = f";TZID={self.zone}" if self.zone else "", ""
        if self.until and self.zone:  # the standard wants UTC then
            until = self.until.replace(tzinfo=ZoneInfo(self.zone)).astimezone(UTC)
            end = f";UNTIL={until:{_STAMP}}Z"
        elif self.until:
            end = f";UNTIL={self.until:{_STAMP}}"
        lines = [f"DTSTART{zone}:{self.start:{_STAMP}}", *(each + end for each in self._patterns())]
        if self.skipped:
            lines.append(f"EXDATE{zone}:{_listed(f'{each:{_STAMP}}' for each in self.skipped)}")
        if self.lead:
            lines.append(f"TRIGGER:{'-' if self.lead > 0 else ''}P{abs(self.lead)}D")
        return "\n".join(lines)

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read what `str` has written. Raises ValueError for any other text."""
        try:
            rule = cls._parsed(text.split())
        except LookupError, OSError:
            raise ValueError(text) from None
        if str(rule).split() != text.split():
            raise ValueError(text)
        return rule

    @classmethod
    def _parsed(cls, lines: list[str]) -> Self:
        found = [*filter(None, map(_LINE.fullmatch, lines))]
        values, zone = {line[1]: line[3] for line in found}, found[0][2] or ""
        patterns = [
            dict(field.split("=") for field in line[3].split(";"))
            for line in found
            if line[1] == "RRULE"
        ]
        fields = {name: value for each in patterns for name, value in each.items()}
        is_hourly = fields["FREQ"] == "HOURLY"
        units = {frequency: unit for unit, frequency in _FREQUENCIES.items()}
        named = re.findall(r"(-?\d)?([A-Z]{2})", fields.get("BYDAY", ""))
        times = {
            time(hour, minute)
            for each in patterns
            for hour in _numbers(each.get("BYHOUR"))
            for minute in _numbers(each.get("BYMINUTE"))
        }
        until = datetime.fromisoformat(fields["UNTIL"]) if "UNTIL" in fields else None
        if zone and (named_zone := ZoneInfo(zone)) and until:
            until = until.astimezone(named_zone)
        return cls(
            unit="minutes" if is_hourly else units[fields["FREQ"]],
            start=datetime.strptime(values["DTSTART"], _STAMP),
            interval=int(fields.get("INTERVAL", 1)) * (HOUR if is_hourly else 1),
            times=tuple(sorted(times)),
            weekdays=tuple(_WEEKDAYS.index(day) for nth, day in named if not nth),
            places=tuple((int(nth), _WEEKDAYS.index(day)) for nth, day in named if nth),
            days=_numbers(fields.get("BYMONTHDAY")),
            months=_numbers(fields.get("BYMONTH")),
            is_either=len({"BYDAY" in each for each in patterns}) > 1,
            until=until and until.replace(tzinfo=None),
            skipped=tuple(
                datetime.strptime(each, _STAMP)
                for each in values.get("EXDATE", "").split(",")
                if each
            ),
            lead=-int(re.sub("[PD]", "", values.get("TRIGGER", "0"))),
            zone=zone,
        )

    @classmethod
    def from_cron(cls, cron: str, now: datetime) -> Self:
        """The rule of a cron expression, from today on. Raises CronSimError or ValueError."""
        midnight = datetime.combine(now.date(), time())
        parsed = CronSim(cron, midnight - timedelta(seconds=1))
        named = cast("set[int | tuple[int, int]]", parsed.weekdays)
        weekdays = {(day - 1) % WEEK for day in named if isinstance(day, int)}
        places = {(max(e[1], LAST), (e[0] - 1) % WEEK) for e in named if isinstance(e, tuple)}
        days = {max(day, LAST) for day in parsed.days}
        is_any = (len(weekdays) == WEEK, days >= {*range(1, 32)})
        if is_any[0] or (is_any[1] and not parsed.day_and):
            weekdays, places = set(), set()
        if is_any[1] or (is_any[0] and not parsed.day_and):
            days = set()
        is_yearly = len(parsed.months) == 1 and not weekdays
        unit = "weeks" if weekdays else "days"
        if days or places:
            unit = "years" if is_yearly else "months"
        start = next(islice(parsed, 1), None)
        if start is None:
            raise ValueError(cron)
        return cls(
            unit=unit,
            start=start,
            times=tuple(sorted(time(h, m) for h in parsed.hours for m in parsed.minutes)),
            weekdays=tuple(sorted(weekdays)),
            places=tuple(sorted(places)),
            days=tuple(sorted(days)),
            months=() if len(parsed.months) == len(MONTHS) else tuple(sorted(parsed.months)),
            is_either=bool(days and weekdays and not parsed.day_and),
        )

    @property
    def cron(self) -> str | None:
        """The cron expression for the same days and times, if any. It cannot say the start."""
        times = self.times
        if self.unit == "minutes" and DAY % self.interval == 0:
            step = timedelta(minutes=self.interval)
            times = tuple((self.start + step * each).time() for each in range(DAY // self.interval))
        elif self.interval > 1:
            return None
        grids = _grids(times)
        is_both = self.days and self.weekdays and not self.is_either
        is_bounded = self.until or self.skipped or self.lead or self.zone
        if len(grids) > 1 or is_both or is_bounded or any(nth < LAST for nth, _ in self.places):
            return None
        [(hours, minutes)] = grids.items()
        weekdays = [str((day + 1) % WEEK) for day in self.weekdays]
        weekdays += [f"{(d + 1) % WEEK}{'l' if n == LAST else f'#{n}'}" for n, d in self.places]
        days = ["l" if day in {LAST, max(_LONGEST_MONTHS)} else day for day in self.days]
        fields = (minutes, hours if len(hours) < DAY // HOUR else (), days, self.months, weekdays)
        return " ".join(_listed(each) or "*" for each in fields)


def next_ring(when: datetime | Rule, now: datetime) -> datetime | None:
    """The time of a single ring, or a rule's next one, in UTC."""
    return when.after(now) if isinstance(when, Rule) else when.astimezone(UTC)


def _grids(times: Iterable[time]) -> dict[tuple[int, ...], list[int]]:
    """For each set of hours, the minutes that occur in exactly those."""
    hours, grids = defaultdict[int, list[int]](list), defaultdict[tuple[int, ...], list[int]](list)
    for each in sorted(times):
        hours[each.minute].append(each.hour)
    for minute in sorted(hours):
        grids[tuple(hours[minute])].append(minute)
    return grids


def _listed(values: Iterable[object]) -> str:
    return ",".join(map(str, values))


def _numbers(text: str | None) -> tuple[int, ...]:
    return tuple(map(int, text.split(","))) if text else ()
