"""The caches of embeddings and of trained classifiers."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from unittest.mock import Mock

import numpy as np
import pytest

from agent_app.errors import NoEmbedder
from agent_app.intents.meaning import weight_cache
from agent_app.intents.meaning.classifier import Classifier
from agent_app.memory import vector_cache
from agent_app.memory.vector_cache import VectorCache
from agent_app.memory.vectors import Vectors

TEXTS = ("a", "bb", "ccc", "dddd", "eeeee")


def cache_in(
    folder: Path, asked: list[str], texts: Sequence[str] = TEXTS, fails_at: str = ""
) -> VectorCache:
    async def embed(part: Sequence[str]) -> Vectors:
        if fails_at in part:
            raise NoEmbedder("stopped")
        asked.extend(part)
        return np.array([[len(text)] for text in part], np.float32)

    (embedder := Mock(embed=embed)).name = "lengths"
    return VectorCache(embedder, folder, texts, batch=2)


def test_embedding_resumes_where_it_was_interrupted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vector_cache, "_SAVE_SECONDS", 0)
    with pytest.raises(NoEmbedder):
        asyncio.run(cache_in(tmp_path, [], fails_at="eeeee").whole())
    vectors = asyncio.run(cache_in(tmp_path, asked := []).whole())
    assert (["eeeee"], [1, 2, 3, 4, 5]) == (asked, vectors.ravel().tolist())


def test_two_caches_on_one_folder_share_vectors_and_drop_old_texts(tmp_path: Path) -> None:
    asyncio.run(cache_in(tmp_path, [], ["old"]).whole())
    asked = list[str]()
    first, second = cache_in(tmp_path, asked), cache_in(tmp_path, asked)
    assert {"ccc"} == asyncio.run(first.including(["ccc"])).keys()
    asyncio.run(second.whole())
    assert {*TEXTS} == asyncio.run(first.including([])).keys()
    asyncio.run(cache_in(tmp_path, asked, ["old"]).whole())
    assert ["ccc", "a", "bb", "dddd", "eeeee", "old"] == asked


def test_a_classifier_is_trained_again_only_for_other_examples_or_a_damaged_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    texts, vectors, path = ("light on", "light off"), np.eye(2, dtype=np.float32), tmp_path / "w"
    monkeypatch.setattr(np.linalg, "solve", solve := Mock(wraps=np.linalg.solve))

    def trainings_in_a_new_process(*labels: str) -> int:
        expected = Classifier(texts, labels, vectors).scores("on", vectors[0])
        monkeypatch.setattr(weight_cache, "_in_memory", {})
        solve.reset_mock()
        found = weight_cache.trained(path, texts, labels, vectors)
        assert expected == found.scores("on", vectors[0])
        return solve.call_count

    assert [1, 0] == [trainings_in_a_new_process("on", "off") for _ in range(2)]
    assert [1, 0] == [trainings_in_a_new_process("off", "on") for _ in range(2)]
    path.write_bytes(path.read_bytes()[:-4])
    assert [1, 0] == [trainings_in_a_new_process("off", "on") for _ in range(2)]
