"""The hub: publishes the agent's events to all watchers, from any thread.

Each watcher has a bounded queue. A slow watcher loses the oldest events and gets their count. The
newest events are kept, so that a watcher can reconnect and continue.
"""

import asyncio
import threading
from collections import deque
from collections.abc import AsyncIterator, Callable, Collection, Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from typing import Any

from agent_app.records import Signal
from fleet.base.plain_text import storable
from standalone.base.redaction import Redactor

KEPT = 2_000
QUEUED = 500
# A conversation is passed on as said. What machines print is masked before it gets there.
_AS_SAID = frozenset({"turn-start", "delta", "choices", "message"})


class Watcher:
    """One subscriber's event queue, used on its event loop. It starts with the `missed` events;
    `gap` counts dropped ones.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, missed: Sequence[Signal] = ()) -> None:
        self._loop = loop
        self._queue = deque(missed)
        self._room = max(QUEUED, len(missed))
        self._filled = asyncio.Event()
        self.gap = 0

    def offer(self, signal: Signal) -> None:
        """Queue an event for this subscriber; thread-safe."""
        with suppress(RuntimeError):  # its loop is closed: nobody watches any more
            self._loop.call_soon_threadsafe(self._put, signal)

    def _put(self, signal: Signal) -> None:
        if len(self._queue) >= self._room:
            self._queue.popleft()
            self.gap += 1
        self._queue.append(signal)
        self._filled.set()

    async def next(self) -> Signal:
        """Wait for the next event, without a timeout."""
        while not self._queue:
            self._filled.clear()
            await self._filled.wait()
        return self._queue.popleft()

    def taken_gap(self) -> int:
        """Return and reset the number of dropped events."""
        gap, self.gap = self.gap, 0
        return gap

    async def __aiter__(self) -> AsyncIterator[Signal]:
        while True:
            yield await self.next()


class Hub:
    """Publishes events with increasing sequence numbers, redacting all but a conversation."""

    def __init__(self, redact: Callable[[str], str] | None = None) -> None:
        self._redact = redact or Redactor()
        self._lock = threading.Lock()
        self._seq = 0
        self._ring: deque[Signal] = deque(maxlen=KEPT)
        self._watchers: set[Watcher] = set()

    def publish(self, kind: Any, conversation: str, /, **data: Any) -> Signal:
        """Send an event to all subscribers; thread-safe."""
        clean = redacted(data, str if kind in _AS_SAID else self._redact)
        with self._lock:
            self._seq += 1
            signal = Signal(
                seq=self._seq,
                at=datetime.now(UTC),
                kind=kind,
                conversation=conversation,
                data=clean,
            )
            self._ring.append(signal)
            watchers = tuple(self._watchers)
            for watcher in watchers:
                watcher.offer(signal)
        return signal

    @contextmanager
    def watching(self, since: int | None = None) -> Iterator[Watcher]:
        """Subscribe on the running loop; with `since`, first replay events after that sequence
        number.

        If `since` is older than the ring buffer, replay the buffer and count lost events as a gap.
        """
        with self._lock:
            kept = [] if since is None else [one for one in self._ring if one.seq > since]
            watcher = Watcher(asyncio.get_running_loop(), kept)
            if since is not None and since <= self._seq:
                first = kept[0].seq if kept else self._seq + 1
                watcher.gap = max(0, first - since - 1)
            self._watchers.add(watcher)
        try:
            yield watcher
        finally:
            with self._lock:
                self._watchers.discard(watcher)

    def newest(self, kinds: Collection[str], limit: int) -> list[Signal]:
        """Return the most recent events of the given kinds, oldest first."""
        with self._lock:
            found = [signal for signal in self._ring if signal.kind in kinds]
        return found[-limit:]

    @property
    def seq(self) -> int:
        """The sequence number of the newest event."""
        return self._seq


def redacted(value: Any, redact: Callable[[str], str]) -> Any:
    """A copy of a JSON value with every string redacted and free of lone surrogates, which
    cannot be stored or sent. Pure.
    """
    if isinstance(value, str):
        return storable(redact(value))
    if isinstance(value, dict):
        return {_whole(key): redacted(item, redact) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [redacted(item, redact) for item in value]
    return value


def storable_value(value: Any) -> Any:
    """A copy of a JSON value without lone surrogates. Pure."""
    return redacted(value, str)


def _whole(key: Any) -> Any:
    return storable(key) if isinstance(key, str) else key
