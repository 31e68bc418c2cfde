"""Measure the whole agent's turns with SmolLM3 3B, beside llama.cpp alone with the same requests.

The fleet is simulated. Tokens are counted in the server's log, so those read ahead count too.
"""

import asyncio
import os
import re
import tempfile
import time
from collections.abc import Awaitable
from pathlib import Path
from typing import Any
from unittest.mock import patch

import httpx
from loguru import logger

from agent_app.routing.router import Router
from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.figures import Figure, markdown
from tasks.models.local.server import prefix_options
from tests.conftest import free_port
from tests.support.llama_server import LlamaServer, llama_server, wait_until_serving

MODEL = "smollm3-3b"
# The rules are unsure of these. The first also gets the open conditions.
SENTENCES = (
    "ben says his computer is crawling",
    "the website seems down",
    "refill the toner",
    "put windows 11 on lab-1",
    "bestell neue tastaturen",
)
_IDLE_SECONDS = 20
_READ = re.compile(r"prompt eval time =.*?/ *(\d+) tokens")


async def _cost(server: LlamaServer, work: Awaitable[Any]) -> tuple[int, float]:
    """The tokens that the server reads during the work, and its seconds."""
    before, began = server.log.stat().st_size, time.perf_counter()
    await work
    seconds = time.perf_counter() - began
    return sum(map(int, _READ.findall(server.log.read_bytes()[before:].decode()))), seconds


async def _measure(server: LlamaServer) -> list[Figure]:
    dialogues = [Dialogue.model_validate({"turns": [text], "reply": "any"}) for text in SENTENCES]
    with patch.object(Router, "complete", autospec=True, side_effect=Router.complete) as asked:
        async with (
            player(f"small={server.url}") as owner,
            httpx.AsyncClient(base_url=server.url, timeout=900, trust_env=False) as http,
        ):
            first = await _cost(server, owner.play(dialogues[-1]))
            asked.reset_mock()
            warm = [await _cost(server, owner.play(each)) for each in dialogues]
            if asked.call_count != len(dialogues):
                raise SystemExit("Not every sentence reaches the model. Change SENTENCES.")
            alone = [
                (await _cost(server, http.post("/v1/chat/completions", json=call.args[1])))[1]
                for call in asked.call_args_list
            ]
            async with asyncio.timeout(10 * _IDLE_SECONDS):
                while not (await http.get("/props")).json()["is_sleeping"]:
                    await asyncio.sleep(0.5)
            woken = await _cost(server, owner.play(dialogues[0]))
    tokens, seconds = zip(*warm, strict=True)
    return [
        Figure("first turn", (first[1],), "s", "", 1, f"{MODEL}; {first[0]} tokens"),
        Figure("warm turn: uncached", tokens, "tokens", "≤ 100", 0, f"most {max(tokens)}"),
        Figure("warm turn", seconds, "s", "", 2),
        Figure("llama.cpp alone", tuple(alone), "s", "", 2),
        Figure("warm turns ÷ llama.cpp alone", (sum(seconds) / sum(alone),), "×", "≤ 1.2", 2),
        Figure("turn after an unload: uncached", (woken[0],), "tokens", "≤ 100", 0),
        Figure("turn after an unload", (woken[1],), "s", "", 1, "with loading the model"),
    ]


def measure() -> list[Figure]:
    logger.disable("pipecat")
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        options = (
            *(
                "--threads",
                str(len(os.sched_getaffinity(0))),
                "--fit",
                "off",
                "--load-mode",
                "none",
            ),
            *("--sleep-idle-seconds", str(_IDLE_SECONDS), *prefix_options(Path(folder))),
        )
        with llama_server(MODEL, free_port(), context=8192, options=options, wait=False) as server:
            wait_until_serving(server, timeout=300)
            return asyncio.run(_measure(server))


if __name__ == "__main__":
    print(markdown(measure()))
