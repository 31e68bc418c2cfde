"""Reads the words of a time into their parts, without a calendar. Pure.

Every word must be understood: a reader that skips words would ring at the wrong time.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import lru_cache, reduce
from itertools import accumulate, pairwise
from operator import or_

from fleet.base.times.parts import PARTS
from fleet.base.times.said import Said
from fleet.base.times.words import SPOKEN, Token, tokens_in

LONGEST = 400
JOINTS = frozenset({"and", ","})
GLUE = JOINTS | {"on", "the", "of", "at", "for", "this", "about", "by"}
"""Tokens that may stand before a part without changing it."""
_STARTS, _ENDS = frozenset({"from", "between"}), frozenset({"until", "till"})
_EXCEPTING = frozenset({"except", "but", "not"})
_OF_A_DAY = {"ahead", "around", "turn", "weekdays", "is_weekend", "places", "days", "months"}
_OF_A_DAY |= {"is_of_month", "year", "holiday", "delay", "periods"}
_STOPWATCH = re.compile(
    r"(?:for |in )?(\d{1,3}):([0-5]\d)(?::([0-5]\d))?(?: (hours|h|minutes))?",
)


@dataclass(frozen=True)
class Part:
    """What the tokens from `start` to just before `end` say. `kind` names the pattern's reader."""

    kind: str
    start: int
    end: int
    said: Said


class Tokens:
    """The tokens of a text in one language, and the parts among them."""

    def __init__(self, text: str, language: str) -> None:
        self.tokens: Sequence[Token] = tokens_in(text, language)
        self.kinds = [token.kind for token in self.tokens]
        self.line = f" {' '.join(self.kinds)} "
        self.offsets = [*accumulate((len(kind) + 1 for kind in self.kinds), initial=1)]

    def kind(self, at: int) -> str:
        """A token's kind, or nothing outside the text."""
        return self.kinds[at] if 0 <= at < len(self.kinds) else ""

    def parts(self) -> Iterator[Part]:
        """From left to right, each as long as possible."""
        at, has_clock = 0, False
        while at < len(self.kinds):
            part = self._plain(at) or self._bound(at, has_clock) or self._exceptions(at, has_clock)
            if part:
                has_clock |= bool(part.said.clocks or part.said.step)
                yield part
            at = part.end if part else at + 1

    def _plain(self, at: int) -> Part | None:
        if self.kind(at) in {"", "_"}:
            return None
        offset = self.offsets[at]
        found = [(hit, read) for each, read in PARTS if (hit := each.match(self.line, offset))]
        for hit, reader in sorted(found, key=lambda each: -each[0].end()):
            with suppress(ValueError):
                return Part(reader.__name__, at, at + hit[0].count(" "), reader(hit))
        return None

    def _next(self, at: int, glue: frozenset[str] = GLUE - JOINTS) -> Part | None:
        """The part at a token, or after the filler words there."""
        while not (part := self._plain(at)) and self.kind(at) in glue:
            at += 1
        return part

    def _moment(self, at: int, takes_clock: bool) -> Part | None:
        """A day or a time of day, or both if the time as a whole has its own time of day."""
        said, end = Said(), at
        while part := self._next(end):
            is_clock = part.kind == "clock" and not said.clocks and (takes_clock or end == at)
            is_day = part.said.given <= _OF_A_DAY and part.kind != "bare_length"
            is_second_day = part.said.names_a_day and said.names_a_day
            is_apart = part.said.periods and not (takes_clock or said.clocks)
            if not (is_clock or is_day) or is_second_day or is_apart:
                break
            try:
                said, end = said | part.said, part.end
            except ValueError:
                break
        return Part("moment", at, end, said) if end > at else None

    def _bound(self, at: int, has_clock: bool) -> Part | None:
        """Read a start, an end or both: "from tomorrow", "until 3 March", "between 9 and 5"."""
        word = self.kind(at)
        if word not in _ENDS | _STARTS or not (first := self._moment(at + 1, has_clock)):
            return None
        if word in _ENDS:
            return Part("bound", at, first.end, Said(until=first.said))
        if self.kind(first.end) not in ({"and"} if word == "between" else {"to", "dash", *_ENDS}):
            return Part("bound", at, first.end, Said(start=first.said)) if word == "from" else None
        if (last := self._moment(first.end + 1, has_clock)) is None:
            return None
        if all(each.said.clocks and not each.said.has_day for each in (first, last)):
            return Part("bound", at, last.end, Said(window=(first.said, last.said)))
        return Part("bound", at, last.end, Said(start=first.said, until=last.said))

    def _exceptions(self, at: int, has_clock: bool) -> Part | None:
        """Read exceptions, as in "but not on Saturdays and Sundays"."""
        end = at
        while self.kind(end) in _EXCEPTING:
            end += 1
        found, following = list[Said](), end
        while end > at and (part := self._exception(following, has_clock)):
            found.append(part.said)
            end = following = part.end
            while self.kind(following) in {*JOINTS, "or"}:
                following += 1
        return Part("exceptions", at, end, Said(exceptions=tuple(found))) if found else None

    def _exception(self, at: int, has_clock: bool) -> Part | None:
        part = self._next(at)
        if part and part.kind in {"workdays", "weekday_range"}:
            return replace(part, said=Said(weekdays=part.said.weekdays))
        if part and part.kind == "repeating":  # "except Sundays"
            return self._exception(part.end, has_clock)
        moment = self._moment(at, has_clock)
        return moment if moment and moment.said.has_day else None


