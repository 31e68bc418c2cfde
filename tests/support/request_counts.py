"""Count the requests that reach Muster's API and Prefect."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
from prometheus_client.parser import text_string_to_metric_families

from fleet.home.settings import Settings


def api_requests(settings: Settings) -> int:
    """How many requests the API has answered, by its own metrics and apart from those for them."""
    text = httpx.get(f"{settings.api_url}/metrics", trust_env=False, timeout=120).text
    return sum(
        int(sample.value)
        for family in text_string_to_metric_families(text)
        for sample in family.samples
        if sample.name == "muster_http_requests_total" and sample.labels["route"] != "/metrics"
    )


@contextmanager
def empty_service(port: int) -> Iterator[list[str]]:
    """Stand in for a Prefect or Nomad that has nothing. Yields the paths that it was asked for."""
    asked: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            asked.append(self.path)
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", "2")
            self.end_headers()
            self.wfile.write(b"[]")

        def do_POST(self) -> None:
            self.do_GET()

        def log_message(self, format: str, *args: object) -> None: ...  # noqa: A002

    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield asked
        finally:
            server.shutdown()
