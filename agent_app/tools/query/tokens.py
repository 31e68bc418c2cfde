"""Tags the words of a question, with the vocabulary in `fleet/locales/*/questions.yaml`."""

import re
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import product

import yaml

from fleet.messages import LANGUAGES, LOCALES, fold

Lexicon = Mapping[tuple[str, ...], str]
_WORD = re.compile(r"[0-9]+,[0-9]+|\w+(?:[-.=+]\w+)*\+*|[<>]=?|[^\s.?!:;\"“”„`()]")
_GLUED_UNIT = re.compile(r"(?<![\w.-])([0-9][0-9.,]*)([gmt]i?b|h)\b")
_PATTERNS = {
    "number": re.compile(r"[0-9]{1,6}([.,][0-9]{1,3})?"),
    "since": re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    "ip": re.compile(r"[0-9]{1,3}(\.[0-9]{1,3}){3}"),
    "group": re.compile(r"\w+=[\w.-]+"),
}
_NUMBERED = re.compile(r"-[0-9]+$")
_LONGEST_PHRASE = 6


@dataclass(eq=False)
class Token:
    """A tagged phrase starting at word index `at`. Unknown words have the tag `word`."""

    tag: str
    value: str
    text: str
    at: int


def words_of(text: str) -> tuple[str, ...]:
    plain = re.sub(r"['’]s\b", " s", fold(text))
    return tuple(_WORD.findall(_GLUED_UNIT.sub(r"\1 \2", re.sub("['’]", "", plain))))


@cache
def lexicons(section: str) -> tuple[Lexicon, ...]:
    """For each language, the tags of each phrase. `a/b` in a phrase stands for either word."""
    found = []
    for language in LANGUAGES:
        if (path := LOCALES / language / "questions.yaml").exists():
            entries = yaml.safe_load(path.read_text("utf-8"))[section]
            found.append(
                {
                    words_of(variant): tags
                    for tags, phrases in entries.items()
                    for phrase in phrases.split(",")
                    for variant in _variants(phrase)
                }
                | {(",",): "and"}
            )
    return tuple(found)


def tokenize(
    text: str, lexicon: Lexicon, names: Collection[str], groups: Collection[str] = ()
) -> list[Token]:
    """Tokenise by longest match. On ties, machine names rank first and group names last."""
    words, tokens, at = words_of(text), list[Token](), 0
    machines, labels = _by_spelling(tuple(names)), _by_spelling(tuple(groups))
    while at < len(words):
        tags, length = "", 1
        for length in range(min(_LONGEST_PHRASE, len(words) - at), 0, -1):
            phrase = words[at : at + length]
            spoken = (*phrase[:-1], _digits().get(phrase[-1:], phrase[-1]))  # "lab two"
            joined = "".join(phrase)
            name = machines.get(joined) or machines.get(_spelling("".join(spoken)))
            group = labels.get(_spelling(joined)) or labels.get(_spelling(joined).removesuffix("s"))
            if (
                tags := (name and f"name:{name}")
                or lexicon.get(phrase)
                or (group and f"group:{group}")
            ):
                break
        said = " ".join(words[at : at + length])
        kind = next((tag for tag, pattern in _PATTERNS.items() if pattern.fullmatch(said)), "word")
        if _NUMBERED.search(said) and not tags and _stem(said) in map(_stem, names):
            kind = "name"  # lab-9 beside lab-1: the tool reports it as unknown
        for each in (tags or f"{kind}:{said}").split():
            tag, _, value = each.partition(":")
            tokens.append(Token(tag, value, said, at))
        at += length
    return tokens


@cache
def _digits() -> Lexicon:
    entries = (entry for lexicon in lexicons("query") for entry in lexicon.items())
    return {words: tags.partition(":")[2] for words, tags in entries if tags.startswith("number:")}


def _variants(phrase: str) -> list[str]:
    return [" ".join(each) for each in product(*(word.split("/") for word in phrase.split()))]


def _stem(name: str) -> str:
    return _NUMBERED.sub("", name)


def _spelling(name: str) -> str:
    return re.sub(r"(?<![0-9])0+(?=[0-9])|(?<=\w)[-_](?=\w)", "", name)


@lru_cache(maxsize=8)
def _by_spelling(names: tuple[str, ...]) -> dict[str, str]:
    """Index machine or group names by exact and, where unambiguous, normalised spelling."""
    counts = Counter(map(_spelling, names))
    loose = {_spelling(name): name for name in names if counts[_spelling(name)] == 1}
    return loose | {name: name for name in names}
