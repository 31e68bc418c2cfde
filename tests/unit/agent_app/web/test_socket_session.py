"""A socket ends with the browser session that opened it."""

import asyncio
from datetime import timedelta
from pathlib import Path

import pytest
from starlette.types import Message, Receive, Scope, Send

from agent_app.storage.store import Store
from agent_app.web.auth.access import Access
from agent_app.web.auth.sign_ins import SignIns, cookie_name
from agent_app.web.auth.tickets import Tickets
from fleet.home.keys import Keyring, digest_of
from fleet.home.settings import Settings
from tests.support.agent_gate import Clock


@pytest.mark.parametrize("path", ["/ws", "/ws/voice"])
def test_no_message_arrives_after_the_session_has_expired(tmp_path: Path, path: str) -> None:
    settings, clock = Settings(home=tmp_path, agent_keys=(digest_of("a key"),)), Clock()
    received: list[str] = []
    sent: list[Message] = []

    async def route(_scope: Scope, receive: Receive, _send: Send) -> None:
        for _ in range(2):
            received.append((await receive())["type"])
            clock.now += timedelta(seconds=61)

    async def receive() -> Message:
        return {"type": "websocket.receive", "bytes": b"yes"}

    async def send(message: Message) -> None:
        sent.append(message)

    async def connect(sign_ins: SignIns) -> None:
        session = await sign_ins.sign_in(Keyring(settings).listing()[0].id)
        headers = [
            (b"host", b"localhost"),
            (b"origin", b"http://localhost"),
            (b"cookie", f"{cookie_name(settings)}={session.token}".encode()),
        ]
        access = Access(route, settings=settings, tickets=Tickets(), sign_ins=sign_ins)
        await access({"type": "websocket", "path": path, "headers": headers}, receive, send)

    store = Store(tmp_path / "agent.db")
    try:
        asyncio.run(connect(SignIns(store, 60, clock)))
    finally:
        store.close()
    assert ["websocket.receive", "websocket.disconnect"] == received
    assert [("websocket.close", 1008)] == [(each["type"], each["code"]) for each in sent]
