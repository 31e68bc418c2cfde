"""Makes the calls for questions about the clock, dates and units. Pure.

Each function returns None if the request's values do not fit its intent.
"""

from collections.abc import Callable

from agent_app.household.reading import Reading
from agent_app.household.request import Request
from agent_app.household.sentence import Mark, Piece, spelt
from agent_app.household.vocabulary import has, is_a
from agent_app.tools.dates import is_day, is_span
from agent_app.tools.units import is_quantity, is_unit
from fleet.base.messages import fold
from fleet.base.times.zones import zones_named

_LONGEST_NUMBER, _LONGEST_PLACE = 6, 3


def clock(request: Request) -> Reading | None:
    place, sentence = request.value, request.sentence
    # The tool says that it does not know a town. "What time is lunch" names none.
    is_where = request.span and spelt(sentence.pieces[: request.span.start]).endswith(" in")
    is_town = is_where and not request.inside[_LONGEST_PLACE:] and spelt(request.inside).islower()
    if has(sentence.masked, "fleet") or (place and not (is_town or zones_named(place))):
        return None
    at = request.take_one(Mark.TIME)
    is_elsewhere = at and (place or has(fold(at.value), "zoned"))
    return request.call("current_time", place=place, at=at.value if at and is_elsewhere else "")


def date(request: Request) -> Reading | None:
    sentence = request.sentence
    if request.inside:
        return clock(request)
    days = [day for day in request.take(Mark.DAY) if not is_a(fold(sentence.said([day])), "today")]
    length, is_past = request.take_one(Mark.LENGTH), request.says("past")
    is_guessing = has(fold(sentence.source), "guessing")  # "is it Wednesday today"
    if not (days or length) or (is_guessing and not length):
        return None if request.take(Mark.NUMBER) else request.call("current_time")
    start = _part(request, days[0], is_day) if days else ""
    amount = _part(request, length, is_span) if length else ""
    if (days and not start) or (length and not amount):
        return None
    if length and is_day(length.value, sentence.language) and not (start or is_past):
        start, amount = length.value, ""  # "a week from Friday"
    return request.call("add_to_date", start=start, amount=amount, past=is_past)


def count(request: Request) -> Reading | None:
    sentence = request.sentence
    days = [_part(request, day, is_day) for day in request.take(Mark.DAY)]
    if request.says("ages"):
        born = days or [sentence.said([year]) for year in request.take(Mark.NUMBER)]
        return request.call("count_days", start=born[0], unit="years") if born else None
    if not days or not all(days):
        return None
    units = (unit for unit in ("weeks", "months", "years") if request.says(unit))
    start, end = days[:2] if days[1:] else (days[0], "") if request.says("since") else ("", days[0])
    return request.call("count_days", start=start, end=end, unit=next(units, ""))


def convert(request: Request) -> Reading | None:
    sentence = request.sentence
    pieces, language = sentence.pieces, sentence.language
    units = [
        at
        for at, piece in enumerate(pieces)
        if piece.word in {Mark.UNIT, Mark.LENGTH}
        or (piece.word[3:] and is_unit(piece.word, language))
    ]

    def quantity(last: int) -> str:
        firsts = range(max(0, last - _LONGEST_NUMBER), last + 1)
        texts = (sentence.said(pieces[first : last + 1]) for first in firsts)
        return next((text for text in texts if is_quantity(text, language)), "")

    bare = [at for at in units if is_unit(sentence.said([pieces[at]]), language)]
    asked = [at for at in bare if at and is_a(pieces[at - 1].word, "how_many")]
    uncounted = [at for at in bare if not at or pieces[at - 1].word != Mark.NUMBER]
    if not (targets := asked or uncounted[-1:]) or not (
        given := [at for at in units if at != targets[0]]
    ):
        return None
    said = max(map(quantity, given), key=len) or sentence.said([pieces[given[0]]])
    return request.call("convert_units", quantity=said, to=sentence.said([pieces[targets[0]]]))


def _part(request: Request, piece: Piece, fits: Callable[[str, str], bool]) -> str:
    """The longest beginning of a time that fits: "3 days" of "3 days from now"."""
    words = request.sentence.said([piece]).split()
    texts = (" ".join(words[:end]) for end in range(len(words), 0, -1))
    return next(
        (text for text in (*texts, piece.value) if fits(text, request.sentence.language)), ""
    )
