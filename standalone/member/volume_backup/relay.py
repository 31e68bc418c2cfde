"""A REST server for restic on loopback, which passes its requests on to Muster.

It holds some files back in a spool folder:

- locks, so that a killed backup leaves none; Muster's backup lock keeps its prunes away
- snapshots, until one is known to be good
- everything during the pause, which then does not wait for the network
"""

import base64
import hmac
import json
import re
import secrets
import shutil
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from .link import Link

_PATH = re.compile(r"/(config|(data|index|keys|locks|snapshots)/([0-9a-f]{64})?)")
_RESERVED_BYTES = 2**30


class Relay(ThreadingHTTPServer):
    def __init__(self, link: Link, spool: Path) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.link, self.spool, self.login = link, spool, f"muster:{secrets.token_hex(16)}"
        self.is_holding = False
        self.sending_seconds = 0.0
        self.snapshot = ""
        """The id of the snapshot that restic has made last."""
        self._sent, self._sending = set[str](), threading.Lock()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def server_bind(self) -> None:
        self.socket.bind(self.server_address)  # without the base class's slow DNS query

    @property
    def address(self) -> str:
        return f"rest:http://{self.login}@127.0.0.1:{self.socket.getsockname()[1]}/"

    def listing(self, kind: str) -> dict[str, int]:
        held = {file.name: file.stat().st_size for file in self.spool.glob(f"{kind}/*")}
        return json.loads(self.link.ask("list", kind=kind)[1]) | held

    def read(self, name: str, start: int, end: int | None) -> bytes | None:
        if (self.spool / name).exists():
            return (self.spool / name).read_bytes()[start:end]
        answer, body = self.link.ask("read", name=name, start=start, end=end)
        is_cut = end is not None and len(body) < end - start  # restic would retry for 15 minutes
        return body if answer["exists"] and not is_cut else None

    def add(self, name: str, body: bytes) -> None:
        kind, _, digest = name.partition("/")
        if kind == "snapshots":
            self.snapshot = digest
        has_room = kind == "index" or shutil.disk_usage(self.spool).free > _RESERVED_BYTES
        if kind in {"locks", "snapshots"} or (self.is_holding and has_room):
            (self.spool / kind).mkdir(exist_ok=True)
            (self.spool / name).write_bytes(body)
            return
        with self._sending:
            if name not in self._sent:  # restic repeats a request that takes minutes
                began = time.monotonic()
                self.link.ask("add", body, name=name)
                self.sending_seconds += time.monotonic() - began
                self._sent.add(name)

    def discard_held(self) -> None:
        """Forget a pass in a failed pause, with the lock of its killed restic."""
        self.is_holding = False
        for kind in ("index", "data", "locks"):
            shutil.rmtree(self.spool / kind, ignore_errors=True)

    def commit(self) -> None:
        """Send the held data and the last snapshot, each file after those that it refers to."""
        for pattern in ("data/*", "index/*", f"snapshots/{self.snapshot}"):
            for file in self.spool.glob(pattern):
                self.link.ask("add", file.read_bytes(), name=str(file.relative_to(self.spool)))


class _Handler(BaseHTTPRequestHandler):
    def _handle(self) -> None:
        relay, name = self.server, self.path[1:]
        assert isinstance(relay, Relay)  # noqa: S101 - for the type checker
        expected = b"Basic " + base64.b64encode(relay.login.encode())
        given = self.headers.get("Authorization", "").encode()
        if not (hmac.compare_digest(given, expected) and _PATH.fullmatch(self.path)):
            self._answer(403)
        elif self.command == "POST":
            length = int(self.headers["Content-Length"])
            if len(body := self.rfile.read(length)) == length:
                relay.add(name, body)
                self._answer(200)
        elif self.command == "DELETE":
            (relay.spool / name).unlink(missing_ok=True)
            self._answer(200)
        elif name.endswith("/"):
            listed = [{"name": n, "size": size} for n, size in relay.listing(name[:-1]).items()]
            self._answer(200, json.dumps(listed).encode())
        else:
            start, _, last = self.headers.get("Range", "0-").removeprefix("bytes=").partition("-")
            body = relay.read(name, int(start), int(last) + 1 if last else None)
            self._answer(404 if body is None else 206 if last else 200, body or b"")

    do_GET = do_HEAD = do_POST = do_DELETE = _handle  # noqa: N815

    def _answer(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Type", "application/vnd.x.restic.rest.v2")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
        """Log nothing."""
