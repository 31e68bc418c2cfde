"""Hostile requests below the level of bodies: tokens, lengths, forwarded addresses, floods."""

import json
import socket
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import httpx
import pytest

from fleet.home.settings import Settings
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry
from tests.integration.conftest import OPERATOR_KEY, bearer

JINJA = "{{ lookup('pipe', 'touch /tmp/muster-owned') }}"


@pytest.fixture
def hostile_api(serve_api: Callable[..., Any], registry: Registry, settings: Settings) -> Any:
    """An API with one machine added, on each database."""
    api = serve_api(registry, settings)
    return api, api.add("node-3")["token"]


HOSTILE_TOKENS = ("", " ", "x" * 20_000, "' OR '1'='1", JINJA, "é", "a\tb", "Bearer", "null")


def test_hostile_tokens_are_401(hostile_api) -> None:
    """Whatever stands in place of a token is not found, and does not come back."""
    api, _ = hostile_api
    body = json.dumps(api.report("node-3")).encode()
    for token in HOSTILE_TOKENS:
        answer = _talk(
            api.settings.api_port, _head(token, f"Content-Length: {len(body)}") + body
        ).decode()
        assert (token, "401") == (token, answer.split(" ")[1])
        assert "/problems/token-unknown" in answer
        assert len(token) < 9 or token not in answer


def _talk(port: int, request: bytes) -> bytes:
    """Send bytes as they are and read the answer until the server closes."""
    answer = b""
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection:
        # A server that closes before it has read all resets the connection, behind its answer.
        with suppress(ConnectionError):
            connection.sendall(request)
        with suppress(ConnectionError):
            while chunk := connection.recv(65_536):
                answer += chunk
    return answer


def _head(token: str, *lines: str) -> bytes:
    return "\r\n".join(
        [
            "POST /api/v1/call-home HTTP/1.1",
            "Host: muster",
            "Connection: close",
            "Content-Type: application/json",
            f"Authorization: Bearer {token}",
            *lines,
            "",
            "",
        ]
    ).encode()


def test_a_chunked_body_is_limited_too(hostile_api) -> None:
    """A body without a length is cut off at the limit with 413."""
    api, token = hostile_api
    chunk = b"8000\r\n" + b"A" * 0x8000 + b"\r\n"
    answer = _talk(
        api.settings.api_port, _head(token, "Transfer-Encoding: chunked") + chunk * 3 + b"0\r\n\r\n"
    )
    assert b" 413 " in answer.splitlines()[0]
    assert b"MUSTER_BODY_LIMIT" in answer


@pytest.mark.parametrize(
    ("lines", "body"),
    [
        (("Content-Length: 5",), b'{"hostname":"node-3"}'),
        (("Content-Length: -1",), b"{}"),
        (("Content-Length: many",), b"{}"),
        (("Content-Length: 2", "Content-Length: 3"), b"{}x"),
        (("Content-Length: 2", "Transfer-Encoding: chunked"), b"0\r\n\r\n"),
        (("Content-Length: 99999999999999999999999999",), b"{}"),
        (("X-A: b\x00c", "Content-Length: 2"), b"{}"),
    ],
)
def test_lying_lengths_end_as_4xx(hostile_api, lines: tuple[str, ...], body: bytes) -> None:
    """A length that lies or contradicts itself smuggles nothing past the limits."""
    api, token = hostile_api
    answer = _talk(api.settings.api_port, _head(token, *lines) + body)
    assert answer.split(b" ")[1].startswith(b"4"), answer
    assert 202 == api.call_home(token, api.report("node-3")).status_code


def test_a_length_that_is_never_met_binds_nothing(hostile_api) -> None:
    """A caller that announces more than it sends and leaves is forgotten."""
    api, token = hostile_api
    with socket.create_connection(("127.0.0.1", api.settings.api_port)) as connection:
        connection.sendall(_head(token, "Content-Length: 5000") + b'{"hostname":')
    assert 202 == api.call_home(token, api.report("node-3")).status_code
    with api.registry.read() as session:
        assert 1 == len(provisionings.listing(session))


def test_forwarded_addresses_of_strangers_are_ignored(hostile_api) -> None:
    """Without trusted proxies a forwarding header changes nothing."""
    api, token = hostile_api
    headers = {
        "Authorization": f"Bearer {token}",
        "X-Forwarded-For": "203.0.113.9",
        "Forwarded": "for=203.0.113.9",
        "X-Real-IP": JINJA,
    }
    assert (
        202
        == api.http.post(
            "/api/v1/call-home", json=api.report("node-3"), headers=headers
        ).status_code
    )
    with api.registry.read() as session:
        assert "127.0.0.1" == machines.get(session, "node-3").address


def test_a_trusted_proxys_caller_is_believed(
    serve_api: Callable[..., Any], registry: Registry, settings: Settings
) -> None:
    """Behind a trusted proxy the address is the right-most hop that it vouches for."""
    api = serve_api(registry, settings, trusted_proxies=("127.0.0.1",))
    token = api.add("node-3")["token"]
    headers = {"Authorization": f"Bearer {token}", "X-Forwarded-For": f"{JINJA}, 10.9.8.7"}
    api.http.post("/api/v1/call-home", json=api.report("node-3"), headers=headers)
    with api.registry.read() as session:
        assert "10.9.8.7" == machines.get(session, "node-3").address


def test_too_many_requests_are_429_per_source(
    serve_api: Callable[..., Any], registry: Registry, settings: Settings
) -> None:
    """A source over the limit waits, told how long; others and the monitoring do not."""
    api = serve_api(registry, settings, rate_limit="5/minute")
    statuses = [api.http.get("/api/v1/machines").status_code for _ in range(7)]
    assert [401] * 5 + [429] * 2 == statuses
    refused = api.http.get("/api/v1/machines")
    assert 1 <= int(refused.headers["retry-after"]) <= 60
    assert "MUSTER_RATE_LIMIT" in refused.json()["remedy"]
    assert 200 == api.http.get("/healthz").status_code
    assert 200 == api.http.get("/metrics").status_code
    other = httpx.HTTPTransport(local_address="127.0.0.2")
    with httpx.Client(transport=other, base_url=api.url) as neighbour:
        assert 401 == neighbour.get("/api/v1/machines").status_code


def test_an_operators_polling_uses_up_no_limit(
    serve_api: Callable[..., Any], registry: Registry, settings: Settings
) -> None:
    """Wrong keys, and an operator's changes, are still limited."""
    api = serve_api(registry, settings, rate_limit="2/minute")

    def statuses(key: str, method: str, path: str) -> list[int]:
        return [api.http.request(method, path, headers=bearer(key)).status_code for _ in range(4)]

    assert [401, 401, 429, 429] == statuses("a-wrong-key", "GET", "/api/v1/machines")
    assert [200] * 4 == statuses(OPERATOR_KEY, "GET", "/api/v1/machines")
    assert [404, 404, 429, 429] == statuses(OPERATOR_KEY, "POST", "/api/v1/machines/none/retire")
    assert [200] * 4 == statuses(OPERATOR_KEY, "GET", "/api/v1/machines")


def test_scrapes_have_a_limit_of_their_own(
    serve_api: Callable[..., Any], registry: Registry, settings: Settings
) -> None:
    """Each reads the registry, so nobody may ask for them without end."""
    api = serve_api(registry, settings)
    statuses = [api.http.get("/metrics").status_code for _ in range(121)]
    assert [200] * 120 + [429] == statuses
    assert 401 == api.http.get("/api/v1/machines").status_code
