"""The router over real experts: two llama.cpp servers with a real model, killed as they answer."""

import asyncio
import statistics
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import httpx
import pytest

from agent_app.llm.chunks import Answerer, prompt_progress_of
from agent_app.llm.experts import Expert
from agent_app.llm.messages import body_for
from agent_app.llm.relay import Upstream
from agent_app.routing.circuit_breaker import Seen
from agent_app.routing.records import RoutingRecord
from agent_app.routing.router import Router
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.agent_router import HELLO
from tests.support.llama_server import (
    SMALL_MODEL,
    LlamaServer,
    llama_server,
    model_file,
    server_command,
    wait_until_serving,
    with_tool_template,
)
from tests.support.waiting import until

TURNS = 16
QUESTIONS = (
    "What is a computer?",
    "Name three colours.",
    "Why is the sky blue?",
    "How do I boil an egg?",
    "Tell me about Berlin.",
)

# A cache without the engine's build makes the first of these tests build it.
pytestmark = pytest.mark.timeout(3600)


class House:
    """Two real experts, `a` and `b`, that can be killed and started again at their places."""

    def __init__(self) -> None:
        server_command()
        model_file()
        self.ports = {"a": free_port(), "b": free_port()}
        self._stacks = {name: ExitStack() for name in self.ports}
        self.servers: dict[str, LlamaServer] = {}
        for name in self.ports:
            self.start(name, wait=True)

    def start(self, name: str, *, wait: bool) -> None:
        self._stacks[name].close()
        context = llama_server(
            SMALL_MODEL,
            self.ports[name],
            alias=f"real-{name}",
            context=1024,
            slots=1,
            options=("--threads", "1"),
            wait=wait,
        )
        self.servers[name] = self._stacks[name].enter_context(context)

    def revive(self) -> None:
        """Start again what was killed."""
        for name, server in self.servers.items():
            if server.process.poll() is not None:
                self.start(name, wait=True)

    def close(self) -> None:
        for stack in self._stacks.values():
            stack.close()

    def settings(self, home: Path) -> Settings:
        entries = tuple(f"{name}=http://127.0.0.1:{port}" for name, port in self.ports.items())
        return Settings(experts=entries, home=home)


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    house = House()
    yield house
    house.close()


async def turn(
    router: Router, text: str, *, after: int | None = None, kill: Callable[[str], None]
) -> tuple[str, RoutingRecord]:
    """One question of 24 tokens; `after` so many pieces `kill` is told who is answering."""
    request = {
        "messages": [{"role": "user", "content": text}],
        "max_tokens": 24,
        "temperature": 0.0,
    }
    answer = await router.stream(request, conversation="c")
    said, pieces, finished = "", 0, False
    async for chunk in answer:
        if not chunk.choices:
            continue
        said += chunk.choices[0].delta.content or ""
        finished = finished or chunk.choices[0].finish_reason is not None
        pieces += bool(chunk.choices[0].delta.content)
        if pieces == after and answer.expert is not None:
            after = None
            kill(answer.expert.name)
    assert answer.record is not None
    assert finished
    return said, answer.record


def test_no_turn_fails_while_experts_are_killed(house: House, tmp_path: Path) -> None:
    """kill -9 before and in the middle of answers: every turn ends whole, and nothing is told
    twice; a death before the first token is noticed long before the first token's timeout.
    """
    records: list[RoutingRecord] = []
    late: list[float] = []
    seams: list[int] = []

    async def work() -> None:
        router = Router(house.settings(tmp_path))
        await router.start()
        try:
            for number in range(TURNS):
                text = QUESTIONS[number % len(QUESTIONS)]
                killed: list[str] = []

                def kill(name: str, killed: list[str] = killed) -> None:
                    house.servers[name].kill()
                    killed.append(name)

                how = number % 4
                if how == 1:
                    kill(router.roster.sticky("c") or "a")
                said, record = await turn(router, text, after=4 if how == 3 else None, kill=kill)
                records.append(record)
                assert said.strip()
                if how == 1:
                    late.append(sum(one.seconds for one in record.attempts if one.fault))
                    assert record.expert != killed[0]
                if how == 3:
                    # None where all was said before the kill came.
                    assert record.seams <= 1, record
                    seams.append(record.seams)
                for name in killed:
                    await asyncio.to_thread(house.start, name, wait=True)
                    seen = await wait_seen(router, name)
                    assert Seen.READY is seen
        finally:
            await router.stop()

    asyncio.run(work())
    assert TURNS == len(records)
    assert [] == [record for record in records if not record.ok]
    assert 1 in seams
    assert statistics.median(late) < 2, late


