"""What the household's reader loads before the first turn."""

import asyncio
from pathlib import Path
from unittest.mock import Mock

import pytest

from agent_app.household import scores
from agent_app.household.reader import Household


def test_warm_up_trains_once_and_leaves_the_embedding_model_unloaded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    train, embedder = Mock(), Mock()
    monkeypatch.setattr(scores, "of_ngrams", train)
    household = Household(embedder, tmp_path, Mock(), Mock())

    async def twice() -> None:
        await asyncio.gather(household.warm_up(), household.warm_up())

    asyncio.run(twice())
    assert (1, []) == (train.call_count, embedder.mock_calls)
