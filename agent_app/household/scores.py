"""Scores a sentence by intent, with a classifier that is trained at its first use."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path

import numpy as np

from agent_app.errors import NoEmbedder
from agent_app.household.sentence import Mark, Sentence, example_words
from agent_app.household.vocabulary import intents, pattern
from agent_app.intents.meaning.classifier import Classifier, Matrix
from agent_app.intents.meaning.weight_cache import trained
from agent_app.memory.embedder import Embedder
from agent_app.memory.vector_cache import VectorCache

_SIDE = 12
_BATCH = 64
# The embedding model knows words, and no placeholders.
_SPOKEN = {
    Mark.TIME: "7 am",
    Mark.DAY: "tomorrow",
    Mark.LENGTH: "ten minutes",
    Mark.NUMBER: "3",
    Mark.UNIT: "ounces",
    Mark.LIST: "shopping list",
    Mark.QUOTE: "something",
}


class Scores:
    """Scores intents. Only n-grams are used until the examples have been embedded.

    So a timer never waits for the examples to be embedded, which is slow at the first start.
    """

    def __init__(self, embedder: Embedder, cache: Path) -> None:
        self._embedder, self._cache = embedder, cache
        self._training: asyncio.Task[Classifier] | None = None
        self._ngrams: Classifier | None = None
        self._ngrams_lock = asyncio.Lock()

    async def __call__(self, sentence: Sentence) -> Mapping[str, float]:
        # First, or embedding the examples takes the cores from it.
        ngrams = await self.prepare_ngrams()
        if (training := self._trained()).done():
            with suppress(NoEmbedder):
                classifier, text = training.result(), _gist(sentence)
                return classifier.scores(text, (await self._embedder.embed([_spoken(text)]))[0])
        return await asyncio.to_thread(by_ngrams, ngrams, sentence)

    async def prepare(self) -> None:
        """Train the classifiers before the first turn needs them."""
        await self.prepare_ngrams()
        with suppress(NoEmbedder):
            await asyncio.shield(self._trained())

    async def prepare_ngrams(self) -> Classifier:
        """Train the classifier that needs no embedding model, once for all who wait for it."""
        async with self._ngrams_lock:
            self._ngrams = self._ngrams or await asyncio.to_thread(of_ngrams, self._cache)
            return self._ngrams

    def close(self) -> None:
        """Stop the training, if it is in progress."""
        if self._training is not None:
            self._training.cancel()

    def _trained(self) -> asyncio.Task[Classifier]:
        """The training task. A failed one is restarted, since the model may be installed by now."""
        if self._training is None or (self._training.done() and self._training.exception()):
            self._training = asyncio.create_task(self._train())
            # Without an embedding model it fails, and nobody may ask why.
            self._training.add_done_callback(lambda task: task.cancelled() or task.exception())
        return self._training

    async def _train(self) -> Classifier:
        await self._embedder.embed([])  # fails early without a model
        texts, labels = await asyncio.to_thread(_examples)
        spoken = [*map(_spoken, texts)]
        vectors = await VectorCache(self._embedder, self._cache, spoken, batch=_BATCH).whole()
        return await asyncio.to_thread(trained, self._cache / "weights", texts, labels, vectors)


def of_ngrams(cache: Path | None) -> Classifier:
    """The classifier that needs no embedding model. Blocks."""
    texts, labels = _examples()
    return trained(cache and cache / "ngram-weights", texts, labels, _no_vectors(len(texts)))


def by_ngrams(classifier: Classifier, sentence: Sentence) -> Mapping[str, float]:
    return classifier.scores(_gist(sentence), _no_vectors(1)[0])


def _gist(sentence: Sentence) -> str:
    """The masked words, without a reason at the end and without the middle of a long value."""
    words = (pattern("reasons").split(sentence.masked)[0] or sentence.masked).split()
    return " ".join([*words[:_SIDE], *words[_SIDE:][-_SIDE:]])


@cache
def _examples() -> tuple[Sequence[str], Sequence[str]]:
    """The masked examples and their intents. Texts of one length are embedded fastest together."""
    pairs = {
        (" ".join(example_words(example)), name)
        for name, intent in intents().items()
        for example in intent.examples
    }
    texts, labels = zip(*sorted(pairs, key=lambda pair: (len(pair[0]), pair)), strict=True)
    return texts, labels


def _no_vectors(count: int) -> Matrix:
    return np.zeros((count, 0), np.float32)


def _spoken(masked: str) -> str:
    return re.sub("|".join(Mark), lambda mark: _SPOKEN[Mark(mark[0])], masked)
