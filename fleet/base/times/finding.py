"""Finds the parts of a time wherever they stand in a sentence, and what it could not use. Pure."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from difflib import get_close_matches
from functools import cache, lru_cache, reduce
from operator import or_

from fleet.base.messages import fold
from fleet.base.times.parts import ORDINAL, UNIT
from fleet.base.times.reading import GLUE, JOINTS, Part, Tokens, read
from fleet.base.times.said import Said
from fleet.base.times.words import SPOKEN, UNKNOWN, WEEKDAYS, vocabulary

Span = tuple[int, int]

_QUOTED = re.compile(r'"[^"]*"|[“„][^“”„]*[“”]')
_MODIFIERS = {"start", "until", "window", "exceptions", "count", "lasting", "shift", "zone"}
_NOT_LEADING = JOINTS | {"of", "about"}
# Words of a time that no part has taken, anywhere in the sentence.
_STRAY = re.compile(
    rf"(?<= )(?:(?:except|vague|afternext) (?:_ )?"
    rf"|(?:every|all|next|last|in) (?:\S+ ){{1,2}}(?!second |h ){UNIT}|(?<= on )\d\S*[/.]\S* )"
)
# Words that change a time if they touch it.
_BEFORE = re.compile(
    rf"(?<= )(?:before|after|until|till|from|between|not|but|or|next|last|other|every|all|half"
    rf"|halfto|quarter|past|dash|\S+ (?:dash|or)|\d\S* to|{ORDINAL.strip()}|{UNIT.strip()}) $"
)
_AFTER = re.compile(
    rf"(?:, )?(?:(?:or|dash|until|till) \S+ |(?:not|but) (?!to |that )(?:\S+ )?|(?:to|and) \d\S* "
    rf"|(?:before|after) (?:the )?meal |(?:_ ){{1,2}}time |th |{ORDINAL}(?=$)|{UNIT})"
)
_ABBREVIATION = re.compile(r"\s*(?:[A-Z]{1,4}[TZ]\b|[+-]\d[\d:]*)")
_SHORT, _SHORTEST_MISSPELT, _LIKENESS = 3, 6, 0.85


@dataclass(frozen=True)
class Found:
    """A sentence's time. A caller must ask, and store nothing, if words are `unused`."""

    when: str
    said: Said | None
    rest: str
    unused: tuple[str, ...]
    spans: tuple[Span, ...]


@dataclass(frozen=True)
class _Run:
    """Adjacent parts of a time, with only filler words between; tokens `start` to before `end`.

    An aside describes the text instead of its time: "a table for Friday", "the Monday meeting".
    """

    start: int
    end: int
    parts: Sequence[Part]
    span: Span
    text: str
    is_aside: bool

    @property
    def said(self) -> Said | None:
        return read(self.text)

    @property
    def is_length(self) -> bool:
        return self.parts[0].kind in {"bare_length", "lasting"} and not self.parts[1:]

    @property
    def is_modifier(self) -> bool:
        return self.is_length or all(part.said.given <= _MODIFIERS for part in self.parts)


def find(sentence: str, language: str = "") -> Found:
    """The one time in a sentence, the rest, and the time-like words that are left in that."""
    scan = _scan(sentence, language)
    chosen = scan.chosen()
    spans = tuple(run.span for run in chosen)
    when, rest = _joined(chosen), sentence
    for start, end in reversed(spans):
        rest = f"{rest[:start].rstrip(' ,')} {rest[end:].lstrip(' ,')}"
    said = read(when) if when else None
    unused = _texts(sentence, [*scan.unused(chosen, said), *_foreign(sentence, scan, spans)])
    return Found(when, said, re.sub(r" ([.!?]+)$", r"\1", rest.strip()), unused, spans)


def time_words(text: str, language: str = "") -> tuple[str, ...]:
    """Each stretch of a text that would be a part of its time, or would make `find` ask."""
    scan = _scan(text, language)
    runs = [run for run in scan.runs if not run.is_aside and not _is_brief(run)]
    spans = [run.span for run in runs]
    return _texts(text, [*spans, *scan.doubts(runs), *_foreign(text, scan, spans)])


