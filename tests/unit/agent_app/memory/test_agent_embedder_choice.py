"""Which embedder is taken, what is said where none works, and when it is tried again."""

import asyncio
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest

from agent_app.errors import NoEmbedder
from agent_app.memory import embedder as embedders
from agent_app.memory.embedder import SWITCH_ON, LazyEmbedder


@pytest.fixture
def embedder(tmp_path: Path) -> Iterator[LazyEmbedder]:
    made = LazyEmbedder("onnx", tmp_path, tmp_path)
    yield made
    made.close()


class Works:
    why = "it works"

    def __init__(self, *_: Any) -> None: ...

    def encode(self, texts: Any) -> Any:
        return np.ones((len(texts), 1), np.float32)


class Dies:
    def __init__(self, *_: Any) -> None:
        raise NoEmbedder("onnxruntime dies of SIGILL on this processor")


def embed(embedder: LazyEmbedder) -> None:
    asyncio.run(embedder.embed(["x"]))


def test_what_is_advised_would_help(
    embedder: LazyEmbedder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A model that is missing can be fetched; for a processor that cannot run it, that is vain."""
    with pytest.raises(NoEmbedder, match=SWITCH_ON):
        embed(embedder)
    assert SWITCH_ON == embedder.status()["remedy"]
    monkeypatch.setattr(embedders, "find_model", lambda _: "a whole model")
    monkeypatch.setattr(embedders, "OnnxBackend", Dies)
    with pytest.raises(NoEmbedder, match="SIGILL"):
        embed(embedder)
    assert "remedy" not in embedder.status()


def test_what_failed_is_tried_again_later(
    embedder: LazyEmbedder, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A damaged model that was mended in its place is taken up without a restart, after a while."""
    monkeypatch.setattr(embedders, "find_model", lambda _: "the same model")
    monkeypatch.setattr(embedders, "OnnxBackend", Dies)
    with pytest.raises(NoEmbedder):
        embed(embedder)
    monkeypatch.setattr(embedders, "OnnxBackend", Works)
    with pytest.raises(NoEmbedder):
        embed(embedder)
    embedder._again = 0.0
    embed(embedder)
    assert embedder.is_ready
