"""What each role may do on REST, the sockets, MCP and `/v1`, against the whole agent."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

import httpx
import pytest
from anyio.from_thread import start_blocking_portal
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

from agent_app.approvals.rights import VIEWER_TOOLS
from agent_app.assembly import assembled
from agent_app.services import Services
from agent_app.tools.toolbox import Toolbox
from agent_app.web_server import WebServer
from fleet.home.keys import Keyring, KeyRole, digest_of
from tests.support.agent import agent_settings
from tests.support.live_socket import open_socket, receive_until, request
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import wait_for

ROLES = ("nobody", "models", "viewer", "operator", "existing")
ROUTES = {
    "nobody": "GET / | GET /healthz",
    "models": """
        GET /api/me | POST /session | DELETE /session
        POST /v1/audio/speech | POST /v1/audio/transcriptions
        GET /v1/models | GET /v1/models/{} | POST /v1/chat/completions | POST /v1/embeddings""",
    "viewer": """
        GET /openapi.json | GET /api/status | GET /api/log | GET /api/fleet | GET /api/machines/{}
        GET /api/machines/{}/disks
        GET /api/machines/{}/history | GET /api/machines/{}/timeline | GET /api/readings
        GET /api/machines/{}/inspection | GET /api/machines/{}/diagnosis
        GET /api/machines/{}/installation | GET /api/cluster | GET /api/cluster/capacity
        GET /api/cluster/jobs | GET /api/cluster/job | GET /api/cluster/logs
        GET /api/cluster/job/events | GET /api/cluster/job/usage | GET /api/cluster/volumes
        GET /api/cluster/templates | GET /api/models | GET /api/models/plan | GET /api/runs
        GET /api/runs/{} | GET /api/schedules | GET /api/todo | GET /api/tools | POST /api/tools/{}
        GET /api/models/machines | GET /api/models/machines/{} | GET /api/models/served
        GET /api/models/offer | GET /api/rooms | GET /api/agenda
        GET /api/manual | GET /api/manual/{} | GET /api/manual-search | GET /api/operations
        POST /api/chat | GET /api/conversations | GET /api/conversation-summaries
        GET /api/conversations/{}/messages | POST /api/conversations/{}/interrupt
        GET /api/conversations/{}/files | GET /api/conversations/{}/files/{}
        GET /api/conditions | POST /api/ticket | POST /api/sign-in-links | POST /mcp
        GET /api/new-pcs | POST /mcp/v2 | GET /api/manual-images/{}
        GET /api/backups | GET /api/backups/runs | GET /api/backups/{}
        GET /api/reminders | POST /api/reminders | PATCH /api/reminders/{}
        DELETE /api/reminders/{} | POST /api/reminders/{}/dismiss | POST /api/undo
        POST /api/reminders/{}/pause | POST /api/reminders/{}/resume | POST /api/reminders/{}/skip
        WEBSOCKET /ws | WEBSOCKET /ws/voice?language=none""",
    "operator": """
        GET /api/approvals | GET /api/approvals/{} | POST /api/approvals/{}/approve
        POST /api/approvals/{}/deny | GET /api/memory | POST /api/memory | GET /api/memory/recall
        PATCH /api/memory/{} | DELETE /api/memory/{} | GET /api/state | POST /api/state/save
        POST /api/state/load | POST /api/state/import | DELETE /api/state/{}
        GET /api/state/{}/export | GET /api/debug | PUT /api/debug | POST /api/upload
        GET /api/keys | POST /api/keys | DELETE /api/keys/{} | GET /api/notifications
        PATCH /api/keys/{} | GET /api/facts | GET /api/facts/{}/{}
        GET /api/job-files | GET /api/job-files/definition | GET /api/job-files/versions
        GET /api/store | GET /api/store/icon | POST /api/store/notes
        GET /api/job-files/attachment
        POST /api/job-files/text | POST /api/job-files/variables | POST /api/job-files/plan
        GET /api/first-steps | GET /api/app-address | GET /api/audit | POST /api/backups/kit-kept
        GET /api/prefect | GET /api/calendars | POST /api/calendars | POST /api/calendars/refresh
        PATCH /api/calendars/{} | DELETE /api/calendars/{}
        GET /api/house | POST /api/house | PATCH /api/house | DELETE /api/house
        GET /api/console | POST /api/console/link | POST /api/console/consent | POST /api/time-zone
        POST /api/backups/refresh | POST /api/recovery-kit/{} | GET /api/backups/{}/files
        POST /api/model-servers | POST /api/model-servers/test | DELETE /api/model-servers/{}
        PATCH /api/model-servers/{}
        GET /api/application-command | GET /api/application-files
        GET /api/application-file | PUT /api/application-file | GET /api/application-entrance
        GET /api/update | POST /api/update/check
        GET /api/restore | POST /api/restore | DELETE /api/restore
        GET /api/stick | GET /api/support-bundle | POST /api/enrolment-lines/{}
        GET /api/settings | POST /api/settings/proposals | GET /api/limits
        POST /api/cluster/logs/reveal | POST /api/keys/{}/invitation
        GET /api/phones | PUT /api/keys/{}/phone
        GET /api/drawer | POST /api/drawer | GET /api/drawer/{} | DELETE /api/drawer/{}
        GET /api/drawer/{}/file
        GET /api/lists | POST /api/lists/items | DELETE /api/lists/items
        PATCH /api/lists/items/{} | DELETE /api/lists/items/{} | GET /api/changes
        POST /api/notifications/test | GET /api/a-route-of-the-future""",
}
TABLE = {
    route.strip(): role
    for role, text in ROUTES.items()
    for route in re.split(r"[|\n]", text.strip())
}
CHANGE = "use the language model qwen3-0.6b"


@dataclass
class Agent:
    services: Services
    expert: ScriptedExpert
    keys: dict[str, str]
    http: httpx.Client

    def send(self, who: str, route: str, body: Any = None) -> httpx.Response:
        headers = {"Accept": "application/json" + ", text/event-stream" * ("/mcp" in route)}
        headers |= {"Authorization": f"Bearer {self.keys[who]}"} if who in self.keys else {}
        self.http.cookies.clear()
        method, path = route.split()
        return self.http.request(method, path, json=body, headers=headers)

    def socket(self, who: str, path: str = "/ws") -> Any:
        return open_socket(self.services.settings.agent_url, self.keys.get(who), path)

    def say(self, who: str, text: str, conversation: str = "main") -> Any:
        body = {"text": text, "conversation": conversation}
        return self.send(who, "POST /api/chat", body).raise_for_status().json()

    def mcp(self, who: str, method: str, **params: Any) -> Any:
        body = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        return self.send(who, "POST /mcp", body).json()["result"]

    def openai(self, who: str, *texts: str, model: str = "muster") -> httpx.Response:
        messages = [
            {"role": ("user", "assistant")[n % 2], "content": t} for n, t in enumerate(texts)
        ]
        return self.send(who, "POST /v1/chat/completions", {"model": model, "messages": messages})

    def new_key(self, name: str, role: str) -> str:
        created = self.send("operator", "POST /api/keys", {"name": name, "role": role})
        self.keys[name] = created.raise_for_status().json()["key"]
        return name


@pytest.fixture(scope="module")
def agent(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Agent]:
    with ScriptedExpert() as expert, start_blocking_portal() as portal:
        home, old = tmp_path_factory.mktemp("home"), "a-key-from-the-settings"
        settings = agent_settings(home, f"general={expert.url}", agent_keys=(digest_of(old),))
        create = partial(Keyring(settings).create, by="test", logs=True)
        keys = {role.value: create(role, role).key for role in KeyRole}
        with (
            portal.wrap_async_context_manager(assembled(settings)) as services,
            httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=120) as http,
        ):
            server = WebServer(services)
            server.start()
            yield Agent(services, expert, keys | {"existing": old}, http)
            server.stop()


@pytest.fixture
def approval(agent: Agent) -> Iterator[str]:
    """An operator's open approval, requested with a button."""
    body = {"arguments": {"model": "qwen3-0.6b"}}
    result = agent.send("operator", "POST /api/tools/use_language_model", body).json()
    path = f"/api/approvals/{result['data']['approval']}"
    wait_for("the preview", lambda: agent.send("operator", f"GET {path}").json()["prepared"])
    yield result["data"]["approval"]
    agent.send("operator", f"POST {path}/deny")


