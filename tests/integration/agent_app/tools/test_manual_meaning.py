"""The manual's search with the real embedding model, on model-written questions."""

import asyncio
from pathlib import Path

import yaml

from agent_app.memory.embedder import LazyEmbedder
from agent_app.tools.manual.meaning import ManualSearch
from agent_app.tools.manual.search import Passage, manual
from standalone.base.product import PRODUCT
from tests.support.meaning import embedding_cache

QUESTIONS = yaml.safe_load((PRODUCT / "tests/data/manual-questions.yaml").read_text("utf-8"))
PASTED, FOREIGN = "PXE-E53: No boot filename received", "how do I bake sourdough bread"


def searched(embedder: LazyEmbedder, cache: Path, *questions: str) -> dict[str, list[Passage]]:
    async def search() -> dict[str, list[Passage]]:
        both = ManualSearch(embedder, cache, seconds=280)
        return {q: await both.search(q, "de" if q.endswith("?") else "en") for q in questions}

    try:
        return asyncio.run(search())
    finally:
        embedder.close()


def hits(found: dict[str, list[Passage]], first: int) -> int:
    return sum(
        any({each.page, f"{each.page}#{each.anchor}"} & {*wanted} for each in found[q][:first])
        for q, wanted in QUESTIONS.items()
    )


def test_meaning_finds_what_words_miss(tmp_path: Path) -> None:
    cache = embedding_cache()
    embedder = LazyEmbedder("auto", cache, tmp_path)
    found = searched(embedder, cache / "manual", *QUESTIONS, PASTED, FOREIGN)
    by_words = {question: manual().search(question) for question in found}
    for name, each in (("words", by_words), ("both", found)):
        print(f"{name}: first {hits(each, 1)}, among three {hits(each, 3)}")  # noqa: T201
    assert hits(found, 3) >= max(57, hits(by_words, 3))
    assert (by_words[PASTED], []) == (found[PASTED], found[FOREIGN])


def test_without_a_model_words_answer(tmp_path: Path) -> None:
    question = "how do I update muster"
    found = searched(LazyEmbedder("off", tmp_path, tmp_path), tmp_path, question)
    assert manual().search(question) == found[question] != []
