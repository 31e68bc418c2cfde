"""Consul's health checks as a tool, on a real Consul agent."""

import asyncio
from collections.abc import Callable
from pathlib import Path

import httpx
import pytest

from agent_app.tools.machines.registry import RegistryTools
from clients.cluster.consul import Consul
from clients.errors import ServiceUnreachable
from clients.muster_api import MusterApi
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.agent_gate import ME, open_room
from tests.support.waiting import wait_for


async def told(home: Path, url: str, *, whole: bool) -> tuple[str, bool]:
    """What the tool says, and whether it is marked as foreign."""
    settings = Settings(home=home, consul_url=url)
    consul, api = Consul(settings), MusterApi(settings)
    try:
        tools = RegistryTools(api, settings, consul=consul).tools()
        async with open_room(home, tools) as room:
            result = await room.gate.call("consul_health", {"all": whole}, ME)
        return result.text, result.untrusted
    finally:
        await api.close()


def test_the_checks_of_a_real_consul_are_told(tmp_path: Path, make_consul: Callable) -> None:
    """Counted by status; all of them on request; what Consul shows is foreign text."""
    consul = make_consul()
    url = f"{consul.url}/v1/health/state/any"
    # It comes a moment after the leader.
    wait_for("its own check", lambda: "serfHealth" in httpx.get(url, trust_env=False).text)
    text, untrusted = asyncio.run(told(tmp_path / "home", consul.url, whole=True))
    assert untrusted
    assert "passing" in text.splitlines()[0]
    assert "Serf Health Status: passing" in text


def test_a_consul_that_is_away_is_named(tmp_path: Path) -> None:
    """A refused connection is Unreachable, with the address."""
    url = f"http://127.0.0.1:{free_port()}"
    with pytest.raises(ServiceUnreachable, match="Consul is unreachable at"):
        asyncio.run(told(tmp_path / "home", url, whole=False))
