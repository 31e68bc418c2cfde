"""A real llama.cpp reads a prefix once, whatever happens to its memory."""

import asyncio
from pathlib import Path

import httpx

from agent_app.llm.experts import Expert
from agent_app.routing.prefix_cache import PrefixCache
from tasks.models.local.server import prefix_options
from tests.conftest import free_port
from tests.support.llama_server import SMALL_MODEL, llama_server

PREFIX = [{"role": "system", "content": "Answer in one word. " * 20}]
QUESTION = {"messages": [*PREFIX, {"role": "user", "content": "Why?"}], "max_tokens": 1}
QUESTION_TOKENS = 10


class Client:
    def __init__(self) -> None:
        self._paths: list[str] = []
        hooks = {"request": [self._record]}
        self.http = httpx.AsyncClient(trust_env=False, timeout=120, event_hooks=hooks)
        self._cache = PrefixCache(lambda: self.http, {})

    async def _record(self, request: httpx.Request) -> None:
        self._paths.append(request.url.path)

    async def restore(self, url: str) -> None:
        self._paths.clear()
        await self._cache.restore(Expert(name="a", base_url=f"{url}/v1", llama_cpp=True), PREFIX)

    async def reads_prefix(self, url: str) -> bool:
        """Whether the prefix is read ahead of a question. The question itself must not read it."""
        await self.restore(url)
        answer = await self.http.post(f"{url}/v1/chat/completions", json=QUESTION)
        assert answer.json()["timings"]["prompt_n"] <= QUESTION_TOKENS
        return "/completion" in self._paths


def test_the_prefix_survives_an_unload_and_a_truncated_file_is_replaced(tmp_path: Path) -> None:
    options = ["--threads", "1", *prefix_options(tmp_path)]

    async def scene(client: Client) -> None:
        async with asyncio.timeout(240), client.http:
            sleepy = [*options, "--sleep-idle-seconds", "3"]
            with llama_server(SMALL_MODEL, free_port(), options=sleepy) as server:
                assert await client.reads_prefix(server.url)
                while not (await client.http.get(f"{server.url}/props")).json()["is_sleeping"]:
                    await asyncio.sleep(0.1)
                assert not await client.reads_prefix(server.url)
                _truncate(tmp_path)
                await client.restore(server.url)  # llama.cpp aborts
            with llama_server(SMALL_MODEL, free_port(), options=options) as server:
                assert [True, False] == [await client.reads_prefix(server.url) for _ in range(2)]

    asyncio.run(scene(Client()))


def test_a_server_that_cannot_save_reads_ahead_once() -> None:
    async def scene(client: Client, url: str) -> list[bool]:
        async with client.http:
            return [await client.reads_prefix(url) for _ in range(2)]

    with llama_server(SMALL_MODEL, free_port(), options=["--threads", "1"]) as server:
        assert [True, False] == asyncio.run(scene(Client(), server.url))


def _truncate(folder: Path) -> None:
    [file] = folder.iterdir()
    file.write_bytes(file.read_bytes()[:100_000])