async def wait_seen(router: Router, name: str) -> Seen:
    """Wait until the router sees an expert ready."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        seen = next(one.seen for one in router.experts() if one.expert.name == name)
        if seen is Seen.READY:
            return seen
        await asyncio.sleep(0.05)
    return Seen.DOWN


def test_what_is_said_goes_on_where_it_broke_off(house: House, tmp_path: Path) -> None:
    """With the same model and no chance in it, a continued answer equals one in a piece."""

    async def work() -> tuple[str, str]:
        router = Router(house.settings(tmp_path))
        await router.start()
        try:
            whole, record = await turn(router, QUESTIONS[0], kill=print)
            broken = ""
            # There is no continuation where all was said before the kill came.
            for _ in range(9):
                broken, record = await turn(
                    router, QUESTIONS[0], after=6, kill=lambda name: house.servers[name].kill()
                )
                await asyncio.to_thread(house.revive)
                if record.seams:
                    break
            assert 1 == record.seams
            return whole, broken
        finally:
            await router.stop()

    whole, broken = asyncio.run(work())
    # The limit of tokens counts anew for who goes on.
    assert broken.startswith(whole)


def test_a_frozen_expert_is_overtaken(house: House, tmp_path: Path) -> None:
    """An expert that keeps its sockets but does nothing is overtaken, and left out afterwards."""

    async def work() -> None:
        router = Router(house.settings(tmp_path))
        await router.start()
        try:
            first = (await turn(router, QUESTIONS[1], kill=print))[1].expert
            assert first is not None
            for _ in range(3):
                await turn(router, QUESTIONS[1], kill=print)
            house.servers[first].stop()
            try:
                said, record = await turn(router, QUESTIONS[2], kill=print)
                assert said.strip()
                assert first != record.expert
                assert record.ttft is not None
                assert record.ttft < 15, "before the first token's time is over"
            finally:
                house.servers[first].go_on()
        finally:
            await router.stop()

    asyncio.run(work())


def test_what_llama_cpp_says_of_itself_is_learned(house: House, tmp_path: Path) -> None:
    """Model, context and whether it can see or call tools are taken from a real server."""

    async def work() -> None:
        router = Router(house.settings(tmp_path))
        await router.start()
        try:
            assert Seen.READY is await wait_seen(router, "a")
        finally:
            await router.stop()
        expert = router.experts()[0].expert
        assert ("real-a", 1024, False, False) == (
            expert.model,
            expert.context,
            expert.vision,
            expert.tools,
        )

    asyncio.run(work())


@pytest.mark.parametrize("value", ["192.168.178.143", "3f9a61c2-07b4-4e58-9d13-c85a20e7f6b1"])
def test_an_address_or_id_is_quoted_exactly(house: House, tmp_path: Path, value: str) -> None:
    """llama.cpp's repetition penalties would forbid copying it from the prompt."""
    messages = [
        {"role": "user", "content": f"The value is {value}. Repeat it exactly."},
        {"role": "assistant", "content": f'{{"value": "{value[:3]}'},
    ]
    request = {"messages": messages, "max_tokens": 44, "temperature": 0.0, "stop": ['"']}

    async def work() -> str:
        router = Router(house.settings(tmp_path))
        await router.start()
        try:
            await until(
                "the servers' reports", lambda: all(e.llama_cpp for e in router.roster.experts())
            )
            return (await router.complete(request, conversation="c")).text
        finally:
            await router.stop()

    assert value[3:] in asyncio.run(work())


def test_llama_cpp_reports_its_progress_in_reading_a_prompt(house: House) -> None:
    """The reports count as signs of life; the answer still begins with its role."""
    expert = Expert(name="a", base_url=f"{house.servers['a'].url}/v1", llama_cpp=True)

    async def work() -> None:
        async with httpx.AsyncClient(trust_env=False, timeout=60) as http:
            body = body_for(expert, HELLO | {"max_tokens": 1})
            upstream = Upstream(http, expert, body, Answerer())
            await upstream.begin(last=True)
            first = await upstream.next(60)
            await upstream.close()
        assert upstream.progress_at is not None
        assert first is not None
        assert ("assistant", None) == (first.choices[0].delta.role, prompt_progress_of(first))

    asyncio.run(work())


def test_with_a_named_tool_llama_cpp_cannot_end_in_plain_text(tmp_path: Path) -> None:
    """It allows text before the call, but no end without one. Left alone, the model says "Hi."."""
    tool = {"type": "function", "function": {"name": "greeting", "parameters": {"type": "object"}}}
    request = {
        "messages": [{"role": "user", "content": "Say only: hi"}],
        "tools": [tool],
        "max_tokens": 12,
        "temperature": 0.0,
    }
    (model := tmp_path / "tools.gguf").write_bytes(with_tool_template())

    async def work(url: str, choice: object) -> str:
        router = Router(Settings(experts=(f"a={url}",), home=tmp_path))
        await router.start()
        try:
            await until("the server's report", lambda: router.experts()[0].expert.llama_cpp)
            whole = await router.complete(request | {"tool_choice": choice}, conversation="c")
            return whole.completion.choices[0].finish_reason
        finally:
            await router.stop()

    with llama_server(model, free_port(), context=1024, options=("--threads", "1")) as server:
        assert "stop" == asyncio.run(work(server.url, "auto"))
        assert asyncio.run(work(server.url, tool)) in {"tool_calls", "length"}


def test_a_loading_expert_is_left_to_load(house: House, tmp_path: Path) -> None:
    """While one still loads (503), the other answers; then both are ready again."""
    house.servers["a"].kill()
    house.start("a", wait=False)

    async def work() -> RoutingRecord:
        router = Router(house.settings(tmp_path))
        try:
            return (await turn(router, QUESTIONS[3], kill=print))[1]
        finally:
            await router.release()

    record = asyncio.run(work())
    assert record.ok
    wait_until_serving(house.servers["a"])
