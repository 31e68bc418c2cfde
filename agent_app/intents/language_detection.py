"""Detects the language of a sentence by common words, the templates' words and letters. Pure."""

import re
from collections.abc import Collection

from agent_app.intents.language import Language
from agent_app.intents.normalize import phrase
from fleet.messages import word_list

FALLBACK = "en"
_LONGEST = 2_000


def language_of(text: str, languages: Collection[Language], before: str | None = None) -> str:
    """The code of the likeliest language; if that is unclear, `before`, or else English."""
    text = text[:_LONGEST]
    words = phrase(re.sub(r"(?<!\S)\S*\d\S*", "", text))  # "node-4" is not English
    points = {
        each.code: sum(word in each.common_words for word in words)
        + sum(map(text.casefold().count, word_list("words-letters", each.code)))
        for each in languages
    }
    owners = [[each.code for each in languages if word in each.speller.words] for word in words]
    for code in points:  # one such word alone may be a package's name
        points[code] += count if (count := owners.count([code])) > 1 else 0
    most = max(points.values(), default=0)
    best = [code for code, number in points.items() if number == most]
    if len(best) == 1:
        return best[0]
    return before if before in best else FALLBACK
