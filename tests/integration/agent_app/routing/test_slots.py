"""Prompts stay cached in a real llama.cpp with two slots. Its log says what it reads."""

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from agent_app.llm.experts import Expert
from agent_app.routing.router import Router
from tasks.local_expert.server import prefix_options, server_command
from tasks.models.model_files import find_model
from tests.conftest import free_port
from tests.support.agent_router import heard, settings
from tests.support.llama_server import (
    SMALL_MODEL,
    LlamaServer,
    llama_server,
    model_file,
    with_tool_template,
)
from tests.support.waiting import until

pytestmark = pytest.mark.timeout(600)
# A common start, like that of SmolLM3's template, draws both prompts to one slot.
HEADER = "You are a helpful assistant in a house. " * 3
PLAN = [{"role": "system", "content": HEADER + "Answer in one word. " * 12}]
TALK = [{"role": "system", "content": HEADER + "Be kind and brief. " * 8}]
QUESTION = {"role": "user", "content": "And what else is there to see in Rome?"}
ONE_TURN = 26


def tokens_read(server: LlamaServer) -> list[int]:
    return [*map(int, re.findall(r"prompt eval time.*?/ *(\d+) tokens", server.log.read_text()))]


@asynccontextmanager
async def member_router(home: Path, server: LlamaServer) -> AsyncIterator[Router]:
    router = Router(settings(home, local_expert=False, first_token_timeout=120, token_timeout=60))
    router.roster.replace(
        "consul", [Expert(name="a", base_url=f"{server.url}/v1", source="consul")]
    )
    await router.start()
    try:
        await until("its slots", lambda: router.roster.experts()[0].slots)
        yield router
    finally:
        await router.stop()


async def plan(router: Router, conversation: str = "c") -> None:
    request = {"messages": [*PLAN, QUESTION], "grammar": 'root ::= "get(cores)"', "logprobs": True}
    made = await router.complete(request, conversation=conversation, prefix=PLAN)
    assert "get(cores)" == made.text
    assert sum(made.logprobs) < -5  # the model's own probabilities, before the grammar


@pytest.mark.parametrize(("flags", "prefix"), [("local", []), ("member", []), ("member", TALK)])
def test_planning_and_talk_keep_their_caches(tmp_path: Path, flags: str, prefix: Any) -> None:
    async def scene(server: LlamaServer) -> None:
        async with member_router(tmp_path, server) as router:
            history = [*TALK]
            for _ in range(3):
                await plan(router)
                history.append(QUESTION)
                request = {"messages": history, "max_tokens": 4, "temperature": 0}
                said = await heard(await router.stream(request, conversation="c", prefix=prefix))
                history.append({"role": "assistant", "content": said})
            await asyncio.gather(*(plan(router, name) for name in "def"))

    port = free_port()
    local = server_command(find_model(SMALL_MODEL), (), model_file(), port)
    options = [*(local if flags == "local" else ()), *prefix_options(tmp_path / "saved")]
    with llama_server(SMALL_MODEL, port, options=[*options, "--threads", "1"]) as server:
        asyncio.run(scene(server))
        read = tokens_read(server)
    assert [0, 2] == [at for at, count in enumerate(read) if count > ONE_TURN], read


def test_a_member_keeps_the_tool_prompt_in_one_file_across_a_restart(tmp_path: Path) -> None:
    async def ask(server: LlamaServer, count: int) -> None:
        functions = [{"name": f"look_{n}", "parameters": {"type": "object"}} for n in range(count)]
        tools = [{"type": "function", "function": each} for each in functions]
        system = {"role": "system", "content": "Help."}
        request = {"messages": [system, QUESTION], "tools": tools, "max_tokens": 1}
        async with member_router(tmp_path, server) as router:
            await heard(await router.stream(request, conversation="c", as_agent=True))

    (model := tmp_path / "model.gguf").write_bytes(with_tool_template())
    options, most = ["--threads", "1", *prefix_options(tmp_path / "saved")], []
    for count in (20, 21):
        with llama_server(model, free_port(), options=options) as server:
            asyncio.run(ask(server, count))
            most.append(max(tokens_read(server)))
    assert most[0] > ONE_TURN >= most[1]
    assert 1 == len([*(tmp_path / "saved").iterdir()])
