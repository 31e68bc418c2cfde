"""A real Prefect server with our deployments; the worker's part is played over its REST API."""

import json
import os
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx

from clients.prefect.access import PrefectAuth
from clients.prefect.environment import prefect_environment
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.flows import stage_environment

START_SECONDS = 180.0
WIPE_SCHEMA = {
    "type": "object",
    "title": "Parameters",
    "properties": {
        "machine": {"type": "string", "position": 0, "title": "machine"},
        "how": {"$ref": "#/definitions/How", "position": 1},
        "more": {"$ref": "http://127.0.0.1:1/schema.json"},
    },
    "required": ["machine"],
    "definitions": {"How": {"enum": ["quick", "slow"], "type": "string"}},
}


@dataclass
class PrefectStage:
    """The server, and a worker's doings by hand."""

    settings: Settings
    environment: dict[str, str]
    server: subprocess.Popen[bytes] | None = field(default=None)

    def start(self) -> None:
        """Start the server, again after `stop` with what it had."""
        log = (self.settings.home / "server.log").open("ab")
        with log:
            self.server = subprocess.Popen(
                [sys.executable, "-m", "runtime.prefect.server"],
                cwd=PRODUCT,
                env=self.environment,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        deadline = time.monotonic() + START_SECONDS
        while not self._healthy():
            assert self.server.poll() is None, "Prefect's server ended while it started"
            assert time.monotonic() < deadline, f"Prefect did not answer in {START_SECONDS} s"
            time.sleep(0.1)

    def stop(self) -> None:
        """End the server; its database stays."""
        if self.server is None:
            return
        self.server.terminate()
        try:
            self.server.wait(20)
        except subprocess.TimeoutExpired:
            self.server.kill()
            self.server.wait()
        self.server = None

    def deploy(self) -> None:
        """Our own deployments, and one that destroys."""
        subprocess.run(
            [sys.executable, "-m", "flows.runtime.register"],
            env=self.environment,
            cwd=PRODUCT,
            check=True,
        )
        flow = self.api("POST", "/flows/", {"name": "wipe-machine"})
        self.api(
            "POST",
            "/deployments/",
            {
                "name": "wipe-machine",
                "flow_id": flow["id"],
                "tags": ["agent:destructive"],
                "parameter_openapi_schema": WIPE_SCHEMA,
                "description": "Wipe it.",
            },
        )

    def api(self, method: str, path: str, body: Any = None) -> Any:
        """Ask Prefect's API directly, again while its SQLite is busy."""
        deadline = time.monotonic() + 60
        while True:
            answer = httpx.request(
                method,
                f"{self.settings.prefect_url}/api{path}",
                json=body,
                auth=PrefectAuth(self.settings),
                trust_env=False,
                timeout=30,
            )
            if answer.status_code != httpx.codes.SERVICE_UNAVAILABLE:
                answer.raise_for_status()
                return answer.json() if answer.content else None
            assert time.monotonic() < deadline, f"Prefect was busy for 60 s: {method} {path}"
            time.sleep(0.1)

    def runs(self, **wanted: Any) -> list[dict[str, Any]]:
        """The runs that fit a filter, newest first."""
        body = {"flow_runs": wanted, "sort": "EXPECTED_START_TIME_DESC"}
        return self.api("POST", "/flow_runs/filter", body)

    def run(self, run_id: str) -> dict[str, Any]:
        return self.api("GET", f"/flow_runs/{run_id}")

    def set_state(self, run_id: str, kind: str, message: str = "") -> None:
        """What a worker would report."""
        state = {"type": kind, "name": kind.capitalize(), "message": message}
        self.api("POST", f"/flow_runs/{run_id}/set_state", {"state": state, "force": True})

    def show(self, run_id: str, key: str, text: str, description: str) -> None:
        """A markdown artifact of a run."""
        self.api(
            "POST",
            "/artifacts/",
            {
                "key": key,
                "type": "markdown",
                "data": text,
                "description": description,
                "flow_run_id": run_id,
            },
        )

    def progress(self, run_id: str, percent: float) -> None:
        """A progress artifact of a run."""
        self.api(
            "POST", "/artifacts/", {"type": "progress", "data": percent, "flow_run_id": run_id}
        )

    def log(self, run_id: str, *lines: str) -> None:
        """Lines in a run's log."""
        now = datetime.now(UTC).isoformat()
        body = [
            {"name": "flow", "level": 20, "message": line, "flow_run_id": run_id, "timestamp": now}
            for line in lines
        ]
        self.api("POST", "/logs/", body)

    def _healthy(self) -> bool:
        try:
            url = f"{self.settings.prefect_url}/api/health"
            return httpx.get(url, trust_env=False, timeout=5).is_success
        except httpx.TransportError:
            return False


@contextmanager
def prefect_stage(port: int) -> Iterator[PrefectStage]:
    """A server on `port` with a home of its own, deployed to."""
    with tempfile.TemporaryDirectory(prefix="muster-agent-") as home:
        settings = Settings(home=Path(home), prefect_port=port)
        environment = os.environ | stage_environment(settings) | prefect_environment(settings)
        stage = PrefectStage(settings, environment)
        try:
            stage.start()
            stage.deploy()
            yield stage
        finally:
            stage.stop()


def entry_of(run_id: str, reason: str) -> str:
    """An entry of TODO.md as the flows' hooks write it."""
    mark = f"run={run_id} attempt=1 flow=run-playbook machine=lab-1"
    return (
        f"- [ ] 2026-11-24 10:00:00Z · lab-1 · Install packages: {reason}\n"
        f"  - run: <http://x> (attempt 1)\n  <!-- muster: {mark} -->\n"
    )


def unique(name: str) -> str:
    return f"{name}-{uuid.uuid4().hex[:6]}"


def as_text(value: Any) -> str:
    return json.dumps(value, default=str)
