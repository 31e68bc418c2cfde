"""In-memory counters for rate limits. Not thread-safe: use them only on the event loop's thread.

The in-memory storage of the `limits` library starts a clean-up thread every few milliseconds, and
each start blocks the event loop. Times come from the monotonic clock: if the system clock were set
back, blocked clients would stay blocked until it caught up.
"""

import time
from dataclasses import dataclass

from limits.storage import Storage

_SWEEP_SECONDS = 10.0


@dataclass(slots=True)
class _Window:
    count: int
    expires_at: float


class Counters(Storage):
    """Fixed-window storage for the `limits` library; drops expired windows while counting."""

    STORAGE_SCHEME = None

    def __init__(self) -> None:
        super().__init__()
        self._windows: dict[str, _Window] = {}
        self._swept_at = time.monotonic()

    @property
    def base_exceptions(self) -> type[Exception]:
        return ValueError

    def incr(self, key: str, expiry: int, amount: int = 1) -> int:
        """Add `amount` to the window of `key`, which lasts `expiry` seconds; returns the total."""
        now = time.monotonic()
        if now - self._swept_at > _SWEEP_SECONDS:
            self._sweep(now)
        window = self._windows.get(key)
        if window is None or window.expires_at <= now:
            window = self._windows[key] = _Window(0, now + expiry)
        window.count += amount
        return window.count

    def get(self, key: str) -> int:
        """Return the count for `key` in the current rate-limit window."""
        window = self._windows.get(key)
        return 0 if window is None or window.expires_at <= time.monotonic() else window.count

    def get_expiry(self, key: str) -> float:
        """When the current window ends, by the monotonic clock; now if there is none."""
        window = self._windows.get(key)
        return time.monotonic() if window is None else window.expires_at

    def check(self) -> bool:
        return True

    def reset(self) -> int:
        """Remove all windows; returns how many there were."""
        number = len(self._windows)
        self._windows.clear()
        return number

    def clear(self, key: str) -> None:
        self._windows.pop(key, None)

    def _sweep(self, now: float) -> None:
        self._swept_at = now
        self._windows = {key: w for key, w in self._windows.items() if w.expires_at > now}
