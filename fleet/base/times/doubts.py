"""Finds what a time leaves in doubt, asks about it, and applies the answers. Pure.

There are two doubts. On a named day, "at 7" may be in the morning or in the evening. After
midnight, "tomorrow" may be the day that has just begun.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from itertools import islice, product
from typing import NamedTuple

from fleet.base.messages import Worded, either, join_and, localized, word_list
from fleet.base.times.clocks import DIAL, WAKING, Hours, at
from fleet.base.times.periods import first_days
from fleet.base.times.reading import Tokens, read
from fleet.base.times.rules import HOUR
from fleet.base.times.said import Clock, Said
from fleet.base.times.wording import describe_day
from standalone.base.errors import InvalidRequest, MusterError

ANSWER = " → "
"""Stands before each answer in a time's text: "tomorrow at 7 → in the evening". "#1" picks the
first of the readings that the question named."""
_HALVES = {"am": "morning", "pm": "afternoon"}
_MOST_READINGS = 64


class TimeMissing(InvalidRequest):
    slug = "time-missing"
    title = "A part of the time is missing"


class Reading(NamedTuple):
    """One way to understand a time, and the day or the times of day that set it apart."""

    said: Said
    day: date = date.min
    minutes: tuple[int, ...] = ()


def read_answer(text: str) -> Said | None:
    """The parts of an answer. Unlike a time, it may be a lone "pm", or several times of day."""
    if half := _HALVES.get(Tokens(text, "en").line.strip()):
        return Said(periods=(half,))
    if said := read(text):
        return said
    several = filter(None, (read(f"{daily} {text}") for daily in word_list("times-daily")))
    return next((Said(clocks=e.clocks, periods=e.periods) for e in several if e.clocks[1:]), None)


@dataclass(frozen=True)
class Doubts:
    """`is_possible` rules out a reading, such as one that is over."""

    now: datetime
    hours: Hours
    is_possible: Callable[[Said], bool]

    def settle(self, said: Said, answers: Sequence[str]) -> Said:
        """The one reading that the answers leave. Raises TimeMissing with the next question."""
        waiting, is_day_open = [*answers], self.now.hour * HOUR < WAKING.start
        while True:
            days = self._possible(_days(said, self.now.date())) if is_day_open else []
            readings = days or self._possible(_hours(said) if self.hours is Hours.DAYTIME else ())
            if not readings:
                return said
            if readings[1:] and not waiting:
                raise _question(readings, self.now.date())
            answer = waiting.pop(0) if readings[1:] else "#1"
            if picked := dict(enumerate(readings, 1)).get(_number(answer)):
                said, is_day_open = picked.said, is_day_open and not days
            elif parts := read_answer(answer):
                said = _on_day(said, parts, days, self.now.date())
                said = _at_times(said, parts, is_written=bool(re.search(r"\d:\d\d", answer)))
                is_day_open &= not parts.names_a_day

    def _possible(self, readings: Iterable[Reading]) -> list[Reading]:
        return [each for each in readings if self.is_possible(each.said)]


def _question(readings: Sequence[Reading], today: date) -> MusterError:
    first, last = readings[0], readings[-1]
    if not first.minutes:
        named = (Worded(partial(describe_day, each.day, today)) for each in (first, last))
        return localized(TimeMissing, "times-today-or-tomorrow", days=either([*named]))
    times = [[f"{at(today, each):%H:%M}" for each in reading.minutes] for reading in readings]
    if first.minutes[1:]:
        named = (Worded(partial(join_and, each)) for each in times)
        return localized(TimeMissing, "times-which-hours", times=either([*named]))
    return localized(TimeMissing, "times-which-half", early=times[0][0], late=times[1][0])


def _days(said: Said, today: date) -> Iterator[Reading]:
    """The readings of "tomorrow" for someone who has not slept yet, and by the calendar."""
    for back in (1, 0):
        moved = _days_earlier(said, back)
        counted = [
            new for old, new in zip(_parts(said), _parts(moved), strict=True) if _is_ahead(old)
        ]
        if counted:
            with suppress(ValueError):
                yield Reading(moved, day=first_days(counted[0], today).first)


def _is_ahead(said: Said) -> bool:
    return (said.ahead or 0) > 0


def _days_earlier(said: Said, days: int) -> Said:
    return replace(
        said,
        ahead=said.ahead - days if said.ahead and _is_ahead(said) else said.ahead,
        start=said.start and _days_earlier(said.start, days),
        until=said.until and _days_earlier(said.until, days),
    )


def _parts(said: Said) -> list[Said]:
    return [each for each in (said, said.start, said.until) if each]


def _hours(said: Said) -> Iterator[Reading]:
    """The readings of the first hours in doubt. Several times of one day are said in order."""
    clocks = _open_clocks(said)
    readings = [*islice(product(*map(_readings_of, clocks)), _MOST_READINGS)] if clocks else []
    for minutes in [each for each in readings if [*each] == sorted({*each})] or readings:
        exact = Said(clocks=tuple(Clock(each, is_exact=True) for each in minutes))
        yield Reading(_at_times(said, exact), minutes=minutes)


def _readings_of(clock: Clock) -> list[int]:
    if clock.is_exact:
        return [clock.minutes]
    first = WAKING.start + (clock.minutes - WAKING.start) % DIAL
    return [each for each in (first, first + DIAL) if each in WAKING]


def _is_open(*parts: Said) -> bool:
    has_two = any(_readings_of(clock)[1:] for part in parts for clock in part.clocks)
    return has_two and not any(part.periods for part in parts)


def _open_clocks(said: Said) -> tuple[Clock, ...]:
    """The times of day of the first part that names days and has an hour in doubt."""
    if said.window and _is_open(*said.window):
        return said.window[0].clocks + said.window[1].clocks
    parts = (each for each in _parts(said) if each.has_day or each is said.start)
    return next((each.clocks for each in parts if _is_open(each)), ())


def _at_times(said: Said, answer: Said, *, is_written: bool = False) -> Said:
    """Put an answer's times, or its part of the day, where `_open_clocks` found the doubt.

    If the answer `is_written` like the question, as in "10:30", it repeats one of its readings.
    """
    if not (answer.clocks or answer.periods):
        return said
    asked = _open_clocks(said)
    offered = {minutes for each in asked for minutes in _readings_of(each) if is_written}
    clocks = tuple(Clock(e.minutes, e.is_exact or e.minutes in offered) for e in answer.clocks)
    clocks = clocks or asked or said.clocks
    if said.window and _is_open(*said.window):
        first, last = (Said(clocks=(each,), periods=answer.periods) for each in clocks)
        return replace(said, window=(first, last))
    if asked and said.start and said.start.clocks is asked:
        return replace(said, start=replace(said.start, clocks=clocks, periods=answer.periods))
    if asked and said.until and said.until.clocks is asked:
        return replace(said, until=replace(said.until, clocks=clocks, periods=answer.periods))
    return replace(said, clocks=clocks, periods=answer.periods)


def _on_day(said: Said, answer: Said, days: Sequence[Reading], today: date) -> Said:
    """The reading whose day an answer names. Any other day replaces that of a single time."""
    if not answer.names_a_day:
        return said
    for reading, day, _ in days:
        if first_days(answer, today if answer.is_relative else day).first == day:
            return reading
    if said.repeats:
        raise ValueError("another day than the repetition has")
    return replace(answer, clocks=said.clocks, periods=said.periods, zone=said.zone)


def _number(answer: str) -> int:
    return int(answer[1:]) if re.fullmatch(r"#\d", answer) else 0
