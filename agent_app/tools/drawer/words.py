"""Reads a question about letters: what it asks for, and each word's other forms. Pure."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import dropwhile, takewhile
from pathlib import Path
from typing import Any

import yaml

from agent_app.memory.glossary import synonym_groups
from agent_app.memory.text import bare
from agent_app.tools.attachments.passages import stem

_WORD = re.compile(r"[^\W_]+")
_MOST_TERMS, _LONGEST_WORD = 16, 40
_WEAK, _PART = 0.3, 0.7
# From this length on, a word is also sought inside others. "Rent" is not in "parent".
_INSIDE, _SHORTEST_PART = 5, 3


@dataclass(frozen=True)
class Term:
    """A word of a question.

    A compound's parts are terms too, with the compound as their `whole`.
    """

    word: str
    synonyms: tuple[str, ...] = ()
    weight: float = 1
    has_parts: bool = False
    whole: Term | None = None

    @property
    def is_weak(self) -> bool:
        return self.weight <= _WEAK

    @property
    def is_subject(self) -> bool:
        return not (self.is_weak or self.has_parts)

    @property
    def query(self) -> str:
        """A MATCH expression of trigrams for all texts that `found_in` accepts, and a few more."""
        own = [f'"{_literal(each)}"' for each in (self.word, *self.synonyms)]
        return " OR ".join([*own, self.whole.query] if self.whole else own)

    def found_in(self, words: str) -> float:
        """1 if a `searchable` text has the word, less for a synonym, and else 0."""
        if _has(self.word, words):
            return 1
        own = 0.8 if any(_has(each, words) for each in self.synonyms) else 0
        return max(own, self.whole.found_in(words) if self.whole else 0)


@dataclass(frozen=True)
class Asked:
    """`kinds` are the kinds of value that would answer, as in `asks` of words.yaml.

    `things` has the nouns that it names, as they were written, each with its telling words.
    """

    text: str
    terms: tuple[Term, ...]
    kinds: tuple[str, ...]
    things: Mapping[str, frozenset[str]]

    @property
    def subjects(self) -> list[Term]:
        return [each for each in self.terms if each.is_subject]

    def may_lack(self, term: Term) -> bool:
        """Whether the term is a verb, which a letter need not contain to answer."""
        is_noun = any(term.word in each for each in self.things.values())
        return not is_noun and bool(pattern("verb").fullmatch(term.word))

    def has(self, name: str) -> bool:
        return has(name, self.text)

    def begins(self, name: str) -> bool:
        return bool(pattern(name).match(searchable(self.text).strip()))


def searchable(text: str) -> str:
    """A text's words in lower case and without accents, each between spaces."""
    return f" {' '.join(_WORD.findall(bare(text.casefold())))} "


@cache
def pattern(name: str, section: str = "patterns") -> re.Pattern[str]:
    """A pattern of words.yaml, for a `searchable` text."""
    return re.compile(rf"\b(?:{_file()[section][name].replace('| ', '|')})\b")


def has(name: str, text: str) -> bool:
    return bool(pattern(name).search(searchable(text)))


@lru_cache(maxsize=64)
def read_question(text: str) -> Asked:
    """Parse a question into its terms and the kinds of value it asks for. The first call blocks."""
    words = searchable(text)
    kinds = [kind for kind in _file()["asks"] if pattern(kind, "asks").search(words)]
    said = [w[:_LONGEST_WORD] for w in words.split() if w not in _listed("idle") and w[1:]]
    terms = {term.word: term for word in said[:_MOST_TERMS] for term in _terms(word)}
    return Asked(text, tuple(terms.values()), _wanted(kinds, words), dict(_things(text)))


def _things(text: str) -> Iterator[tuple[str, frozenset[str]]]:
    """Yield the things that a question names after an article, each with its identifying words.

    The first word decides which thing is meant: "driving" in "my driving licence".
    """
    words = [(each, searchable(each).strip()) for each in _WORD.findall(text)]
    light = _listed("weak") | _listed("idle")
    for at, (_, word) in enumerate(words):
        if word not in _listed("articles"):
            continue
        rest = dropwhile(lambda each: each[1] in _listed("weak"), words[at + 1 : at + 4])
        run = [*takewhile(lambda each: each[1] not in light and each[1].isalpha(), rest)][:2]
        telling = [w for n, (_, w) in enumerate(run) if not n or w in _listed("heads")]
        terms = [term for each in telling for term in _terms(each[:_LONGEST_WORD])]
        if terms:
            named = " ".join(said for said, _ in run[: len(telling)])
            yield named, frozenset(each.word for each in terms if each.is_subject)


