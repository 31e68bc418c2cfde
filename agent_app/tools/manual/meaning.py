"""Searches the manual by meaning and by words together."""

import asyncio
from pathlib import Path

from agent_app.errors import NoEmbedder
from agent_app.memory.embedder import Embedder
from agent_app.memory.vector_cache import cached_vectors
from agent_app.memory.vectors import Vectors
from agent_app.tools.manual.search import Passage, keywords, manual, page_weight

_EMBEDDED_LENGTH = 400
# Larger batches of long texts grow ONNX Runtime's memory pool for good.
_BATCH = 4
_WORD_HITS = 3
_LEAST_SIMILARITY = 0.3
_WORD_BONUS = 0.15
# Similarities lie much closer together than BM25 scores.
_WEIGHT_EXPONENT = 0.25


class ManualSearch:
    """The first search embeds the manual's sections, or loads their vectors from `cache`.

    A search waits `seconds` for that, and then answers by words alone, as it does without a model.
    """

    def __init__(self, embedder: Embedder, cache: Path, *, seconds: float = 10.0) -> None:
        self._embedder = embedder
        self._cache = cache
        self._seconds = seconds
        self._indexing: asyncio.Task[Vectors | None] | None = None

    async def search(self, question: str, language: str = "en", limit: int = 3) -> list[Passage]:
        """The best passage of each matching section, best first; [] if nothing matches well."""
        by_words = await asyncio.to_thread(lambda: manual().search(question, _WORD_HITS))
        if by_words and await asyncio.to_thread(manual().is_quoted, question):
            return by_words[:limit]
        if (sections := await self._sections()) is None:
            return by_words[:limit]
        # The default model knows only English, so the glossary's words stand in for the question.
        asked = [question] if language == "en" else [question, keywords(question)]
        try:
            vectors = await self._embedder.embed([*asked, *map(_text, by_words)])
        except NoEmbedder:
            return by_words[:limit]
        wanted, hits = vectors[: len(asked)].T, vectors[len(asked) :]
        near = zip(manual().openings(), (sections @ wanted).max(axis=1), strict=True)
        scored = [(each, float(score)) for each, score in near if score >= _LEAST_SIMILARITY]
        exact = zip(by_words, (hits @ wanted).max(axis=1), strict=True)
        for rank, (each, score) in enumerate(exact, 1):
            scored.append((each, float(score) + _WORD_BONUS / rank))
        scored.sort(key=lambda each: -each[1] * page_weight(each[0].page) ** _WEIGHT_EXPONENT)
        best: dict[str, Passage] = {}
        for passage, _ in scored:
            best.setdefault(passage.link, passage)
        return [*best.values()][:limit]

    async def _sections(self) -> Vectors | None:
        task = self._indexing = self._indexing or asyncio.create_task(self._index())
        await asyncio.wait({task}, timeout=self._seconds)
        if task.done() and task.result() is None:
            self._indexing = None  # the model may be installed later
        return task.result() if task.done() else None

    async def _index(self) -> Vectors | None:
        texts = [*map(_text, manual().openings())]
        try:
            await self._embedder.embed([])  # fails early without a model
            return await cached_vectors(self._embedder, self._cache, texts, batch=_BATCH)
        except NoEmbedder:
            return None


def _text(passage: Passage) -> str:
    return f"{passage.title}: {passage.text[:_EMBEDDED_LENGTH]}"
