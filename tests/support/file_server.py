"""An HTTP server on loopback that gives one file, with the faults that a test asks for."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


@dataclass
class FileServer:
    """`content` is what it gives at any path.

    `cuts` says after how many bytes each of the next answers ends; `refusals` are statuses that
    come first; `length` is what it claims instead of the true one; `tells_length=False` omits it;
    `ranges=False` makes it ignore ranges; each answer stops in its middle until `go_on` is set.
    `asked` are the `Range` headers that came, in order.
    """

    content: bytes
    cuts: list[int] = field(default_factory=list)
    refusals: list[int] = field(default_factory=list)
    length: int | None = None
    tells_length: bool = True
    ranges: bool = True
    asked: list[str | None] = field(default_factory=list)
    url: str = ""
    go_on: threading.Event = field(default_factory=threading.Event)

    def __post_init__(self) -> None:
        self.go_on.set()

    def answer(self, request: BaseHTTPRequestHandler) -> None:
        """One answer, with the next faults."""
        wanted = request.headers.get("Range")
        self.asked.append(wanted)
        if self.refusals:
            request.send_error(self.refusals.pop(0))
            return
        total = len(self.content) if self.length is None else self.length
        start = int(wanted.removeprefix("bytes=").rstrip("-")) if wanted and self.ranges else 0
        if start >= total:
            request.send_error(416)
            return
        request.send_response(206 if start else 200)
        if self.tells_length:
            request.send_header("Content-Length", str(total - start))
        if start:
            request.send_header("Content-Range", f"bytes {start}-{total - 1}/{total}")
        request.end_headers()
        end = min(total, start + self.cuts.pop(0)) if self.cuts else total
        middle = (start + end) // 2
        request.wfile.write(self.content[start:middle])
        request.wfile.flush()
        self.go_on.wait(300)
        request.wfile.write(self.content[middle:end])


@contextmanager
def serving(server: FileServer) -> Iterator[FileServer]:
    """Give the file at `server.url` until the end."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            server.answer(self)

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002
            return

    listener = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.url = f"http://127.0.0.1:{listener.server_port}/model.gguf"
    thread = threading.Thread(target=listener.serve_forever, args=(0.02,), daemon=True)
    thread.start()
    try:
        yield server
    finally:
        server.go_on.set()
        listener.shutdown()
        listener.server_close()
        thread.join(10)
