"""The tools that calculate with dates, since language models miscount days."""

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime

from babel.dates import format_date
from dateutil.relativedelta import relativedelta

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.records import Caller, ToolResult
from fleet.base.messages import Text, join_and, translate
from fleet.base.times.periods import read_day, said_day
from fleet.base.times.reading import read
from fleet.home.settings import Settings

UNITS = ("days", "weeks", "months", "years")
_DAY = {"type": "string", "maxLength": 100, "description": "Such as 24 December; by default today"}
_YEAR = re.compile(r"[12]\d{3}")


def span_named(text: str) -> relativedelta:
    """Read "six weeks" or "a year and 3 days". Pure. Raises ValueError."""
    said = read(text)
    span = said.delay if said and said.is_length else None
    if span is None or span.seconds or min(span.months, span.days) < 0:
        raise ValueError(text)
    return span.on_calendar


def is_day(text: str, _language: str) -> bool:
    with suppress(ValueError, OverflowError):
        return bool(read_day(text, date.today())) and not said_day(text).is_length
    return False


def is_span(text: str, _language: str) -> bool:
    with suppress(ValueError):
        return span_named(text) is not None
    return False


def count(arguments: Arguments, today: date, language: str) -> str:
    """The time between two days, in words. Pure. Raises ValueError."""
    start, end, unit = (arguments.get(key, "") for key in ("start", "end", "unit"))
    if start and not end and _YEAR.fullmatch(start) and int(start) < today.year:
        age = today.year - int(start)
        return translate("dates-age", language, year=start, before=age - 1, age=age)
    if start and end:
        first, last = sorted(_ends(start, end, today))
    else:
        first, last = sorted((today, read_day(start or end, today, past=not end)))
    key = "until" if first == today else "since" if last == today else "between"
    days = {"start": _written(first, language), "end": _written(last, language)}
    return translate(f"dates-{key}", language, span=_span(first, last, unit, language), **days)


def shift(arguments: Arguments, today: date, language: str) -> str:
    """The day that is meant, with its weekday. Pure. Raises ValueError or OverflowError."""
    start, amount, past = arguments.get("start"), arguments.get("amount"), arguments.get("past")
    first = read_day(start, today, past=bool(past and not amount)) if start else today
    if not amount:
        return translate("dates-day", language, day=_written(first, language))
    span = span_named(amount)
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


def _ends(start: str, end: str, today: date) -> tuple[date, date]:
    """Words such as "today" and "Friday" count from the real day, and a date from the start."""
    first, said = read_day(start, today), said_day(end)
    if (said.days or said.holiday) and not said.is_relative:
        return first, read_day(end, first)
    if said.weekdays and not said.is_relative:
        return first, read_day(end, max(first, today))
    last = read_day(end, today)
    return (first if first <= last else read_day(start, today, past=True)), last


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