def _wanted(kinds: list[str], words: str) -> tuple[str, ...]:
    """The kinds of value that a question asks for.

    The question word decides: "how much is the phone bill" does not ask for a phone number.
    """
    found = {kind: hit for kind in kinds if (hit := pattern(kind, "asks").search(words))}
    if not found:
        return ()
    first = min(found, key=lambda kind: found[kind].start())
    if found[first][0].split()[0] in _listed("idle"):
        also = {"span": ("date",), "clock": ("date",)}.get(first, ())
        return (first, *also)
    # Otherwise the last noun does: "what is the phone contract's number".
    return tuple(sorted(found, key=lambda kind: -found[kind].end())[:2])


def _terms(word: str) -> Iterator[Term]:
    weight = _WEAK if word in _listed("weak") else 1
    parts = () if weight < 1 else _parts(word)
    # A keyboard without umlauts spells them with an e.
    respelt = {re.sub("(?<=[aou])e", "", word)} - {word} if word[_INSIDE:] else set()
    synonyms = {found for each in (word, *respelt) for found in _synonyms_of(each)} | respelt
    whole = Term(word, tuple(sorted(synonyms - {word})), weight, has_parts=bool(parts))
    yield whole
    for part in parts:
        share = _WEAK if part in _listed("weak") else _PART
        yield Term(part, tuple(sorted(_synonyms_of(part) - {part})), share, whole=whole)


def _parts(word: str) -> tuple[str, ...]:
    """A compound's halves, if one of them is a known word: "Strom-rechnung"."""

    def known(part: str) -> int:
        is_known = _synonyms_of(part) or part in _listed("weak") or part in _listed("idle")
        return len(part) if is_known else 0

    cuts = range(_SHORTEST_PART, len(word) - _SHORTEST_PART)
    halves = [(word[:at], word[at:]) for at in cuts if word.isalpha()]
    likely = [
        (a, b)
        for a, b in halves
        if (known(a) and known(b)) or (max(known(a), known(b)) >= _INSIDE and a[3:] and b[4:])
    ]
    best = max(likely, key=lambda pair: sum(map(known, pair)), default=())
    if _synonyms_of(word) and not all(map(known, best)):
        return ()
    return tuple(each for each in best if each not in _listed("idle"))


def _synonyms_of(word: str) -> frozenset[str]:
    forms = (word, word.removesuffix("s"), word.removesuffix("n"), stem(word))
    return next((found for form in forms if (found := _synonyms().get(form))), frozenset())


@cache
def _synonyms() -> dict[str, frozenset[str]]:
    groups = [*synonym_groups(), *(each.split() for each in _file()["synonyms"].split("|"))]
    found, stems = (defaultdict[str, frozenset[str]](frozenset) for _ in range(2))
    for group in groups:
        words = frozenset(searchable(" ".join(group)).split()) - _listed("idle")
        for word in words:
            found[word] |= words
            stems[stem(word)] |= words
    return {**stems, **found}


@lru_cache(maxsize=4_096)
def _literal(word: str) -> str:
    """What every form of a word contains."""
    if len(word) < _SHORTEST_PART or word.isdigit():
        return f" {word} "
    root = stem(word)
    return root if len(word) >= _INSIDE and not word.endswith(f"{root[:4]}s") else f" {root}"


def _has(word: str, words: str) -> bool:
    return _literal(word) in words and bool(_forms(word).search(words))


@lru_cache(maxsize=4_096)
def _forms(word: str) -> re.Pattern[str]:
    # "Gas" is in "Gasrechnung", but not in "Gast".
    if len(word) == _SHORTEST_PART and not word.isdigit():
        return re.compile(rf" {word}(?:s|e|en|es|ing|\w{{5,}})? ")
    if (root := _literal(word)).startswith(" "):
        return re.compile(root)
    # "Rente" is not in "parent", nor "Sicherung" in "Versicherung".
    others = "".join(f"(?<!{each})" for each in _listed("prefixes"))
    return re.compile(f" {root}|{others}{root if len(root) >= _INSIDE else word}")


@cache
def _listed(name: str) -> frozenset[str]:
    return frozenset(_file()[name].split())


@cache
def _file() -> dict[str, Any]:
    return yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
