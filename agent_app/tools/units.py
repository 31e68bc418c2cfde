"""The tool `convert_units`. Pint calculates; `fleet/locales/*/units.yaml` names the units."""

import asyncio
import math
import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import cache
from itertools import pairwise, product
from typing import Any, NamedTuple

import yaml
from babel.numbers import format_decimal, parse_decimal

from agent_app.approvals.tool import Arguments, takes, tool
from agent_app.intents.normalize import with_digits
from agent_app.records import Caller, ToolResult
from fleet.base.messages import LANGUAGES, LOCALES, fold, translate, word_list

_TEXT = {"type": "string", "minLength": 1, "maxLength": 100}
_DEFINITIONS = (
    "butter_stick = 4 ounce",
    "butter_stick_volume = 0.5 cup",
    "dessert_spoon = 10 ml",
    "metric_cup = 250 ml",
    "metric_pound = 500 g",
    "metric_tablespoon = 15 ml",
    "metric_teaspoon = 5 ml",
)
_TOKEN = re.compile(r"-?[.,]?\d+(?:[.,/]\d+)*|k?m[23]\b|[^\s\d,.?!-]+")
_LONGEST_NAME, _LEAST_DIGITS = 4, 4


class Amount(NamedTuple):
    """A number, and the units that its word can mean, the likeliest first."""

    number: Fraction
    units: Sequence[str]


class Quantity(NamedTuple):
    """There are two amounts in "5 feet 10 inches", and a substance in "3 cups of milk"."""

    amounts: Sequence[Amount]
    has_substance: bool


def is_quantity(text: str, language: str) -> bool:
    return parse_quantity(text, language) is not None


def is_unit(text: str, language: str) -> bool:
    return bool(_units_named(text, language))


def parse_quantity(text: str, language: str) -> Quantity | None:
    """Read "1,5 Meilen", "half a cup of milk" or "5 feet 10 inches". Pure."""
    words, amounts = _words(text), list[Amount]()
    while amount := _amount(words, language):
        found, words = amount
        amounts.append(found)
    if words[:1] and words[0] in word_list("units-words-of"):
        is_substance = 1 < len(words) <= 3  # noqa: PLR2004 - "of brown sugar"
    else:
        is_substance = len(words) == 1 and not is_unit(words[0], language)
    if not amounts or (words and not (is_substance and "".join(words).isalpha())):
        return None
    return Quantity(amounts, bool(words))


def convert(quantity: str, to: str, language: str) -> str | None:
    """An equation such as "350 °F ≈ 176.7 °C"; None unless both are known units of one kind."""
    # A unit alone is one of it: "cups to litres".
    quantity = f"1 {quantity}" if is_unit(quantity, language) else quantity
    given, targets = parse_quantity(quantity, language), _units_named(to, language)
    if given is None:
        return None
    registry, numbers = _registry(), [float(each.number) for each in given.amounts]
    for *units, target in product(*(each.units for each in given.amounts), targets):
        first, *rest = map(registry.Quantity, numbers, units, strict=False)
        is_stuff = first.check("[mass]") or first.check("[volume]")
        if units == [target] or (given.has_substance and not is_stuff):
            continue
        with suppress(TypeError):  # Pint's errors, for units of different kinds
            exact = sum(rest, first).to(target).magnitude
            # The offset between two scales leaves noise around zero.
            exact = round(exact, 9) if first.check("[temperature]") else exact
            shown = _rounded(exact)
            sign = "=" if math.isclose(shown, exact, rel_tol=1e-12) else "≈"
            said = (
                _written(round(n, 6) or n, unit, language)
                for n, unit in zip(numbers, units, strict=True)
            )
            return f"{' '.join(said)} {sign} {_written(shown, target, language)}"
    return None


@tool(takes({"quantity": _TEXT, "to": _TEXT}, "quantity", "to"))
async def convert_units(arguments: Arguments, caller: Caller) -> ToolResult:
    """Convert a quantity, such as "3 cups" or "350 fahrenheit", to another unit."""
    given = (arguments["quantity"], arguments["to"], caller.language)
    if text := await asyncio.to_thread(convert, *given):
        return ToolResult(ok=True, text=text)
    text = translate("units-unfit", caller.language, **arguments)
    return ToolResult(ok=False, text=text, data={"unfit": True})


