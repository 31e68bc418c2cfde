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

from agent_app.intents.tokens import clean
from fleet.base.messages import fold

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
    joined: bool = False
    glued: bool = False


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
    return tuple(word.text for word in _heard(text).words)


@lru_cache(maxsize=_HEARD_LAST)
def tokenize(text: str, fillers: Fillers, spelt: Callable[[str], str] = str) -> Utterance:
    """Split `text` into words and drop fillers, unless nothing else is left ("hello").

    `spelt` corrects a word's spelling; the source text keeps what was typed.
    """
    heard = _heard(text)
    words = [Word(spelt(word.text), word.start, word.end) for word in heard.words]
    # Words that touch a digit, as in "1a2", belong to a name and are never fillers.
    inner = {word for pair in pairwise(words) if pair[0].end == pair[1].start for word in pair}
    anywhere = [(word,) for word in fillers.anywhere]
    words = _stripped(words, [*fillers.openings, *anywhere], inner)
    backwards = [each[::-1] for each in (*fillers.closings, *anywhere)]
    words = _stripped(words[::-1], backwards, inner)[::-1]
    kept = [word for word in words if word.text not in fillers.anywhere or word in inner]
    return Utterance(heard.source, tuple(_joined(heard.source, kept)))


@lru_cache(maxsize=_HEARD_LAST)
def _heard(text: str) -> Utterance:
    """Clean and split a text; the result is the same for all languages."""
    source = clean(text)
    signs = set(_TONES.sub("", source))
    if meant := next((word for word, known in _SIGNS.items() if signs and signs <= known), None):
        return Utterance(source, (Word(meant, 0, len(source)),))
    return Utterance(source, words_in(source))


def words_in(source: str) -> tuple[Word, ...]:
    """All words of a cleaned text."""
    return tuple(Word(fold(hit[0]), *hit.span()) for hit in _WORD.finditer(source))


def _joined(source: str, words: Sequence[Word]) -> Iterable[Word]:
    """The words, with `joined` and `glued` set from the gaps between them."""
    yield from words[:1]
    for before, word in pairwise(words):
        gap = source[before.end : word.start]
        joined = _JOINT.fullmatch(gap) is not None
        yield replace(word, joined=joined, glued=joined and not any(map(str.isspace, gap)))


def _stripped(words: list[Word], phrases: Sequence[Phrase], inner: set[Word]) -> list[Word]:
    """The words without these phrases at their start, as long as any word remains."""
    while True:
        said = tuple(word.text for word in words)
        length = max((len(each) for each in phrases if each == said[: len(each)]), default=0)
        if length in {0, len(words)} or words[length - 1] in inner:
            return words
        words = words[length:]


@lru_cache(maxsize=8)
def number_words(language: str) -> Mapping[Phrase, str]:
    """Map a language's number words from zero to ninety-nine, as phrases, to digits."""
    engine = get_rbnf_engine(language)
    return {
        phrase(engine.format_number(number).text): str(number)
        for number in range(NUMBER_WORDS_BELOW)
    }


def with_digits(words: Sequence[str], language: str) -> Phrase:
    """Replace number words with digits: ("node", "twenty", "one") → ("node", "21")."""
    numbers, found, rest = number_words(language), [], tuple(words)
    while rest:
        length = 2 if rest[:2] in numbers else 1
        found.append(numbers.get(rest[:length], rest[0]))
        rest = rest[length:]
    return tuple(found)
