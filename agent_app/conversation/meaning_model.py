"""Train the intent classifier on first use, and keep the examples that the owner adds."""

import asyncio
import logging
from collections.abc import Mapping, Sequence
from enum import StrEnum
from functools import cached_property
from pathlib import Path
from typing import Literal

from agent_app.errors import NoEmbedder
from agent_app.intents.formats import Strict, read_file
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.meaning.classifier import Classifier, Matrix
from agent_app.intents.meaning.interpreter import CONFIRMED, Interpretation, Interpreter
from agent_app.intents.meaning.weight_cache import trained
from agent_app.intents.selections import Site
from agent_app.memory.embedder import Embedder
from agent_app.memory.vector_cache import VectorCache
from fleet.base.frozen import Frozen
from fleet.base.messages import fold
from standalone.base.atomic_files import atomic_write

log = logging.getLogger(__name__)

MOST_LEARNED = 500
# Small batches let a memory search use the embedder in between.
_BATCH = 64
_RECENT = 128
# A sentence this similar to one of the owner's examples leans towards its intent.
_SAME_MEANING, _LEARNED_BONUS = 0.85, 0.4
_SUPPORT = 0.1


class Act(StrEnum):
    """How a turn relates to the last request. `dialogue/examples/` teaches the classifier."""

    WITHDRAW = "withdraw"
    UNDO = "undo"
    INSTEAD = "instead"
    ALSO = "also"
    WITHOUT = "without"
    COMPARE = "compare"
    KEEP = "keep"
    OTHER = "other"


class _ActsFile(Strict):
    acts: dict[Act, str]


class _LearnedFile(Frozen):
    version: Literal[1] = 1
    examples: dict[str, str]


class MeaningModel:
    """Classifies intents. `cache` stores what is trained, `learned` the owner's examples."""

    def __init__(self, matcher: Matcher, embedder: Embedder, cache: Path, learned: Path) -> None:
        self._matcher = matcher
        self._embedder = embedder
        self._cache = cache
        self._path = learned
        self._training: asyncio.Task[Classifier] | None = None
        self._acts: Classifier | None = None
        self._recent: dict[str, Matrix] = {}
        self._learned: dict[str, tuple[str, Matrix]] = {}

    @cached_property
    def _interpreter(self) -> Interpreter:
        languages = [self._matcher.language(code) for code in self._matcher.languages]
        return Interpreter(Catalogue(self._matcher.actions), languages)

    async def interpret(
        self, text: str, site: Site, about: str | None = None
    ) -> Interpretation | None:
        """Interpret the text's intent; return None while no embedding model is available."""
        try:
            await self.prepare()
            return await self._interpreter.interpret(text, site, self._scores, about)
        except NoEmbedder:
            return None

    async def acts(self, texts: Sequence[str]) -> list[dict[str, float]] | None:
        """Each masked text's scores by dialogue act; None while no embedding model is available."""
        try:
            vectors = await self._vectors(texts)
            classifier = await self.prepare_acts()
        except NoEmbedder:
            return None
        return [*map(classifier.scores, texts, vectors, strict=True)]

    async def prepare_acts(self) -> Classifier:
        """The classifier of dialogue acts, trained by the first call. Raises NoEmbedder."""
        if self._acts is None:
            pairs = [
                (fold(text.strip()), act.value)
                for path in sorted(Path(__file__).parent.glob("dialogue/examples/*.yaml"))
                for act, said in read_file(path, _ActsFile).acts.items()
                for text in said.split("|")
            ]
            examples, labels = zip(*pairs, strict=True)
            self._acts = await self._trained(self._cache / "acts", examples, labels)
        return self._acts

    async def supporting(self, reading: Binding, words: Sequence[str]) -> set[str]:
        """The words that the classifier used: with nonsense in their place, the score drops."""
        text, name = self._interpreter.masked(reading.tokens), reading.intent.name
        blanked = [f" {text} ".replace(f" {fold(word)} ", " qzx ").strip() for word in words]
        scores = [each[name] for each in await self._scores(blanked and [text, *blanked])]
        return {word for at, word in enumerate(words, 1) if scores[0] - scores[at] >= _SUPPORT}

    async def interpreter(self) -> Interpreter:
        """The interpreter, whose tagger and word lists need no embedding model."""
        if "_interpreter" not in vars(self):
            await asyncio.to_thread(lambda: self._interpreter)
        return self._interpreter

    async def learn(self, text: str, intent: str) -> None:
        """Keep a masked sentence as an example of the intent that the owner chose for it."""
        try:
            [vector] = await self._embedder.embed([text])
            self._learned[text] = (intent, vector)
            self._learned = dict(list(self._learned.items())[-MOST_LEARNED:])
            file = _LearnedFile(examples={text: each[0] for text, each in self._learned.items()})
            await asyncio.to_thread(self._path.parent.mkdir, parents=True, exist_ok=True)
            await asyncio.to_thread(atomic_write, self._path, file.model_dump_json(indent=2), 0o600)
        except (NoEmbedder, OSError) as error:
            log.warning("The example was not saved in %s: %s", self._path, error)

    def close(self) -> None:
        """Stop the training, if it is in progress."""
        if self._training is not None:
            self._training.cancel()

    async def prepare(self) -> Classifier:
        """The classifier, trained by the first call. Raises NoEmbedder."""
        if self._training is None or (self._training.done() and self._training.exception()):
            self._training = asyncio.create_task(self._train())
        return await asyncio.shield(self._training)

    async def _train(self) -> Classifier:
        await self._embedder.embed([])  # fails early without a model
        examples = await asyncio.to_thread(lambda: self._interpreter.examples)
        texts, labels = zip(*sorted(examples, key=lambda each: len(each[0])), strict=True)
        learned = {
            text: name for text, name in self._read_learned().items() if f"{name}:" in labels
        }
        for text, vector in zip(learned, await self._embedder.embed([*learned]), strict=True):
            self._learned[text] = (learned[text], vector)
        return await self._trained(self._cache, texts, labels)

    async def _trained(
        self, cache: Path, texts: Sequence[str], labels: Sequence[str]
    ) -> Classifier:
        vectors = await VectorCache(self._embedder, cache, texts, batch=_BATCH).whole()
        return await asyncio.to_thread(trained, cache / "weights", texts, labels, vectors)

    def _read_learned(self) -> Mapping[str, str]:
        file = _LearnedFile.from_file(self._path)
        if file is None and self._path.exists():
            log.warning("%s is unreadable. Your next choice replaces it.", self._path)
        return file.examples if file else {}

    async def _vectors(self, texts: Sequence[str]) -> list[Matrix]:
        """A turn's clauses are read several times, and first while it is being typed."""
        known = {text: self._recent[text] for text in texts if text in self._recent}
        if new := [text for text in texts if text not in known]:
            known |= zip(new, await self._embedder.embed(new), strict=True)
        self._recent = dict([*(self._recent | known).items()][-_RECENT:])
        return [known[text] for text in texts]

    async def _scores(self, texts: Sequence[str]) -> list[dict[str, float]]:
        if not texts:
            return []
        classifier, scored = await self.prepare(), []
        for text, vector in zip(texts, await self._vectors(texts), strict=True):
            scores = classifier.scores(text, vector)
            similar = ((float(vector @ known), name) for name, known in self._learned.values())
            similarity, name = max(similar, default=(0, ""))
            if text in self._learned:
                scores[self._learned[text][0]] = CONFIRMED
            elif similarity >= _SAME_MEANING:
                scores[name] += _LEARNED_BONUS
            scored.append(scores)
        return scored
