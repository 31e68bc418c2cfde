"""Makes the calls for questions about the clock, dates and units. Pure.

Each function returns None if the request's values do not fit its intent.
"""

import re
from collections.abc import Sequence

from agent_app.household.reading import Reading, Waiting
from agent_app.household.request import Request
from agent_app.household.sentence import Mark, Piece, Sentence, spelt
from agent_app.household.vocabulary import has, has_in, is_a
from agent_app.tools.dates import is_day, is_span
from agent_app.tools.units import is_quantity, is_unit
from fleet.base.messages import fold
from fleet.base.times.zones import zones_named

_LONGEST_NUMBER, _LONGEST_PLACE, _LONGEST_CONTEXT = 6, 3, 1000


def clock(request: Request) -> Reading | None:
    sentence, inside = request.sentence, request.inside
    tails = (sentence.said(inside[at:]) for at in range(len(inside)))
    known = next(filter(zones_named, tails), "")
    # The tool says that it does not know a town. "What time is lunch" names none.
    is_where = spelt(sentence.pieces[: request.span.start]).endswith(" in")
    is_town = is_where and not inside[_LONGEST_PLACE:] and spelt(inside).islower()
    place = request.value if is_town else known
    is_there = not place and has(sentence.masked, "there")
    place = (
        place_in(sentence.source) or place_in(request.situation.before.answer)
        if is_there
        else place
    )
    if has(sentence.masked, "fleet") or ((inside or is_there) and not place):
        return None
    at = request.take_one(Mark.TIME)
    is_elsewhere = at and (place or has(fold(at.value), "zoned"))
    reading = request.call("current_time", place=place, at=at.value if at and is_elsewhere else "")
    is_other = any(piece.word == Mark.DAY for piece in request.frame) and request.unread(reading)
    return None if is_other and not place else reading


def place_in(text: str) -> str:
    """The last place that a text names after "in", "to" or "from"."""
    words = re.findall(r"[^\W\d]+", text[:_LONGEST_CONTEXT])
    starts = (at + 1 for at in reversed(range(len(words))) if is_a(fold(words[at]), "placing"))
    names = (" ".join(words[at : at + n]) for at in starts for n in range(_LONGEST_PLACE, 0, -1))
    return next(filter(zones_named, names), "")


def date(request: Request) -> Reading | None:
    sentence = request.sentence
    if request.inside:
        return clock(request)
    days = [day for day in request.take(Mark.DAY) if not is_a(fold(sentence.said([day])), "today")]
    length, is_past = (
        request.take_one(Mark.LENGTH),
        has_in(sentence.language, spelt(request.frame), "past"),
    )
    is_guessing = has(fold(sentence.source), "guessing")  # "is it Wednesday today"
    if not (days or length) or (is_guessing and not length):
        is_other = request.says("relating", "next_day") or sentence.masked.endswith(" that")
        return None if request.take(Mark.NUMBER) or is_other else request.call("current_time")
    start = sentence.said(days[:1])
    amount = amount_of(sentence.said([length])) if length else ""
    if (days and not is_day(start, sentence.language)) or (length and not amount):
        return None
    if length and start.startswith(f"{sentence.said([length])} "):
        amount = ""  # "it lasts 6 weeks, what is 6 weeks after 3 March"
    if not length and request.says("relating"):
        return None  # "the one after the 13th" is not the 13th
    return request.answer(request.call("add_to_date", start=start, amount=amount, past=is_past))


def count(request: Request) -> Reading | None:
    sentence = request.sentence
    said = [sentence.said([day]) for day in request.take(Mark.DAY)]
    if request.says("ages"):
        born = said or [sentence.said([year]) for year in request.take(Mark.NUMBER)]
        return request.call("count_days", start=born[0], unit="years") if born else None
    days = [day for text in said for day in _ends_of(text)]
    if not days or not all(is_day(day, sentence.language) for day in days):
        return None
    units = (unit for unit in ("weeks", "months", "years") if request.says(unit))
    start, end = days[:2] if days[1:] else (days[0], "") if request.says("since") else ("", days[0])
    return request.answer(request.call("count_days", start=start, end=end, unit=next(units, "")))


def _ends_of(text: str) -> list[str]:
    """The two days of "between 3 March and Easter", or the one day of any other text."""
    ends: list[list[str]] = [[]]
    for word in text.split():
        if is_a(fold(word), "bounds"):
            ends.append([])
        else:
            ends[-1].append(word)
    return [" ".join(words) for words in ends if words]


def convert(request: Request) -> Reading | None:
    sentence, pieces = request.sentence, request.sentence.pieces
    units = [at for at, piece in enumerate(pieces) if _has_a_unit(piece, sentence.language)]
    target = _target(sentence, units) if units[1:] else None
    if not (given := [at for at in units if at != target]):
        return None
    counted = max((_quantity(sentence, at) for at in given), key=len)
    # "5-10 miles" and "3 meters squared" are not the quantity that is found in them.
    numbers = (sentence.said([piece]) for piece in pieces if piece.word == Mark.NUMBER)
    is_raised = any(is_a(spelt(pieces[at + 1 : at + 2]), "powers") for at in units)
    if is_raised or not all(number in counted for number in numbers):
        return None
    reading = request.call(
        "convert_units",
        quantity=counted or sentence.said([pieces[given[0]]]),
        to=target is not None and sentence.said([pieces[target]]),
    )
    if target is not None:
        return reading
    is_asked = pieces[given[0]].word == Mark.UNIT and not all(p.word in Mark for p in pieces)
    is_plain = counted and is_asked and not request.unread(reading)
    return request.ask(reading, Waiting.UNIT, "household-which-unit") if is_plain else None


def _has_a_unit(piece: Piece, language: str) -> bool:
    """Whether a piece is or contains a unit.

    Units of time have no placeholder, since "minutes" is a word of timers too.
    """
    is_word = bool(piece.word[3:]) and is_unit(piece.word, language)
    return piece.word in {Mark.UNIT, Mark.LENGTH} or is_word


def _target(sentence: Sentence, units: Sequence[int]) -> int | None:
    """The unit after "how many", or else the last one without a number."""
    before = {
        at: spelt(sentence.pieces[max(0, at - 1) : at])
        for at in units
        if is_unit(sentence.said([sentence.pieces[at]]), sentence.language)
    }
    asked = [at for at, word in before.items() if is_a(word, "how_many")]
    uncounted = [at for at, word in before.items() if word != Mark.NUMBER]
    return next(iter([*asked, *reversed(uncounted)]), None)


def _quantity(sentence: Sentence, last: int) -> str:
    """The longest quantity that ends with this unit; "" if it has no number."""
    firsts = range(max(0, last - _LONGEST_NUMBER), last + 1)
    texts = (sentence.said(sentence.pieces[first : last + 1]) for first in firsts)
    return next((text for text in texts if is_quantity(text, sentence.language)), "")


def amount_of(length: str) -> str:
    """A length without its direction: "3 days" of "3 days from now"."""
    words = length.split()
    texts = (" ".join(words[:end]) for end in range(len(words), 0, -1))
    return next((text for text in texts if is_span(text, "")), "")
