"""Measure the first token after typing a question, beside llama.cpp alone with the same cache.

The whole agent runs on the simulated fleet. Its drafts arrive as from the page, and Enter follows
the last key without a pause. `python -m bench.typed_question MODEL` tries a smaller model.
"""

import asyncio
import sys
from typing import Any, cast
from unittest.mock import Mock, patch

import httpx
from loguru import logger

from agent_app.conversation.situation import prompt
from agent_app.conversation.talk import TALK_PREFIX
from agent_app.llm.experts import Expert
from agent_app.routing.llama_cache import END, LlamaCache
from bench.conversation.player import player
from bench.figures import Figure, markdown
from bench.first_token import ANSWER_TOKENS, alone, local_server, with_agent
from bench.planning import MODEL
from fleet.home.keys import KeyRole
from tests.support.agent import Stage
from tests.support.own_server import as_member

# About 40 tokens each.
QUESTIONS = (
    "My grandmother always said that bread tastes better when the dough has rested overnight in a "
    "cold place, but she never explained it. Why does a slow rise change the flavour and the crust "
    "so much?",
    "We are going to walk along the coast of Brittany in late September with two children and an "
    "old dog. Which clothes would you pack for the wind, and what do people usually forget to "
    "bring along?",
    "I have been reading a novel about sailors in the eighteenth century, and they keep worrying "
    "about scurvy on long voyages. What causes that illness, and how did they finally learn to "
    "prevent it?",
)
_KEY_SECONDS = 0.15  # 80 words a minute
_CONVERSATION = "typing"


async def _typed(stage: Stage, text: str) -> float:
    for length in range(1, len(text) + 1):
        await stage.services.conversations.draft(
            _CONVERSATION, text[:length], role=KeyRole.OPERATOR, outside=False
        )
        await asyncio.sleep(_KEY_SECONDS)
    return await with_agent(stage, text, _CONVERSATION)


async def _untyped(http: httpx.AsyncClient, messages: list[Any], text: str) -> float:
    """Cut the server's cache back to where the question begins, and ask it again."""
    *history, last = messages
    before = last["content"].partition(text)[0]
    server = LlamaCache(http, str(http.base_url).rstrip("/"), None)
    await server.read(-1, await server.prompt([*history, last | {"content": before + END}], {}))
    return await alone(http, history, before + text)


async def _measure(url: str, model: str) -> list[Figure]:
    ours, bare = list[float](), list[float]()
    async with (
        player() as owner,
        httpx.AsyncClient(base_url=url, timeout=900, trust_env=False) as http,
    ):
        stage, router = owner.stage, owner.stage.services.router
        router.settings = router.settings.model_copy(update={"answer_tokens": ANSWER_TOKENS})
        expert = await as_member(router, url, tools=False)
        for prefix in (prompt().prefix, TALK_PREFIX):
            await router.prefixes.restore(expert, prefix)
        await with_agent(stage, "who painted the Night Watch?", _CONVERSATION)
        for text in QUESTIONS:
            ours.append(await _typed(stage, text))
            messages = cast("Mock", router.stream).call_args.args[0]["messages"]
            bare.append(await _untyped(http, messages, text))
    return [
        Figure("llama.cpp alone: first token", tuple(bare), "s", "", 2, model),
        Figure("after typing: first token", tuple(ours), "s", "", 2),
        Figure("after typing ÷ llama.cpp alone", (sum(ours) / sum(bare),), "×", "≤ 0.4", 2),
    ]


def measure(model: str = MODEL) -> list[Figure]:
    logger.disable("pipecat")
    # A smaller model would get no conversation.
    with local_server(model) as url, patch.object(Expert, "billions", 3.0):
        return asyncio.run(_measure(url, model))


if __name__ == "__main__":
    print(markdown(measure(*sys.argv[1:])))
