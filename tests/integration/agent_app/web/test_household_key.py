"""What a household key can reach: its own routes and conversations, and none of the fleet."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from fastapi.routing import iter_route_contexts

from agent_app.approvals.rights import HOUSEHOLD_TOOLS
from agent_app.records import Caller
from clients.prefect.client import Prefect
from fleet.home.keys import Forbidden, Keyring, KeyRole
from netboot.app import create_app
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.family import Home, family
from tests.support.live_socket import receive_until, request
from tests.support.scripted_expert import Script

OWN_ROUTES = """
    GET /api/me | POST /session | DELETE /session | POST /api/sign-in-links | POST /api/ticket
    POST /api/chat | GET /api/conversations | GET /api/conversation-summaries
    GET /api/conversations/{}/messages | POST /api/conversations/{}/interrupt
    GET /api/lists | POST /api/lists/items | DELETE /api/lists/items
    PATCH /api/lists/items/{} | DELETE /api/lists/items/{} | GET /api/changes | POST /api/undo
    GET /api/reminders | POST /api/reminders | PATCH /api/reminders/{} | DELETE /api/reminders/{}
    POST /api/reminders/{}/dismiss | POST /api/reminders/{}/pause | POST /api/reminders/{}/resume
    POST /api/reminders/{}/skip | GET /api/agenda | WEBSOCKET /ws | WEBSOCKET /ws/voice"""
PUBLIC_PATHS = {"/", "/healthz", "/trust", "/browser-ca.crt", "/static/{}", "/static/{}/{}"}
MACHINE = "attic-pc"
REFUSAL = "Only the owner can ask about the computers."


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    with family(tmp_path_factory.mktemp("home")) as made:
        yield made


@pytest.fixture
def with_fleet(tmp_path: Path, sqlite_api: Api) -> Iterator[Home]:
    sqlite_api.add(MACHINE)
    with family(tmp_path / "family", OPERATOR_KEY, api_port=sqlite_api.settings.api_port) as made:
        yield made


def routes_of(app: Any) -> set[str]:
    """All that the application routes, also what its OpenAPI document leaves out."""
    found = set()
    for each in iter_route_contexts(app.routes):
        path = re.sub(r"\{.*?\}", "{}", each.path or "")
        is_socket = "WebSocket" in type(each.original_route).__name__
        methods = ["WEBSOCKET"] if is_socket else each.methods or ["GET", "POST", "DELETE"]
        found |= {f"{method} {path}" for method in methods if method != "HEAD"}
    return found


def test_a_household_key_is_refused_on_all_but_its_own_routes(home: Home) -> None:
    routes = {each for each in routes_of(home.server.app) if each.split()[1] not in PUBLIC_PATHS}
    assert {"POST /mcp", "POST /v1/chat/completions", "WEBSOCKET /ws", "GET /api/keys"} <= routes
    own = {each.strip() for each in re.split(r"[|\n]", OWN_ROUTES.strip())}
    statuses = {each: home.status("anna", each) for each in routes | {"GET /api/of-the-future"}}
    assert own & routes == {each for each, status in statuses.items() if status != 403}
    assert not {401, 500} & {*statuses.values()}


def test_the_machines_api_treats_a_household_key_as_unknown(sqlite_api: Api) -> None:
    app = create_app(sqlite_api.settings, sqlite_api.registry, Prefect(sqlite_api.settings))
    routes, url = sorted(routes_of(app)), sqlite_api.settings.api_url
    assert "GET /api/v1/machines" in routes

    def statuses(key: str) -> dict[str, int]:
        headers = {"Authorization": f"Bearer {key}"}
        with httpx.Client(base_url=url, headers=headers, trust_env=False, timeout=60) as http:
            return {r: http.request(*r.replace("{}", "1").split()).status_code for r in routes}

    found = statuses(Keyring(sqlite_api.settings).create("anna", KeyRole.HOUSEHOLD, by="test").key)
    assert statuses("no-key-at-all") == found
    assert 429 not in found.values()
    assert not [each for each in routes if "/api/v1/" in each and found[each] < 400]


def test_a_household_keys_socket_cannot_watch_approve_or_hear_the_fleet(home: Home) -> None:
    with home.socket("anna") as socket:
        refused = [{"type": verb, "approval": "1"} for verb in ("approve", "deny")]
        refused += [{"type": "watch", "paths": [f"/api/{each}"]} for each in ("fleet", "status")]
        assert {403} == {request(socket, **each)["problem"]["status"] for each in refused}
        for kind in ("run", "log", "approval"):
            home.services.hub.publish(kind, "", text=MACHINE)
        home.say("ben", "put tea on the shopping list")
        heard = receive_until(socket, lambda each: each["kind"] == "list")
    assert [("list", "", {})] == [(e["kind"], e["conversation"], e["data"]) for e in heard]


def test_the_gate_allows_a_household_key_only_the_household_tools(home: Home) -> None:
    caller = Caller(conversation="c", turn="t", requester="household:anna", role=KeyRole.HOUSEHOLD)
    others = home.services.gate.tools.keys() - HOUSEHOLD_TOOLS
    assert {"machines", "doctor", "cluster_logs", "recall", "code_runner", "vision"} <= others
    for name in others:
        with pytest.raises(Forbidden, match=r"^Only the owner can "):
            home.portal.call(home.services.gate.call, name, {}, caller)


def test_a_household_keys_chat_reveals_nothing_of_the_fleet(with_fleet: Home) -> None:
    home = with_fleet
    assert MACHINE in home.say("olga", "list the machines")
    for text in ("list the machines", "restart all machines", "what needs my attention?"):
        assert REFUSAL in home.say("anna", text)
    assert "send me the shopping list" in home.say("anna", "help")
    home.expert.requests.clear()
    scripts = iter([Script(say=(), calls=[("machines", "{}")])])
    home.expert.script = lambda _: next(scripts, Script())
    answer = home.say("anna", "anything odd going on with those boxes upstairs, you reckon", "new")
    sent = json.dumps(home.expert.requests)
    assert REFUSAL in sent + answer
    assert MACHINE not in sent + answer


def test_a_household_keys_conversations_and_undo_are_private(home: Home) -> None:
    stored = f"person-{Keyring(home.services.settings).named('anna').id}.gifts"
    with home.socket("olga") as socket:
        home.say("anna", "my locker code is 4711", "gifts")
        home.say("anna", "remind me tomorrow at 8 am to wrap the scarf", "gifts")
        home.say("olga", "what time is it")
        heard = receive_until(socket, lambda each: each["kind"] == "turn-end")
    assert "4711" in home.say("anna", "what is my locker code?", "other")
    for who in ("olga", "ben"):
        routes = ["conversation-summaries", "reminders", "changes", "log"]
        seen = [home.send(who, f"GET /api/{each}").text for each in routes]
        seen += [home.send(who, f"GET /api/conversations/{stored}/messages").text, str(heard)]
        seen += [home.say(who, "what is my locker code?"), home.say(who, "undo")]
        assert not re.search("4711|scarf", " ".join(seen))
    said = {"text": "hello", "conversation": stored}
    assert 403 == home.send("olga", "POST /api/chat", said).status_code
    assert "scarf" in home.say("anna", "undo", "gifts")

    Keyring(home.services.settings).revoke("anna")
    again = Keyring(home.services.settings).create("anna", KeyRole.HOUSEHOLD, by="test")
    home.keys["anna"] = again.key
    assert "4711" not in home.say("anna", "what is my locker code?")


def test_earlier_versions_find_no_such_key(home: Home) -> None:
    """0.7.0 reads only `keys`, and would fail at a role that it does not know."""
    stored = json.loads((home.services.settings.agent_dir / "keys.json").read_text())
    assert ["olga"] == [each["name"] for each in stored["keys"].values()]
