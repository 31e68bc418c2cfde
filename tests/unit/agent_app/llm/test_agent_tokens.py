"""Tokens as the expert counts them, and by estimate where nobody counts."""

import asyncio

import pytest

from agent_app.llm import tokens as module
from agent_app.llm.experts import Expert
from agent_app.llm.tokens import CannotCount, TokenCounts

EXPERT = Expert(name="one", base_url="http://127.0.0.1:9/v1", model="m")


class Server:
    """Counts four tokens a word, unless it cannot; notes what it is asked."""

    def __init__(self) -> None:
        self.asked: list[str] = []
        self.answer: type[Exception] | int | None = 0

    async def __call__(self, expert: Expert, text: str) -> int | None:
        self.asked.append(text)
        if isinstance(self.answer, type):
            raise self.answer
        return None if self.answer is None else 4 * len(text.split())


@pytest.fixture
def server() -> Server:
    return Server()


def test_a_text_is_counted_once(server: Server) -> None:
    """What the expert counted is known from then on, without asking."""
    counts = TokenCounts(server)
    asyncio.run(counts.learn(EXPERT, ["a b c", "a b c", ""]))
    asyncio.run(counts.learn(EXPERT, ["a b c"]))
    assert ["a b c"] == server.asked
    assert 12 == counts.counter(EXPERT)("a b c")


@pytest.mark.parametrize("expert", [None, EXPERT])
def test_what_nobody_counted_is_estimated(server: Server, expert: Expert | None) -> None:
    """Three characters are a token, until it is known to be more."""
    assert 101 == TokenCounts(server).counter(expert)("x" * 300)


def test_an_estimate_learns_from_what_was_counted(server: Server) -> None:
    """A language that this tokenizer is bad at is not taken for English."""
    counts = TokenCounts(server)
    asyncio.run(counts.learn(EXPERT, ["a b c d e"]))
    assert counts.counter(EXPERT)("x" * 90) > 90 * 2


@pytest.mark.parametrize(("answer", "seconds"), [(CannotCount, 600), (None, 30)])
def test_who_does_not_count_is_left_alone(
    server: Server, answer: type[Exception] | None, seconds: float
) -> None:
    """One without a tokenizer is not asked for ten minutes, a silent one for half of one."""
    now = [0.0]
    server.answer = answer
    counts = TokenCounts(server, clock=lambda: now[0])
    asyncio.run(counts.learn(EXPERT, ["a", "b"]))
    assert ["a"] == server.asked
    now[0] = seconds + 1
    asyncio.run(counts.learn(EXPERT, ["b"]))
    assert ["a", "b"] == server.asked


def test_what_is_kept_has_a_bound(server: Server, monkeypatch: pytest.MonkeyPatch) -> None:
    """Of many texts the newest are known."""
    monkeypatch.setattr(module, "KEPT", 10)
    monkeypatch.setattr(module, "KEPT_CHARACTERS", 40)
    counts = TokenCounts(server)
    asyncio.run(counts.learn(EXPERT, [f"word{number:04}" for number in range(100)]))
    assert 4 == counts.counter(EXPERT)("word0099")
    assert 4 != counts.counter(EXPERT)("word0094")
