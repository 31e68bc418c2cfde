"""A notification service on loopback, for Apprise's `json://`."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from tests.support.waiting import wait_for


class Webhook(ThreadingHTTPServer):
    """It refuses as many messages as it has `failures` left, and each with the `refused` words."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.got: list[str] = []
        self.failures = 0
        self.refused: str | None = None
        self.address = f"json://127.0.0.1:{self.server_port}/a-secret-topic"

    def receives(self, text: str) -> None:
        wait_for(f"the notification {text}", lambda: any(text in each for each in self.got))


class _Handler(BaseHTTPRequestHandler):
    server: Any

    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["message"]
        self.server.failures -= (fails := self.server.failures > 0)
        fails |= bool(self.server.refused and self.server.refused in message)
        self.server.got += [] if fails else [message]
        self.send_response(503 if fails else 200)
        self.end_headers()

    def log_message(self, *_: Any, **__: Any) -> None:
        pass


@contextmanager
def webhook() -> Iterator[Webhook]:
    with Webhook() as server:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
