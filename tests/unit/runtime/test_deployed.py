"""`up` deploys the flows only when that would change something."""

import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest

from fleet.home.settings import Settings
from runtime.up.deployed import is_deployed, note_deployed


@pytest.fixture
def answers(settings: Settings) -> Iterator[dict[str, Any]]:
    """What Prefect's server answers, by path; a test may change it."""
    known: dict[str, Any] = {
        "/api/deployments/filter": [{"id": "d", "name": "run-playbook", "updated": 1}],
        f"/api/work_pools/{settings.work_pool}": {"type": "process", "concurrency_limit": 3},
        "/api/automations/filter": [{"name": "record failures"}],
    }

    class Prefect(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response(200 if self.path in known else 404)
            self.end_headers()
            self.wfile.write(json.dumps(known.get(self.path)).encode())

        def do_POST(self) -> None:
            self.do_GET()

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - its name there
            """Say nothing."""

    with HTTPServer((settings.prefect_host, settings.prefect_port), Prefect) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield known
        server.shutdown()


def test_nothing_new_is_not_deployed_again(settings: Settings, answers: dict[str, Any]):
    """Whatever Prefect notes by itself; but what somebody removed there comes back."""
    assert not is_deployed(settings)
    note_deployed(settings)
    answers["/api/deployments/filter"][0]["updated"] = 2
    assert is_deployed(settings)
    assert not is_deployed(settings.model_copy(update={"max_runs": 7}))
    answers["/api/automations/filter"].clear()
    assert not is_deployed(settings)


def test_a_server_that_does_not_answer_is_deployed_to(settings: Settings, answers: dict[str, Any]):
    """Its refusal is told by the deployment."""
    note_deployed(settings)
    answers.clear()
    assert not is_deployed(settings)
