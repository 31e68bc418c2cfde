"""Reads a question that takes its day, its place or its subject from the last turn. Pure.

Each function returns None unless it can account for every word.
"""

import re
from datetime import datetime, timedelta

from agent_app.household.frames import positions
from agent_app.household.grounding import called, last_days, last_reminder
from agent_app.household.question_calls import amount_of, place_in
from agent_app.household.reading import Situation, call_of
from agent_app.household.sentence import Mark, Pieces, Sentence, plain_words, spelt
from agent_app.household.vocabulary import has, pattern
from agent_app.intents.results import Match
from agent_app.tools.dates import is_day
from fleet.base.messages import translate
from fleet.base.times.periods import read_period
from fleet.base.times.reading import read
from fleet.base.times.zones import zones_named

_LONGEST = 20
_DATE_TOOLS = frozenset({"add_to_date", "count_days"})


def sequel(sentence: Sentence, situation: Situation) -> Match | None:
    readers = (_same_question, _ring_after, _about_that_day, _time_elsewhere)
    calls = (each(sentence, situation) for each in readers if not sentence.pieces[_LONGEST:])
    return next(filter(None, calls), None)


def _besides(sentence: Sentence, *kinds: str) -> Pieces:
    """The pieces that are in none of these classes."""
    words = [piece.word for piece in sentence.pieces]
    known = {at for kind in ("following_up", *kinds) for at in positions(words, kind)}
    return [piece for at, piece in enumerate(sentence.pieces) if at not in known]


def _same_question(sentence: Sentence, situation: Situation) -> Match | None:
    """As in "and on Tuesday?" or "what about Lima"."""
    before, language, rest = situation.before, sentence.language, _besides(sentence)
    if not (before.is_done and rest):
        return None
    last, said = before.calls[-1].arguments if before.calls else {}, sentence.said(rest)
    if before.tool == "current_time" and zones_named(said) and rest != sentence.pieces:
        return call_of(before.tool, language, place=said, at=last.get("at"))
    if before.tool == "agenda" and not last.get("about"):
        words = " ".join(plain_words(sentence.source))
        is_next = (
            has(words, "next_day")
            and not pattern("next_day", "following_up").sub("", words).strip()
        )
        if is_next and (period := read_period(last.get("day", "today"), situation.now)):
            day = (period.end - timedelta(seconds=1)).date() + timedelta(days=1)
            return call_of("agenda", language, day=day.isoformat())
        if spelt(rest) == Mark.DAY and read_period(said, situation.now):
            return call_of("agenda", language, day=said)
    rest = _besides(sentence, "ending")
    is_count = before.tool == "count_days" and "start" not in last and spelt(rest) == Mark.DAY
    if is_count and is_day(sentence.said(rest), language):
        return call_of(before.tool, language, end=sentence.said(rest), unit=last.get("unit"))
    return None


def _ring_after(sentence: Sentence, situation: Situation) -> Match | None:
    """As in "when is the one after the 13th", and "and the one after that"."""
    if not has(sentence.masked, "next_one"):
        return None
    rest, now = _besides(sentence, "next_one", "when_asking", "nouns"), situation.now
    days = [piece for piece in rest if piece.word == Mark.DAY]
    name = [piece for piece in rest if piece not in days]
    series = called(name, situation) if name else last_reminder(situation)
    if not (series and series.rule and series.due_at) or days[1:]:
        return None
    shown = situation.before.data.get("occurrences", ())
    day = sentence.said(days) or (shown[-1]["at"][:10] if shown else "")
    period = read_period(day, now) if day else None
    if day and not period:
        return None
    start = period.end - timedelta(seconds=1) if period else series.due_at.astimezone(now.tzinfo)
    ring, which = series.ring_after(start), f"#{series.id}"
    day = ring and ring.astimezone(now.tzinfo).date().isoformat()
    return call_of("agenda", sentence.language, day=day, about=which)


def _about_that_day(sentence: Sentence, situation: Situation) -> Match | None:
    """As in "what weekday is that", "and a week after that" and "how long until then"."""
    masked, language = sentence.masked, sentence.language
    if not has(masked, "that_date") or not has(masked, "counting", "day_cues"):
        return None
    is_count = has(masked, "counting")
    kinds = ("counting", "count_asking") if is_count else ("day_asking",)
    rest = _besides(sentence, "that_date", *kinds)
    if spelt(rest) not in ({""} if is_count else {"", Mark.DAY, Mark.LENGTH}):
        return None
    days = last_days(situation.before, language)
    # Of "x from one day is another day", the result is meant.
    days = days[-1:] if situation.before.tool == "add_to_date" else days
    if len(days) != 1 or situation.before.tool == "set_timer" or "unfit" in situation.before.data:
        return None
    if is_count:
        unit = next((each for each in ("weeks", "months") if has(masked, each)), "")
        return call_of("count_days", language, end=days[0], unit=unit)
    if spelt(rest) == Mark.LENGTH:
        amount = amount_of(sentence.said(rest))
        is_asked = amount and situation.before.is_done and situation.before.tool in _DATE_TOOLS
        call = call_of(
            "add_to_date", language, start=days[0], amount=amount, past=has(masked, "earlier")
        )
        return call if is_asked else None
    start = _in_the_year(days[0], sentence.said(rest), situation.now) if rest else days[0]
    is_sound = is_day(start, language) and not has(masked, "relating", "earlier")
    return call_of("add_to_date", language, start=start) if is_sound else None


def _in_the_year(day: str, year: str, now: datetime) -> str:
    """A date in "this year" or "next year"; "" for other words."""
    if not ((said := read(year)) and said.around and said.around[0] == "years"):
        return ""
    return re.sub(r"^\w+, (?=\d)| \d{4}$", "", day) + f" {now.year + said.around[1]}"


def _time_elsewhere(sentence: Sentence, situation: Situation) -> Match | None:
    """A time here in another place, or the reverse. The place may be the last one spoken of."""
    pieces, masked = sentence.pieces, sentence.masked
    rest = _besides(sentence, "here", "elsewhere", "time_asking")
    times = [piece for piece in rest if piece.word == Mark.TIME]
    name = [piece for piece in rest if piece not in times]
    if len(times) != 1 or not has(masked, "here") or not has(masked, "inquiring"):
        return None
    before, at = situation.before, sentence.said(times)
    earlier = before.calls[-1].arguments.get("place") if before.tool == "current_time" else ""
    place = sentence.said(name) if name else earlier or place_in(before.answer)
    words = [piece.word for piece in pieces]
    there = {*map(pieces.index, name)} or positions(words, "elsewhere")
    if not (there and place and zones_named(place)):
        return None
    time = pieces.index(times[0])

    def distance(places: set[int]) -> tuple[int, bool]:
        return min((abs(each - time), each < time) for each in places)

    if distance(positions(words, "here")) < distance(there):
        return call_of("current_time", sentence.language, place=place, at=at)
    at = translate("reminder-time-in", sentence.language, time=at, place=place)
    return call_of("current_time", sentence.language, at=at) if read(at) else None
