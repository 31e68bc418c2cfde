"""Resolves a parsed time to a date or a rule. Pure.

What is missing or in doubt is asked for, never guessed.
"""

import re
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from itertools import count
from zoneinfo import ZoneInfo

from cronsim import CronSimError

from fleet.base.messages import localized
from fleet.base.times.clocks import DIAL, Hours, at, minutes_of
from fleet.base.times.doubts import ANSWER, Doubts, TimeMissing
from fleet.base.times.periods import first_days, stretches
from fleet.base.times.reading import read
from fleet.base.times.repeating import amended, begun, rule_of
from fleet.base.times.rules import DAY, HOUR, Rule, next_ring
from fleet.base.times.said import Clock, Said
from standalone.base.errors import InvalidRequest

FURTHEST = timedelta(days=36_525)
ISO = re.compile(r"(?i)\d{4}-\d\d-\d\d[t ]\d\d:\d\d[\d:.+z-]*")
CRON = re.compile(r"(?i)[\d*/,-]+ [\d*/,-]+ [\dl*/,-]+ \S+ \S+")
_UNREADABLE = (ValueError, OverflowError, CronSimError, StopIteration)
_OF_A_RULE = {"until", "lasting", "count", "exceptions"}


def read_time(
    text: str, now: datetime, old: datetime | Rule | None = None, *, hours: Hours = Hours.DAYTIME
) -> datetime | Rule:
    """The time or the rule that a text means. `now` carries the site's time zone.

    The text may also be an ISO time, a cron expression or a rule's own text. What it leaves open is
    taken from the `old` time. Raises TimeMissing if the day or the time of day is missing or in
    doubt, and InvalidRequest for a time that is unclear, past or over a century away.
    """
    try:
        when = _when(" ".join(text.split()), now, old, hours)
        ring = next_ring(when, now)
        first = ring and ring.astimezone(now.tzinfo)
    except _UNREADABLE:
        words = text.replace(ANSWER, ", ").strip()[:80]
        raise localized(InvalidRequest, "times-unclear", text=words) from None
    if first is None:
        raise localized(InvalidRequest, "times-ended")
    if not _is_after(first, now) or first > now + FURTHEST:
        key = "times-too-far" if _is_after(first, now) else "when-past"
        raise localized(InvalidRequest, key, time=f"{first:%F %H:%M}")
    return when if isinstance(when, Rule) else first


def likely_moment(text: str, now: datetime) -> datetime | None:
    """The single time that a text most likely means, for looking something up."""
    with suppress(InvalidRequest, *_UNREADABLE):
        said = read(text)
        when = place(said, now) if said else read_time(text, now)
        return when if isinstance(when, datetime) else None
    return None


def place(said: Said, now: datetime, hours: Hours = Hours.DAYTIME) -> datetime | Rule:
    """The time or the rule, even if it is past. Raises TimeMissing or ValueError."""
    if said.lacks_clock:
        raise localized(TimeMissing, "times-which-time")
    if said.lacks_day:
        raise localized(TimeMissing, "times-which-day")
    if said.zone:
        now = now.astimezone(ZoneInfo(said.zone))
    if said.repeats:
        return rule_of(said, now, hours.earliest)
    if said.given & {*_OF_A_RULE, "start"}:
        raise ValueError("only a repetition has a start, an end or an exception")
    if said.delay and said.is_length:
        return said.delay.after(now)
    moment = _moment(said, now, hours)
    return said.shift.after(moment) if said.shift else moment


def _when(text: str, now: datetime, old: datetime | Rule | None, hours: Hours) -> datetime | Rule:
    if ISO.fullmatch(text):
        moment = datetime.fromisoformat(text.upper())
        return moment if moment.tzinfo else moment.replace(tzinfo=now.tzinfo)
    if text.startswith("DTSTART"):
        return Rule.parse(text)
    words, *answers = text.split(ANSWER)
    if (said := read(words)) is not None:
        return _settled(said, answers, now, old, hours)
    if CRON.fullmatch(text):
        return Rule.from_cron(text, now)
    raise ValueError(text)


