"""Finds the amounts that a question wants added up."""

from collections.abc import Sequence
from datetime import datetime
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from agent_app.errors import ToolRefused
from agent_app.tools.attachments.values import Amount, amounts_in
from agent_app.tools.drawer.letters import Letter, Passage
from agent_app.tools.drawer.periods import period_in
from agent_app.tools.drawer.ranking import Hit, answering
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.drawer.words import Asked, pattern, read_question, searchable
from fleet.base.messages import localized, translate

MOST_ADDED = 24
_MOST_READ = 5 * MOST_ADDED
# A letter that only mentions the subject scores less than this share of one that is about it.
_ALIKE = 0.8


class Addend(NamedTuple):
    letter: Letter
    passage: Passage
    amount: Amount


async def addends(drawer: Drawer, question: str, language: str) -> list[Addend]:
    """The amounts to add: one for each thing in "A and B together", or one for each letter.

    In a period, all of each thing's letters count. Empty unless a sum of several amounts is asked
    for, and each is found. Raises ToolRefused for too many.
    """
    asked = read_question(question)
    if not asked.has("summing") or asked.kinds[:1] not in {(), ("amount",)}:
        return []
    today = datetime.now(drawer.settings.zone).date()
    period = period_in(question.replace(", ", " and "), today)
    parts = pattern("joining").split(period.rest)
    things = [
        read_question(translate("drawer-how-much", language, thing=each))
        for each in parts
        if read_question(each).subjects
    ]
    found: list[Addend | None] = []
    for thing in things[:MOST_ADDED]:
        hits = await drawer.search(thing.text, language, most=_MOST_READ)
        hits = [e for e in hits if e.known > e.unknown and e.has_value and not e.missing]
        alike = _alike(hits)
        if len(alike) >= _MOST_READ:  # there may be more, and a part must not pass for the sum
            raise localized(ToolRefused, "drawer-too-many", count=MOST_ADDED)
        alike = [each for each in alike if period.has(each.letter.day)]
        if things[1:] and not (period.months and alike):
            newest = answering(alike, thing)
            found.append(_addend(newest[0], thing) if newest else None)
        else:
            found += [_addend(each, thing) for each in alike]
    if max(len(found), len(things)) > MOST_ADDED:
        raise localized(ToolRefused, "drawer-too-many", count=MOST_ADDED)
    distinct = [*dict.fromkeys(filter(None, found))]
    is_whole = len(distinct) == len(found) > 1
    return sorted(distinct, key=lambda each: each.letter.day) if is_whole else []


def totals(found: Sequence[Addend]) -> dict[str, Decimal]:
    """The sum in each currency. Pure."""
    sums: dict[str, Decimal] = {}
    for value, currency, _ in (each.amount for each in found):
        sums[currency] = sums.get(currency, Decimal()) + value
    return sums


def _alike(hits: Sequence[Hit]) -> list[Hit]:
    """The hits that match about as well as the best, unlike a passing mention of the subject."""
    close = (each for each in hits if each.score >= _ALIKE * hits[0].score)
    return [each for each in close if each.known >= hits[0].known and each.named >= hits[0].named]


def _addend(hit: Hit, asked: Asked) -> Addend | None:
    """The amount in the best passage that has one. Of several, the best labelled one is taken."""
    for passage in hit.ranked:
        if amounts := amounts_in(passage.text):
            starts = [0, *(each.at for each in amounts)]
            before = [searchable(passage.text[a:b]) for a, b in pairwise(starts)]
            fits = [
                sum(term.weight * term.found_in(words) for term in asked.terms)
                + bool(pattern("total").search(words))
                for words in before
            ]
            return Addend(hit.letter, passage, amounts[fits.index(max(fits))])
    return None
