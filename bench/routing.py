"""Measure how many questions reach the expert for their domain, compared with simpler methods.

`bench/routing.yaml` has the right domain for each question. The quality of the answers is not
measured. "Best single expert" sends all questions to one; the oracle knows the right domain.
"""

import asyncio
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import fmean

import yaml

from agent_app.llm.experts import GENERAL, Expert
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.reference import compare
from agent_app.routing.choose import Candidate, choose
from agent_app.routing.rules import MARGIN, NEAR, Rule, by_similarity, load_rules, places, scores
from bench.figures import Figure
from fleet.home.settings import load_settings
from tasks.models.export_embedder import export_embedder

Way = Callable[["Question"], str]
"""Chooses the domain for a question."""
QUESTIONS = Path(__file__).with_name("routing.yaml")


@dataclass(frozen=True)
class Question:
    """A question, its right domain, and its similarity to each domain."""

    text: str
    domain: str
    nearness: Mapping[str, float]


def measure() -> list[Figure]:
    """The share of questions that reach their domain, on the half that did not set thresholds."""
    rules = load_rules()
    chosen_by, judged = asyncio.run(_questions(rules))
    router = partial(_routed, rules=rules)
    best, (near, margin) = _best_thresholds(chosen_by)
    ways: dict[str, Way] = {
        "oracle": lambda question: question.domain,
        "best single expert": lambda _: GENERAL,
        "rules alone": lambda question: router(question, nearness=False),
        "embeddings alone": lambda question: _nearest(question, NEAR, MARGIN),
        "rules, then embeddings": router,
    }
    note = f"{len(judged)} questions, 4 domains, English and German"
    figures = [
        Figure(f"routing, {name}", (_accuracy(judged, way),), "%", "", 1, note)
        for name, way in ways.items()
    ]
    astray = [question for question in judged if question.domain == GENERAL]
    strayed = (100 - _accuracy(astray, router),)
    name, note = "general questions sent to a specialist", f"{len(astray)} questions"
    figures.append(Figure(name, strayed, "%", "", 1, note))
    now = _accuracy(chosen_by, lambda question: _nearest(question, NEAR, MARGIN))
    note = f"cosine {NEAR:.2f}, margin {MARGIN:.2f}; best {near:.2f}, {margin:.2f}: {best:.1f} %"
    name = "embeddings alone, on the half that chose the thresholds"
    return [*figures, Figure(name, (now,), "%", "", 1, note)]


async def _questions(rules: Sequence[Rule]) -> tuple[list[Question], list[Question]]:
    """The questions in two halves: to choose the thresholds, and to judge them."""
    table: dict[str, list[str]] = yaml.safe_load(QUESTIONS.read_text(encoding="utf-8"))
    cache = load_settings().cache_dir
    await asyncio.to_thread(export_embedder, cache, check=compare)
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        embedder = LazyEmbedder("onnx", cache, Path(folder))
        try:
            domains = {
                rule.domain: places((await embedder.embed(rule.examples)).tolist())
                for rule in rules
                if rule.examples
            }
            halves: tuple[list[Question], list[Question]] = ([], [])
            for domain, texts in table.items():
                vectors = await embedder.embed(texts)
                for number, (text, vector) in enumerate(zip(texts, vectors, strict=True)):
                    near = scores(vector.tolist(), domains)
                    halves[number % 2].append(Question(text, domain, near))
        finally:
            embedder.close()
    return halves


def _accuracy(questions: Sequence[Question], way: Way) -> float:
    return 100 * fmean(way(question) == question.domain for question in questions)


def _routed(question: Question, *, rules: Sequence[Rule], nearness: bool = True) -> str:
    """The domain that the router chooses if all experts are healthy and the conversation is new."""
    domains = [rule.domain for rule in rules]
    experts = [Expert(name=each, base_url="http://x/v1", domains=(each,)) for each in domains]
    choice = choose(
        question.text,
        [Candidate(expert=expert) for expert in experts],
        rules=rules,
        nearness=question.nearness if nearness else None,
    )
    return choice.experts[0]


def _nearest(question: Question, near: float, margin: float) -> str:
    found = by_similarity(question.nearness, near=near, margin=margin)
    return found[0] if found else GENERAL


def _best_thresholds(questions: Sequence[Question]) -> tuple[float, tuple[float, float]]:
    grid = [(near / 100, margin / 100) for near in range(0, 62, 2) for margin in range(0, 22, 2)]
    return max(
        (_accuracy(questions, lambda q, pair=pair: _nearest(q, *pair)), pair) for pair in grid
    )
