"""Live data for `/ws`: clients watch GET routes and are sent each new response.

Each watched path has one poller, shared by all its watchers and stopped with the last of them.
A client is always sent the newest response, so one that stops reading builds up no queue.
"""

import asyncio
import json
import time
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass, field
from typing import NamedTuple

import httpx

from fleet.base.processes.async_tasks import wait_at_most
from fleet.home.keys import KeyRole
from fleet.machines.operations.output import json_visible_to

MAX_PATHS = 32
POLL_SECONDS = 3.0
_MIN_PAUSE_SECONDS = 0.5


class Answer(NamedTuple):
    """Whether a GET succeeded, its JSON body, and the path of its next page."""

    ok: bool
    body: str
    next_page: str | None = None


Read = Callable[[str], Awaitable[Answer]]
"""GETs a path. Never raises."""


def url_of(path: str) -> httpx.URL:
    """The normalised URL that is read for a watched path."""
    return httpx.URL(f"http://localhost{path}")


@dataclass(eq=False)
class _Feed:
    path: str
    subscribers: set[Subscription] = field(default_factory=set)
    outdated: asyncio.Event = field(default_factory=asyncio.Event)
    response: Answer | None = None
    read_at: float = 0.0


class Feeds:
    """The pollers of all watched paths; used on the web server's event loop."""

    def __init__(self, read: Read, seconds: float = POLL_SECONDS) -> None:
        self._read = read
        self._seconds = seconds
        self._feeds: dict[str, tuple[_Feed, asyncio.Task[None]]] = {}
        self._refreshed_for = 0

    @property
    def paths(self) -> set[str]:
        """The paths that are being polled."""
        return set(self._feeds)

    def join(self, path: str, subscriber: Subscription) -> _Feed:
        """Add a subscriber to a path, and start its poller if there is none."""
        if path not in self._feeds:
            feed = _Feed(path)
            self._feeds[path] = feed, asyncio.create_task(self._poll(feed))
        feed, _ = self._feeds[path]
        feed.subscribers.add(subscriber)
        return feed

    def leave(self, path: str, subscriber: Subscription) -> None:
        """Remove a subscriber, and stop the poller if it was the last."""
        feed, poller = self._feeds[path]
        feed.subscribers.discard(subscriber)
        if not feed.subscribers:
            poller.cancel()
            del self._feeds[path]

    def prefetch(self, path: str) -> None:
        """Start to read a path that a client is about to watch."""
        holder = Subscription(self)
        holder.watch([path])
        asyncio.get_running_loop().call_later(self._seconds, holder.watch, ())

    def refresh(self) -> None:
        """Read all watched paths early, because something has changed."""
        for feed, _ in self._feeds.values():
            feed.outdated.set()

    def refresh_for(self, seq: int) -> None:
        """Refresh because of a signal: once, although each client's socket reports it."""
        if seq > self._refreshed_for:
            self._refreshed_for = seq
            self.refresh()

    async def _poll(self, feed: _Feed) -> None:
        while feed.subscribers:
            feed.outdated.clear()
            started = time.monotonic()
            response = await self._read(feed.path)
            if response != feed.response:
                feed.response = response
            feed.read_at = time.monotonic()
            for subscriber in feed.subscribers:
                subscriber.notify(feed.path)
            # A slow source rests at least as long as it worked.
            pause = max(feed.read_at - started, min(_MIN_PAUSE_SECONDS, self._seconds))
            await asyncio.sleep(pause)
            await wait_at_most(feed.outdated, self._seconds - pause)


class Subscription:
    """The paths that one client watches. End it with `watch(())`."""

    def __init__(self, feeds: Feeds, role: KeyRole = KeyRole.VIEWER, *, logs: bool = True) -> None:
        self._feeds = feeds
        self._role, self._logs = role, logs
        self._watched: dict[str, _Feed] = {}
        self._sent: dict[str, object] = {}
        self._pending: dict[str, None] = {}
        self._ready = asyncio.Event()

    def watch(self, paths: Collection[str]) -> None:
        """Replace the set of watched paths."""
        for path in self._watched.keys() - paths:
            del self._watched[path]
            self._sent.pop(path, None)
            self._feeds.leave(path, self)
        for path in paths:
            if path not in self._watched:
                self._watched[path] = self._feeds.join(path, self)
                self.notify(path)

    def notify(self, path: str) -> None:
        """Mark a path as having a new response, and wake `next`."""
        self._pending[path] = None
        self._ready.set()

    async def next(self) -> str:
        """Wait for the next `data` message, which omits data that the client already has."""
        while True:
            while not self._pending:
                self._ready.clear()
                await self._ready.wait()
            path = next(iter(self._pending))
            del self._pending[path]
            feed = self._watched.get(path)
            if feed is None or feed.response is None:
                continue
            ok, body, next_page = feed.response
            age = time.monotonic() - feed.read_at
            head = f'"kind":"data","path":{json.dumps(path)},"age":{age:.3f}'
            if ok and self._sent.get(path) is feed.response:
                return f"{{{head}}}"
            self._sent[path] = feed.response
            if next_page:
                head += f',"next":{json.dumps(next_page)}'
            body = json_visible_to(self._role, body, logs=self._logs)
            # The body is JSON already; splicing it in avoids encoding it once per client.
            return f'{{{head},"{"data" if ok else "problem"}":{body}}}'
