"""Domains find their places among the embeddings as soon as there are embeddings."""

import asyncio
from collections.abc import Sequence

from agent_app.errors import NoEmbedder
from agent_app.routing.rules import Rule
from agent_app.routing.similarity import Similarity

RULES = (
    Rule("coder", (), ("write code",)),
    Rule("general", (), ("how are you",)),
    Rule("empty", (), ()),
)


class Embedder:
    """Off until it is switched on; code is one direction, everything else another."""

    def __init__(self) -> None:
        self.is_on = False
        self.asked = 0

    def __call__(self, texts: Sequence[str]) -> list[list[float]]:
        self.asked += 1
        if not self.is_on:
            raise NoEmbedder("off")
        return [[1.0, 0.0] if "code" in text else [0.0, 1.0] for text in texts]


def test_they_are_learnt_when_embeddings_are_switched_on() -> None:
    """No restart, and no minute of waiting either."""

    async def play() -> None:
        embedder = Embedder()
        near = Similarity(RULES, embedder, lambda: embedder.is_on)
        assert await near.of("some code") is None
        await _settled()
        assert 1 == embedder.asked
        assert await near.of("some code") is None
        await _settled()
        assert 1 == embedder.asked
        embedder.is_on = True
        near.learn_soon()
        async with asyncio.timeout(10):
            while (found := await near.of("some code")) is None:
                await asyncio.sleep(0.01)
        assert {"coder": 1.0, "general": 0.0} == found
        await near.stop()

    asyncio.run(play())


async def _settled() -> None:
    """Wait until what is being learnt is learnt, or has failed."""
    others = asyncio.all_tasks() - {asyncio.current_task()}
    await asyncio.wait_for(asyncio.gather(*others, return_exceptions=True), 10)


def test_without_an_embedder_there_is_none() -> None:
    """Rules alone decide."""
    assert asyncio.run(Similarity(RULES, None).of("some code")) is None
