"""Corrects typos in command words: "updaet lab-1" becomes "update lab-1". Pure."""

import re
from collections import defaultdict
from collections.abc import Iterable
from difflib import SequenceMatcher

from agent_app.intents.normalize import phrase

# Shorter words are too near to each other ("off" and "of"), save for letters that changed places.
_SHORTEST = 4
_SHORTEST_SWAPPED = 3
_SHORTEST_SLIP = 5
_TEMPLATE_SIGNS = re.compile(r"\{[^}]*\}|<[^>]*>")
_ALIKE = 0.7
# "Restarted lab-1" tells what was done, and is no slip of "restart".
_PAST = ("d", "ed", "te")


def words_of(templates: Iterable[str]) -> frozenset[str]:
    """The literal words of templates, without slots and rules."""
    return frozenset(word for text in templates for word in phrase(_TEMPLATE_SIGNS.sub(" ", text)))


class Speller:
    """Corrects a misspelt word to the unique nearest known word.

    Two words match if deleting at most one letter from each makes them equal. This covers one
    insertion, deletion, substitution or transposition.
    """

    def __init__(self, words: Iterable[str]) -> None:
        self.words = frozenset(words)
        self._near: defaultdict[str, set[str]] = defaultdict(set)
        for word in self.words:
            if len(word) >= _SHORTEST_SWAPPED:
                for form in _shortened(word):
                    self._near[form].add(word)

    def corrected(self, word: str) -> str:
        """Return the nearest known word, or the word itself if there is no unique one."""
        if (
            word in self.words
            or len(word) < _SHORTEST_SWAPPED
            or not (word.isascii() and word.isalpha())
            or any(word.endswith(end) and word[: -len(end)] in self.words for end in _PAST)
        ):
            return word
        near = {known for form in _shortened(word) for known in self._near.get(form, ())}
        near = {known for known in near if known[1:] != word[1:]}  # "reinstall" is no "deinstall"
        if len(word) < _SHORTEST:
            near = {known for known in near if _is_swapped(word, known)}
        ranked = sorted(((_likeness(word, known), known) for known in near), reverse=True)
        if not ranked or ranked[0][0] < _ALIKE:
            return word
        is_tie = len(ranked) > 1 and ranked[0][0] == ranked[1][0]
        return word if is_tie else ranked[0][1]

    def slipped(self, word: str) -> str:
        """Fix swapped, doubled and dropped letters, but not substitutions (often real words)."""
        right = self.corrected(word)
        is_inner = word[-1:] == right[-1:] or (len(word) > _SHORTEST_SLIP and right[-1] != "s")
        is_slip = set(word) == set(right) or (len(word) < len(right) and is_inner)
        is_slip &= len(word) >= _SHORTEST_SLIP or _is_swapped(word, right) or right[1:2] == "h"
        return right if is_slip and word[:1] == right[:1] else word


def _shortened(word: str) -> set[str]:
    return {word, *(word[:at] + word[at + 1 :] for at in range(len(word)))}


def _likeness(word: str, known: str) -> float:
    # People rarely miss the first letter, and often type two in the wrong order.
    likely = 0.1 if word[0] == known[0] else 0.0
    if _is_swapped(word, known):
        likely += 0.2
    return SequenceMatcher(None, word, known).ratio() + likely


def _is_swapped(word: str, known: str) -> bool:
    return sorted(word) == sorted(known)
