"""Tags machines, groups, numbers, lists, ranges and exceptions among a sentence's tokens. Pure.

"The classroom except lab 1 and 2" becomes one selection and one exclusion. The words of all
languages count at once; they are in `fleet/locales/*/selections.yaml`.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache

from pydantic import RootModel

from agent_app.intents.formats import read_file
from agent_app.intents.names import Fit, Nouns, indexed
from agent_app.intents.normalize import Phrase, phrase, with_digits
from agent_app.intents.tokens import Kind, Token, Tokens, merged, values
from fleet.base.messages import LOCALES, fold
from fleet.machines.selection import ALL

WordLists = RootModel[dict[str, tuple[str, ...]]]
_NUMBERED = re.compile(r"(\D+?)-?\d+")
_LONGEST_NAME = 4
# Selections are matched on a string with one letter per token: a Kind or one of these classes.
_CLASSES = {
    "all": "a",
    "everything": "e",
    "groups": "n",
    "nouns": "n",
    "plurals": "s",
    "articles": "t",
    "prepositions": "i",
    "conjunctions": "&",
}
_TERM = r"(?:t*(?:a?t*[ns]|[ae])[it]+a?n?G[ns]*|t*a?t*s?n?G[ns]*|t*n?Mn?)"
_LIST = rf"{_TERM}(?:(?:[,&]+i?{_TERM})|(?<=M)M)*"
_SELECTION = re.compile(
    rf",?x+i*(?P<excluded>{_LIST})|(?P<listed>{_LIST})"
    r"|t*a?e|t*at*#?[ns](?:it*e)?|na|a(?=,?x|,?$)"
)


@dataclass(frozen=True)
class Site:
    """The machine, group and job names that a sentence may refer to."""

    machines: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()


@cache
def word_classes() -> Mapping[str, Mapping[str, tuple[str, ...]]]:
    """Each language's lists of words. Raises SetupFailed."""
    paths = sorted(LOCALES.glob("*/selections.yaml"))
    return {p.parent.name: read_file(p, WordLists).root for p in paths}


@cache
def words(*names: str, language: str | None = None) -> frozenset[str]:
    """The normalised words of these lists, in one language or in all."""
    files = [lists for code, lists in word_classes().items() if language in {None, code}]
    return frozenset(fold(word) for each in files for name in names for word in each.get(name, ()))


def nouns_of(code: str, never: frozenset[str] = frozenset()) -> Nouns:
    return Nouns(code, words("numbered", language=code), words("unwritten", language=code), never)


def is_class_word(word: str) -> bool:
    return word in _classes()


def tag(tokens: Sequence[Token], site: Site) -> Tokens:
    """Merge each list of machines, and each list of exceptions, into one token."""
    return tuple(_selections(_names(tokens, site)))


@cache
def _classes() -> Mapping[str, str]:
    return {word: letter for name, letter in _CLASSES.items() for word in words(name)}


@lru_cache(maxsize=4)
def _groups(groups: tuple[str, ...]) -> Mapping[Phrase, str]:
    """The groups by their words, also in the plural."""
    return {phrase(group + ending): group for ending in ("s", "") for group in groups}


def _names(said: Sequence[Token], site: Site) -> list[Token]:
    tokens: list[Token] = []
    at = 0
    while at < len(said):
        token = _name(said[at : at + _LONGEST_NAME], site, tokens)
        at += len(token.parts) if token is not said[at] else 1
        if token.kind is Kind.WORD and not is_class_word(token.value):
            token = _classified(token, site)
        # In "lab 1, 2 and 3", the numbers continue the name.
        if token.kind is Kind.NUMBER and (hit := re.search("M[,&]+$", _letters(tokens))):
            name = re.sub(r"\d+$", token.value, tokens[hit.start()].value.rpartition(",")[2])
            token = replace(token, kind=Kind.MACHINE, value=name) if name[-1].isdigit() else token
        tokens.append(token)
        _expand(tokens, site)
    return tokens


