"""Finds the intents whose required words appear in a sentence.

Most sentences are not commands, and trying every template is slow. hassil lists each template's
required clauses: one alternative of each clause must appear in the text. Our alternatives are whole
words, so "hi" is not matched in "something".
"""

import re
from collections import defaultdict
from dataclasses import replace

from hassil import Intents
from hassil.intents import Intent, IntentData
from hassil.util import normalize_for_matching

Clause = frozenset[str]

_BETWEEN_WORDS = re.compile(r"[\s_-]+")


class Narrowing:
    """An index of one language's templates by their required words."""

    def __init__(self, intents: Intents) -> None:
        self._intents = intents
        # Each template stands under the words of one of its clauses, the rarest by its looks.
        self._under = defaultdict[str | None, list[tuple[str, IntentData, frozenset[Clause]]]](list)
        for name, intent in intents.intents.items():
            for template in intent.data:
                [sentence] = template.sentences
                clauses = sentence.get_required_clauses(intents.expansion_rules)
                for word in min(clauses, key=_rarity) if clauses else [None]:
                    self._under[word].append((name, template, clauses))

    def fitting(self, text: str, *, may_be_name: bool = True) -> Intents | None:
        """Return the intents and templates that may match a text, or None.

        There are no false negatives. Templates without required words match a bare machine name, so
        they are included only if `text` may be such a name.
        """
        heard = set(_BETWEEN_WORDS.split(normalize_for_matching(text).text.casefold()))
        kept: dict[str, Intent] = {}
        for word in [None, *sorted(heard)] if may_be_name else sorted(heard):
            for name, template, clauses in self._under.get(word, ()):
                if not any(map(heard.isdisjoint, clauses)):
                    kept.setdefault(name, Intent(name)).data.append(template)
        return replace(self._intents, intents=kept) if kept else None


def _rarity(clause: Clause) -> tuple[int, int, list[str]]:
    return -min(map(len, clause)), len(clause), sorted(clause)
