"""The manual's search with the real embedding model, on model-written questions."""

import asyncio
from pathlib import Path
from unittest.mock import AsyncMock

import pytest
import yaml

from agent_app.conversation import preparation
from agent_app.memory.embedder import LazyEmbedder, choose_embedder
from agent_app.tools.manual.meaning import ManualSearch
from agent_app.tools.manual.search import Passage, manual
from standalone.base.product import PRODUCT
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.meaning import embedding_cache

QUESTIONS = yaml.safe_load((PRODUCT / "tests/data/manual-questions.yaml").read_text("utf-8"))
PASTED, FOREIGN = "PXE-E53: No boot filename received", "how do I bake sourdough bread"

# The child has the lowest priority, and a host may be busy.
pytestmark = pytest.mark.timeout(1800)


@pytest.fixture(scope="module")
def prepared(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A new cache, which the agent's child process has filled. Known vectors spare it a minute."""
    cache, home = tmp_path_factory.mktemp("cache"), tmp_path_factory.mktemp("home")
    (cache / "embeddings").symlink_to((usual := embedding_cache()) / "embeddings")
    for path in (*usual.glob("*/*.npy"), *usual.glob("intents/*/*.npy")):
        (copy := cache / path.relative_to(usual)).parent.mkdir(parents=True, exist_ok=True)
        path.copy(copy)
    settings = agent_settings(home, embedder="auto", cache_dir=cache)
    assert 0 == asyncio.run(preparation._run_child(settings))
    assert preparation.is_prepared(settings, choose_embedder(settings))
    return cache


def searched(embedder: LazyEmbedder, cache: Path, *questions: str) -> dict[str, list[Passage]]:
    async def search() -> dict[str, list[Passage]]:
        both = ManualSearch(embedder, cache)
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


def test_meaning_finds_what_words_miss(prepared: Path, tmp_path: Path) -> None:
    embedder = LazyEmbedder("auto", prepared, tmp_path)
    found = searched(embedder, prepared / "manual", *QUESTIONS, PASTED, FOREIGN)
    by_words = {question: manual().search(question) for question in found}
    for name, each in (("words", by_words), ("both", found)):
        print(f"{name}: first {hits(each, 1)}, among three {hits(each, 3)}")  # noqa: T201
    assert hits(found, 3) >= max(57, hits(by_words, 3))
    assert (by_words[PASTED], []) == (found[PASTED], found[FOREIGN])


def test_a_new_home_finds_everything_prepared(prepared: Path, tmp_path: Path) -> None:
    def versions() -> dict[Path, int]:
        return {path: path.stat().st_mtime_ns for path in prepared.rglob("*")}

    async def scene(stage: Stage) -> None:
        sources = stage.services.pipelines.understanding.sources
        await sources.model.prepare()
        await sources.model.prepare_acts()
        await sources.household.prepare()
        answer, _ = await stage.says("how do I get a deleted file back from a backup")
        assert "manual" in answer

    before = versions()
    run_agent(agent_settings(tmp_path, embedder="auto", cache_dir=prepared), scene)
    assert before == versions()


def test_an_early_question_embeds_only_the_likely_sections(tmp_path: Path) -> None:
    embedder = LazyEmbedder("auto", embedding_cache(), tmp_path)
    embedder.embed = embed = AsyncMock(wraps=embedder.embed)
    question = "my PC makes a lot of noise at night, can it go to sleep"
    assert [] == manual().search(question) != searched(embedder, tmp_path, question)[question]
    assert sum(len(call.args[0]) for call in embed.mock_calls) <= 16


def test_without_a_model_words_answer(tmp_path: Path) -> None:
    question = "how do I update muster"
    found = searched(LazyEmbedder("off", tmp_path, tmp_path), tmp_path, question)
    assert manual().search(question) == found[question] != []
