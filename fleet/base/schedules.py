"""When an operation runs: once, or by a cron expression, as Prefect stores it.

The grammar in `fleet.base.times` is imported on use, because most commands read no time.
"""

# ruff: noqa: PLC0415

import re
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from cronsim import CronSimError

from fleet.base.cron import is_portable, next_start
from fleet.base.messages import localized, translate, word_pattern
from standalone.base.errors import InvalidRequest

When = datetime | str
"""A time with its zone, or a cron expression."""

FURTHEST = timedelta(days=366)
_HOURLY = re.compile(r"(\d+) \*(?:/(1|2|3|4|6|8|12))? \* \* \*")
_MORNING = "8:00"


def parse_when(text: str, now: datetime) -> When:
    """Read an ISO time, a cron expression or words such as "weekly on Sunday at 3am".

    `now` carries the site's time zone. Raises InvalidRequest for anything else, for a time that is
    past or over a year away, for more than one run an hour, and for a repetition that Prefect's
    cron expressions cannot say.
    """
    try:
        when = _parse(" ".join(text.split()), now)
        first = next_run(when, now).astimezone(UTC)
        is_clear = not isinstance(when, str) or is_portable(when, now)
    except ValueError, OverflowError, CronSimError, StopIteration:
        raise localized(InvalidRequest, "when-unclear", text=repr(text[:80])) from None
    if isinstance(when, str):
        if not when.split()[0].isdigit():
            raise localized(InvalidRequest, "when-too-often", cron=text[:80])
        if not is_clear:
            raise localized(InvalidRequest, "when-not-portable", cron=when)
        return when
    # By way of UTC, a time that daylight saving skips becomes the real time an hour later.
    local = first.astimezone(now.tzinfo).replace(microsecond=0)
    if not now < first <= now + FURTHEST:
        key = "when-past" if first <= now else "when-too-far"
        raise localized(InvalidRequest, key, time=f"{local:%F %H:%M}")
    return local


def parse_until(text: str, now: datetime) -> datetime:
    """The end of "2d", "two hours", "tomorrow" or "Monday at 9". Raises InvalidRequest."""
    from fleet.base.times.reading import read

    # A day without a time of day means its morning.
    forms = [text, f"{text} {_MORNING}"]
    if (said := read(text)) and said.delay and said.is_length:
        with suppress(ValueError, OverflowError):
            forms = [said.delay.after(now).isoformat()]
    for form in forms:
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
    try:
        return datetime.fromisoformat(text)
    except ValueError:
        return text


def describe_when(when: When, language: str) -> str:
    """Describe a schedule in words, such as "every day at 18:00"."""
    from babel.dates import format_date

    from fleet.base.times.rules import Rule
    from fleet.base.times.wording import describe_rule

    if isinstance(when, datetime):
        day = format_date(when.date(), "full", translate("when-locale", language))
        return translate("when-once", language, day=day, time=f"{when:%H:%M}")
    if hourly := _HOURLY.fullmatch(when):
        return translate("when-hourly", language, minute=hourly[1], hours=int(hourly[2] or 1))
    with suppress(ValueError, CronSimError):
        if _is_plain(when):
            now = datetime.now(UTC)
            return describe_rule(Rule.from_cron(when, now), now, language)
    return translate("when-cron", language, cron=when)


def _is_plain(cron: str) -> bool:
    """Whether Prefect and cron read the expression alike.

    They can differ on steps, on ranges with equal ends, and if both day fields are set.
    """
    _, _, days, _, weekdays = cron.split()
    has_equal_ends = re.search(r"(?i)\b(\w+)-\1\b|\b(0|sun)-(0|7|sun)\b", cron)
    return "/" not in cron and "*" in {days, weekdays} and not has_equal_ends


def _parse(text: str, now: datetime) -> When:
    from fleet.base.times.clocks import Hours
    from fleet.base.times.doubts import TimeMissing
    from fleet.base.times.placing import CRON, ISO, place
    from fleet.base.times.reading import read

    if ISO.fullmatch(text):
        moment = datetime.fromisoformat(text.upper())
        return moment if moment.tzinfo else moment.replace(tzinfo=now.tzinfo)
    if CRON.fullmatch(text) and read(text) is None:
        return text.lower()
    # "Restart it, but tomorrow" is no exception.
    once = read(re.sub(rf"(?i)^(?:{word_pattern('when-opening-words')} )+", "", text))
    said = once if once and not once.repeats else read(text)
    if said is None or (said.is_length and (said.is_bare or said.is_added)):
        raise ValueError(text)
    # A cron expression has no start, so an interval of hours counts from midnight.
    since = now.replace(hour=0, minute=0, second=0) if said.repeats else now
    try:
        when = place(said, since, Hours.AS_WRITTEN)
    except TimeMissing:
        raise ValueError(text) from None
    if isinstance(when, datetime):
        return when
    if said.start or when.cron is None or any(nth < 0 for nth, _ in when.places):
        raise localized(InvalidRequest, "when-not-cron", text=text[:80])
    return when.cron