class _Scan(Tokens):
    """A sentence in one language."""

    def __init__(self, sentence: str, language: str) -> None:
        super().__init__(_QUOTED.sub(lambda quoted: "_" * len(quoted[0]), sentence), language)
        self.sentence, self.language = sentence, language
        self.loose: list[Span] = []
        self.runs = [run for group in self._groups() if (run := self._run(group))]

    def chosen(self) -> list[_Run]:
        """The runs that make up the time, in the sentence's order."""
        chosen: list[_Run] = []
        usable = (run for run in self.runs if not run.is_aside)
        for run in sorted(usable, key=lambda run: (run.is_modifier, run.is_length)):
            if chosen and self.kind(run.start - 1) == "and" and run.parts[0].kind == "clock":
                run = self._spanning(run.start - 1, run.parts)  # noqa: PLW2901
            both = sorted([*chosen, run], key=lambda each: each.start)
            if read(_joined(both)) and (not chosen or self._belongs(run, chosen)):
                chosen = both
        return chosen

    def unused(self, chosen: Sequence[_Run], said: Said | None) -> Iterator[Span]:
        ends = {run.end for run in chosen}
        has_own_day = said is not None and (said.has_day or said.is_length)
        has_only_length = all(run.is_length for run in chosen)
        for run in self.runs:
            is_text = (run.is_aside and has_own_day) or (_is_brief(run) and not has_only_length)
            if run.end not in ends and not is_text:
                yield run.span
        yield from self.doubts(chosen)

    def doubts(self, runs: Sequence[_Run]) -> Iterator[Span]:
        """Words outside the runs that look like a time, or that change these runs."""
        yield from self.loose
        taken = {at for run in self.runs for at in range(run.start, run.end)}
        hits = [*_STRAY.finditer(self.line)]
        for run in runs:
            before, after = self.offsets[run.start], self.offsets[run.end]
            hits += filter(None, [_BEFORE.search(self.line, max(0, before - 40), before)])
            hits += filter(None, [_AFTER.match(self.line, after)])
            yield from self._qualifiers(run)
        for hit in hits:
            start, end = (self.line.count(" ", 1, offset) for offset in hit.span())
            if start not in taken:
                yield self._span(start, end)
        for token in self.tokens:
            word = self.sentence[token.start : token.end]
            if token.kind == UNKNOWN and _is_misspelt(word, self.language):
                yield token.start, token.end

    def _qualifiers(self, run: _Run) -> Iterator[Span]:
        """Yield the spans of neighbouring words that would change a run's meaning."""
        last, following = run.parts[-1], self.kind(run.end)
        is_relative = following in {"before", "after"} and last.said.has_day
        if is_relative or (last.kind == "exceptions" and following == "and"):
            yield self._span(run.end, min(run.end + 2, len(self.kinds)))
        if self.kind(run.start - 1)[:1].isdigit() and self.kinds[run.start][0].isdigit():
            yield self._span(run.start - 1, run.start)
        if last.said.clocks and (zone := _ABBREVIATION.match(self.sentence, run.span[1])):
            yield zone.span()

    def _groups(self) -> Iterator[list[Part]]:
        group: list[Part] = []
        for part in self.parts():
            if self._is_ordinary(part, group[-1] if group else None):
                continue
            if group and not self._continues(group[-1], part):
                yield group
                group = []
            group.append(part)
        if group:
            yield group

    def _continues(self, before: Part, part: Part) -> bool:
        gap = {*self.kinds[before.end : part.start]}
        has_length = "bare_length" in {before.kind, part.kind} or part.kind == "lasting"
        return gap <= GLUE - {"about", "for"} and not has_length

    def _is_ordinary(self, part: Part, previous: Part | None) -> bool:
        """Whether a part is no time here: "room 12", "movie night", "the first aid kit"."""
        if part.kind == "clock" and part.said.is_bare:
            return self._is_a_number(part, previous)
        if part.said.given == {"days"} and self.kind(part.end) in {UNKNOWN, "alarm"}:
            if "on" in {self.kind(part.start - 1), self.kind(part.start - 2)}:
                self.loose.append(self._span(part.start, part.end))
            return True
        if part.said.count == 1:  # "once"
            return True
        is_next = previous is not None and previous.end == part.start
        return not is_next and self._is_a_noun(part)

    def _is_a_noun(self, part: Part) -> bool:
        """Whether a part such as "sun" or a month's name lacks the words that make it a time."""
        before, token = self.kind(part.start - 1), self.tokens[part.start]
        is_led = before in {"", "on", "at", "this", "every", "for", "by"}
        match part.kind:
            case "period":
                return token.kind not in {"in", "at"}
            case "weekday" if token.end - token.start <= _SHORT:  # "sat" and "sun"
                return not (is_led or before in JOINTS)
            case "month" if part.end - part.start == 1:
                return before not in {"for", "of"}
            case "holiday" | "weekend" | "week_month_or_year" if part.end - part.start == 1:
                is_led |= before == "the" and self.kind(part.start - 2) in {"on", "at", "for"}
                is_last = self.kind(part.end) in {"", "at"} and part.kind != "week_month_or_year"
                return not (is_led or is_last)
        return part.kind == "emphasis"

    def _is_a_number(self, part: Part, previous: Part | None) -> bool:
        """Whether a number without "at" is no time of day."""
        before, after = self.kind(part.start - 1), self.kind(part.end)
        if before == "for" and self.kind(part.start - 2) in {"alarm", ""}:
            return False
        gap = {*self.kinds[previous.end : part.start]} if previous else {UNKNOWN}
        if gap <= JOINTS and after in {UNKNOWN, "alarm"}:
            if "and" in gap:
                self.loose.append(self._span(part.start - 1, part.end))
            return True
        is_placed = after in {"in", "today", "tomorrow"} and self._plain(part.end) is not None
        return not (gap <= JOINTS or (is_placed and before in {"", "for", "to"}))

    def _run(self, parts: list[Part]) -> _Run | None:
        if reduce(or_, (part.said.given for part in parts)) <= {"is_of_month"}:
            return None
        start = parts[0].start
        while self.kind(start - 1) in GLUE - _NOT_LEADING:
            start -= 1
        self._doubt_the_end(parts[-1])
        return self._spanning(start, parts)

    def _doubt_the_end(self, last: Part) -> None:
        """The last number of "at 8 20 eggs" or "at 221 Baker Street" may belong to the text."""
        if self.kind(last.end) != UNKNOWN:
            return
        said = " ".join(self.kinds[last.start : last.end])
        if re.search(r"(?:\d|oclock|hours|minutes) (?!15|30|45)\d\d?$|at \d{3,4}$", said):
            self.loose.append(self._span(last.end - 1, last.end + 1))

    def _spanning(self, start: int, parts: Sequence[Part]) -> _Run:
        end, span = parts[-1].end, self._span(start, parts[-1].end)
        is_length = parts[0].kind in {"lasting", "bare_length", "longer"}
        is_purpose = self.kinds[start] == "for" and self.kind(start - 1) not in {"", "alarm"}
        is_attribute = (
            (self.kinds[start] == "the" or self.kind(start - 1) in {"a", "my"})
            and self.kind(end) == UNKNOWN
            and not any(part.said.clocks or part.said.delay for part in parts)
        )
        is_aside = not is_length and (is_purpose or is_attribute)
        return _Run(start, end, parts, span, self.sentence[slice(*span)], is_aside)

    def _belongs(self, run: _Run, chosen: Sequence[_Run]) -> bool:
        """Whether a run that stands apart adds to the time, and is not a time of the text."""
        said, new = read(_joined(chosen)) or Said(), run.parts[0].said
        between = self.kinds[chosen[0].end : run.start]
        if "that" in between:  # "at 9 that the party is on Saturday"
            return False
        if {"to", "alarm"} <= {*between}:  # "tonight to set the alarm for 6"
            return False
        if run.is_modifier:
            is_next = any(not {*self.kinds[e.end : run.start]} - JOINTS for e in chosen[-1:])
            is_next &= run.start >= chosen[-1].end
            return _modifies(new, said, is_next=is_next, is_first=run.start < chosen[-1].start)
        if self.kinds[run.start] == "and":  # "at 7 to feed the cat and at 8 to walk the dog"
            return said.repeats and run.end == len(self.kinds)
        new = run.said or new
        is_second_day = new.names_a_day and (said.names_a_day or said.is_weekend)
        is_narrower = new.has_day and not new.repeats and said.every == (1, "days")
        is_wider = new.has_day and not (new.repeats or new.picks_days) and said.has_day
        return not (is_second_day or is_narrower or is_wider)

    def _span(self, start: int, end: int) -> Span:
        return self.tokens[start].start, self.tokens[end - 1].end


