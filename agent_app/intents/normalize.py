"""A sentence's tokens as the templates read them: runs of letters or of digits. Pure.

Case, punctuation, umlauts, hyphens and filler words are normalised away. Each word keeps its
position and whether it was joined to the previous one.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import pairwise

from hassil.numbers import get_rbnf_engine

from agent_app.intents.tokens import clean, split
from fleet.messages import fold

NUMBER_WORDS_BELOW = 100
# A sentence is tried in each language, as typed and spelt anew, and then searched for a machine.
_HEARD_LAST = 8

_WORD = re.compile(r"[0-9]+|[^\W0-9_]+")
# What may stand inside a machine's name as people write it: "node-3", "node_3", "node #3".
_JOINT = re.compile(r"[\s\-_#‐‑‒–]*")
# What people answer with one sign, and the word for it in the templates of each language.
_SIGNS = {"thumbsup": frozenset("👍👌✅✔☑🆗"), "thumbsdown": frozenset("👎❌✖⛔🚫🛑")}
# Colours of skin, and the mark that asks for a picture, which belong to the sign before them.
_TONES = re.compile("[\\s\ufe0f\U0001f3fb-\U0001f3ff]")

Phrase = tuple[str, ...]


@dataclass(frozen=True)
class Word:
    """A normalised run of letters or digits, from `start` to `end` in the cleaned text.

    `joined`: only spaces, hyphens or similar separate it from the previous word. `glued`: joined
    without a space.
    """

    text: str
    start: int
    end: int
    joined: bool
    glued: bool


@dataclass(frozen=True)
class Utterance:
    """A sentence's words without fillers, and the cleaned text that they point into."""

    source: str
    words: tuple[Word, ...]

    @property
    def text(self) -> str:
        return " ".join(word.text for word in self.words)

    def between(self, start: int, end: int) -> str:
        """The words within a span of the source."""
        return " ".join(w.text for w in self.words if start <= w.start and w.end <= end)

    def raw(self, first: int, last: int) -> str:
        """The original text from word `first` to word `last`, inclusive."""
        return self.source[self.words[first].start : self.words[last].end]


@dataclass(frozen=True)
class Fillers:
    """Filler words to ignore: anywhere, at the start, or at the end of a sentence."""

    anywhere: frozenset[str]
    openings: tuple[Phrase, ...]
    closings: tuple[Phrase, ...]


@lru_cache(maxsize=256)
def phrase(text: str) -> Phrase:
    """Split a text into words, normalised as in `tokenize`."""
    return tuple(word.text for word in _heard(text)[1])


def _as_typed(word: str) -> str:
    return word


@lru_cache(maxsize=_HEARD_LAST)
def tokenize(text: str, fillers: Fillers, spelt: Callable[[str], str] = _as_typed) -> Utterance:
    """Split `text` into words and drop fillers, unless nothing else is left ("hello").

    `spelt` corrects a word's spelling; the source text keeps what was typed.
    """
    source, heard = _heard(text)
    words = [
        word if (right := spelt(word.text)) == word.text else replace(word, text=right)
        for word in heard
    ]
    inner = _inner(words)
    words = _strip_ends(words, fillers, inner)
    kept = [word for word in words if word.text not in fillers.anywhere or word.start in inner]
    return Utterance(source=source, words=tuple(_rejoined(source, kept)))


@lru_cache(maxsize=_HEARD_LAST)
def _heard(text: str) -> tuple[str, tuple[Word, ...]]:
    """Clean and split a text; the result is the same for all languages."""
    source = clean(text)
    return source, tuple(_rejoined(source, [*_pieces(source)]))


def _pieces(source: str) -> Iterable[Word]:
    signs = _TONES.sub("", source)
    meant = next((word for word, known in _SIGNS.items() if signs and not set(signs) - known), None)
    if meant is not None:
        yield Word(meant, 0, len(source), joined=False, glued=False)
        return
    for token in split(source):
        for found in _WORD.finditer(source, token.start, token.end):
            yield Word(fold(found[0]), found.start(), found.end(), joined=False, glued=False)


def _rejoined(source: str, words: Sequence[Word]) -> Iterable[Word]:
    """Recompute `joined` and `glued` after words were removed."""
    before: Word | None = None
    for word in words:
        gap = source[before.end : word.start] if before else None
        joined = gap is not None and _JOINT.fullmatch(gap) is not None
        glued = joined and gap is not None and not any(sign.isspace() for sign in gap)
        before = Word(word.text, word.start, word.end, joined=joined, glued=glued)
        yield before


def _inner(words: Sequence[Word]) -> frozenset[int]:
    """Start offsets of words that touch a digit, as in "1a2". They belong to a name and are never
    fillers.
    """
    pairs = [pair for pair in pairwise(words) if pair[0].end == pair[1].start]
    return frozenset(word.start for pair in pairs for word in pair)


def _strip_ends(words: list[Word], fillers: Fillers, inner: frozenset[int]) -> list[Word]:
    anywhere = tuple((word,) for word in fillers.anywhere)
    while found := _starting(words, (*fillers.openings, *anywhere)):
        if len(found) == len(words) or words[len(found) - 1].start in inner:
            break
        words = words[len(found) :]
    while found := _ending(words, (*fillers.closings, *anywhere)):
        if len(found) == len(words) or words[-len(found)].start in inner:
            break
        words = words[: -len(found)]
    return words


def _starting(words: Sequence[Word], phrases: Iterable[Phrase]) -> Phrase | None:
    said = tuple(word.text for word in words)
    return max((p for p in phrases if p == said[: len(p)]), key=len, default=None)


def _ending(words: Sequence[Word], phrases: Iterable[Phrase]) -> Phrase | None:
    said = tuple(word.text for word in words)
    return max((p for p in phrases if p == said[-len(p) :]), key=len, default=None)


@lru_cache(maxsize=8)
def number_words(language: str) -> Mapping[Phrase, str]:
    """Map a language's number words from zero to ninety-nine, as phrases, to digits."""
    engine = get_rbnf_engine(language)
    return {
        phrase(engine.format_number(number).text): str(number)
        for number in range(NUMBER_WORDS_BELOW)
    }


@lru_cache(maxsize=8)
def _beginnings_of_numbers(language: str) -> frozenset[str]:
    return frozenset(words[0] for words in number_words(language))


def with_digits(words: Sequence[str], language: str) -> Phrase:
    """Replace number words with digits: ("node", "twenty", "one") → ("node", "21")."""
    if _beginnings_of_numbers(language).isdisjoint(words):
        return tuple(words)
    numbers = number_words(language)
    found: list[str] = []
    at = 0
    while at < len(words):
        pair, single = tuple(words[at : at + 2]), (words[at],)
        if len(pair) == 2 and pair in numbers:  # noqa: PLR2004 - a pair
            found.append(numbers[pair])
            at += 2
        else:
            found.append(numbers.get(single, words[at]))
            at += 1
    return tuple(found)
