"""Experts from a real Consul agent: registered, failing, gone, Consul away."""

import asyncio
import socket
import threading
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from agent_app.routing.router import Router
from fleet.home.settings import Settings
from tests.support.consul import Consul
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until

# Long before a blocking query would end by itself, which is after 30 s.
SOON = 10.0
HELLO = {"messages": [{"role": "user", "content": "hello"}]}


def routed(tmp_path: Path, consul: Consul | str, **changes: Any) -> Router:
    url = consul if isinstance(consul, str) else consul.url
    values = {"consul_url": url, "local_expert": False, "experts": (), "home": tmp_path}
    return Router(Settings(**(values | changes)))


def names(router: Router) -> list[str]:
    return sorted(status.expert.name for status in router.experts())


def test_experts_come_and_go_within_a_second(
    tmp_path: Path, make_consul: Callable[..., Consul]
) -> None:
    """An expert is known within a second of its registration, with what its meta data says; one
    whose check fails, or that is deregistered, is gone as soon.
    """
    consul = make_consul()

    async def work() -> None:
        router = routed(tmp_path, consul)
        await router.start()
        try:
            consul.register("e1", 8081, "coder", model="q-7b", context="4096", vision="yes")
            await until("e1", lambda: names(router) == ["e1"], SOON)
            (status,) = router.experts()
            assert ("q-7b", 4096, True, ("coder",), "consul") == (
                status.expert.model,
                status.expert.context,
                status.expert.vision,
                status.expert.domains,
                status.expert.source,
            )
            consul.register("e2", 8082, "general", tokens_per_second="3.9")
            await until("e2", lambda: names(router) == ["e1", "e2"], SOON)
            consul.put("check/fail/check-e1")
            await until("e1 to be gone", lambda: names(router) == ["e2"], SOON)
            consul.put("check/pass/check-e1")
            await until("e1 to be back", lambda: names(router) == ["e1", "e2"], SOON)
            consul.put("service/deregister/e2")
            await until("e2 to be gone", lambda: names(router) == ["e1"], SOON)
        finally:
            await router.stop()

    asyncio.run(work())


def test_while_consul_is_away_the_last_good_set_stays(
    tmp_path: Path, make_consul: Callable[..., Consul]
) -> None:
    """Killing Consul changes nothing for questions; once it is back, changes come again."""
    consul = make_consul()
    with ScriptedExpert(Script(say=("here",))) as expert:

        async def work() -> None:
            router = routed(tmp_path, consul)
            await router.start()
            try:
                consul.register("e1", expert.port, "general")
                await until("e1", lambda: names(router) == ["e1"])
                consul.kill()
                for _ in range(5):
                    whole = await router.complete(HELLO, conversation="c")
                    assert "here" == whole.text
                    await asyncio.sleep(0.3)
                assert ["e1"] == names(router)
                await asyncio.to_thread(consul.start)
                await asyncio.to_thread(consul.register, "e2", expert.port, "coder")
                await until("e2", lambda: "e2" in names(router))
            finally:
                await router.stop()

        asyncio.run(work())


def test_a_router_may_start_before_consul(
    tmp_path: Path, make_consul: Callable[..., Consul]
) -> None:
    """Where Consul is not there yet, its experts come as soon as it is."""

    async def work() -> None:
        consul = await asyncio.to_thread(make_consul)
        consul.register("e1", 8081, "general")
        consul.kill()
        router = routed(tmp_path, consul)
        await router.start()
        try:
            await asyncio.sleep(0.5)
            assert [] == names(router)
            await asyncio.to_thread(consul.start)
            await asyncio.to_thread(consul.register, "e1", 8081, "general")
            await until("e1", lambda: names(router) == ["e1"])
        finally:
            await router.stop()

    asyncio.run(work())


def test_the_token_is_ours_not_the_environments(
    tmp_path: Path, make_consul: Callable[..., Consul], monkeypatch: pytest.MonkeyPatch
) -> None:
    """With ACLs on, the setting's token is used, not the one in CONSUL_HTTP_TOKEN."""
    token = str(uuid.uuid4())
    consul = make_consul(token)
    consul.register("e1", 8081, "general")
    monkeypatch.setenv("CONSUL_HTTP_TOKEN", str(uuid.uuid4()))

    async def work() -> None:
        router = routed(tmp_path, consul, consul_token=token)
        blind = routed(tmp_path, consul)
        await router.start()
        await blind.start()
        try:
            await until("e1", lambda: names(router) == ["e1"])
            assert [] == names(blind)
        finally:
            await router.stop()
            await blind.stop()

    asyncio.run(work())


def test_only_experts_with_the_tags_are_asked(
    tmp_path: Path, make_consul: Callable[..., Consul]
) -> None:
    """The pattern of tags and the service's name are settings."""
    consul = make_consul()
    consul.register("e1", 8081, "coder")
    consul.register("e2", 8082, "law")

    async def work() -> None:
        router = routed(tmp_path, consul, expert_tags="^(coder|general)$")
        other = routed(tmp_path, consul, expert_service="llm")
        await router.start()
        await other.start()
        try:
            await until("e1", lambda: names(router) == ["e1"])
            assert [] == names(other)
        finally:
            await router.stop()
            await other.stop()

    asyncio.run(work())


def test_experts_by_setting_stand_beside_consuls(
    tmp_path: Path, make_consul: Callable[..., Consul]
) -> None:
    """An expert of the settings keeps its name, whoever registers the same one in Consul."""
    consul = make_consul()
    consul.register("mine", 9, "general")
    consul.register("e1", 8081, "coder")

    async def work() -> None:
        router = routed(tmp_path, consul, experts=("mine=http://127.0.0.1:8083",))
        await router.start()
        try:
            await until("both", lambda: names(router) == ["e1", "mine"])
            urls = {one.expert.name: one.expert.base_url for one in router.experts()}
            assert "http://127.0.0.1:8083/v1" == urls["mine"]
        finally:
            await router.stop()

    asyncio.run(work())


def test_garbage_from_consul_leaves_the_set_as_it_is(tmp_path: Path) -> None:
    """A server that answers, but is no Consul, is Consul away."""
    with answering(b"<html>who are you?</html>") as url:

        async def work() -> None:
            router = routed(tmp_path, url, experts=("a=http://127.0.0.1:9",))
            await router.start()
            await asyncio.sleep(0.8)
            assert ["a"] == names(router)
            await router.stop()

        asyncio.run(work())


@contextmanager
def answering(body: bytes) -> Iterator[str]:
    """A server on loopback that gives every request the same answer."""
    listener = socket.create_server(("127.0.0.1", 0))

    def serve() -> None:
        while True:
            try:
                connection, _ = listener.accept()
            except OSError:
                return
            with connection:
                connection.recv(65_536)
                head = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n"
                connection.sendall(head.encode() + body)

    thread = threading.Thread(target=serve, daemon=True)
    thread.start()
    try:
        yield f"http://127.0.0.1:{listener.getsockname()[1]}"
    finally:
        listener.shutdown(socket.SHUT_RDWR)
        listener.close()
        thread.join(30)
