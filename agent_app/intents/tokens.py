"""Splits a sentence into tokens with their spans, for templates, classifier and questions. Pure."""

import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import lru_cache
from itertools import groupby

from fleet.base.messages import fold

QUOTED = re.compile(r"""`[^`]+`|"[^"]+"|[“„][^“”]+[“”]|(?<!\w)['‘‚][^'‘’]+['‘’](?!\w)""")
_TOKEN = re.compile(
    r"(?P<word>(?<![\w-])\d+,\d\w*+(?![,-])"  # 7,5
    r"|(?<![^\s\"'`“„(])/(?:[\w./@+-]*[\w/])?"  # a path
    r"|\w+(?:(?:[-.:=/+@]|['’](?!s\b))\w+)*\+*|&)"
    r"|(?P<comma>[,;:.!?–—]|(?<=\s)-(?=\s))|[<>]=?|\S"
)


class Kind(StrEnum):
    """`split` yields the first three; the taggers replace words with the others."""

    WORD = "w"
    COMMA = ","
    SIGN = "~"
    NUMBER = "#"
    MACHINE = "M"
    GROUP = "G"
    SELECTION = "S"
    EXCLUSION = "X"
    SOFTWARE = "P"
    JOB = "J"
    MODEL = "L"
    NAME = "N"
    PATH = "F"
    COMMAND = "C"
    TIME = "T"


@dataclass(frozen=True)
class Token:
    """`raw` is the text from `start` to `end` of the cleaned sentence, and `value` its normalised
    form or what it refers to. `parts` are the tokens that it was merged from.
    """

    kind: Kind
    raw: str
    value: str
    start: int = 0
    end: int = 0
    parts: tuple[Token, ...] = ()


Tokens = tuple[Token, ...]


def clean(text: str, keep: str = "") -> str:
    """Normalise to NFC, drop invisible characters and turn control characters into spaces,
    except those in `keep`.
    """
    visible = "".join(
        " " if category == "Cc" and sign not in keep else sign
        for sign in text
        if (category := unicodedata.category(sign)) not in {"Cf", "Cs"}
    )
    return unicodedata.normalize("NFC", visible)


def unquoted(text: str) -> str:
    """The text with its quoted parts blanked, at the same positions."""
    return QUOTED.sub(lambda hit: "_" * len(hit[0]), text)


@lru_cache(maxsize=16)
def split(text: str) -> Tokens:
    """The words, punctuation marks and other signs of a cleaned text."""
    return tuple(map(_token, _TOKEN.finditer(text)))


def _token(hit: re.Match[str]) -> Token:
    if hit["word"]:
        return Token(Kind.WORD, hit[0], re.sub("['’]", "", fold(hit[0])), *hit.span())
    kind, value = (Kind.COMMA, ",") if hit["comma"] else (Kind.SIGN, hit[0])
    return Token(kind, hit[0], value, *hit.span())


def merged(kind: Kind, parts: Sequence[Token], value: str) -> Token:
    """One token for several that follow each other."""
    raw = " ".join(part.raw for part in parts)
    return Token(kind, raw, value, parts[0].start, parts[-1].end, tuple(parts))


def with_spans(tokens: Iterable[Token], kind: Kind, text: str, *spans: tuple[int, int]) -> Tokens:
    """Replace the tokens within each span of the text by one token of this kind."""

    def span_of(token: Token) -> tuple[int, int] | None:
        return next((s for s in spans if s[0] <= token.start and token.end <= s[1]), None)

    found: list[Token] = []
    for span, group in groupby(tokens, span_of):
        parts, raw = tuple(group), text[slice(*span)] if span else ""
        found += [Token(kind, raw, raw.strip(), *span, parts)] if span else parts
    return tuple(found)


def values(tokens: Iterable[Token], *kinds: Kind) -> list[str]:
    """The distinct values of the tokens of these kinds, in order."""
    return list(dict.fromkeys(token.value for token in tokens if token.kind in kinds))
