"""The rate limit's counters."""

import time

import limits
import pytest
from limits.strategies import FixedWindowRateLimiter

from netboot.api import counters
from netboot.api.counters import Counters


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """The time that the counters see."""
    now = [1000.0]
    monkeypatch.setattr(counters.time, "monotonic", lambda: now[0])
    return now


def test_a_window_counts_until_it_ends(clock: list[float]) -> None:
    """Hits up to the limit pass, more do not, and a new window begins after the first ended."""
    storage = Counters()
    limiter, rate = FixedWindowRateLimiter(storage), limits.parse("2/minute")
    assert [True, True, False] == [limiter.hit(rate, "a") for _ in range(3)]
    assert limiter.hit(rate, "b")
    assert 1060.0 == limiter.get_window_stats(rate, "a").reset_time
    clock[0] += 60
    assert limiter.hit(rate, "a")


def test_what_has_expired_is_swept(clock: list[float]) -> None:
    """A source that left is forgotten, so that many sources cannot fill the memory for good."""
    storage = Counters()
    for number in range(100):
        storage.incr(f"source-{number}", 60)
    clock[0] += 61
    storage.incr("another", 60)
    assert 1 == storage.reset()
    assert 0 == storage.get("another")


def test_a_clock_that_is_set_back_keeps_nobody_out(
    clock: list[float], monkeypatch: pytest.MonkeyPatch
) -> None:
    """A control node may begin an hour ahead, until the network has told it the time."""
    limiter, rate, began = FixedWindowRateLimiter(Counters()), limits.parse("1/minute"), time.time()
    assert limiter.hit(rate, "a")
    monkeypatch.setattr(counters.time, "time", lambda: began - 3600)
    clock[0] += 60
    assert limiter.hit(rate, "a")
