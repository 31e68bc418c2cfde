"""A model hub on the loopback address, with one repository."""

import json
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

REPO = "maker/model"
NEW, OLD = "b" * 40, "a" * 40
PINNED = b"the pinned weights"


class FakeHub(ThreadingHTTPServer):
    """A repository whose only file was replaced once. `faults` are the next statuses by method."""

    def __init__(self, port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.commits = {NEW: b"newer weights", OLD: PINNED}
        self.error_code = ""
        self.files: dict[str, bytes] = {}
        self.faults: dict[str, list[int]] = {}
        self.requests: list[tuple[str, str, str | None]] = []


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        hub = self.server
        assert isinstance(hub, FakeHub)
        if REPO not in self.path:
            self.send_error(404)
            return
        hub.requests.append((self.command, self.path, self.headers["Authorization"]))
        commit = OLD if OLD in self.path else NEW
        if commit not in hub.commits:
            self.send_response(404)
            self.send_header("X-Error-Code", hub.error_code)
            self.end_headers()
            return
        body = hub.files.get(self.path.rpartition("/")[2], hub.commits[commit])
        if self.path.partition("?")[0] == f"/api/models/{REPO}":
            files = [{"rfilename": name, "size": len(data)} for name, data in hub.files.items()]
            body = json.dumps({"id": REPO, "siblings": files}).encode()
        if "/commits/" in self.path:
            rest = {"authors": [], "date": "2026-01-01T00:00:00.000Z", "title": "", "message": ""}
            body = json.dumps([{"id": each, **rest} for each in hub.commits]).encode()
        self.send_response((hub.faults.get(self.command) or [200]).pop(0))
        self.send_header("Retry-After", "1")
        self.send_header("X-Repo-Commit", commit)
        self.send_header("ETag", f'"{sha256(body).hexdigest()}"')
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body if self.command == "GET" else b"")

    def do_HEAD(self) -> None:
        self.do_GET()