def _name(said: Sequence[Token], site: Site, before: Sequence[Token]) -> Token:
    """The longest machine or group name that the tokens begin with, or else the first token."""
    heard: list[Phrase] = []
    for token in said:
        if token.kind is not Kind.WORD or token.raw[0] == "/" or not phrase(token.raw):
            break
        heard.append((*(heard[-1] if heard else ()), *phrase(token.raw)))
    every = (indexed(site.machines, nouns_of(code)) for code in word_classes())
    indexes = [each for each in every if heard and each.may_begin(heard[0])]
    for length, pieces in reversed([*enumerate(heard, 1)]):
        for index in indexes:
            fit, names = index.resolve(" ".join(t.raw for t in said[:length]), pieces)
            if fit is Fit.NAME and len(names) == 1:
                return merged(Kind.MACHINE, said[:length], names[0])
        if (group := _groups(site.groups).get(pieces)) and _may_be_group(said[:length], before):
            return merged(Kind.GROUP, said[:length], group)
    return said[0]


def _may_be_group(said: Sequence[Token], before: Sequence[Token]) -> bool:
    """In the singular, "the server" is one machine, even if a group has that name."""
    is_announced = bool(before) and before[-1].value in words("groups", "exceptions")
    return is_announced or len(said) > 1 or _letters(said) in {"w", "s"}


def _classified(token: Token, site: Site) -> Token:
    word = token.value
    if "=" in word:
        return replace(token, kind=Kind.GROUP)
    # An unknown lab-9 goes to the tool, whose refusal suggests similar names.
    numbered = word not in site.jobs and _NUMBERED.fullmatch(word)
    if numbered and any(name.startswith(f"{numbered[1]}-") for name in site.machines):
        return replace(token, kind=Kind.MACHINE)
    for code in word_classes():
        if re.fullmatch("[0-9]+", digits := with_digits([word], code)[0]):
            return replace(token, kind=Kind.NUMBER, value=digits)
    return token


def _expand(tokens: list[Token], site: Site) -> None:
    """Expand a trailing "lab machines" or "lab-1 through lab-3" to machine names, in place."""
    last = tokens[-3:]
    letters = _letters(last)
    if letters.endswith("ws"):
        if names := [m for m in site.machines if m.startswith(f"{last[-2].value}-")]:
            tokens[-2] = replace(last[-2], kind=Kind.GROUP, value=",".join(names))
    elif letters in {"MwM", "Mw#"} and last[1].value in words("ranges"):
        family = last[0].value.rstrip("0123456789")
        members = [m for m in site.machines if m.removeprefix(family).isdecimal()]
        members.sort(key=lambda name: (len(name), name))
        first, end = last[0].value, family + last[2].value.removeprefix(family)
        is_pair = not words("pairs").isdisjoint(values(tokens, Kind.WORD))
        if first in members and end in members[members.index(first) :] and not is_pair:
            names = members[members.index(first) : members.index(end) + 1]
            tokens[-3:] = [merged(Kind.MACHINE, last, ",".join(names))]


def _letters(tokens: Iterable[Token]) -> str:
    return "".join(_classes().get(t.value, "w") if t.kind is Kind.WORD else t.kind for t in tokens)


def _selections(tokens: Sequence[Token]) -> Iterator[Token]:
    letters = list(_letters(tokens))
    said = [token.value if token.kind is Kind.WORD else "" for token in tokens]
    for marker in map(str.split, words("exceptions", "weak_exceptions")):
        for at in range(len(said)) if marker[0] in said else ():
            if said[at : at + len(marker)] == marker:
                letters[at : at + len(marker)] = "x" * len(marker)
    end = 0
    for hit in _SELECTION.finditer("".join(letters)):
        yield from tokens[end : hit.start()]
        end = hit.end()
        parts = tokens[hit.start() : end]
        kind = Kind.EXCLUSION if hit["excluded"] else Kind.SELECTION
        yield merged(kind, parts, ",".join(values(parts, Kind.MACHINE, Kind.GROUP)) or ALL)
    yield from tokens[end:]