def status_of(agent: Agent, who: str, route: str) -> int:
    if not route.startswith("WEBSOCKET"):
        return agent.send(who, route.replace("{}", "1")).status_code
    try:
        with agent.socket(who, route.split()[1]):
            return 101
    except InvalidStatus as error:
        return error.response.status_code


def test_the_table_has_every_documented_route(agent: Agent) -> None:
    paths = agent.send("operator", "GET /openapi.json").json()["paths"]
    routes = {f"{m.upper()} {re.sub('{.*?}', '{}', path)}" for path in paths for m in paths[path]}
    assert set() == routes - TABLE.keys()
    assert set() == VIEWER_TOOLS - agent.services.gate.tools.keys() - {
        "consul_health",
    }


@pytest.mark.parametrize("route", TABLE)
def test_every_route_against_every_role(agent: Agent, route: str) -> None:
    statuses = {who: status_of(agent, who, route) for who in ROLES}
    refused = {who: 401 if who == "nobody" else 403 for who in ROLES[: ROLES.index(TABLE[route])]}
    assert refused == {who: code for who, code in statuses.items() if code in {401, 403, 500}}


def test_a_models_key_reaches_experts_but_not_the_agent(agent: Agent) -> None:
    listed = agent.send("models", "GET /v1/models").json()["data"]
    assert ["auto", "general"] == [model["id"] for model in listed]
    assert 200 == agent.openai("models", "hello", model="auto").status_code
    assert "forbidden" == agent.openai("models", "hello", model=" Muster").json()["error"]["code"]


