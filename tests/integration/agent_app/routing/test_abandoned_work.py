"""A real llama.cpp stops reading what nobody waits for. Tokens are counted, not seconds."""

import asyncio
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from agent_app.routing.router import Router
from fleet.base.processes.async_tasks import cancel_all
from tasks.models.local.server import prefix_options, server_command
from tasks.models.model_files import find_model
from tests.conftest import free_port
from tests.support.agent_router import heard
from tests.support.llama_server import SMALL_MODEL, LlamaServer, llama_server, model_file
from tests.support.own_server import member_router, requests_begun, tokens_read, whole_log
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until, wait_for

pytestmark = pytest.mark.timeout(600)
SENTENCE, SENTENCE_TOKENS = "The committee met on a grey afternoon. ", 8
LONG, LONG_TOKENS = SENTENCE * 240, 240 * SENTENCE_TOKENS
QUESTION = {"role": "user", "content": "What is the capital of Peru?"}


@pytest.fixture
def server(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[LlamaServer]:
    """With the local server's options, or those of the test's parameter."""
    port = free_port()
    local = server_command(find_model(SMALL_MODEL), (), model_file(), port)
    options = [*getattr(request, "param", local), *prefix_options(tmp_path / "saved")]
    with llama_server(SMALL_MODEL, port, options=[*options, "--threads", "1"]) as started:
        yield started


async def ask(router: Router, *messages: dict[str, str], **how: Any) -> str:
    request = {"messages": [*messages], "max_tokens": 1}
    return await heard(await router.stream(request, conversation="c", **how))


def longest_cached(server: LlamaServer) -> int:
    return max(map(int, re.findall(r"stop processing: n_tokens = (\d+)", whole_log(server))))


@pytest.mark.parametrize("is_prefix", [False, True])
def test_the_next_question_waits_for_no_stopped_one(
    tmp_path: Path, server: LlamaServer, is_prefix: bool
) -> None:
    async def scene() -> None:
        async with member_router(tmp_path, server) as router:
            long = {"role": "system", "content": LONG}
            stopped = asyncio.create_task(ask(router, long, QUESTION, prefix=[long] * is_prefix))
            await until("the reading", lambda: requests_begun(server))
            await cancel_all(stopped)
            await ask(router, QUESTION)

    asyncio.run(scene())
    assert longest_cached(server) < LONG_TOKENS / 2


def test_a_server_stops_reading_when_another_has_answered(
    tmp_path: Path, server: LlamaServer
) -> None:
    def once_it_reads(_: object) -> Script:
        wait_for("the reading", lambda: requests_begun(server))
        return Script()

    async def scene(other: ScriptedExpert) -> None:
        async with member_router(tmp_path, server, f"b={other.url}") as router:
            router.roster.hedge_delay = lambda *_: 0.5  # type: ignore[method-assign]
            await until("its model", lambda: router.roster.named(["b"])[0].model)
            assert ("a", "b") == (await router.choose(QUESTION["content"], "c")).experts
            prefix = [{"role": "system", "content": LONG}]
            assert "Hello, world." == await ask(router, *prefix, QUESTION, prefix=prefix)
            assert requests_begun(server)
            await ask(router, QUESTION, wanted="a", excluded=frozenset("b"))

    with ScriptedExpert(once_it_reads, model="scripted-10m") as other:  # the larger goes first
        asyncio.run(scene(other))
    assert longest_cached(server) < LONG_TOKENS / 2


@pytest.mark.parametrize("server", [(), ("--parallel", "1")], indirect=True)
def test_a_prefix_gives_way_to_a_question_and_is_continued(
    tmp_path: Path, server: LlamaServer
) -> None:
    """Also with llama.cpp's default batch, and if the question takes its slot."""
    prefix, tokens = [{"role": "system", "content": SENTENCE * 50}], 50 * SENTENCE_TOKENS

    async def scene() -> None:
        async with member_router(tmp_path, server) as router:
            router.prefixes.read_ahead(router.roster.experts()[0], prefix)
            await until("the reading", lambda: requests_begun(server) > 2)
            await ask(router, {"role": "system", "content": "Be brief."}, QUESTION)
            assert longest_cached(server) < tokens
            await until("the rest", lambda: longest_cached(server) >= tokens, 300)
            await ask(router, *prefix, QUESTION, prefix=prefix)

    asyncio.run(scene())
    assert sum(tokens_read(server)) < tokens + 50
