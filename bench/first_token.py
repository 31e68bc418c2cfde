"""Measure the first token of warm chat turns, beside llama.cpp alone with the same messages.

The whole agent runs on the simulated fleet, and SmolLM3 3B with the local server's cache options.
"""

import asyncio
import json
import os
import time
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any
from unittest.mock import patch

import httpx
from loguru import logger

from agent_app.conversation.talk import TALK
from agent_app.routing.router import Router
from bench.conversation.player import player
from bench.figures import Figure, markdown
from bench.planning import MODEL
from fleet.settings import Settings
from tasks.local_expert.server import CACHE_OPTIONS, prefix_options
from tests.conftest import free_port
from tests.support.agent import Stage, meta_of
from tests.support.llama_server import llama_server, model_file, wait_until_serving

TURNS = (
    "who painted the Night Watch?",
    "and in which century?",
    "what is the longest river in Africa?",
    "give me another word for tidy",
    "wie heißt die Hauptstadt von Ungarn?",
)
# Some of these need the model too, with another prompt.
COMMANDS = ("how is nas", "ben says his computer is crawling", "list machines", "refill the toner")
_ANSWER_TOKENS = 16


async def _with_agent(stage: Stage, text: str, conversation: str) -> float:
    began = datetime.now(UTC)
    _, signals = await stage.says(text, conversation)
    if meta_of(signals).get("intent") != TALK:
        raise SystemExit(f"The model did not answer {text!r}.")
    first = next(each for each in signals if each.kind == "delta" and each.data["text"])
    return (first.at - began).total_seconds()


async def _alone(http: httpx.AsyncClient, messages: Sequence[Any]) -> float:
    body = {"messages": messages, "stream": True, "temperature": 0, "max_tokens": _ANSWER_TOKENS}
    began, arrivals = time.perf_counter(), list[float]()
    async with http.stream("POST", "/v1/chat/completions", json=body) as response:
        async for line in response.raise_for_status().aiter_lines():
            choices = json.loads(line[6:])["choices"] if line.startswith("data: {") else ()
            arrivals += [time.perf_counter() for each in choices if each["delta"].get("content")]
    return arrivals[0] - began


async def _measure(url: str) -> list[Figure]:
    figures = list[Figure]()
    with patch.object(Router, "stream", autospec=True, side_effect=Router.stream) as asked:
        async with (
            player(f"small={url}") as owner,
            httpx.AsyncClient(base_url=url, timeout=900, trust_env=False) as http,
        ):
            stage, router = owner.stage, owner.stage.services.router
            router.settings = router.settings.model_copy(update={"answer_tokens": _ANSWER_TOKENS})
            await stage.says(COMMANDS[1], "warm-up")
            for name, commands in {"chat": (), "mixed": COMMANDS}.items():
                ours, sent = list[float](), list[Any]()
                for at, text in enumerate(TURNS):
                    ours.append(await _with_agent(stage, text, name))
                    sent.append(asked.call_args.args[1]["messages"])
                    for command in commands[at : at + 1]:
                        await stage.says(command, name)
                alone = [await _alone(http, each) for each in sent]
                ratio = sum(ours[1:]) / sum(alone[1:])
                figures += [
                    Figure(f"{name}: first token", tuple(ours[1:]), "s", "", 2, MODEL),
                    Figure(f"{name}: llama.cpp alone", tuple(alone[1:]), "s", "", 2),
                    Figure(f"{name} ÷ llama.cpp alone", (ratio,), "×", "≤ 1.3", 2),
                ]
    return figures


def measure() -> list[Figure]:
    logger.disable("pipecat")
    options = (
        *("--threads", str(len(os.sched_getaffinity(0))), "--fit", "off", "--load-mode", "none"),
        *CACHE_OPTIONS,
        *prefix_options(Settings().cache_dir / "prefixes" / model_file(MODEL).stem),
    )
    with llama_server(MODEL, free_port(), context=8192, options=options, wait=False) as server:
        wait_until_serving(server, timeout=300)
        return asyncio.run(_measure(server.url))


if __name__ == "__main__":
    print(markdown(measure()))
