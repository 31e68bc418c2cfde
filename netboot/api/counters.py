"""In-memory counters for rate limits. Not thread-safe: use them only on the event loop's thread.

The in-memory storage of the `limits` library starts a clean-up thread every few milliseconds, and
each start blocks the event loop. Times come from the monotonic clock: if the system clock were set
back, blocked clients would stay blocked until it caught up.
"""

import time
from dataclasses import dataclass

from limits import RateLimitItem

_SWEEP_SECONDS = 10.0


@dataclass(slots=True)
class _Window:
    count: int
    expires_at: float


class Counters:
    """Counts requests in fixed windows; drops expired windows while counting."""

    def __init__(self) -> None:
        self._windows: dict[str, _Window] = {}
        self._swept_at = time.monotonic()

    def hit(self, rate: RateLimitItem, *names: str) -> float:
        """Count a request; return the seconds until `rate` allows one, or 0 if it does now."""
        now, key = time.monotonic(), rate.key_for(*names)
        if now - self._swept_at > _SWEEP_SECONDS:
            self._sweep(now)
        window = self._windows.get(key)
        if window is None or window.expires_at <= now:
            window = self._windows[key] = _Window(0, now + rate.get_expiry())
        window.count += 1
        return 0 if window.count <= rate.amount else window.expires_at - now

    def _sweep(self, now: float) -> None:
        self._swept_at = now
        self._windows = {key: w for key, w in self._windows.items() if w.expires_at > now}
