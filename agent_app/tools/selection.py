"""Chooses the few tools that a small model gets for a turn, by their similarity to the sentence."""

import asyncio
import math
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path

import numpy as np

from agent_app.errors import NoEmbedder
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.llm.messages import stems
from agent_app.llm.tool_list import FEW
from agent_app.memory.embedder import Embedder
from agent_app.memory.vector_cache import cached_vectors
from agent_app.memory.vectors import Vectors
from agent_app.tools.toolbox import Toolbox, subjects

# Only every second example, because an old PC has to embed them once.
_EVERY = 2
_WORD_WEIGHT = 0.5
_BATCH = 8
_FROM_LAST_TURN, _MOST_RARE = 2, 2


class ToolSelector:
    """Without an embedding model, and after `seconds` while it reads the tools, words decide."""

    def __init__(
        self, embedder: Embedder, matcher: Matcher, cache: Path, *, seconds: float = 0.5
    ) -> None:
        self._embedder, self._matcher = embedder, matcher
        self._cache, self._seconds = cache, seconds
        self._index: tuple[Sequence[str], asyncio.Task[Vectors | None]] | None = None

    async def select(self, box: Toolbox, said: str, before: str = "") -> list[str]:
        """The tools' names, best first. `before` is the previous sentence, for follow-ups."""
        examples = await asyncio.to_thread(lambda: self._examples)
        described = [
            (offer.name, text)
            for offer in (box.others | box.offers).values()
            for tool in offer.tools
            for text in (tool.description, *examples.get(tool.name, ()))
        ]
        described += [(name, text) for name in box.offers for text in subjects()[name].examples]
        owners, texts = zip(*described, strict=True)
        sentences = [said, before or said]
        words = await asyncio.to_thread(_word_scores, texts, sentences)
        meanings = await self._similarities(texts, sentences)
        now, earlier = (_ranked(box, owners, *rows) for rows in zip(meanings, words, strict=True))
        names = [*now[: FEW - _FROM_LAST_TURN], *earlier[:_FROM_LAST_TURN], *now]
        return [*dict.fromkeys(names)][:FEW]

    @cached_property
    def _examples(self) -> Mapping[str, list[str]]:
        """Some of the classifier's sentences in all languages, by the gate's tool."""
        found: dict[str, list[str]] = {}
        for intent in Catalogue(self._matcher.actions).intents.values():
            some = [*intent.examples][::_EVERY]
            found.setdefault(intent.action.tool or "", []).extend(some)
        return found

    async def _similarities(self, texts: Sequence[str], sentences: Sequence[str]) -> Vectors:
        if self._index is None or self._index[0] != texts:
            self._index = texts, asyncio.create_task(self._embedded(texts))
        task = self._index[1]
        await asyncio.wait({task}, timeout=self._seconds)
        if task.done() and (vectors := task.result()) is not None:
            with suppress(NoEmbedder):
                return await self._embedder.embed(sentences) @ vectors.T
        return np.zeros((len(sentences), len(texts)), np.float32)

    async def _embedded(self, texts: Sequence[str]) -> Vectors | None:
        try:
            return await cached_vectors(self._embedder, self._cache, texts, batch=_BATCH)
        except NoEmbedder:
            self._index = None  # the model may be installed later
            return None


def _ranked(box: Toolbox, owners: Sequence[str], meanings: Vectors, words: Vectors) -> list[str]:
    """The tools by their nearest texts. The many rare ones must not crowd out the short list."""
    names, total = np.array(owners), dict.fromkeys(owners, 0.0)
    for scores, weight in (meanings, 1.0), (words, _WORD_WEIGHT):
        for name in total if scores.max() > 0 else ():
            total[name] += weight * float(scores[names == name].max() / scores.max())
    unique = sorted(total, key=lambda name: -total[name])
    rare = [name for name in unique if name not in box.offers]
    return [name for name in unique if name not in rare[_MOST_RARE:]]


def _word_scores(texts: Sequence[str], sentences: Sequence[str]) -> Vectors:
    """Shared words, of which the rare ones weigh more."""
    words = [*map(stems, texts)]
    spread = Counter(word for each in words for word in each)
    weight = {word: math.log(len(texts) / count) for word, count in spread.items()}
    rows = [
        [sum(weight[w] for w in each & said) / math.sqrt(len(each) + 1) for each in words]
        for said in map(stems, sentences)
    ]
    return np.array(rows, np.float32)
