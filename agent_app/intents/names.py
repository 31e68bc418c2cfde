"""Resolves machine names in a sentence. Pure.

Users say "node 3", "Node drei", "lab one", "the number 3". An exact name wins over one that sounds
the same. On a partial match, the agent asks and never guesses.
"""

import difflib
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum
from functools import lru_cache
from itertools import pairwise

from agent_app.intents.normalize import Phrase, Utterance, Word, phrase, with_digits

NEAR = 3
_NEAR_ENOUGH = 0.6
_TYPO_NEAR_ENOUGH = 0.75
_LONGEST_NAME = 12
_LONGEST_UNKNOWN = 4
# Words that the templates allow beside a name that stands alone, such as an article.
_AROUND = 1
_WORDS_LOOKED_AT = 48
_HEARD_LAST = 4


class Fit(IntEnum):
    """How well words match a machine name; lower is better."""

    NAME = 0
    """A full match: one machine name, or several that sound the same."""

    PART = 1
    """A partial match of one or more machine names; the user must clarify."""

    NONE = 2
    """Looks like a machine name, but matches no registered machine."""

    WORD = 3
    """An ordinary word, which counts only if it resembles a machine's name."""


@dataclass(frozen=True)
class Mention:
    """A possible reference to a machine. `said` is its text in the form of a name; `names` are the
    candidate machines, empty for Fit.NONE and Fit.WORD.
    """

    text: str
    said: str
    names: tuple[str, ...]
    fit: Fit

    @property
    def is_unknown(self) -> bool:
        return self.fit >= Fit.NONE


@dataclass(frozen=True)
class Nouns:
    """Words around machine names: generic nouns ("machine 3"), words that are spoken but not
    written ("number", "dash"), and words never part of a name ("on", "not").
    """

    language: str
    generic: frozenset[str]
    unwritten: frozenset[str]
    never: frozenset[str]


