"""The agent's door, with the real server on a port: every route, every way in."""

import itertools
import json
import socket
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from starlette.routing import BaseRoute, WebSocketRoute
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import ClientConnection, connect
from websockets.sync.connection import Connection

from agent_app.web.auth import tickets
from agent_app.web.auth.access import FAILURES, OPEN_PATHS, TRUST_PATHS
from agent_app.web_server import WebServer
from fleet.home.local_keys import ensure_local_keys
from fleet.home.settings import Settings
from runtime.terminal.sign_in import sign_in_lines
from standalone.base.errors import SetupFailed
from tests.conftest import free_port
from tests.support.agent_web import WebStage, digest, web_stage

METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        yield running


def every_route(routes: Iterable[BaseRoute]) -> Iterator[BaseRoute]:
    """All routes of an application, those of included routers too."""
    for route in routes:
        included = getattr(route, "original_router", None)
        if included is None:
            yield route
        else:
            yield from every_route(included.routes)


def paths_of(stage: WebStage) -> tuple[set[str], set[str]]:
    """The paths for HTTP and those for WebSockets, each parameter replaced by a value."""
    http: set[str] = set()
    sockets: set[str] = set()
    for route in every_route(stage.server.app.routes):
        path = "/".join(
            "x1" if part.startswith("{") else part
            for part in str(route.path).split("/")  # type: ignore[attr-defined]
        )
        (sockets if isinstance(route, WebSocketRoute) else http).add(path)
    return http, sockets


def open_socket(stage: WebStage, query: str = "", **headers: str) -> ClientConnection:
    url = f"ws{stage.url.removeprefix('http')}/ws{query}"
    return connect(url, additional_headers=headers, proxy=None, open_timeout=10)


def socket_status(stage: WebStage, query: str = "", **headers: str) -> int:
    """The HTTP status that a WebSocket is answered with: 101 where it opens."""
    try:
        with open_socket(stage, query, **headers):
            return 101
    except InvalidStatus as error:
        return error.response.status_code


def test_the_table_knows_every_documented_route(stage: WebStage) -> None:
    """What the routes are is read from the application, so none can be forgotten."""
    http, sockets = paths_of(stage)
    documented = stage.server.app.openapi()["paths"]
    assert {"/ws", "/ws/voice"} == sockets
    assert {"/", "/healthz", "/mcp", "/openapi.json", "/api/status", "/v1/models"} <= http
    assert len(documented) <= len(http)


def test_no_route_but_the_page_answers_without_the_key(stage: WebStage) -> None:
    """Every path with every method: 401 without a key and with a wrong one. The page's own files
    are for everybody.
    """
    http = paths_of(stage)[0] - {"/static/x1/x1"}
    unknown = {"/nope", "/api", "/healthz/", "/healthz%2f..%2fapi"}
    with stage.client(key=None) as client:
        for path, method in itertools.product(sorted(http | unknown), METHODS):
            expected = {200, 405} if path in OPEN_PATHS else {401}
            if path in TRUST_PATHS:
                expected = {307, 404, 405}  # this agent serves no HTTPS
            assert client.request(method, path).status_code in expected, (method, path)
    for path in sorted(http - OPEN_PATHS - TRUST_PATHS):
        # Each from an address of its own: wrong keys block theirs.
        status = from_address(stage, path, f"127.0.1.{sorted(http).index(path) + 1}", "wrong")
        assert 401 == status, path


def from_address(stage: WebStage, path: str, address: str, key: str) -> int:
    transport = httpx.HTTPTransport(local_address=address)
    with httpx.Client(
        base_url=stage.url, transport=transport, trust_env=False, timeout=30
    ) as client:
        return client.get(path, headers={"Authorization": f"Bearer {key}"}).status_code


def test_every_route_knows_the_key(stage: WebStage) -> None:
    """With the right key no path says 401 or 403 for the lack of one."""
    http, _ = paths_of(stage)
    with stage.client() as client:
        for path in sorted(http):
            answer = client.get(path)
            assert answer.status_code not in {401, 403}, path
            assert answer.status_code < 500 or "neighbour-unreachable" in answer.text, path


