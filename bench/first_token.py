"""Measure the first token of warm chat turns, beside llama.cpp alone with the same sentences.

The whole agent runs on the simulated fleet, and SmolLM3 3B with the local server's cache options.
"""

import asyncio
import json
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

import httpx
from loguru import logger

from agent_app.conversation.talk import TALK_PREFIX
from agent_app.intents.meaning.catalogue import TALK
from bench.conversation.player import player
from bench.figures import Figure, markdown
from fleet.home.settings import Settings
from tasks.models.local.server import BATCH_OPTIONS, CACHE_OPTIONS, prefix_options
from tests.conftest import free_port
from tests.support.agent import Stage, meta_of
from tests.support.llama_server import llama_server, model_file, wait_until_serving

MODEL = "smollm3-3b"
TURNS = (
    "who painted the Night Watch?",
    "when did the Romans leave Britain?",
    "what is the longest river in Africa?",
    "give me another word for tidy",
    "wie heißt die Hauptstadt von Ungarn?",
)
# Some of these need the model too, with another prompt.
COMMANDS = ("how is nas", "ben says his computer is crawling", "list machines", "refill the toner")
ANSWER_TOKENS = 16
_TURN_SECONDS = 900


async def with_agent(stage: Stage, text: str, conversation: str) -> float:
    began = datetime.now(UTC)
    _, signals = await stage.says(text, conversation, _TURN_SECONDS)
    if meta_of(signals).get("intent") != TALK:
        raise SystemExit(f"The model did not answer {text!r}.")
    first = next(each for each in signals if each.kind == "delta" and each.data["text"])
    return (first.at - began).total_seconds()


async def alone(http: httpx.AsyncClient, messages: list[dict[str, str]], text: str) -> float:
    messages.append({"role": "user", "content": text})
    body = {"messages": messages, "stream": True, "temperature": 0, "max_tokens": ANSWER_TOKENS}
    began, pieces = time.perf_counter(), dict[float, str]()
    async with http.stream("POST", "/v1/chat/completions", json=body) as response:
        async for line in response.raise_for_status().aiter_lines():
            for each in json.loads(line[6:])["choices"] if line.startswith("data: {") else ():
                if piece := each["delta"].get("content"):
                    pieces[time.perf_counter()] = piece
    messages.append({"role": "assistant", "content": "".join(pieces.values())})
    return min(pieces) - began


async def _measure(url: str) -> list[Figure]:
    ours: dict[str, list[float]] = {"chat": [], "mixed": []}
    async with player(f"small={url}") as owner:
        stage, router = owner.stage, owner.stage.services.router
        router.settings = router.settings.model_copy(update={"answer_tokens": ANSWER_TOKENS})
        await stage.says(COMMANDS[-1], "warm-up")
        for name, commands in {"chat": (), "mixed": COMMANDS}.items():
            for at, text in enumerate(TURNS):
                ours[name].append(await with_agent(stage, text, name))
                for command in commands[at : at + 1]:
                    await stage.says(command, name)
    async with httpx.AsyncClient(base_url=url, timeout=900, trust_env=False) as http:
        messages = [*TALK_PREFIX]
        _, *bare = [await alone(http, messages, text) for text in TURNS]
    figures = [Figure("llama.cpp alone: first token", tuple(bare), "s", "", 2, MODEL)]
    for name, (_, *warm) in ours.items():
        figures += [
            Figure(f"{name}: first token", tuple(warm), "s", "", 2),
            Figure(f"{name} ÷ llama.cpp alone", (sum(warm) / sum(bare),), "×", "≤ 1.3", 2),
        ]
    return figures


@contextmanager
def local_server(model: str) -> Iterator[str]:
    """Serve a model with the local server's options; yields its URL."""
    options = (
        *("--threads", str(len(os.sched_getaffinity(0))), "--fit", "off", "--load-mode", "none"),
        *CACHE_OPTIONS,
        *BATCH_OPTIONS,
        *prefix_options(Settings().cache_dir / "prefixes" / model_file(model).stem),
    )
    with llama_server(model, free_port(), context=8192, options=options, wait=False) as server:
        wait_until_serving(server, timeout=300)
        yield server.url


def measure() -> list[Figure]:
    logger.disable("pipecat")
    with local_server(MODEL) as url:
        return asyncio.run(_measure(url))


if __name__ == "__main__":
    print(markdown(measure()))
