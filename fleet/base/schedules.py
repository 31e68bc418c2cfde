"""Parse and describe when an operation runs: once, or by a cron expression.

`locales/<language>/times.yaml` maps a language's phrases to the tokens that this module parses.
Every word must be understood: a parser that skips words would reboot a machine at the wrong time.
"""

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime, time, timedelta
from functools import cache

import yaml
from babel.dates import format_date, get_day_names
from cronsim import CronSimError

from fleet.base.cron import is_portable, next_start
from fleet.base.messages import LANGUAGES, LOCALES, join_and, localized, translate, word_pattern
from standalone.base.errors import InvalidRequest

When = datetime | str
"""A time with its zone, or a cron expression."""

WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
DAYS_AHEAD = {"today": 0, "tomorrow": 1, "overmorrow": 2}
_PERIODS = frozenset({"am", "pm", "night", "overnight"})
_NOON, _DAWN = 12, 6
FURTHEST = timedelta(days=366)
_CRON = re.compile(r"[\d*/,-]+ [\d*/,-]+ [\dl*/,-]+ \S+ \S+")
_HOURLY = re.compile(r"(\d+) \*(?:/(1|2|3|4|6|8|12))? \* \* \*")
_AT_TIMES = re.compile(r"(\d+) (\d+(?:,\d+)*) (\*|\d+(?:,\d+)*) \* ([\w,*-]+)")
_DAY = r"[0-7]|mon|tue|wed|thu|fri|sat|sun"
_ISO = re.compile(r"\d{4}-\d\d-\d\d[t ]\d\d:\d\d[\d:.+z-]*")
_DATE = re.compile(r"\d{4}-\d\d-\d\d")
_WORD = re.compile(rf"{_DATE.pattern}|\d+(?:[:.]\d\d)?|[^\W\d]+|[^\s,.'’]")
_CLOCK = re.compile(r"(half )?(\d{1,2})(?:(?:[:.]| oclock )(\d\d)| oclock)?")
_DELAY = re.compile(r"in (\d{1,6}) (seconds|minutes|hours|days|weeks)")
_DURATION = re.compile(r"(\d{1,4}) ?([mhdw])")
_UNITS = {"m": "minutes", "h": "hours", "d": "days", "w": "weeks"}
_LONGEST_PHRASE = 5


def parse_when(text: str, now: datetime) -> When:
    """Read an ISO time, a cron expression or words such as "on weekdays at 18:00".

    `now` carries the site's time zone. Raises InvalidRequest for anything else, for a time that is
    past or over a year away, for more than one run an hour, and for cron forms that Prefect
    reads differently than Debian does.
    """
    try:
        when = _parse(" ".join(text.lower().split()), now)
        first = next_run(when, now).astimezone(UTC)
        is_clear = not isinstance(when, str) or is_portable(when, now)
    except ValueError, OverflowError, CronSimError, StopIteration:
        raise localized(InvalidRequest, "when-unclear", text=repr(text[:80])) from None
    if isinstance(when, str):
        if not when.split()[0].isdigit():
            raise localized(InvalidRequest, "when-too-often", cron=when)
        if not is_clear:
            raise localized(InvalidRequest, "when-not-portable", cron=when)
        return when
    if not now < first <= now + FURTHEST:
        key = "when-past" if first <= now else "when-too-far"
        raise localized(InvalidRequest, key, time=f"{when:%F %H:%M}")
    # By way of UTC, a time that daylight saving skips becomes the real time an hour later.
    return first.astimezone(now.tzinfo).replace(microsecond=0)


def is_formal(text: str) -> bool:
    """Whether a text has the form of an ISO time or of a cron expression."""
    return bool(_ISO.fullmatch(text.lower()) or _CRON.fullmatch(text.lower()))


def parse_until(text: str, now: datetime) -> datetime:
    """The end of "2d", "two hours", "tomorrow" or "Monday at 9". Raises InvalidRequest."""
    words = re.sub(rf"(?i)^{word_pattern('silencing-next-words')} ", "", text)
    if short := _DURATION.fullmatch(text.strip().lower()):
        words = f"{short[1]} {_UNITS[short[2]]}"
    # A day without a time of day means its morning.
    for form in (words, f"in {words}", f"{words} 8:00"):
        with suppress(InvalidRequest):
            if isinstance(end := parse_when(form, now), datetime):
                return end
    raise localized(InvalidRequest, "silencing-until-unclear", text=repr(text[:80])[1:-1])


def next_run(when: When, now: datetime) -> datetime:
    """The time of the next run, in the zone of `now`."""
    return next_start(when, now) if isinstance(when, str) else when.astimezone(now.tzinfo)


def dump_when(when: When) -> str:
    """Serialise a time or cron expression losslessly, for `parse_when` and `load_when`."""
    return when if isinstance(when, str) else when.isoformat()


def load_when(text: str) -> When:
    """Parse the output of `dump_when`, without validation."""
    return datetime.fromisoformat(text) if _ISO.fullmatch(text.lower()) else text


