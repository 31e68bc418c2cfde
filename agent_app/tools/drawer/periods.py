"""Reads which letters' dates a sum is limited to: "last year", "from October to December". Pure."""

import re
from datetime import date
from functools import cache
from typing import NamedTuple

from agent_app.tools.attachments.values import month_numbers
from agent_app.tools.drawer.words import has, pattern, searchable

_YEAR = re.compile(r"\b20\d\d\b")


class Period(NamedTuple):
    """`months` are pairs of year and month, or None for any time. `rest` is the other words."""

    months: frozenset[tuple[int, int]] | None
    rest: str

    def has(self, day: date) -> bool:
        return self.months is None or (day.year, day.month) in self.months


def period_in(text: str, today: date) -> Period:
    """Find the period in a text: "last year", "this year" or several months.

    A single month or year stays a search word, since a letter about it may be dated later.
    """
    rest, year = searchable(text), None
    for name, back in (("last_year", 1), ("this_year", 0)):
        rest, count = pattern(name).subn(" ", rest)
        year = today.year - back if count else year
    if not (named := _several_months().search(rest)):
        return Period(frozenset((year, m) for m in range(1, 13)) if year else None, rest)
    months = [_numbers()[word] for word in named[0].split() if word in _numbers()]
    if has("range", named[0]):
        months = [(months[0] + n - 1) % 12 + 1 for n in range((months[-1] - months[0]) % 12 + 1)]
    if written := _YEAR.findall(named[0]):
        year = int(written[-1])
    year = year or today.year - (months[-1] > today.month)
    found = frozenset((year - (month > months[-1]), month) for month in months)
    return Period(found, rest.replace(named[0], " "))


@cache
def _numbers() -> dict[str, int]:
    return {searchable(name).strip(): number for name, number in month_numbers().items()}


@cache
def _several_months() -> re.Pattern[str]:
    month = rf"\b(?:{'|'.join(_numbers())})\b(?: 20\d\d)?"
    joint = f"(?:{pattern('range').pattern}|{pattern('joining').pattern})"
    return re.compile(rf"(?:{pattern('range').pattern} )?{month}(?: (?:{joint} )*{month})+")
