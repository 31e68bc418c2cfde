"""Poll with a timeout. It needs only the standard library, so the updater can use it too.

A slow host may need minutes for what takes seconds on a fast one, so the timeout can restart
whenever the awaited process makes progress.
"""

import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import TypeVar

from standalone.base.errors import DeadlineExceeded, MusterError

T = TypeVar("T")

_PAUSE_SECONDS = 0.05
# An idle server uses less CPU time than this share of the timeout.
_IDLE_SHARE = 0.005
# A server that hangs may still use CPU time for timers, so the whole wait is limited to this many
# timeouts.
_MOST_TIMEOUTS = 30
# Do not check more often, because reading all processes is slow on a slow host.
_LOOK_SECONDS = 1.0


@dataclass(frozen=True)
class Activity:
    """Signs of progress: a process's CPU seconds, and the total size of the files it writes."""

    cpu: float = 0.0
    written: int = 0

    def has_moved(self, earlier: "Activity", idle: float) -> bool:
        """Whether there is progress since `earlier`: output, or more than `idle` CPU seconds."""
        return self.written != earlier.written or abs(self.cpu - earlier.cpu) > idle


class StallTimeout:
    """A timeout that expires after `timeout` seconds without progress."""

    def __init__(
        self,
        look: Callable[[], Activity],
        *,
        timeout: float,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self.timeout = timeout
        self._look, self._clock = look, clock
        self._began = self._looked = self._moved = clock()
        self._seen = self._signs = look()

    @property
    def cpu(self) -> float:
        """The process's CPU seconds at the last check."""
        return self._signs.cpu

    def is_over(self) -> bool:
        """Whether the process has stalled for the timeout, or the overall time limit has passed."""
        now = self._clock()
        if now - self._looked >= min(_LOOK_SECONDS, self.timeout / 4):
            self._looked, self._signs = now, self._look()
            if self._signs.has_moved(self._seen, self.timeout * _IDLE_SHARE):
                self._moved, self._seen = now, self._signs
        is_still = now - self._moved > self.timeout
        return is_still or now - self._began > self.timeout * _MOST_TIMEOUTS


def attempts(
    timeout: float, *, pause: float = _PAUSE_SECONDS, look: Callable[[], Activity] = Activity
) -> Iterator[None]:
    """Yield at once, and then until the timeout, at intervals that grow to `pause` seconds.

    The timeout restarts whenever `look` shows progress.
    """
    patience, interval = StallTimeout(look, timeout=timeout), pause / 8
    yield
    while not patience.is_over():
        time.sleep(interval)
        interval = min(2 * interval, pause)
        yield


def wait_until(
    condition: Callable[[], T | None],
    *,
    timeout: float,
    what: str = "",
    problem: str = "",
    remedy: str = "",
    ignore: tuple[type[MusterError], ...] = (),
    pause: float = _PAUSE_SECONDS,
    look: Callable[[], Activity] = Activity,
) -> T:
    """Return the first true result of `condition`. Errors in `ignore` count as "not yet".

    Raises DeadlineExceeded, which states the `problem`, or else `what` it waited for.
    """
    cause = ""
    for _ in attempts(timeout, pause=pause, look=look):
        try:
            if found := condition():
                return found
            cause = ""
        except ignore as error:
            cause = f" {error.detail}"
    waited = f"{timeout:.0f} s"
    text = f"{problem} after {waited}" if problem else f"Waited {waited} for {what}"
    raise DeadlineExceeded(f"{text}.{cause}", remedy=remedy)