def _modifies(new: Said, said: Said, *, is_next: bool, is_first: bool) -> bool:
    if new.shift:  # not in "at 7 to stretch 10 minutes before the run"
        return is_first or is_next
    if new.lasting:  # not in "every day at 7 to run for 30 minutes"
        length = new.lasting.fixed
        return said.repeats and (length is None or length > timedelta(minutes=said.step or 1439))
    return bool(new.zone) or (said.repeats and (is_next or not new.count))


def _is_brief(run: _Run) -> bool:
    """Whether a run is how long an activity takes, as in "to run for 30 minutes"."""
    length = run.parts[0].said.lasting or run.parts[0].said.delay
    is_added = run.parts[0].said.is_added
    return run.is_length and not is_added and length is not None and bool(length.seconds)


def _scan(sentence: str, language: str) -> _Scan:
    """Scan a sentence in the language whose grammar covers most of it."""

    def known(scan: _Scan) -> tuple[int, bool]:
        spans = {(each.start, each.end) for each in scan.tokens if each.kind != UNKNOWN}
        return sum(end - start for start, end in spans), scan.language == language

    return max(_scans(sentence), key=known)


@lru_cache(maxsize=16)
def _scans(sentence: str) -> tuple[_Scan, ...]:
    return tuple(_Scan(sentence, language) for language in SPOKEN)


