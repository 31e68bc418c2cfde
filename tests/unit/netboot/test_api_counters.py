"""The rate limit's counters."""

import time

import limits
import pytest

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
    counted, rate = Counters(), limits.parse("2/minute")
    assert [0, 0, 60] == [counted.hit(rate, "a") for _ in range(3)]
    assert 0 == counted.hit(rate, "b")
    clock[0] += 59
    assert 1 == counted.hit(rate, "a")
    clock[0] += 1
    assert 0 == counted.hit(rate, "a")


def test_what_has_expired_is_swept(clock: list[float]) -> None:
    """A source that left is forgotten, so that many sources cannot fill the memory for good."""
    counted, rate = Counters(), limits.parse("1/minute")
    for number in range(100):
        counted.hit(rate, f"source-{number}")
    clock[0] += 61
    counted.hit(rate, "another")
    assert 1 == len(counted._windows)


def test_a_clock_that_is_set_back_keeps_nobody_out(
    clock: list[float], monkeypatch: pytest.MonkeyPatch
) -> None:
    """A control node may begin an hour ahead, until the network has told it the time."""
    limiter, rate, began = Counters(), limits.parse("1/minute"), time.time()
    assert 0 == limiter.hit(rate, "a")
    monkeypatch.setattr(counters.time, "time", lambda: began - 3600)
    clock[0] += 60
    assert 0 == limiter.hit(rate, "a")
