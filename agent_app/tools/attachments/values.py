"""Finds amounts, dates and other values in a letter's text. Pure."""

import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import date
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import NamedTuple

import yaml
from babel.dates import get_month_names

from fleet.base.messages import LANGUAGES

_MONTHS, _DAYS = range(1, 13), range(1, 32)
_CURRENCIES = {"€": "EUR", "£": "GBP", "$": "USD", "euro": "EUR", "pound": "GBP", "dollar": "USD"}
_CURRENCY = r"[€£$]|(?<![a-z])(?:EUR|GBP|USD|CHF|euro|pound|dollar)s?(?![a-z])"
_NUMBER = r"\d{1,3}(?:[.,'\u202f\xa0]\d{3})+(?:[.,]\d\d)?|\d{1,9}(?:[.,]\d\d?)?"
_FIGURE = rf"(?<![\d.,])(?:{_NUMBER})(?![.,]?\d)"
_AMOUNT = re.compile(
    rf"(?P<minus>(?<![\w.,])[-−])?(?:(?P<sign>{_CURRENCY}) ?(?P<after>-?{_FIGURE})"
    rf"|(?P<before>{_FIGURE})(?:,[-–]+)? ?(?P<unit>{_CURRENCY})(?!\d))",
    re.IGNORECASE,
)


class Amount(NamedTuple):
    """`at` is its place in the text."""

    value: Decimal
    currency: str
    at: int


class Day(NamedTuple):
    """A date as written, perhaps without a year. `may_be_swapped` marks ones like 03/04/2027."""

    year: int | None
    month: int
    day: int
    at: int
    may_be_swapped: bool = False

    def readings(self, written: date) -> list[date]:
        """The dates that it can mean in a letter of that day."""
        pairs = [(self.month, self.day), *[(self.day, self.month)][: self.may_be_swapped]]
        found = []
        for month, day in pairs:
            year = self.year or written.year + ((month, day) < (written.month, written.day))
            with suppress(ValueError):
                found.append(date(year, month, day))
        return found


def has_kind(kind: str, text: str) -> bool:
    """Whether a text has a value of a kind that values.yaml has, or an amount or a date."""
    if kind == "amount":
        return bool(_AMOUNT.search(text) or re.search(r"\d[.,]\d\d(?![.,]?\d|\.\s?\d)", text))
    if kind == "date":
        return any(days_in(text))
    return bool(_kinds()[kind].search(_dates().sub(" ", text)))


def amounts_in(text: str) -> list[Amount]:
    """Only numbers with a currency."""
    found = []
    for hit in _AMOUNT.finditer(text):
        figure, sign = hit["after"] or hit["before"], (hit["sign"] or hit["unit"]).lower()
        value = _value_of(figure)
        currency = _CURRENCIES.get(sign.removesuffix("s"), sign.upper())
        found.append(Amount(-value if hit["minus"] else value, currency, hit.start()))
    return found


def days_in(text: str) -> Iterator[Day]:
    for hit in _dates().finditer(text):
        parts = {name[:-1]: value for name, value in hit.groupdict().items() if value}
        month, day = month_numbers().get(parts["m"].casefold()) or int(parts["m"]), int(parts["d"])
        year = int(f"20{parts['y']}"[-4:]) if "y" in parts else None
        if "/" in hit[0] and month not in _MONTHS:
            month, day = day, month
        if month in _MONTHS and day in _DAYS:
            yield Day(year, month, day, hit.start(), "/" in hit[0] and day in {*_MONTHS} - {month})


def invents(answer: str, source: str) -> bool:
    """Whether an answer has an amount or a date that its source lacks."""
    numbers = {_value_of(each) for each in re.findall(_FIGURE, source)}
    days = [*days_in(source)]
    known = {(d.month, d.day) for d in days} | {(d.day, d.month) for d in days if d.may_be_swapped}
    years = {None, *numbers, *(each.year for each in days)}
    return any(abs(each.value) not in numbers for each in amounts_in(answer)) or any(
        (each.month, each.day) not in known or each.year not in years for each in days_in(answer)
    )


def _value_of(figure: str) -> Decimal:
    """Parse 1.234,50 or 1,234.50.

    The decimal point is a separator before the last 1 or 2 digits.
    """
    whole, *cents = re.split(r"[.,](?=\d\d?$)", figure)
    return Decimal(".".join([re.sub(r"[^\d-]", "", whole), *cents]))


def month_name(month: int) -> str:
    return get_month_names("wide", locale="en")[month]


@cache
def _kinds() -> dict[str, re.Pattern[str]]:
    written = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
    return {kind: re.compile("|".join(forms), re.IGNORECASE) for kind, forms in written.items()}


@cache
def month_numbers() -> dict[str, int]:
    """Month numbers by their full and short names in all languages, in lower case."""
    tables = (
        get_month_names(w, locale=code) for code in LANGUAGES for w in ("wide", "abbreviated")
    )
    return {name.casefold().rstrip("."): month for table in tables for month, name in table.items()}


@cache
def _dates() -> re.Pattern[str]:
    month, year, th = "|".join(month_numbers()), r"(?:19|20)\d\d", "(?:st|nd|rd|th)?"
    forms = (
        rf"(?P<y1>{year})-(?P<m1>\d\d)-(?P<d1>\d\d)",
        rf"(?P<d2>\d\d?)[./](?P<m2>\d\d?)[./](?P<y2>{year}|\d\d)",
        r"(?P<d3>\d\d?)\.(?P<m3>\d\d?)\.(?= [a-z])",
        rf"(?P<d4>\d\d?){th}\.? ?(?:of )?(?P<m4>{month})\b(?:\.?,? (?P<y4>{year}))?",
        rf"(?P<m5>{month})\.? (?P<d5>\d\d?){th}\b(?:,? (?P<y5>{year}))?",
    )
    return re.compile(rf"(?<![\w./])(?a:{'|'.join(forms)})(?![.,:/-]?\d)", re.IGNORECASE)
