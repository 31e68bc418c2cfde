"""Word-by-word translation of a household's vocabulary, from `glossary.yaml`. Pure.

The embedding model knows only English, so it cannot connect "ladder" with "Leiter".
"""

import re
from collections import defaultdict
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from fleet.base.messages import fold

_SHORTEST_PART, _LONGEST_WORD = 3, 40
# Plurals add an umlaut: Nuss, Nüsse.
_UMLAUT = re.compile("(?<=[aou])e")

Senses = frozenset[int]
"""The numbers of the entries that have a word."""


@dataclass(frozen=True)
class Glossary:
    """`words` and `endings` are by language. `groups` are the entries by their heading."""

    words: dict[str, dict[str, Senses]]
    endings: dict[str, list[str]]
    groups: dict[str, Senses]

    @property
    def light(self) -> Senses:
        """The entries that say little."""
        return self.groups["light"]

    def senses(self, word: str, language: str) -> Senses:
        """The entries of a folded word, or else of its stem."""
        known, endings, word = self.words[language], self.endings[language], _UMLAUT.sub("", word)
        stems = [word.removesuffix(each) for each in endings if word.endswith(each)]
        stems = [stem for stem in stems if len(stem) >= _SHORTEST_PART]
        # A German verb is listed with "-en".
        forms = [word, *stems, *(f"{stem}en" for stem in stems)]
        return next((known[form] for form in forms if form in known), frozenset())


@cache
def glossary() -> Glossary:
    """The first call blocks."""
    file = _file()
    entries = [(group, e) for group, text in file["words"].items() for e in text.split("|")]
    words = {language: defaultdict[str, Senses](frozenset) for language in file["languages"]}
    for number, (_, entry) in enumerate(entries):
        for known, synonyms in zip(words.values(), entry.split("="), strict=True):
            for word in _UMLAUT.sub("", fold(synonyms)).split():
                known[word] |= {number}
    groups = {
        name: frozenset(number for number, (group, _) in enumerate(entries) if group == name)
        for name in file["words"]
    }
    return Glossary({code: dict(known) for code, known in words.items()}, file["endings"], groups)


def synonym_groups() -> list[list[str]]:
    """Each entry's words in all languages, as they are written, without the `light` ones."""
    groups = (text for name, text in _file()["words"].items() if name != "light")
    return [entry.replace("=", " ").split() for text in groups for entry in text.split("|")]


@cache
def _file() -> dict[str, Any]:
    return yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())


def parts_of(word: str, language: str) -> tuple[Senses, ...]:
    """The senses of a German compound's known parts, as in "Ersatz-schlüssel"."""
    if language == "en" or len(word) > _LONGEST_WORD:
        return ()
    cuts = range(_SHORTEST_PART, len(word) - _SHORTEST_PART + 1)
    senses = glossary().senses
    for at in cuts:
        if last := senses(word[at:], language):
            first = senses(word[:at], language)
            if found := (first,) if first else parts_of(word[:at], language):
                return (*found, last)
    # One known end will do if it is long: "Trittleiter" is a ladder.
    ends = (senses(word[at:], language) for at in cuts if len(word) - at > _SHORTEST_PART + 1)
    return next(((last,) for last in ends if last), ())