@pytest.mark.parametrize(
    ("query", "headers", "expected"),
    [
        ("", {}, 401),
        ("?ticket=", {}, 401),
        ("?ticket=made-up", {}, 401),
        ("?key=KEY", {}, 401),
        ("?ticket=KEY", {}, 401),
        ("", {"Authorization": "Bearer KEY"}, 101),
        ("", {"Authorization": "Basic KEY"}, 401),
        ("", {"Authorization": "Bearer KEY", "Origin": "http://evil.example"}, 403),
        ("", {"Authorization": "Bearer KEY", "Origin": "null"}, 403),
        ("", {"Authorization": "Bearer KEY", "Host": "evil.example"}, 403),
    ],
)
def test_the_socket_has_the_same_door(
    stage: WebStage, query: str, headers: dict[str, str], expected: int
) -> None:
    """A WebSocket opens by the key in a header, from nowhere but our own page."""
    sent = {name: value.replace("KEY", stage.key) for name, value in headers.items()}
    if "Host" in sent:
        assert expected == raw_socket_status(stage, sent)
    else:
        assert expected == socket_status(stage, query.replace("KEY", stage.key), **sent)


def raw_socket_status(stage: WebStage, headers: dict[str, str]) -> int:
    handshake = {
        "Connection": "Upgrade",
        "Upgrade": "websocket",
        "Sec-WebSocket-Version": "13",
        "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
    } | headers
    with stage.client(key=None) as client:
        return client.get("/ws", headers=handshake).status_code


def test_a_ticket_opens_one_socket_once(stage: WebStage) -> None:
    """What a browser fetched with its key opens one socket; the second time it is nothing."""
    with stage.client() as client:
        issued = client.post("/api/ticket").json()
    assert tickets.TICKET_SECONDS == issued["expires_in"]
    query = f"?ticket={issued['ticket']}"
    own = {"Origin": stage.url}
    assert [101, 401] == [socket_status(stage, query, **own), socket_status(stage, query, **own)]


