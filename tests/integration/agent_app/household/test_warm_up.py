"""What the household's reader trains before the first turn."""

import asyncio
from functools import cache
from pathlib import Path
from unittest.mock import Mock

import pytest

from agent_app.household import scores
from agent_app.household.reader import Household


@pytest.mark.parametrize(("has_talked", "trainings"), [(True, 1), (False, 0)])
def test_it_trains_once_and_only_where_somebody_has_talked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, has_talked: bool, trainings: int
) -> None:
    train, embedder = Mock(), Mock()
    monkeypatch.setattr(scores, "_of_ngrams", cache(train))
    household = Household(embedder, tmp_path if has_talked else tmp_path / "new", Mock(), Mock())

    async def twice() -> None:
        await asyncio.gather(household.warm_up(), household.warm_up())

    asyncio.run(twice())
    assert (trainings, []) == (train.call_count, embedder.mock_calls)
