"""Turns a parsed repetition into a rule. Pure. Raises ValueError if no rule can express it."""

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from itertools import islice

from fleet.base.times.clocks import at, minutes_of
from fleet.base.times.periods import WEEKEND, first_days
from fleet.base.times.rules import DAY, HOUR, MONTHS, WEEK, Rule
from fleet.base.times.said import Said

_SECOND = timedelta(seconds=1)
_LAST_SECOND = time(23, 59, 59)


def rule_of(said: Said, now: datetime, earliest: int | None) -> Rule:
    """The rule, from its first ring after `now`. `earliest` is as in `minutes_of`."""
    said = _with_days(_with_bounds(said), now.date())
    start = _start(said, now, earliest)
    if said.step and not _keeps_to_the_clock(said):
        return amended(_counted(said, start, now, earliest), said, now, earliest)
    if said.step:
        minutes = _steps(said, earliest)
    else:
        minutes = minutes_of(said if said.clocks else said.start or said, earliest)
    interval, unit = _interval(said)
    pattern = Rule(
        unit=unit,
        start=start,
        times=(time(),),
        weekdays=tuple(sorted({*said.weekdays})),
        places=tuple(sorted({*said.places})),
        days=tuple(sorted({*said.days})),
        months=tuple(sorted({*said.months})),
        zone=said.zone,
    )
    rule = _at_times(_excepting(pattern, said), minutes, said, interval)
    rule = replace(begun(rule, now), interval=interval)
    return amended(rule, replace(said, exceptions=_dated(said.exceptions)), now, earliest)


def begun(rule: Rule, now: datetime) -> Rule:
    """The rule with its start moved to its next ring, from which an interval counts."""
    first = next(replace(rule, until=None, skipped=()).rings(now + _SECOND), None)
    if first is None:
        raise ValueError("it never rings")
    return replace(rule, start=first[0])


def amended(rule: Rule, said: Said, now: datetime, earliest: int | None) -> Rule:
    """The rule with the exceptions and the end that were said."""
    rule = _excepting(rule, said)
    for each in _dated(said.exceptions):
        rule = rule.skipping(_skipped(rule, each, now, earliest))
    if said.count:
        *_, (last, _) = islice(rule.rings(now + _SECOND), said.count)
        return replace(rule, until=last)
    if said.lasting:
        first = max(rule.start, begun(rule, now).start).replace(tzinfo=now.tzinfo)
        return _ending(rule, said.lasting.after(first).replace(tzinfo=None) - _SECOND, now)
    if said.until:
        since = rule.start if said.start else _naive(now)
        return _ending(rule, _end(said.until, since, now.date(), earliest), now)
    return rule


def _with_bounds(said: Said) -> Said:
    """Turn the span in "every day next week" or "every day in March" into a start and an end."""
    is_yearly = said.days or said.places or (said.every or "__")[1] == "years"
    months = () if is_yearly else said.months
    span = Said(ahead=said.ahead, around=said.around, months=months, year=said.year)
    if span == Said():
        return said
    if said.start or said.until or months[1:] or (said.year and is_yearly):
        raise ValueError("two ends")
    # "Until next week" would end before it.
    last = replace(span, weekdays=tuple(range(WEEK)))
    rest = replace(said, ahead=None, around=None, year=0, months=said.months if is_yearly else ())
    return replace(rest, start=span, until=last)


def _with_days(said: Said, today: date) -> Said:
    """Fill in the days: those of a weekend, of a holiday, or of the start if none are named."""
    if said.is_weekend:
        return replace(said, is_weekend=False, weekdays=(*said.weekdays, *WEEKEND))
    if said.holiday:
        days = [first_days(replace(said, year=year), today).first for year in (2027, 2028)]
        if len({(day.month, day.day) for day in days}) > 1:
            raise ValueError("its date moves")
        return replace(said, holiday="", days=(days[0].day,), months=(days[0].month,))
    if said.picks_days or not said.every or said.every[1] == "days" or not said.start:
        return said
    day = first_days(said.start, today).first
    if said.every[1] == "weeks":
        return replace(said, weekdays=(day.weekday(),))
    return replace(said, days=(day.day,), months=(day.month,) if said.every[1] == "years" else ())


