"""The tools that calculate with dates, since language models miscount days."""

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime
from functools import partial

from babel.dates import format_date
from dateutil.easter import easter
from dateutil.relativedelta import relativedelta

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.intents.normalize import phrase, with_digits
from agent_app.records import Caller, ToolResult
from agent_app.reminders.times import read_day
from fleet.base.messages import LANGUAGES, Text, fold, join_and, translate, word_list
from fleet.home.settings import Settings

UNITS = ("days", "weeks", "months", "years")
_DAY = {"type": "string", "maxLength": 100, "description": "Such as 24 December; by default today"}
_YEAR = re.compile(r"[12]\d{3}")
_HOLIDAYS: dict[str, Callable[[int], date]] = {
    "christmas": partial(date, month=12, day=25),
    "christmas-eve": partial(date, month=12, day=24),
    "new-year": partial(date, month=1, day=1),
    "new-years-eve": partial(date, month=12, day=31),
    "halloween": partial(date, month=10, day=31),
    "easter": easter,
}


def day_named(text: str, today: date, *, past: bool = False) -> date:
    """A date or a holiday; without a year the next one, or the last. Pure. Raises ValueError."""
    day_in, year = _holiday(text)
    if day_in is None:
        # A slot loses the last point of "24.12.", without which it is a time of day.
        return read_day(re.sub(r"(?<![\d.])\d\d?\.\d\d?$", r"\g<0>.", text), today, past=past)
    day = day_in(year or today.year)
    is_wanted = year or (day <= today if past else day >= today)
    return day if is_wanted else day_in(today.year + (-1 if past else 1))


def _holiday(text: str) -> tuple[Callable[[int], date] | None, int | None]:
    """The function that gives a holiday's date in a year, and the year if the text has one."""
    words = [word for word in phrase(text) if word not in word_list("dates-words-skipped")]
    year = int(words.pop()) if words and _YEAR.fullmatch(words[-1]) else None
    names = {phrase(w): name for name in _HOLIDAYS for w in word_list(f"dates-words-{name}")}
    return _HOLIDAYS.get(names.get(tuple(words), "")), year


def span_named(text: str, language: str) -> relativedelta:
    """Read "six weeks" or "a year and 3 days". Pure. Raises ValueError."""
    units = {fold(word): unit for unit in UNITS for word in word_list(f"dates-words-{unit}")}
    for code in (language, *LANGUAGES):
        words = (
            w for w in with_digits(phrase(text), code) if w not in word_list("units-words-and")
        )
        said = " ".join(
            "1" if w in word_list("units-words-one") else units.get(w, w) for w in words
        )
        # The words of "1.5 weeks" and "-3 days" lack the signs.
        if re.fullmatch(rf"(\d{{1,6}} ({'|'.join(UNITS)}) ?)+", said) and text[0] not in "-.,":
            parts = [(unit, int(number)) for number, unit in re.findall(r"(\d+) (\w+)", said)]
            days, weeks, months, years = (sum(n for u, n in parts if u == unit) for unit in UNITS)
            return relativedelta(days=days, weeks=weeks, months=months, years=years)
    raise ValueError(text)


def is_day(text: str, _language: str) -> bool:
    with suppress(ValueError):
        return bool(day_named(text, date.today()))
    return False


def is_holiday(text: str, _language: str) -> bool:
    return _holiday(text)[0] is not None


def is_span(text: str, language: str) -> bool:
    with suppress(ValueError):
        return span_named(text, language) is not None
    return False


def count(arguments: Arguments, today: date, language: str) -> str:
    """The time between two days, in words. Pure. Raises ValueError."""
    start, end, unit = (arguments.get(key) for key in ("start", "end", "unit"))
    if start and not end and _YEAR.fullmatch(start) and int(start) < today.year:
        age = today.year - int(start)
        return translate("dates-age", language, year=start, before=age - 1, age=age)
    if not (start or end):
        raise ValueError("no day")
    first = day_named(start, today, past=not end) if start else today
    last = day_named(end, first) if end else today
    first, last = sorted((first, last))
    key = "until" if first == today else "since" if last == today else "between"
    days = {"start": _written(first, language), "end": _written(last, language)}
    return translate(f"dates-{key}", language, span=_span(first, last, unit, language), **days)


def shift(arguments: Arguments, today: date, language: str) -> str:
    """The day that is meant, with its weekday. Pure. Raises ValueError or OverflowError."""
    start, amount, past = arguments.get("start"), arguments.get("amount"), arguments.get("past")
    first = day_named(start, today, past=bool(past and not amount)) if start else today
    if not amount:
        return translate("dates-day", language, day=_written(first, language))
    span = span_named(amount, language)
    days = {"start": first, "day": first - span if past else first + span}
    written = {key: _written(day, language) for key, day in days.items()}
    return translate("dates-shifted", language, **written)


def make_tools(settings: Settings) -> list[Tool]:
    def answer(
        calculate: Callable[[Arguments, date, str], str], arguments: Arguments, caller: Caller
    ) -> ToolResult:
        try:
            text = calculate(arguments, datetime.now(settings.zone).date(), caller.language)
        except ValueError, OverflowError:
            text = translate("dates-unfit", caller.language)
            return ToolResult(ok=False, text=text, data={"unfit": True})
        return ToolResult(ok=True, text=text)

    @tool(takes({"start": _DAY, "end": _DAY, "unit": {"type": "string", "enum": [*UNITS]}}))
    async def count_days(arguments: Arguments, caller: Caller) -> ToolResult:
        """The time until a day, since a day or between two days, or someone's age."""
        return answer(count, arguments, caller)

    amount = {"type": "string", "maxLength": 100, "description": "Such as 6 weeks"}

    @tool(takes({"start": _DAY, "amount": amount, "past": {"type": "boolean"}}))
    async def add_to_date(arguments: Arguments, caller: Caller) -> ToolResult:
        """The date and weekday of a day, or of some time after or before it."""
        return answer(shift, arguments, caller)

    return [count_days, add_to_date]


def _span(first: date, last: date, unit: str | None, language: str) -> str:
    days, between = (last - first).days, relativedelta(last, first)
    parts = {
        "weeks": {"weeks": days // 7, "days": days % 7},
        "months": {"months": 12 * between.years + between.months, "days": between.days},
        "years": {"years": between.years, "months": between.months, "days": between.days},
    }.get(unit or "", {"days": days})
    texts = [Text(f"dates-{name}", count=number) for name, number in parts.items() if number]
    return join_and(
        [each.to(language) for each in texts or [Text("dates-days", count=0)]], language
    )


def _written(day: date, language: str) -> str:
    return format_date(day, "full", locale=translate("when-locale", language))