def _foreign(sentence: str, own: _Scan, spans: Sequence[Span]) -> Iterator[Span]:
    """Times in another language than the sentence's."""
    known = [*spans, *(run.span for run in own.runs)]
    for run in (run for scan in _scans(sentence) if scan is not own for run in scan.runs):
        is_apart = all(end <= run.span[0] or run.span[1] <= start for start, end in known)
        if is_apart and not (run.is_aside or run.is_length) and len(run.text) > _SHORT:
            yield run.span


def _joined(runs: Sequence[_Run]) -> str:
    return " ".join(run.text for run in runs)


def _texts(sentence: str, spans: Sequence[Span]) -> tuple[str, ...]:
    """The stretches of a sentence, in order, with those that overlap as one."""
    merged: list[Span] = []
    for start, end in sorted(spans):
        before = merged.pop() if merged and start <= merged[-1][1] else (start, end)
        merged.append((before[0], max(before[1], end)))
    return tuple(sentence[start:end].strip(" ,") for start, end in merged)


@lru_cache(maxsize=4096)
def _is_misspelt(word: str, language: str) -> bool:
    """Whether a word is almost the name of a day, as "tomorow" is."""
    is_candidate = len(word) >= _SHORTEST_MISSPELT and word.isalpha()
    return is_candidate and bool(get_close_matches(fold(word), _days(language), 1, _LIKENESS))


@cache
def _days(language: str) -> list[str]:
    days = {*WEEKDAYS, "tomorrow", "overmorrow", "today overnight", "workdays"}
    return [
        words[0] for words, kind in vocabulary(language).items() if kind in days and not words[1:]
    ]
