"""Puts times and rules into words, which read back as the same times. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, time
from itertools import groupby, pairwise

from babel import Locale
from babel.dates import format_date, format_skeleton, get_day_names, get_month_names

from fleet.base.durations import exact_duration
from fleet.base.messages import join_and, translate
from fleet.base.times.rules import DAY, HOUR, LAST, MONTHS, Rule
from fleet.base.times.zones import city_of

_WORKDAYS = (0, 1, 2, 3, 4)
_MOST_TIMES_LISTED = 4


def describe_moment(at: datetime, now: datetime, language: str) -> str:
    """A time in the zone of `now`, as in "tomorrow at 07:30"."""
    at = at.astimezone(now.tzinfo)
    which = {0: "today", 1: "tomorrow"}.get((at.date() - now.date()).days, "other")
    day = format_date(at, "full", _locale(language))
    return translate("times-moment", language, which=which, day=day, time=f"{at:%H:%M}")


def describe_day(day: date, today: date, language: str) -> str:
    """A day with its weekday, as in "today (Sunday)"."""
    which = {0: "today", 1: "tomorrow"}.get((day - today).days, "other")
    name = format_date(day, "full" if which == "other" else "EEEE", _locale(language))
    return translate("times-day", language, which=which, day=name)


def describe_rule(rule: Rule, now: datetime, language: str) -> str:
    """What is left of a rule, as in "every Tuesday at 07:00, until 1 March 2027"."""
    words = [_pattern(rule, language)]
    if rule.zone:
        city = city_of(rule.zone, language)
        kind = "offset" if city.startswith("UTC") else "city"
        words[0] = translate("times-in-zone", language, rule=words[0], kind=kind, city=city)
    if rule.lead:
        length = exact_duration(abs(rule.lead) * DAY * HOUR, language)
        key = "times-before" if rule.lead > 0 else "times-after"
        words.append(translate(key, language, length=length))
    first = next(replace(rule, until=None, skipped=()).rings(now), (rule.start,))[0]
    if rule.unit == "minutes":
        words.append(translate("times-from", language, day=_day_at(first, language)))
    elif rule.interval > 1 or rule.is_waiting(now):
        words.append(translate("times-from", language, day=_day(first, language)))
    if until := rule.until:
        is_cut = any(each > until for each in rule.times_on(until.date(), now))
        day = _day_at(until, language) if is_cut else _day(until, language)
        words.append(translate("times-until", language, day=day))
    if exceptions := [*_exceptions(rule, first, now, language)]:
        words.append(translate("times-except", language, what=join_and(exceptions, language)))
    return ", ".join(words)


def _pattern(rule: Rule, language: str) -> str:
    if rule.unit == "minutes":
        return _step(rule.interval, language)
    if rule.is_either:
        monthly = replace(rule, weekdays=(), is_either=False)
        weekly = replace(rule, unit="weeks", days=(), is_either=False)
        return join_and([_pattern(monthly, language), _pattern(weekly, language)], language)
    is_weekly = rule.unit == "weeks"
    if is_weekly and rule.interval == 1 and rule.weekdays == _WORKDAYS:
        days = translate("times-workdays", language)
    else:
        picked = _weekdays(rule.weekdays, language) if is_weekly else _dates(rule, language)
        days = translate(f"times-every-{rule.unit}", language, number=rule.interval, days=picked)
    return f"{days} {_times(rule.times, language)}"


def _dates(rule: Rule, language: str) -> str:
    """The days of a month, or of a year."""
    locale = _locale(language)
    if rule.unit == "years" and len(rule.days) == len(rule.months) == 1 and LAST not in rule.days:
        leap_day = datetime(2000, rule.months[0], rule.days[0])
        return format_skeleton("MMMMd", leap_day, locale=locale)
    names = get_day_names(locale=locale)
    days = [f"{_ordinal(nth, language)} {names[day]}" for nth, day in rule.places]
    days += [_ordinal(day, language) for day in rule.days if day != LAST]
    days += [translate("times-last-day", language)] if LAST in rule.days else []
    dates = translate("times-dates", language, days=join_and(days, language))
    if rule.unit != "years":
        return dates
    return f"{dates} {join_and(_months(rule.months, language), language)}"


def _times(times: Sequence[time], language: str) -> str:
    written = [f"{each:%H:%M}" for each in times]
    steps = {b - a for a, b in pairwise(each.hour * HOUR + each.minute for each in times)}
    if len(steps) == 1 and len(times) > _MOST_TIMES_LISTED:
        step = _step(steps.pop(), language)
        return translate("times-window", language, step=step, first=written[0], last=written[-1])
    return translate("times-at", language, times=join_and(written, language))


def _step(minutes: int, language: str) -> str:
    hours, rest = divmod(minutes, HOUR)
    key = "times-every-minutes" if rest else "times-every-hours"
    return translate(key, language, number=minutes if rest else hours)


def _exceptions(rule: Rule, first: datetime, now: datetime, language: str) -> Iterator[str]:
    if rule.weekdays and rule.unit != "weeks" and not rule.is_either:
        others = [day for day in range(7) if day not in rule.weekdays]
        yield translate("times-on", language, day=_weekdays(others, language))
    if rule.months and rule.unit != "years":
        yield from _months([each for each in MONTHS if each not in rule.months], language)
    coming = (each for each in rule.skipped if each >= first)
    for day, group in groupby(coming, key=datetime.date):
        skipped = [*group]
        is_whole = {*skipped} >= {*rule.times_on(day, now)}
        days = [_day(day, language)] if is_whole else [_day_at(e, language) for e in skipped]
        yield from (translate("times-on", language, day=each) for each in days)


def _weekdays(days: Sequence[int], language: str) -> str:
    names = get_day_names(locale=_locale(language))
    return join_and([names[day] for day in days], language)


def _months(months: Sequence[int], language: str) -> list[str]:
    names = get_month_names(locale=_locale(language))
    return [translate("times-in-month", language, month=names[each]) for each in months]


def _ordinal(number: int, language: str) -> str:
    form = {LAST: "last", -2: "penultimate"}.get(number)
    form = form or Locale.parse(_locale(language)).ordinal_form(number)
    return translate("times-ordinal", language, number=number, form=form)


def _day(day: date, language: str) -> str:
    return format_date(day, "long", _locale(language))


def _day_at(moment: datetime, language: str) -> str:
    return f"{_day(moment, language)} {_times([moment.time()], language)}"


def _locale(language: str) -> str:
    return translate("when-locale", language)
