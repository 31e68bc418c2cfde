"""Recognises a bare "stop" in any language. Pure."""

import re
from functools import cache

from fleet.base.messages import fold, word_list

_LONGEST = 60


def is_stop(text: str) -> bool:
    """Whether a message says "stop" and nothing else, unlike "stop nginx" or "stop?"."""
    if len(text) > _LONGEST or "?" in text:
        return False
    fillers, pattern = _vocabulary()
    return bool(pattern.fullmatch("".join(f"{w} " for w in words_in(text) if w not in fillers)))


def words_in(text: str) -> list[str]:
    return re.findall(r"\w+", re.sub("['’]", "", fold(text)))


@cache
def _vocabulary() -> tuple[frozenset[str], re.Pattern[str]]:
    phrases = "|".join(" ".join(words_in(each)) for each in word_list("stop-words"))
    return frozenset(map(fold, word_list("stop-fillers"))), re.compile(f"(?:(?:{phrases}) )+")
