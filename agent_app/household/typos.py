"""Corrects typos in the keywords of a request, as in "remnd me". Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import pairwise

from agent_app.household.reading import Reading
from agent_app.household.sentence import Sentence
from agent_app.household.vocabulary import expressions, is_a
from agent_app.intents.tokens import unquoted
from fleet.base.messages import fold

_ROWS = ("qwertyuiop", "asdfghjkl", "zxcvbnm")
_NEIGHBOURS = [pair for row in _ROWS for a, b in pairwise(row) for pair in ((a, b), (b, a))]
# A shorter word with one letter less, or another one, is too often a word too.
_LONG = 5
_LETTERS = re.compile(r"[^\W\d_]+")
_STORED = ("text", "items", "name", "new")


def with_mended_times(sentence: Sentence) -> Sentence:
    """Correct a misspelt time word such as "tomorrow", even inside a reminder's text.

    Otherwise the day would be lost.
    """
    return _mended(sentence, _slips_in(sentence, "carrying_times"))


def mendings(sentence: Sentence) -> Iterator[Sentence]:
    """The sentence with all such typos corrected, and then with only the first."""
    slips = _slips_in(sentence, "carrying")
    for count in sorted({len(slips), len(slips[:1])} - {0}, reverse=True):
        yield _mended(sentence, slips[:count])


def keeps_the_texts(reading: Reading, typed: Sentence) -> bool:
    """Whether typo correction left all stored texts as typed: "Alam" may be somebody's name."""
    texts = (call.arguments.get(key, "") for call in reading.calls for key in _STORED)
    return {word for text in texts for word in _LETTERS.findall(text)} <= {
        *_LETTERS.findall(typed.source)
    }


def _slips_in(sentence: Sentence, kind: str) -> list[tuple[re.Match[str], str]]:
    meant = _meant(kind)
    return [
        (hit, right)
        for hit in _LETTERS.finditer(unquoted(sentence.source))
        if (right := meant.get(word := fold(hit[0])) or meant.get(_undoubled(word)))
        and not is_a(word, kind, "no_slips")
    ]


def _mended(sentence: Sentence, slips: Sequence[tuple[re.Match[str], str]]) -> Sentence:
    text = sentence.source
    for hit, word in reversed(slips):
        text = text[: hit.start()] + word + text[hit.end() :]
    return Sentence.of(text, sentence.language) if slips else sentence


@cache
def _meant(kind: str) -> Mapping[str, str]:
    words = expressions(kind)
    slips = {slip: word for word in words for slip in _slips(word)}
    return slips | {_undoubled(word): word for word in words}


def _undoubled(word: str) -> str:
    return re.sub(r"(.)\1", r"\1", word)


def _slips(word: str) -> Iterator[str]:
    """Yield a word's likely typos: a letter swapped, omitted or replaced by a nearby key."""
    for at in range(1, len(word)):
        before, letter, after = word[:at], word[at], word[at + 1 :]
        yield before + after[:1] + letter + after[1:]
        if len(word) >= _LONG:
            yield before + after
            yield from (before + other + after for key, other in _NEIGHBOURS if key == letter)