class MachineNames:
    """An index of the registry's machine names, for matching in one language."""

    def __init__(self, names: Iterable[str], nouns: Nouns) -> None:
        self.names = tuple(dict.fromkeys(names))
        self._nouns = nouns
        self._written = frozenset(self.names)
        self._exact: Mapping[Phrase, list[str]] = defaultdict(list)
        self._loose: Mapping[Phrase, list[str]] = defaultdict(list)
        self._parts: Mapping[Phrase, list[str]] = defaultdict(list)
        self._numbers: Mapping[Phrase, list[str]] = defaultdict(list)
        for name in self.names:
            self._add(name)
        self._words = frozenset(part for key in self._exact for part in key)
        self.mentions = lru_cache(maxsize=_HEARD_LAST)(self._mentions)
        self._longest = min(_LONGEST_NAME, max((len(key) for key in self._exact), default=0) + 2)

    def _add(self, name: str) -> None:
        key = with_digits(phrase(name), self._nouns.language)
        self._exact[key].append(name)
        loose = _without_zeros(key)
        self._loose[loose].append(name)
        for first in range(1, len(loose) - 1):
            self._parts[loose[first:]].append(name)
        if loose[-1:] and loose[-1].isdigit():
            self._numbers[loose[-1:]].append(name)
            if len(loose) > 1:
                self._parts[loose[:-1]].append(name)

    def may_begin(self, words: Phrase) -> bool:
        """Whether a name may begin with these words; far cheaper than `resolve`."""
        first = _without_zeros(with_digits(words, self._nouns.language))[0]
        return first in self._words or first in self._nouns.generic or first.isdigit()

    def may_be_all(self, spoken: Utterance) -> bool:
        """Whether a sentence is short enough to be a bare machine name."""
        return len(spoken.words) <= max(self._longest, _LONGEST_UNKNOWN) + _AROUND

    def _mentions(self, spoken: Utterance) -> tuple[Mention, ...]:
        """Find known machine names, and phrases that look like one: a word, then a number."""
        words = spoken.words[:_WORDS_LOOKED_AT]
        spans = _spans(words, max(self._longest, _LONGEST_UNKNOWN))
        found = {span: self._mention(spoken, *span) for span in spans}
        named = [span for span, each in found.items() if each.fit is Fit.NAME]

        def holds_a_name(first: int, last: int) -> bool:
            """Then the words are no name: "later node 3" is not, whereas "later-node-3" may be."""
            is_one_word = all(word.glued for word in words[first + 1 : last + 1])
            return not is_one_word and any(first <= start and end <= last for start, end in named)

        return tuple(
            each
            for span, each in found.items()
            if each.names or (self._is_shaped(each) and not holds_a_name(*span))
        )

    def written(self, spoken: Utterance) -> list[Mention]:
        """Return a mention for each space-separated word that may be a misspelt machine name."""
        words = spoken.words[:_WORDS_LOOKED_AT]
        starts = [at for at, word in enumerate(words) if not word.glued]
        return [
            replace(self._mention(spoken, first, end - 1), names=(), fit=Fit.WORD)
            for first, end in pairwise([*starts, len(words)])
            if self._nouns.never.isdisjoint(word.text for word in words[first:end])
        ]

    def resolve(self, raw: str, words: Sequence[str]) -> tuple[Fit, tuple[str, ...]]:
        """Resolve `words` to candidate machines; `raw` is the original text."""
        written = raw.casefold()
        if written in self._written:
            return Fit.NAME, (written,)
        key = self._key(words)
        loose = _without_zeros(key)
        if names := self._exact.get(key) or self._loose.get(loose):
            return Fit.NAME, tuple(names)
        if names := self._parts.get(loose):
            return Fit.PART, tuple(names)
        # "Machine 3" is any name that ends in 3, unless the noun occurs in names itself.
        is_generic = loose[0] in self._nouns.generic and loose[0] not in self._words
        if is_generic and (names := self._numbers.get(loose[1:])):
            return Fit.NAME, tuple(names)
        return Fit.NONE, ()

    def near(self, machine: Mention) -> tuple[str, ...]:
        """Return machine names similar to an unknown name, closest first, ignoring hyphens."""
        squeezed: dict[str, list[str]] = defaultdict(list)
        for name in self.names:
            squeezed[name.replace("-", "")].append(name)
        cutoff = _TYPO_NEAR_ENOUGH if machine.fit is Fit.WORD else _NEAR_ENOUGH
        fits = difflib.get_close_matches(
            machine.said.replace("-", ""), sorted(squeezed), n=NEAR, cutoff=cutoff
        )
        return tuple(name for fit in fits for name in squeezed[fit])[:NEAR]

    def _mention(self, spoken: Utterance, first: int, last: int) -> Mention:
        words = [word.text for word in spoken.words[first : last + 1]]
        fit, names = self.resolve(spoken.raw(first, last), words)
        return Mention(" ".join(words), "-".join(self._key(words)), names, fit)

    def _is_shaped(self, mention: Mention) -> bool:
        words = mention.text.split()
        is_free = len(words) <= _LONGEST_UNKNOWN and self._nouns.never.isdisjoint(words)
        return is_free and bool(re.fullmatch(r"\D+-\d+", mention.said))

    def _key(self, words: Sequence[str]) -> Phrase:
        inner = [w for w in words[1:-1] if w not in self._nouns.unwritten]
        ends = (words[:1], words[-1:] if len(words) > 1 else [])
        return with_digits([*ends[0], *inner, *ends[1]], self._nouns.language)


indexed = lru_cache(maxsize=16)(MachineNames)


def _spans(words: Sequence[Word], longest: int) -> Iterable[tuple[int, int]]:
    """First and last index of every run of joined words, up to `longest` words."""
    for first in range(len(words)):
        for last in range(first, min(first + longest, len(words))):
            if last > first and not words[last].joined:
                break
            yield first, last


def _without_zeros(key: Phrase) -> Phrase:
    return tuple(re.sub(r"^0+(?=\d)", "", part) for part in key)