def describe_when(when: When, language: str) -> str:
    """Describe a schedule in words, such as "every day at 18:00"."""
    locale = translate("when-locale", language)
    if isinstance(when, datetime):
        day = format_date(when.date(), "full", locale)
        return translate("when-once", language, day=day, time=f"{when:%H:%M}")
    if hourly := _HOURLY.fullmatch(when):
        return translate("when-hourly", language, minute=hourly[1], hours=int(hourly[2] or 1))
    minute, hours, dates, days = m.groups() if (m := _AT_TIMES.fullmatch(when)) else ("",) * 4
    at = join_and([f"{hour:0>2}:{minute:0>2}" for hour in hours.split(",")], language)
    if days == "*":
        key = "when-daily" if dates == "*" else "when-monthly"
        return translate(key, language, dates=join_and(dates.split(","), language), time=at)
    if dates != "*" or not (numbers := _weekdays(days)):
        return translate("when-cron", language, cron=when)
    names = get_day_names(locale=locale)
    key = "when-weekdays" if numbers == [0, 1, 2, 3, 4] else "when-weekly"
    return translate(key, language, days=", ".join(names[each] for each in numbers), time=at)


def _weekdays(field: str) -> list[int]:
    """The days of a cron field, from 0 for Monday; empty for anything but days and ranges."""
    found: set[int] = set()
    for part in field.lower().split(","):
        if not (span := re.fullmatch(rf"({_DAY})(?:-({_DAY}))?", part)):
            return []
        ends = (span[1], span[2] or span[1])
        first, last = (int(d) if d.isdigit() else (WEEKDAYS.index(d) + 1) % 7 for d in ends)
        if first > last:
            return []
        found |= {(day - 1) % 7 for day in range(first, last + 1)}
    return sorted(found)


def _parse(text: str, now: datetime) -> When:
    if _ISO.fullmatch(text):
        moment = datetime.fromisoformat(text.upper())
        return moment if moment.tzinfo else moment.replace(tzinfo=now.tzinfo)
    if _CRON.fullmatch(text):
        return text
    for language in LANGUAGES:  # English first: "am" is filler in German
        with suppress(ValueError):
            return _from_tokens(tokens_of(_WORD.findall(text), read_vocabulary(language)), now)
    raise ValueError(text)


@cache
def read_vocabulary(language: str, name: str = "times.yaml") -> dict[str, str]:
    """Load a language's phrase-to-token map; empty if it has no such file."""
    paths = (LOCALES / language).glob(name)
    files = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in paths]
    return {phrase: tokens for file in files for tokens in file for phrase in file[tokens]}


def tokens_of(words: Sequence[str], vocabulary: Mapping[str, str]) -> list[str]:
    """Replace phrases by their tokens, the longest first. Raises ValueError for an unknown word."""
    tokens: list[str] = []
    while words:
        phrases = (" ".join(words[:length]) for length in range(_LONGEST_PHRASE, 0, -1))
        phrase = next((each for each in phrases if each in vocabulary), words[0])
        if phrase not in vocabulary and not phrase[0].isdigit():
            raise ValueError(phrase)
        tokens += vocabulary.get(phrase, phrase).split()
        words = words[len(phrase.split()) :]
    return tokens


def _from_tokens(tokens: list[str], now: datetime) -> When:
    if delay := _DELAY.fullmatch(" ".join(tokens)):
        return now.astimezone(UTC) + timedelta(**{delay[2]: int(delay[1])})
    if tokens == ["every", "hours"]:
        return "0 * * * *"
    weekdays = [number for number, name in enumerate(WEEKDAYS) if name in tokens]
    dates = [token for token in tokens if token in DAYS_AHEAD or _DATE.fullmatch(token)]
    read = {"every", *WEEKDAYS, *_PERIODS, *dates}
    clock = _clock(" ".join(token for token in tokens if token not in read), _PERIODS & {*tokens})
    if "every" in tokens and not dates:
        days = ",".join(str((day + 1) % 7) for day in weekdays)
        return f"{clock.minute} {clock.hour} * * {days or '*'}"
    if "every" in tokens or len(dates) + len(weekdays) > 1:
        raise ValueError("several days")
    after_midnight = "overnight" in tokens and clock.hour < _DAWN
    today = datetime.combine(now.date(), clock, now.tzinfo)
    if not dates or (dates == ["today"] and after_midnight):
        week = (today + timedelta(days=ahead) for ahead in range(8))
        return next(at for at in week if at > now and weekdays in ([], [at.weekday()]))
    if dates[0] in DAYS_AHEAD:
        return today + timedelta(days=DAYS_AHEAD[dates[0]] + after_midnight)
    return datetime.combine(date.fromisoformat(dates[0]), clock, now.tzinfo)


def _clock(text: str, periods: frozenset[str]) -> time:
    """Parse a time of day; assume a 24-hour clock unless a period such as pm is given."""
    found = _CLOCK.fullmatch(text)
    if not found or (found[1] and found[3]) or {"am", "pm"} <= periods:
        raise ValueError(text)
    hour, minute = int(found[2]), int(found[3] or 0)
    if found[1]:
        hour, minute = hour - 1, 30
    if periods and hour <= _NOON:
        hour %= _NOON
        if "pm" in periods or ("am" not in periods and hour >= _DAWN):
            hour += _NOON
    return time(hour, minute)
