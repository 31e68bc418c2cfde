"""The cleanup of stale services against a real Consul, with a member's tokens."""

import asyncio
import runpy
import uuid
from collections.abc import Iterator
from http.client import HTTPException

import httpx
import pytest
from pydantic import SecretStr

from clients.cluster.agent_tokens import POLICIES, tokens_of
from clients.cluster.consul import Consul
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.consul import Consul as Server
from tests.support.waiting import wait_for

prune = runpy.run_path(str(PRODUCT / "roles/consul/files/prune_catalog.py"))["prune"]

MANAGEMENT = str(uuid.uuid4())
MEMBER, NAMES, _ = TOKENS = tokens_of("test", str(uuid.uuid4()))


@pytest.fixture(scope="module")
def api(consul_binary, tmp_path_factory) -> Iterator[httpx.Client]:
    folder = tmp_path_factory.mktemp("prune")
    tokens = {"master": MANAGEMENT, "agent": MANAGEMENT, "default": NAMES.secret}
    acl = {"enabled": True, "default_policy": "deny", "tokens": tokens}
    server = Server(consul_binary, folder, MANAGEMENT, {"datacenter": "muster", "acl": acl})
    try:
        token, headers = SecretStr(MANAGEMENT), {"X-Consul-Token": MANAGEMENT}
        consul = Consul(Settings(home=folder, consul_url=server.url, consul_token=token))
        asyncio.run(consul.ensure_policies(POLICIES))
        asyncio.run(consul.ensure_tokens(TOKENS))
        with httpx.Client(base_url=f"{server.url}/v1", headers=headers, trust_env=False) as client:
            yield client
    finally:
        server.kill()


def listed(api: httpx.Client, node: str) -> tuple[set[str], set[str]]:
    services = (api.get(f"catalog/node/{node}").json() or {}).get("Services", ())
    return set(services), {each["CheckID"] for each in api.get(f"health/node/{node}").json()}


def test_only_what_this_agent_has_forgotten_is_deregistered(api: httpx.Client) -> None:
    live = {"Name": "wiki", "ID": "new", "Check": {"CheckID": "live", "TTL": "10m"}}
    api.put("agent/service/register", json=live).raise_for_status()
    kept = {"consul", "new"}, {"serfHealth", "live"}
    wait_for("the catalog", lambda: kept == listed(api, "test"))
    old = {"Service": {"Service": "wiki", "ID": "old"}}
    for node, entry in (
        ("test", old | {"Check": {"CheckID": "of-old", "Name": "x", "ServiceID": "old"}}),
        ("test", {"Check": {"CheckID": "of-new", "Name": "x", "ServiceID": "new"}}),
        ("other", old),
    ):
        body = {"Node": node, "Address": "127.0.0.1", "SkipNodeUpdate": True} | entry
        api.put("catalog/register", json=body).raise_for_status()
    assert (kept[0] | {"old"}, kept[1] | {"of-old", "of-new"}) == listed(api, "test")

    prune("test", MEMBER.secret, api.base_url.port)

    assert kept == listed(api, "test")
    assert ({"old"}, set()) == listed(api, "other")


def test_a_token_that_consul_does_not_know_yet_is_an_error(api: httpx.Client) -> None:
    with pytest.raises(HTTPException, match="403"):
        prune("test", str(uuid.uuid4()), api.base_url.port)
