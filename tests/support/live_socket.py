"""A client of the agent's `/ws`."""

import json
import time
from collections.abc import Callable
from typing import Any

from websockets.sync.client import ClientConnection, connect

_SECONDS = 120


def open_socket(url: str, key: str | None, path: str = "/ws") -> ClientConnection:
    """Connect to the agent at `url` with a key, or without one."""
    headers = {"Authorization": f"Bearer {key}"} if key else {}
    address = url.replace("http", "ws", 1) + path
    return connect(
        address, additional_headers=headers, proxy=None, open_timeout=_SECONDS, max_queue=None
    )


def receive_until(socket: ClientConnection, is_last: Callable[[Any], object]) -> list[Any]:
    """All messages up to and including the first that matches."""
    deadline, messages = time.monotonic() + _SECONDS, []
    while not messages or not is_last(messages[-1]):
        messages.append(json.loads(socket.recv(deadline - time.monotonic())))
    return messages


def request(socket: ClientConnection, **message: Any) -> Any:
    """Send a message and return its reply."""
    socket.send(json.dumps(message))
    return receive_until(socket, lambda each: each["kind"] == "reply")[-1]


def watch(socket: ClientConnection, *paths: str) -> dict[str, Any]:
    """Watch these paths and return the first `data` message of each."""
    socket.send(json.dumps({"type": "watch", "paths": paths}))
    first: dict[str, Any] = {}
    while len(first) < len(paths):
        message = receive_until(socket, lambda each: each["kind"] == "data")[-1]
        first.setdefault(message["path"], message)
    return first
