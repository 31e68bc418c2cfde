"""Track an expert's time to first token, with a circuit breaker for failures.

Three failures within 30 s open the breaker for 15 s; then one request is let through as a probe,
and its outcome closes the breaker or opens it again. Pure: the clock is injected.
"""

import math
from collections import deque
from collections.abc import Callable
from enum import StrEnum

FAILURES = 3
WINDOW = 30.0
OPEN = 15.0
# The newest of n answers weighs as much as the 2/(n+1) of a moving average over five.
_WEIGHT = 1 / 3


class Seen(StrEnum):
    """The result of an expert's last health check."""

    UNKNOWN = "unknown"
    READY = "ready"
    LOADING = "loading"
    DOWN = "down"


class Breaker(StrEnum):
    CLOSED = "closed"
    OPEN = "open"
    PROBING = "probing"


class Ewma:
    """An exponentially weighted moving average and deviation of durations in seconds."""

    def __init__(self) -> None:
        self.mean: float | None = None
        self.deviation = 0.0

    def add(self, sample: float) -> None:
        if self.mean is None:
            self.mean, self.deviation = sample, sample / 2
            return
        stray = abs(sample - self.mean)
        self.deviation += _WEIGHT * (stray - self.deviation)
        self.mean += _WEIGHT * (sample - self.mean)

    def late(self) -> float | None:
        """The number of seconds after which a response counts as slow; None without samples."""
        return None if self.mean is None else self.mean + 4 * self.deviation


class Health:
    """One expert's health. `clock` is monotonic. Not thread-safe."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._failures: deque[tuple[float, str | None]] = deque(maxlen=FAILURES)
        self._opened: float | None = None
        self._probe: float | None = None
        self.ttft = Ewma()
        self.seen = Seen.UNKNOWN
        self.last_good: float | None = None
        self.last_error: str | None = None

    @property
    def breaker(self) -> Breaker:
        if self._opened is None:
            return Breaker.CLOSED
        return Breaker.PROBING if self._probe_runs() else Breaker.OPEN

    def usable(self) -> bool:
        """Whether the expert is healthy enough to be preferred."""
        if self.seen in {Seen.LOADING, Seen.DOWN}:
            return False
        if self._opened is None:
            return True
        return self._clock() - self._opened >= OPEN and not self._probe_runs()

    def begins(self) -> None:
        """Record a request's start. If the circuit breaker is open, the request is the probe."""
        if self._opened is not None:
            self._probe = self._clock()

    def answered(self, ttft: float | None = None) -> None:
        """Record a success, with the seconds to the first token if measured."""
        self._failures.clear()
        self._opened = self._probe = None
        self.last_good, self.last_error = self._clock(), None
        self.seen = Seen.READY
        if ttft is not None:
            self.ttft.add(ttft)

    def failed(self, error: str, about: str | None = None) -> None:
        """Record a failure. Failures `about` the same conversation count once, because the
        conversation may be their cause.
        """
        now = self._clock()
        self.last_error = error
        if about is None or all(about != other for _, other in self._failures):
            self._failures.append((now, about))
        probed = self._opened is not None
        recent = [at for at, _ in self._failures if now - at <= WINDOW]
        if probed or len(recent) >= FAILURES:
            self._opened, self._probe = now, None

    def released(self) -> None:
        """Record that a request was cancelled because it was no longer needed."""
        self._probe = None

    def looked(self, seen: Seen) -> bool:
        """Record a health check result; return whether the expert's state changed.

        An expert that comes back after it was down or loading is used again at once.
        """
        news = seen != self.seen
        if seen is Seen.READY:
            self.last_good = self._clock()
            if self.seen in {Seen.DOWN, Seen.LOADING}:
                self._failures.clear()
                self._opened = self._probe = None
        self.seen = seen
        return news

    def unhealthy_for(self) -> float:
        """The seconds since the server last responded well: 0 if it does now, infinite if never."""
        if self.seen in {Seen.READY, Seen.LOADING}:
            return 0.0
        return math.inf if self.last_good is None else self._clock() - self.last_good

    def alive_within(self, seconds: float) -> bool:
        """Whether the expert was healthy within the last `seconds`."""
        return self.last_good is not None and self._clock() - self.last_good <= seconds

    def _probe_runs(self) -> bool:
        # A probe that never reported is not waited for longer than the breaker stays open.
        return self._probe is not None and self._clock() - self._probe < OPEN