def test_a_viewer_cannot_request_or_decide_a_change(agent: Agent, approval: str) -> None:
    assert "can only view" in agent.say("viewer", CHANGE)["text"]
    assert "can only view" in agent.openai("viewer", CHANGE).text
    for words in ("what is waiting for me", "approve", "approve 1", "yes", "deny 1"):
        assert "qwen3" not in agent.say("viewer", words)["text"]
    with agent.socket("viewer") as socket:
        for decision in ("approve", "deny"):
            assert 403 == request(socket, type=decision, approval=approval)["problem"]["status"]
        socket.send(
            json.dumps({"label": "rtvi-ai", "type": "send-text", "data": {"content": CHANGE}})
        )
        assert "can only view" in str(receive_until(socket, lambda m: m.get("kind") == "turn-end"))
    [waiting] = agent.send("operator", "GET /api/approvals").json()
    assert (approval, "operator:operator") == (waiting["id"], waiting["requester"])


def test_a_viewer_gets_only_fleet_tools(agent: Agent) -> None:
    listed = {tool["name"] for tool in agent.mcp("viewer", "tools/list")["tools"]}
    readable = Toolbox(
        each for each in agent.services.gate.tools.values() if each.name in VIEWER_TOOLS
    )
    assert {"say", "approval_state"} == listed - {each.name for each in readable.listing()}
    assert not agent.mcp("viewer", "tools/call", name="experts").get("isError")
    for name in agent.services.gate.tools.keys() - VIEWER_TOOLS:
        assert 403 == agent.send("viewer", f"POST /api/tools/{name}").status_code
        assert "can only view" in str(agent.mcp("viewer", "tools/call", name=name))
    assert "needs the role operator" in str(
        agent.mcp("viewer", "tools/call", name="approval_state")
    )


