"""Sanitise text for SQLite, and build full-text queries. Pure."""

import re
import unicodedata
from collections.abc import Mapping, Sequence

from fleet.base.plain_text import storable

# Letters and digits, with combining accents.
_WORD = re.compile(r"[^\W_](?:[^\W_]|[\u0300-\u036f])*")
_MOST_WORDS = 32
_LONGEST_WORD = 64
# A word found in more than this share of the memories is too common to be useful.
_COMMON = 0.02
_ALWAYS_RARE = 20
# The maximum number of rows to rank, which bounds the search time.
_ROWS_TO_RANK = 1_000


def words(text: str) -> list[str]:
    """Return the unique words of a text, ignoring case and accents."""
    found = _WORD.findall(unicodedata.normalize("NFC", storable(text)))
    once = {bare(word): word[:_LONGEST_WORD] for word in reversed(found)}
    return list(reversed(once.values()))[:_MOST_WORDS]


def bare(word: str) -> str:
    """Normalise a word like the index (except for rare letters): lower case, no accents."""
    return "".join(map(_without_accents, word.lower()))


def _without_accents(character: str) -> str:
    first, *rest = unicodedata.normalize("NFD", character)
    return first if all(map(unicodedata.combining, rest)) else character


def significant_words(found: Sequence[str], counts: Mapping[str, int], total: int) -> list[str]:
    """Return the distinctive words, rarest first.

    `counts` is how many of `total` memories contain each word. Common words are dropped unless no
    rarer word is indexed. The result matches at most a thousand rows, but always includes the
    rarest indexed word.
    """
    strange = [word for word in found if not counts.get(word)]
    known = sorted((word for word in found if counts.get(word)), key=lambda word: counts[word])
    rare = [word for word in known if counts[word] <= max(total * _COMMON, _ALWAYS_RARE)]
    kept: list[str] = []
    rows = 0
    for word in rare or known[:1]:
        rows += counts[word]
        if kept and rows > _ROWS_TO_RANK:
            break
        kept.append(word)
    return kept + strange


def any_of(found: Sequence[str]) -> str:
    """A MATCH expression for rows that contain any of the words."""
    return " OR ".join(f'"{word}"' for word in found)


def all_of(found: Sequence[str]) -> str:
    """A MATCH expression for rows that match every word as a prefix."""
    return " AND ".join(f'"{word}" *' for word in found)
