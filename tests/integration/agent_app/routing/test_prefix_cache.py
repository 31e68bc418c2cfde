"""A real llama.cpp reads a prefix once, whatever happens to its memory."""

import asyncio
from pathlib import Path

import httpx

from agent_app.llm.experts import Expert
from agent_app.routing.prefix_cache import PrefixCache
from cli.local_expert.server import prefix_options
from tests.conftest import free_port
from tests.support.llama_server import SMALL_MODEL, llama_server

PREFIX = [{"role": "system", "content": "Answer in one word. " * 20}]
QUESTION = {"messages": [*PREFIX, {"role": "user", "content": "Why?"}], "max_tokens": 1}
QUESTION_TOKENS = 10


async def ask(url: str, *, after_unload: bool = False) -> tuple[bool, int]:
    """Whether the prefix was read ahead, and the uncached tokens of a question after that."""
    paths = []

    async def record(request: httpx.Request) -> None:
        paths.append(request.url.path)

    async with (
        asyncio.timeout(120),
        httpx.AsyncClient(trust_env=False, timeout=120, event_hooks={"request": [record]}) as http,
    ):
        while after_unload and not (await http.get(f"{url}/props")).json()["is_sleeping"]:
            await asyncio.sleep(0.1)
        expert = Expert(name="a", base_url=f"{url}/v1", llama_cpp=True)
        await PrefixCache(lambda: http, {}).restore(expert, PREFIX)
        answer = await http.post(f"{url}/v1/chat/completions", json=QUESTION)
        return "/completion" in paths, answer.json()["timings"]["prompt_n"]


def test_the_prefix_survives_an_unload_and_a_damaged_file_is_replaced(tmp_path: Path) -> None:
    options = ["--threads", "1", "--sleep-idle-seconds", "3", *prefix_options(tmp_path)]
    with llama_server(SMALL_MODEL, free_port(), options=options) as server:
        was_read, uncached = asyncio.run(ask(server.url))
        assert (True, True) == (was_read, uncached <= QUESTION_TOKENS)
        assert (False, uncached) == asyncio.run(ask(server.url, after_unload=True))
        [file] = tmp_path.iterdir()
        file.write_bytes(file.read_bytes()[:100_000])
        assert (True, uncached) == asyncio.run(ask(server.url))
        assert (False, uncached) == asyncio.run(ask(server.url))


def test_a_server_that_cannot_save_still_reads_ahead() -> None:
    with llama_server(SMALL_MODEL, free_port(), options=["--threads", "1"]) as server:
        assert asyncio.run(ask(server.url))[1] <= QUESTION_TOKENS
