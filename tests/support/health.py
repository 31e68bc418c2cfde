"""A local receiver of notifications, and configured machines for health tests."""

import json
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer

from fleet.machines.records import Machine
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import MachineRow

URL_SECRET = "made-up-topic-4711"


class Receiver(HTTPServer):
    """A webhook on loopback. It keeps the messages that it answers with `status` 200."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"json://127.0.0.1:{self.server_port}/{URL_SECRET}"
        self.messages: list[str] = []
        self.titles: list[str] = []
        self.status = 200
        self.accepts: Callable[[str], bool] = lambda message: True

    @property
    def headlines(self) -> list[str]:
        """The first line of each message, which leaves out the remedy."""
        return [each.splitlines()[0] for each in self.messages]


class _Handler(BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        status = self.server.status if self.server.accepts(body["message"]) else 400
        if status == 200:
            self.server.titles.append(body["title"])
            self.server.messages.append(body["message"])
        self.send_response(status)
        self.end_headers()

    def do_GET(self) -> None:
        self.server.messages.append(self.path)
        self.send_response(self.server.status)
        self.end_headers()

    def log_message(self, *arguments: object) -> None:
        pass


@contextmanager
def receiving() -> Iterator[Receiver]:
    with Receiver() as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


def add_ready(registry: Registry, name: str, **columns: object) -> Machine:
    """Add a machine that is ready."""
    times = dict.fromkeys(("created_at", "updated_at", "ready_at"), datetime.now(UTC))
    with registry.write() as session:
        session.add(row := MachineRow(name=name, state="ready", **times, **columns))
        session.flush()
        return Machine.model_validate(row)
