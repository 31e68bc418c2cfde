"""Matches templates whose slots take the owner's own words: an item, a time, a fact, code. Pure.

hassil parses the templates, but its wildcards lose the spelling and cannot be checked while a
sentence is split. Here every split is tried, and a value is cut from the sentence as it was typed.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import permutations

from hassil import expression as hassil

from agent_app.intents.formats import TextIntent
from agent_app.intents.language import Language
from agent_app.intents.normalize import Phrase, Word, phrase, with_digits, words_in
from agent_app.intents.results import Match
from agent_app.intents.tokens import QUOTED, clean, unquoted
from fleet.base.messages import fold, word_list, word_pattern

LONGEST_VERBATIM = 20_000
# Only a verbatim slot at the end of a template reaches beyond so many words.
_MOST_WORDS = 80
_MOST_OPENINGS = 4
# Punctuation around a value; ".5" and "–5" keep theirs.
_PUNCTUATION = re.compile(r"^(?:[ ;:!?]|[.,–—-](?!\d))+|[ ,;:.!?–—-]+$")
_JOINT = re.compile(rf"(?i),|\b{word_pattern('words-and')}\b")
_REQUEST = re.compile(rf"(?i)\b{word_pattern('words-requesting')}\b")
_ARTICLES = frozenset(word_list("words-articles"))
_CLAUSE_WORDS = frozenset(map(fold, word_list("words-of-clauses")))
# Speech recognition often ends an order with "?". These tools discard nothing, so they still match.
_HARMLESS = frozenset(
    {"set_timer", "set_reminder", "change_reminder", "add_to_list", "tick_off", "tell_room"}
)


@dataclass(frozen=True)
class _Progress:
    """How far a template has matched. A span is a slot with its first and its next word."""

    at: int
    literals: int = 0
    spans: tuple[tuple[str, int, int], ...] = ()


@dataclass
class _Sentence:
    """A sentence that is matched in one language."""

    source: str
    words: Sequence[Word]
    language: Language
    machines: Collection[Phrase]
    is_long: bool
    _values: dict[tuple[str, str, int, int], str | None] = field(default_factory=dict)

    def readings(self, intent: TextIntent, template: hassil.Expression) -> Iterator[_Progress]:
        for start in self._starts:
            for done in self._match(intent, template, _Progress(start)):
                if done.at in self._ends:
                    yield done

    def __post_init__(self) -> None:
        language, said = self.language, tuple(word.text for word in self.words)
        self._skipped = language.filler_words | language.asides
        skipped = [(word,) for word in self._skipped]
        openings = [*language.fillers.openings, *map(phrase, language.connectives), *skipped]
        inner = range(1, len(said))
        self._inside = {at for at in inner if not re.search(r"\s|^[:,]?[`\"“„(]", self._gap(at))}
        self._steps: dict[tuple[int, int], list[_Progress]] = {}
        self._starts = sorted(_after(said, openings))
        closings = [each[::-1] for each in (*language.fillers.closings, *skipped)]
        self._ends = {len(said) - count for count in _after(said[::-1], closings)}
        own = unquoted(self.source).rstrip(" !")
        self.is_question = own.endswith("?") and not _REQUEST.search(own)

    def is_order(self, found: _Progress) -> bool:
        """Whether it begins with the template's own words, unlike "milk on the list?", and asks
        nothing further, unlike "remind me, does it run at 3?".
        """
        first, slots = max(self._starts), [start for _, start, _ in found.spans]
        leading = [*self.words[: first + 1], *(self.words[at] for at in slots)]
        is_asking = not _CLAUSE_WORDS.isdisjoint(word.text for word in leading)
        return not is_asking and all(start > first for start in slots)

    def _match(
        self, intent: TextIntent, part: hassil.Expression, so_far: _Progress
    ) -> Iterator[_Progress]:
        """Each part is matched once at each word, however many splits lead there."""
        if (key := (id(part), so_far.at)) not in self._steps:
            self._steps[key] = [*dict.fromkeys(self._step(intent, part, _Progress(so_far.at)))]
        for step in self._steps[key]:
            yield _Progress(step.at, so_far.literals + step.literals, so_far.spans + step.spans)

    def _step(
        self, intent: TextIntent, part: hassil.Expression, so_far: _Progress
    ) -> Iterator[_Progress]:
        match part:
            case hassil.TextChunk():
                yield from self._literal(part.text.split(), so_far)
            case hassil.Alternative():
                for item in part.items:
                    yield from self._match(intent, item, so_far)
            case hassil.Group():
                is_free = isinstance(part, hassil.Permutation)
                for items in permutations(part.items) if is_free else [part.items]:
                    yield from self._sequence(intent, items, so_far)
            case hassil.RuleReference():
                rule = self.language.expansions[part.rule_name]
                yield from self._match(intent, rule.expression, so_far)
            case hassil.ListReference():
                last = len(self.words)
                for end in sorted({*range(so_far.at + 1, min(last, _MOST_WORDS)), last}):
                    span = (part.slot_name, so_far.at, end)
                    if end > so_far.at and self._is_between_words(so_far.at, end):
                        yield _Progress(end, so_far.literals, (*so_far.spans, span))

    def _sequence(
        self, intent: TextIntent, items: Sequence[hassil.Expression], so_far: _Progress
    ) -> list[_Progress]:
        reached = [so_far]
        for item in items:
            reached = [*dict.fromkeys(n for p in reached for n in self._match(intent, item, p))]
            if not reached:
                break
        return reached

    def _literal(self, wanted: Sequence[str], so_far: _Progress) -> Iterator[_Progress]:
        at = so_far.at
        for word in wanted:
            while at < len(self.words) and word != self.words[at].text in self._skipped:
                at += 1
            if at == len(self.words) or self.words[at].text != word:
                return
            at += 1
        yield _Progress(at, so_far.literals + len(wanted), so_far.spans)

    def _is_between_words(self, *positions: int) -> bool:
        """A slot neither begins nor ends inside "ready-to-eat" or "10:30"."""
        return self._inside.isdisjoint(positions)

    def _gap(self, at: int) -> str:
        return self.source[self.words[at - 1].end : self.words[at].start]

    def values(self, intent: TextIntent, found: _Progress) -> dict[str, str] | None:
        """The slots' values; None if one does not fit. A slot that occurs twice is joined."""
        values: dict[str, str] = {}
        if self.is_long and not (found.spans and intent.texts[found.spans[-1][0]].verbatim):
            return None
        for span in found.spans:
            if (key := (intent.name, *span)) not in self._values:
                self._values[key] = self._value(intent, *span)
            if (value := self._values[key]) is None:
                return None
            values[span[0]] = f"{values.get(span[0], '')} {value}".lstrip(" ")
        return values

    def _value(self, intent: TextIntent, name: str, first: int, end: int) -> str | None:
        slot, words, language = intent.texts[name], self.words, self.language
        if intent.is_change and first in self._starts and self._is_a_clause(first, end):
            return None
        if slot.verbatim:
            value = self._cut(first, end).lstrip(" :,").strip()
        elif slot.is_open and end < len(words) and self._is_cut_short(end):
            return None
        else:
            while first < end and words[first].text in language.asides:
                first += 1
            while first < end and words[end - 1].text in language.asides:
                end -= 1
            if first == end or not self._is_between_words(first, end):
                return None
            value = _PUNCTUATION.sub("", " ".join(self._cut(first, end).split()))
            value = value[1:-1].strip() if slot.is_open and QUOTED.fullmatch(value) else value
        is_pronoun = {word.text for word in words[first:end]} <= language.placeholders
        fits = slot.fits(value, language.code) and not (is_pronoun and slot.is_open)
        names = {with_digits(phrase(each), language.code) for each in _JOINT.split(value)} - {()}
        is_machine = slot.no_machine and names and names <= {*self.machines}
        return value if value and fits and not is_machine else None

    def _is_a_clause(self, first: int, end: int) -> bool:
        """Whether a leading slot has a verb: "[she said milk] goes on …", "[Jo had] a timer …"."""
        said = [word.text for word in self.words]
        has_object = not _ARTICLES.isdisjoint(said[end - 1 : end + 1])
        return has_object or not _CLAUSE_WORDS.isdisjoint(said[first:end])

    def _is_cut_short(self, end: int) -> bool:
        """Whether a closing belongs to the value: "say thank you", unlike "call Jo, thank you"."""
        rest = {word.text for word in self.words[end:]}
        is_closing = end in self._ends and not rest <= self.language.asides
        return is_closing and not re.search("[,.!?;]", self._gap(end))

    def _cut(self, first: int, end: int) -> str:
        """These words with the signs that cling to them, such as quotes and "%"."""
        words, source = self.words, self.source
        start = words[first - 1].end if first else 0
        if first:
            start += len(re.split(r"[\s`\"“„(]", source[start : words[first].start])[0])
        if end == len(words):
            return source[start:]
        return source[start : words[end - 1].end] + re.sub(r"\S*$", "", self._gap(end))


