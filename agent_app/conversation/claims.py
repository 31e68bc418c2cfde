"""Adds Muster's record to a model's answer that claims a change which did not happen.

The stored tasks say what ran, and the answer's label always shows it. A classifier only decides
whether a whole note follows too.
"""

import asyncio
import math
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

import numpy as np
import yaml

from agent_app.conversation.talk import TALK
from agent_app.conversation.turns import Turn
from agent_app.errors import NoEmbedder
from agent_app.intents.meaning.classifier import Classifier, Matrix
from agent_app.memory.embedder import Embedder
from agent_app.runs.task_log import TaskLog

_CODE = re.compile(r"```.*?```", re.DOTALL)
_BREAK = re.compile(r"(?<=[.!?;])\s+|\n")
# The score from which a sentence is a claim, by the kind of request. It is low for the fleet: a
# needless note is still true, and a missing one leaves a falsehood.
_THRESHOLDS = {"change": 0.2, "fleet": 0.3, "knowledge": 0.6, "writing": math.inf}
_CLEAR = 0.2


@dataclass(frozen=True)
class ClaimDetector:
    """Learns from `claims.yaml` at first use. Without embeddings, it compares n-grams alone."""

    embedder: Embedder
    _trained: dict[tuple[str, int], Classifier] = field(default_factory=dict)

    async def claims_change(self, answer: str, request: str = "") -> bool:
        """Whether the answer reports a change. Without a `request`, it is about the fleet."""
        parts = _BREAK.split(_CODE.sub("\n", answer))
        statements = [each for each in parts if re.search(r"\w", each) and not each.endswith("?")]
        # A colon introduces quoted text, such as a sentence to translate.
        (asked,) = await self._scores("requests", [request.partition(": ")[0]])
        kind = max(asked, key=asked.__getitem__)
        is_clear = asked[kind] >= _CLEAR and not (kind == "change" and "?" in request)
        limit = _THRESHOLDS[kind if request and is_clear else "fleet"]
        return any(each["claim"] >= limit for each in await self._scores("answers", statements))

    async def _scores(self, part: str, texts: Sequence[str]) -> list[dict[str, float]]:
        texts = [text.lower() for text in texts]
        try:
            vectors = await self.embedder.embed(texts)
            classifier = await self._classifier(part, vectors.shape[1])
        except NoEmbedder:
            vectors, classifier = _no_vectors(texts), await self._classifier(part, 0)
        return [classifier.scores(*each) for each in zip(texts, vectors, strict=True)]

    async def _classifier(self, part: str, dimension: int) -> Classifier:
        if (part, dimension) not in self._trained:
            texts, labels = await asyncio.to_thread(_examples, part)
            vectors = await self.embedder.embed(texts) if dimension else _no_vectors(texts)
            self._trained[part, dimension] = await asyncio.to_thread(
                Classifier, texts, labels, vectors
            )
        return self._trained[part, dimension]


async def correction(tasks: TaskLog, detector: ClaimDetector, turn: Turn) -> str:
    """The note that must follow a turn's answer; usually none."""
    is_by_model = "expert" in turn.meta and not turn.meta.keys() & {"intent", "choices"}
    if not turn.answer or not (is_by_model or turn.meta.get("intent") == TALK):
        return ""
    recent = await tasks.recent(turn.caller)
    changes = [each for each in recent if each.state != "diagnosed"]
    own = [each for each in changes if turn.id in {each.id, each.caller.turn}]
    if any(each.state in {"unverified", "verified", "scheduled"} for each in own):
        return ""
    if not own:
        turn.meta["effect"] = turn.translate("talk-no-change")
    is_fleet = bool(own) or any(each.caller.turn == turn.id for each in recent)
    asking = tuple(turn.translate("approval-needed", what=t.titles[turn.language]) for t in own)
    written = "".join(part for part in turn.parts if not part.startswith(asking))
    if not await detector.claims_change(written, "" if is_fleet else turn.text):
        return ""
    notes = [] if own else [turn.translate("task-nothing-ran")]
    # The model may be speaking of an earlier change, rightly or not.
    for task in (own or changes)[:1]:
        notes += [turn.translate("task-on-record"), task.having(outcome="").text(turn.language)]
        turn.tainted |= bool(task.verdict)
    return " ".join(notes)


def _examples(part: str) -> tuple[list[str], list[str]]:
    found = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    pairs = [(text, label) for label, texts in found[part].items() for text in texts.split("|")]
    return [text.strip().lower() for text, _ in pairs], [label for _, label in pairs]


def _no_vectors(texts: Sequence[str]) -> Matrix:
    return np.zeros((len(texts), 0), np.float32)
