"""Decide whether a memory answers a question. Pure.

The verdict depends on the two texts alone. Word frequencies cannot help: among a household's few
memories, "is" is as rare as "router".
"""

import re
from functools import cache, lru_cache
from os.path import commonprefix

from agent_app.intents.formats import LanguageFile, read_file
from agent_app.intents.language import ACTIONS, FOLDER
from agent_app.intents.lexicon import lexicons
from agent_app.memory.glossary import Senses, glossary, parts_of
from fleet.base.messages import LANGUAGES, fold, word_list

_WORD = re.compile(r"[^\W_]+")
_NUMBERED = re.compile(r"\b([^\W\d_]+)-(\d+)\b")
_MOST_WORDS = 32
_LONGEST_TRANSLATED = 500
# The weight of a word that many requests have, such as "computer" or a machine's name.
_WEAK = 0.3
_STEM, _ENDING = 4, 2
# The thresholds are from the development set of bench/relevance.yaml.
_LEAST_COVERAGE = 0.6
# Shared words raise the cosine by themselves, so its threshold rises with the coverage.
_LEAST_COSINE, _PER_COVERAGE = 0.4, 0.4
# MiniLM knows only English: it finds any two German sentences similar.
_LEAST_FOREIGN_COSINE = 0.65


class Question:
    """A question's content words, with their weights."""

    def __init__(self, text: str) -> None:
        text = fold(text)
        words, self._language = _WORD.findall(text), _language_of(text[:_LONGEST_TRANSLATED])
        weights = _weights_in(self._language)
        self._is_personal = not {*words}.isdisjoint(word_list("memory-words-personal"))
        self._names = {*_NUMBERED.findall(text)}
        halves = {part: _WEAK / 2 for name in self._names for part in name}
        content = [word for word in dict.fromkeys(words) if weights.get(word, 1)]
        self._weights = {w: halves.get(w, weights.get(w, 1)) for w in content[:_MOST_WORDS]}
        self._senses = {word: _senses_of(word, self._language) for word in self._weights}
        self._all_senses = Senses().union(*(s for each in self._senses.values() for s in each))
        english, *others = (
            sum(lexicon.get((word,)) == "-" for word in words) for lexicon in lexicons("manual")
        )
        self._is_english = english > max(others, default=0)

    def is_answered_by(self, memory: str, cosine: float) -> bool:
        """Whether a memory has most of its words, its machine and another word, or its meaning.

        An unknown `cosine` is 0. A memory of lab-2 answers nothing about lab-1.
        """
        stems = {stem for stem, _ in self._names}
        names = stems and {name for name in _NUMBERED.findall(fold(memory)) if name[0] in stems}
        if not self._weights or (names and self._names.isdisjoint(names)):
            return False
        if (names or not self._names) and self.is_answered_in_translation(memory):
            return True
        shared = self.shared(memory).values()
        share = sum(shared) / sum(self._weights.values())
        if names:  # the shared name alone makes the cosine high
            return share >= _LEAST_COVERAGE or 1 in shared
        least = _LEAST_COSINE + _PER_COVERAGE * share if self._is_english else _LEAST_FOREIGN_COSINE
        return share >= _LEAST_COVERAGE or cosine >= least

    def is_answered_in_translation(self, memory: str) -> bool:
        """Whether a memory in another language has most of its words."""
        if not (translated := self._translated(memory)):
            return False
        if self.is_met_by(memory):
            return True
        shared = self.shared(memory)
        weights = {w: _WEAK if self._is_light(w) else weight for w, weight in self._weights.items()}
        found = [
            weights[word] * (1 if word in shared else translated.get(word, 0)) for word in weights
        ]
        return max(found) > _WEAK and sum(found) >= _LEAST_COVERAGE * sum(weights.values())

    def may_be_helped_by(self, memory: str) -> bool:
        """Whether a memory has two of its words, or one while the owner speaks of "my" or "we"."""
        known = {word.removesuffix("s") for word in _WORD.findall(fold(memory))}
        same = {word for word in self._weights if word.removesuffix("s") in known}
        same |= self._translated(memory).keys()
        return len(same.intersection(self._telling)) + self._is_personal > 1

    def names(self, memory: str) -> bool:
        """Whether a memory has all of its words. Common ones, and a machine's name, are too few."""
        known = {*_WORD.findall(fold(memory))}
        same = {word for word in self._weights if any(_is_inflected(word, k) for k in known)}
        same |= {word for word, share in self._translated(memory).items() if share == 1}
        return 1 in self._weights.values() and same == {*self._weights}

    def is_covered_by(self, memory: str) -> bool:
        """Whether the question has at least two significant words, and a memory has all of them."""
        telling = {*self._telling}
        return len(telling) > 1 and telling <= {*self.shared(memory), *self._translated(memory)}

    def is_met_by(self, memory: str) -> bool:
        """Whether a memory has each significant word or a synonym, in any language or form."""
        known, shared = _senses_in(memory)[1], self.shared(memory)

        def is_there(word: str) -> bool:
            whole, *parts = self._senses[word]
            return word in shared or bool(
                whole & known or (parts and all(p & known for p in parts))
            )

        return bool(self._telling) and all(map(is_there, self._telling))

    def is_mentioned_in(self, memory: str) -> bool:
        """Whether a memory has one of the question's significant words."""
        return not {*self.shared(memory), *self._translated(memory)}.isdisjoint(self._telling)

    def has(self, word: str) -> bool:
        """Whether a word is one of the question's content words."""
        return fold(word) in self._weights

    @property
    def _telling(self) -> list[str]:
        return [w for w, weight in self._weights.items() if weight == 1 and not self._is_light(w)]

    def touches(self, memory: str) -> bool:
        """Whether a memory has one of its words, in any language."""
        found = {*self.shared(memory), *self._translated(memory)}
        return not all(map(self._is_light, found))

    def _translated(self, memory: str) -> dict[str, float]:
        """Its words that a memory has in another language, with the share of their parts."""
        language, known = _senses_in(memory)
        if language == self._language or known.isdisjoint(self._all_senses):
            return {}
        found = {}
        for word, (whole, *parts) in self._senses.items():
            shared = [not known.isdisjoint(part) for part in parts]
            found[word] = 1 if whole & known else sum(shared) / max(1, len(shared))
        return {word: share for word, share in found.items() if share}

    def _is_light(self, word: str) -> bool:
        return not self._senses[word][0].isdisjoint(glossary().light)

    def shared(self, memory: str) -> dict[str, float]:
        """Those of its words that a memory has in some form, with their weights."""
        text, weights = fold(memory), word_weights()
        known = [
            word for word in _WORD.findall(text) if weights.get(word, 1) or word in self._weights
        ]
        return {
            word: weight
            for word, weight in self._weights.items()
            if word[: _STEM - 1] in text and any(_is_form(word, other) for other in known)
        }


