"""Finds a request's open value, and the words that nothing explains. Pure.

A frame is what is left of an example without its value: "put VALUE on the LIST". An intent's frames
are counted into a model of word pairs, and a sentence is cut where that model explains it best.
"""

import math
import re
from collections import Counter
from collections.abc import Sequence
from itertools import accumulate, pairwise

from agent_app.household.sentence import Mark, Sentence, example_words
from agent_app.household.vocabulary import Intent, is_a, pattern

WEIGHTY = ("negations", "exceptions", "conditions", "questions")
_BEGIN, _END, _VALUE = "^", "$", "VALUE"
_LONGEST_SIDE = 24
# How likely a word is that no example has: in a frame, and in a value.
_HARMLESS, _UNKNOWN = 2e-3, 2e-6
_NEW_IN_VALUE, _STRAY_IN_VALUE = 3e-3, 1e-3


class Frames:
    """The frames of one intent."""

    def __init__(self, intent: Intent) -> None:
        self._cue = intent.cue
        self._pairs, self._words = Counter[tuple[str, str]](), Counter[str]()
        self._inside = Counter[str]()
        for example in intent.examples:
            before, *rest = map(example_words, re.split(r"[\[\]]", example))
            frame = [_BEGIN, *before, *([_VALUE, *rest[1]] if rest else []), _END]
            self._pairs.update(pairwise(frame))
            self._words.update(frame)
            self._inside.update(rest[0] if rest else ())
        self._total, self._total_inside = self._words.total(), self._inside.total()

    def value_in(self, sentence: Sentence) -> range:
        """The positions of the open value; empty if the sentence is likelier without one."""
        words = [piece.word for piece in sentence.pieces]
        if _VALUE not in self._words:
            return range(0)
        padded, count = [_BEGIN, *words, _END], len(words)
        outside = [0, *accumulate(self._cost(*pair) for pair in pairwise(padded))]
        inside = [0, *accumulate(map(self._cost_inside, words))]
        cuts = [at for at in range(count + 1) if sentence.may_cut(at)]
        reason = min(positions(words, "reasons"), default=count)
        opening = re.match(rf"(?:{pattern('interjections').pattern} )*", " ".join(words))
        first = len(opening[0].split()) if opening else 0
        starts = {
            at: outside[at] + self._cost(padded[at], _VALUE) - inside[at]
            for at in cuts
            if first <= at < min(reason, _LONGEST_SIDE)
            and not is_a(words[at], "joints", "fillers", "clitics")
        }
        ends = {
            at: inside[at] + self._cost(_VALUE, padded[at + 1]) + outside[-1] - outside[at + 1]
            for at in cuts
            if at > max(0, count - _LONGEST_SIDE) and not is_a(words[at - 1], "joints", "fillers")
        }
        costs = {
            range(start, end): starts[start] + ends[end]
            for start in starts
            for end in ends
            if start < end and self._has_a_place(padded[start], padded[end + 1])
        }
        costs[range(0)] = outside[-1]
        return min(costs, key=costs.__getitem__)

    def unexplained(self, words: Sequence[str], value: range) -> list[int]:
        """The positions of the words outside the value that no example accounts for."""
        frame = [_VALUE if at in value else word for at, word in enumerate(words)]
        padded, weighty = [_BEGIN, *frame, _END], positions(frame, *WEIGHTY)

        def is_explained(at: int) -> bool:
            before, word, after = padded[at : at + 3]
            if at in weighty:
                return (word, after) in self._pairs and (
                    after != _END or (before, word) in self._pairs
                )
            is_cue = bool(self._cue and self._cue.fullmatch(word))
            return is_cue or word in self._words or word in Mark or is_a(word, "harmless")

        return [at for at in range(len(frame)) if at not in value and not is_explained(at)]

    def _has_a_place(self, before: str, after: str) -> bool:
        """Whether an example has its value beside one of these words."""
        follows = before != _BEGIN and (before, _VALUE) in self._pairs
        return follows or (after != _END and (_VALUE, after) in self._pairs)

    def _cost(self, before: str, word: str) -> float:
        """How surprising a word of the frame is after another."""
        paired = self._pairs[before, word] / (self._words[before] + 1)
        alone = self._words[word] / self._total
        unseen = _HARMLESS if is_a(word, "harmless") else _UNKNOWN
        return -math.log(0.7 * paired + 0.2 * alone + unseen)

    def _cost_inside(self, word: str) -> float:
        is_stray = word in self._words or is_a(word, "harmless")
        unseen = _STRAY_IN_VALUE if is_stray else _NEW_IN_VALUE
        return -math.log(0.5 * self._inside[word] / self._total_inside + unseen)


def positions(words: Sequence[str], *kinds: str) -> set[int]:
    """Where the words of these classes stand."""
    text, found = " ".join(words), set[int]()
    for hit in pattern(*kinds).finditer(text):
        first = text.count(" ", 0, hit.start())
        found.update(range(first, first + len(hit[0].split())))
    return found
