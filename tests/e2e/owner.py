"""The owner of the machines, who talks to the agent over its API."""

import asyncio
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import httpx
import httpx2
from mcp.client.client import Client
from mcp.client.streamable_http import streamable_http_client
from mcp_types import CallToolResult

from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.muster_up import Stand, wait_until

PREVIEW_SECONDS = 400.0


class Owner:
    """One conversation, with the key that `up` made."""

    def __init__(self, settings: Settings, conversation: str) -> None:
        self.conversation = conversation
        key = settings.chat_key_file.read_text().strip()
        self.http = httpx.Client(
            base_url=settings.agent_url,
            headers={"Authorization": f"Bearer {key}", "Accept": "application/json"},
            timeout=60,
            trust_env=False,
        )

    def says(self, text: str) -> dict[str, Any]:
        body = {"text": text, "conversation": self.conversation}
        answer = self.http.post("/api/chat", json=body)
        assert 200 == answer.status_code, answer.text
        return answer.json()

    def calls(self, tool: str, **arguments: Any) -> dict[str, Any]:
        """A tool's answer to an MCP client that has the same key."""
        key, url = self.http.headers["Authorization"], self.http.base_url.join("/mcp")

        async def call() -> CallToolResult:
            async with (
                httpx2.AsyncClient(
                    headers={"Authorization": key}, trust_env=False, timeout=60
                ) as http,
                Client(streamable_http_client(str(url), http_client=http)) as client,
            ):
                return await client.call_tool(tool, arguments)

        return asyncio.run(asyncio.wait_for(call(), 60)).model_dump(mode="json")

    def approval(self, approval_id: str) -> dict[str, Any]:
        return self.http.get(f"/api/approvals/{approval_id}").json()

    def asked(self, said: dict[str, Any]) -> dict[str, Any]:
        """The approval that a turn asked for, once its preview is there."""
        approval_id = said["meta"]["approval"]
        wait_until(lambda: self.approval(approval_id)["prepared"], "the preview", PREVIEW_SECONDS)
        return self.approval(approval_id)

    def notices(self) -> list[str]:
        path = f"/api/conversations/{self.conversation}/messages"
        return [m["text"] for m in self.http.get(path).json() if m["role"] == "notice"]

    def is_told(self, words: str, seconds: float) -> str:
        """The first notice that holds the words, waited for."""
        wait_until(
            lambda: any(words in notice for notice in self.notices()),
            f"a notice of {words!r}",
            seconds,
            lambda: "\n".join(self.notices()),
        )
        return next(notice for notice in self.notices() if words in notice)

    def close(self) -> None:
        self.http.close()


@contextmanager
def agent_beside(stand: Stand, **changes: Any) -> Iterator[Owner]:
    """A second agent of the same machines, with a memory of its own and other settings."""
    (first,) = stand.find("agent_app.app")
    settings = stand.settings
    home, port = settings.home / "second", free_port()
    home.mkdir()
    for shared in (settings.home / "keys", settings.known_hosts_dir):
        (home / shared.name).symlink_to(shared)
    changed = Settings(**(settings.model_dump() | changes | {"home": home, "agent_port": port}))
    # Of the first one's environment: the digests of the keys.
    digests = {"MUSTER_AGENT_KEYS": first.environ()["MUSTER_AGENT_KEYS"]}
    environment = first.environ() | changed.to_environment() | digests
    command, log = [sys.executable, "-m", "agent_app.app"], (home / "agent.log").open("wb")
    with (
        log,
        subprocess.Popen(
            command, cwd=PRODUCT, env=environment, stdout=log, stderr=subprocess.STDOUT
        ) as process,
    ):
        owner = Owner(changed, "main")
        try:
            log_of = (home / "agent.log").read_text
            wait_until(lambda: answers(changed), "the second agent", 300, log_of)
            yield owner
        finally:
            owner.close()
            process.terminate()
            process.wait(30)


def answers(settings: Settings) -> bool:
    """Whether an agent with these settings is there."""
    try:
        url = f"{settings.agent_url}/healthz"
        return httpx.get(url, trust_env=False, timeout=2).is_success
    except httpx.HTTPError:
        return False