def _interval(said: Said) -> tuple[int, str]:
    natural = "weeks" if said.weekdays else "days"
    if said.days or said.places:
        natural = "years" if said.months else "months"
    interval, unit = said.every or (1, natural)
    if unit == "days" and said.weekdays and (interval == 1 or interval % WEEK == 0):
        interval, unit = max(1, interval // WEEK), "weeks"
    named = said.clocks if unit == "days" else said.weekdays + said.places + said.days
    is_miscounted = said.frequency and named and said.frequency != len(named)
    if unit != natural or is_miscounted or (said.weekdays and said.days):
        raise ValueError("the days do not fit the interval")
    return interval, unit


def _start(said: Said, now: datetime, earliest: int | None) -> datetime:
    """The earliest time at which the rule may ring."""
    if said.start is None or not (said.start.has_day or said.start.delay):
        return at(now.date(), 0)
    if said.start.delay and said.start.delay.seconds:
        return _naive(said.start.delay.after(now)).replace(second=0)
    minutes = minutes_of(said.start, earliest) if said.start.clocks else [0]
    return at(first_days(said.start, now.date()).first, minutes[0])


def _keeps_to_the_clock(said: Said) -> bool:
    """Whether an interval of hours or minutes has the same times on each of its days."""
    is_excepted = len(_dated(said.exceptions)) < len(said.exceptions)
    return bool(said.picks_days or said.every or is_excepted or said.window)


def _counted(said: Said, start: datetime, now: datetime, earliest: int | None) -> Rule:
    """A rule that counts an interval in real time, from the time that was said or from now."""
    timed = said if said.clocks else said.start
    if said.shift or said.clocks[1:] or (said.periods and not said.clocks):
        raise ValueError("no single first time")
    if timed and timed.clocks:
        start = at(start.date(), minutes_of(timed, earliest)[0])
    elif start <= _naive(now):
        start = _naive(now).replace(second=0)
    return begun(Rule("minutes", start, said.step, zone=said.zone), now)


def _steps(said: Said, earliest: int | None) -> list[int]:
    """The times of "every 2 hours from 9 to 5"."""
    if said.clocks or said.periods:
        raise ValueError("an interval and a time")
    if said.window is None:
        if DAY % said.step or any(each and each.clocks for each in (said.start, said.until)):
            raise ValueError("other times on each day")
        return [*range(0, DAY, said.step)]
    [first] = minutes_of(said.window[0], earliest)
    [last] = minutes_of(said.window[1], None if earliest is None else first + 1)
    if last <= first:
        raise ValueError("it ends before it begins")
    return [*range(first, last + 1, said.step)]


def _at_times(rule: Rule, minutes: list[int], said: Said, interval: int) -> Rule:
    """The rule with its times of day. Midnight or a lead time may move them to another day."""
    shift = said.shift.fixed if said.shift else timedelta()
    if shift is None or shift.seconds % HOUR:
        raise ValueError("no fixed lead time")
    moved = [divmod(each + shift // timedelta(minutes=1), DAY) for each in minutes]
    rule = replace(rule, times=tuple(sorted({time(*divmod(each, HOUR)) for _, each in moved})))
    is_plain = interval == 1 and not (rule.months or rule.days or rule.places)
    if is_plain and not rule.weekdays:
        return rule
    [days] = {days for days, _ in moved}
    if is_plain:
        return replace(rule, weekdays=tuple(sorted((day + days) % WEEK for day in rule.weekdays)))
    return replace(rule, lead=-days)


def _dated(exceptions: tuple[Said, ...]) -> tuple[Said, ...]:
    """The exceptions for single days or weeks, unlike "except Sundays" or "except in August"."""
    lasting = ({"weekdays"}, {"is_weekend"}, {"months"})
    return tuple(each for each in exceptions if each.given not in lasting)


def _excepting(rule: Rule, said: Said) -> Rule:
    """The rule without the excepted weekdays and months."""
    lasting = [each for each in said.exceptions if each not in _dated(said.exceptions)]
    weekdays = {day for each in lasting for day in (WEEKEND if each.is_weekend else each.weekdays)}
    months = {month for each in lasting for month in each.months}
    kept_days = tuple(day for day in rule.weekdays or range(WEEK) if day not in weekdays)
    kept_months = tuple(month for month in rule.months or MONTHS if month not in months)
    if not (kept_days and kept_months) or (weekdays and rule.days):
        raise ValueError("nothing is left")
    if weekdays:
        is_weekly = rule.unit == "days" and rule.interval == 1 and (said.every or (1,))[0] == 1
        rule = replace(rule, weekdays=kept_days, unit="weeks" if is_weekly else rule.unit)
    return replace(rule, months=kept_months) if months else rule


def _skipped(rule: Rule, said: Said, now: datetime, earliest: int | None) -> list[datetime]:
    first, last = first_days(said, now.date())
    days = (first + timedelta(days=number) for number in range((last - first).days + 1))
    times = [each for day in days for each in rule.times_on(day, now)]
    if not (said.clocks or said.periods):
        return times
    # "Except on Sunday at 10" names another time, and skips nothing.
    named = [at(first, each) for each in minutes_of(said, earliest)]
    if not (said.days and named and {*named} <= {*times}):
        raise ValueError("it does not ring then")
    return named


def _end(said: Said, start: datetime, today: date, earliest: int | None) -> datetime:
    """A rule's last moment. A named day is included, but "until March" ends before March."""
    if said.delay and said.delay.seconds:
        raise ValueError("no day")
    if not (said.has_day or said.delay):
        first = start.hour * HOUR + start.minute
        [minutes] = minutes_of(said, None if earliest is None else first)
        return at(start.date(), minutes if minutes >= first else minutes + DAY)
    days = first_days(said, today if said.is_relative else start.date())
    if said.clocks:
        return at(days.last, minutes_of(said, earliest)[0])
    is_included = said.names_a_day or said.delay
    return datetime.combine(days.last, _LAST_SECOND) if is_included else at(days.first, 0) - _SECOND


def _ending(rule: Rule, end: datetime, now: datetime) -> Rule:
    """The rule ending with its last ring up to `end` on that day, or else with the day before."""
    times = [each for each in rule.times_on(end.date(), now) if each <= end]
    if end.time() == _LAST_SECOND:
        return replace(rule, until=end)
    return replace(rule, until=max(times, default=at(end.date(), 0) - _SECOND))


def _naive(moment: datetime) -> datetime:
    return moment.replace(tzinfo=None, microsecond=0)
