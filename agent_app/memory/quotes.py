"""Stored words as an answer. Nothing is reworded, so nothing can be invented. Pure."""

from collections.abc import Iterable, Sequence
from datetime import datetime, tzinfo
from typing import NamedTuple

from babel.dates import format_date

from agent_app.markdown_text import literal
from agent_app.memory.remarks import Remark
from fleet.base.messages import fold, translate

_MOST = 8
_MOST_SHOWN_WORDS = 3


class Quote(NamedTuple):
    """`text` is searched, and `shown` is its line in an answer. A remark needs no heading."""

    text: str
    shown: str
    is_remark: bool = False
    is_reason: bool = False


def of_fact(text: str, language: str) -> Quote:
    return Quote(text, translate("quoted", language, text=literal(text)))


def of_remark(remark: Remark, zone: tzinfo | None, language: str) -> Quote:
    day = _day(remark.at, zone, language)
    shown = translate("memory-remark", language, day=day, text=literal(remark.text))
    return Quote(remark.text, shown, is_remark=True, is_reason=remark.is_reason)


def recalled(quotes: Sequence[Quote], language: str) -> str:
    """The answer to "what do you remember", also if that is nothing."""
    quotes = _distinct(quotes)
    if len(quotes) == 1 and quotes[0].is_remark:
        return quotes[0].shown
    return _listed(translate("memory-recalled", language, count=len(quotes)), quotes, language)


def unknown(related: Sequence[Quote], language: str) -> str:
    """The answer to a question that nothing stored answers in its own words."""
    if not related:
        return translate("memory-unknown", language)
    return _listed(translate("memory-related", language), _distinct(related), language)


def _listed(heading: str, quotes: Sequence[Quote], language: str) -> str:
    lines = [heading, *(each.shown for each in quotes[:_MOST])]
    text = (" " if len(quotes) == 1 else "\n- ").join(lines)
    more = len(quotes) - _MOST
    return f"{text}\n\n{translate('memory-more', language, count=more)}" if more > 0 else text


def _distinct(quotes: Iterable[Quote]) -> list[Quote]:
    first: dict[str, Quote] = {}
    for each in quotes:
        first.setdefault(fold(each.text).rstrip(".!"), each)
    return [*first.values()]


def _day(at: datetime, zone: tzinfo | None, language: str) -> str:
    return format_date(at.astimezone(zone), translate("memory-day-format", language), language)


def beginning(text: str) -> str:
    """The first words of a forgotten text. An answer is stored, so it must not quote all of it."""
    words = text.split()
    return " ".join([*words[: min(_MOST_SHOWN_WORDS, len(words) - 1)], "…"])
