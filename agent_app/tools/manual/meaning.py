"""Searches the manual by meaning and by words together."""

import asyncio
from functools import cached_property
from pathlib import Path

import numpy as np

from agent_app.errors import NoEmbedder
from agent_app.memory.embedder import Embedder
from agent_app.memory.vector_cache import VectorCache
from agent_app.tools.manual.search import Passage, keywords, manual, page_weight

_EMBEDDED_LENGTH = 400
# Larger batches of long texts grow ONNX Runtime's memory pool for good.
_BATCH = 4
_WORD_HITS = 3
_LIKELY_SECTIONS = 12
_LEAST_SIMILARITY = 0.3
_WORD_BONUS = 0.15
# Similarities lie much closer together than BM25 scores.
_WEIGHT_EXPONENT = 0.25


class ManualSearch:
    """Searches the sections whose vectors `cache` has, and those that share most words.

    So no question waits for the whole manual to be embedded. Without a model, words alone answer.
    """

    def __init__(self, embedder: Embedder, cache: Path) -> None:
        self._embedder = embedder
        self._cache = cache

    async def prepare(self) -> None:
        """Embed every section. Raises NoEmbedder."""
        await (await asyncio.to_thread(lambda: self._vectors)).whole()

    async def search(self, question: str, language: str = "en", limit: int = 3) -> list[Passage]:
        """The best passage of each matching section, best first; [] if nothing matches well."""
        by_words = await asyncio.to_thread(lambda: manual().search(question, _WORD_HITS))
        if by_words and await asyncio.to_thread(manual().is_quoted, question):
            return by_words[:limit]
        # The default model knows only English, so the glossary's words stand in for the question.
        asked = [question] if language == "en" else [question, keywords(question)]
        try:
            vectors = await self._embedder.embed([*asked, *map(_text, by_words)])
            known = await self._vectors.including(await asyncio.to_thread(self._likely, question))
        except NoEmbedder:
            return by_words[:limit]
        wanted, hits = vectors[: len(asked)].T, vectors[len(asked) :]
        near = [
            (each, float(np.max(known[text] @ wanted)))
            for each, text in self._openings.values()
            if text in known
        ]
        scored = [(each, score) for each, score in near if score >= _LEAST_SIMILARITY]
        exact = zip(by_words, (hits @ wanted).max(axis=1), strict=True)
        for rank, (each, score) in enumerate(exact, 1):
            scored.append((each, float(score) + _WORD_BONUS / rank))
        scored.sort(key=lambda each: -each[1] * page_weight(each[0].page) ** _WEIGHT_EXPONENT)
        best: dict[str, Passage] = {}
        for passage, _ in scored:
            best.setdefault(passage.link, passage)
        return [*best.values()][:limit]

    def _likely(self, question: str) -> list[str]:
        found = manual().search(question, _LIKELY_SECTIONS, coverage=0)
        return [self._openings[each.link][1] for each in found]

    @cached_property
    def _openings(self) -> dict[str, tuple[Passage, str]]:
        """By link, each section's first passage and the text that is embedded for it."""
        return {each.link: (each, _text(each)) for each in manual().openings()}

    @cached_property
    def _vectors(self) -> VectorCache:
        texts = [text for _, text in self._openings.values()]
        return VectorCache(self._embedder, self._cache, texts, batch=_BATCH)


def _text(passage: Passage) -> str:
    return f"{passage.title}: {passage.text[:_EMBEDDED_LENGTH]}"
