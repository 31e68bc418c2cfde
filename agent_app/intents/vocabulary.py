"""The vocabulary of each tool's commands, in all supported languages."""

from collections import defaultdict
from collections.abc import Mapping
from functools import cache

from agent_app.intents.language import read_files
from agent_app.intents.normalize import phrase
from agent_app.intents.selections import nouns_of
from agent_app.intents.typos import words_of

# Enough to tell words apart, and few enough that "machines" and "machine" are one.
_STEM = 6
_SHORTEST = 3


def stems(text: str) -> frozenset[str]:
    """The case-folded prefixes of a text's words."""
    return frozenset(word[:_STEM] for word in phrase(text) if len(word) >= _SHORTEST)


@cache
def asked_with() -> Mapping[str, frozenset[str]]:
    """The word stems of each tool's sentence templates and help text."""
    actions, files = read_files()
    found: defaultdict[str, set[str]] = defaultdict(set)
    for file in files.values():
        for intent, wording in file.intents.items():
            if tool := actions[intent].tool:
                texts = (wording.help, *wording.examples, *wording.sentences)
                nouns = (
                    nouns_of(file.language).generic if "machine" in actions[intent].slots else ()
                )
                words = words_of((*texts, *nouns)) - words_of(file.fillers)
                found[tool].update(*map(stems, words))
    return {tool: frozenset(words) for tool, words in found.items()}