@cache
def word_weights() -> dict[str, float]:
    """The manual search's stop words, and the matcher's common words. The first call blocks."""
    files = (read_file(p, LanguageFile) for p in FOLDER.glob("*.yaml") if p.name != ACTIONS)
    entries = (entry for lexicon in lexicons("manual") for entry in lexicon.items())
    stop_words = {" ".join(phrase): 0.0 for phrase, tag in entries if tag == "-"}
    return {word: _WEAK for file in files for word in file.common_words} | stop_words


@cache
def _weights_in(language: str) -> dict[str, float]:
    """Without the other languages' common words that are nouns in this one: "man", "hat"."""
    own, known = _stop_words()[language], glossary().words[language]
    return {
        w: weight for w, weight in word_weights().items() if weight or w in own or w not in known
    }


@cache
def _stop_words() -> dict[str, frozenset[str]]:
    tagged = dict(zip(LANGUAGES, lexicons("manual"), strict=False))
    return {
        code: frozenset(" ".join(words) for words, tag in tagged[code].items() if tag == "-")
        for code in glossary().words
    }


def _language_of(folded: str) -> str:
    """The glossary's language that knows most of the words."""
    words = _WORD.findall(folded)

    def known(code: str) -> int:
        return sum(w in _stop_words()[code] or any(_senses_of(w, code)) for w in words)

    return max(glossary().words, key=known)


@lru_cache(maxsize=8_192)
def _senses_of(word: str, language: str) -> tuple[Senses, ...]:
    """A word's own senses, and then those of its parts."""
    return glossary().senses(word, language), *parts_of(word, language)


@lru_cache(maxsize=2_048)
def _senses_in(memory: str) -> tuple[str, Senses]:
    """A memory's language, and the senses of its words."""
    language = _language_of(text := fold(memory[:_LONGEST_TRANSLATED]))
    words = {*_WORD.findall(text)} - _stop_words()[language]
    return language, Senses().union(*(s for word in words for s in _senses_of(word, language)))


def _is_inflected(one: str, other: str) -> bool:
    """Whether two words are equal but for a regular ending: "Daniel" is not "Daniela"."""
    short, long = sorted((one, other), key=len)
    endings = (ending for each in glossary().endings.values() for ending in each)
    if len(short) < _STEM:
        return long in {short, f"{short}s"}
    return long.startswith(short) and long.removeprefix(short) in {"", *endings}


def _is_form(asked: str, known: str) -> bool:
    """Whether two words differ only in their endings, or `known` is a compound of `asked`."""
    if asked == known or not asked.isalpha():
        return asked == known
    if len(asked) > _STEM and (known.startswith(asked) or known.endswith(asked)):
        return True
    if asked[: _STEM - 1] != known[: _STEM - 1]:
        return False
    shared = len(commonprefix([asked, known]))  # noqa: RUF071 - words, not paths
    rest = max(len(asked), len(known)) - shared
    return (shared >= _STEM and rest <= _ENDING) or f"{min(asked, known)}s" == max(asked, known)
