"""A real Home Assistant with demonstration devices. Use it within `only_loopback`."""

import json
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx

from standalone.base.product import PRODUCT


@dataclass(frozen=True)
class DemoHouse:
    process: subprocess.Popen[str]
    url: str
    token: str
    users_token: str

    def state(self, entity: str) -> dict[str, Any]:
        found = self._ask("GET", f"states/{entity}")
        return {"state": found["state"], **found["attributes"]}

    def states(self) -> dict[str, Any]:
        """The state and attributes of all that an order can change."""
        return {
            each["entity_id"]: (each["state"], each["attributes"])
            for each in self._ask("GET", "states")
            if not each["entity_id"].startswith(("conversation.", "weather."))
        }

    @contextmanager
    def hanging(self) -> Iterator[None]:
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)

    def _ask(self, method: str, path: str, **more: Any) -> Any:
        headers, url = {"Authorization": f"Bearer {self.token}"}, f"{self.url}/api/{path}"
        answer = httpx.request(method, url, headers=headers, trust_env=False, timeout=60, **more)
        return answer.raise_for_status().json()


@contextmanager
def demo_house(python: Path, folder: Path) -> Iterator[DemoHouse]:
    command, pipe = [python, "-I", PRODUCT / "tests/support/demo_house_server.py"], subprocess.PIPE
    with subprocess.Popen(command, cwd=folder, env={}, stdin=pipe, stdout=pipe, text=True) as run:
        try:
            port, *tokens = json.loads(run.stdout.readline())
            yield DemoHouse(run, f"http://127.0.0.1:{port}", *tokens)
        finally:
            run.kill()