@pytest.mark.parametrize("path", ["/api/keys", "/api/machines/../keys", "/api/%6beys?x=1"])
def test_watching_needs_the_role_of_the_route(agent: Agent, path: str) -> None:
    with agent.socket("viewer") as socket:
        assert 403 == request(socket, type="watch", paths=[path])["problem"]["status"]


def test_a_viewer_sees_only_its_own_conversations(agent: Agent, approval: str) -> None:
    anna, ben = agent.new_key("anna", "viewer"), agent.new_key("ben", "viewer")
    agent.say("operator", "Write about a walrus.")
    agent.say(ben, "Write about a walrus.")
    bens = agent.send("operator", "GET /api/conversations").json()[0]
    assert "main" == agent.say(anna, "hello")["conversation"]
    with agent.socket(anna, "/ws?since=0") as socket:
        signals = receive_until(socket, lambda each: each["kind"] == "turn-end")
    paths = ("log", "conversations/main/messages", f"conversations/{bens}/messages")
    seen = str([signals, *(agent.send(anna, f"GET /api/{path}").json() for path in paths)])
    assert [] == [word for word in ("walrus", approval, "key-") if word in seen]
    [summary] = agent.send(anna, "GET /api/conversation-summaries").json()
    assert ("main", "hello") == (summary["name"], summary["title"])
    assert "walrus" in agent.send("operator", f"GET /api/conversations/{bens}/messages").text


def test_memory_reaches_neither_a_viewer_nor_its_model(agent: Agent) -> None:
    agent.send("operator", "POST /api/memory", {"text": "The cellar door opens with marzipan."})
    for who, knows in (("viewer", False), ("operator", True)):
        for words in (
            "Write a poem on how the cellar door opens.",
            "what do you know about the cellar door",
        ):
            agent.expert.requests.clear()
            answer = agent.say(who, words, "cellar")
            assert knows == ("marzipan" in str([answer, agent.expert.requests]))


def test_a_viewer_undoes_only_its_own_changes(agent: Agent) -> None:
    carl = agent.new_key("carl", "viewer")
    agent.send(carl, "POST /api/reminders", {"kind": "timer", "when": "9 minutes", "text": "rice"})
    agent.send("operator", "POST /api/lists/items", {"items": "saffron"})
    [newest] = agent.send("operator", "GET /api/changes?limit=1").json()
    assert "Added: “saffron” on the shopping list." == newest["summary"]["en"]
    assert not agent.send(carl, "POST /api/undo", {"step": newest["step"]}).json()["is_complete"]
    assert "You added Timer “rice”" in agent.say(carl, "undo that")["text"]
    assert "Took away Timer “rice”" in agent.say(carl, "yes")["text"]
    assert "nothing to undo" in agent.send(carl, "POST /api/undo").json()["text"]
    assert "saffron" in agent.send("operator", "POST /api/undo").json()["text"]


def test_revoking_ends_sessions_links_tickets_and_sockets(agent: Agent) -> None:
    guest = agent.new_key("guest", "operator")
    cookie = {"Cookie": agent.send(guest, "POST /session").headers["set-cookie"].split(";")[0]}
    assert "guest" == agent.http.get("/api/me", headers=cookie).json()["name"]
    token = agent.send(guest, "POST /api/sign-in-links").json()["url"].partition("=")[2]
    ticket = agent.send(guest, "POST /api/ticket").json()["ticket"]
    with agent.socket(guest) as socket:
        assert request(socket, type="ping")["ok"]
        Keyring(agent.services.settings).revoke("GUEST")
        with pytest.raises(ConnectionClosed, match="1008"):
            request(socket, type="chat", text="hello", conversation="too-late")
    assert "too-late" not in agent.send("operator", "GET /api/conversations").json()
    assert 401 == status_of(agent, guest, "GET /api/me")
    agent.new_key("guest", "operator")
    assert 401 == agent.http.get("/api/me", headers=cookie).status_code
    assert 403 == agent.send("nobody", "POST /session", {"token": token}).status_code
    assert 401 == status_of(agent, "nobody", f"WEBSOCKET /ws?ticket={ticket}")


