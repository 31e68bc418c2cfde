"""The same words, said in every way that there is, do the same."""

import asyncio
import json
from collections.abc import Awaitable, Callable
from pathlib import Path

import httpx
import httpx2
import websockets
from mcp.client.client import Client
from mcp.client.streamable_http import streamable_http_client

from agent_app.records import Message, Origin, Role
from agent_app.web_server import WebServer
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.agent_memory import conversations_in

WORDS = "use the language model qwen3-0.6b"
SECONDS = 60.0


async def typed(stage: Stage) -> None:
    await stage.says(WORDS, "typed")


async def asked_by_curl(stage: Stage) -> None:
    async with client(stage) as http:
        said = {"text": WORDS, "conversation": "curl"}
        answer = await http.post("/api/chat", json=said, headers={"Accept": "application/json"})
        assert answer.json()["approvals"]


async def typed_on_the_page(stage: Stage) -> None:
    url = stage.services.settings.agent_url.replace("http", "ws", 1)
    async with websockets.connect(f"{url}/ws?conversation=page") as socket:
        message = f'{{"type": "chat", "text": "{WORDS}", "conversation": "page"}}'
        await socket.send(message)
        while "turn-end" not in str(await socket.recv()):
            pass


async def said_by_an_mcp_client(stage: Stage) -> None:
    url = f"{stage.services.settings.agent_url}/mcp"
    async with (
        httpx2.AsyncClient(trust_env=False, timeout=SECONDS) as http,
        Client(streamable_http_client(url, http_client=http)) as mcp,
    ):
        answer = await mcp.call_tool("say", {"text": WORDS})
        assert "approval" in (answer.structured_content or {})
        refused = await mcp.call_tool("say", {"text": "approve"})
        assert "A program cannot approve" in str(refused.content)


async def said_by_an_openai_client(stage: Stage) -> None:
    body = {"model": "muster", "messages": [{"role": "user", "content": WORDS}]}
    async with client(stage) as http:
        whole = (await http.post("/v1/chat/completions", json=body)).json()
        assert "qwen3-0.6b" in whole["choices"][0]["message"]["content"]
        # Some ask for a title then, with all that was said; no expert is here to find one.
        title = f"# Task: a title\n{WORDS}"
        body = {"model": "muster", "messages": [{"role": "user", "content": title}]}
        assert 503 == (await http.post("/v1/chat/completions", json=body)).status_code


async def spoken(stage: Stage) -> None:
    """As the transcript of an RTVI client that recognises speech itself."""
    url = stage.services.settings.agent_url.replace("http", "ws", 1)
    async with websockets.connect(f"{url}/ws?conversation=voice") as socket:
        message = {"label": "rtvi-ai", "type": "send-text", "data": {"content": WORDS}}
        await socket.send(json.dumps(message))
        while "turn-end" not in str(await socket.recv()):
            pass


def client(stage: Stage) -> httpx.AsyncClient:
    url = stage.services.settings.agent_url
    return httpx.AsyncClient(base_url=url, trust_env=False, timeout=SECONDS)


WAYS: dict[str, Callable[[Stage], Awaitable[None]]] = {
    "typed": typed,
    "curl": asked_by_curl,
    "page": typed_on_the_page,
    "mcp": said_by_an_mcp_client,
    "v1-": said_by_an_openai_client,
    "voice": spoken,
}


def test_the_same_words_do_the_same_whichever_way_they_come(tmp_path: Path) -> None:
    """One intent, one approval and one log entry each; only who asked differs."""

    async def scene(stage: Stage) -> None:
        web = WebServer(stage.services)
        await asyncio.to_thread(web.start)
        try:
            async with asyncio.timeout(SECONDS):
                for say in WAYS.values():
                    await say(stage)
        finally:
            await asyncio.to_thread(web.stop)
        approvals = await stage.services.approval_queue.recent()
        assert {(a.tool, a.arguments["model"]) for a in approvals} == {
            ("use_language_model", "qwen3-0.6b")
        }
        assert len(WAYS) == len(approvals)
        origins = {a.conversation: a.origin for a in approvals if a.origin is not Origin.CHAT}
        assert {"mcp": Origin.MCP, "voice": Origin.VOICE} == origins
        names = await conversations_in(stage.services.log._store)
        for way in WAYS:
            name = next(name for name in names if name.startswith(way))
            said, answer = of_the_words(await stage.messages(name))
            assert (WORDS, Role.USER) == (said.text, said.role)
            assert "use_language_model" == answer.meta["intent"]
            assert answer.meta["approval"] in {a.id for a in approvals if a.conversation == name}

    run_agent(agent_settings(tmp_path, agent_open_on_loopback=True), scene)


def of_the_words(messages: list[Message]) -> tuple[Message, Message]:
    """What was said, and its answer."""
    said = next(message for message in messages if message.text == WORDS)
    turn = [message for message in messages if message.turn == said.turn]
    return turn[0], turn[1]