def _words(text: str) -> list[str]:
    # NFKC would turn "1½" into "11⁄2", and "º" into "o".
    spaced = "".join(f" {c} " if "FRACTION" in unicodedata.name(c, "") else c for c in text)
    return _TOKEN.findall(fold(spaced.replace("º", "°")).translate(str.maketrans("⁄−", "/-")))


def _amount(words: Sequence[str], language: str) -> tuple[Amount, list[str]] | None:
    """The amount with which the words begin, and the words after it."""
    names = _names(language)
    for start in range(1, len(words)):
        for end in range(min(len(words), start + _LONGEST_NAME), start, -1):
            if units := names.get(tuple(words[start:end])):
                number = _number(words[:start], language)
                return None if number is None else (Amount(number, units), [*words[end:]])
    return None


def _number(words: Sequence[str], language: str) -> Fraction | None:
    """The value of "1,5", "1 1/2", "minus five", "three quarters of a" or "two and a half"."""
    factors = dict(each.split("=") for each in word_list("units-words-factors", language))
    minus, ands = word_list("units-words-minus"), word_list("units-words-and")
    skipped = {*word_list("units-words-one", language), *word_list("units-words-of", language)}
    sign = -1 if words[0] in minus or words[0].startswith("-") else 1
    said = [words[0].lstrip("-"), *words[1:]][words[0] in minus :]
    terms: list[Fraction] = []
    for before, word in pairwise(["", *with_digits(said, language)]):
        if word in skipped or (terms and word in ands):
            continue
        if (value := _value(factors.get(word, word), language)) is None:
            return None
        is_factor = terms and word in factors and before not in {*ands, *skipped}
        terms.append(terms.pop() * value if is_factor else value)
    match terms:
        case [] if [*words] in ([one] for one in word_list("units-words-one", language)):
            return Fraction(1)
        case [number]:
            return sign * number
        case [whole, part] if whole.denominator == 1 and part < 1:
            return sign * (whole + part)
    return None


def _value(word: str, language: str) -> Fraction | None:
    """Read "1,500" as the language has it, and "1,5" or "0.125" in the only possible way."""
    if not re.fullmatch(r"[\d.,/]{1,20}", word):
        return None
    with suppress(ValueError, ZeroDivisionError):
        if re.fullmatch(r"\d+/\d+|0?[.,]\d+|\d+[.,](\d\d?|\d{4,})", word):
            return Fraction(word.replace(",", "."))
    for code in (language, *LANGUAGES):
        with suppress(ValueError):
            return Fraction(parse_decimal(word, translate("when-locale", code), strict=True))
    return None


def _rounded(value: float) -> float:
    """Four significant digits, but all those before the point."""
    before = math.floor(math.log10(abs(value))) + 1 if value else 0
    return round(value, max(0, _LEAST_DIGITS - before)) + 0.0


def _written(number: float, unit: str, language: str) -> str:
    one, many, *_ = _table(language).get(unit) or _table("en")[unit]
    locale = translate("when-locale", language)
    digits = format_decimal(number, "#,##0.#", locale, decimal_quantization=False)
    return f"{digits} {one if number == 1 else many}"


def _units_named(text: str, language: str) -> Sequence[str]:
    return _names(language).get(tuple(_words(text)), ())


@cache
def _table(language: str) -> Mapping[str, Sequence[str]]:
    paths = (LOCALES / language).glob("units.yaml")
    return next((yaml.safe_load(path.read_text("utf-8")) for path in paths), {})


@cache
def _names(language: str) -> Mapping[tuple[str, ...], Sequence[str]]:
    """The units for each name. Another language's names count if this one lacks them."""

    def named(code: str) -> Iterator[tuple[tuple[str, ...], list[str]]]:
        found = defaultdict[tuple[str, ...], list[str]](list)
        for unit, names in _table(code).items():
            for name in dict.fromkeys(tuple(_words(each)) for each in names):
                found[name].append(unit)
        yield from found.items()

    return {name: units for code in (*LANGUAGES, language) for name, units in named(code)}


@cache
def _registry() -> Any:
    from pint import UnitRegistry  # noqa: PLC0415 - it takes a second to load

    registry = UnitRegistry()
    for each in _DEFINITIONS:
        registry.define(each)
    return registry