def _settled(
    said: Said, answers: list[str], now: datetime, old: datetime | Rule | None, hours: Hours
) -> datetime | Rule:
    def placed(reading: Said) -> datetime | Rule:
        return _changed(reading, now, old, hours) if old else place(reading, now, hours)

    def is_coming(reading: Said) -> bool:
        try:
            ring = next_ring(placed(reading), now)
        except _UNREADABLE:
            return False
        return ring is not None and _is_after(ring, now)

    return placed(Doubts(now, hours, is_coming).settle(said, answers))


def _moment(said: Said, now: datetime, hours: Hours) -> datetime:
    [minutes], today, zone = minutes_of(said, hours.earliest), now.date(), now.tzinfo
    if said.has_day and (said.ahead != 0 or said.delay):
        days = (each.first for each in stretches(said, today))
        first = at(next(days), minutes, zone)
        is_over = first.date() == today and not _is_after(first, now) and not said.turn
        return at(next(days, today), minutes, zone) if is_over else first
    first_days(said, today)  # "today" must agree with a weekday or a date
    is_open = not (said.periods or said.clocks[0].is_exact)
    if is_open and said.has_day and _is_after(at(today, minutes, zone), now):
        return at(today, minutes, zone)
    takes_both = hours is Hours.DAYTIME or (hours is Hours.MORNING and said.has_day)
    step = DIAL if is_open and takes_both else DAY
    times = (at(today, each, zone) for each in count(minutes % step, step))
    coming = next(each for each in times if _is_after(each, now))
    is_meant = not said.has_day or coming.date() == today or minutes >= DAY
    return coming if is_meant else at(today, minutes, zone)


def _is_after(moment: datetime, now: datetime) -> bool:
    """Whether a moment is after `now`.

    Compares in UTC: within one zone, Python compares what the clock shows.
    """
    return moment.astimezone(UTC) > now


def _changed(said: Said, now: datetime, old: datetime | Rule, hours: Hours) -> datetime | Rule:
    """Apply a new time to an old one: "at 6" keeps the days, and "on Friday" the time of day."""
    before = (next_ring(old, now) or now).astimezone(now.tzinfo)
    if said.is_length:
        return place(said, before if said.is_added else now)
    if said.shift and said.given == {"shift"}:
        return said.shift.after(before)
    if isinstance(old, Rule) and said.given <= _OF_A_RULE:
        return amended(old, said, now, hours.earliest)
    if said.clocks and said.given <= {"clocks", "periods", "is_bare"}:
        return _at_another_time(said, now, old, before, hours)
    if said.lacks_clock and not (said.clocks or said.periods):
        times = old.times if isinstance(old, Rule) and said.repeats else ()
        clocks = (Clock(t.hour * HOUR + t.minute, is_exact=True) for t in times or [before.time()])
        zone = said.zone or (old.zone if times and isinstance(old, Rule) else "")
        said = replace(said, clocks=tuple(clocks), zone=zone)
    when = place(said, now, hours)
    if isinstance(when, Rule) and isinstance(old, Rule) and when.until is None:
        return replace(when, until=old.until)
    return when


def _at_another_time(
    said: Said, now: datetime, old: datetime | Rule, before: datetime, hours: Hours
) -> datetime | Rule:
    """Change only the time of day. "At 6" means am or pm, whichever is nearer to the old time."""
    if isinstance(old, Rule):
        before = before.astimezone(old.zone_at(now))
    nearest = min(max(before.hour * HOUR - DIAL // 2, 0), DIAL)
    minutes = minutes_of(said, nearest)[0] % DAY
    if not isinstance(old, Rule):
        moved = at(before.date(), minutes, now.tzinfo)
        return moved if _is_after(moved, now) else place(said, now, hours)
    new = time(*divmod(minutes, HOUR))
    is_counted = old.unit == "minutes"
    keeps_start = not is_counted and (old.interval > 1 or old.is_waiting(now))
    rule = replace(
        old,
        unit="days" if is_counted else old.unit,
        interval=1 if is_counted else old.interval,
        start=at(old.start.date() if keeps_start else now.date(), 0),
        times=(new,),
        until=old.until and datetime.combine(old.until, time(23, 59, 59)),
        skipped=tuple(sorted({datetime.combine(each, new) for each in old.skipped})),
    )
    return begun(rule, now)
