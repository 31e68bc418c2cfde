"""Scores the word overlap between a sentence and each command's phrasings. Pure."""

import math
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence

from agent_app.intents.language import Wording

_SHORT, _LONG = 4, 5
_WORD = re.compile(r"[^\W\d_]+")
_TEMPLATE = re.compile(r"<[^>]*>|\{[^}]*\}")
IT = "it"
"""A placeholder for a machine's name; it does not affect the score."""


class WordOverlap:
    """Scores commands by word overlap. `wordings` has one entry per command and language; `ignored`
    are stop words.
    """

    def __init__(
        self, wordings: Mapping[str, Iterable[Wording]], *, ignored: frozenset[str] = frozenset()
    ) -> None:
        self._ignored = ignored | {IT}
        self._said = {call: _parts(_words_of(each)) for call, each in wordings.items()}
        known = Counter(part for parts in self._said.values() for part in parts)
        total = len(self._said) + 1
        self._rarity = {part: math.log(total / (count + 0.5)) for part, count in known.items()}

    def of(self, text: str) -> dict[str, float]:
        """Score each command by the words and n-grams it shares with `text`, weighted by rarity.
        N-grams match inflected, compound and mistyped words.
        """
        heard = _parts([w for w in _WORD.findall(text.lower()) if w not in self._ignored])
        return {
            call: sum(
                min(1.0, parts[part]) * weight * self._rarity[part]
                for part, weight in heard.items()
                if part in parts
            )
            for call, parts in self._said.items()
        }


def _words_of(wordings: Iterable[Wording]) -> list[str]:
    words: list[str] = []
    for wording in wordings:
        texts = (*wording.sentences, *wording.examples, wording.help)
        found = {w for text in texts for w in _WORD.findall(_TEMPLATE.sub(" ", text).lower())}
        words += sorted(found)
    return words


def _parts(words: Sequence[str]) -> dict[str, float]:
    """Words and their character n-grams; a word's n-grams together weigh as much as the word."""
    parts: dict[str, float] = defaultdict(float)
    for word in words:
        marked = f"<{word}>"
        parts[marked] += 1
        for size in (_SHORT, _LONG):
            runs = len(marked) - size + 1
            for start in range(runs):
                parts[marked[start : start + size]] += 1 / runs
    return parts
