"""Prompts stay cached in a real llama.cpp with two slots. Its log says what it reads."""

import asyncio
from pathlib import Path
from typing import Any

import pytest

from agent_app.routing.router import Router
from tasks.models.local.server import prefix_options, server_command
from tasks.models.model_files import find_model
from tests.conftest import free_port
from tests.support.agent_router import heard
from tests.support.llama_server import (
    SMALL_MODEL,
    LlamaServer,
    llama_server,
    model_file,
    with_tool_template,
)
from tests.support.own_server import member_router, tokens_read

pytestmark = pytest.mark.timeout(600)
# A common start, like that of SmolLM3's template, draws both prompts to one slot.
HEADER = "You are a helpful assistant in a house. " * 3
PLAN = [{"role": "system", "content": HEADER + "Answer in one word. " * 12}]
TALK = [{"role": "system", "content": HEADER + "Be kind and brief. " * 8}]
QUESTION = {"role": "user", "content": "And what else is there to see in Rome?"}
ONE_TURN = 26


async def plan(router: Router, conversation: str = "c") -> None:
    request = {"messages": [*PLAN, QUESTION], "grammar": 'root ::= "get(cores)"', "logprobs": True}
    made = await router.complete(request, conversation=conversation, prefix=PLAN)
    assert "get(cores)" == made.text
    assert sum(made.logprobs) < -5  # the model's own probabilities, before the grammar


@pytest.mark.parametrize(
    ("flags", "prefix"),
    [("local", []), ("member", []), ("member", TALK), ("one slot", TALK), ("no files", TALK)],
)
def test_planning_and_talk_keep_their_caches(tmp_path: Path, flags: str, prefix: Any) -> None:
    async def scene(server: LlamaServer) -> list[int]:
        async with member_router(tmp_path, server) as router:
            history, first_round = [*TALK], 0
            for _ in range(3):
                await plan(router)
                history.append(QUESTION)
                request = {"messages": history, "max_tokens": 4, "temperature": 0}
                said = await heard(await router.stream(request, conversation="c", prefix=prefix))
                history.append({"role": "assistant", "content": said})
                first_round = first_round or len(tokens_read(server))
            await asyncio.gather(*(plan(router, name) for name in "def"))
        return tokens_read(server)[first_round:]

    port, files = free_port(), prefix_options(tmp_path / "saved")
    options = {
        "local": [*server_command(find_model(SMALL_MODEL), (), model_file(), port), *files],
        "member": files,
        "one slot": ["--parallel", "1", *files],
        "no files": ["--parallel", "1", "--cache-ram", "256"],
    }[flags]
    with llama_server(SMALL_MODEL, port, options=[*options, "--threads", "1"]) as server:
        read = asyncio.run(scene(server))
    # A single slot with files gets only the prefix back, and reads the earlier turns again.
    assert (7, True) == (len(read), max(read) <= ONE_TURN * (3 if flags == "one slot" else 1)), read
    assert {each.suffix for each in (tmp_path / "saved").iterdir()} <= {".bin"}


def test_a_member_keeps_the_tool_prompt_in_one_file_across_a_restart(tmp_path: Path) -> None:
    async def ask(server: LlamaServer, count: int) -> None:
        functions = [{"name": f"look_{n}", "parameters": {"type": "object"}} for n in range(count)]
        tools = [{"type": "function", "function": each} for each in functions]
        system = {"role": "system", "content": "Help."}
        request = {"messages": [system, QUESTION], "tools": tools, "max_tokens": 1}
        async with member_router(tmp_path, server) as router:
            await heard(await router.stream(request, conversation="c", as_agent=True))

    (model := tmp_path / "model.gguf").write_bytes(with_tool_template())
    options, read = ["--threads", "1", *prefix_options(tmp_path / "saved")], []
    for count in (20, 21):
        with llama_server(model, free_port(), options=options) as server:
            asyncio.run(ask(server, count))
            read.append(sum(tokens_read(server)))
    assert read[0] > 2 * ONE_TURN >= read[1]
    assert 1 == len([*(tmp_path / "saved").iterdir()])