def test_a_ticket_that_is_too_old_opens_nothing(
    stage: WebStage, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Its seconds are counted from its issue."""
    monkeypatch.setattr(tickets, "TICKET_SECONDS", -1)
    with stage.client() as client:
        issued = client.post("/api/ticket").json()
    assert 401 == socket_status(stage, f"?ticket={issued['ticket']}")


def test_a_ticket_is_no_key(stage: WebStage) -> None:
    """It opens the socket alone."""
    with stage.client() as client:
        ticket = client.post("/api/ticket").json()["ticket"]
    with stage.client(key=ticket) as client:
        assert 401 == client.get(f"/api/status?ticket={ticket}").status_code


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        ({}, 200),
        ({"Host": "127.0.0.1"}, 200),
        ({"Host": "localhost:1"}, 200),
        ({"Host": "rebound.evil.example"}, 403),
        ({"Host": "a b"}, 422),
        ({"Origin": "http://evil.example"}, 403),
        ({"Origin": "null"}, 403),
        ({"Host": "localhost", "Origin": "http://localhost"}, 200),
        ({"Host": "localhost", "Origin": "http://127.0.0.1"}, 403),
        ({"X-Forwarded-For": "127.0.0.1", "X-Forwarded-Host": "evil.example"}, 200),
    ],
)
def test_other_sites_are_refused(stage: WebStage, headers: dict[str, str], expected: int) -> None:
    """A page of another site gets nothing, even with the key; nor does a rebound name."""
    with stage.client(**headers) as client:
        answer = client.get("/api/status")
    assert expected == answer.status_code
    if expected != 200:
        problem = answer.json()
        assert "application/problem+json" == answer.headers["content-type"]
        assert problem["detail"]
        assert problem["remedy"]


def test_even_the_page_is_not_for_a_rebound_name(stage: WebStage) -> None:
    """A rebound name does not even get the page."""
    with stage.client(key=None, Host="rebound.evil.example") as client:
        assert [403, 403] == [client.get(path).status_code for path in ("/", "/healthz")]


def test_the_published_curl_line_works_verbatim(stage: WebStage) -> None:
    """`curl -X GET http://<agent_ip>:8000/api/status -H "Authorization: Bearer <your_new_key>"`."""
    line = 'curl -X GET http://<agent_ip>:8000/api/status -H "Authorization: Bearer <your_new_key>"'
    filled = (
        line.replace("<agent_ip>:8000", stage.url.removeprefix("http://"))
        .replace("<your_new_key>", stage.key)
        .replace("curl", "curl --silent --noproxy '*' --write-out '\\n%{http_code}'", 1)
    )
    done = subprocess.run(
        ["sh", "-c", filled], capture_output=True, text=True, timeout=20, check=False
    )
    body, _, status = done.stdout.rpartition("\n")
    assert "200" == status
    assert {"version", "uptime", "experts", "memory", "tools", "debug"} <= set(json.loads(body))


def test_answers_protect_browsers(stage: WebStage) -> None:
    """Every answer carries the headers, refusals too, and the page its own policy."""
    with stage.client(key=None) as client:
        refused, page = client.get("/api/status"), client.get("/")
    for answer in (refused, page):
        assert "nosniff" == answer.headers["x-content-type-options"]
        assert "DENY" == answer.headers["x-frame-options"]
        assert "no-referrer" == answer.headers["referrer-policy"]
        assert "frame-ancestors 'none'" in answer.headers["content-security-policy"]
    assert "Bearer" == refused.headers["www-authenticate"]
    assert "script-src 'self'" in page.headers["content-security-policy"]
    assert refused.json()["request_id"] == refused.headers["x-request-id"]


def test_wrong_keys_block_their_address(tmp_path: Path) -> None:
    """After twenty wrong keys the address waits; who had the right one before goes on."""
    with web_stage(tmp_path) as stage, stage.client() as known, stage.client(key="x") as wrong:
        assert 200 == known.get("/api/approvals").status_code
        found = [wrong.get("/api/approvals").status_code for _ in range(FAILURES + 1)]
        assert [401] * FAILURES + [429] == found
        assert int(wrong.get("/api/status").headers["retry-after"]) in range(1, 61)
        assert 200 == known.get("/api/approvals").status_code
        ticket = known.post("/api/ticket").json()["ticket"]
        assert 101 == socket_status(stage, f"?ticket={ticket}")
        assert 200 == wrong.get("/healthz").status_code


def test_without_keys_nobody_gets_in(tmp_path: Path) -> None:
    """No key set: closed, and the answer says how to open it."""
    with web_stage(tmp_path, agent_keys=()) as stage, stage.client() as client:
        answer = client.get("/api/status")
        assert 403 == answer.status_code
        assert "PIECAT_API_KEYS" in answer.json()["remedy"]
        assert 403 == socket_status(stage)


def test_loopback_can_be_opened_by_a_setting(tmp_path: Path) -> None:
    """With the setting this host's own people need no key; other sites stay outside."""
    with web_stage(tmp_path, agent_keys=(), agent_open_on_loopback=True) as stage:
        with stage.client(key=None) as client:
            assert 200 == client.get("/api/status").status_code
            rebound = client.get("/api/status", headers={"Host": "evil.example"})
            foreign = client.get("/api/status", headers={"Origin": "http://evil.example"})
        assert [403, 403] == [rebound.status_code, foreign.status_code]
        assert [101, 403] == [
            socket_status(stage),
            socket_status(stage, Origin="http://evil.example"),
        ]


def test_a_named_origin_may_ask(tmp_path: Path) -> None:
    """A page that a setting names asks across origins, with the key; no other page does."""
    ui = "https://ui.example"
    with web_stage(tmp_path, agent_origins=(ui,)) as stage, stage.client(key=None) as client:
        asks = {
            "Origin": ui,
            "Access-Control-Request-Method": "POST",
            "Access-Control-Request-Headers": "authorization",
        }
        before = client.options("/api/chat", headers=asks)
        assert (200, ui) == (before.status_code, before.headers["access-control-allow-origin"])
        assert 401 == client.get("/api/status", headers={"Origin": ui}).status_code
        other = client.options("/api/chat", headers=asks | {"Origin": "https://evil.example"})
        assert "access-control-allow-origin" not in other.headers


def test_two_keys_are_two_people(tmp_path: Path) -> None:
    """Who asks is named by the key's digest, in what is kept."""
    keys = (digest("first"), digest("second"))
    with web_stage(tmp_path, agent_keys=keys) as stage:
        for key in ("first", "second"):
            with stage.client(key=key, Accept="application/json") as client:
                client.post("/api/chat", json={"text": "hello"}).raise_for_status()
        with stage.client(key="first") as client:
            said = client.get("/api/conversations/main/messages").json()
    asked = [each["meta"]["requester"] for each in said if each["role"] == "user"]
    assert [key[:8] for key in keys] == asked


def test_a_taken_port_is_named(tmp_path: Path) -> None:
    """The failure names the setting; nothing is left behind."""
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(SetupFailed) as told, web_stage(tmp_path, agent_port=port):
            pass
    assert "MUSTER_AGENT_PORT" in told.value.remedy


def read_on(connection: Connection) -> None:
    while True:
        connection.recv(timeout=30)


def test_the_server_stops_in_time_with_clients_connected(tmp_path: Path) -> None:
    """Streams and sockets end, and the port is free, within its seconds."""
    with web_stage(tmp_path) as stage:
        with open_socket(stage, Authorization=f"Bearer {stage.key}") as connection:
            connection.recv(timeout=30)
            with (
                stage.client() as client,
                client.stream("POST", "/api/chat", json={"text": "wait"}) as answer,
            ):
                lines = answer.iter_lines()
                next(lines)
                stage.server.stop(8.0)
                rest = "\n".join(lines)
            with pytest.raises(ConnectionClosed):
                read_on(connection)
        assert "event: error" in rest
        assert isinstance(stage.server, WebServer)
        with socket.create_server(("127.0.0.1", stage.settings.agent_port)):
            pass


def test_large_bodies_are_refused_unread(stage: WebStage) -> None:
    """A body over its path's limit is 413, announced or not, also one without an end."""

    def endless() -> Iterator[bytes]:
        while True:
            yield b"x" * 65_536

    body: dict[str, Any] = {"text": "x" * 300_000}
    with stage.client() as client:
        assert 413 == client.post("/api/chat", json=body).status_code
    with stage.client() as client:
        try:
            status = client.post("/api/chat", content=endless()).status_code
        except httpx.TransportError:
            status = 413  # it was closed while it was still being sent
        assert 413 == status
    with stage.client(key=None) as client:
        assert 401 == client.post("/api/chat", json=body).status_code


def test_only_a_signed_in_browser_starts_the_read_of_the_fleet(
    stage: WebStage, monkeypatch
) -> None:
    asked = list[str]()
    monkeypatch.setattr(stage.server.app.state.web.feeds, "prefetch", asked.append)
    own, token = {"Origin": stage.url}, stage.sign_in_link().partition("#sign-in=")[2]
    with stage.client(key=None) as browser:
        browser.get("/")
        made = browser.post("/session", json={"token": token}, headers=own)
        assert [] == asked
        browser.get("/", headers={"Accept-Language": "xx, de-AT;q=0.9, en;q=0.8"})
        assert {"/api/fleet", "/api/conditions?language=de"} <= set(asked)
        asked.clear()
        browser.delete("/session", headers=own)
        browser.get("/", headers={"Cookie": made.headers["set-cookie"].partition(";")[0]})
    assert [] == asked


def test_a_browser_signs_in_and_asks_by_its_cookie(stage: WebStage) -> None:
    """What changes something needs the page's own origin beside the cookie, and so does the
    socket; a browser that is signed in makes no links for others.
    """
    own = {"Origin": stage.url}
    token = stage.sign_in_link().partition("#sign-in=")[2]
    with stage.client(key=None) as browser:
        made = browser.post("/session", json={"token": token}, headers=own)
        cookie = made.headers["set-cookie"]
        assert {"HttpOnly", "SameSite=strict"} <= set(cookie.split("; "))
        assert "Path" not in cookie
        assert 200 == browser.get("/api/status").status_code
        assert 401 == browser.post("/api/ticket").status_code
        assert 200 == browser.post("/api/ticket", headers=own).status_code
        assert 401 == browser.post("/api/sign-in-links", headers=own).status_code
        assert 403 == browser.post("/session", json={"token": token}, headers=own).status_code
        name_value = cookie.partition(";")[0]
        assert 101 == socket_status(stage, Cookie=name_value, Origin=stage.url)
        assert 401 == socket_status(stage, Cookie=name_value)
        other = {"Origin": "http://127.0.0.1:1"}
        assert 403 == browser.post("/api/ticket", headers=other).status_code
        assert 204 == browser.delete("/session", headers=own).status_code
    assert 401 == socket_status(stage, Cookie=name_value, Origin=stage.url)


def test_a_host_prints_a_link_that_works(tmp_path: Path) -> None:
    """`./muster sign-in` with this host's own key; without an agent it says how to start one."""
    settings = Settings(home=tmp_path, agent=True, agent_port=free_port())
    keys = ensure_local_keys(settings)
    with pytest.raises(SetupFailed, match="is unreachable"):
        sign_in_lines(settings)
    changes = {"agent_port": settings.agent_port, "agent_keys": (keys.chat_digest,)}
    with web_stage(tmp_path, **changes) as stage, stage.client(key=None) as browser:
        token = sign_in_lines(settings)[0].partition("#sign-in=")[2]
        assert 201 == browser.post("/session", json={"token": token}).status_code