@lru_cache(maxsize=1024)
def read(text: str) -> Said | None:
    """The parts of a time in any language; None unless all of its words belong to it."""
    for language in SPOKEN if len(text) <= LONGEST else ():
        with suppress(ValueError):
            return _whole(Tokens(text, language))
    return None


def read_length(text: str, unit: str = "") -> timedelta | None:
    """A text as a timer's length: "5:00" is five minutes. A bare number counts in the `unit`."""
    for language in SPOKEN if len(text) <= LONGEST else ():
        if found := _STOPWATCH.fullmatch(" ".join(Tokens(text, language).kinds)):
            first, second, third = (int(each or 0) for each in found.groups()[:3])
            if found[3] or found[4] in {"hours", "h"}:
                return timedelta(hours=first, minutes=second, seconds=third)
            return timedelta(minutes=first, seconds=second)
    if (said := read(text)) and said.is_length:
        return said.length
    for language in SPOKEN if unit and len(text) <= LONGEST else ():
        number = " ".join(Tokens(text, language).kinds).removeprefix("for ")
        if re.fullmatch(r"[\d./ ]+", number) and (said := read(f"{number.rstrip('.')} {unit}")):
            return said.length
    return None


def _whole(tokens: Tokens) -> Said:
    """Read all the tokens as one time. Raises ValueError if they are not one."""
    if "_" in tokens.kinds:
        raise ValueError("an unknown word")
    parts = [*tokens.parts()]
    starts = [*(part.start for part in parts), len(tokens.kinds)]
    ends = [0, *(part.end for part in parts)]
    *before, after = ({*tokens.kinds[end:start]} for end, start in zip(ends, starts, strict=True))
    if not parts or after - {","} or any(gap - GLUE for gap in before):
        raise ValueError("a word outside the grammar")
    _check_clocks(tokens, parts)
    if len(parts) > 1 and any(part.kind == "bare_length" for part in parts):
        raise ValueError("a length that belongs to nothing")
    listed = (part.said for part, gap in zip(parts, before, strict=True) if "and" in gap)
    if parts[1:] and any(each.delay or each.shift for each in listed):
        raise ValueError("a second time, as in: at 6 and ten minutes later")
    said = reduce(or_, (part.said for part in parts))
    kinds = {part.kind for part in parts}
    if said.every == (1, "days") and "weekday" in kinds and "repeating" not in kinds:
        raise ValueError("every day, or only on that one")
    return _checked(_settled(replace(said, is_bare=said.is_bare and len(parts) == 1)))


def _check_clocks(tokens: Tokens, parts: Sequence[Part]) -> None:
    """Several times of day must be a list, and share their days.

    "Mondays at 7 and Fridays at 9" is two rules, and not both times on both days.
    """
    clocks = [part for part in parts if part.kind == "clock"]
    if not all(JOINTS & {*tokens.kinds[a.end : b.start]} for a, b in pairwise(clocks)):
        raise ValueError("two times of day")
    days = [
        part.start
        for part in parts
        if part.said.picks_days or part.said.is_weekend or part.kind == "interval"
    ]
    if clocks[1:] and days and max(days) > clocks[0].start and min(days) < clocks[-1].start:
        raise ValueError("other times on other days")


def _settled(said: Said) -> Said:
    """Decide what a part means where that depends on the others."""
    if said.given == {"lasting"}:  # "for 10 minutes"
        return Said(delay=said.lasting, is_bare=True)
    if said.is_added and not said.is_length:  # "at 8, ten minutes earlier"
        if said.shift:
            raise ValueError("two shifts")
        said = replace(said, delay=None, is_added=False, shift=said.delay)
    is_monthly = said.is_of_month or said.months or (said.around or "_")[0] == "months"
    is_monthly = is_monthly or (said.every or "__")[1] in {"months", "years"}
    match said.places:
        case [(nth, day)] if nth < 0 and not (is_monthly or said.repeats):  # "last Friday"
            return replace(said, places=(), weekdays=(day,), turn=nth)
        case [(nth, _)] if nth > 1 and said.repeats and not is_monthly:
            raise ValueError("every third Friday, of the month or of all")
    return said


def _checked(said: Said) -> Said:
    """Raises ValueError for parts that cannot go together."""
    counted = [said.ahead is not None or said.delay, said.around, said.turn, said.year]
    several = (said.weekdays, said.places, said.days, said.months, said.clocks)
    is_contradictory = (
        said.given <= {"is_of_month", "zone"}
        or sum(map(bool, counted)) > 1
        or (said.delay and said.delay.seconds and not said.is_length)
        or (said.repeats and (said.delay or said.turn))
        or (said.repeats and said.ahead is not None and not said.step)
        or (not said.repeats and not said.count and any(each[1:] for each in several))
        or sum(map(bool, (said.until, said.lasting, said.count))) > 1
        or (said.window and not said.step)
        or (said.holiday and (said.days or said.places or said.months))
    )
    if is_contradictory:
        raise ValueError("the parts contradict each other")
    return said
