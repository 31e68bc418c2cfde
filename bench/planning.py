"""Measure a warm turn of SmolLM2 1.7B as a planner, beside a prompt with tools.

"Tools by sentence" is the prompt of earlier releases, whose tools changed with each sentence.
"Fixed tools" is what a model of 3B or more gets now. All prompts are counted with the model's
tokenizer. Of the long ones only one is timed, because it takes minutes.
"""

import asyncio
import operator
import os
import tempfile
import time
from collections.abc import Sequence
from itertools import pairwise, takewhile
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import AsyncMock

import httpx
from loguru import logger

from agent_app.conversation.briefing import Briefer
from agent_app.conversation.history import with_note
from agent_app.conversation.planner import answer_request, options_of, plan_request
from agent_app.conversation.prompts import SYSTEM_PROMPT
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.sentence import Site
from agent_app.llm.messages import USE_TOOL
from agent_app.services import Services
from agent_app.twin_service import USE_TOOL_SCHEMA
from bench.figures import Figure, markdown
from fleet.selection import group_names
from tests.conftest import free_port
from tests.support.agent import agent_settings, staged
from tests.support.llama_server import llama_server
from tests.support.meaning import FLEET, JOBS, embedding_cache

MODEL = "smollm2-1.7b"
# From tests/data/meaning/development.yaml.
SENTENCES = (
    "wiki output please",
    "change nas's name to storage",
    "are we still quorate",
    "turn everything off at 11 pm tonight except nas",
    "heaviest processes on lab-2 pls",
    "restore snapshot clean",
)
_QUESTION = "what is the capital of Australia"
_SITE = Site(tuple(machine.name for machine in FLEET), tuple(group_names(FLEET)), JOBS)
_LONGEST_CALL = 60

Request = dict[str, Any]


class Prompts(NamedTuple):
    """One sentence's request in each of the three ways."""

    planner: Request
    fixed_tools: Request
    tools_by_sentence: Request


async def prompts_for(services: Services, text: str) -> Prompts:
    model = services.pipelines.understanding.model
    briefer = Briefer(services.gate, AsyncMock(return_value=FLEET))
    briefing = await briefer.brief(Turn("bench", text, "bench"), await model.interpret(text, _SITE))
    schemas = (USE_TOOL_SCHEMA, *services.pipelines.tools.schema().standard_tools)
    tools = {
        each.name: {"type": "function", "function": each.to_default_dict()} for each in schemas
    }

    def request(names: Sequence[str], notes: Sequence[str]) -> Request:
        messages = with_note([{"role": "user", "content": text}], 0, "\n".join(notes))
        return {
            "messages": [{"role": "system", "content": SYSTEM_PROMPT}, *messages],
            "tools": [tools[name] for name in names if name in tools],
            "temperature": 0,
            "max_tokens": _LONGEST_CALL,
        }

    fixed, (*notes, further) = briefing.tools or (), briefing.notes
    offered = {*fixed, *(line.split()[0] for line in further.splitlines()[1:])} - {USE_TOOL}
    return Prompts(
        plan_request(text, list(options_of(text, await model.readings(text, _SITE) or ()))),
        request(fixed, briefing.notes),
        request([name for name in tools if name in offered], notes),
    )


async def all_prompts(sentences: Sequence[str] = SENTENCES) -> list[Prompts]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home:
        settings = agent_settings(Path(home), embedder="auto", cache_dir=embedding_cache())
        async with staged(settings) as stage:
            return [await prompts_for(stage.services, text) for text in sentences]


def _post(http: httpx.Client, path: str, body: Request) -> Any:
    return http.post(path, json=body).raise_for_status().json()


def _tokens(http: httpx.Client, request: Request) -> list[int]:
    prompt = _post(http, "/apply-template", request)["prompt"]
    return _post(http, "/tokenize", {"content": prompt, "parse_special": True})["tokens"]


def _shared(before: Sequence[int], after: Sequence[int]) -> int:
    """The length of the common prefix."""
    return sum(1 for _ in takewhile(bool, map(operator.eq, before, after)))


def uncached(http: httpx.Client, requests: Sequence[Request]) -> tuple[int, ...]:
    """For each request but the first, the tokens after what it shares with the one before."""
    prompts = [_tokens(http, request) for request in requests]
    return tuple(len(b) - _shared(a, b) for a, b in pairwise(prompts))


def _timed(http: httpx.Client, request: Request) -> tuple[int, float]:
    """The uncached tokens as the server reports them, and the seconds of the whole answer."""
    began = time.perf_counter()
    answer = _post(http, "/v1/chat/completions", request)
    return answer["timings"]["prompt_n"], time.perf_counter() - began


def _timed_after(http: httpx.Client, before: Request, request: Request) -> tuple[int, float]:
    """Time a request whose server has cached all that it shares with `before`."""
    tokens = _tokens(http, request)
    prefix = tokens[: _shared(_tokens(http, before), tokens)]
    _post(http, "/completion", {"prompt": prefix, "n_predict": 1})
    return _timed(http, request)


def measure() -> list[Figure]:
    logger.disable("pipecat")
    planner, fixed, old = zip(*asyncio.run(all_prompts()), strict=True)
    options = ("--threads", str(len(os.sched_getaffinity(0))))
    with (
        llama_server(MODEL, free_port(), context=8192, options=options) as server,
        httpx.Client(base_url=server.url, timeout=900, trust_env=False) as http,
    ):
        cold = _timed(http, planner[0])
        question = _timed(http, answer_request(_QUESTION))
        tokens, seconds = zip(*(_timed(http, each) for each in planner[1:]), strict=True)
        counts = {"fixed tools": uncached(http, fixed), "tools by sentence": uncached(http, old)}
        old_tokens, old_seconds = _timed_after(http, old[0], old[1])
    share = 100 * max(seconds) / old_seconds
    return [
        Figure("planner, warm turn: uncached", tokens, "tokens", "≤ 100", 0, f"most {max(tokens)}"),
        *(Figure(f"{way}, warm turn: uncached", n, "tokens", "", 0) for way, n in counts.items()),
        Figure("planner, warm turn", seconds, "s", "", 1, MODEL),
        Figure("planner, first turn", (cold[1],), "s", "", 1, f"{cold[0]} tokens"),
        Figure("general question", (question[1],), "s", "", 1, f"{question[0]} uncached tokens"),
        Figure("tools by sentence, warm turn", (old_seconds,), "s", "", 1, f"{old_tokens} tokens"),
        Figure("planner's slowest warm turn ÷ tools by sentence", (share,), "%", "≤ 10 %", 1),
    ]


if __name__ == "__main__":
    print(markdown(measure()))