def browser_of(agent: Agent, who: str) -> dict[str, str]:
    """Sign a browser in and return the headers that it sends."""
    cookie = agent.send(who, "POST /session").headers["set-cookie"].split(";")[0]
    agent.http.cookies.clear()
    return {"Cookie": cookie, "Origin": agent.services.settings.agent_url}


@pytest.mark.parametrize("who", ["operator", "existing"])
@pytest.mark.parametrize("by_ticket", [False, True])
def test_a_socket_cannot_approve_after_sign_out(
    agent: Agent, approval: str, who: str, by_ticket: bool
) -> None:
    browser, other_browser = browser_of(agent, who), browser_of(agent, who)
    ticket, unused = (
        agent.http.post("/api/ticket", headers=browser).json()["ticket"] for _ in range(2)
    )
    url = agent.services.settings.agent_url.replace("http", "ws", 1) + "/ws"
    address, headers = (f"{url}?ticket={ticket}", {}) if by_ticket else (url, browser)
    with (
        connect(address, additional_headers=headers, proxy=None) as socket,
        connect(url, additional_headers=other_browser, proxy=None) as other,
    ):
        assert request(socket, type="ping")["ok"]
        agent.http.delete("/session", headers=browser).raise_for_status()
        with pytest.raises(ConnectionClosed, match="1008"):
            request(socket, type="approve", approval=approval)
        assert request(other, type="ping")["ok"]
    assert "open" == agent.send(who, f"GET /api/approvals/{approval}").json()["state"]
    assert 401 == status_of(agent, "nobody", f"WEBSOCKET /ws?ticket={unused}")


def test_openai_chats_that_begin_alike_stay_apart(agent: Agent) -> None:
    who = agent.new_key("webui", "viewer")
    first, second = (
        agent.openai(who, "hello").json()["choices"][0]["message"]["content"] for _ in range(2)
    )
    agent.openai(who, "hello", first, "Write about cats.")
    agent.openai(who, "hello", second, "Write about dogs.")
    agent.openai(who, "hello", first, "Write about cats.", "Done.", "Write about kittens.")
    agent.openai(who, "hello", second, "Write about an edited message.")
    chats = [
        agent.send(who, f"GET /api/conversations/{name}/messages").json()
        for name in agent.send(who, "GET /api/conversations").json()
    ]
    assert [
        ["hello", "Write about an edited message."],
        ["hello", "Write about cats.", "Write about kittens."],
        ["hello", "Write about dogs."],
    ] == [[m["text"] for m in chat if m["role"] == "user"] for chat in chats]


def test_yes_approves_only_in_the_openai_chat_that_asked(agent: Agent) -> None:
    def approvals() -> list[Any]:
        return agent.send("operator", "GET /api/approvals").json()

    for _ in range(2):
        agent.openai("operator", "hello")
    agent.openai("operator", "hello", "Hello.", CHANGE)
    agent.openai("operator", "hello", "Hello.", "yes")
    assert 1 == len(approvals())
    agent.openai("operator", "hello", "Hello.", CHANGE, "Shall I?", "yes")
    assert [] == approvals()


def test_the_models_view_counts_active_requests(
    agent: Agent, monkeypatch: pytest.MonkeyPatch
) -> None:
    def active() -> int:
        return agent.send("viewer", "GET /api/models").json()["experts"][0]["active"]

    monkeypatch.setattr(
        agent.expert, "script", Script(say=[f"{n} " for n in range(600)], pause=0.2)
    )
    with agent.socket("viewer") as socket:
        request(socket, type="chat", text="Write a long poem.")
        assert 1 == wait_for("the request to start", active)
        request(socket, type="interrupt")
        wait_for("the request to end", lambda: not active())
