"""Tokens counted by a real llama-server, and a conversation cut to its context by them."""

import asyncio
from pathlib import Path

import httpx
import pytest

from agent_app.llm.experts import Expert
from agent_app.llm.tokens import CannotCount, TokenCounts, count_tokens
from agent_app.memory import windows
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.windows import MESSAGE_OVERHEAD, used
from agent_app.records import Role
from agent_app.storage.store import Store
from tests.conftest import free_port
from tests.support.llama_server import SMALL_MODEL, llama_server
from tests.support.scripted_expert import ScriptedExpert

TEXTS = {
    "English": "The node in the attic has a loud fan, and nobody has replaced it since March.",
    "German": "Übersichtlichkeitshalber verschieben wir die Aktualisierungsüberprüfung.",
    "Chinese": "阁楼里的节点风扇很响，自三月以来没有人更换过它。",
    "code": "for(i=0;i<10;i++){a[i]^=b[i]<<3;}",
}


def test_a_real_server_counts_and_a_conversation_fits(tmp_path: Path) -> None:
    """The window that the counts allow takes no more of the model's context than they say, also
    where characters would tell much less than there is.
    """
    with llama_server(SMALL_MODEL, free_port()) as server:
        asyncio.run(_conversation_fits(server.url, tmp_path))


async def _conversation_fits(url: str, folder: Path) -> None:
    expert = Expert(name="real", base_url=f"{url}/v1", model=SMALL_MODEL)
    store = Store(folder / "agent.db")
    try:
        async with httpx.AsyncClient(trust_env=False, timeout=60) as http:
            tokens = TokenCounts(lambda expert, text: count_tokens(http, expert, text))
            estimate = tokens.counter(expert)(TEXTS["Chinese"])
            await tokens.learn(expert, TEXTS.values())
            count = tokens.counter(expert)
            assert count(TEXTS["Chinese"]) > 1.5 * estimate
            log = ConversationLog(store)
            for number in range(20):
                role = (Role.USER, Role.ASSISTANT)[number % 2]
                await log.append("c", f"t{number // 2}", role, TEXTS["Chinese"])
            await log.append("c", "last", Role.USER, TEXTS["English"])
            budget = 400
            window = windows.window(await log.past("c", budget), budget, count)
            assert 2 < len(window) < 20
            body = {"messages": window, "max_tokens": 1}
            answer = await http.post(f"{expert.base_url}/chat/completions", json=body, timeout=60)
            taken = answer.json()["usage"]["prompt_tokens"]
            # The template begins with a system prompt of its own.
            assert taken <= budget + 40
            assert await log.summarise("c", budget, count)
            assert used(await log.past("c", None), count) <= budget + MESSAGE_OVERHEAD
    finally:
        store.close()


def test_others_do_not_count() -> None:
    """A server without `/tokenize`, and one that is gone, are told apart."""

    async def play() -> None:
        async with httpx.AsyncClient(trust_env=False, timeout=60) as http:
            with ScriptedExpert() as server:
                expert = Expert(name="x", base_url=server.url)
                with pytest.raises(CannotCount):
                    await count_tokens(http, expert, "text")
            assert await count_tokens(http, expert, "text") is None

    asyncio.run(play())
