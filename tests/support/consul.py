"""A real Consul agent on loopback."""

import json
import subprocess
from pathlib import Path
from typing import Any

import httpx

from tests.conftest import free_port
from tests.support.waiting import wait_for

# An agent that started before there was a leader registers its services in the catalog only after
# 15 to 30 s.
CATALOG_SECONDS = 90.0


class Consul:
    """A Consul server on loopback, which can be killed and started again with its data."""

    def __init__(
        self,
        binary: Path,
        folder: Path,
        token: str | None = None,
        settings: dict[str, Any] | None = None,
    ) -> None:
        self._ports = [free_port() for _ in range(4)]
        self.url = f"http://127.0.0.1:{self._ports[0]}"
        self.rpc_port, self._settings = self._ports[1], settings or {}
        self.token = token
        self._folder = folder
        self._command = self._arguments(binary)
        self._process: subprocess.Popen[bytes] | None = None
        self.start()

    def _arguments(self, binary: Path) -> list[str]:
        self._folder.mkdir(exist_ok=True)
        http, server, lan, wan = self._ports
        config: dict[str, Any] = {
            "server": True,
            "bootstrap": True,
            "bind_addr": "127.0.0.1",
            "client_addr": "127.0.0.1",
            "data_dir": str(self._folder / "data"),
            "node_name": "test",
            "log_level": "warn",
            "performance": {"raft_multiplier": 1},
            "ports": {"http": http, "server": server, "serf_lan": lan, "serf_wan": wan, "dns": -1},
        }
        if self.token:
            config["acl"] = {
                "enabled": True,
                "default_policy": "deny",
                "tokens": {"master": self.token, "agent": self.token},
            }
        path = self._folder / "consul.json"
        path.write_text(json.dumps(config | self._settings))
        return [str(binary), "agent", f"-config-file={path}"]

    def start(self) -> None:
        """Start the server and wait until it has a leader and knows its token."""
        with (self._folder / "consul.log").open("ab") as log:
            self._process = subprocess.Popen(self._command, stdout=log, stderr=log)
        wait_for("Consul to have a leader and to know its token", self._is_ready)

    def kill(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait(10)

    def put(self, path: str, body: dict[str, Any] | None = None) -> None:
        """Change something through the agent's API, such as `service/register`."""
        answer = httpx.put(
            f"{self.url}/v1/agent/{path}",
            json=body,
            trust_env=False,
            timeout=10,
            headers=self._headers,
        )
        assert 200 == answer.status_code, answer.text

    def register(self, name: str, port: int, *tags: str, **meta: str) -> None:
        """Register an expert whose check passes, and wait until the catalog has it."""
        check = {"CheckID": f"check-{name}", "TTL": "10m", "Status": "passing"}
        service = {
            "ID": name,
            "Name": "expert",
            "Address": "127.0.0.1",
            "Port": port,
            "Tags": list(tags),
            "Meta": meta,
            "Check": check,
        }
        self.put("service/register", service)
        # A check that Consul had before it was killed stays critical until it is renewed.
        self.put(f"check/pass/check-{name}")
        wait_for(f"Consul's catalog to have {name}", lambda: self._passes(name), CATALOG_SECONDS)

    @property
    def _headers(self) -> dict[str, str]:
        return {"X-Consul-Token": self.token} if self.token else {}

    def _get(self, path: str) -> httpx.Response:
        return httpx.get(f"{self.url}/v1/{path}", trust_env=False, timeout=5, headers=self._headers)

    def _passes(self, name: str) -> bool:
        answer = self._get("health/service/expert?passing")
        return answer.is_success and any(name == one["Service"]["ID"] for one in answer.json())

    def _is_ready(self) -> bool:
        assert self._process is not None
        assert self._process.poll() is None, (self._folder / "consul.log").read_text()[-2000:]
        try:
            # The new leader makes the tokens, so they come after it.
            return len(self._get("status/leader").text) > 4 and (
                self.token is None or self._get("acl/token/self").is_success
            )
        except httpx.TransportError:
            return False
