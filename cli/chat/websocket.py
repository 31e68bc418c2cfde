"""A blocking WebSocket client that is safe over TLS.

`websockets.sync` reads and writes one TLS connection from two threads, and now and then loses its
handshake when TLS 1.3 session tickets arrive. Here one event loop does both.
"""

import asyncio
import threading
from collections.abc import Awaitable
from functools import cache
from typing import Any

from websockets.asyncio.client import connect


class _WithoutRedirects(connect):
    def process_redirect(self, exc: Exception) -> Exception:
        return exc


class WebSocket:
    """An open connection. Options and exceptions are those of `websockets.asyncio.client`."""

    def __init__(self, url: str, **options: Any) -> None:
        self._connection = _wait(_WithoutRedirects(url, proxy=None, **options))

    def send(self, text: str) -> None:
        _wait(self._connection.send(text))

    def recv(self, timeout: float | None = None) -> str | bytes:
        return _wait(self._connection.recv(), timeout)

    def close(self) -> None:
        _wait(self._connection.close())


def _wait[T](work: Awaitable[T], seconds: float | None = None) -> T:
    return asyncio.run_coroutine_threadsafe(asyncio.wait_for(work, seconds), _loop()).result()


@cache
def _loop() -> asyncio.AbstractEventLoop:
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, name="websocket", daemon=True).start()
    return loop
