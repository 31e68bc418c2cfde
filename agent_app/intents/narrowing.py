"""Finds the intents whose required words appear in a sentence.

Most sentences are not commands, and trying every template is slow. hassil lists each template's
required clauses: one alternative of each clause must appear in the text. Our alternatives are whole
words, so "hi" is not matched in "something".
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple

from hassil import Intents
from hassil.intents import Intent, IntentData
from hassil.util import normalize_for_matching

Clause = frozenset[str]

_BETWEEN_WORDS = re.compile(r"[\s_-]+")


class _Template(NamedTuple):
    """A template, and the words that it requires besides its index word."""

    intent: str
    block: IntentData
    others: tuple[Clause, ...]


class Narrowing:
    """An index of one language's templates by their required words."""

    def __init__(self, intents: Intents) -> None:
        self._intents = intents
        self._free: list[_Template] = []
        # Each template stands under the words of one of its clauses, the rarest by its looks.
        self._under: defaultdict[str, list[_Template]] = defaultdict(list)
        for name, intent in intents.intents.items():
            for block in intent.data:
                rules = {**intents.expansion_rules, **block.expansion_rules}
                for text, sentence in zip(block.sentence_texts, block.sentences, strict=True):
                    alone = replace(block, sentence_texts=[text])
                    vars(alone)["sentences"] = [sentence]  # parsed already
                    self._place(name, alone, sentence.get_required_clauses(rules))

    def _place(self, intent: str, block: IntentData, clauses: Iterable[Clause]) -> None:
        first, *others = sorted(clauses, key=_rarity) or [frozenset[str]()]
        template = _Template(intent, block, tuple(others))
        if not first:
            self._free.append(template)
        for word in first:
            self._under[word].append(template)

    def fitting(self, text: str, *, may_be_name: bool = True) -> Intents | None:
        """Return the intents and templates that may match a text, or None.

        There are no false negatives. Templates without required words match a bare machine name, so
        they are included only if `text` may be such a name.
        """
        heard = set(_BETWEEN_WORDS.split(normalize_for_matching(text).text.casefold()))
        kept: defaultdict[str, list[IntentData]] = defaultdict(list)
        for template in self._free if may_be_name else ():
            kept[template.intent].append(template.block)
        for word in sorted(heard & self._under.keys()):
            for template in self._under[word]:
                if not any(map(heard.isdisjoint, template.others)):
                    kept[template.intent].append(template.block)
        if not kept:
            return None
        intents = {name: Intent(name, data=blocks) for name, blocks in kept.items()}
        return replace(self._intents, intents=intents)


def _rarity(clause: Clause) -> tuple[int, int, list[str]]:
    return -min(map(len, clause)), len(clause), sorted(clause)
