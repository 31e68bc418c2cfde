"""Which requests LongPoll holds, and what releases them."""

import asyncio
import json
from typing import Any

import pytest

from runtime.prefect.long_poll import LongPoll

FOREVER = 3600


def post(path: str) -> dict[str, str]:
    return {"type": "http", "method": "POST", "path": f"/api{path}"}


POLL = post("/work_pools/provisioning/get_scheduled_flow_runs")
READ = post("/flow_runs/filter")
CREATE = post("/deployments/1/create_flow_run")
RETRY = post("/flow_runs/1/set_state")


def answer_order(requests: list[dict[str, str]], **seconds: float) -> list[dict[str, str]]:
    answered = []

    async def fake_prefect(scope: dict[str, str], *_: Any) -> None:
        answered.append(scope)

    async def send_all() -> None:
        app = LongPoll(fake_prefect, **seconds)
        async with asyncio.timeout(60):
            await asyncio.gather(*(app(scope, None, None) for scope in requests))

    asyncio.run(send_all())
    return answered


@pytest.mark.parametrize("change", [CREATE, RETRY, {"type": "websocket"}])
def test_a_change_releases_the_polls_of_all_workers(change: dict[str, str]) -> None:
    assert [READ, change, POLL, POLL] == answer_order([POLL, POLL, READ, change], hold=FOREVER)


def test_a_change_between_two_polls_is_not_missed() -> None:
    assert [CREATE, POLL, READ] == answer_order([CREATE, POLL, READ], hold=FOREVER, busy=FOREVER)


def test_polls_are_held_again_afterwards() -> None:
    requests = [CREATE, POLL, POLL, RETRY]
    assert [CREATE, POLL, RETRY, POLL] == answer_order(requests, hold=FOREVER, busy=0)


def forwarded(body: bytes) -> bytes:
    bodies = []

    async def receive() -> dict[str, bytes]:
        return {"body": body}

    async def fake_prefect(_scope: Any, receive: Any, _send: Any) -> None:
        bodies.append((await receive())["body"])

    asyncio.run(LongPoll(fake_prefect, hold=0.02)(POLL, receive, None))
    return bodies[0]


def test_a_held_poll_looks_as_far_ahead_as_a_new_one() -> None:
    body = json.loads(forwarded(b'{"limit": 3, "scheduled_before": "2026-01-01 00:00:00+00:00"}'))
    assert body.pop("scheduled_before") > "2026-01-01T00:00:00.01"
    assert {"limit": 3} == body


@pytest.mark.parametrize("body", [b"", b"{}", b"[]", b'{"sched', b'{"scheduled_before": null}'])
def test_other_bodies_reach_prefect_unchanged(body: bytes) -> None:
    assert body == forwarded(body)


def test_reads_do_not_count_and_a_held_poll_is_answered_in_the_end() -> None:
    assert [READ, READ, POLL] == answer_order([READ, POLL, READ], hold=0.01)


def test_each_change_releases_the_commands_that_follow_a_run(monkeypatch) -> None:
    monkeypatch.setattr("runtime.prefect.long_poll._FOLLOW_SECONDS", FOREVER)
    seen = []

    async def note(message: dict[str, Any], *_: Any) -> None:
        seen.append(message.get("status") or message.get("path"))

    async def follow_twice() -> None:
        app = LongPoll(note)
        for _ in range(2):
            requests = (app(scope, None, note) for scope in (post("/next-change"), READ, RETRY))
            await asyncio.wait_for(asyncio.gather(*requests), 60)

    asyncio.run(follow_twice())
    assert [READ["path"], RETRY["path"], 204, None] * 2 == seen


@pytest.mark.parametrize(
    ("header", "status"), [(b"Basic YTpi", 204), (b"Basic YTpj", 401), (b"", 401)]
)
def test_following_needs_prefects_password(monkeypatch, header, status) -> None:
    monkeypatch.setenv("PREFECT_SERVER_API_AUTH_STRING", "a:b")
    monkeypatch.setattr("runtime.prefect.long_poll._FOLLOW_SECONDS", 0)
    sent = []

    async def send(message) -> None:
        sent.append(message)

    app = LongPoll(lambda *_: send({"status": 401}))
    asyncio.run(app(post("/next-change") | {"headers": [(b"authorization", header)]}, None, send))
    assert status == sent[0]["status"]