def match_free_text(
    text: str, languages: Sequence[Language], machines: Sequence[str], longest: int
) -> Match | None:
    """The best match: the fewest words in unconstrained slots, then the most literal words.

    A text of more than `longest` characters must end in a verbatim slot.
    """
    if len(text) > LONGEST_VERBATIM:
        return None
    source = clean(text, keep="\n\t")
    words, names = words_in(source), {*map(phrase, machines)}
    found = (
        reading
        for language in languages
        for reading in _readings(_Sentence(source, words, language, names, len(text) > longest))
    )
    return min(found, key=lambda each: each[0], default=(None, None))[1]


def _readings(sentence: _Sentence) -> Iterator[tuple[tuple[int, ...], Match]]:
    language, said = sentence.language, {word.text for word in sentence.words}
    for intent in language.text_intents:
        is_doubted = sentence.is_question and intent.is_change
        if is_doubted and intent.tool not in _HARMLESS:
            continue
        for template in (each.sentences[0] for each in intent.wording.templates):
            if any(map(said.isdisjoint, template.get_required_clauses(language.expansions))):
                continue
            for found in sentence.readings(intent, template.expression):
                if is_doubted and not sentence.is_order(found):
                    continue
                if (values := sentence.values(intent, found)) is not None:
                    yield _rank(intent, found, values), _call(intent, values, language.code)


def _rank(intent: TextIntent, found: _Progress, values: Mapping[str, str]) -> tuple[int, ...]:
    """The last figure leaves out "can you" and "thanks", but nothing of a verbatim value."""
    slots = intent.texts
    open_words = sum(len(phrase(v)) for k, v in values.items() if slots[k].is_open)
    is_verbatim = any(slots[name].verbatim for name in values)
    if is_verbatim:
        return 0, -found.literals, -found.at
    return open_words, -found.literals, sum(map(len, values.values()))


def _call(intent: TextIntent, values: Mapping[str, str], language: str) -> Match:
    arguments = {
        **intent.arguments,
        **{intent.texts[k].argument or k: v for k, v in values.items()},
    }
    return Match(intent=intent.name, tool=intent.tool, arguments=arguments, language=language)


def _after(said: Phrase, phrases: Sequence[Phrase]) -> set[int]:
    """The positions that are reached from the start by skipping some of these phrases."""
    reached = {0}
    for _ in range(_MOST_OPENINGS):
        reached |= {at + len(p) for at in reached for p in phrases if said[at : at + len(p)] == p}
    return reached
