"""Turns a text into the tokens of the grammar, which are the same in every language. Pure.

`locales/<language>/times.yaml` maps phrases to tokens. Numbers and months come from CLDR.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, lru_cache
from typing import NamedTuple

import yaml
from babel.dates import get_month_names
from unicode_rbnf import FormatPurpose, RbnfEngine

from fleet.base.messages import LANGUAGES, LOCALES, fold
from fleet.base.times.zones import zones_named

UNKNOWN = "_"
WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
SPOKEN = tuple(code for code in LANGUAGES if (LOCALES / code / "times.yaml").exists())
"""The languages that have a vocabulary."""

_WORD = re.compile(
    r"""(?ix)
      (?:utc|gmt)[+-]\d\d?(?![:\d])
    | (?<!\w)[^\W\d]+-?\d\w*                      # a name, such as lab-1
    | \d{4}-\d\d-\d\d | \d\d?\.\d\d?\.(?:\d{4})? | \d+(?:/\d+){1,2}
    | \d+(?::\d\d){1,2} | \d+[.,]\d+ | (?<![\w.])\.\d+ | \d\d?\.(?!\d) | \d+
    | [ap]\.m\b\.?
    | [^\W\d]+(?:['’][^\W\d]+)*
    | (?<!\w)-(?=\d) | [^\s.:!?'’–-]
    """
)
_OFFSET = re.compile(r"(?:utc|gmt)[+-]\d+")
_COMPOUND = re.compile(
    rf"(?:{'|'.join(WEEKDAYS)}) (?:morning|midday|afternoon|evening|overnight)"
    r"|(?:\d+|a) (?:1/2|times|hundred(?: \d+)?)|hundred \d+"
)
_LONGEST_PHRASE, _LONGEST_PLACE, _LONGEST_WORD = 6, 3, 40


class Token(NamedTuple):
    """A token, and where the phrase that it comes from stands in the text."""

    kind: str
    start: int
    end: int


@lru_cache(maxsize=256)
def tokens_in(text: str, language: str) -> tuple[Token, ...]:
    """The tokens of a text. A word that is no part of the grammar becomes `UNKNOWN`."""
    words = [Token(_spelt(hit[0]), *hit.span()) for hit in _WORD.finditer(text)]
    tokens: list[Token] = []
    at = 0
    while at < len(words):
        said = [word.kind for word in words[at : at + _LONGEST_PHRASE]]
        length, kinds = _zone(said, language) or _phrase(said, language)
        start, end = words[at].start, words[at + length - 1].end
        if tokens and _is_range(text, tokens[-1], Token(kinds, start, end)):
            tokens.append(Token("dash", tokens[-1].end, start))
        tokens += [Token(kind, start, end) for kind in kinds.split()]
        at += length
    return tuple(_with_hundreds(tokens))


def is_time_word(word: str) -> bool:
    """Whether a word can be a part of a time, in any language."""
    said = _words(word)
    return bool(said) and any(
        all(each in _all_words(code) or _phrase([each], code)[1] != UNKNOWN for each in said)
        for code in SPOKEN
    )


@cache
def vocabulary(language: str) -> Mapping[tuple[str, ...], str]:
    """A language's phrases, as folded words, with their tokens."""
    known = dict(_numbers(language))
    for width in ("abbreviated", "wide"):
        names = get_month_names(width, locale=language)
        known |= {name: f"month{number}" for number, name in names.items()}
    written = yaml.safe_load((LOCALES / language / "times.yaml").read_text("utf-8"))
    known |= {phrase: tokens for tokens, phrases in written.items() for phrase in phrases}
    return {_words(phrase): tokens for phrase, tokens in known.items()}


@cache
def _all_words(language: str) -> frozenset[str]:
    return frozenset(word for phrase in vocabulary(language) for word in phrase)


def _numbers(language: str) -> Iterator[tuple[str, str]]:
    with suppress(ValueError):  # a language for which CLDR has no rules
        engine = RbnfEngine.for_language(language)
        for number in range(100):
            yield engine.format_number(number).text, str(number)
        for day in range(1, 32):
            forms = engine.format_number(day, FormatPurpose.ORDINAL).text_by_ruleset
            yield from ((form, f"{day} th") for form in forms.values() if not form[0].isdigit())


def _words(text: str) -> tuple[str, ...]:
    return tuple(map(_spelt, _WORD.findall(text)))


def _spelt(word: str) -> str:
    folded = fold(word).replace("’", "'").replace("⁄", "/")
    return re.sub(r"(?<=\d),(?=\d)", ".", re.sub(r"^\.(?=\d)", "0.", folded))


def _phrase(words: Sequence[str], language: str) -> tuple[int, str]:
    """The length and the tokens of the longest phrase with which the words begin."""
    known = vocabulary(language)
    for length in range(len(words), 0, -1):
        if tokens := known.get(tuple(words[:length])):
            return length, tokens
    if words[0][0].isdigit() or words[0] == ",":
        return 1, words[0]
    return 1, _compound(words[0], language) or UNKNOWN


@lru_cache(maxsize=4096)
def _compound(word: str, language: str) -> str | None:
    """German writes "zweieinhalb", "dreimal" and "Freitagabend" as one word."""
    known = vocabulary(language)
    for cut in range(1, len(word) if len(word) < _LONGEST_WORD else 0):
        if first := known.get((word[:cut],)):
            rest = known.get((word[cut:],)) or _compound(word[cut:], language)
            if _COMPOUND.fullmatch(f"{first} {rest}"):
                return f"{first} {rest}"
    return None


def _zone(words: Sequence[str], language: str) -> tuple[int, str] | None:
    """A place with the word for "time" after it, or an offset from UTC."""
    if _OFFSET.fullmatch(words[0]) and (zones := zones_named(words[0])):
        return 1, f"zone:{zones[0]}"
    known = vocabulary(language)
    if known.get((words[0],), "").partition(" ")[0] in {"at", "in", "on", "the", "a", "for"}:
        return None
    for length in range(1, min(len(words), _LONGEST_PLACE + 2)):
        if known.get((words[length],)) == "time":
            zones = zones_named(" ".join(words[: length + 1]))
            return (length + 1, f"zone:{zones[0]}") if len(zones) == 1 else None
    return None


def _is_range(text: str, before: Token, token: Token) -> bool:
    """A hyphen is a range in "9-17" and "Mon-Fri", but not in "10-minute" or "seven-thirty"."""
    if text[before.end : token.start].strip() not in {"-", "–"}:
        return False
    are_days = before.kind in WEEKDAYS and token.kind.removeprefix("every ") in WEEKDAYS
    ends_a_time = text[before.end - 1].isdigit() or before.kind in {"am", "pm"}
    return are_days or (ends_a_time and text[token.start].isdigit())


def _with_hundreds(tokens: Sequence[Token]) -> list[Token]:
    """Join "a hundred and twenty" into one number."""
    joined: list[Token] = []
    takes_more = False
    for token in tokens:
        if token.kind == "hundred":
            has_factor = joined and re.fullmatch(r"a|\d\d?", joined[-1].kind)
            factor = joined.pop() if has_factor else token
            number = int(factor.kind) if factor.kind.isdecimal() else 1
            joined.append(Token(str(100 * number), factor.start, token.end))
        elif takes_more and re.fullmatch(r"\d\d?", token.kind):
            if joined[-1].kind == "and":
                joined.pop()
            hundreds = joined.pop()
            joined.append(Token(str(int(hundreds.kind) + int(token.kind)), hundreds[1], token.end))
        else:
            joined.append(token)
        follows = takes_more and token.kind == "and" and joined[-2].kind != "and"
        takes_more = token.kind == "hundred" or follows
    return joined
