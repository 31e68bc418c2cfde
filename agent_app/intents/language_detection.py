"""Detects the language of a sentence by its commonest words and its letters. Pure."""

from collections.abc import Mapping

from agent_app.intents.normalize import phrase
from fleet.messages import word_list

FALLBACK = "en"
_LONGEST = 2_000


def language_of(text: str, common: Mapping[str, frozenset[str]], before: str | None = None) -> str:
    """Return the language code whose `common` words and letters occur most in `text`. If that is
    unclear, return `before`, or else English.
    """
    text = text[:_LONGEST]
    words = phrase(text)
    points = {
        code: sum(word in known for word in words)
        + sum(map(text.casefold().count, word_list("words-letters", code)))
        for code, known in common.items()
    }
    most = max(points.values(), default=0)
    best = [code for code, number in points.items() if number == most]
    if len(best) == 1:
        return best[0]
    return before if before in best else FALLBACK
