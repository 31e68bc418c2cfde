"""Messages between Muster and the machine: a line of JSON, then `length` bytes.

After Muster's first message, the machine asks and Muster answers.
"""

import json
import os
import queue
import threading
import time
from collections.abc import Callable
from typing import Any

Message = dict[str, Any]

_MAX_LINE, _MAX_BODY, _PIECE = 2**20, 2**28, 2**18


class Failed(Exception):
    """A failure that Muster reports. `kind` selects its remedy."""

    def __init__(self, text: str, kind: str = "") -> None:
        super().__init__(text)
        self.kind = kind


def send(stream: Any, message: Message, body: bytes = b"") -> None:
    line = json.dumps(message | {"length": len(body)}, ensure_ascii=False)
    stream.write(line.encode(errors="replace") + b"\n")  # a file's name may not be UTF-8
    stream.write(body)
    stream.flush()


def receive(stream: Any, on_bytes: Callable[[], None] = lambda: None) -> tuple[Message, bytes]:
    """Read one message. Raises EOFError, or ValueError if it is malformed."""
    line = stream.readline(_MAX_LINE)
    if not line.endswith(b"\n"):
        raise EOFError
    message = json.loads(line)
    left = message.pop("length", None) if isinstance(message, dict) else None
    if not isinstance(left, int) or not 0 <= left <= _MAX_BODY:
        raise ValueError("a message has no valid length")
    pieces = []
    while left:
        if not (piece := stream.read(min(left, _PIECE))):
            raise EOFError
        pieces.append(piece)
        left -= len(piece)
        on_bytes()
    return message, b"".join(pieces)


class Link:
    """The machine's end. The process exits as soon as Muster's end closes."""

    def __init__(self, incoming: Any, outgoing: Any) -> None:
        self._outgoing, self._turn = outgoing, threading.Lock()
        self._answers: queue.SimpleQueue[tuple[Message, bytes]] = queue.SimpleQueue()
        self.uninterrupted = threading.Lock()
        """While it is held, the process outlives the connection."""
        self._heard_at: float | None = None
        threading.Thread(target=self._listen, args=(incoming,), daemon=True).start()

    def ask(self, what: str, body: bytes = b"", **values: Any) -> tuple[Message, bytes]:
        with self._turn:
            self._heard()
            send(self._outgoing, {"what": what, **values}, body)
            answer = self._answers.get()
            self._heard_at = None
            return answer

    @property
    def silence(self) -> float:
        """For how many seconds an open question has had no sign of an answer."""
        heard_at = self._heard_at
        return time.monotonic() - heard_at if heard_at else 0.0

    def _heard(self) -> None:
        self._heard_at = time.monotonic()

    def _listen(self, incoming: Any) -> None:
        try:
            while True:
                self._answers.put(receive(incoming, self._heard))
        finally:
            with self.uninterrupted:
                os._exit(1)
