"""The members' tokens against a real Consul, in a cluster that an older release set up."""

import asyncio
import uuid
from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import httpx
import pytest
from pydantic import SecretStr

from clients.cluster.agent_tokens import POLICIES, tokens_of
from clients.cluster.connection import read_status
from clients.cluster.consul import Consul
from fleet.home.settings import Settings
from tests.support.consul import Consul as Server
from tests.unit.cluster.test_cluster import pc

MEMBER, NAMES, TEMPLATES = TOKENS = tokens_of("lab-1", str(uuid.uuid4()))


@pytest.fixture(scope="module")
def server(consul_binary: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    folder = tmp_path_factory.mktemp("tokens")
    started = Server(consul_binary, folder, str(uuid.uuid4()))
    try:
        yield started
    finally:
        started.kill()


@pytest.fixture(scope="module")
def consul(server: Server, tmp_path_factory: pytest.TempPathFactory) -> Consul:
    """A client of a Consul that had only the member's token, without access to keys."""
    home, token = tmp_path_factory.mktemp("home"), SecretStr(server.token or "")
    client = Consul(Settings(home=home, consul_url=server.url, consul_token=token))

    async def upgrade() -> None:
        await client.ensure_policies({MEMBER.policy: {"service_prefix": {"": {"policy": "write"}}}})
        await client.ensure_tokens([MEMBER])
        await client.ensure_policies(POLICIES)
        assert [NAMES, TEMPLATES] == await client.ensure_tokens(TOKENS)
        await client.write("app/colour", "blue")
        await client.write("muster/proof", "written")

    asyncio.run(upgrade())
    return client


def rights(server: Server, secret: str) -> set[str]:
    def ask(method: str, path: str, body: object = None) -> bool:
        url, headers = f"{server.url}/v1/{path}", {"X-Consul-Token": secret}
        answer = httpx.request(method, url, json=body, headers=headers, trust_env=False, timeout=30)
        return answer.is_success and answer.text.strip() != "[]"

    tried = {
        "read services": ask("GET", "health/service/consul"),
        "read keys": ask("GET", "kv/app/colour"),
        "read Muster's keys": ask("GET", "kv/muster/?recurse"),
        "read tokens": ask("GET", "acl/tokens"),
        "write keys": ask("PUT", "kv/app/other", "x"),
        "register": ask("PUT", "agent/service/register", {"Name": "web"}),
    }
    return {right for right, works in tried.items() if works}


@pytest.mark.usefixtures("consul")
def test_each_token_has_the_rights_that_it_needs_and_no_others(server: Server) -> None:
    assert set() == rights(server, "")
    assert {"read services"} == rights(server, NAMES.secret)
    assert {"read services", "read keys"} == rights(server, TEMPLATES.secret)
    assert {"read services", "read keys", "register"} == rights(server, MEMBER.secret)


def test_a_member_that_leaves_loses_all_its_tokens(server: Server, consul: Consul) -> None:
    leaving = tokens_of("lab-2", str(uuid.uuid4()))
    assert leaving == asyncio.run(consul.ensure_tokens([*TOKENS, *leaving]))
    asyncio.run(consul.remove_member("lab-2", leaving))
    assert [set()] * 3 == [rights(server, token.secret) for token in leaving]
    assert rights(server, NAMES.secret)


@pytest.mark.parametrize(("name", "address"), [("test", "127.0.0.9"), ("moved", "127.0.0.1")])
def test_the_leader_is_found_by_name_or_else_by_address(
    consul, tmp_path, monkeypatch, name, address
):
    monkeypatch.setattr(consul, "has_nomad", AsyncMock(return_value=False))
    member = pc(name).model_copy(update={"address": address, "labels": {"cluster": "server"}})
    connected = nullcontext(Mock(consul=consul, leader=asyncio.run(consul.leader())))
    status = asyncio.run(read_status(Settings(home=tmp_path), [member], lambda *_: connected))
    assert [True] == [each.leads for each in status.members]
